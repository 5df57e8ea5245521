"""etcdtui does not trust data that others can write: a configuration, a cluster directory or a lock key."""

import json
import os
from pathlib import Path

import pytest

from tests.cli.command import Cli
from tests.support.etcd import etcdctl


def test_world_writable_config_is_refused_without_running_its_command(cli: Cli, tmp_path: Path) -> None:
    ran = tmp_path / "ran"
    profile = f"{{kind: endpoints, endpoints: [a:2379], user: u, password_command: [touch, {ran}]}}"
    cli.config(f"profiles: {{prod: {profile}}}\n").chmod(0o666)
    done = cli("status", "prod")
    assert done.returncode == 2 and "writable by all users" in done.stderr
    assert not ran.exists()


@pytest.mark.skipif(os.geteuid() != 0, reason="gives a file to another account")
def test_binary_path_in_another_users_cluster_file_is_not_run(demo: Cli, tmp_path: Path) -> None:
    """The file's owner could have chosen any binary as etcd."""
    assert demo("stop", "n1", "demo", "--yes").returncode == 0
    ran, program = tmp_path / "ran", tmp_path / "etcd"
    program.write_text(f"#!/bin/sh\necho ran > {ran}\necho etcd Version: 3.6.99\n")
    program.chmod(0o755)
    file = demo.demo / "cluster.json"
    own = file.read_text()
    cluster = json.loads(own)
    cluster["etcd_path"] = str(program)
    for node in cluster["nodes"]:
        node["etcd_path"] = str(program)
    file.write_text(json.dumps(cluster))
    os.chown(file, 65534, 65534)
    done = demo("start", "n1", "demo", "--yes")
    os.chown(file, 0, 0)
    file.write_text(own)
    assert not ran.exists()
    assert done.returncode != 0 and "belongs to another user" in done.stderr


@pytest.mark.slow
def test_lock_with_an_invalid_timestamp_still_blocks_changes(demo: Cli) -> None:
    """Any etcd user with access to the key, or a hostile member, can write any value there."""
    owner = '{"host": "x", "place": "x", "pid": 1, "started": "1"}'
    urls = [node["client_url"] for node in json.loads((demo.demo / "cluster.json").read_text())["nodes"]]
    for since in ("1e300", "NaN", "-1e300"):
        value = f'{{"who": "x", "process": {owner}, "plan": "p", "title": "t", "since": {since}}}'
        etcdctl(urls, "put", "/etcdtui/lock", value)
        done = demo("restart", "n1", "demo", "--yes")
        assert done.returncode == 3 and "has locked the cluster" in done.stderr
