"""Evaluates the PodDisruptionBudgets that cover the etcd pods, and updates the one etcdtui manages."""

import json

from etcdtui.errors import ProviderError
from etcdtui.model.notes import Note, Topic, warning
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import ApiError, ApiRequest, api_errors, lines_of
from etcdtui.providers.kube.siblings import on_all_sets
from etcdtui.providers.kube.statefulset.observe.resources import MANAGED_BY, MANAGER, Json
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.operation import Operation


class Budgets:
    """Reads PodDisruptionBudgets and keeps ``minAvailable`` of etcdtui's own budget equal to the quorum."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client

    @on_all_sets(lambda _: None)
    def min_available(self) -> int | None:
        """Return ``minAvailable`` of etcdtui's budget. None if there is none or patching it is forbidden."""
        self._client.refresh_all()
        budget = self._own_budget()
        if budget is None or not self._may_patch_budget():
            return None
        return int(budget["spec"]["minAvailable"])

    def plan_min_available(self, nodes: int) -> Operation:
        """Set ``minAvailable`` of etcdtui's budget, unless it already has that value."""
        reader = self._client.reader()
        known = self._own_budget()
        name = sanitize(known["metadata"]["name"]) if known is not None else self._client.state().etcd.name
        request = ApiRequest("PATCH", f"{reader.budgets_path}/{name}", {"spec": {"minAvailable": nodes}})

        def perform() -> str:
            if self._client.refresh_all().budgets is None:
                raise ProviderError(
                    "the PodDisruptionBudgets cannot be listed", "request that permission, or try again"
                )
            if (budget := self._own_budget()) is None:
                return "etcdtui's PodDisruptionBudget no longer exists"
            if (now := budget["spec"]["minAvailable"]) == nodes:
                return f"PodDisruptionBudget {name} keeps {nodes} already"
            with api_errors(f"PodDisruptionBudget {name}"):
                reader.api.patch(request.path, request.body, {"fieldManager": MANAGER})
            reader.invalidate()
            return f"PodDisruptionBudget {name} keeps {nodes} pods instead of {now}"

        return Operation(
            f"set minAvailable of PodDisruptionBudget {name} to {nodes}",
            perform,
            lines_of(request),
            check=lambda: self._client.require_allowed(request),
        )

    @on_all_sets(lambda _: ())
    def budget_notes(self, nodes: int) -> tuple[Note, ...]:
        state = self._client.state()
        quorum = quorum_of(nodes)
        remarks: list[Note] = []
        for budget in state.budgets or ():
            ours = is_ours(budget)
            spec = budget.get("spec") or {}
            if ours and self._may_patch_budget():
                continue
            name = sanitize(budget["metadata"]["name"])
            kept = min_pods_kept_by(budget, nodes, state.etcd.replicas)
            whose = "you lack permission to change it" if ours else "etcdtui does not manage it"
            text = f"PodDisruptionBudget {name} would keep {kept} of {plural(nodes, 'pod')}, and {whose}"
            if kept < quorum:
                text += f": quorum is {quorum}, and a drain may break it"
            elif kept > quorum and "maxUnavailable" not in spec:
                allowed = plural(max(0, nodes - kept), "disruption")
                text += f": it would allow {allowed} although etcd tolerates {nodes - quorum}"
            else:
                continue

            patch = _patch_to_keep(quorum, spec)
            fix = state.etcd.command("patch", "pdb", name, "--type", "merge", "-p", patch)
            if count_other_pods(budget, state.etcd.replicas):
                fix = "it covers other pods too, so give etcd a budget of its own"
            remarks.append(warning(f"{text}: {fix}", topic=Topic.BUDGET))
        return tuple(remarks)

    def _own_budget(self) -> Json | None:
        return next((b for b in self._client.state().budgets or () if is_ours(b)), None)

    def _may_patch_budget(self) -> bool:
        """Return whether the user may patch a budget. Returns True if the permission cannot be checked."""
        reader = self._client.reader()
        try:
            return permissions.is_granted(reader.api, permissions.PATCH_BUDGET, reader.namespace)
        except ApiError:
            return True


def _patch_to_keep(pods: int, spec: Json) -> str:
    """Return a merge patch for a budget. Kubernetes rejects a budget that has both fields."""
    unset = {"maxUnavailable": None} if "maxUnavailable" in spec else {}
    return json.dumps({"spec": {"minAvailable": pods, **unset}})


def count_other_pods(budget: Json, replicas: int) -> int:
    """Return how many pods a disruption budget covers in addition to the StatefulSet's `replicas`."""
    return max(0, ((budget.get("status") or {}).get("expectedPods") or 0) - replicas)


def min_pods_kept_by(budget: Json, size: int, replicas: int) -> int:
    """Return the minimum number of StatefulSet pods that a disruption budget keeps available.

    Args:
        size: the StatefulSet size to evaluate. Kubernetes rounds percentages up.
        replicas: the current StatefulSet size.
    """
    spec = budget.get("spec") or {}
    others = count_other_pods(budget, replicas)
    total = size + others

    def number(value: object) -> int:
        text = str(value).removesuffix("%")
        figure = int(text) if text.isdecimal() else 0
        return -(-total * figure // 100) if isinstance(value, str) and value.endswith("%") else figure

    if "maxUnavailable" in spec:
        return max(0, size - number(spec["maxUnavailable"]))
    # In the worst case, every evicted pod belongs to the StatefulSet.
    return max(0, number(spec.get("minAvailable", 1)) - others)


def is_ours(budget: Json) -> bool:
    """Return whether etcdtui manages a budget: it has our label and an integer ``minAvailable``."""
    labels = budget["metadata"].get("labels") or {}
    spec = budget.get("spec") or {}
    return labels.get(MANAGED_BY) == MANAGER and isinstance(spec.get("minAvailable"), int)
