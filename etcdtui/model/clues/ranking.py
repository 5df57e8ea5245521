"""Collects the evidence of a diagnosis, and orders it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from etcdtui.model.clues.answers import http_clues, probe_clues, request_clues
from etcdtui.model.clues.changes import setting_clues, start_clues
from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.clues.logs import event_clues, log_clues
from etcdtui.model.cluster import ClusterState
from etcdtui.model.health import Finding
from etcdtui.model.observed.evidence import Evidence
from etcdtui.model.observed.facts import ClusterFacts


def clues_of(
    state: ClusterState, facts: ClusterFacts, evidence: Evidence, findings: Iterable[Finding]
) -> tuple[Clue, ...]:
    """Return new and frequent evidence first. The kinds take turns, so that none fills the few lines."""
    codes = {finding.code for finding in findings}
    clues = (
        *log_clues(state, evidence, codes),
        *start_clues(state, evidence),
        *(() if state.behind_proxy else http_clues(evidence, codes)),
        *probe_clues(evidence, codes),
        *event_clues(state, evidence),
        *request_clues(state, codes),
        *setting_clues(facts, evidence),
    )
    seen = Counter[ClueKind]()
    ranks: dict[Clue, tuple[bool, int, int]] = {}
    for clue in sorted(clues, key=lambda clue: (clue.is_minor, -clue.times, -clue.last)):
        turn = seen[clue.kind] // (3 if clue.kind is ClueKind.LOG else 1)
        ranks[clue] = (clue.is_minor, turn, list(ClueKind).index(clue.kind))
        seen[clue.kind] += 1
    return tuple(sorted(ranks, key=ranks.__getitem__))
