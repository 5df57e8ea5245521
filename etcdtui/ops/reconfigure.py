"""Changes files or settings on one node at a time: write, restart, verify, and roll back on failure.

Each node is a single step that can be repeated, so a plan never stops with a node half changed unless its
console exits. Content such as private keys is produced when the step runs and is never stored in the plan.
"""

from __future__ import annotations

import contextlib
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum

from etcdtui.errors import EtcdtuiError, NodeError, UsageError
from etcdtui.model.cluster import RunState, State
from etcdtui.model.settings.setting import Changes
from etcdtui.model.space import largest_database, time_for
from etcdtui.model.text import sanitize
from etcdtui.ops import nodes
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import EXECUTORS, Context, executor, report_progress, startable, stop
from etcdtui.ops.engine.plan import Args, Check, Step
from etcdtui.ops.engine.verifications import CheckResult, run_check
from etcdtui.ops.rolling import steps as rolling_steps
from etcdtui.providers.base import STOP_TIMEOUT, Credentialed
from etcdtui.providers.capabilities import managed
from etcdtui.providers.orchestrated import Orchestrated

VERB = "node.reconfigure"
CHECK_INTERVAL = 0.2
STARTUP_PERIOD = 2.0
"""Seconds that a process must keep running to count as started, if etcd's API cannot be asked."""

Producer = Callable[[str, Args, Context], Mapping[str, bytes]]
"""Returns the new files of a node by path."""
Verifier = Callable[[str, Args, Context], CheckResult]
"""Checks that a change is in effect on a node."""
_PRODUCERS: dict[str, Producer] = {}
_VERIFIERS: dict[str, Verifier] = {}


def producer(name: str) -> Callable[[Producer], Producer]:
    """Register a function for `NodeChange.producer`."""
    return lambda function: _PRODUCERS.setdefault(name, function)


def verifier(name: str) -> Callable[[Verifier], Verifier]:
    """Register a function for `NodeChange.verifier`."""
    return lambda function: _VERIFIERS.setdefault(name, function)


class Restart(StrEnum):
    """Whether and how nodes are restarted for a change."""

    NONE = "none"
    ROLLING = "rolling"
    """In the rolling order, with a healthy cluster before and after each node."""
    OFFLINE = "offline"
    """In the given order and without etcd's API. The process only has to keep running."""
    STOPPED = "stopped"
    """Earlier steps have stopped the node, and later steps start it."""


@dataclass(frozen=True, slots=True)
class NodeChange:
    """The change of one node. Without `paths` and `settings`, the node is only restarted."""

    node: str
    title: str
    paths: tuple[str, ...] = ()
    """The files that the producer may replace."""
    producer: str = ""
    verifier: str = ""
    args: Args = field(default_factory=dict)
    """Arguments of the producer and the verifier. They are stored, so they must be JSON and not secret."""
    timeout: float = 30.0
    """Seconds to wait for the verifier."""
    settings: Changes = field(default_factory=dict)
    settings_paths: tuple[str, ...] = ()
    """The paths from `ManagesNodes.preview_settings`."""


def change_steps(
    request: Request, changes: Sequence[NodeChange], restart: Restart, *, tag: str = ""
) -> tuple[Step, ...]:
    """Return the steps for all nodes. Raises an error that names the node if a file cannot be replaced.

    Args:
        tag: distinguishes the backups if a plan changes the same file several times.
    """
    for change in changes:
        if change.paths:
            managed(request.provider).check_files(change.node, change.paths)
    backup_id = request.plan_id + tag
    if restart is not Restart.ROLLING:
        return tuple(_step(request, change, restart, backup_id, (), {}) for change in changes)
    rolling = rolling_steps.plan_order(request.state)
    by_node = {change.node: change for change in changes}
    pairs = [(row, node) for row, node in rolling.pairs if node.name in by_node]
    if missing := sorted(by_node.keys() - {node.name for _, node in pairs}):
        raise UsageError(f"{sanitize(', '.join(missing))}: not a member of the cluster")
    steps = []
    for number, (row, node) in enumerate(pairs):
        # Unhealthy members that are restarted later do not have to be healthy yet.
        exclude = rolling.exclude | (rolling.broken & {later.member_id for later, _ in pairs[number:]})
        if row.state is State.LEADER and rolling.transferee is not None:
            steps.append(rolling_steps.move_step(row, rolling.transferee))
        others = Check("others-well", {"apart": sorted({*exclude, row.member_id or 0})})
        guards = (nodes.loss([(row, node)], "restarting"), others)
        health = {"member": row.member_id, "apart": sorted(exclude), "hold": rolling.stable_for}
        steps.append(_step(request, by_node[node.name], restart, backup_id, guards, health))
    return tuple(steps)


def _step(
    request: Request,
    change: NodeChange,
    restart: Restart,
    backup_id: str,
    guards: tuple[Check, ...],
    health: Args,
) -> Step:
    provider, name = request.provider, change.node
    before, after = [], []
    if restart in (Restart.ROLLING, Restart.OFFLINE):
        if not isinstance(provider, Orchestrated):
            before.append(startable(provider).describe_stop(name))
            after.append(startable(provider).describe_start(name))
        elif (node := request.state.node(name)) is not None:
            # This refuses pods that lose their data or their member when they are deleted.
            after.append(nodes.restart_step(provider, None, node, (), Check("settled")).call)
    paths = sanitize(", ".join((*change.settings_paths, *change.paths)), 1000)

    def call(verb: str) -> str:
        return "; ".join((*before, *([f"{verb} {paths}"] if paths else []), *after))

    args = {
        **health, "node": name, "restart": str(restart), "backup": backup_id,
        "paths": list(change.paths), "settings_paths": list(change.settings_paths),
    }  # fmt: skip
    title = f"restore the previous files of {sanitize(name)}"
    undo = Step(VERB, {**args, "undo": True}, title, call("restore"), guards, again=True)
    args |= {
        "settings": dict(change.settings), "producer": change.producer, "verifier": change.verifier,
        "args": dict(change.args), "timeout": change.timeout,
    }  # fmt: skip
    return Step(VERB, args, change.title, call("back up and replace"), guards, undo=undo, again=True)


