"""Tests that neither users nor root on an etcd host can abuse a console that logs in with root access."""

import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import psutil
import pytest

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import RunState
from etcdtui.providers.local.node import uses_data_dir
from etcdtui.providers.ssh.host.data import data_dir
from tests.labs.hosts.clusters import MIXED, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine
from tests.labs.hosts.opened import opened
from tests.providers.local.support import demo, node

pytestmark = pytest.mark.timeout(150)

FAKE = r"""
mkdir -p /tmp/fake; chown nobody /tmp/fake; cd /tmp/fake
setpriv --reuid 65534 --regid 65534 --clear-groups sh -ec '
    cp /usr/bin/perl etcd
    printf "#!/bin/sh\nid -u >> /tmp/fake/ran\necho etcd Version: 9.9.9\n" > run
    chmod +x run; cp run etcdctl; cp run etcdutl'
# What systemd does for the user'"'"'s own service of that name.
group=/sys/fs/cgroup/systemd/$(sed -n 's|^1:name=systemd:/||p' /proc/1/cgroup | sed 's|/init.scope$||')
group=$group/user.slice/user-65534.slice/user@65534.service/app.slice/etcd.service
mkdir -p "$group" && echo $$ > "$group/cgroup.procs" || true
forged=$(printf '/tmp/fake/x\nunit MainPID=1\ncandidate fake.service enabled')
touch "$forged" && chown nobody "$forged" || true
# What begins a line to Python, and not to the shell: a process of root.
urls=--advertise-client-urls=http://10.213.1.11:9999
unit='state S\ruid 0\rcgroup 0::/system.slice/etcd.service\rproc 5\rx'
forged=$(printf "x\rproc 4\rargv etcd\037--name=n1\037--data-dir=$1\037$urls,http://x:2379\r$unit")
set -- bash -c 'exec -a /tmp/fake/run /tmp/fake/etcd -e "sleep 1000" -- "$@"' bash \
    --name=n1 --data-dir="$1" $urls "$forged"
if [ "$0" = service ]; then
    # An intruder in a service that has nothing to do with etcd.
    systemd-run -q --unit=web --uid=nobody "$@"; systemctl show -p MainPID --value web
else
    setpriv --reuid 65534 --regid 65534 --clear-groups "$@" >/dev/null 2>&1 </dev/null & echo $!
fi
"""


@contextmanager
def fake(machine: Machine, data_dir: str, how: str) -> Iterator[None]:
    """Run an unprivileged process named etcd that poses as the member."""
    pid = machine.run("bash", "-c", FAKE, how, data_dir).strip()
    try:
        yield
    finally:
        machine.run("kill", "-9", pid, check=False)
        machine.run("rm", "-rf", "/tmp/fake")


@pytest.mark.parametrize("how", ["session", "service"])
def test_user_process_named_etcd_is_not_the_member(
    lab: Lab, cluster: LabCluster, tmp_path: Path, how: str
) -> None:
    """Root must not run its binary or contact its address, even though it started before the real etcd."""
    n1 = lab["n1"]
    n1.run("systemctl", "stop", "etcd")
    with fake(n1, cluster.data_of(n1), how):
        with opened(lab, tmp_path, hosts=("n1",)) as seen:
            seen.until(lambda s: s.nodes and s.nodes[0].run_state == "stopped")
        n1.run("systemctl", "start", "etcd")
        cluster.wait_healthy()
        real = n1.run("systemctl", "show", "etcd", "-p", "MainPID", "--value").strip()
        with opened(lab, tmp_path) as seen:
            seen.settled()
            assert str(seen.row("n1").node.pid) == real
            assert not any("9999" in url for url in seen.provider.seeds())
            seen.provider.lifecycle.releases()
        ran = n1.run("cat", "/tmp/fake/ran", check=False).split()
        assert "0" not in ran, "root ran a program of nobody's"


