"""Restores and quorum recoveries on real hosts with every service manager. The data is read back."""

import shutil
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from functools import partial
from pathlib import Path
from unittest import mock

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.bootstrap.plan import Tls
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.ssh.provider import SshProvider
from etcdtui.runtime.session import Session
from tests.labs.hosts.bare import bare, console, plan_for, tarball
from tests.labs.hosts.clusters import DATA, MANIFEST_FILE, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine
from tests.labs.hosts.opened import Answers, opened
from tests.labs.hosts.scenes import KINDS, NODES, colors, put
from tests.support.consoles import bring_up, cut_off, do, done, prepare, ready
from tests.support.notes import note_lines
from tests.support.tools import release
from tests.support.waiting import wait_until
from tests.verdict.staged import dropped

pytestmark = pytest.mark.timeout(600)


@pytest.mark.long
def test_snapshot_becomes_a_new_cluster(hosts: Lab, tmp_path: Path) -> None:
    """One host uses a login account whose sudo needs a password. The password is requested only once."""
    LabCluster(hosts, KINDS).up()
    prompter = Answers(sudo="pat-secret")
    with opened(hosts, tmp_path, prompter=prompter, hosts=("n1", "n2", "pat@n3")) as seen:
        seen.settled()
        old = seen.session.state().cluster_id
        put(seen, b"blue")
        seen.done("snapshot-save", directory=str(tmp_path / "saved"))
        (file,) = (tmp_path / "saved").glob("*.db")
        put(seen, b"red")
        message = seen.done("restore", override="lab", snapshot=str(file))
        assert "hold 1 key, the same as the snapshot" in message
        seen.settled()
        assert seen.session.state().cluster_id != old
        assert colors(seen) == {"blue"}
        for machine, kind in zip(hosts.nodes, KINDS, strict=True):
            assert machine.run("sh", "-c", f"ls -d {DATA[kind]}.shelf-*/member").strip()
            assert not machine.run("sh", "-c", "ls /home/*/.local/state/etcdtui/*.db 2>/dev/null || :")
        # Restart the plain process, the only node whose command line is not in a unit or manifest.
        seen.done("restart-node", NODES[KINDS.index("process")])
        assert colors(seen) == {"blue"}
    assert [prompt.split(" of ")[0] for prompt in prompter.prompts] == ["sudo password"]


@pytest.mark.long
@pytest.mark.parametrize("kind", KINDS)
def test_quorum_is_recovered_from_the_survivor(hosts: Lab, tmp_path: Path, kind: str) -> None:
    LabCluster(hosts, KINDS).up()
    survivor = NODES[KINDS.index(kind)]
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        put(seen, b"green")
        if seen.session.state().leader_row is not seen.row(survivor):
            seen.done("move-leader", survivor)
        for name in set(NODES) - {survivor}:
            result = seen.act("stop-node", name, override="lab")
            assert result.outcome is Outcome.DONE, result.message
            hosts[name].run("rm", "-rf", f"{DATA[KINDS[NODES.index(name)]]}/member")
        seen.done("recover-quorum", override="lab", node=survivor)
        assert colors(seen) == {"green"}
        # --force-new-cluster must not persist after a restart.
        seen.done("restart-node", survivor, override="lab")
        line = "tr '\\0' ' ' < /proc/$(pgrep -xo etcd)/cmdline"
        assert "force" not in hosts[survivor].run("sh", "-c", line)
        assert len(seen.session.fresh(3).members) == 1
        if kind == "systemd":
            # This node runs the oldest etcd of the three. A newer cluster would reject the older members.
            seen.done("scale", voters=2)
            assert colors(seen) == {"green"}