@executor(VERB)
def _reconfigure(args: Args, context: Context) -> str:
    """Change one node, or with ``undo`` restore it. Args: see `_step`."""
    node = args["node"]
    if args.get("undo"):
        return _with_restart(args, context, lambda: _restore(args, context))
    for name, known in ((args["producer"], _PRODUCERS), (args["verifier"], _VERIFIERS)):
        if name and name not in known:
            raise UsageError(f"this version of etcdtui has no step {sanitize(name)!r}")
    files = _PRODUCERS[args["producer"]](node, args["args"], context) if args["producer"] else {}
    if unplanned := sorted(files.keys() - set(args["paths"])):
        raise NodeError(f"{node}: {sanitize(unplanned[0], 200)} is not in the plan", "make a new plan")
    try:
        result = _with_restart(args, context, lambda: _write(args, context, files))
        if args["verifier"]:
            verify = _VERIFIERS[args["verifier"]]
            proof = _wait_for(lambda: verify(node, args["args"], context), args["timeout"])
            result = f"{proof}; {result}" if result else proof
    except EtcdtuiError as error:
        report_progress(f"rolling back {node}: {error.message}")
        try:
            ending = f"rolled back: {_with_restart(args, context, lambda: _restore(args, context))}"
        except EtcdtuiError as second:
            ending = f"the rollback failed too: {second.message}"
        raise NodeError(f"{error.message}; {ending}") from error
    return result


def _write(args: Args, context: Context, files: Mapping[str, bytes]) -> list[str]:
    provider, node, results = context.provider, args["node"], []
    if files:
        results.append(managed(provider).replace_files(node, files, args["backup"]))
        _reload_credentials(context)
    if args["settings"]:
        apply = managed(provider).apply_settings
        results.append(apply(node, args["settings"], args["settings_paths"], args["backup"]))
    return results


def _restore(args: Args, context: Context) -> list[str]:
    provider, node, results = context.provider, args["node"], []
    if args["settings_paths"]:
        results.append(managed(provider).revert_settings(node, args["settings_paths"], args["backup"]))
    if args["paths"]:
        results.append(managed(provider).restore_files(node, args["paths"], args["backup"]))
        _reload_credentials(context)
    return results


def _reload_credentials(context: Context) -> None:
    """etcdtui may connect with the files that were replaced, and has cached them."""
    if isinstance(context.provider, Credentialed):
        with contextlib.suppress(EtcdtuiError):
            context.provider.renew_credentials()


def _with_restart(args: Args, context: Context, edit: Callable[[], list[str]]) -> str:
    """Run `edit`, restart the node if the step asks for it, and wait until the node is back."""
    provider, name, restart = context.provider, args["node"], Restart(args["restart"])
    if restart in (Restart.NONE, Restart.STOPPED):
        return "; ".join(edit())
    old_run, size = "", largest_database(context.state())
    if isinstance(provider, Orchestrated):
        results = edit()
        node = context.fresh().node(name)
        if node is None or node.run_state is RunState.STOPPED:
            startable(provider).start_node(name)
        else:
            old_run = node.run
            provider.restart_node(name)
    else:
        # Stop first: the kubelet would react to an edited manifest, and stopping saves a process's old flags.
        stop(startable(provider), name, STOP_TIMEOUT)
        results = edit()
        context.fresh()
        EXECUTORS["node.start"]({"node": name}, context)

    def is_back() -> CheckResult:
        state = context.fresh()
        if restart is Restart.ROLLING:
            return run_check(Check("settled", {**args, "run": old_run}), state)
        node = state.node(name)
        if node is None or (old_run and node.run == old_run):
            return CheckResult(False, f"{name} has not been restarted yet")
        result = run_check(Check("node-run-state", {"node": name, "states": [str(RunState.RUNNING)]}), state)
        # Without a quorum, etcd does not report to systemd or the kubelet that it is ready.
        is_up = result.done or (node.run_state.may_serve and bool(node.pid or node.run))
        has_failed = node.run_state is RunState.FAILED
        return replace(result, done=is_up, lost=has_failed, stable_for=STARTUP_PERIOD)

    timeout = nodes.RENEW_TIMEOUT if isinstance(provider, Orchestrated) else rolling_steps.SETTLE_TIMEOUT
    return "; ".join((*results, _wait_for(is_back, timeout + time_for(size))))


def _wait_for(check: Callable[[], CheckResult], timeout: float) -> str:
    """Return the text of a check once it passes. Raises NodeError if it fails for good or times out."""
    since = time.monotonic()
    deadline, outcome = since + timeout, (False, False)
    while True:
        try:
            result = check()
        except EtcdtuiError as error:
            result = CheckResult(False, error.message)
        now = time.monotonic()
        if (result.done, result.lost) != outcome:
            outcome, since = (result.done, result.lost), now
        is_stable = now - since >= result.stable_for
        if result.done and is_stable:
            return result.text
        if result.lost and is_stable:
            raise NodeError(result.text)
        if now >= deadline and not result.done:
            raise NodeError(f"after {timeout:g} s: {result.text}")
        report_progress(result.text)
        time.sleep(CHECK_INTERVAL)
