"""A voter that has lost its data is never started under its old ID. Uses a real etcd and counts the keys."""

import contextlib
import json
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from etcdtui import paths
from etcdtui.errors import GuardRefused, NodeError
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.local.cluster_file import SpecFile
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.providers.offline.data_dir import DataDamaged
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.footer import useful_keys
from etcdtui.ui.rendering.headline import headline
from tests.providers.local.support import node, wait_healthy
from tests.support.consoles import cluster, console, do, done, prepare, ready
from tests.support.etcd import etcdctl
from tests.support.notes import note_lines
from tests.support.tools import CURRENT, etcd
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(120)


def stop(session: Session, *names: str) -> None:
    for name in names:
        done(do(session, "stop-node", name, override="demo"))


def data(provider: LocalProvider, name: str) -> Path:
    return Path(node(provider, name).data_dir)


def put(provider: LocalProvider, name: str, count: int) -> None:
    """Write keys, and wait until every running member has them. etcd itself waits only for a quorum."""
    for number in range(count):
        etcdctl([node(provider, name).client_urls[0]], "put", f"key{number}", "x")
    for member in provider.nodes():
        assert not member.pid or keys(provider, member.name) == count


def keys(provider: LocalProvider, name: str) -> int:
    url = node(provider, name).client_urls[0]
    return len(etcdctl([url], "get", "key", "--prefix", "--keys-only").split())


@pytest.mark.slow
def test_wiped_voters_do_not_make_an_empty_cluster(tmp_path: Path) -> None:
    with cluster(tmp_path / "c") as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            put(provider, "n1", 3)
            provider.shutdown(everything=True)
            planned = prepare(session, "start-node", "n1")
            assert re.match(r"n1: revision \d+.*, raft index \d+ in term", note_lines(planned)[1])
            for name in ("n1", "n2"):
                shutil.rmtree(data(provider, name))
            # The data was deleted after the review.
            result = session.execute(planned)
            assert result.outcome is Outcome.FAILED
            assert "n1 has lost its data" in result.message
        with console(provider, tmp_path) as session:
            for name in ("n1", "n2"):
                with pytest.raises(
                    GuardRefused, match=f"{name} holds no data, and n3 has some: revision [45]"
                ):
                    prepare(session, "start-node", name)
            plan = prepare(session, "start-all")
            assert plan.title == "start n3"
            assert "n1 holds no data" in note_lines(plan)[0]
            assert "recover it from one of them" in note_lines(plan)[2]
            done(session.execute(plan))
            # The refusal also applies while another member is running but cannot serve requests.
            with pytest.raises(GuardRefused, match="n1 holds no data, and n3 has some"):
                prepare(session, "start-node", "n1")


def test_wiped_voter_cannot_form_a_quorum_with_a_lagging_voter(tmp_path: Path) -> None:
    """Together they would be a majority that lacks writes that only the third member still has."""
    with cluster(tmp_path / "c") as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            stop(session, "n2")
            put(provider, "n1", 20)
            provider.shutdown(everything=True)
        shutil.rmtree(data(provider, "n3") / "member")
        with console(provider, tmp_path) as session:
            plan = prepare(session, "start-all")
            assert plan.title == "start n1, n2"
            done(session.execute(plan))
            with pytest.raises(GuardRefused, match=r"n3 has lost its data: .*, and member \w+ has run"):
                prepare(session, "start-node", "n3")
            assert [keys(provider, name) for name in ("n1", "n2")] == [20] * 2


