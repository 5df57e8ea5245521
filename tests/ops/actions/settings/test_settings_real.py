"""Tests `settings set` and scheduled defragmentation on real local clusters."""

import contextlib
import json

import pytest

from etcdtui.errors import AlreadyDone, Refused, UsageError
from etcdtui.ops.engine.plan import Outcome
from etcdtui.runtime.monitoring.defrag_schedule import defragment_if_needed
from tests.chaos.stage import staged
from tests.support.consoles import cluster, console, do, done, prepare, ready
from tests.support.notes import note_lines
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow


def test_quota_is_raised_under_nospace_and_a_member_that_does_not_start_is_rolled_back(tmp_path):
    options = ("--quota-backend-bytes=2000000",)
    with cluster(tmp_path, 1, options=options) as provider, console(provider, tmp_path) as session:
        member = ready(session, 1).members[0].id
        with contextlib.suppress(Refused):
            for number in range(1000):
                session.writer(member).put(b"%d" % number, b"x" * 100_000, 5)
        wait_until(lambda: bool(session.fresh(5).alarms), "NOSPACE")
        assert "settings set" in " ".join(note_lines(prepare(session, "free-space")))
        with pytest.raises(UsageError, match="would block all writes"):
            prepare(session, "settings-set", options={"settings": "quota-backend-bytes=1MB"})

        changes = "quota-backend-bytes=1GiB auto-compaction-retention=1h"
        done(do(session, "settings-set", override=provider.name, settings=changes))
        assert not session.fresh(5).alarms
        with pytest.raises(AlreadyDone):
            prepare(session, "settings-set", options={"settings": changes})

        with pytest.raises(UsageError, match="n1: etcd rejects the settings"):
            prepare(session, "settings-set", options={"settings": "auth-token=jwt,priv-key=missing"})
        plan = prepare(session, "settings-set", options={"settings": "max-request-bytes=1000"})
        assert "max-request-bytes=1000 is below 256KiB" in " ".join(note_lines(plan))

        result = do(
            session,
            "settings-set",
            override=provider.name,
            settings="logger=zap log-outputs=/missing/etcd.log",
        )
        assert result.outcome is Outcome.FAILED and "rolled back: restored" in result.message, result.message
        assert "log-outputs" not in session.provider.inspector.running_settings("n1")
        assert session.writer(member).get(b"0", 5) is not None
        rule = {"min_free_percent": 0, "min_free_bytes": 0}
        assert "only voter" in defragment_if_needed(session, **rule).line


def test_scheduled_defragmentation_follows_the_rule(tmp_path):
    with cluster(tmp_path) as provider, console(provider, tmp_path) as session:
        ready(session)
        assert defragment_if_needed(session).line == ""
        line = defragment_if_needed(session, min_free_percent=0, min_free_bytes=0, pause=0.0).line
        assert line.startswith("defragment n") and "failed" not in line and "refused" not in line, line


@pytest.mark.long
@pytest.mark.timeout(400)
def test_commands_end_nospace_and_the_recorder_defragments(tmp_path):
    with staged(tmp_path, 3, "3.5", ("--quota-backend-bytes=16000000",)) as stage:
        with contextlib.closing(stage.provider.dial(stage.urls()[0])) as api:

            def fill():
                for _ in range(120):
                    revision = api.put(b"large", b"x" * 1_000_000, 30)
                return revision

            with pytest.raises(Refused):
                fill()
            wait_until(lambda: "NOSPACE" in stage.etcdctl("alarm", "list"), "NOSPACE")
            assert stage.run("settings", "set", "quota-backend-bytes=1GiB", "demo", "--yes")[0] == 0
            assert not stage.etcdctl("alarm", "list").strip()
            assert stage.run("settings", "unset", "quota-backend-bytes", "demo", "--yes")[0] == 0
            assert "quota" not in stage.cli("settings", "demo").stdout
            stage.etcdctl("compact", "--physical", str(fill()))
            api.put(b"small", b"x", 30)

        def largest_database():
            statuses = json.loads(stage.etcdctl("endpoint", "status", "-w", "json"))
            return max(entry["Status"]["dbSize"] for entry in statuses)

        with stage.console("record", "demo", "--defrag-every", "2s") as recorder:
            try:
                # A member that finishes its compaction late is left to the next run.
                assert any(
                    largest_database() < 10_000_000 for line in recorder.stdout if "defragment" in line
                )
            finally:
                recorder.terminate()
