"""Revoking a lease of a real cluster loses no key, whatever its client does meanwhile."""

import errno
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

import pytest

from etcdtui.config.profiles import ChangeLock
from etcdtui.errors import AlreadyDone, DeadlineExceeded, GuardRefused
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.model.notes import NoteKind
from etcdtui.ops.actions.leases import revoke
from etcdtui.ops.engine.plan import Outcome, Plan, Result
from etcdtui.ops.shared.keys import deleted_keys
from etcdtui.providers.endpoints import EndpointsProvider, target
from etcdtui.runtime.lookups.leader import leader_api
from etcdtui.runtime.session import Session
from tests.cli.commands.runs import run
from tests.support.etcd import EtcdCluster, raise_alarm, running
from tests.support.tools import OLD_TOO


class Store:
    """A cluster with one lease."""

    def __init__(self, url: str, api: EtcdWriter, session: Session) -> None:
        self.url, self.api, self.session = url, api, session
        self.lease = api.lease_grant(600, 20)

    def attach(self, key: bytes, value: bytes = b"") -> None:
        self.api.put(key, value, 20, lease=self.lease)

    def values(self) -> dict[bytes, bytes]:
        return {kv.key: kv.value for kv in self.api.read_range(b"\0", b"\0", 20).keys}

    def plan(self, lease: int = 0) -> Plan:
        changes = self.session.changes
        request = changes.request()
        return revoke.plan_revoke(request, leader_api(self.session), lease or self.lease, changes.lock_key)

    def restore(self, result: Result, *, compact: bool = True) -> None:
        """Run the command that the summary suggests."""
        if compact:
            self.api.compact(self.api.status(20).revision, 20)
        (command,) = (note.command for note in result.summary.tasks if note.command)
        assert run(command.name, *command.arguments, "--endpoints", self.url, *command.flags, "--yes") == 0

    def assert_refused(self, plan: Plan, reason: str) -> None:
        before, result = self.values(), self.session.execute(plan)
        assert result.outcome is Outcome.REFUSED and reason in result.message, result.message
        assert self.values() == before and self.api.lease(self.lease, 20) is not None
        assert not Path(plan.steps[0].args.file).exists() and not self.session.interrupted()


def warnings(result: Result) -> str:
    return "\n".join(note.text for note in result.summary.warnings)


@pytest.fixture(scope="module", params=OLD_TOO)
def cluster(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[EtcdCluster]:
    with running(tmp_path_factory.mktemp("leases"), 1, request.param) as started:
        yield started


@pytest.fixture
def store(cluster: EtcdCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Store]:
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))
    session = Session(EndpointsProvider("c", cluster.urls), profile="c", change_lock=ChangeLock())
    with closing(dial(target(cluster.urls[0]))) as api, closing(session):
        api.delete(b"\0", 20, end=b"\0")
        session.start()
        yield Store(cluster.urls[0], api, session)


def around_revoke(
    monkeypatch: pytest.MonkeyPatch, before: Callable[[], object], after: Callable[[], object] = lambda: None
) -> None:
    """Run functions right before and after LeaseRevoke, when no check can notice them."""
    send = revoke._send

    def wrapped(api: EtcdWriter, lease: int) -> bool:
        before()
        was_revoked = send(api, lease)
        after()
        return was_revoked

    monkeypatch.setattr(revoke, "_send", wrapped)


def test_suggested_command_restores_every_key_after_a_compaction(store: Store) -> None:
    own = {b"/a/%03d" % n: b"v%d" % n for n in range(120) if n % 50 != 7}
    own |= {b"-\xff\x1b[2J": b"\0", b"/registry/events/default/e": b"hunter2"}
    others = {b"/a/007": b"", b"/a/057": b"", b"/a/107": b"", b"/registry/namespaces/default": b""}
    for key, value in own.items():
        store.attach(key, value)
    for key in others:
        store.api.put(key, b"", 20)
    plan = store.plan()
    assert plan.notes[0].kind is NoteKind.WARNING and "keys of Kubernetes" in plan.notes[0].text
    assert plan.notes[1].text == "deletes 119 keys" and "-\\xff\\x1b[2J" in plan.notes[1].lines
    result = store.session.execute(plan)
    assert result.outcome is Outcome.DONE and not warnings(result), result
    assert store.values() == others and store.api.lease(store.lease, 20) is None
    log = store.session.audit.path.read_text()
    assert f"LeaseRevoke({store.lease:016x})" in log and "hunter2" not in log
    store.restore(result)
    assert store.values() == own | others


def test_key_attached_or_recreated_after_the_review_refuses(store: Store) -> None:
    store.attach(b"/a")
    plan = store.plan()
    store.attach(b"/b")
    store.assert_refused(plan, "have changed since the review")
    plan = store.plan()
    store.api.delete(b"/b", 20)
    store.attach(b"/b")
    store.assert_refused(plan, "/b was created again")


def test_key_attached_while_saving_refuses(store: Store, monkeypatch: pytest.MonkeyPatch) -> None:
    store.attach(b"/a")
    save = deleted_keys.save
    monkeypatch.setattr(deleted_keys, "save", lambda *args: (save(*args), store.attach(b"/b")))
    result = store.session.execute(store.plan())
    assert result.outcome is Outcome.REFUSED and store.values().keys() == {b"/a", b"/b"}


