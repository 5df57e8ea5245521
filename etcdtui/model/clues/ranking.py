"""Collects the evidence of a diagnosis, and orders it."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from etcdtui.model.clues.answers import http_clues, probe_clues, request_clues
from etcdtui.model.clues.changes import retention_clues, setting_clues, start_clues
from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.clues.logs import dead_members, event_clues, log_clues
from etcdtui.model.clues.recent import election_clues, launches, plan_clues, restart_clues, team_work
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.observed.elections import OwnWork
from etcdtui.model.observed.evidence import Evidence
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.timeline.team import FinishedPlan


def clues_of(
    state: ClusterState,
    facts: ClusterFacts,
    evidence: Evidence,
    findings: Sequence[Finding],
    work: Iterable[OwnWork] = (),
    colleagues: Sequence[FinishedPlan] = (),
) -> tuple[Clue, ...]:
    """Return new and frequent evidence first. The kinds take turns, so that none fills the few lines."""
    codes = {finding.code for finding in findings}
    work = (*work, *launches(evidence), *team_work(state, colleagues))
    restarted = (finding for finding in findings if finding.code in (Code.MEMBER_RESTARTED, Code.OOM_KILLED))
    clues = (
        *plan_clues(state, colleagues),
        *restart_clues(state, evidence, work, {name for finding in restarted for name in finding.members}),
        *election_clues(state, evidence, work),
        *log_clues(state, evidence, codes),
        *start_clues(state, evidence),
        *(() if state.behind_proxy else http_clues(evidence, codes)),
        *_probe_clues(state, evidence, codes),
        *event_clues(state, evidence),
        *request_clues(state, codes),
        *retention_clues(facts),
        *setting_clues(facts, evidence),
    )
    seen = Counter[ClueKind]()
    ranks: dict[Clue, tuple[bool, int, int]] = {}
    for clue in sorted(clues, key=lambda clue: (clue.is_minor, -clue.times, -clue.last)):
        turn = seen[clue.kind] // (3 if clue.kind is ClueKind.LOG else 1)
        ranks[clue] = (clue.is_minor, turn, list(ClueKind).index(clue.kind))
        seen[clue.kind] += 1
    return tuple(sorted(ranks, key=ranks.__getitem__))


def _probe_clues(state: ClusterState, evidence: Evidence, codes: set[str]) -> Iterator[Clue]:
    """The probes of a dead member only repeat its finding."""
    urls = {url for member in dead_members(state) for url in (*member.peer_urls, *member.client_urls)}
    for is_dead in (False, True):
        selected = {
            name: replace(node, probes={url: p for url, p in node.probes.items() if (url in urls) == is_dead})
            for name, node in evidence.items()
        }
        yield from (clue._replace(is_minor=is_dead) for clue in probe_clues(selected, codes))
