"""Incidents to practice on. A drill breaks a temporary local cluster, and `unrepaired` checks the repair."""

import os
import shutil
from collections.abc import Callable, Mapping
from contextlib import closing
from pathlib import Path
from typing import NamedTuple

from etcdtui.errors import EtcdError, EtcdtuiError, ProviderError
from etcdtui.etcd.errors import blocking_alarm
from etcdtui.etcd.values import prefix_range
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import count_are
from etcdtui.ops.engine.safety.service import check_writes
from etcdtui.polling import attempts
from etcdtui.providers.local.demo import DEFAULT_NODES, open_demo
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.runtime.demo.samples import ORDERS, SAMPLES, TIMEOUT, add_keys, leader, orders, save_snapshot
from etcdtui.runtime.session import Session
from etcdtui.suggestions import Command

START_TIMEOUT = 120.0
QUOTA = 16 << 20
ALL_KEYS = {**SAMPLES, **orders(range(1021, 1026))}
"""The newest orders are not in the snapshot, so a needless restore does not count as a repair."""


class Drill(NamedTuple):
    story: str
    """The incident, as the console describes it."""
    damage: Callable[[Session, LocalProvider], None]
    remedy: tuple[Command, ...]
    """The steps of the repair, which the console names by their keys."""
    keys: Mapping[bytes, bytes] = ALL_KEYS
    """The keys and values that every member must have after the repair."""
    options: tuple[str, ...] = ()
    """Flags for etcd."""


def _fill_database(session: Session, _cluster: LocalProvider) -> None:
    size = 1 << 18
    for _ in range(4 * QUOTA // size):
        try:
            leader(session).put(b"/demo/cache/report", os.urandom(size), TIMEOUT)
        except EtcdError as error:
            if blocking_alarm(error):
                return
            raise
    raise ProviderError("etcd did not enforce its quota")


def _lose_disks(*nodes: str) -> Callable[[Session, LocalProvider], None]:
    def damage(_session: Session, cluster: LocalProvider) -> None:
        for node in nodes:
            cluster.lifecycle.plan_kill(node).run()
            shutil.rmtree(cluster.directory / node)

    return damage


def _delete_orders(session: Session, _cluster: LocalProvider) -> None:
    start, end = prefix_range(ORDERS)
    leader(session).delete(start, TIMEOUT, end=end)


def _overwrite_keys(session: Session, _cluster: LocalProvider) -> None:
    api = leader(session)
    api.compact(max([api.put(key, b"null", TIMEOUT) for key in ALL_KEYS]), TIMEOUT)


DRILLS: Mapping[str, Drill] = {
    "full-database": Drill(
        "A client rewrote a large key until the database was full. Writes now fail with "
        '"etcdserver: mvcc: database space exceeded".',
        _fill_database,
        (Command("free-space"),),
        options=(f"--quota-backend-bytes={QUOTA}",),
    ),
    "lost-disk": Drill(
        "The disk of n2 has failed, and the new disk is empty. The cluster still works, but one more failure "
        "would stop it.",
        _lose_disks("n2"),
        (Command.action("replace-member", "n2"),),
    ),
    "lost-quorum": Drill(
        "n2 and n3 have lost their disks. Only n1 has the data, and it cannot elect itself. Bring the "
        "cluster back with three members.",
        _lose_disks("n2", "n3"),
        (Command("recover-quorum"), Command.action("scale", voters=DEFAULT_NODES)),
    ),
    "deleted-prefix": Drill(
        "A cleanup script has deleted /demo/orders/. The last snapshot lacks the newest orders, but etcd's "
        "history still has them.",
        _delete_orders,
        (Command("undelete"),),
    ),
    "restore": Drill(
        "A faulty migration has overwritten every key, and etcd's history is compacted. The only good copy "
        "is the last snapshot.",
        _overwrite_keys,
        (Command("restore"),),
        keys=SAMPLES,
    ),
}


def stage(drill: Drill, directory: Path, name: str) -> None:
    """Start a cluster in a new directory, fill it, save a snapshot, and damage it. Raises EtcdtuiError.

    The caller must stop the members, even after an error.
    """
    directory.mkdir(mode=0o700)
    cluster = open_demo(directory, name=name, options=drill.options)
    with closing(Session(cluster, profile=name)) as session:
        _wait_until_intact(session, {})
        add_keys(session, SAMPLES)
        save_snapshot(session)
        add_keys(session, ALL_KEYS)
        _wait_until_intact(session, ALL_KEYS)
        drill.damage(session, cluster)


def _wait_until_intact(session: Session, keys: Mapping[bytes, bytes]) -> None:
    problem = ""
    for _ in attempts(START_TIMEOUT, 0.2):
        session.settled(fresh=True)
        if not (problem := unrepaired(session, keys)):
            return
    raise ProviderError(f"the cluster of the drill does not work: {problem}", "try again")


def unrepaired(session: Session, keys: Mapping[bytes, bytes]) -> str:
    """Return the remaining fault. Empty if three voters are healthy, have these keys and accept writes."""
    state = session.state()
    quorum = quorum_status(state)
    if not quorum.known or not quorum.has_quorum:
        return "no quorum" if quorum.known and not quorum.is_uncertain else "the quorum is not confirmed"
    if quorum.healthy < (wanted := max(quorum.voters, DEFAULT_NODES)):
        return f"{quorum.healthy} of {wanted} voters healthy"
    if state.alarms:
        return f"the alarm {state.alarms[0].kind} is active"
    for row in state.voters:
        try:
            page = session.reader(row.endpoint).read_range(*prefix_range(b"/demo/"), TIMEOUT)
        except EtcdtuiError:
            return f"the keys of {row.name} cannot be read"
        values = {kv.key: kv.value for kv in page.keys}
        if missing := len(keys.keys() - values.keys()):
            return f"{count_are(missing, 'key')} missing"
        if wrong := sum(values[key] != value for key, value in keys.items()):
            return f"{count_are(wrong, 'value')} wrong"
    writes = check_writes(session, state, TIMEOUT)
    return "" if writes.works else writes.problem


class Attempt:
    """One run of a drill in a console."""

    def __init__(self, drill: Drill) -> None:
        self.drill = drill
        self.is_repaired = False

    def watch(self, session: Session, show: Callable[[str], None]) -> None:
        """Pass each result of `unrepaired` to `show`, until the cluster is repaired or the session closes."""
        while not self.is_repaired and not session.tasks.closed.wait(session.refresh):
            if session.ready:
                problem = unrepaired(session, self.drill.keys)
                self.is_repaired = not problem
                show(problem)