@pytest.mark.slow
def test_rolled_back_data_dir_is_reported(tmp_path: Path) -> None:
    """This happens when a machine's disk is restored from an older backup."""
    with cluster(tmp_path / "c") as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            stop(session, "n2")
            shutil.copytree(data(provider, "n2"), tmp_path / "old")
            done(do(session, "start-node", "n2"))
            ready(session)
            put(provider, "n1", 5)
            ready(session)
            stop(session, "n2")
        shutil.rmtree(data(provider, "n2"))
        shutil.copytree(tmp_path / "old", data(provider, "n2"))
        with console(provider, tmp_path) as session:
            plan = prepare(session, "start-node", "n2")
            result = session.execute(plan)
            assert result.outcome is Outcome.REFUSED
            assert result.overridable
            assert "n2 holds older data than before: revision" in result.message
            assert "it was at revision" in result.message
            # An override lets the start proceed. In this case etcd itself detects the missing entries.
            assert "tocommit" in session.execute(plan, override="demo").message


@pytest.mark.slow
def test_replacement_is_not_advised_if_all_members_have_older_data(tmp_path: Path) -> None:
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        put(provider, "n1", 5)
        done(session.execute(prepare(session, "stop-all"), override="demo"))
        (file,) = (paths.state_dir() / "members").iterdir()
        later = {"raft_index": 999, "raft_term": 99}
        file.write_text(json.dumps({key: seen | later for key, seen in json.loads(file.read_text()).items()}))
        plan = prepare(session, "start-all")
        refusal = session.execute(plan).message
        assert "no member has its latest data" in refusal and "replace" not in refusal
        done(session.execute(plan, override="demo"))
        assert keys(provider, "n2") == 5


@pytest.mark.slow
def test_state_recorded_for_an_earlier_cluster_does_not_block_a_start(tmp_path: Path) -> None:
    """The earlier cluster had the same member IDs, because etcd derives them from the URLs and the token."""
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        stop(session, "n2")
        (file,) = (paths.state_dir() / "members").iterdir()
        seen = json.loads(file.read_text())
        file.write_text(json.dumps({key: {**value, "raft_index": 10**6} for key, value in seen.items()}))
        done(do(session, "start-node", "n2"))


@pytest.mark.slow
def test_wiped_voter_is_not_treated_as_new_because_of_outdated_peer_data(tmp_path: Path) -> None:
    """n3 was down when n1 first started, and is now the only member that has data."""
    with cluster(tmp_path / "c", launch=False) as provider:
        provider.lifecycle.plan_start("n2").run()
        provider.lifecycle.plan_start("n3").run()
        put(provider, "n2", 1)
        provider.lifecycle.plan_stop("n3", 10).run()
        provider.lifecycle.plan_start("n1").run()
        put(provider, "n1", 20)
        provider.shutdown(everything=True)
        for name in ("n1", "n2"):
            shutil.rmtree(data(provider, name))
        with console(provider, tmp_path) as session:
            with pytest.raises(GuardRefused, match="n1 holds no data, and n3 has some: revision 2"):
                prepare(session, "start-node", "n1")
            plan = prepare(session, "start-all")
            assert plan.title == "start n3"
            done(session.execute(plan))
            with pytest.raises(GuardRefused, match="n1 holds no data, and n3 has some: revision 2"):
                prepare(session, "start-node", "n1")


@pytest.mark.slow
def test_new_cluster_is_started_node_by_node(tmp_path: Path) -> None:
    """The first node is waiting for a quorum. It has a data directory, but nothing is committed yet."""
    with cluster(tmp_path / "c", launch=False) as provider:
        provider.lifecycle.plan_start("n1").run()
        wait_until((data(provider, "n1") / "member/snap/db").exists, "n1 has data")
        with console(provider, tmp_path) as session:
            planned = prepare(session, "start-all")
            assert planned.title == "start n2, n3"
            done(session.execute(planned))


