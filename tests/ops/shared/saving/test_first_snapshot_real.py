"""The step that saves the first snapshot, on real etcd."""

from dataclasses import replace

import pytest

from etcdtui.ops.arguments.backups import SaveFirst
from etcdtui.ops.engine.plan import Outcome, Step
from etcdtui.ops.shared.backups.v2_file import V2Keys
from etcdtui.ops.shared.saving import backup
from tests.ops.actions.recovery.stores import NAME
from tests.support.consoles import cluster, console, cut_off, done, prepare, ready


@pytest.mark.slow
def test_last_three_are_kept_and_a_flaw_changes_no_exit_code(tmp_path, monkeypatch):
    folder = tmp_path / "before-change"
    save = Step.of(SaveFirst(NAME, str(folder), ""), "save a snapshot", "")

    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)

        def saving(*later):
            return replace(prepare(session, "snapshot-save"), steps=(save, *later))

        results = [done(session.execute(saving())) for _ in range(3)]
        monkeypatch.setattr(backup, "read_v2_keys", lambda *_: V2Keys(None, "v2 keys may be missing"))
        results.append(flawed := done(session.execute(saving())))

        assert flawed.exit_code == 0
        assert [note.text for note in flawed.summary.warnings] == ["v2 keys may be missing"]
        kept = [str(file) for file in folder.glob("*.db")]
        is_kept = [any(file in result.summary.details[0] for file in kept) for result in results]
        assert is_kept == [False, True, True, True]

        # The summary of a plan that has not finished names the file too.
        stopped = cut_off(session, saving(save), 1)
        assert stopped.outcome is Outcome.CANCELLED and str(folder) in stopped.summary.details[0]
