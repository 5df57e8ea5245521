"""The executor's calls and its guard. The fake store does not prove how etcd compares revisions."""

from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any, cast

import pytest

from etcdtui.errors import PlanStale, Refused, StoreError
from etcdtui.etcd.values import KeyValue
from etcdtui.ops.actions.undelete import plan
from etcdtui.ops.actions.undelete.chosen import ChosenKey, ChosenKeys, Position
from etcdtui.ops.arguments.backups import UndeleteKeys
from etcdtui.ops.engine.executors import Context
from tests.ops.actions.rolling.planning import says
from tests.ops.reviews import evaluate
from tests.ops.stored_args import check_args
from tests.ops.worlds import simple


class Store:
    """The keys of a cluster, each with its value and mod revision."""

    def __init__(self, **keys: tuple[bytes, int]) -> None:
        self.keys = {name.encode(): kept for name, kept in keys.items()}
        self.refuses = ""
        self.calls: list[str] = []

    def put_if(self, key: bytes, value: bytes, revision: int, _timeout: float, lease: int = 0) -> bool:
        self.calls.append(f"put {key.decode()}")
        if self.keys.get(key, (b"", 0))[1] != revision:
            return False
        self.keys[key] = value, 99
        return True

    def get(self, key: bytes, _timeout: float) -> KeyValue | None:
        entry = self.keys.get(key)
        return KeyValue(key, entry[0], 1, entry[1], 1, 0) if entry else None


class Transactions(Store):
    """A store with transactions."""

    ask = follow = keep_alive = Store.get

    def change(self, call: str, _timeout: float, compare: list[Any], success: list[Any]) -> Any:
        self.calls.append(f"{call} {len(compare)}")
        if self.refuses:
            raise Refused("no", details="" if self.refuses == "-" else self.refuses)
        if any(self.keys.get(test["key"], (b"", 0))[1] != test["mod_revision"] for test in compare):
            return SimpleNamespace(succeeded=False)
        self.keys |= {put["request_put"]["key"]: (put["request_put"]["value"], 99) for put in success}
        return SimpleNamespace(succeeded=True)


@pytest.fixture
def chosen() -> Iterator[ChosenKeys]:
    keys = ChosenKeys("p1", new=True)
    for number, name in enumerate((b"a", b"b", b"c")):
        keys.add(ChosenKey(name, b"old", 0, Position(number)))
    keys.save()
    yield keys
    keys.delete()


def write_back(store: Store, monkeypatch: pytest.MonkeyPatch) -> str:
    monkeypatch.setattr(plan, "voter", lambda _context: store)
    result = plan._write_back(UndeleteKeys("p1", 3), cast("Context", None))
    assert result.closing == result.text
    return result.text


@pytest.mark.parametrize(
    ("store", "refuses", "calls"),
    [
        (Transactions(), "", ["Txn 3"]),
        (Store(), "", ["put a", "put b", "put c"]),
        (Transactions(), "etcdserver: too many operations in txn request", None),
        (Transactions(), "etcdserver: request is too large", None),
        (Transactions(), "-", None),
    ],
)
def test_keys_are_written_at_once_or_one_by_one(
    store: Store, refuses: str, calls: list[str] | None, chosen: ChosenKeys, monkeypatch: pytest.MonkeyPatch
) -> None:
    store.refuses = refuses
    assert write_back(store, monkeypatch) == "3 keys written back"
    assert store.calls == (calls or ["Txn 3", "put a", "put b", "put c"])
    assert {key: value for key, (value, _) in store.keys.items()} == dict.fromkeys((b"a", b"b", b"c"), b"old")
    # The values are deleted once they are written.
    with pytest.raises(StoreError, match="no longer there"):
        ChosenKeys("p1")


def test_key_that_was_written_since_is_left_alone(
    chosen: ChosenKeys, monkeypatch: pytest.MonkeyPatch
) -> None:
    store = Transactions(a=(b"new", 50), b=(b"old", 60))
    result = write_back(store, monkeypatch)
    assert result == "2 keys written back; 1 key written by another client meanwhile, and left alone: a"
    assert store.keys[b"a"] == (b"new", 50)


def test_plan_that_writes_nothing_is_stale(chosen: ChosenKeys, monkeypatch: pytest.MonkeyPatch) -> None:
    store = Transactions(a=(b"new", 50), b=(b"new", 60), c=(b"new", 70))
    with pytest.raises(
        PlanStale, match="3 keys written by another client meanwhile, and left alone: a, b, c"
    ):
        write_back(store, monkeypatch)


def test_interrupted_plan_writes_no_key_twice(chosen: ChosenKeys, monkeypatch: pytest.MonkeyPatch) -> None:
    """Kubernetes may have changed it since."""
    store = Transactions()
    store.refuses = "etcdserver: mvcc: database space exceeded"
    with pytest.raises(Refused):
        write_back(store, monkeypatch)
    store.refuses = ""
    chosen.remove([ChosenKey(b"a", b"old", 0)])
    assert write_back(store, monkeypatch) == "2 keys written back"
    assert store.calls == ["Txn 3", "Txn 2"]
    ChosenKeys("p1", new=True).save()
    with pytest.raises(PlanStale, match="all keys were written before"):
        write_back(store, monkeypatch)


QUOTA = {"db_size": 900, "db_size_in_use": 500, "db_size_quota": 1000}


@pytest.mark.parametrize(
    ("status", "size", "fits"),
    [
        (QUOTA, 449, True),
        (QUOTA, 450, False),
        # The file is nearly at its quota, but has enough free pages.
        ({**QUOTA, "db_size": 960}, 400, True),
        ({**QUOTA, "db_size_in_use": None}, 40, True),
        ({**QUOTA, "db_size_in_use": None}, 50, False),
        ({**QUOTA, "db_size_quota": None}, 10**9, True),
    ],
)
def test_keys_that_would_fill_the_database_need_an_override(
    status: dict[str, int | None], size: int, fits: bool
) -> None:
    verdict = evaluate(check_args("undelete-fits", bytes=size), says(simple(3), **status))
    assert (verdict.ok, verdict.overridable) == (fits, not fits)