@pytest.mark.slow
def test_opening_a_cluster_starts_no_voter_that_has_lost_its_data(tmp_path: Path) -> None:
    """`etcdtui demo` opens the cluster after two of three data directories were deleted.

    The third has all keys.
    """
    with cluster(tmp_path / "c") as provider:
        wait_healthy(provider)
        put(provider, "n1", 3)
        provider.shutdown(everything=True)
        for name in ("n1", "n2"):
            shutil.rmtree(data(provider, name))
        with contextlib.closing(open_demo(tmp_path / "c")) as again:
            assert [node.name for node in again.nodes() if node.pid] == ["n3"]
            assert re.match(r"n1 holds no data, and n3 has some: revision \d+", again.notes[0]), again.notes
            assert again.notes[1].startswith("n2 holds no data")
            with console(again, tmp_path) as session:
                done(do(session, "recover-quorum", "n3", override="demo"))
                ready(session, 1)
                assert keys(again, "n3") == 3
                # Scaling up reuses the wiped nodes instead of adding new ones.
                done(do(session, "scale", voters=3))
                assert {m.name for m in ready(session).members} == {"n1", "n2", "n3"}
                assert [node.name for node in session.fresh(3).nodes] == ["n1", "n2", "n3"]
                assert keys(again, "n1") == 3
            again.shutdown(everything=True)


@pytest.mark.slow
def test_only_member_with_data_is_not_replaced(tmp_path: Path) -> None:
    """Two wiped voters were started externally, like StatefulSet pods with new volumes, and
    elected a leader.
    """
    with cluster(tmp_path / "c") as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            put(provider, "n1", 20)
            ready(session)
        provider.shutdown(everything=True)
        for name in ("n1", "n2"):
            shutil.rmtree(data(provider, name))
            LocalProvider(provider.directory).lifecycle.plan_start(name).run()
        wait_until(lambda: keys(provider, "n1") == 0, "the emptied ones have elected a leader")
        with console(provider, tmp_path) as session:
            ready(session, answering=2)
            plan = prepare(session, "replace-member", "n3")
            result = session.execute(plan, override="demo")
            assert (result.outcome, result.loses_data) == (Outcome.REFUSED, True)
            assert re.search(r"n3 has \d\d writes that the cluster lacks", result.message)
            assert re.search(r"`etcdtui recover-quorum --node[ =]n3 --waive.quorum-gone`", result.message)
            done(do(session, "stop-all", override="demo"))
            done(do(session, "recover-quorum", "n3", override="demo"))
            assert keys(provider, "n3") == 20


@pytest.mark.slow
def test_wiped_first_node_of_a_grown_cluster_does_not_bootstrap_again(tmp_path: Path) -> None:
    """Its original initial-cluster lists no other member, so it could elect itself leader."""
    with cluster(tmp_path / "c", 1) as provider:
        with console(provider, tmp_path) as session:
            ready(session, 1)
            put(provider, "n1", 3)
            done(do(session, "scale", voters=2))
        provider.shutdown(everything=True)
        shutil.rmtree(data(provider, "n1"))
        with contextlib.closing(open_demo(tmp_path / "c")) as again:
            assert [node.name for node in again.nodes() if node.pid] == ["n2"]
            assert any(note.startswith("n1 holds no data, and n2 has some") for note in again.notes)
            with pytest.raises(NodeError, match="n1 holds no data, and n2 has some"):
                again.lifecycle.plan_start("n1").run()
            again.shutdown(everything=True)


@pytest.mark.slow
def test_two_rolled_back_disks_do_not_outvote_the_third(tmp_path: Path) -> None:
    """The console has no recorded status for this cluster, so only the disks show which data is old."""
    with cluster(tmp_path / "c") as provider:
        wait_healthy(provider)
        provider.shutdown(everything=True)
        for name in ("n1", "n2"):
            shutil.copytree(data(provider, name), tmp_path / "old" / name)
        with console(provider, tmp_path) as session:
            done(do(session, "start-all"))
            put(provider, "n1", 20)
        # An open session would store the stopped members' state in the background, after the deletion below.
        provider.shutdown(everything=True)
        shutil.rmtree(paths.state_dir() / "members")
        for name in ("n1", "n2"):
            shutil.rmtree(data(provider, name))
            shutil.copytree(tmp_path / "old" / name, data(provider, name))
        with console(provider, tmp_path) as session:
            plan = prepare(session, "start-all")
            first, *others = [step.args.node for step in plan.steps if "node" in step.args.stored()]
            # their order is undefined because their data may be equally old
            assert (first, sorted(others)) == ("n3", ["n1", "n2"])
            assert "n3 has the newest data and runs first" in note_lines(plan)[1]
            assert re.search(r"n1 lacks \d\d, n2 lacks \d\d", note_lines(plan)[1])
            done(session.execute(plan))
            assert [keys(provider, name) for name in ("n1", "n2", "n3")] == [20] * 3