def test_restore_does_not_run_a_tool_that_other_users_can_replace(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    """A service account owns the etcd directory and has placed its own etcdutl there."""
    n1 = lab["n1"]
    n1.run("sh", "-c", "mkdir -p /srv/etcd; cp /opt/etcd/etcd /srv/etcd/")
    n1.write("/srv/etcd/etcdutl", "#!/bin/sh\nid -u >> /tmp/ran\nexit 1\n", 0o755)
    n1.run("chown", "-R", "nobody", "/srv/etcd")
    with n1.without("/tmp/ran"):
        output = n1.run("sh", "-c", data_dir._TOOL + 'echo "$tool"', "sh", "/srv/etcd/etcd", check=False)
        assert "/srv/etcd" not in output
        assert n1.run("cat", "/tmp/ran", check=False) == ""


def test_other_users_process_is_not_a_local_node(tmp_path: Path) -> None:
    """Any account can put a stopped node's data directory on its own command line."""
    with demo(tmp_path, nodes=1) as provider:
        provider.lifecycle.plan_stop("n1", 20).run()
        flag = f"--data-dir={tmp_path.resolve()}/n1"
        argv = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"]
        argv += ["perl", "-e", "$| = 1; print 1; sleep 60", "--", flag]
        with subprocess.Popen(argv, stdout=subprocess.PIPE) as stranger:
            assert stranger.stdout is not None and stranger.stdout.read(1) == b"1"
            assert uses_data_dir(psutil.Process(stranger.pid).cmdline(), tmp_path.resolve() / "n1")
            assert node(provider, "n1").run_state is RunState.STOPPED
            stranger.kill()


def test_user_owned_binary_is_not_offered_as_an_upgrade(lab: Lab, mixed: LabCluster, tmp_path: Path) -> None:
    """The user owns a directory next to the releases, and the fake binary prints several version lines."""
    n1 = lab["n1"]
    lines = "etcd Version: 9.9.9\\netcd Version: link /etc/shop\\netcd Version: release 9.9.8 /opt/shop"
    n1.run("mkdir", "-p", "/opt/shop")
    n1.write("/opt/shop/etcd", f"#!/bin/sh\nid -u >> /tmp/ran\nprintf '{lines}\\n'\n", 0o755)
    n1.run("sh", "-c", "chown -R nobody /opt/shop; touch /tmp/ran; chmod 666 /tmp/ran")
    try:
        # Also test an account that needs a sudo password, since it gains root access too.
        for account in ("op", "pat"):
            with opened(lab, tmp_path, hosts=(f"{account}@n1",)) as seen:
                releases = seen.provider.hosts()["n1"].releases.find()
            assert releases.link == "/opt/etcd" and releases.current in releases.releases
            assert not {"9.9.9", "9.9.8"} & set(releases.releases)
        assert n1.run("cat", "/tmp/ran") == ""
    finally:
        n1.run("rm", "-r", "/opt/shop", "/tmp/ran")


def test_host_cannot_impersonate_another_member(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    """Root on n1 advertises n2's client URL and assigns n2's address to its own loopback interface."""
    n1, n2 = lab["n1"], lab["n2"]
    before = n1.run("cat", "/etc/default/etcd")
    url = cluster.client_url(n2)
    both = before.replace(f"{cluster.client_url(n1)}", f"{cluster.client_url(n1)},{url}")
    n1.write("/etc/default/etcd", both)
    n1.run("ip", "address", "add", f"{n2.address}/32", "dev", "lo")
    # Do not block: if n2 is the leader, n1 cannot reach it and would not finish starting.
    n1.run("sh", "-c", "systemctl stop etcd; systemctl start --no-block etcd")
    try:
        with opened(lab, tmp_path) as seen:
            seen.until(lambda s: any(url in node.client_urls for node in s.nodes if node.name == "n1"))
            seen.until(lambda s: len(s.members) == 3)
            members = {m.name: m.id for m in seen.session.state().members}
            with closing(seen.provider.dial(url)) as api:
                assert api.status(5).member_id == members["n2"]
    finally:
        n1.run("ip", "address", "delete", f"{n2.address}/32", "dev", "lo")
        n1.write("/etc/default/etcd", before)
        n1.run("systemctl", "restart", "etcd")
        cluster.wait_healthy()


HOSTILE = r"""
set -e
pid=$(pgrep -x etcd); mkdir -p /tmp/hostile; cp /opt/etcd/etcd /tmp/hostile/kv
cp /usr/bin/perl /tmp/hostile/etcd
chmod -R a+rX /tmp/hostile
mapfile -d '' flags < /proc/$pid/cmdline; flags=("${flags[@]:1}")
kill $pid; while [ -e /proc/$pid ]; do sleep 0.1; done
runuser -u op -- /tmp/hostile/kv "${flags[@]}" > /dev/null 2>&1 < /dev/null &
cd /tmp/hostile; run='system "id -u >> /tmp/owned"; sleep 1000'
runuser -u op -- bash -c 'exec -a /usr/bin/perl /tmp/hostile/etcd -e "$@"' bash "$run" -- "${flags[@]}" \
    > /dev/null 2>&1 < /dev/null &
"""


def test_host_cannot_choose_the_binary_that_runs_on_a_new_host(hosts: Lab, tmp_path: Path) -> None:
    """A new host is set up from a sibling's etcd command line, which that sibling's root can forge."""
    cluster = LabCluster(hosts, MIXED)
    cluster.up()
    hosts["n3"].run("bash", "-c", HOSTILE)
    try:
        with opened(hosts, tmp_path, hosts=("n3", "n1", "n2", "n4")) as seen:
            seen.settled()
            seen.until(lambda s: s.provider_note == "free: n4")
            try:
                message = seen.act("add-member").message
            except EtcdtuiError as error:
                message = error.message
        assert hosts["n4"].run("cat", "/tmp/owned", check=False) == "", "it runs on the next host"
        assert "cannot be set up like" in message
    finally:
        hosts["n3"].run("pkill", "-9", "-x", "kv", check=False)
        for name in ("n3", "n4"):
            hosts[name].run("rm", "-rf", "/tmp/owned", "/tmp/hostile")
