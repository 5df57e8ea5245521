"""The steps of restores and recoveries that only a StatefulSet has."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from etcdtui.errors import ProviderError
from etcdtui.model.cluster import Node
from etcdtui.model.notes import StepResult, warning
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.recovery import ArchiveFormerNode, DryRunRestore, NodesRunning, NodesStopped
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Check, Step
from etcdtui.ops.nodes import start_stop as nodes
from etcdtui.providers.base import Provider
from etcdtui.providers.operation import Operation
from etcdtui.providers.orchestrated import orchestrated


def dry_run_steps(provider: Provider) -> tuple[Step, ...]:
    """Return a dry run step if the provider supports one. Raises ProviderError if it cannot restore."""
    if provider.orchestration is None:
        return ()
    return (
        Step.of(DryRunRestore(), "dry run of the restore", provider.orchestration.volumes.plan_dry_run()),
    )


@executor(DryRunRestore)
def _dry_run(_args: DryRunRestore, context: Context) -> Operation:
    return orchestrated(context.provider).volumes.plan_dry_run()


def stop_step(provider: Provider, pods: Sequence[Node]) -> Step:
    """Return the step that stops all pods, including failed ones, which would otherwise be restarted."""
    undo = _start_all(provider, [pod for pod in pods if not (pod.run_state.has_ended or pod.unreachable)])
    return nodes.stop_all_step(provider, NodesStopped(), undo)


def start_step(provider: Provider, pods: Sequence[Node]) -> Step:
    """Return the step that starts all pods; undoing it stops them."""
    undo = nodes.stop_all_step(provider, NodesStopped(), None)
    return replace(_start_all(provider, pods), undo=undo)


def _start_all(provider: Provider, awaited: Sequence[Node]) -> Step:
    running = Check.of(NodesRunning(tuple(pod.name for pod in awaited)))
    return replace(nodes.start_all_step(provider), verify=running)


def archive_former_steps(provider: Provider, archive_id: str) -> Iterator[Step]:
    """Yield a step for each volume without a pod, on which scaling up would start the old cluster."""
    if provider.orchestration is not None:
        for node in provider.orchestration.volumes.former_nodes():
            title = f"archive the data of the former pod {sanitize(node)}"
            yield Step.of(
                ArchiveFormerNode(node, archive_id),
                title,
                provider.orchestration.volumes.plan_archive_former(node, archive_id),
            )


@executor(ArchiveFormerNode)
def _archive_former(args: ArchiveFormerNode, context: Context) -> StepResult:
    """Archive the data. The new cluster serves by now, so a failure is only a warning."""
    try:
        return orchestrated(context.provider).volumes.plan_archive_former(args.node, args.shelf).run()
    except ProviderError as error:
        text = f"{sanitize(args.node)} may still have its old data"
        advice = "delete its PVC before you raise the replicas, or the old cluster can start again"
        return StepResult(text, (warning(f"{text} ({sanitize(error.message, 200)}): {advice}"),))
