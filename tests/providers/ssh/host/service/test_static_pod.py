"""The parts of static pod control that need no kubelet. tests/labs/kubeadm proves the rest."""

import contextlib
import random
import shutil
import socket
import subprocess

import pytest
import yaml

from etcdtui.providers.ssh.host.detect.detection import DetectedService
from etcdtui.providers.ssh.host.detect.manifest import mounts_in
from etcdtui.providers.ssh.host.service.static_pod import socket_filters
from tests.support.tools import missing


@pytest.mark.parametrize(
    ("host", "selected"), [("127.0.0.1", 1), ("localhost", 1), ("0.0.0.0", 2), ("[::1]", 0)]
)
def test_ss_selects_only_the_connections_to_the_listen_url(host, selected):
    ss = shutil.which("ss") or missing("ss", "install iproute2")
    with contextlib.ExitStack() as stack:
        first = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
        port = first.getsockname()[1]
        others = [
            stack.enter_context(socket.create_server(at)) for at in (("127.0.0.2", port), ("127.0.0.1", 0))
        ]
        for server in (first, *others):
            stack.enter_context(socket.create_connection(server.getsockname()))
        (text,) = socket_filters(f"https://{host}:{port}")
        listed = subprocess.check_output([ss, "-Htn", "state", "established", text], text=True)
    assert len(listed.splitlines()) == selected


@pytest.mark.parametrize(
    "url", ["", "unix://etcd.sock:1", "http://10.0.0.1", "http://[::1:2379", "http://0.0.0.0:x"]
)
def test_unclear_listen_url_closes_no_connections(url):
    assert socket_filters(url) == []


def manifest(*mounts):
    volumes = [{"name": f"v{n}", "hostPath": {"path": path}} for n, (path, _) in enumerate(mounts)]
    container = {"name": "etcd", "volumeMounts": [{"name": f"v{n}", **m} for n, (_, m) in enumerate(mounts)]}
    return yaml.safe_dump({"spec": {"containers": [container], "volumes": [*volumes, {"name": "tmp"}]}})


@pytest.mark.parametrize(
    ("mounts", "expected"),
    [
        ([("/restored", {"mountPath": "/var/lib/etcd/"})], "/restored"),
        ([("/disk", {"mountPath": "/var/lib", "subPath": "main"})], "/disk/main/etcd"),
        ([("/near", {"mountPath": "/var/lib/etcd"}), ("/far", {"mountPath": "/var"})], "/near"),
        ([("/other", {"mountPath": "/var/lib/et"})], "/var/lib/etcd"),
    ],
)
def test_data_dir_is_the_host_path_of_its_volume(mounts, expected):
    service = DetectedService(settings={"data-dir": "/var/lib/etcd"}, mounts=mounts_in(manifest(*mounts)))
    assert (service.data_dir, service.wal_dir) == (expected, "")


def test_damaged_manifest_yields_the_right_mount_or_none():
    rng, lines = random.Random(1), manifest(("/restored", {"mountPath": "/var/lib/etcd"})).splitlines()
    for _ in range(200):
        text = "\n".join(line for line in lines if rng.random() > 0.15)
        assert mounts_in(text) in ({}, {"/var/lib/etcd": "/restored/"}), text
