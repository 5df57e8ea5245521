"""Follows the advice of refusals on real etcd. It must never lead back to a command that was refused."""

import re
import shutil
from contextlib import closing
from pathlib import Path

import pytest

from etcdtui.errors import AlreadyDone, EtcdtuiError
from tests.ops.actions.recovery.stores import NAME, saved
from tests.providers.local.support import etcdctl, node
from tests.support.consoles import cluster, console, cut_off, prepare, ready
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(180)

PHRASES = {
    "resume": "resume or undo",
    "undo": "resume or undo",
    "take-over": "take it over",
    "start": None,
    "start-all": "start the (others|stopped members) first|without data loss: try that first",
    "restore": "restore a snapshot",
    "recover-quorum": "recover the quorum",
    "replace-member": "replace (it|the member|the failed members)",
    "cleanup": None,
    "forget": None,
}
"""The commands, with the words that advise one without its command line."""


class Operator:
    """Tries commands without running them."""

    def __init__(self, session, node, snapshot):
        self.session = session
        self.node = node
        self.snapshot = snapshot

    def plan(self, command):
        session = self.session
        if command in ("resume", "undo", "forget"):
            plans = session.interrupted()
            return getattr(session, command)(*plans) if plans and command != "forget" else None
        if command in ("start", "replace-member"):
            return prepare(session, command.replace("start", "start-node"), self.node)
        return prepare(session, command, options={"snapshot": self.snapshot} if command == "restore" else {})

    def refusal(self, command):
        """Return the printed refusal; empty if the command runs, at least with the waiver that it prints."""
        try:
            plan = self.plan(command)
        except AlreadyDone:
            return ""
        except EtcdtuiError as error:
            return str(error)
        verdicts = self.session.verdicts(plan) if plan else ()
        return "; ".join(verdict.reason for verdict in verdicts if not (verdict.ok or verdict.overridable))

    def require_no_cycle(self):
        refusals = {command: self.refusal(command) for command in PHRASES}

        def follow(path):
            for command in advised_by(refusals[path[-1]]):
                assert command not in path, "\n".join(f"{name}: {refusals[name]}" for name in path)
                follow((*path, command))

        for command in PHRASES:
            follow((command,))
        return refusals


def advised_by(text):
    printed = set(re.findall(r"etcdtui ([a-z-]+)", text))
    return [name for name, words in PHRASES.items() if name in printed or (words and re.search(words, text))]


def interrupt(session, plan, before):
    cut_off(session, plan, [step.verb for step in plan.steps].index(before), NAME)


def put(provider, name):
    with closing(provider.dial(node(provider, name).client_urls[0])) as api:
        api.put(b"late", name.encode(), scaled_timeout(20))


@pytest.fixture
def single(tmp_path):
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        yield provider, session, Operator(session, "n1", saved(session, tmp_path / "saved"))


@pytest.mark.slow
def test_restore_that_has_changed_nothing_before_further_writes(single):
    provider, session, operator = single
    interrupt(session, operator.plan("restore"), "restore.stage")
    etcdctl(provider, "put", "late", "x")
    refusals = operator.require_no_cycle()
    assert advised_by(refusals["undo"]) == ["forget"]


@pytest.mark.slow
def test_half_a_restore_before_and_after_it_is_dismissed(single, tmp_path):
    provider, session, operator = single
    interrupt(session, operator.plan("restore"), "node.restore")
    assert advised_by(operator.require_no_cycle()["start-all"]) == ["resume", "undo"]

    with console(provider, tmp_path / "colleague") as colleague:
        Operator(colleague, "n1", operator.snapshot).require_no_cycle()

    session.dismiss(*session.interrupted())
    operator.require_no_cycle()


@pytest.mark.slow
def test_majority_without_data_and_half_of_its_recovery(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        operator = Operator(session, "n2", saved(session, tmp_path / "saved"))
        for name in ("n2", "n3"):
            provider.lifecycle.plan_stop(name, 20).run()
            shutil.rmtree(provider.directory / name)
        wait_until(lambda: session.fresh(3).leader_id is None, "the quorum is lost")
        refusals = operator.require_no_cycle()
        assert (advised_by(refusals["start-all"]), refusals["recover-quorum"]) == (["recover-quorum"], "")

        interrupt(session, operator.plan("recover-quorum"), "data.copy")
        operator.require_no_cycle()


@pytest.mark.slow
def test_writes_to_a_copy_of_the_archive(single):
    provider, session, operator = single
    plan = operator.plan("restore")
    interrupt(session, plan, "node.restore")
    shutil.copytree(
        Path(provider.data.archive_path("n1", plan.id), "member"), provider.directory / "n1/member"
    )
    provider.lifecycle.plan_start("n1").run()
    ready(session, 1)
    etcdctl(provider, "put", "late", "x")
    operator.require_no_cycle()

    provider.lifecycle.plan_stop("n1", 20).run()
    operator.require_no_cycle()


@pytest.mark.long
def test_writes_to_both_the_recovered_and_the_old_cluster(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        operator = Operator(session, "n2", saved(session, tmp_path / "saved"))
        for name in ("n2", "n3"):
            provider.lifecycle.plan_stop(name, 20).run()
        wait_until(lambda: session.fresh(3).leader_id is None, "the quorum is lost")
        plan = prepare(session, "recover-quorum", options={"node": "n1"})
        interrupt(session, plan, "alarm.clear")
        put(provider, "n1")
        provider.lifecycle.plan_stop("n1", 20).run()
        operator.require_no_cycle()

        for name in ("n2", "n3"):
            provider.data.plan_unarchive(name, plan.id).run()
            provider.lifecycle.plan_start(name).run()
        put(provider, "n2")
        operator.require_no_cycle()