@pytest.mark.long
@pytest.mark.parametrize(("way", "color"), [("resume", "blue"), ("take-over", "red")])
def test_half_a_restore_survives_a_power_cut(hosts: Lab, tmp_path: Path, way: str, color: str) -> None:
    """systemd starts etcd on the restored host and on the two emptied ones."""
    LabCluster(hosts, ("systemd",) * 3).up()
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        put(seen, b"blue")
        seen.done("snapshot-save", directory=str(tmp_path / "saved"))
        (file,) = (tmp_path / "saved").glob("*.db")
        put(seen, b"red")
        plan = prepare(seen.session, "restore", options={"snapshot": str(file)})
        with mock.patch("etcdtui.ops.engine.running.execution.companions", return_value=[]):
            # Only the first host gets the new data.
            cut_off(seen.session, plan, [step.verb for step in plan.steps].index("node.restore") + 1, "lab")
    for machine in hosts.nodes:
        machine.power(False)
        machine.power(True)
    with opened(hosts, tmp_path if way == "resume" else tmp_path / "colleague") as seen:
        session = seen.session
        (record,) = session.settled().unfinished
        assert (record.id, record.is_own) == (plan.id, way == "resume")
        rest = session.resume(*session.interrupted()) if way == "resume" else prepare(session, way)
        done(session.execute(rest, override="lab"))
        seen.settled()
        assert colors(seen) == {color}
    for machine in hosts.nodes:
        left = machine.run("sh", "-c", f"ls -d {DATA['systemd']}[./]etcdtui-* 2>/dev/null || :").split()
        assert set(left) <= {f"{DATA['systemd']}.etcdtui-history"}


@pytest.mark.long
@pytest.mark.parametrize(("outcome", "color"), [(Outcome.DONE, "blue"), (Outcome.CANCELLED, "red")])
def test_restore_waits_for_a_lost_link(hosts: Lab, tmp_path: Path, outcome: Outcome, color: str) -> None:
    LabCluster(hosts, ("systemd",) * 3).up()
    with opened(hosts, tmp_path) as seen, ExitStack() as outage:
        seen.settled()
        put(seen, b"blue")
        seen.done("snapshot-save", directory=str(tmp_path / "saved"))
        (file,) = (tmp_path / "saved").glob("*.db")
        put(seen, b"red")
        plan = prepare(seen.session, "restore", options={"snapshot": str(file)})
        cuts = [("run", "data.shelve")]
        cancel = threading.Event()

        def watch(report) -> None:
            if (report.phase, report.plan.steps[report.step_index].verb) in cuts:
                cuts.clear()
                outage.enter_context(dropped(hosts.jump.init(), "tcp dport 22"))
            elif report.text.startswith("waiting for the connection"):
                outage.close()
                if outcome is Outcome.CANCELLED:
                    cancel.set()

        result = seen.session.execute(plan, override="lab", progress=watch, cancel=cancel)
        assert (result.outcome, cuts) == (outcome, []), result.message
        seen.settled()
        assert colors(seen) == {color}


IN_AN_IMAGE = f"""
[ -e {MANIFEST_FILE}.lab ] || exit 0
store=/var/lib/containers/storage
layer=$store/overlay/7/diff/usr/local/bin
mkdir -p $layer /run/image $store/overlay-images
echo '[{{"id":"1","names":["registry.k8s.io/etcd:{release()}-0"],"layer":"7"}}]' \
    >$store/overlay-images/images.json
cp /opt/etcd/etcd* $layer/
sed -i 's|image: .*|image: registry.k8s.io/etcd:{release()}-0|' {MANIFEST_FILE}.lab
cat >/usr/local/sbin/contained <<END
#!/bin/sh
mount --bind $layer /run/image && exec /run/image/etcd "\\$@"
END
chmod +x /usr/local/sbin/contained
cat >/run/image/etcd <<END
#!/bin/sh
[ "\\$(id -u)" != 0 ] || touch /run/believed
echo "etcd Version: {release()}"
END
chmod +x /run/image/etcd
chown nobody /run/image /run/image/etcd
sed -i 's|/opt/etcd/etcd|unshare --mount /usr/local/sbin/contained|' /usr/local/sbin/kubelet
"""
"""Script that runs the static pod's etcd in its own mount namespace.

On the host, the same path is a decoy owned by another account, which must never be run as root.
"""


@pytest.mark.long
def test_binaries_of_a_static_pod_are_found_in_its_image(hosts: Lab, tmp_path: Path) -> None:
    """kubeadm hosts have no etcd binaries outside the container."""
    cluster = LabCluster(hosts, KINDS)
    cluster.up(IN_AN_IMAGE)
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        put(seen, b"green")
        assert hosts["n2"].run("sh", "-c", "readlink /proc/$(pgrep -x etcd)/exe").strip() == "/run/image/etcd"
        for name in ("n1", "n3"):
            assert seen.act("stop-node", name, override="lab").outcome is Outcome.DONE
            hosts[name].run("rm", "-rf", f"{cluster.data_of(hosts[name])}/member")
        seen.done("recover-quorum", override="lab", node="n2")
        assert colors(seen) == {"green"}
        assert hosts["n2"].run("sh", "-c", "ls /run/believed 2>/dev/null || :") == ""
        seen.done("snapshot-save", directory=str(tmp_path / "saved"))
        (file,) = (tmp_path / "saved").glob("*.db")
        plan = seen.session.prepare("restore", None, {"snapshot": str(file)})
        assert "-7/etcd" in " ".join(
            s.call for s in plan.steps if s.verb in ("restore.stage", "node.restore")
        )