@pytest.mark.slow
def test_member_that_was_added_does_not_start_without_its_data(tmp_path: Path) -> None:
    """This must hold even if a supervisor starts it.

    Otherwise it would vote without its acknowledged writes.
    """
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        done(do(session, "add-member"))
        stop(session, "n2")
        shutil.rmtree(data(provider, "n2"))
        spec = SpecFile(tmp_path / "c").read()
        own = spec.node("n2") if spec is not None else None
        assert spec is not None and own is not None
        argv = spec.argv(own, tmp_path / "c", str(etcd(CURRENT)))
        ended = subprocess.run(argv, capture_output=True, text=True, timeout=60, check=False)
        assert ended.returncode != 0
        assert "could not retrieve cluster information" in ended.stdout + ended.stderr


@pytest.mark.slow
def test_unreadable_data_is_not_lost_in_any_session(tmp_path: Path) -> None:
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        put(provider, "n1", 1)
        stop(session, "n3")
        wal = data(provider, "n3") / "member/wal"
        wal.rename(wal.with_name("intact"))
        # Root can read any file, but not through a loop of symlinks.
        wal.symlink_to(wal)
        with console(provider, tmp_path, read_only=True) as reading:
            reports = [own.diagnosis.run().findings for own in (session, reading)]
        writable, read_only = ({(f.code, f.severity, f.certainty) for f in own} for own in reports)
        assert writable == read_only and ("lost-data", "not checked", "") in writable
        assert "replace-member" not in {finding.remedy for finding in reports[0]}
        review = note_lines(prepare(session, "replace-member", "n3"))
        assert any("not checked: the data of n3" in line for line in review)
        stop(session, "n1", "n2")
        assert session.execute(prepare(session, "start-all")).exit_code == 6
        assert (keys(provider, "n1"), node(provider, "n3").pid) == (1, None)


@pytest.mark.slow
def test_member_with_a_damaged_wal_is_replaced_instead_of_started(tmp_path: Path) -> None:
    with cluster(tmp_path / "c") as provider:
        wait_healthy(provider)
        put(provider, "n1", 10)
        # A leader that stops with the others may commit an entry that only its own files prove.
        provider.lifecycle.plan_stop("n2").run()
        wait_until(lambda: keys(provider, "n1") == keys(provider, "n3") == 10, "the others have caught up")
        provider.shutdown(everything=True)
        (wal,) = data(provider, "n2").glob("member/wal/*.wal")
        with wal.open("r+b") as stream:
            stream.seek(stream.read(1 << 20).index(b"key1"))
            stream.write(b"\xff" * 200)

        with contextlib.closing(open_demo(tmp_path / "c")) as again, console(again, tmp_path) as session:
            try:
                assert [node.name for node in again.nodes() if node.pid] == ["n1", "n3"], again.notes
                assert "its WAL cannot be read after raft index" in again.notes[0]
                ready(session, answering=2)
                with pytest.raises(DataDamaged, match="its WAL cannot be read"):
                    prepare(session, "start-node", "n2")

                session.diagnosis.watch_remedies()
                wait_until(lambda: session.state().damaged_data, "the damage is in the state")
                state = session.state()
                assert headline(state).remedy == "replace-member"
                assert "start-node" not in useful_keys(state, state.find("n2"))

                replaced = done(do(session, "replace-member", "n2"))
                assert keys(again, "n2") == 10, replaced.message
                wait_until(lambda: not session.state().damaged_data, "the damage is forgotten")
            finally:
                again.shutdown(everything=True)
