"""Reads what the next pods of a StatefulSet need, for `judge_comeback`."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from etcdtui.errors import NotOffered
from etcdtui.model.cluster import ClusterState
from etcdtui.model.kubernetes.comeback import Evidence
from etcdtui.model.kubernetes.pods import Service
from etcdtui.model.state.comeback import Lack, Obstacle, Origin
from etcdtui.model.text import name_list
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.kube.connection.api import Json
from etcdtui.providers.kube.statefulset.data.data_dir_search import dirs_in_log, with_data_dir
from etcdtui.providers.kube.statefulset.observe.comeback import polled_evidence
from etcdtui.providers.kube.statefulset.observe.resources import matches, selector_text
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, image_of, is_ready
from etcdtui.providers.kube.statefulset.pods.admission import try_creation
from etcdtui.providers.kube.statefulset.pods.machines import Machines
from etcdtui.providers.kube.statefulset.pods.needed_objects import find_missing
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.settings.trial_start import try_settings
from etcdtui.tasks import Tasks

Answers = Sequence[Obstacle | Unknown]
_CONTROLLER_LABELS = ("statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index")


def read_evidence(
    client: KubeProviderBase, names: Sequence[str], cluster: ClusterState, *, may_try: bool
) -> Evidence:
    """Return the evidence about these pods. A failed read is part of it.

    Args:
        may_try: whether to send dry runs, and to run commands in the pods. A diagnosis only reads.
    """
    polled = client.state()
    names = [name for name in names if name in polled.pods]
    if not names:
        return polled_evidence(polled, cluster)

    logged = names if may_try and polled.etcd.config_file else []
    data, answers, pvcs, services, located, *dirs = _at_once(
        client.statefulset,
        partial(_ask, client, polled, polled.statefulset, names, may_try=may_try),
        # The poll may be seconds behind with them.
        partial(_list, client, "persistentvolumeclaims"),
        partial(_list, client, "services"),
        partial(_with_data_dir, client) if may_try else client.state,
        *(partial(dirs_in_log, client, name) for name in logged),
    )
    state = replace(polled, unread_files=located) if isinstance(located, Unknown) else located
    state = replace(state, pvcs=pvcs)
    if may_try:
        client.checked |= dict.fromkeys(names, state)
    used_dirs = {
        name: found.data
        for name, found in zip(logged, dirs, strict=True)
        if found and not isinstance(found, Unknown)
    }

    if isinstance(data, Unknown):
        answers = dict.fromkeys(names, (data.about("the template of the next pod"),))
    elif data["spec"] != polled.statefulset["spec"] or pvcs != polled.pvcs:
        answers = _ask(client, state, data, names, may_try=may_try)
    if not isinstance(services, Unknown):
        services = [_service(service, state.etcd.labels) for service in services.values()]
    return replace(polled_evidence(state, cluster, used_dirs), services=services, answers=answers)


def _at_once(first: Callable[[], Any], *others: Callable[[], Any]) -> list[Any]:
    """Return the results of reads, or `Unknown`. This thread makes the first, instead of only waiting."""
    with Tasks("") as tasks:
        running = [tasks.submit("comeback", partial(attempt, read)) for read in others]
        return [attempt(first), *(read.result() for read in running)]


def _list(client: KubeProviderBase, kind: str) -> dict[str, Json]:
    reader = client.reader()
    items = reader.api.get(f"{reader.core}/{kind}").get("items") or ()
    return {item["metadata"]["name"]: item for item in items}


def _with_data_dir(client: KubeProviderBase) -> StatefulSetState:
    try:
        return with_data_dir(client)
    except NotOffered:
        return client.state()


def _service(service: Json, labels: Mapping[str, str]) -> Service:
    spec = service["spec"]
    given = spec.get("selector") or {}
    selector = {"matchLabels": {key: given[key] for key in given if key not in _CONTROLLER_LABELS}}
    return Service(
        service["metadata"]["name"],
        is_headless=spec.get("clusterIP") == "None",
        publishes_unready=bool(spec.get("publishNotReadyAddresses")),
        selector=selector_text(selector),
        selects_pods=matches(selector, labels),
        client_target=None,
    )


def _ask(
    client: KubeProviderBase, state: StatefulSetState, data: Json, names: Sequence[str], *, may_try: bool
) -> Mapping[str, Answers]:
    """Return what Kubernetes and etcd say about the successor of each pod."""
    machines = Machines(client)
    shared: list[Callable[[], Answers]] = [partial(find_missing, client, data)]
    if may_try:
        shared.insert(0, partial(_admission, client, data, names))
        shared.append(lambda: list(_trial(client, state, names)))
    own = [partial(machines.placement_problems, name, data, state) for name in names]

    results = [[result] if isinstance(result, Unknown) else result for result in _at_once(*shared, *own)]
    of_all = [answer for result in results[: len(shared)] for answer in result]
    return {name: (*of_all, *result) for name, result in zip(names, results[len(shared) :], strict=True)}


def _admission(client: KubeProviderBase, data: Json, names: Sequence[str]) -> Answers:
    problem = try_creation(client, data, names)
    if isinstance(problem, Unknown):
        return [problem.about(f"whether Kubernetes would create {name_list(names)} again")]
    return [problem] if problem else []


def _trial(client: KubeProviderBase, state: StatefulSetState, names: Sequence[str]) -> Iterator[Obstacle]:
    """Ask etcd about a template with which no pod is ready yet. Another image may know other flags."""
    etcd = state.etcd
    ready = [name for name, pod in state.pods.items() if is_ready(pod)]
    if not set(ready) <= set(state.outdated):
        return

    moving = (name for name in names if name in ready and name not in etcd.wanted[: etcd.partition])
    for name in moving:
        if image_of(state.pods[name], etcd.container) == etcd.image:
            reason = attempt(partial(try_settings, client, name, {}))
            if reason and not isinstance(reason, Unknown):
                text = f"etcd rejects the settings in the template of StatefulSet {etcd.name}: {reason}"
                yield Obstacle(Lack.START, text, "correct the template", origin=Origin.SETTINGS)
            return