BY_A_SHELL = """
mkdir -p /etc/systemd/system/etcd.service.d
cat >/etc/systemd/system/etcd.service.d/shell.conf <<'END'
[Service]
ExecStart=
ExecStart=/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd"
END
systemctl daemon-reload
"""
"""Script that makes the unit start etcd through a shell, as some distributions do."""


@pytest.mark.long
def test_quorum_is_recovered_where_a_shell_starts_etcd(hosts: Lab, tmp_path: Path) -> None:
    cluster = LabCluster(hosts)
    cluster.up(BY_A_SHELL)
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        put(seen, b"green")
        for name in ("n1", "n2", "n3"):
            assert seen.act("stop-node", name, override="lab").outcome is Outcome.DONE
        for name in ("n2", "n3"):
            hosts[name].run("rm", "-rf", f"{cluster.data_of(hosts[name])}/member")
        seen.done("recover-quorum", override="lab", node="n1")
        assert colors(seen) == {"green"}


def value(session: Session) -> set[str]:
    """Read the test key from every member with linearizable reads."""
    values = [session.writer(member.id).get(b"color", 5) for member in session.fresh(5).members]
    return {pair.value.decode() if pair else "" for pair in values}


def replaced(session: Session, name: str) -> None:
    """Wait until a rebooted host has been probed, then replace its former member."""

    def is_probed() -> bool:
        node = session.fresh(5).node(name)
        return node is not None and bool(node.peer_urls) and node.run_state != "unknown"

    wait_until(is_probed, "the host is probed", 60)
    done(do(session, "replace-member", name))


