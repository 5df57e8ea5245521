"""The record of an operation on real hosts with systemd."""

from pathlib import Path

import pytest

from etcdtui.errors import ProviderError
from etcdtui.model.state.unfinished import RECORD_NAME, OperationRecord, encode_records
from etcdtui.providers.offline.boot import boot
from tests.labs.hosts.clusters import DATA, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import Answers, opened
from tests.support.consoles import cut_off, done, prepare
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.timeout(240), pytest.mark.long]


def test_removal_leaves_no_record_on_any_host(hosts: Lab, tmp_path: Path) -> None:
    """Without its settings, the unit of the removed member has another data directory."""
    LabCluster(hosts, options=["--data-dir=/var/lib/etcd/other"]).up()
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        seen.done("remove-member", "n3", override="lab")

    for machine in hosts.nodes:
        assert machine.run("find", "/var/lib", "-name", "*etcdtui-operations") == ""


def test_record_that_needs_the_sudo_password_is_read_before_an_action_on_hosts(hosts: Lab, tmp_path) -> None:
    LabCluster(hosts).up()
    record = OperationRecord("a1", "a1", "add-member", "colleague", "")
    file = f"{DATA['systemd']}/{RECORD_NAME}"
    hosts["n3"].run("sh", "-c", 'printf %s "$1" > "$2"', "sh", encode_records([record]), file)
    prompter = Answers(sudo="pat-secret")

    with opened(hosts, tmp_path, prompter=prompter, hosts=("n1", "n2", "pat@n3")) as seen:
        seen.settled()
        seen.session.prepare("defrag-member", seen.row("n3"))
        assert seen.row("n3").node.unread_operations and not prompter.prompts

        plan = seen.session.prepare("restart-node", seen.row("n3"))
        assert seen.row("n3").node.operations == (record,)
        assert len(prompter.prompts) == 1
        assert not [note for note in plan.notes if "whether an operation is unfinished" in note.text]


@pytest.mark.parametrize("way", ["resume", "undo"])
def test_stored_plan_removes_a_record_that_needs_the_sudo_password(hosts: Lab, tmp_path, way) -> None:
    LabCluster(hosts).up()
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        seen.done("snapshot-save", directory=str(tmp_path / "saved"))
        (file,) = (tmp_path / "saved").glob("*.db")
        plan = prepare(seen.session, "restore", options={"snapshot": str(file)})
        steps = [step.verb for step in plan.steps].index("node.stop") + 1
        cut_off(seen.session, plan, steps, "lab")
    prompter = Answers(sudo="pat-secret")

    with opened(hosts, tmp_path, prompter=prompter, hosts=("n1", "n2", "pat@n3")) as seen:
        assert seen.session.settled().find("n3").node.unread_operations
        rest = getattr(seen.session, way)(*seen.session.interrupted())
        assert [record.id for record in seen.row("n3").node.operations] == [plan.id]
        done(seen.session.execute(rest, override="lab"))
        seen.settled()

    assert len(prompter.prompts) == 1
    for machine in hosts.nodes:
        assert machine.run("find", "/var/lib", "-name", f"*{RECORD_NAME}") == ""


def test_history_is_read_with_a_sudo_password_and_a_removed_host_keeps_none(hosts: Lab, tmp_path) -> None:
    LabCluster(hosts).up()
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        seen.done("restart-node", "n1")
        seen.done("remove-member", "n3", override="lab")
    assert hosts["n3"].run("find", "/var/lib", "-name", "*etcdtui-history*") == ""

    prompter = Answers(sudo="pat-secret")
    with opened(hosts, tmp_path / "other", prompter=prompter, hosts=("pat@n1", "pat@n2")) as seen:
        seen.settled(2)
        # Only etcd's account can enter /var/lib/etcd.
        assert seen.session.team.read().is_unread
        team = seen.session.team.read_with_password(seen.session.state())
    assert ([plan.action for plan in team.plans], team.problems) == (["restart-node", "remove-member"], ())


def test_snapshot_boots_as_etcds_account_and_a_lost_connection_leaves_nothing(hosts: Lab, tmp_path) -> None:
    cluster = LabCluster(hosts)
    cluster.up()
    cluster.etcdctl(hosts["n1"], "put", "a", "b")

    def work_directory() -> str:
        return hosts["n2"].run("find", "/var/tmp", "-name", "etcdtui-replay-*", "-printf", "%u %m")

    with opened(hosts, tmp_path) as seen:
        seen.settled()
        seen.done("snapshot-save", directory=str(tmp_path / "saved"))
        (file,) = (tmp_path / "saved").glob("*.db")
        content = file.read_bytes()
        site = seen.provider.boot_site("n2")
        assert boot(site, [content], len(content), 2).keys == 1
        assert not work_directory()

        def cut_off_halfway():
            yield content[:1000]
            assert work_directory() == "etcd 700"
            seen.provider.close()
            yield content[1000:]

        with pytest.raises(ProviderError):
            boot(site, cut_off_halfway(), len(content), 2)
    wait_until(lambda: not work_directory(), "the directory is removed")
