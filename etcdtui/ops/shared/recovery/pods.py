"""The steps of restores and recoveries that only a StatefulSet has."""

from __future__ import annotations

from collections.abc import Iterator

from etcdtui.errors import ProviderError
from etcdtui.model.notes import StepResult, warning
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.recovery import ArchiveFormerNode, DryRunRestore
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.providers.base import Provider
from etcdtui.providers.operation import Operation
from etcdtui.providers.orchestrated import orchestrated


@executor(DryRunRestore)
def _dry_run(_args: DryRunRestore, context: Context) -> Operation:
    return orchestrated(context.provider).volumes.plan_dry_run()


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
