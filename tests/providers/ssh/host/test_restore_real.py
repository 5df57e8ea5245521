"""Restores and salvages on three SSH hosts with real etcd."""

import shutil
import threading
from contextlib import closing
from pathlib import Path
from random import Random
from unittest import mock

import psutil
import pytest

from etcdtui.errors import GuardRefused, NodeError
from etcdtui.ops.arguments.recovery import RestoreNode
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.engine.plan import Outcome, Rollback, all_args
from etcdtui.ops.shared.backups.snapshots import TRAILER, with_checksum
from etcdtui.providers import compressible
from etcdtui.providers.offline.archive import NodeData
from etcdtui.providers.script import Script
from etcdtui.providers.ssh.connection.commands import upload
from etcdtui.providers.ssh.host.files import Files
from etcdtui.tasks import parallel
from tests.providers.ssh.stage import run_to_its_end
from tests.support.consoles import cut_off, do, done, prepare, ready
from tests.support.timeouts import scaled_timeout
from tests.support.tools import missing
from tests.support.waiting import wait_until
from tests.support.writer import Writer

pytestmark = pytest.mark.timeout(400)


def run_together(monkeypatch, verb, failing=""):
    """Let each step with this verb wait for the steps of the other two nodes."""
    execute = EXECUTORS[verb]
    barrier = threading.Barrier(3)

    def wait_and_execute(args, context):
        barrier.wait(scaled_timeout(60))
        if args.node == failing:
            raise NodeError("the disk has failed")
        return execute(args, context)

    monkeypatch.setitem(EXECUTORS, verb, wait_and_execute)


@pytest.mark.slow
def test_restore_runs_on_all_hosts_at_once_and_a_failure_keeps_the_old_cluster(stage, tmp_path, monkeypatch):
    send, uploading, damaged = Files.send, threading.Barrier(3), {"n1"}

    def send_together(files, local, destination):
        uploading.wait(scaled_timeout(60))
        send(files, local, destination)
        if files.host.connection.hop.name in damaged:
            with Path(destination).open("r+b") as copy:
                copy.seek(-100, 2)
                copy.write(b"\xff")

    with closing(stage.session(stage.boot)) as session:
        run_to_its_end(session)
        old, pids = ready(session, 3).cluster_id, stage.pids()
        done(do(session, "snapshot-save", directory=str(tmp_path / "saved")))
        (file,) = (tmp_path / "saved").glob("*.db")
        content = file.read_bytes()
        plan = prepare(session, "restore", options={"snapshot": str(file)})
        file.write_bytes(b"".join(with_checksum([content[:-TRAILER], bytes(4096)])))
        assert "has changed since the plan was made" in session.execute(plan, override="new").message
        file.write_bytes(content)

        monkeypatch.setattr(Files, "send", send_together)
        plan = prepare(session, "restore", options={"snapshot": str(file)})
        failed = session.execute(plan, override="new")
        assert failed.outcome is Outcome.FAILED
        assert "sha256" in failed.message
        assert (ready(session, 3).cluster_id, stage.running()) == (old, sorted(pids))
        assert not list(stage.root.rglob("snapshot-*.db"))

        damaged.clear()
        plan = prepare(session, "restore", options={"snapshot": str(file)})
        with monkeypatch.context() as patch:
            run_together(patch, "node.restore", failing=all_args(plan.steps, RestoreNode)[0].node)
            failed = session.execute(plan, override="new")
        assert failed.rollback is Rollback.UNDONE, failed.message
        assert ready(session, 3).cluster_id == old
        phases = [line["phase"] for line in session.audit.read() if line["plan"] == plan.id]
        assert phases.count("begin") == phases.count("end")

        for verb in ("data.shelve", "node.restore", "node.start"):
            run_together(monkeypatch, verb)
        with mock.patch.object(
            NodeData, "usage_of", autospec=True, side_effect=NodeData.usage_of
        ) as usage_of:
            plan = prepare(session, "restore", options={"snapshot": str(file)})
            assert usage_of.call_count == 3, "the review asks each host's tool once"
            done(session.execute(plan, override="new"))
            assert usage_of.call_count == 6, "a step gets no reading of its review"
        assert ready(session, 3).cluster_id != old


@pytest.mark.slow
@pytest.mark.parametrize(
    ("is_random", "installed", "expected"),
    [
        (False, "zstd|gzip", "zstd"),
        (False, "gzip", "gzip"),
        (False, "cat", "cat"),
        (True, "zstd|gzip", "cat"),
    ],
)
def test_upload_is_compressed_only_if_that_helps(
    stage, tmp_path, monkeypatch, is_random, installed, expected
):
    if not shutil.which(expected):
        missing(expected, f"apt-get install {expected}")
    noise = Random(1).randbytes(compressible.MIN_SIZE + 7)
    content = noise if is_random else noise.translate(b"ab" * 128)
    source = tmp_path / "source"
    source.write_bytes(content)
    blocks_for = mock.Mock(wraps=upload.blocks_for)
    monkeypatch.setattr(upload, "blocks_for", blocks_for)
    lookup = f"command() {{ case $2 in {installed}) ;; *) false;; esac; }}"
    monkeypatch.setattr(upload, "_RECEIVE", Script(lookup, upload._RECEIVE))
    with closing(stage.session(stage.boot)) as session:
        hosts = list(session.provider.hosts().values())
        parallel("upload", lambda host: host.files.send(source, f"{source}-{host.name}"), hosts)
        assert [copy.read_bytes() == content for copy in tmp_path.glob("source-*")] == [True] * 3
        assert [call.args[0] for call in blocks_for.call_args_list] == [expected] * 3
        with pytest.raises(NodeError, match="missing/copy cannot be written"):
            hosts[0].files.send(source, f"{tmp_path}/missing/copy")


@pytest.mark.long
def test_unchanged_data_is_salvaged_once(stage, tmp_path):
    with closing(stage.session(stage.boot)) as session:
        run_to_its_end(session)
        with Writer([row.endpoint for row in ready(session, 3).rows]) as writer:
            writer.wait_for(20)
        for pid in stage.pids():
            psutil.Process(pid).kill()
        wait_until(lambda: all(node.run_state.has_ended for node in session.fresh().nodes), "all have exited")
        for database in stage.root.glob("data/*/member/snap/db"):
            with database.open("r+b") as stream:
                stream.write(bytes(8192))
        plan = prepare(session, "salvage", "m0", {"directory": str(tmp_path / "saved")})
        result = session.execute(plan, override="new")
        done(result)
        assert any("have not changed" in step.text for step in result.step_results)
        assert not writer.verify().lost


@pytest.mark.slow
def test_node_that_an_interrupted_restore_has_emptied_is_not_started(stage, tmp_path, monkeypatch):
    with closing(stage.session(stage.boot)) as session:
        run_to_its_end(session)
        old = ready(session, 3).cluster_id
        done(do(session, "snapshot-save", directory=str(tmp_path / "saved")))
        (file,) = (tmp_path / "saved").glob("*.db")
        plan = prepare(session, "restore", options={"snapshot": str(file)})
        cut_off(session, plan, [step.verb for step in plan.steps].index("node.restore"), "new")

    # A colleague has never seen the members, and has only the records on the hosts.
    shutil.rmtree(stage.root / "plans")
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "colleague"))
    with closing(stage.session(stage.boot)) as colleague:
        wait_until(lambda: colleague.settled().unfinished, "the record is read")
        with pytest.raises(GuardRefused, match="the newest data may be in its archives"):
            prepare(colleague, "start-node", "n1")
        done(do(colleague, "take-over"))
        assert ready(colleague, 3).cluster_id == old
