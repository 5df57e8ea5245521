"""Extra requests that settle what one poll leaves in doubt. A healthy, directly polled cluster needs none.

- Too few voters respond, but one of them has a leader: a linearizable read shows whether there is a quorum.
- A member has applied as much as another and has a lower revision: more statuses rule out a race.
- Two endpoints report the same member ID: they are either two routes to one process, or two processes.
"""

import time
from collections.abc import Callable, Iterator, Sequence
from itertools import permutations

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdError, EtcdtuiError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.errors import is_permission_denied
from etcdtui.model.cluster import EndpointStatus, RevisionGap
from etcdtui.model.state.quorum import quorum_of
from etcdtui.runtime.polling.readings import is_proxy_list
from etcdtui.runtime.polling.state import CrossCheckResults, Observed
from etcdtui.tasks import parallel

Connect = Callable[[str], EtcdReader]
_GAP_ATTEMPTS = 3
"""On a busy cluster, a member has often not yet applied the entries that the other has committed."""


def quorum_in_doubt(known: Observed) -> bool:
    """Return whether there may be a quorum although too few voters respond, as behind a load balancer."""
    answers = [reading.answer for reading in known.readings.values() if reading.answer is not None]
    if not any(status.leader for status in answers):
        return False
    if not known.members_known:
        return bool(known.proxies)
    voters = {member.id for member in known.members if not member.is_learner}
    quorum = quorum_of(len(voters))
    if not 0 < len(voters & {status.member_id for status in answers}) < quorum:
        return False
    if any(reading.read_at is None for reading in known.readings.values()):
        return False
    may_run = sum(not node.run_state.cannot_answer for node in known.nodes)
    return len(known.nodes) < len(voters) or may_run >= quorum


def needs_comparison(known: Observed) -> bool:
    """Return whether revisions or member IDs look contradictory and have not been compared yet."""
    answers = [status for reading in known.readings.values() if (status := reading.answer) is not None]
    if len({s.revision for s in answers}) < 2 and len({s.member_id for s in answers}) == len(answers):
        # The usual case of an idle cluster, checked on every poll.
        return False
    return any(_suspected_gaps(known)) or any(unresolved_twins(known))


def _statuses(known: Observed) -> dict[str, EndpointStatus]:
    """Return the current statuses by URL, except for proxies and clones."""
    return {
        url: reading.answer
        for url, reading in known.readings.items()
        if reading.answer is not None and url not in known.proxies and url not in known.cross.clones
    }


def _comparable(one: EndpointStatus, other: EndpointStatus) -> bool:
    """Return whether two statuses come from different members that follow the same raft log."""
    same_log = (one.cluster_id, one.raft_term, one.leader) == (
        other.cluster_id,
        other.raft_term,
        other.leader,
    )
    return same_log and bool(one.cluster_id and one.leader) and one.member_id != other.member_id


def _has_caught_up(member: EndpointStatus, other: EndpointStatus) -> bool:
    """Return whether a member has applied every entry that the other member has committed."""
    applied = member.raft_applied_index
    return applied is not None and applied >= other.raft_index and _comparable(member, other)


def _suspected_gaps(known: Observed) -> Iterator[str]:
    """Yield the URLs of members whose revision looks too low for their applied index."""
    confirmed = {(gap.behind, gap.ahead) for gap in known.cross.gaps}
    for (url, member), (_, other) in permutations(_statuses(known).items(), 2):
        is_new = (member.member_id, other.member_id) not in confirmed
        if member.revision < other.revision and is_new and _has_caught_up(member, other):
            yield url


def unresolved_twins(known: Observed) -> Iterator[tuple[str, str]]:
    """Yield the pairs of URLs that report the same member and have not been compared yet."""
    first_urls: dict[tuple[int, int], str] = {}
    for url, status in _statuses(known).items():
        first = first_urls.setdefault((status.cluster_id, status.member_id), url)
        if first != url and frozenset((first, url)) not in known.cross.aliases:
            yield first, url


def without_outdated(known: Observed) -> CrossCheckResults:
    """Return the results that are still valid after the latest poll."""
    results = known.cross
    if results.quorum_confirmed and not quorum_in_doubt(known):
        results = results._replace(quorum_confirmed=False)
    if not results.gaps and not results.clones:
        return results
    statuses = {status.member_id: status for status in _statuses(known).values()}
    listed = {member.id for member in known.members} if known.members_known else statuses.keys()

    def is_open(gap: RevisionGap) -> bool:
        behind = statuses.get(gap.behind)
        ahead = statuses.get(gap.ahead)
        closed = behind and ahead and _has_caught_up(ahead, behind) and behind.revision >= ahead.revision
        return not closed and gap.behind in listed and gap.ahead in listed

    def is_clone(url: str) -> bool:
        status = known.readings[url].answer if url in known.readings else None
        return status is not None and status.member_id in statuses

    gaps = tuple(filter(is_open, results.gaps))
    clones = frozenset(filter(is_clone, results.clones))
    return results._replace(gaps=gaps, clones=clones)


