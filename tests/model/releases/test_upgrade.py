"""The preconditions from etcd's upgrade and downgrade guides, checked on constructed cluster states."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from etcdtui.model.findings import findings
from etcdtui.model.releases.upgrade import (
    Gate,
    cluster_version,
    downgrade_gates,
    health_gates,
    highest,
    lowest,
    needs_api,
    upgrade_gates,
    upgrade_notes,
)
from etcdtui.model.releases.versions import Version, parse_version
from tests.model.releases.states import running


def closed(gates: tuple[Gate, ...]) -> list[str]:
    return [gate.text for gate in gates if not gate.ok]


@pytest.mark.parametrize(
    ("now", "target", "hard"),
    [
        (("3.4.23", "3.4.23", "3.4.23"), (3, 5, 26), None),
        (("3.4.23", "3.5.26", "3.4.23"), (3, 5, 26), None),
        (("3.5.1", "3.5.1", "3.5.1"), (3, 5, 26), None),
        (("3.4.23", "3.4.23", "3.4.23"), (3, 6, 4), True),
        (("3.4.23", "3.5.26", "3.5.26"), (3, 6, 4), True),
        (("3.5.26", "3.6.4", "3.5.26"), (3, 5, 27), True),
        (("3.5.32", "3.5.32", "3.5.36"), (3, 6, 4), None),
        (("3.5.31", "3.5.36", "3.5.36"), (3, 6, 4), False),
        (("3.6.11", "3.6.17", "3.7.0"), (3, 7, 4), None),
        (("3.6.10", "3.6.17", "3.7.0"), (3, 7, 4), False),
        (("3.5.26", "3.5.26", "3.5.26"), (4, 6, 0), True),
        (("", "", ""), (3, 6, 4), True),
    ],
)
def test_upgrade_is_limited_to_one_minor_version(
    now: tuple[str, ...], target: tuple[int, ...], hard: bool | None
) -> None:
    shut = [gate for gate in upgrade_gates(running(*now), Version(target)) if not gate.ok]
    assert (any(gate.hard for gate in shut) if shut else None) is hard


def test_upgrade_requires_health_and_free_quota() -> None:
    assert closed(health_gates(running("3.5.26", "3.5.26", "3.5.26"))) == []
    assert closed(health_gates(running("3.5.26", "", "3.5.26"))) == ["not healthy: n2"]
    full = health_gates(running("3.6.4", db_size=96, quota=100))
    assert closed(full) == ["the database of n1 fills 96 % of its quota"]
    assert closed(health_gates(replace(running("3.6.4"), members_known=False))) == [
        "the member list is not known"
    ]


def test_upgrade_notes_list_the_risks_that_cannot_be_checked() -> None:
    notes = " / ".join(upgrade_notes(running(*("3.4.23",) * 3), Version((3, 5, 2))))
    assert "3.5.2 can corrupt its data" in notes
    assert "a rollback needs a downgrade to 3.4.32 or newer" in notes
    later = " / ".join(upgrade_notes(running(*("3.5.26",) * 3), Version((3, 6, 4))))
    assert "a rollback needs the downgrade API" in later
    assert upgrade_notes(running(*("3.5.26",) * 3), Version((3, 5, 36))) == ()
    large = upgrade_notes(running("3.5.26", db_size=2 * 1024**3), Version((3, 5, 36)))
    assert "default quota of 2 GiB" in large[0]


@pytest.mark.parametrize(
    ("now", "target", "words"),
    [
        (("3.5.1", "3.4.23", "3.5.1"), (3, 4, 23), None),
        (("3.5.26", "3.5.26", "3.5.26"), (3, 5, 25), None),
        (("3.6.4", "3.6.4", "3.6.4"), (3, 5, 26), None),
        (("3.5.1", "3.5.1", "3.5.1"), (3, 4, 23), "does not support a downgrade"),
        (("3.5.1", "3.5.1", "3.5.1"), (3, 4, 32), None),
        (("3.6.4", "3.6.4", "3.6.4"), (3, 4, 23), "skips a minor version"),
        (("3.6.4", "3.4.23", "3.6.4"), (3, 5, 1), "older than 3.5.1"),
        (("3.4.23", "3.4.23", "3.4.23"), (3, 5, 1), "no member runs anything newer"),
        (("3.7.0", "3.6.4", "3.6.4"), (3, 5, 26), "more than one minor version"),
    ],
)
def test_only_supported_downgrades_are_allowed(
    now: tuple[str, ...], target: tuple[int, ...], words: str | None
) -> None:
    shut = closed(downgrade_gates(running(*now), Version(target)))
    assert (words is None and shut == []) or (words is not None and words in shut[0])


def test_unresponsive_member_blocks_a_downgrade() -> None:
    shut = closed(downgrade_gates(running("3.5.1", "", "3.4.23"), Version((3, 4, 23))))
    assert shut == ["not healthy: n2", "the etcd version of these members is unknown: n2"]


def test_downgrade_api_is_needed_once_every_member_is_newer() -> None:
    assert needs_api(running(*("3.6.4",) * 3), Version((3, 5, 26)))
    assert not needs_api(running("3.6.4", "3.5.26", "3.6.4"), Version((3, 5, 26)))


_TEXTS = st.builds("3.{}.{}".format, st.integers(4, 7), st.integers(0, 30))


@given(st.lists(_TEXTS, min_size=1, max_size=5), _TEXTS)
def test_allowed_changes_span_at_most_one_minor_version(now: list[str], to: str) -> None:
    state, target = running(*now), parse_version(to)
    low, high = lowest(state), highest(state)
    assert target
    assert low
    assert high
    if not any(gate.hard for gate in upgrade_gates(state, target) if not gate.ok):
        assert high.minor <= target.minor
        assert target[1] - low[1] in (0, 1)
    if not closed(downgrade_gates(state, target)):
        assert target < high
        assert low[1] - target[1] in (0, 1)
        # 3.5 can be downgraded to late 3.4 versions, or while a member still runs the older minor version.
        assert low.minor == target.minor or low >= (3, 6, 0) or target >= (3, 4, 32)
        assert str(target) == to


def test_enabled_downgrade_sets_the_cluster_version() -> None:
    plain = running(*("3.6.17",) * 3)
    rows = []
    for row in plain.rows:
        assert row.reading.status is not None
        status = replace(row.reading.status, downgrade_enabled=True, downgrade_target_version="3.5.0")
        rows.append(replace(row, reading=replace(row.reading, status=status)))
    enabled = replace(plain, rows=tuple(rows))
    assert (cluster_version(plain), cluster_version(enabled)) == ((3, 6), (3, 5))
    assert not [gate for gate in upgrade_gates(plain, Version((3, 7, 4))) if gate.hard]
    shut = [gate for gate in upgrade_gates(enabled, Version((3, 7, 4))) if gate.hard]
    assert "the cluster version is already 3.5: upgrade to 3.6.17 first" in shut[0].text
    assert closed(upgrade_gates(enabled, Version((3, 6, 17)))) == []
    assert "a downgrade to 3.5.0 is enabled and not finished" in str(findings(enabled))


def test_database_without_quota_is_never_full() -> None:
    """`--quota-backend-bytes=-1` turns the quota off, and etcd reports it like that."""
    assert closed(health_gates(running("3.6.17", db_size=5 * 1024**3, quota=-1))) == []
