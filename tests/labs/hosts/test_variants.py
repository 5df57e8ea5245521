"""Actions work with BusyBox, other login shells, strict umasks and /tmp mounted noexec, or are refused."""

from contextlib import closing
from pathlib import Path

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.bootstrap.plan import Tls
from etcdtui.model.findings.codes import Code
from tests.labs.hosts.bare import assert_laid, bare, console, plan_for, tarball
from tests.labs.hosts.clusters import DATA, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import Answers, Seen, opened
from tests.labs.hosts.scenes import colors, put
from tests.labs.hosts.variants import APPLETS, Variant, varied
from tests.support.consoles import bring_up, done
from tests.support.tools import release

pytestmark = pytest.mark.timeout(900)
NODES = ("n1", "n2", "n3")
BUSYBOX = Variant("ash", "077")
LABEL = "system_u:object_r:container_var_lib_t:s0"


def restore(seen: Seen, folder: Path) -> None:
    put(seen, b"blue")
    seen.done("snapshot-save", directory=str(folder))
    (file,) = folder.glob("*.db")
    put(seen, b"red")
    seen.done("restore", override=seen.session.state().name, snapshot=str(file))
    seen.settled()
    assert colors(seen) == {"blue"}


def lose_quorum(seen: Seen, survivor: str) -> None:
    if seen.session.state().leader_row is not seen.row(survivor):
        seen.done("move-leader", survivor)
    put(seen, survivor.encode())
    for name in set(NODES) - {survivor}:
        seen.done("stop-node", name, override=seen.session.state().name)


def recover(seen: Seen, survivor: str) -> None:
    seen.done("recover-quorum", override=seen.session.state().name, node=survivor)
    assert colors(seen) == {survivor}


def every_action(seen: Seen, folder: Path) -> None:
    """Run each action on each host."""
    seen.settled()
    plan = seen.session.prepare("settings-set", None, {"settings": "quota-backend-bytes=3GiB"})
    # The trial start must work. A BusyBox host has no openssl to read keys with.
    assert not [note for note in plan.notes if "not checked" in note.text and "openssl" not in note.text]
    done(seen.session.execute(plan))
    restore(seen, folder)
    for name in NODES:
        seen.done("restart-node", name)
        seen.done("replace-member", name, diverged=True)
        seen.settled()
    for name in NODES:
        lose_quorum(seen, name)
        recover(seen, name)
        if name != NODES[-1]:
            seen.done("scale", voters=3)
            seen.settled()


@pytest.mark.long
def test_busybox_host_is_restored_and_recovered_once_it_has_its_tools(hosts: Lab, tmp_path: Path) -> None:
    """The kernel has no SELinux, so labels are stored, but nothing assigns or enforces them."""
    LabCluster(hosts, ("systemd", "unit", "process")).up()
    variants = {"n1": BUSYBOX, "n2": Variant("tcsh", "027"), "n3": Variant("dash", "077")}
    labeled = f"{DATA['unit']}/member/snap/db", "/etc/systemd/system/kvstore.service"
    hosts["n2"].run("chcon", LABEL, DATA["unit"], labeled[1])
    hidden = f"{APPLETS}/tail", f"{APPLETS}/tail.away"
    with varied(hosts, variants), opened(hosts, tmp_path) as seen:
        seen.settled()
        hosts["n1"].run("mv", *hidden)
        findings = seen.provider.check_permissions(read_only=False)
        (lack,) = [finding for finding in findings if finding.code is Code.TOOL_MISSING]
        assert lack.check == "n1" and "tail" in lack.message
        with pytest.raises(GuardRefused, match="n1 lacks tail"):
            seen.session.prepare("settings-set", None, {"settings": "quota-backend-bytes=3GiB"})
        hosts["n1"].run("mv", *reversed(hidden))
        restore(seen, tmp_path / "saved")
        assert hosts["n2"].run("stat", "-c", "%C", *labeled).split() == [LABEL, LABEL]
        lose_quorum(seen, "n1")
        recover(seen, "n1")
        assert hosts["n1"].run("find", DATA["systemd"], "!", "-user", "etcd") == ""


@pytest.mark.long
def test_bootstrap_and_every_action(hosts: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "xdg"))
    variants = {"n1": BUSYBOX, "n2": Variant("tcsh", "027"), "n3": Variant("fish", "077")}
    with bare(hosts) as machines, varied(hosts, variants):
        boot = plan_for(machines, tarball(tmp_path, release(), "etcdutl"), tls=Tls.GENERATED)
        with closing(console(hosts, tmp_path, boot)) as session:
            hosts["n1"].run("mv", f"{APPLETS}/tar", f"{APPLETS}/tar.away")
            with pytest.raises(GuardRefused, match="n1 lacks tar"):
                session.prepare("bootstrap")
            hosts["n1"].run("mv", f"{APPLETS}/tar.away", f"{APPLETS}/tar")
            done(bring_up(session))
            for machine in machines:
                assert_laid(machine)
            every_action(Seen(session, session.provider), tmp_path / "saved")


@pytest.mark.long
def test_every_action_on_a_static_pod_and_a_process(hosts: Lab, tmp_path: Path) -> None:
    """The login account of the third host needs a password for sudo."""
    LabCluster(hosts, ("static", "process", "unit")).up()
    variants = {"n1": BUSYBOX, "n2": Variant("ash", "027"), "n3": Variant("zsh", "027")}
    with varied(hosts, variants):
        hosts["n3"].run("sh", "-c", "echo 'op ALL=(ALL) PASSWD: ALL' >> /etc/sudoers.d/variant")
        with opened(hosts, tmp_path, prompter=Answers(sudo="op-secret")) as seen:
            every_action(seen, tmp_path / "saved")