@contextmanager
def brought_up(
    lab: Lab, root: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[tuple[Callable[[], Session], tuple[Machine, ...]]]:
    """Bootstrap three hosts with TLS and authentication. Yields a session factory and the machines."""
    monkeypatch.setenv("XDG_DATA_HOME", str(root / "xdg"))
    (root / "secret").write_text("s3cret\n")
    with bare(lab) as machines:
        boot = plan_for(machines, tarball(root), tls=Tls.GENERATED, auth=True)
        new_console = partial(console, lab, root, boot, etcd_password_file=root / "secret")
        with closing(new_console()) as session:
            done(bring_up(session))
            session.writer(session.fresh(5).members[0].id).put(b"color", b"blue", 5)
        yield new_console, machines


def test_quorum_is_recovered_with_auth_enabled_and_a_host_powered_off(
    hosts: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """One host is off and one has lost its disk. The first returns with its old data, and both rejoin."""
    with brought_up(hosts, tmp_path, monkeypatch) as (new_console, machines):
        _, off, wiped = machines
        off.power(False)
        wiped.run("sh", "-c", "systemctl stop brought; rm -rf /var/lib/brought/*/member")
        with closing(new_console()) as session:
            wait_until(lambda: any(n.unreachable for n in session.fresh(5).nodes), "it is off")
            plan = session.prepare("recover-quorum")
            assert note_lines(plan)[0] == "warning: unreachable nodes keep their old data: n2"
            assert "n3: /var/lib/brought/m-n3 holds no data" in note_lines(plan)
            done(session.execute(plan, override="new"))
            assert value(session) == {"blue"}
            off.power(True)
            wait_until(lambda: "removed from the cluster" in journal(off), "it is turned away", 60)
            assert len(session.fresh(5).members) == 1
            replaced(session, "n2")
            done(do(session, "scale", voters=3))
            ready(session, 3)
            assert value(session) == {"blue"}


@pytest.mark.long
def test_start_all_skips_a_wiped_node_with_auth_enabled(
    hosts: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Authentication is impossible until a quorum is running."""
    with brought_up(hosts, tmp_path, monkeypatch) as (new_console, machines):
        wiped = machines[2]
        with closing(new_console()) as session:
            ready(session, 3)
            done(do(session, "stop-all", override="new"))
            done(do(session, "start-all"))
            ready(session, 3)
            assert value(session) == {"blue"}
            done(do(session, "stop-all", override="new"))
        wiped.run("sh", "-c", "rm -rf /var/lib/brought/*/member")
        with closing(new_console()) as session:
            plan = prepare(session, "start-all")
            assert plan.title == "start n1, n2"
            assert "n3 holds no data" in note_lines(plan)[0]
            done(session.execute(plan))
            ready(session, 3, answering=2)
            with pytest.raises(GuardRefused, match=r"n3 has lost its data: .*, and member \w+ has run"):
                prepare(session, "start-node", "n3")
            done(do(session, "replace-member", "n3"))
            ready(session, 3)
            assert value(session) == {"blue"}


@pytest.mark.long
def test_old_members_returning_together_do_not_disrupt_a_recovered_cluster(
    hosts: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Two of three hosts were off. With their old data they are a majority and could elect a leader."""
    with brought_up(hosts, tmp_path, monkeypatch) as (new_console, machines):
        _, *others = machines
        for machine in others:
            machine.power(False)
        with closing(new_console()) as session:
            wait_until(lambda: sum(n.unreachable for n in session.fresh(5).nodes) == 2, "they are off")
            done(do(session, "recover-quorum", override="new"))
            session.writer(session.fresh(5).members[0].id).put(b"color", b"red", 5)
            for machine in others:
                machine.power(True)
            for machine in others:
                wait_until(lambda: "removed from the cluster" in journal(machine), "it is turned away", 60)  # noqa: B023
            assert value(session) == {"red"}
            with pytest.raises(GuardRefused, match="Former members still have data: n2, n3"):
                prepare(session, "scale", "", {"voters": 3})
            for machine in others:
                replaced(session, machine.name)
            ready(session, 3)
            assert value(session) == {"red"}


@pytest.mark.long
def test_snapshot_is_restored_with_a_host_powered_off(
    hosts: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The host returns and is replaced. The restore is then repeated manually with the reviewed commands."""
    with brought_up(hosts, tmp_path, monkeypatch) as (new_console, machines):
        *_, off = machines
        with closing(new_console()) as session:
            done(do(session, "snapshot-save", directory=str(tmp_path / "saved")))
            (file,) = (tmp_path / "saved").glob("*.db")
            session.writer(session.fresh(5).members[0].id).put(b"color", b"red", 5)
            off.power(False)
            wait_until(lambda: any(n.unreachable for n in session.fresh(5).nodes), "it is off")
            plan = prepare(session, "restore", "", {"snapshot": str(file)})
            assert note_lines(plan)[0] == "warning: unreachable nodes keep their old data: n3"
            done(session.execute(plan, override="new"))
            ready(session, 2)
            assert value(session) == {"blue"}
            off.power(True)
            replaced(session, off.name)
            ready(session, 3)
            assert value(session) == {"blue"}
            session.writer(session.fresh(5).members[0].id).put(b"color", b"red", 5)
            plan = prepare(session, "restore", "", {"snapshot": str(file)})
            for machine in machines:
                machine.run("sh", "-c", "systemctl stop brought; rm -r /var/lib/brought/*/member")
            for step in plan.steps:
                if step.verb == "node.restore":
                    provider, args, machine = session.provider, step.args, hosts[step.args.node]
                    assert isinstance(provider, SshProvider)
                    data = provider.hosts()[args.node].data_dir.locate()
                    restore = provider.data._restore(str(file), args.initial_cluster, args.token, args.bump)
                    shutil.copy(file, machine.root / "root")
                    upload = data.snapshot_path(str(file))
                    machine.run("install", "-D", f"/root/{file.name}", upload)
                    for command in data.plan_restore(restore).commands:
                        machine.run("sh", "-ec", command)
            for machine in machines:
                machine.run("systemctl", "start", "--no-block", "brought")
            ready(session, 3)
            assert value(session) == {"blue"}


def journal(machine: Machine) -> str:
    """Return the host's etcd log, or an empty string while it boots."""
    return machine.run("journalctl", "-u", "brought", "-o", "cat", "--no-pager", check=False)
