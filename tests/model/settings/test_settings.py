"""Effective settings. The real etcd decides which of them prevent a start."""

import subprocess

import pytest

from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.config_file import of_file
from etcdtui.model.settings.effective import moved_peer_urls, resolve, startup_problems
from etcdtui.model.settings.environment import of_environment
from tests.support.etcd import free_ports
from tests.support.tools import etcd
from tests.support.waiting import wait_until


def settings(flags="", **variables):
    return resolve((*of_environment(variables, "env"), *of_argv(["etcd", *flags.split()], "unit")))


@pytest.mark.parametrize(
    ("flags", "variables"),
    [
        ("--election-timeout=500 --quota-backend-bytes -1 --auto-compaction-retention=90m", {}),
        ("--election-timeout=499", {}),
        ("--election-timeout=50001", {}),
        ("--auto-compaction-retention=3d", {}),
        ("--auto-compaction-retention=1 --auto-compaction-mode=hourly", {}),
        ('--cipher-suites="TLS_AES_128_GCM_SHA256"', {}),
        ("", {"ETCD_INITIAL_CLUSTER_STATE": "exists"}),
        ("", {"ETCD_QUOTA_BACKEND_BYTES": "8GB"}),
        ("--snapshot-count=5", {"ETCD_SNAPSHOT_COUNT": "5"}),
        ("--snapshot-count=5", {"ETCD_SNAPSHOT_COUNT": ""}),
        ("--listen-client-urls=https://127.0.0.1:1", {}),
        ("--listen-client-urls=http://etcd.invalid:1", {}),
    ],
)
def test_problems_are_predicted_exactly_if_etcd_does_not_start(tmp_path, flags, variables):
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    usual = f"--listen-client-urls={client} --advertise-client-urls={client} --listen-peer-urls={peer}"
    own, log = settings(f"{usual} {flags}", **variables), tmp_path / "log"
    argv = [etcd(), *usual.split(), *flags.split()]
    with log.open("wb") as out, subprocess.Popen(argv, cwd=tmp_path, env=variables, stderr=out) as process:
        try:
            wait_until(
                lambda: process.poll() is not None or b"ready to serve" in log.read_bytes(), "a result"
            )
            has_exited = process.poll() is not None
        finally:
            process.kill()
    assert bool([*own.problems, *startup_problems(own)]) is has_exited


def test_configuration_file_is_flattened_to_flag_names():
    file = {"peer-transport-security": {"cert-file": "/p", "client-cert-auth": True}, "election-timeout": 2e3}
    values = {name: setting.value for name, setting in resolve(of_file(file, "f")).values.items()}
    assert values == {"peer-cert-file": "/p", "peer-client-cert-auth": "true", "election-timeout": "2000"}


def test_unresolved_variable_makes_the_settings_incomplete():
    own = settings("--election-timeout=$(TIMEOUT)")
    assert (own.is_complete, list(startup_problems(own))) == (False, [])


@pytest.mark.parametrize(
    ("listen", "has_moved"),
    [
        ("http://10.0.0.2:2380", True),
        ("http://0.0.0.0:2381", True),
        ("https://10.0.0.1:2380", True),
        ("http://10.0.0.1:2380", False),
        ("http://0.0.0.0:2380", False),
    ],
)
def test_node_has_moved_only_if_it_cannot_be_reached_at_its_listed_url(listen, has_moved):
    own = settings(f"--listen-peer-urls={listen} --initial-advertise-peer-urls=http://10.0.0.2:2380")
    assert bool(moved_peer_urls(own, ["http://10.0.0.1:2380"])) is has_moved
