"""Judges whether a member on a host or in a local cluster comes back after a stop."""

import posixpath
from collections.abc import Collection, Iterator, Sequence

from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.observed.data_use import DataUse, OpenFile
from etcdtui.model.observed.facts import CertificateFact, ClusterFacts, Role, shared_problems
from etcdtui.model.observed.mounts import MissingMount, NodeStorage
from etcdtui.model.settings.member import Flaw, SettingProblem
from etcdtui.model.state.comeback import Comeback, Lack, Obstacle
from etcdtui.model.state.quorum import is_healthy_voter
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown

STAYS = "the data stays on disk"
STOPPED = Comeback("a stopped member has nothing more to lose")
BINARY = "binary"
"""The term of an obstacle in the service, which another version of etcd may end. Each start checks it too."""
_SAVE = "save a snapshot while it responds"


def host_comeback(
    state: ClusterState,
    facts: ClusterFacts,
    row: EndpointRow,
    storage: NodeStorage | Unknown,
    service: str | Unknown,
) -> Comeback:
    """Answer for a node whose etcd runs.

    Args:
        service: the reason why its unit, container or command would not start; empty if there is none.
    """
    unread = [
        Unknown(f"settings of {item.member}: {item.reason}", item.has_failed)
        for item in facts.unchecked
        if item.member == row.name and row.name not in facts.settings
    ]
    use = facts.data_uses.get(row.name) or DataUse(unread=unread[0].reason if unread else "it was not read")
    missing = () if isinstance(storage, Unknown) else storage.missing()
    data = data_comeback(use, missing if state.data_loss is None else ())

    keeps_data = data.keeps_data
    if isinstance(storage, Unknown):
        unread.append(storage.about(f"the mounts of {row.name}"))
        keeps_data = keeps_data if isinstance(keeps_data, Unknown) else storage.about("its mounts")

    obstacles = list(data.obstacles)
    # Stopping a member that is cut off takes nothing from the cluster, and is often the start of its repair.
    if is_healthy_voter(state, row) or row.state is State.LEARNER:
        problems = facts.settings[row.name].problems if row.name in facts.settings else ()
        obstacles += (setting_obstacle(problem) for problem in problems if not repeats(problem, data))
        obstacles += certificate_obstacles(state, facts, {row.name})
        if use.write_block:
            remedy = "add that directory to ReadWritePaths"
            obstacles.append(Obstacle(Lack.START, sanitize(use.write_block, 400), remedy, is_certain=False))
        if isinstance(service, Unknown):
            unread.append(service.about(f"the start of {row.name}"))
        elif service:
            obstacles.append(Obstacle(Lack.START, service, "fix that", terms=BINARY))
    return Comeback(keeps_data, tuple(obstacles), tuple(fact for fact in unread if fact.has_failed))


# -- the data --------------------------------------------------------------------------------


def data_comeback(use: DataUse, missing: Sequence[MissingMount] = ()) -> Comeback:
    """Judge whether the next start finds the files that the process has open."""
    if obstacle := _disposed(use) or _displaced(use) or _hidden(use, missing):
        return Comeback(Unknown(obstacle.reason), (obstacle,))

    if use.unread:
        return Comeback(Unknown(use.unread))
    if use.database is None or not use.wal:
        return Comeback(Unknown("its etcd has not opened its data"))
    if missing:
        return Comeback(Unknown(f"its data belongs on {missing[0].point}, which is not mounted"))
    return Comeback(STAYS)


def repeats(problem: SettingProblem, data: Comeback) -> bool:
    """Return whether an obstacle of the data describes this problem better."""
    return problem.flaw is Flaw.NO_DATA and bool(data.obstacles)


def _disposed(use: DataUse) -> Obstacle | None:
    disposal = max(use.removals, key=lambda removal: removal.is_certain, default=None)
    # A mere possibility must not hide that the data is gone already.
    if disposal is None or not (disposal.is_certain or use.is_in_place):
        return None
    verb = "removes" if disposal.is_certain else "can remove"
    reason = sanitize(f"{disposal.cause} {verb} {disposal.pattern} before the next start", 400)
    return Obstacle(Lack.DATA, reason, f"{_SAVE}, and change that", disposal.is_certain)


def _displaced(use: DataUse) -> Obstacle | None:
    if use.is_in_place:
        return None
    if use.database is None or not use.database.is_in_place:
        what = _whereabouts("database", use.database, f"{use.data_dir}/member/snap")
        directory = use.data_dir
    else:
        what = _whereabouts("WAL", next(file for file in use.wal if not file.is_in_place), use.wal_dir)
        directory = use.wal_dir

    is_deleted = any(file.is_deleted for file in (use.database, *use.wal) if file is not None)
    way = (
        "restore it, or stop and replace the member"
        if is_deleted
        else "make its settings and mounts lead to these files"
    )
    reason = sanitize(f"{what}, and its next start uses {directory}", 500)
    return Obstacle(Lack.DATA, reason, f"{_SAVE}, then {way}", ends_with_data=True)


def _whereabouts(kind: str, file: OpenFile | None, expected: str) -> str:
    if file is None:
        return f"the {kind} that etcd has open was renamed"
    if file.is_deleted:
        return f"the {kind} that etcd has open was deleted"
    directory = posixpath.dirname(file.path)
    if directory == expected:
        return f"another disk or directory has taken the place of the {kind} that etcd has open"
    return f"the {kind} that etcd has open is in {directory}"


def _hidden(use: DataUse, missing: Sequence[MissingMount]) -> Obstacle | None:
    for mount in missing:
        if any(f"{path}/".startswith(f"{mount.point}/") for path in use.required_mounts):
            reason = f"its next start mounts {mount.point} ({mount.declared_in}) over the data in use"
            remedy = f"{_SAVE}; if that disk is no longer used, remove its entry"
            return Obstacle(Lack.DATA, sanitize(reason, 400), remedy)
    return None


# -- the return ------------------------------------------------------------------------------


def setting_obstacle(problem: SettingProblem) -> Obstacle:
    return Obstacle(Lack.START, problem.text, problem.step, terms=problem.terms)


def certificate_obstacles(
    state: ClusterState, facts: ClusterFacts, stopped: Collection[str]
) -> Iterator[Obstacle]:
    """Open connections outlive an invalid certificate, so the cluster can look healthy until a restart."""
    # A member that is down has no connections to lose, and restarting it may be the first step of a repair.
    answering = {row.name for row in state.rows if row.reading.answered}
    peers = set() if answering.isdisjoint(stopped) else answering
    needed = [fact for fact in facts.certificates if _is_needed(fact, stopped, peers, len(state.members))]
    for problem in shared_problems(needed, state.wall_time):
        if problem.is_fatal:
            yield Obstacle(Lack.CLUSTER, problem.message, "renew or correct the certificate", terms="")


def _is_needed(fact: CertificateFact, stopped: Collection[str], peers: set[str], members: int) -> bool:
    """Return whether the stopped members depend on a certificate."""
    if fact.role.is_kubernetes:
        return False
    if fact.role.is_peer and members == 1:
        # Without peers, etcd only has to be able to load the files.
        return fact.certificate is None or any(problem.is_about_key for problem in fact.problems)
    if fact.role in (Role.CLIENT, Role.CLIENT_CA):
        return bool(peers)
    return fact.member in stopped or (fact.role.is_peer and fact.member in peers)
