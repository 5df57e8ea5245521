"""A restore or recovery ends with a cluster that accepts writes, whatever alarms its data had."""

import contextlib

import pytest

from etcdtui.errors import Refused
from etcdtui.model.waivers import Risk
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.plan import Outcome
from tests.providers.local.support import etcdctl
from tests.support.consoles import cluster, console, do, done, prepare, ready
from tests.support.etcd import raise_alarm, running
from tests.support.notes import note_lines
from tests.support.tools import CURRENT, OLD_TOO
from tests.support.waiting import wait_until

QUOTA = ("--quota-backend-bytes=3000000",)


def fill(session, key):
    """Write until etcd raises NOSPACE."""
    api = session.writer(session.state().leader_id)
    with contextlib.suppress(Refused):
        for number in range(10_000):
            api.put(key(number), b"x" * 100_000, 20)
    wait_until(lambda: bool(session.fresh(5).alarms), "NOSPACE")


def restored(provider, session, file):
    etcdctl(provider, "snapshot", "save", str(file))
    plan = prepare(session, "restore", options={"snapshot": str(file)})
    return " ".join(note_lines(plan)), session.execute(plan, override=provider.name)


@pytest.mark.timeout(120)
@pytest.mark.parametrize("version", OLD_TOO)
def test_snapshot_that_is_full_of_history_is_compacted(tmp_path, version):
    with cluster(tmp_path / "c", 1, version, QUOTA) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        fill(session, lambda _: b"one")
        review, result = restored(provider, session, tmp_path / "full.db")
        assert "the snapshot has a NOSPACE alarm" in review
        done(result)
        assert etcdctl(provider, "put", "again", "x" * 100_000).strip() == "OK"
        assert len(etcdctl(provider, "get", "one", "--print-value-only").strip()) == 100_000
        assert not etcdctl(provider, "alarm", "list").strip()


@pytest.mark.slow
@pytest.mark.timeout(120)
def test_restore_fails_with_the_fix_if_the_keys_fill_the_quota(tmp_path):
    with cluster(tmp_path / "c", 1, CURRENT, QUOTA) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        done(do(session, "settings-set", override=provider.name, settings="quota-backend-bytes=1GiB"))
        for number in range(60):
            session.writer(session.state().leader_id).put(b"%d" % number, b"x" * 100_000, 20)
        etcdctl(provider, "snapshot", "save", str(file := tmp_path / "large.db"))
        etcdctl(provider, "del", "", "--from-key")
        done(do(session, "free-space", override=provider.name, before_alarm=True, pause=0.0))
        done(do(session, "settings-set", override=provider.name, settings="quota-backend-bytes=3MB"))
        result = do(session, "restore", override=provider.name, snapshot=str(file))
        assert result.outcome is Outcome.FAILED and result.message.startswith("the cluster rejects writes")
        assert "quota-backend-bytes" in " ".join(result.summary.to_json()["next_steps"])


@pytest.mark.timeout(120)
def test_snapshot_with_a_corrupt_alarm_needs_its_own_waiver(tmp_path):
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        raise_alarm(provider.seeds()[0], ready(session, 1).leader_id, "CORRUPT")
        etcdctl(provider, "snapshot", "save", file := str(tmp_path / "corrupt.db"))
        plan = prepare(session, "restore", options={"snapshot": file})
        refused = session.execute(plan, consent=Consent(waived=frozenset({"quorum-after-loss"})))
        assert refused.outcome is Outcome.REFUSED and "has a CORRUPT alarm" in refused.message
        waived = frozenset({"quorum-after-loss", "snapshot-is-intact"})
        result = session.execute(plan, consent=Consent(waived=waived))
        assert "CORRUPT" in " ".join(done(result).summary.to_json()["warnings"])
        assert etcdctl(provider, "put", "again", "1").strip() == "OK"


@pytest.mark.slow
@pytest.mark.timeout(120)
def test_recovered_survivor_does_not_keep_the_alarm_of_a_lost_member(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        state = ready(session)
        raise_alarm(state.find("n1").endpoint, state.find("n3").member_id, "NOSPACE")
        for name in ("n2", "n3"):
            provider.lifecycle.plan_kill(name).run()
        wait_until(lambda: session.fresh(5).leader_id is None, "no leader")
        done(do(session, "recover-quorum", override=provider.name))
        assert session.writer(ready(session, 1).leader_id).put(b"again", b"1", 20)


@pytest.mark.slow
@pytest.mark.timeout(120)
def test_recovery_from_the_member_that_a_corrupt_alarm_names_is_refused(tmp_path):
    def risks(node):
        return [note.risk for note in prepare(session, "recover-quorum", options={"node": node}).notes]

    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        state = ready(session)
        raise_alarm(state.find("n1").endpoint, state.find("n1").member_id, "CORRUPT")
        for name in ("n2", "n3"):
            provider.lifecycle.plan_stop(name).run()
        wait_until(lambda: session.fresh(5).leader_id is None, "no leader")
        assert Risk.CORRUPT_SOURCE in risks("n1")

        provider.lifecycle.plan_stop("n1").run()
        wait_until(lambda: not session.fresh(5).answers, "no answer")
        assert Risk.CORRUPT_SOURCE in risks("n1")
        assert Risk.CORRUPT_SOURCE not in risks("n2")


@pytest.mark.slow
@pytest.mark.timeout(120)
def test_restore_keeps_the_history_if_no_database_fits_the_quota(tmp_path):
    with running(tmp_path / "source", 1) as source:
        for value in ("old", "new"):
            source.etcdctl("put", "key", value)
        source.etcdctl("snapshot", "save", str(file := tmp_path / "history.db"))

    tiny = ("--quota-backend-bytes=8192",)
    with cluster(tmp_path / "c", 1, CURRENT, tiny) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        do(session, "restore", override=provider.name, snapshot=str(file), revision_bump=0)
        assert etcdctl(provider, "get", "key", "--rev=2", "--print-value-only").strip() == "old"
