"""A teardown removes only its own cluster, however similar another one is.

Members need their data to start.
"""

import shutil
import subprocess
from contextlib import closing
from dataclasses import replace

import pytest

from etcdtui.errors import PlanStale
from etcdtui.ops.engine.plan import Outcome, Result
from tests.providers.ssh.stage import Stage, run_to_its_end
from tests.support.consoles import bring_up, done, ready
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(240)


@pytest.mark.slow
def test_only_its_own_cluster_is_torn_down(stage: Stage) -> None:
    session = stage.session(stage.boot)
    run_to_its_end(session)
    first = ready(session, 3).cluster_id
    earlier = session.prepare("destroy", None, {"data": "delete"})
    config = stage.root / "etc/m1.yaml"
    text = config.read_text()
    config.write_text(text.replace("of new, written", "of prod, written"))
    pids = stage.pids()
    result = session.execute(session.prepare("destroy", None, {"data": "delete"}), override="new")
    assert result.outcome is Outcome.FAILED
    assert "n1: " in result.message and "was not written for new: # Member m1 of prod" in result.message
    assert set(pids) <= set(stage.running())
    config.write_text(text)
    done(session.execute(session.prepare("destroy"), override="new"))
    run_to_its_end(session)
    # The names, hosts and addresses are the same, but the cluster ID and member IDs differ.
    assert ready(session, 3).cluster_id != first
    with pytest.raises(PlanStale, match="cluster ID mismatch"):
        session.execute(earlier, override="new")
    assert len(list((stage.root / "data").glob("m?/member"))) == 3
    session.close()


@pytest.mark.long
def test_member_that_has_lost_its_data_does_not_start(stage: Stage) -> None:
    """Otherwise, after an unattended reboot, the empty member would vote under its old ID."""
    session = stage.session(stage.boot)
    run_to_its_end(session)
    ready(session, 3)
    done(session.execute(session.prepare("stop-node", session.state().find("m2"))))
    shutil.rmtree(stage.root / "data/m2/member")
    argv = [str(stage.root / "opt/current/etcd"), f"--config-file={stage.root}/etc/m2.yaml"]
    ended = subprocess.run(argv, capture_output=True, text=True, timeout=60, check=False)
    assert ended.returncode
    assert "could not retrieve cluster information from the given URLs" in ended.stderr
    done(session.execute(session.prepare("replace-member", session.state().find("m2"))))
    ready(session, 3)
    session.close()


@pytest.mark.slow
def test_files_of_others_in_the_wal_directory_stay(stage: Stage) -> None:
    wal = stage.root / "wal"
    wal.mkdir()
    backup, foreign = wal / "backup.db", wal / "0-0.wal"
    boot = replace(stage.boot, members=stage.members[:1], settings={"wal-dir": str(wal)})

    with closing(stage.session(boot)) as session:

        def destroy() -> Result:
            return session.execute(session.prepare("destroy", None, {"data": "delete"}), override="new")

        # etcd deletes the whole directory when it creates a WAL.
        backup.touch()
        assert "the wal-dir is not known to be empty" in bring_up(session).message
        backup.unlink()
        run_to_its_end(session)
        ready(session, 1)
        wait_until(lambda: list(stage.root.rglob("*.etcdtui-history")), "the bootstrap is in the history")
        done(destroy())
        assert not list(wal.iterdir())
        assert not list(stage.root.rglob("*etcdtui-history"))

        foreign.touch()
        assert "so its cluster is unknown" in destroy().message
        assert foreign.exists()
