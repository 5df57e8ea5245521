"""The steps of restores and recoveries that only a StatefulSet has."""

from collections.abc import Iterator, Sequence
from functools import partial

from msgspec import structs

from etcdtui.errors import ProviderError
from etcdtui.model.notes import StepResult, Topic, warning
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.recovery import (
    ArchiveFormerNode,
    DryRunRestore,
    StageBesidePods,
    StageRestore,
    UnstageBesidePods,
)
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.nodes.steps import Pair
from etcdtui.providers.base import Provider
from etcdtui.providers.offline.archive import Restore
from etcdtui.providers.operation import Operation, together
from etcdtui.providers.orchestrated import orchestrated


@executor(DryRunRestore)
def _dry_run(_args: DryRunRestore, context: Context) -> Operation:
    return orchestrated(context.provider).volumes.plan_dry_run()


def early_staging_steps(pairs: Sequence[Pair], stage: StageRestore) -> tuple[Step, ...]:
    """Return the step that takes the slow part of a restore out of the outage, if all pods serve."""
    if not all(row and row.reading.answered and not pod.unreachable for row, pod in pairs):
        return ()

    names = name_list(stage.initial_cluster)
    undo = Step.of(
        UnstageBesidePods(tuple(stage.initial_cluster)),
        f"delete the data that was prepared beside {names}",
        "in a helper pod on each volume: delete the temporary directory",
    )
    step = Step.of(
        StageBesidePods(**structs.asdict(stage)),
        f"prepare the restored data beside {names}, before the stop",
        "start the helper pods beside the pods, where that is possible, and restore the snapshot into a "
        "temporary directory on each volume",
        undo=undo,
    )
    return (step,)


@executor(StageBesidePods)
def _stage_beside(args: StageBesidePods, context: Context) -> Operation:
    volumes = orchestrated(context.provider).volumes
    restore = Restore(args.snapshot, args.initial_cluster, args.token, args.bump)
    stagings = (partial(volumes.stage_beside, node, restore) for node in args.initial_cluster)
    return together([Operation("", staging) for staging in stagings])


@executor(UnstageBesidePods)
def _unstage_beside(args: UnstageBesidePods, context: Context) -> StepResult:
    volumes = orchestrated(context.provider).volumes
    try:
        return together([Operation("", partial(volumes.unstage_beside, node)) for node in args.nodes]).run()
    except ProviderError as error:
        # The files only take space.
        text = "the prepared data may be left"
        return StepResult(text, (warning(f"{text}: {sanitize(error.message, 200)}"),))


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
    """Archive the data. The new cluster serves by now, so a failure only leaves the plan incomplete."""
    try:
        return orchestrated(context.provider).volumes.plan_archive_former(args.node, args.archive_id).run()
    except ProviderError as error:
        text = f"{sanitize(args.node)} may still have its old data"
        advice = "delete its PVC before you raise the replicas, or the old cluster can start again"
        note = warning(f"{text} ({sanitize(error.message, 200)}): {advice}", topic=Topic.INCOMPLETE)
        return StepResult(text, (note,))
