"""Simulates plans on generated StatefulSets, following the rules of the Kubernetes controller.

Neither Kubernetes nor etcd runs. This checks the calls shown in reviews, not that a server accepts them.
"""

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

import pytest

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.nodes.comeback import check_comeback
from etcdtui.providers.kube.provider import KubeProvider
from tests.ops.reviews import review, reviewed, with_reader
from tests.providers.kube.sets import DEVIATIONS, SIZE, pairs, refusal, shape_of
from tests.providers.kube.statefulset.pods.offline import BY_ID, SPACE, Objects, deletes
from tests.providers.kube.statefulset.pods.offline import offline as offline
from tests.providers.kube.statefulset.pods.planning import seen
from tests.support.releases import BUILT

REQUEST = re.compile(
    r"(?:PATCH \S+/statefulsets|DELETE \S+/(pods|persistentvolumeclaims))/([^\s;]+)(?: (\{.*?\})(?=;|$))?"
)
SCALING_VERBS = ("node.start", "node.stop", "nodes.start", "nodes.stop", "nodes.size")


class Controller:
    """Simulates the calls in a plan's review and collects the unsafe effects in `wrong`."""

    def __init__(self, found: Objects, state: ClusterState, plan: Plan) -> None:
        self.shape = found.shape
        self.wrong: list[str] = []
        self.members = {member.name for member in state.members}
        self.joining: set[str] = set()
        """The members that the plan added. Only they may start without data, and never on old data."""
        self.replicas = {
            name: found.objects[f"/apis/apps/v1/namespaces/{SPACE}/statefulsets/{name}"]["spec"]["replicas"]
            for name in self.shape.sets
        }
        self.data = set(self.members)
        if self.shape.volume or deletes(self.shape):
            self.data = {pod for name in self.shape.sets for pod in self.pods(name)}
        self.refused = any(not verdict.ok for verdict in review(plan, state))
        for step in plan.steps:
            self.play(step)

    def pods(self, name: str) -> list[str]:
        """Return the desired pods, from the controller's getStartOrdinal to getEndOrdinal."""
        return [f"{name}-{at}" for at in range(self.shape.start, self.shape.start + self.replicas[name])]

    def play(self, step: Step) -> None:
        if step.verb == "member.remove":
            gone = {
                name for name in self.members if f"//{name}." in " ".join(step.args.stored()["peer_urls"])
            }
            self.members -= gone
            self.joining -= gone
        elif step.verb == "member.add":
            self.members.add(step.args.node)
            self.joining.add(step.args.node)
        requests = REQUEST.findall("; ".join((step.call, *step.commands)))
        is_in_place = any(f"/pods/{step.node} " in command for command in step.commands)
        if step.verb in SCALING_VERBS and not requests and not is_in_place:
            self.wrong.append(f"{step.title}: shows no request")
        for kind, name, body in requests:
            if kind == "pods":
                self.delete_pod(step, name)
            elif kind:
                self.lose(step, name.removeprefix("data-"))
            elif step.verb == "node.start":
                self.start(step, name, json.loads(body)["spec"]["replicas"])
            elif "replicas" in (spec := json.loads(body)["spec"]):
                self.scale(step, name, spec["replicas"])
        if step.verb == "node.empty":
            # The requests for the pod depend on whether it is stopped, so the review has only the PVCs'.
            name, _, ordinal = step.node.rpartition("-")
            self.delete_pod(step, step.node)
            self.start(step, name, int(ordinal) - self.shape.start + 1)

    def delete_pod(self, step: Step, pod: str) -> None:
        if self.shape.volume:
            self.lose(step, pod)
        if any(pod in self.pods(statefulset) for statefulset in self.shape.sets):
            self.begin(step, pod)

    def start(self, step: Step, name: str, replicas: int) -> None:
        """Scale up. The patch of a start is not sent if the StatefulSet has that many replicas."""
        if replicas > self.replicas[name]:
            self.scale(step, name, replicas)

    def scale(self, step: Step, name: str, replicas: int) -> None:
        before = self.pods(name)
        self.replicas[name] = replicas
        now = self.pods(name)
        went, came = [pod for pod in before if pod not in now], [pod for pod in now if pod not in before]
        if (scaler := self.shape.autoscaler) and replicas and not scaler[0] <= replicas <= scaler[1]:
            self.wrong.append(f"{step.title}: the autoscaler takes {replicas} back")
        if (named := step.args.stored().get("node")) and [pod for pod in (*went, *came) if pod != named]:
            self.wrong.append(f"{step.title}: ends {went} and starts {came}")
        for pod in went if self.shape.volume or deletes(self.shape) else ():
            self.lose(step, pod)
        for pod in came:
            self.begin(step, pod)

    def lose(self, step: Step, pod: str) -> None:
        """Record that a pod's data is lost."""
        self.data.discard(pod)
        if pod in self.members - self.joining and not self.refused:
            self.wrong.append(f"{step.title}: {pod} loses its data unasked")

    def begin(self, step: Step, pod: str) -> None:
        """Record that a pod is created."""
        if pod in self.joining and pod in self.data:
            self.wrong.append(f"{step.title}: {pod} starts with the data of a removed member")
        warned = self.refused or "an empty database" in step.call
        if pod in self.members - self.joining and pod not in self.data and not warned:
            self.wrong.append(f"{step.title}: {pod} votes without its data")
        if pod not in self.members:
            self.wrong.append(f"{step.title}: {pod} has no member")
        self.data.add(pod)


