"""Restarts the members of other clusters that share the CA files, one at a time and only with quorum."""

import contextlib
from collections.abc import Callable, Mapping, Sequence

from etcdtui.errors import CannotPlan, EtcdtuiError, NodeError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import EndpointStatus
from etcdtui.model.notes import Note, effect, warning
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.certs import RestartNeighbor
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.nodes.executors import stop
from etcdtui.ops.shared.rolling.steps import SETTLE_TIMEOUT
from etcdtui.polling import attempts
from etcdtui.providers.base import STOP_TIMEOUT, Provider
from etcdtui.providers.capabilities import lifecycle_of
from etcdtui.providers.certs.layout import TlsLayout
from etcdtui.providers.operation import joined
from etcdtui.providers.progress import report_progress

QUORUM_WAIT = 30.0
POLL_INTERVAL = 0.5
Place = tuple[str, str]
"""A node and the unit of a neighbor there."""


def _label(place: Place) -> str:
    return sanitize(f"{place[1]} on {place[0]}")


class _Neighbors(contextlib.ExitStack):
    """Connections to the neighbors, which may belong to several clusters."""

    def __init__(self, provider: Provider, places: Sequence[Place]) -> None:
        super().__init__()
        self._open = provider.open_neighbor
        self._places = places
        self._providers: dict[Place, Provider] = {}

    def provider(self, place: Place) -> Provider:
        if place not in self._providers:
            self._providers[place] = self.enter_context(self._open(*place))
        return self._providers[place]

    def api(self, place: Place) -> contextlib.closing[EtcdWriter]:
        provider = self.provider(place)
        return contextlib.closing(provider.dial(provider.seeds()[0]))

    def status(self, place: Place) -> EndpointStatus:
        """Return the status of a neighbor that is in sync with its cluster. Raises NodeError."""
        try:
            with self.api(place) as api:
                # As in `etcdctl endpoint health`, a linearizable read is the proof. Learners serve none.
                if not (status := api.status(CALL_TIMEOUT)).is_learner:
                    api.get(b"health", CALL_TIMEOUT)
                return status
        except EtcdtuiError as error:
            raise NodeError(f"{_label(place)} is not healthy: {error.message}") from None

    def other_voters(self, place: Place, place_status: EndpointStatus) -> list[int]:
        """Return the IDs of the other voters. Raises NodeError unless all members are healthy neighbors."""
        statuses = {other: place_status if other == place else self.status(other) for other in self._places}
        ours = {at: status for at, status in statuses.items() if status.cluster_id == place_status.cluster_id}

        preferably_voter = min(ours, key=lambda at: bool(ours[at].is_learner))
        with self.api(preferably_voter) as api:
            members = api.member_list(CALL_TIMEOUT)

        for member in members:
            if member.id not in {status.member_id for status in ours.values()}:
                name = sanitize(f"{member.label} ({', '.join(member.peer_urls)})")
                raise NodeError(
                    f"{name}, a peer of {_label(place)}, is not running on a host of this cluster"
                )

        return [
            member.id for member in members if member.id != place_status.member_id and not member.is_learner
        ]


def restart_steps(
    provider: Provider, layouts: Mapping[str, TlsLayout], *, is_offline: bool
) -> tuple[list[Step], list[Note]]:
    """Return the steps and the notes for the review. Raises CannotPlan if a neighbor would be cut off.

    Args:
        is_offline: whether the certificates have expired, so that no health can be checked.
    """
    running = {}
    for node, layout in layouts.items():
        for neighbor in layout.neighbors:
            if neighbor.is_running:
                running[node, neighbor.service] = neighbor
    if not running:
        return [], []

    steps = []
    places = list(running)
    labels = ", ".join(map(_label, places))
    notes = [effect(f"another etcd shares these TLS files; restarted one at a time: {labels}")]
    try:
        with _Neighbors(provider, places) as neighbors:
            for place, neighbor in running.items():
                if reason := neighbor.refusal or _config_problem(neighbors.provider(place), place[0]):
                    raise NodeError(f"{_label(place)} cannot be restarted: {sanitize(reason, 300)}")

            for place in places:
                if not is_offline and len(neighbors.other_voters(place, neighbors.status(place))) < 2:
                    notes.append(warning(f"the cluster of {_label(place)} has no quorum during its restart"))

                node, unit = place
                service = lifecycle_of(neighbors.provider(place))
                args = RestartNeighbor(node, unit, () if is_offline else tuple(places))
                call = joined((service.plan_stop(node), service.plan_start(node)))
                steps.append(Step.of(args, f"restart {_label(place)}", call, again=True))
    except NodeError as error:
        raise CannotPlan(
            f"another etcd shares these TLS files and would be cut off: {error.message}",
            "repair that cluster, stop all its members during the rotation, or give it its own files",
        ) from None
    return steps, notes


def _config_problem(provider: Provider, node: str) -> str:
    if provider.inspector.node_config is None:
        return ""

    problems = provider.inspector.node_config(node).settings.problems
    return "; ".join(problem.text for problem in problems)


def _has_ended(provider: Provider) -> bool:
    return provider.observer.nodes is not None and provider.observer.nodes()[0].run_state.has_ended


def restart(args: RestartNeighbor, context: Context) -> str:
    place = (args.node, args.unit)
    places = args.neighbors
    with _Neighbors(context.provider, places) as neighbors:
        provider = neighbors.provider(place)
        # After an interruption, the neighbor may be stopped already.
        if places and not _has_ended(provider):
            _retry(lambda: _hand_over(neighbors, place), QUORUM_WAIT)

        stop(lifecycle_of(provider), place[0], STOP_TIMEOUT)
        lifecycle_of(provider).plan_start(place[0]).run()
        if places:
            _retry(lambda: neighbors.status(place), SETTLE_TIMEOUT)

    return f"restarted {_label(place)}" + ("; it is healthy" if places else "")


def _hand_over(neighbors: _Neighbors, place: Place) -> None:
    """Check that the neighbor's cluster can spare it, and move the leadership away from it."""
    status = neighbors.status(place)
    others = neighbors.other_voters(place, status)
    if others and status.leader == status.member_id:
        with neighbors.api(place) as api:
            api.move_leader(others[0], CALL_TIMEOUT)


def _retry(call: Callable[[], object], timeout: float) -> None:
    for _ in attempts(timeout, POLL_INTERVAL):
        try:
            call()
            return
        except EtcdtuiError as error:
            report_progress(error.message)
    call()
