"""Runs the data checks of a start while the node still runs, so that it is not stopped in vain."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from functools import partial

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState
from etcdtui.model.notes import Note
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.shared.nodes.data_checks import StartCheck, check_start
from etcdtui.providers.base import Provider
from etcdtui.providers.offline.data_dir import DataDamaged
from etcdtui.providers.surveyed import unsurveyed
from etcdtui.tasks import parallel

_READS = 3
"""etcd changes its files while they are read, so a problem counts only if this many reads agree on it."""


def check_startable(
    provider: Provider, state: ClusterState, rows: Iterable[EndpointRow], changed: Collection[str] = ()
) -> Iterator[Refusal | Note]:
    """Refuse if the start of a serving member would be refused. Raises ProviderError.

    Args:
        changed: settings that get new values before the start.
    """
    if provider.inspector.needs_helper_pod or FORCE_NEW_CLUSTER in changed:
        return
    names = [row.node.name for row in rows if row.node and row.reading.answered]
    for check in parallel("data", partial(_lasting_check, provider, state), names):
        yield from (note for note in check.warnings if note.risk is not None)
        if check.problem:
            hint = "save a snapshot while it responds, then fix that or replace the member"
            text = f"{sanitize(check.node)} would not start again: {check.problem}"
            yield Refusal(text, hint=f"nothing was stopped; {hint}")


def _lasting_check(provider: Provider, state: ClusterState, name: str) -> StartCheck:
    nodes = (replace(node, run_state=RunState.STOPPED) if node.name == name else node for node in state.nodes)
    stopped = replace(state, nodes=tuple(nodes))
    check = _check(provider, stopped, name)
    if not check.problem:
        return check

    again = (_check(unsurveyed(provider), stopped, name) for _ in range(_READS - 1))
    is_lasting = all(other.problem == check.problem for other in again)
    return check if is_lasting else replace(check, problem="")


def _check(provider: Provider, state: ClusterState, name: str) -> StartCheck:
    try:
        check = check_start(provider, state, name)
    except DataDamaged as error:
        return StartCheck(name, problem=error.message)
    # The step that starts a node accepts data that is out of reach.
    return replace(check, problem="") if check.is_unread else check
