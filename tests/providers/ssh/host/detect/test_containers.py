"""Containers in a probe's output. That output is written here, so no engine is proven."""

import json
import random

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.errors import ProviderError
from etcdtui.model.cluster import RunState
from etcdtui.providers.ssh.host.detect.detection import DetectedService, detect
from etcdtui.providers.ssh.host.detect.probe import parse_probe
from etcdtui.providers.ssh.host.detect.status import describe, mismatches
from etcdtui.providers.ssh.host.settings.recreate import recreate_steps
from tests.providers.ssh.host.detect.canned import inspected

ETCD = "/usr/local/bin/etcd"


def found(text, *names, known=None):
    files = {"/srv/etcd.yaml": "data-dir: /data/configured"}
    known = known or DetectedService()
    return detect(parse_probe(text), SshHost(container=names), known, lambda path: files.get(path, ""))


def on_bridge(network="net", **more):
    settings = {"Networks": {network: {"IPAddress": "172.18.0.2"}}, **more}
    return {"HostConfig": {"NetworkMode": network}, "NetworkSettings": settings}


@pytest.mark.parametrize(
    ("arguments", "config", "mounts", "on_host"),
    [
        (["--data-dir=/data/etcd"], {}, {"/data": "/srv/my disk"}, "/srv/my disk/etcd"),
        ([], {"Env": ["ETCD_DATA_DIR=/data"]}, {"/data": "/srv"}, "/srv"),
        (["--name=n1"], {"WorkingDir": "/data"}, {"/data": "/srv"}, "/srv/n1.etcd"),
        (["--config-file=/data/etcd.yaml"], {}, {"/data": "/srv"}, "/srv/configured"),
        (["--data-dir=/var/lib/etcd"], {}, {}, ""),
        (["--data-dir=/data/nfs/etcd"], {}, {"/data": "/srv", "/data/nfs": ""}, ""),
        (["--data-dir=/data", "--wal-dir=/wal"], {}, {"/data": "/srv"}, ""),
    ],
)
def test_data_directory_is_found_through_the_mounts(arguments, config, mounts, on_host):
    assert found(inspected("etcd", ETCD, *arguments, mounts=mounts, Config=config)).data_dir == on_host


def test_copies_of_a_compose_file_are_separate_clusters():
    cluster = "--initial-cluster=a=http://a:2380,b=http://b:2380"
    text = "".join(
        inspected(
            f"{copy}-{n}", ETCD, cluster, f"--initial-advertise-peer-urls=http://{n}:2380", **on_bridge(copy)
        )
        for copy in "xy"
        for n in "ab"
    )
    assert [own.names for own in found(text).clusters] == [("x-a", "x-b"), ("y-a", "y-b")]
    assert [own.names for own in found(text, "y-b").clusters] == [("y-a", "y-b")]
    assert found(text, "z").clusters == ()


def test_other_project_does_not_replace_a_removed_container():
    other = inspected("other", ETCD)
    detected = found(other, known=found(inspected("ours", ETCD)))
    assert (
        describe(parse_probe(other), detected, SshHost(), "")[1] == "docker container ours has been removed"
    )
    unlisted = found("unlisted docker\n", known=detected)
    assert describe(parse_probe(""), unlisted, SshHost(), "")[0] is RunState.UNKNOWN


def test_failed_engine_does_not_show_that_the_host_has_no_etcd():
    assert "docker has failed" in found("unlisted docker\n").why
    assert "no unit or manifest was found" in found("").why


def test_listener_is_reached_at_its_published_port_or_the_containers_address():
    ports = {"2379/tcp": [{"HostIp": "0.0.0.0", "HostPort": "22379"}], "2381/tcp": None}
    container = found(inspected("etcd", ETCD, **on_bridge(Ports=ports))).container
    assert container.address_of("http://0.0.0.0:2379") == ("127.0.0.1", 22379)
    assert container.address_of("http://0.0.0.0:2381") == ("172.18.0.2", 2381)
    with pytest.raises(ProviderError, match="only on loopback"):
        container.address_of("http://localhost:2379")


def test_steps_change_each_setting_where_it_is_defined():
    labels = {
        "project": "p",
        "service": "kv",
        "project.working_dir": "/srv/p",
        "project.config_files": "c.yml",
    }
    config = {"Image": "etcd:v3.5.1", "Labels": {f"com.docker.compose.{k}": v for k, v in labels.items()}}
    text = inspected("etcd", ETCD, "--data-dir=/d", "--log-level", "info", mounts={"/d": "/v"}, Config=config)
    detected, changes = found(text), {"log-level": "warn", "snapshot-count": "5"}
    assert list(recreate_steps(detected, detected.container, changes, "3.6.0", "")) == [
        "keep the mount /v:/d: without it, etcd starts empty",
        "check first: docker inspect -f "
        "'{{range .Mounts}}{{println .Name .Source .Destination}}{{end}}' etcd",
        "compare with: cd /srv/p && docker compose -p p -f /srv/p/c.yml config",
        "in /srv/p/c.yml, in the service kv:",
        "  image: etcd:v3.6.0",
        "  command: --log-level=warn",
        "  environment: ETCD_SNAPSHOT_COUNT=5",
        "run: cd /srv/p && docker compose -p p -f /srv/p/c.yml up -d --no-deps kv",
    ]


def test_data_on_no_mount_is_a_mismatch():
    def reported(*flags, mounts):
        text = inspected("etcd", ETCD, *flags, mounts=mounts)
        return "".join(mismatches(parse_probe(text), found(text), SshHost(), ""))

    assert not reported("--data-dir=/d/sub", mounts={"/d": "/v"})
    assert "/default.etcd is on no volume" in reported(mounts={"/d": "/v"})
    assert "/data is on no volume" in reported("--data-dir=/data", mounts={"/d": "/v"})
    assert "/wal is on no volume" in reported("--data-dir=/d", "--wal-dir=/wal", mounts={"/d": "/v"})


def test_malformed_description_is_skipped_or_read():
    seeded, line = random.Random(1), inspected("etcd", ETCD, mounts={"/d": "/v"}, **on_bridge())
    for _ in range(300):
        value = json.loads(line.split(" ", 2)[2])
        part = seeded.choice([value, value["State"], value["NetworkSettings"], value["Mounts"][0]])
        part[seeded.choice(list(part))] = seeded.choice([None, 1, "x", [], [1], {}, {"a": None}])
        assert len(parse_probe(f"inspected docker {json.dumps(value)}\n").containers) <= 1
