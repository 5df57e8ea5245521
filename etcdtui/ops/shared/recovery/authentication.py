"""Keeps a rebuild from opening a cluster that requires a login."""

from collections.abc import Iterator, Mapping

from etcdtui.errors import EtcdtuiError
from etcdtui.model.notes import Note, effect, harm, task
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, split
from etcdtui.model.waivers import Risk
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.ops.engine.node_data import read_data
from etcdtui.providers.base import Provider
from etcdtui.providers.offline.data_dir import StoredData, newest
from etcdtui.suggestions import Command

OPEN_TO_ALL = "anyone could read and write all keys"
_BY_HAND = "`etcdctl user add root` and `etcdctl auth enable`"


def authentication_notes(
    request: Request, held: Mapping[str, StoredData], *, is_kept: bool
) -> Iterator[Note]:
    """Describe a snapshot's effect on authentication, and refuse if it turns it off.

    Args:
        held: the data of the nodes whose members do not respond.
        is_kept: whether the snapshot has authentication enabled.
    """
    if is_kept:
        yield effect("users, passwords and roles go back to those of the snapshot")
        return

    is_on = _is_on(request, held)
    if isinstance(is_on, Unknown):
        # The profile's login is the only trace of a cluster whose data is lost or damaged.
        if not is_on.has_failed and request.provider.observer.etcd_user() is None:
            return
        cluster = f"the cluster may have it ({sanitize(is_on.reason, 200)})"
    elif is_on:
        cluster = "the cluster has it"
    else:
        return

    yield harm(
        Risk.OPEN_ACCESS,
        f"the snapshot has no authentication, but {cluster}, so {OPEN_TO_ALL}: "
        f"choose a later snapshot, or {until_enabled(request.provider)}",
    )
    if command := _enabling(request.provider):
        yield task("the snapshot has no authentication, so turn it on", command)
    else:
        yield task(f"the snapshot has no authentication, so turn it on with {_BY_HAND}")


def _enabling(provider: Provider | None) -> Command | None:
    """Return `auth-enable` if it is offered, which needs a profile that can log in."""
    return Command("auth-enable") if provider is not None and provider.observer.log_in is not None else None


def until_enabled(provider: Provider | None) -> str:
    """Return the advice for data that comes back without authentication."""
    return f"keep clients away until you have run {_enabling(provider) or _BY_HAND}"


def _is_on(request: Request, held: Mapping[str, StoredData]) -> bool | Unknown:
    state = request.state
    if state.data_loss is not None:
        # The members that answer know nothing of the lost data.
        kept = held.get(state.data_loss.keeper)
        return (
            kept.has_authentication if kept else Unknown("it has lost its data, and the profile has a login")
        )

    failure = Unknown("its data is not readable, and the profile has a login")
    leader = state.leader_row
    if leader is not None and leader.reading.answered and (reader := request.reader) is not None:
        try:
            return reader(leader.endpoint).auth_is_on(CALL_TIMEOUT)
        except EtcdtuiError as error:
            failure = Unknown.of(error)

    # Without a leader, a member cannot be asked. Reading the volume of a running pod would disturb it.
    running = [row.node.name for row, _ in state.answering if row.node and row.node.name not in held]
    read, _ = split(
        read_data(request.provider, [] if request.provider.inspector.needs_helper_pod else running)
    )
    data = newest((*held.values(), *read.values()))
    return data.has_authentication if data else failure