ASKED: tuple[tuple[str, Mapping[str, Any]], ...] = (
    ("stop-node", {}), ("start-node", {}), ("restart-node", {}), ("kill-node", {}), ("replace-member", {}),
    ("remove-member", {}), ("stop-all", {}), ("start-all", {}), ("rolling-restart", {}),
    ("upgrade", {"version": BUILT["3.6"]}), ("scale", {"voters": SIZE + 1}), ("scale", {"voters": SIZE - 1}),
    ("scale", {"voters": 1, "delete_data": True}),
)  # fmt: skip


def plans(provider: KubeProvider, state: ClusterState) -> Iterator[tuple[str, Plan | str]]:
    """Yield a description of each requested action, with its plan or refusal."""
    for name, options in ASKED:
        action = BY_ID[name]
        for row in state.rows if action.scope.value == "node" else (None,):
            what = " ".join((name, row.name if row else "", *map(str, options.values())))
            try:
                request = Request(state, provider, row, options, "p")
                yield what, reviewed(action.plan(request), with_reader(request), check_comeback)
            except EtcdtuiError as error:
                yield what, str(error)


def said(plan: Plan | str, state: ClusterState) -> str:
    """Return the reason for a refusal during planning or by a guard; empty if there is none."""
    if isinstance(plan, str):
        return plan
    refused = [verdict.reason for verdict in review(plan, state) if not verdict.ok]
    return "; ".join(reason for reason in refused if "voters healthy, quorum is" not in reason)


@pytest.mark.parametrize("stopped", [0, 1, SIZE])
@pytest.mark.slow
def test_no_plan_is_harmful_for_any_pair_of_deviations(
    offline: Any, stopped: int, request: pytest.FixtureRequest
) -> None:
    """Also checks that only the documented cases are refused. ``pytest --matrix`` runs all pairs."""
    wrong, count = [], None if request.config.getoption("--matrix") else 20
    for pair in [(), *((name,) for name in DEVIATIONS), *pairs()[:count]]:
        shape = shape_of(*pair)
        objects = Objects(shape, min(stopped, shape.sets["etcd"]))
        provider = offline(objects)
        snapshot = seen(provider, shape)
        last = shape.pods("etcd")[-1]
        for what, plan in plans(provider, snapshot):
            where, action = f"{'+'.join(pair) or 'plain'}, {stopped} stopped: {what}", what.split()[0]
            if isinstance(plan, Plan):
                wrong += [
                    f"{where}: {controller}" for controller in Controller(objects, snapshot, plan).wrong
                ]
            text, why = said(plan, snapshot), refusal(shape, action)
            tried = action in TRIED or what == f"stop-node {last}" or what == f"scale  {SIZE + 1}"
            if tried and not stopped and (why not in text if why else text):
                wrong.append(f"{where}: {text or 'planned'}, instead of: {why or 'planned'}")
    assert not wrong, "\n".join(wrong)


TRIED = ("restart-node", "kill-node", "stop-all", "rolling-restart", "upgrade")
