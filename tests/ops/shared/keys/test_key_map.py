"""A selection that does not fit into memory gives the same plan and review."""

import random

import pytest

from etcdtui.errors import StoreError
from etcdtui.ops.shared.keys import key_map
from etcdtui.ops.shared.keys.key_map import KeyMap
from tests.ops.actions.undelete.store import Planned, Store, claim, stored, volume


def test_map_on_disk_behaves_like_a_sorted_dict(monkeypatch):
    monkeypatch.setattr(key_map, "MAX_IN_MEMORY", 3)
    choices, actual, expected = random.Random(1), KeyMap(), {}
    for step in range(1000):
        key = bytes(choices.choices(b"\0a\xff", k=choices.randrange(4)))
        assert actual.get(key) == expected.get(key)
        if choices.random() < 0.3:
            assert actual.pop(key, None) == expected.pop(key, None)
        else:
            actual[key] = expected[key] = step
        if step % 50 == 0:
            assert list(actual.pairs()) == sorted(expected.items())
        if step % 50 == 25:
            assert len(actual) == len(expected)


def test_full_disk_is_reported(monkeypatch):
    monkeypatch.setattr(key_map, "MAX_IN_MEMORY", 0)
    keys = KeyMap()
    keys._database.execute("PRAGMA max_page_count = 2")
    with pytest.raises(StoreError, match="disk is full"):
        keys[b"a"] = "x" * 100_000


def test_selection_on_disk_has_the_same_order_and_review(monkeypatch, tmp_path):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    job, gone = ("batch/v1", "Job", "a", "j1"), ("batch/v1", "Job", "gone", "j2")
    objects = {
        "/registry/namespaces/shop": stored("Namespace"),
        "/registry/jobs/shop/a": stored("Job", "j1"),
        "/registry/persistentvolumeclaims/shop/data": claim("c1", job),
        "/registry/persistentvolumes/pv": volume(),
        **{f"/registry/secrets/shop/s{n:02}": stored("Secret", f"s{n}", gone) for n in range(53)},
    }
    store = Store(objects)
    for key in objects:
        store.delete(key)

    def outcome():
        plan = Planned(store)
        assert plan.keys == list(objects)[:4]
        assert "left out: 53 keys" in plan.warnings
        assert plan.warnings.endswith("and 3 more")
        return (
            plan.transactions,
            plan.warnings,
            [*plan.review.deletions(with_keys=True)],
            plan.review.to_json(),
        )

    in_memory = outcome()
    monkeypatch.setattr(key_map, "MAX_IN_MEMORY", 0)
    assert outcome() == in_memory
