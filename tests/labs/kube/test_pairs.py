"""Runs every action on pairs of StatefulSet deviations under write load.

The invariants are: no acknowledged write is lost, a refused action changes nothing, a successful action
changes exactly the expected objects, and only documented cases are refused.

The default run covers a few pairs. ``pytest --matrix tests/labs/kube/test_pairs.py`` runs all of them and
takes about ten hours. Add ``--part 1/20`` to run a twentieth.
"""

import contextlib
import json
import random
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from etcdtui.errors import EtcdtuiError, UsageError
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.providers.kube.provider import KubeProvider
from tests.labs.kube.support import Console, console_on, setting_back
from tests.providers.kube.sets import SIZE, Shape, objects, pairs, refusal, shape_of
from tests.support.kube import Place, image
from tests.support.releases import BUILT
from tests.support.waiting import wait_until
from tests.support.writer import Writer

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(1200),
    pytest.mark.usefixtures("in_the_lab"),
]

OLDER, NEWER = BUILT["3.5"], BUILT["3.6"]
ORDINARY = 6
"""Number of pairs in the default run."""
PAIRS = [
    pytest.param(pair, id="+".join(pair), marks=pytest.mark.matrix if at >= ORDINARY else ())
    for at, pair in enumerate(pairs())
]


class World(NamedTuple):
    """The pods, PVCs and members as reported by kubectl and etcdctl."""

    pods: dict[str, str]
    pvcs: dict[str, str]
    members: dict[str, int]


@dataclass
class Case:
    """One cluster under test and the violations found so far."""

    place: Place
    shape: Shape
    console: Console
    wrong: list[str] = field(default_factory=list)

    def world(self) -> World:
        """Wait until no object is being deleted, then return the current state."""
        results: list[dict[str, Any]] = []

        def still() -> bool:
            results[:] = self.place.get("pods,pvc")["items"]
            return not any("deletionTimestamp" in finding["metadata"] for finding in results)

        wait_until(still, "nothing is being deleted", 90, 0.5)
        uids: dict[str, dict[str, str]] = {"Pod": {}, "PersistentVolumeClaim": {}}
        for finding in results:
            uids[finding["kind"]][finding["metadata"]["name"]] = finding["metadata"]["uid"]
        run = [
            finding["metadata"]["name"]
            for finding in results
            if ("Ready", "True")
            in ((c["type"], c["status"]) for c in finding["status"].get("conditions") or ())
        ]
        return World(uids["Pod"], uids["PersistentVolumeClaim"], self.members(*run[:1]))

    def members(self, pod: str = "") -> dict[str, int]:
        """Return the member IDs by name, or an empty dict if all pods are stopped."""
        if not pod:
            return {}
        words = ("etcdctl", "--command-timeout=30s", "member", "list", "-w", "json")
        parsed = json.loads(self.place.run("exec", pod, "-c", self.shape.container, "--", *words))
        return {member.get("name", ""): member["ID"] for member in parsed["members"]}

    def carry_out(self, action: str, node: str = "", **options: Any) -> Result | str:
        """Run an action, overriding guards if needed. Returns its result, or the refusal message."""
        try:
            plan = self.console.prepare(action, node, **options)
        except EtcdtuiError as error:
            return str(error)
        result = self.console.session.execute(plan)
        if result.outcome is Outcome.REFUSED and result.overridable:
            if self.shape.volume and action in ("restart-node", "kill-node", "stop-node"):
                return result.message
            result = self.console.session.execute(plan, override="test")
        return result.message if result.outcome is Outcome.REFUSED else result

    def do(self, action: str, node: str = "", **options: Any) -> bool:
        """Run an action and check the invariants. Returns whether it succeeded."""
        what, before, began = f"{action} {node}".strip(), self.world(), time.monotonic()
        result = self.carry_out(action, node, **options)
        output = result if isinstance(result, str) else result.message
        print(f"{what}: {time.monotonic() - began:.0f} s: {output}")
        if isinstance(result, str):
            why = refusal(self.shape, action)
            if not why or why not in result:
                self.wrong.append(f"{what}: refused: {result}")
            if (now := self.world()) != before:
                self.wrong.append(f"{what}: refused, but {before} became {now}")
            return False
        if result.outcome is not Outcome.DONE:
            if not (self.shape.set_back and "the replicas were set to" in result.message):
                self.wrong.append(f"{what}: {result.outcome}: {result.message}")
            if self.finish(what):
                return True
            self.settle()
            if (now := self.world()).members != before.members:
                self.wrong.append(f"{what}: undone, but {before.members} became {now.members}")
            return False
        if refusal(self.shape, action):
            self.wrong.append(f"{what}: done, although it must be refused: {refusal(self.shape, action)}")
        if self.shape.set_back:
            self.settle()
            if (now := self.world()).members.keys() != before.members.keys():
                self.wrong.append(f"{what}: {before.members} became {now.members}")
            return False
        self.judge(what, action, node, before, self.world())
        return True

    def finish(self, what: str) -> bool:
        """Undo any interrupted plan. Returns True if one could not be undone and was resumed instead."""
        session, completed = self.console.session, False
        for left in session.interrupted():
            try:
                plan = session.undo(left)
            except UsageError:
                plan, completed = session.changes.resume(left), True
            ended = session.execute(plan, override="test")
            if ended.outcome is not Outcome.DONE:
                self.wrong.append(f"{what}: {plan.title}: {ended.outcome}: {ended.message}")
        return completed

    def judge(self, what: str, action: str, node: str, before: World, now: World) -> None:
        """Compare the objects that an action changed with the expected changes."""
        renewed = {name for name, uid in now.pods.items() if before.pods.get(name, uid) != uid}
        came, went = now.pods.keys() - before.pods, before.pods.keys() - now.pods
        every = set(before.pods)
        joined = {n for n, uid in now.members.items() if before.members.get(n) != uid}
        left = before.members.keys() - now.members
        new_pvcs = {n for n, uid in now.pvcs.items() if before.pvcs.get(n) != uid}
        lost_pvcs = before.pvcs.keys() - now.pvcs
        changes = (renewed, came, went, joined, left, new_pvcs, lost_pvcs)
        none: set[str] = set()
        pvc = {f"data-{node}"} if not self.shape.volume else none
        last = {f"etcd-{self.shape.start + self.shape.sets['etcd']}"}
        its = {f"data-{name}" for name in last} if not self.shape.volume else none
        deleted = its if self.shape.retention.get("whenScaled") == "Delete" else none
        wanted = {
            "restart-node": ({node}, none, none, none, none, none, none),
            "kill-node": ({node}, none, none, none, none, none, none),
            "stop-node": (none, none, {node}, none, none, none, none),
            "start-node": (none, {node}, none, none, none, none, none),
            "replace-member": ({node}, none, none, {node}, none, pvc, none),
            "rolling-restart": (every, none, none, none, none, none, none),
            "upgrade": (every, none, none, none, none, none, none),
            "stop-all": (none, none, every, none, before.members.keys(), none, none),
            "grow": (none, last, none, last, none, its, none),
            "shrink": (none, none, last, none, last, none, deleted),
        }
        key = action if action != "scale" else "grow" if came else "shrink"
        if key in wanted and changes != wanted[key]:
            self.wrong.append(f"{what}: changed {changes} instead of {wanted[key]}")

    def settle(self, count: int = SIZE) -> None:
        """Wait until all members are healthy."""
        self.place.wait_ready(count)
        self.console.from_now()
        self.console.ready(count)

    def lose_data(self, pod: str) -> None:
        """Delete a pod and its PVC, and wait until etcd fails on the new empty volume."""
        if self.shape.volume:
            return
        self.place.run("delete", "pvc", f"data-{pod}", "--wait=false")
        self.place.delete_pods(pod)
        self.console.from_now()
        self.console.until(
            lambda shot: any(n.name == pod and "already been bootstrapped" in n.detail for n in shot.nodes),
            120,
        )


