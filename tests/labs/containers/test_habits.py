"""Containers as people run them: with entrypoint scripts, and without root."""

import re
from dataclasses import replace

import pytest

from etcdtui import exit_codes
from tests.labs.containers.lab import IMAGE, OPERATOR
from tests.labs.containers.layouts import SINGLE, Cluster
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.hosts, pytest.mark.long, pytest.mark.timeout(1200)]

_SHELL = '"/usr/bin:/usr/bin:ro", "/usr/lib:/lib:ro", "/usr/lib64:/lib64:ro"'
SCRIPTED = replace(
    SINGLE,
    files={
        1: SINGLE.files[1].replace(":/etcd]", f":/etcd, ./run.sh:/opt/etcd/run.sh, {_SHELL}]")
        + "    entrypoint: /opt/etcd/run.sh\n"
    },
    prepare="""printf '#!/usr/bin/bash\\nsleep 5; exec "$@"\\n' > run.sh; chmod +x run.sh""",
)


def log_in_as_developer(cluster: Cluster) -> None:
    add = "echo dev:*:1500:1500::/var/lib/dev:/bin/sh >> /etc/passwd; echo dev:x:1500: >> /etc/group"
    cluster.lab.sh(1, f"set -f; {add}; install -d -o 1500 /var/lib/dev /run/user/1500; chmod 1777 /var/tmp")
    cluster.target, cluster.name = ("--ssh", "dev@h1"), "dev@h1"


def test_slow_failing_and_deleted_entrypoint(start) -> None:
    cluster = start(SCRIPTED)
    cluster.act("restart", "h1")
    cluster.compose(1, "mv run.sh old.sh")
    assert "run.sh, which no longer exists" in cluster.act("restart", "h1", code=exit_codes.REFUSED)
    assert cluster.status(cluster.members[0]) == "running"
    cluster.act("stop", "h1")
    cluster.compose(1, "sed 's/exec.*/echo no license; exit 7/' old.sh > run.sh; chmod +x run.sh")
    assert "exit status 7" in cluster.act("start", "h1", code=exit_codes.FAILED)


def test_member_id_is_archived_with_the_data_and_the_printed_checks_run(start) -> None:
    cluster = start(SINGLE)
    data = cluster.members[0].data
    cluster.lab.sh(1, f"echo old > {data}/member_id")
    cluster.run("snapshot", "save", "--file", "first.db")
    cluster.act("restore", "first.db")
    assert cluster.lab.sh(1, f"test ! -e {data}/member_id; cat {data}/*/member_id") == "old"
    steps = cluster.act("settings", "set", "snapshot-count=500", code=exit_codes.REFUSED)
    checks = re.findall(r"(?:check first|compare with): (.*)", steps)
    assert [data in cluster.lab.sh(1, line) for line in checks] == [True, True]


def test_group_docker_needs_no_sudo(start) -> None:
    cluster = start(SINGLE)
    log_in_as_developer(cluster)
    cluster.lab.sh(1, "sed -i 's/^docker:.*:/&dev/' /etc/group")
    for action in ("stop", "start", "restart"):
        cluster.act(action, "h1")
    cluster.run("snapshot", "save", "--file", "first.db")
    assert "root" in cluster.act("restore", "first.db", code=None)
    assert cluster.status(cluster.members[0]) == "running"


def test_rootless_podman_without_and_with_sudo(start) -> None:
    cluster = start(SINGLE)
    cluster.down()
    log_in_as_developer(cluster)
    lab, login = cluster.lab, "ssh dev@h1"
    lab.sh(OPERATOR, f"{login} 'mkdir data; tar -C {lab.top}/image -c . | podman import - {IMAGE}'")
    options = "--name kv --pull never --network host -v /var/lib/dev/data:/d"
    lab.sh(OPERATOR, f"{login} podman run -d {options} {IMAGE} /usr/local/bin/etcd --data-dir=/d")
    health = f"{lab.top}/image/usr/local/bin/etcdctl", "endpoint", "health"
    wait_until(lambda: lab.call(1, *health).returncode == 0, timeout=90, pause=0.3)
    for has_sudo in (False, True):
        if has_sudo:
            lab.sh(1, "echo 'dev ALL=NOPASSWD: ALL' >> /etc/sudoers")
            lab.sh(OPERATOR, f"{login} sudo -n true")
        cluster.act("stop", "h1")
        assert not lab.sh(OPERATOR, f"{login} 'podman ps -q 2>/dev/null'")
        cluster.act("start", "h1")
        assert lab.call(1, *health).returncode == 0
