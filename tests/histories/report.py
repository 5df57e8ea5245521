"""Formats the results of a run."""

from collections import Counter, defaultdict

from etcdtui.model.copies import CopyOutcome

_OUTCOMES = {
    CopyOutcome.NOTHING_LOST: "nothing lost",
    CopyOutcome.OWN_WRITES: "own writes",
    CopyOutcome.BOTH: "both",
    CopyOutcome.UNKNOWN: "unknown",
}
_COLUMNS = ("pairs", "harmless", *_OUTCOMES.values(), "harmless unknown", "wrong")


def describe(result):
    sign = "WRONG" if result.problems else "ok"
    lines = [f"{sign} seed {result.seed}, etcd {result.version}: {result.description}"]
    for state, comparison in result.comparisons.items():
        lines.append(f"  {state}: copy {comparison.copy!r}, kept {comparison.kept!r}")
    for state, problems in result.problems.items():
        lines += [f"  wrong, {state}: {problem}" for problem in problems]
    return "\n".join(lines)


def table(results, state):
    """Return the outcomes by way and version, for one state of the kept cluster."""
    rows = defaultdict(Counter)
    for result in results:
        rows[f"{result.way}, {result.version}"].update(_columns_of(result, state))

    lines = [f"{'kept cluster ' + state:<28}" + "  ".join(_COLUMNS)]
    for title, counts in (*sorted(rows.items()), ("all", sum(rows.values(), Counter()))):
        lines.append(f"{title:<28}" + "  ".join(f"{counts[column]:>{len(column)}}" for column in _COLUMNS))
    return "\n".join(lines)


def _columns_of(result, state):
    yield "pairs"
    if result.is_harmless:
        yield "harmless"
    if state in result.problems:
        yield "wrong"

    if comparison := result.comparisons.get(state):
        yield _OUTCOMES[comparison.outcome]
        if result.is_harmless and comparison.outcome is CopyOutcome.UNKNOWN:
            yield "harmless unknown"