def stopped_and_started(case: Case, chance: random.Random) -> None:
    del chance
    last = case.shape.pods("etcd")[-1]
    if case.do("stop-node", last):
        case.do("start-node", last)


def all_stopped_and_started(case: Case, chance: random.Random) -> None:
    del chance
    before = case.world()
    if case.do("stop-all"):
        case.do("start-all")
        case.settle()
        now = case.world()
        if (now.members, now.pvcs) != (before.members, before.pvcs):
            case.wrong.append(f"stop-all, start-all: {before} became {now}")


def scaled_up_and_down(case: Case, chance: random.Random) -> None:
    del chance
    if case.do("scale", voters=SIZE + 1):
        case.settle(SIZE + 1)
        case.do("scale", voters=SIZE)


def replaced(case: Case, chance: random.Random) -> None:
    pod = chance.choice([pod for name in case.shape.sets for pod in case.shape.pods(name)])
    case.lose_data(pod)
    case.do("replace-member", pod)


def one_renewed(case: Case, chance: random.Random) -> None:
    pods = [pod for name in case.shape.sets for pod in case.shape.pods(name)]
    for action in ("restart-node", "kill-node"):
        case.do(action, chance.choice(pods))
        case.settle()


def all_renewed(case: Case, chance: random.Random) -> None:
    del chance
    case.do("rolling-restart")


def upgraded(case: Case, chance: random.Random) -> None:
    del chance
    if case.do("upgrade", version=NEWER):
        images = {
            c["image"]
            for pod in case.place.pods().values()
            for c in pod["spec"]["containers"]
            if c["name"] == case.shape.container
        }
        if images != {image(NEWER)}:
            case.wrong.append(f"upgrade: the pods run {images}")


UNITS = (stopped_and_started, all_stopped_and_started, scaled_up_and_down, replaced, one_renewed, upgraded)


@pytest.mark.parametrize("pair", PAIRS)
def test_every_action_on_two_deviations(place: Place, tmp_path: Path, pair: tuple[str, str]) -> None:
    shape, chance = shape_of(*pair), random.Random("+".join(pair))
    place.apply(objects(shape, place.name, image(OLDER)))
    place.wait_ready(SIZE)
    units = chance.sample(UNITS, len(UNITS))
    other = setting_back(place, SIZE) if shape.set_back else contextlib.nullcontext()
    with console_on(place, tmp_path, statefulset="etcd") as console, other:
        case = Case(place, shape, console)
        case.settle()
        provider = console.session.provider
        assert isinstance(provider, KubeProvider)

        with Writer(console.endpoints(), current=console.endpoints, reach=provider.dial, pause=0.1) as writer:
            for unit in units:
                print(f"-- {unit.__name__}")
                unit(case, chance)
                case.settle()
                writer.wait_for(1, 60)
            writer.stop()
            restored(case, writer, tmp_path / "saved")
        assert not case.wrong, "\n".join(case.wrong)


def restored(case: Case, writer: Writer, where: Path) -> None:
    """Save a snapshot, restore it, and check that no acknowledged write was lost."""
    urls = [row.endpoint for row in case.console.session.state().rows]
    tally = writer.verify(urls[:1])
    if not tally.acknowledged or tally.lost:
        case.wrong.append(f"writes: {tally}")
    case.console.do("snapshot-save", directory=str(where))
    (file,) = where.glob("*.db")
    case.do("restore", snapshot=str(file))
    case.settle()
    if (again := writer.verify(urls)).lost:
        case.wrong.append(f"writes after the restore: {again}")
