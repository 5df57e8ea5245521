"""Predicts etcd's checks on membership changes, builds --initial-cluster and computes IDs.

The predictions follow ``strict-reconfig-check``, which is on by default: ``mayAddMember``,
``mayRemoveMember`` and ``mayPromoteMember`` in ``server/etcdserver/server.go``, and the counts in
``server/etcdserver/api/membership/cluster.go``. A member is *started* once it has published a name, even if
it is down now. It is *connected* if its connection to the member that handles the request has been up for 5
s. No API reports that, so a healthy voter that has responded to etcdtui for 5 s counts as connected. So does
one that has missed no poll and whose process is 5 s old. If that is wrong, etcd refuses and is asked again.

The IDs follow computeMemberId and genID in ``server/etcdserver/api/membership``, unchanged from 3.3 to 3.6.
"""

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from etcdtui.model.cluster import ClusterState, EndpointRow, Member, State
from etcdtui.model.releases.versions import Version, minor_version, parse_version, version_key
from etcdtui.model.state.quorum import is_healthy_voter, is_responding, quorum_of, unhealthy_reason
from etcdtui.model.text import sanitize

MIN_CONNECTED = 5.0
"""Seconds a peer must have been connected (``HealthInterval`` in ``server/etcdserver/server.go``)."""
LEARNER_READY_RATIO = 0.9
"""The fraction of the leader's log that a learner must have (``readyPercent``)."""

NOT_ENOUGH_STARTED = "etcdserver: re-configuration failed due to not enough started members"
UNHEALTHY = "etcdserver: unhealthy cluster"
NOT_IN_SYNC = "etcdserver: can only promote a learner member which is in sync with leader"
NOT_A_LEARNER = "etcdserver: can only promote a learner member"
TOO_MANY_LEARNERS = "etcdserver: too many learner members in cluster"
PEER_URL_EXISTS = "etcdserver: Peer URLs already exists"
NOT_FOUND = "etcdserver: member not found"
NO_LEADER = "etcdserver: no leader"


@dataclass(frozen=True, slots=True)
class Prediction:
    """The predicted response of etcd to a membership change."""

    refused: bool
    message: str = ""
    """etcd's error message; empty if it would accept the change."""
    explanation: str = ""
    remedy: str = ""
    wait: float = 0.0
    """Seconds until etcd would accept the change; 0 if waiting does not help."""
    too_few_connected: bool = False
    """Whether the refusal is only inferred from etcdtui's own connections to the members."""


def _refusal(message: str, explanation: str, remedy: str) -> Prediction:
    return Prediction(refused=True, message=message, explanation=explanation, remedy=remedy)


ALLOWED = Prediction(refused=False)
_LEADERLESS = _refusal(
    NO_LEADER, "no leader: the membership cannot change", "bring voters back until there is a quorum"
)


def tolerates_one_down(version: str) -> bool:
    """Return whether MemberAdd needs only a quorum of the enlarged cluster connected, not all voters."""
    number = parse_version(version) or Version()
    return (3, 5, 30) <= number < (3, 6, 0) or number >= (3, 6, 11)


def member_by_urls(members: Iterable[Member], peer_urls: Iterable[str]) -> Member | None:
    """Return the member that has one of these peer URLs. etcd requires peer URLs to be unique."""
    urls = {url.rstrip("/") for url in peer_urls}
    return next((m for m in members if urls & {u.rstrip("/") for u in m.peer_urls}), None)


def leader_version(state: ClusterState) -> str:
    """Return the leader's version, or without a leader the lowest version of the responding members."""
    row = state.leader_row
    if row is not None and row.reading.status is not None:
        return row.reading.status.version
    return min((s.version for s in state.answers), key=version_key, default="")


def seconds_until_connected(state: ClusterState, row: EndpointRow) -> float:
    """Return the seconds until a responding member counts as connected; 0 if it does or is unknown."""
    since = row.reading.answering_since
    if since is None:
        return 0.0
    measures = None if row.reading.has_failed else state.measures.get(row.endpoint)
    # Behind a load balancer, another member may have served the metrics.
    if measures and measures.uptime is not None and row.member and measures.member == row.member.hex_id:
        since = min(since, measures.at - measures.uptime)
    return max(0.0, MIN_CONNECTED - (state.taken_at - since))


