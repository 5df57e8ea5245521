"""The differences between a member's last starts, and between the settings of the members."""

from collections.abc import Iterator, Sequence

from etcdtui.model.clues.clue import Clue, ClueKind, StartChange
from etcdtui.model.cluster import ClusterState
from etcdtui.model.durations import parse_duration
from etcdtui.model.observed.evidence import Evidence, NodeEvidence, Start
from etcdtui.model.observed.facts import DAY, ClusterFacts
from etcdtui.model.redaction import without_secrets
from etcdtui.model.settings.effective import hosts_of, with_hosts
from etcdtui.model.settings.values import TYPES, is_per_member, is_same
from etcdtui.model.text import name_list

RECENT_PERIOD = 3600.0
SHORT_RETENTION = 300.0
_Difference = tuple[str, str, str]
"""A name, its old value and its new value."""


def start_clues(state: ClusterState, evidence: Evidence) -> Iterator[Clue]:
    """Members on which the same things have changed share a clue. Its text has the first member's values."""
    silent = {row.name for row in state.rows if not row.reading.answered}
    groups: dict[tuple[str, ...], list[tuple[str, float, list[_Difference]]]] = {}
    for member, node in evidence.items():
        began_at, differences = last_change(node.starts)
        began_at = node.our_time(began_at)
        if differences and (member in silent or state.wall_time - began_at < DAY):
            names = tuple(name for name, _, _ in differences)
            groups.setdefault(names, []).append((member, began_at, differences))
    for group in groups.values():
        members, times, all_differences = zip(*group, strict=True)
        shown = all_differences[0]
        text = _describe(shown)
        yield Clue(
            ClueKind.START,
            members,
            text if all(other == shown for other in all_differences) else f"on {members[0]}, {text}",
            first=min(times),
            last=max(times),
            changes=tuple(StartChange(member, *change) for member, _, changes in group for change in changes),
            is_minor=state.wall_time - max(times) > RECENT_PERIOD and silent.isdisjoint(members),
        )


def _describe(differences: Sequence[_Difference]) -> str:
    """Settings with the same change share it. For URLs in which only a host differs, show just that."""
    names: dict[tuple[str, str], list[str]] = {}
    for name, old, new in differences:
        hosts = zip(hosts_of([old]), hosts_of([new]), strict=False)
        move = next((pair for pair in hosts if with_hosts(old, dict([pair])) == new), (old, new))
        names.setdefault(move, []).append(name)
    return "; ".join(
        f"{', '.join(shared)} {old or '(unset)'} → {new or '(unset)'}" for (old, new), shared in names.items()
    )


def last_change(starts: Sequence[Start]) -> tuple[float, list[_Difference]]:
    """Compare the last start with the latest different start, and return the time of the change too.

    A restart or a crash loop after a change thus does not hide it. Starts that have served are preferred.
    """
    earlier = range(len(starts) - 1)
    for at in reversed([at for at in earlier if starts[at].ready_at is not None] or earlier):
        if differences := [*_of_data(starts[at], starts[at + 1 :]), *_of_settings(starts[at], starts[-1])]:
            return starts[at + 1].began_at, differences
    if starts and starts[0].is_restored:
        return starts[0].began_at, list(_of_data(Start(), starts))
    return 0.0, []


def _of_data(old: Start, later: Sequence[Start]) -> Iterator[_Difference]:
    new = later[-1]
    replaced = [start for start in later if start.is_restored or not start.had_data]
    first = replaced[-1] if replaced else next((start for start in later if start.member_id), new)
    if first.is_restored:
        revision = f" at revision {first.revision}" if first.revision else ""
        yield "data", "existing", f"restored from a snapshot{revision}"
    elif not first.had_data and old.ready_at is not None:
        yield "data", "existing", "none"
    if first.had_data and 0 < first.revision < first.earlier_revision:
        yield "revision", f"at least {first.earlier_revision}", str(first.revision)
    for name, before, after in (
        ("version", old.version, new.version),
        ("cluster ID", old.cluster_id, new.cluster_id),
        ("member ID", old.member_id, new.member_id),
    ):
        if before and after and before != after:
            yield name, before, after


def _of_settings(old: Start, new: Start) -> Iterator[_Difference]:
    """A start that fails early logs fewer settings, and each version logs others."""
    values = {name: (value, new.logged[name]) for name, value in old.logged.items() if name in new.logged}
    # etcd 3.4 does not log its flags, and a log can begin in the middle of a start.
    if old.began_at and new.began_at and old.logs_flags == new.logs_flags:
        for name in (*old.given, *new.given):
            values.setdefault(name, (old.given.get(name, ""), new.given.get(name, "")))
    for name, (before, after) in values.items():
        is_ignored = name.startswith(("initial-cluster", "discovery")) and (old.had_data or new.had_data)
        if not is_ignored and not is_same(name, before or None, after or None):
            yield name, before, after


def retention_clues(facts: ClusterFacts) -> Iterator[Clue]:
    """Show a retention that is shorter than Kubernetes's. etcd neither logs nor counts what it cancels."""
    members: dict[str, list[str]] = {}
    for member, settings in facts.settings.items():
        value = settings.get("auto-compaction-retention")
        # A number without a unit is hours or revisions.
        is_period = not value.isdecimal() and settings.get("auto-compaction-mode") != "revision"
        if is_period and 0 < (parse_duration(value) or 0) < SHORT_RETENTION:
            members.setdefault(value, []).append(member)

    for value, names in members.items():
        effect = "a watch that resumes from an older revision is canceled as compacted"
        text = f"auto-compaction-retention is only {value}: {effect}"
        yield Clue(ClueKind.SETTING, tuple(names), text, affects_clients=True)


def setting_clues(facts: ClusterFacts, evidence: Evidence) -> Iterator[Clue]:
    """List the settings that differ between members, apart from names, addresses and paths."""
    names = {name for settings in facts.settings.values() for name in settings.values}
    names |= {name for node in evidence.values() for start in node.starts[-1:] for name in start.given}

    texts = []
    odd: dict[str, None] = {}
    for name in sorted(names & TYPES.keys()):
        if is_per_member(name) or name.startswith("log"):
            continue
        holders: dict[str, list[str]] = {}
        for member, settings in facts.settings.items():
            value = evidence.get(member, NodeEvidence()).value_of(name, settings)
            if value is None:
                continue
            value = next((known for known in holders if is_same(name, known or None, value or None)), value)
            holders.setdefault(value, []).append(member)
        if len(holders) > 1:
            sides = sorted(holders.items(), key=lambda side: len(side[1]))
            odd |= dict.fromkeys(sides[0][1])
            values = (f"{value or 'unset'} on {name_list(members)}" for value, members in sides)
            texts.append(f"{name} is {' and '.join(values)}")
    if texts:
        yield Clue(ClueKind.SETTING, tuple(odd), without_secrets("; ".join(texts)))
