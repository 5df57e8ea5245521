"""The join command in a real shell. etcd is a stub, so these tests do not prove that a member joins."""

import os
import subprocess

import pytest

from etcdtui.providers.kube.statefulset.bitnami.join_command import bypass_blocked_reason, join_command
from etcdtui.providers.kube.statefulset.observe.resources import without_join_command
from etcdtui.providers.parts.nodes import NewNode

RUN = "/opt/bitnami/scripts/etcd/run.sh"
NODE = NewNode("db-1", "http://db-1:2380", "http://db-1:2379")
CLUSTER = "it's;`id`=http://db-0:2380,db-1=http://db-1:2380"


@pytest.mark.parametrize(
    ("pod", "output"), [("db-1", f"existing {CLUSTER} --debug"), ("db-10", f"original {RUN} --debug")]
)
def test_only_the_joining_pod_runs_etcd_directly(tmp_path, pod, output):
    stub = tmp_path / "etcd"
    stub.write_text(
        '#!/bin/sh\necho $ETCD_INITIAL_CLUSTER_STATE $ETCD_INITIAL_CLUSTER $ETCD_ROOT_PASSWORD "$@"'
    )
    stub.chmod(0o700)
    container = {"command": ["echo", "original"], "args": [RUN, "--debug"]}
    environ = {"PATH": f"{tmp_path}:{os.defpath}", "ETCD_NAME": pod, "ETCD_ROOT_PASSWORD": "secret"}
    command = [*join_command(container, NODE, CLUSTER), *container["args"]]
    assert subprocess.check_output(command, env=environ, text=True).strip() == output


@pytest.mark.parametrize("container", [{}, {"args": [RUN]}, {"command": ["sh", RUN]}])
def test_original_command_is_restored_after_a_repeated_step(container):
    once = {**container, "command": join_command(container, NODE, CLUSTER)}
    assert join_command(once, NODE, CLUSTER) == once["command"]
    assert without_join_command(once) == container


@pytest.mark.parametrize("name", ["ETCD_CFG_NAME", "ETCD_CONFIG_FILE"])
def test_scripts_are_not_bypassed_with_a_configuration_file(name):
    assert "configuration file" in bypass_blocked_reason({"env": [{"name": name, "value": "x"}]})