def _too_few_connected(state: ClusterState, needed: int, remedy: str) -> Prediction:
    """Return a refusal if fewer than `needed` voters have been connected for 5 s."""
    # A voter that denies our requests has still responded, so its peers can presumably reach it.
    connected = [r for r in state.voters if is_healthy_voter(state, r) or r.state is State.NOT_PERMITTED]
    disconnected = [row for row in state.voters if row not in connected]
    # The leader handles the request and always counts as connected to itself.
    waits = sorted(
        0.0 if r.member_id == state.leader_id else seconds_until_connected(state, r) for r in connected
    )
    if len(connected) < needed:
        text = f"{len(connected)} of {len(state.voters)} voters are connected, etcd requires {needed}"
        reasons = "; ".join(f"{sanitize(row.name)} {unhealthy_reason(state, row)}" for row in disconnected)
        explanation = f"{text}; {reasons}" if disconnected else text
        return Prediction(
            refused=True, message=UNHEALTHY, explanation=explanation, remedy=remedy, too_few_connected=True
        )
    wait = waits[needed - 1]
    if wait > 0:
        text = f"etcd requires members to be connected for {MIN_CONNECTED:g} s; {wait:.1f} s to go"
        return Prediction(
            refused=True,
            message=UNHEALTHY,
            explanation=text,
            remedy="wait",
            wait=wait,
            too_few_connected=True,
        )
    return ALLOWED


def _not_enough_started(started: int, voters: int) -> Prediction | None:
    if started >= quorum_of(voters):
        return None
    text = f"only {started} of {voters} voters would be started, quorum is {quorum_of(voters)}"
    return _refusal(NOT_ENOUGH_STARTED, text, "start the unstarted members, or remove them")


def predict_add(
    state: ClusterState, *, learner: bool, peer_urls: Iterable[str] = (), max_learners: int | None = 1
) -> Prediction:
    """Predict the leader's response to MemberAdd.

    Args:
        max_learners: ``--max-learners`` of etcd 3.6 and newer; None if unknown, which skips the check.
    """
    if state.leader_id is None:
        return _LEADERLESS
    voters = [m for m in state.members if not m.is_learner]
    started = sum(m.started for m in voters)
    count = len(voters)
    alone = started == count == 1
    if not learner and not alone and (problem := _not_enough_started(started, count + 1)):
        return problem
    if count > 1:
        # Skipped for a single voter, which is always connected to itself.
        needed = quorum_of(count + 1) if tolerates_one_down(leader_version(state)) else count
        answer = _too_few_connected(state, needed, "bring it back, or remove the dead member first")
        if answer.refused:
            return answer
    if (other := member_by_urls(state.members, peer_urls)) is not None:
        text = f"member {sanitize(other.label)} has that peer URL"
        return _refusal(PEER_URL_EXISTS, text, "use another peer URL, or remove that member")
    learners = [m for m in state.members if m.is_learner]
    if minor_version(leader_version(state)) < (3, 6):
        max_learners = 1
    if learner and max_learners is not None and len(learners) >= max_learners:
        text = f"{', '.join(sanitize(m.label) for m in learners)} is a learner; etcd allows {max_learners}"
        return _refusal(TOO_MANY_LEARNERS, text, "promote or remove that learner first")
    return ALLOWED


def predict_remove(state: ClusterState, member_id: int) -> Prediction:
    """Predict the response to MemberRemove, sent to the leader unless the leader is being removed."""
    member = next((m for m in state.members if m.id == member_id), None)
    if member is None:
        return _refusal(NOT_FOUND, f"no member has the ID {member_id:x}", "read the list again")
    if state.leader_id is None:
        return _LEADERLESS
    if member.is_learner:
        return ALLOWED
    rest = [m for m in state.members if not m.is_learner and m.id != member_id]
    if problem := _not_enough_started(sum(m.started for m in rest), max(1, len(rest))):
        return problem
    row = state.row_of_member(member_id)
    if row is None or not (is_responding(row) or row.state is State.NOT_PERMITTED):
        # The member appears disconnected, and etcd removes such a member without counting the others.
        return ALLOWED
    # etcd: (active - 1) < 1 + (voters - 1) / 2 is refused.
    needed = 2 + len(rest) // 2
    return _too_few_connected(state, needed, "bring the others back first, or remove the dead one")


def predict_promote(state: ClusterState, member_id: int) -> Prediction:
    """Predict the response to MemberPromote. The learner must have 90 % of the leader's log."""
    member = next((m for m in state.members if m.id == member_id), None)
    if member is None:
        return _refusal(NOT_FOUND, f"no member has the ID {member_id:x}", "read the list again")
    if state.leader_id is None:
        return _LEADERLESS
    if not member.is_learner:
        return _refusal(NOT_A_LEARNER, f"{sanitize(member.label)} is already a voter", "nothing to do")
    learner_index, leader_index = learner_progress(state, member_id)
    if learner_index is None or leader_index is None or learner_index < leader_index * LEARNER_READY_RATIO:
        progress = (
            "has not answered yet"
            if learner_index is None
            else "cannot be compared with the leader, which is not responding"
            if leader_index is None
            else f"is at index {learner_index} of {leader_index}"
        )
        required = f"{LEARNER_READY_RATIO:.0%} of the leader's log"
        text = f"{sanitize(member.label)} {progress}; etcd requires {required}"
        return _refusal(NOT_IN_SYNC, text, "start it if it is not running, and wait until it is in sync")
    voters = [m for m in state.members if not m.is_learner]
    return _not_enough_started(1 + sum(m.started for m in voters), len(voters) + 1) or ALLOWED