def run(known: Observed, connect: Connect, timeout: float, *, compare_all: bool = False) -> CrossCheckResults:
    """Send the requests that are needed, and return the updated results. Blocks.

    Args:
        compare_all: whether to compare the revisions of all members, not only of the suspected ones.
    """
    results = known.cross
    statuses = _statuses(known)
    if compare_all:
        results = results._replace(all_compared_at=time.monotonic())
    if quorum_in_doubt(known):
        began = time.monotonic()
        results = results._replace(quorum_confirmed=_read(known, connect, timeout), quorum_read_at=began)
    gaps = {(gap.behind, gap.ahead): gap for gap in results.gaps}
    suspects = statuses if compare_all else dict.fromkeys(_suspected_gaps(known))
    pairs = [(a, b) for a in suspects for b in statuses if _comparable(statuses[a], statuses[b])]
    for gap in _confirm_gaps(pairs, connect, timeout):
        gaps.setdefault((gap.behind, gap.ahead), gap)
    results = results._replace(gaps=tuple(gaps.values()))
    proxies = set[str]()
    for first, second in unresolved_twins(known):
        is_clone = False
        with suppress(EtcdtuiError):
            is_clone = _are_two_processes(proxies, first, second, connect, timeout)
        if is_clone:
            results = results._replace(clones=results.clones | {second})
        else:
            results = results._replace(aliases=results.aliases | {frozenset((first, second))})
    return results._replace(proxies=frozenset(proxies))


def _read(known: Observed, connect: Connect, timeout: float) -> bool:
    """Return whether a linearizable read succeeds. The leader answers it only after a quorum confirmed."""
    answers = ((url, reading.answer) for url, reading in known.readings.items())
    listed = {member.id for member in known.members if not member.is_learner}
    urls = [
        url
        for url, status in answers
        if status is not None and status.leader and (status.member_id in listed or url in known.proxies)
    ]
    if not urls:
        return False
    try:
        connect(urls[0]).get(b"health", timeout)
    except EtcdError as error:
        # etcd checks permissions after the quorum has confirmed the read.
        return is_permission_denied(error)
    except EtcdtuiError:
        return False
    return True


def _confirm_gaps(pairs: Sequence[tuple[str, str]], connect: Connect, timeout: float) -> list[RevisionGap]:
    """Compare all pairs of URLs at the same time; see `_confirm_gap`."""

    def compare(pair: tuple[str, str]) -> RevisionGap | None:
        with suppress(EtcdtuiError):
            return _confirm_gap(connect(pair[0]), connect(pair[1]), timeout)
        return None

    return [gap for gap in parallel("compare", compare, pairs) if gap is not None]


def _confirm_gap(member: EtcdReader, other: EtcdReader, timeout: float) -> RevisionGap | None:
    """Return the gap if a member's revision is provably lower than the other's at the same raft index.

    A status is not atomic: etcd reads the revision before the indexes, so a write in between makes a healthy
    member look behind. The revision is therefore taken from a second status, requested after the first one
    showed that the member has applied everything that the other member had committed.
    """
    for _ in range(_GAP_ATTEMPTS):
        ahead = other.status(timeout)
        first = member.status(timeout)
        if not _has_caught_up(first, ahead):
            continue
        second = member.status(timeout)
        if second.member_id == first.member_id and _has_caught_up(second, ahead):
            if second.revision >= ahead.revision:
                return None
            return RevisionGap(second.member_id, ahead.member_id, second.revision, ahead.revision)
    return None


def _are_two_processes(proxies: set[str], first: str, second: str, connect: Connect, timeout: float) -> bool:
    """Return whether two URLs with the same member ID provably lead to two processes. Adds to `proxies`."""
    urls = (first, second, first)
    lists = [frozenset(connect(url).member_list(timeout)) for url in urls]
    if found := {url for url, members in zip(urls, lists, strict=True) if is_proxy_list(members)}:
        proxies |= found
        return False
    before, between, after = (connect(url).status(timeout) for url in urls)
    if not before.member_id == between.member_id == after.member_id:
        return False
    # The counters of one process never decrease.
    counters = ((status.raft_term, status.raft_index, status.revision) for status in (before, between, after))
    in_order = all(low <= middle <= high for low, middle, high in zip(*counters, strict=True))
    return not in_order or (lists[0] == lists[2] and lists[1] != lists[2])