def test_last_writes_are_saved_from_the_history(store: Store, monkeypatch: pytest.MonkeyPatch) -> None:
    store.attach(b"/a", b"reviewed")
    store.attach(b"/b", b"reviewed")
    plan = store.plan()
    store.attach(b"/a", b"after the review")
    around_revoke(monkeypatch, lambda: (store.attach(b"/b", b"after the save"), store.attach(b"new", b"1")))
    result = store.session.execute(plan)
    assert "deleted too: new" in warnings(result) and "3 keys changed after the review" in warnings(result)
    assert store.values() == {}
    store.restore(result)
    assert store.values() == {b"/a": b"after the review", b"/b": b"after the save", b"new": b"1"}


def test_compacted_history_is_reported(store: Store, monkeypatch: pytest.MonkeyPatch) -> None:
    store.attach(b"/a")
    around_revoke(
        monkeypatch, lambda: store.attach(b"/b"), lambda: store.api.compact(store.api.put(b"/c", b"", 20), 20)
    )
    result = store.session.execute(store.plan())
    assert result.outcome is Outcome.DONE and "the history cannot be read" in warnings(result)


def test_full_disk_refuses(store: Store, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*_: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    store.attach(b"/a")
    monkeypatch.setattr(deleted_keys, "save", fail)
    store.assert_refused(store.plan(), "No space left on device")


def test_expired_lease_is_reported(store: Store) -> None:
    store.attach(b"/a", b"1")
    plan = store.plan()
    store.api.lease_revoke(store.lease, 20)
    result = store.session.execute(plan)
    assert result.outcome is Outcome.REFUSED and "has expired" in result.message
    with pytest.raises(AlreadyDone):
        store.plan()
    command = revoke._from_history(plan.steps[0].args.revision)
    assert str(command) in result.message
    assert run(command.name, *command.arguments, "--endpoints", store.url, *command.flags, "--yes") == 0
    assert store.values() == {b"/a": b"1"}


@pytest.mark.slow
@pytest.mark.parametrize("was_sent", [False, True])
def test_resume_completes_the_file(store: Store, monkeypatch: pytest.MonkeyPatch, was_sent: bool) -> None:
    def interrupt() -> None:
        raise DeadlineExceeded("no answer")

    store.attach(b"/a", b"old")
    with monkeypatch.context() as patch:
        around_revoke(patch, lambda: (store.attach(b"/a", b"new"), was_sent or interrupt()), interrupt)
        assert store.session.execute(store.plan()).outcome is Outcome.UNKNOWN
    (interrupted,) = store.session.interrupted()
    result = store.session.execute(store.session.resume(interrupted))
    assert result.outcome is Outcome.DONE and store.values() == {}
    store.restore(result)
    assert store.values() == {b"/a": b"new"}


def test_lease_without_keys_leaves_no_file_even_with_nospace(store: Store) -> None:
    raise_alarm(store.url, store.api.status(20).member_id, "NOSPACE")
    try:
        plan = store.plan()
        assert store.session.execute(plan).outcome is Outcome.DONE
        assert store.api.lease(store.lease, 20) is None and not Path(plan.steps[0].args.file).exists()
    finally:
        for alarm in store.api.alarms(20):
            store.api.alarm_disarm(alarm, 20)


def test_change_lock_cannot_be_revoked(store: Store) -> None:
    store.attach(b"/etcdtui/lock")
    with pytest.raises(GuardRefused, match="change lock"):
        store.plan()


@pytest.mark.parametrize(
    ("key", "reason"),
    [(b"/service/pg/leader", "Patroni"), (b"/registry/masterleases/10.0.0.1", "API server")],
)
def test_leader_keys_need_an_override(store: Store, key: bytes, reason: str) -> None:
    store.api.put(b"/service/pg/initialize", b"1", 20)
    store.attach(key)
    plan = store.plan()
    store.assert_refused(plan, reason)
    result = store.session.execute(plan, override="c")
    assert result.outcome is Outcome.DONE and "never expires" in warnings(result)


def test_waiter_that_got_the_lock_after_the_review_refuses(store: Store) -> None:
    holder = store.api.lease_grant(600, 20)
    store.api.put(b"/lock/%x" % holder, b"", 20, lease=holder)
    store.attach(b"/lock/%x" % store.lease)
    plan = store.plan()
    assert plan.notes[0].kind is NoteKind.WARNING and "waits for a lock" in plan.notes[0].text
    assert store.session.execute(store.plan(holder)).outcome is Outcome.DONE
    store.assert_refused(plan, "holds a lock")


@pytest.mark.long
def test_no_quorum_refuses(tmp_path: Path) -> None:
    with running(tmp_path, 2) as cluster, closing(dial(target(cluster.urls[0]))) as api:
        with closing(Session(EndpointsProvider("c", cluster.urls), profile="c")) as session:
            session.start()
            store = Store(cluster.urls[0], api, session)
            store.attach(b"/a")
            plan = store.plan()
            cluster.procs[1].kill()
            result = session.execute(plan)
        assert result.outcome is Outcome.REFUSED and "quorum" in result.message
        assert api.get(b"/a", 20, serializable=True) is not None