def learner_progress(state: ClusterState, member_id: int) -> tuple[int | None, int | None]:
    """Return the raft indexes of a learner and the leader; None for a member that does not respond.

    etcd compares the match index that the leader tracks. A member's committed index is never higher.
    """
    return _raft_index(state.row_of_member(member_id)), _raft_index(state.leader_row)


def _raft_index(row: EndpointRow | None) -> int | None:
    status = row.reading.answer if row is not None else None
    return status.raft_index if status is not None else None


def predict_update(state: ClusterState, member_id: int, peer_urls: Iterable[str]) -> Prediction:
    """Predict the response to MemberUpdate, to which strict-reconfig-check does not apply."""
    if all(m.id != member_id for m in state.members):
        return _refusal(NOT_FOUND, f"no member has the ID {member_id:x}", "read the list again")
    if state.leader_id is None:
        return _LEADERLESS
    other = member_by_urls((m for m in state.members if m.id != member_id), peer_urls)
    if other is not None:
        text = f"member {sanitize(other.label)} has that peer URL"
        return _refusal(PEER_URL_EXISTS, text, "use another peer URL")
    return ALLOWED


_FLAG_SEPARATORS = frozenset("=, \t\r\n")


def initial_cluster(members: Iterable[Member], name: str, peer_urls: Sequence[str]) -> Mapping[str, str]:
    """Return the comma-separated peer URLs of all members by name, with the joining member as `name`.

    etcd compares only the peer URLs and their number with the cluster's member list, not the other members'
    names (``server/etcdserver/api/membership/cluster.go``, ValidateClusterAndAssignIDs). So a name that is
    missing, duplicated or unsafe in a flag is replaced by the member ID.
    """
    out = {name: ",".join(peer_urls)}
    for member in members:
        if member_by_urls([member], peer_urls):
            continue
        member_name = member.name
        if (
            not member_name
            or member_name in out
            or not member_name.isprintable()
            or _FLAG_SEPARATORS & set(member_name)
        ):
            member_name = member.hex_id
        out[member_name] = ",".join(member.peer_urls)
    return out


def initial_cluster_flag(members: Mapping[str, str]) -> str:
    """Return the value of ``--initial-cluster`` for a result of `initial_cluster`, sorted by name."""
    return ",".join(f"{name}={url}" for name, urls in sorted(members.items()) for url in urls.split(","))


def restore_flags(name: str, members: Mapping[str, str], token: str) -> list[str]:
    """Return the ``snapshot restore`` flags for one of the members in a result of `initial_cluster`."""
    return [
        "--name", name, "--initial-cluster", initial_cluster_flag(members), "--initial-cluster-token", token,
        "--initial-advertise-peer-urls", members[name],
    ]  # fmt: skip


def joining_flags(members: Iterable[Member], name: str, peer_urls: Sequence[str]) -> str:
    """Return the flags that a member needs to join, on one line, without the listen URLs."""
    everybody = initial_cluster(members, name, peer_urls)
    return (
        f"--name {name} --initial-advertise-peer-urls {','.join(peer_urls)} "
        f"--initial-cluster {initial_cluster_flag(everybody)} --initial-cluster-state existing"
    )


def member_id(peer_urls: Iterable[str], token: str) -> int:
    """Return a member's ID in a new or restored cluster. Members added later have random IDs."""
    return _sha1_id(("".join(sorted(peer_urls)) + token).encode())


def cluster_id(members: Iterable[int]) -> int:
    """Return the ID of a cluster that was bootstrapped with these members."""
    return _sha1_id(b"".join(member.to_bytes(8, "big") for member in sorted(members)))


def _sha1_id(text: bytes) -> int:
    return int.from_bytes(hashlib.sha1(text, usedforsecurity=False).digest()[:8], "big")


def hardening_changes(settings: Mapping[str, str]) -> dict[str, str | None]:
    """Return the changes that prevent etcd from starting with an empty data directory.

    With initial-cluster-state ``new``, it could bootstrap a second cluster. If initial-cluster lists other
    members, it would rejoin under its old ID and vote without the writes that it had acknowledged.
    """
    changes: dict[str, str | None] = {"initial-cluster-state": "existing"}
    name = settings.get("name")
    urls = settings.get("initial-advertise-peer-urls")
    if name and urls:
        # etcd refuses to start if both discovery and initial-cluster are set.
        changes |= dict.fromkeys(key for key in settings if key.startswith("discovery"))
        changes["initial-cluster"] = initial_cluster_flag({name: urls})
    return {key: value for key, value in changes.items() if settings.get(key) != value}
