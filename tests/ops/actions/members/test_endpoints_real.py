"""Membership changes with only endpoint access. Each predicted refusal is compared with etcd's real error."""

import shlex
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.notes import NoteKind
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.plan import Outcome, Plan
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.session import Session
from tests.support.consoles import do, done, members, prepare, ready, session_on
from tests.support.etcd import EtcdCluster, Proc, free_ports, running
from tests.support.timeouts import scaled_timeout
from tests.support.tools import OLD_TOO
from tests.support.waiting import wait_until
from tests.support.writer import ELECTIONS, Writer

VERSIONS = OLD_TOO


@contextmanager
def lab(root: Path, count: int, version: str) -> Iterator[tuple[EtcdCluster, Session]]:
    with (
        running(root / "c", count, version) as cluster,
        session_on(EndpointsProvider("plain", cluster.urls), root) as session,
    ):
        ready(session, count)
        yield cluster, session


def said_by_etcd(cluster: EtcdCluster, version: str, *args: str) -> str:
    """Attempt the same change with the real etcdctl. Return its error, or an empty string on success."""
    alive = [p.client_url for p in cluster.procs if p.alive()]
    try:
        cluster.etcdctl("member", *args, endpoints=alive, version=version)
    except subprocess.CalledProcessError as error:
        return str(error.stderr)
    return ""


def refusals(session: Session, plan: Plan) -> list[Answer]:
    return [v for v in session.verdicts(plan) if not v.ok and "etcd says" in v.reason]


def agree(verdict: Answer, said: str) -> None:
    """Assert that the verdict quotes etcd's error. Some etcdctl versions omit the "etcdserver:" prefix."""
    words = verdict.reason.split('"')[1].removeprefix("etcdserver: ")
    assert words.lower() in said.lower(), (verdict.reason, said)


@pytest.mark.parametrize("version", VERSIONS)
def test_review_predicts_etcds_refusal_with_its_error_message(tmp_path: Path, version: str) -> None:
    with lab(tmp_path, 3, version) as (cluster, session):
        leader = cluster.leader()
        follower = next(p for p in cluster.procs if p is not leader)
        follower.kill()
        wait_until(lambda: len(session.state().answers) == 2, "it is missed")
        url = f"http://127.0.0.1:{free_ports(1)[0]}"
        plan = prepare(session, "add-member", options={"peer_urls": url})
        (verdict,) = refusals(session, plan)
        agree(verdict, said_by_etcd(cluster, version, "add", "n4", "--learner", f"--peer-urls={url}"))
        assert f"{follower.name} is down" in verdict.reason
        assert session.execute(plan).outcome is Outcome.REFUSED
        # The dead member can be removed. Removing a healthy member would break quorum.
        healthy = next(p for p in cluster.procs if p.alive())
        refused = do(session, "remove-member", healthy.name)
        assert refused.outcome is Outcome.REFUSED
        assert "would leave 1 of 2 voters healthy, quorum is 2" in refused.message
        done(do(session, "remove-member", follower.name))
        assert follower.name not in members(session)


@pytest.mark.slow
@pytest.mark.timeout(90)
@pytest.mark.parametrize("version", VERSIONS)
def test_flags_shown_in_the_plan_start_the_added_member(tmp_path: Path, version: str) -> None:
    with lab(tmp_path, 1, version) as (cluster, session), Writer(cluster.urls) as writer:
        client, port = free_ports(2)
        url = f"http://127.0.0.1:{port}"
        with pytest.raises(
            UsageError, match=r"plain: endpoints providers cannot prepare nodes .*--peer-urls"
        ):
            prepare(session, "add-member")
        with pytest.raises(GuardRefused, match="etcdserver: Peer URLs already exists"):
            prepare(session, "add-member", options={"peer_urls": cluster.procs[0].peer_url})
        plan = prepare(session, "add-member", options={"peer_urls": url, "name": "later"})
        flags = next(note.text for note in plan.notes if note.kind is NoteKind.TASK).split(": ", 1)[1]
        done(session.execute(plan))
        assert members(session) == ["? learner", "n1"]

        other = prepare(session, "add-member", options={"peer_urls": "http://127.0.0.1:1"})
        result = said_by_etcd(cluster, version, "add", "n3", "--learner", "--peer-urls=http://127.0.0.1:1")
        if version < "3.6":
            agree(refusals(session, other)[0], result)
        else:
            # etcd 3.6 may allow more learners (--max-learners). Endpoints do not reveal that, so etcd
            # decides.
            assert not refusals(session, other)
        (learner,) = (m.hex_id for m in session.state().members if m.is_learner)
        early = prepare(session, "promote", learner)
        agree(refusals(session, early)[0], said_by_etcd(cluster, version, "promote", learner))

        root, binary = tmp_path / "c" / "later", cluster.procs[0].binary
        proc = Proc("later", binary, root, f"http://127.0.0.1:{client}", url)
        proc.argv = [
            str(proc.binary), "--data-dir", str(proc.data_dir), *shlex.split(flags),
            "--listen-peer-urls", url, "--listen-client-urls", proc.client_url,
            "--advertise-client-urls", proc.client_url,
        ]  # fmt: skip
        cluster.procs.append(proc)
        proc.start()
        ready(session, 2)
        assert members(session) == ["later learner", "n1"]
        done(do(session, "promote", "later"))
        assert members(session) == ["later", "n1"]
        ready(session, 2)
        with pytest.raises(UsageError, match="later is already a voter"):
            prepare(session, "promote", "later")
        tally = writer.verify()
        assert tally.lost == ()
        assert tally.longest_gap < scaled_timeout(ELECTIONS)
