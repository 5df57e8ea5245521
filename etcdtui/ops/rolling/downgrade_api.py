"""Steps that enable and cancel a downgrade in etcd 3.6 and newer."""

from __future__ import annotations

from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.model.upgrade import downgrade_target
from etcdtui.model.versions import Version, minor_version
from etcdtui.ops.engine.plan import Check, Step
from etcdtui.ops.rolling.steps import RollingPlan

READY_TIMEOUT = 30.0
"""Timeout in seconds for all members to migrate their data to the older format. etcd checks every 4 s."""


def enable_steps(target: Version) -> tuple[Step, ...]:
    """Return the steps that validate and enable a downgrade. etcd finishes the downgrade automatically."""
    version = str(target.minor)
    return (
        Step(
            verb="downgrade.validate",
            args={"version": version},
            title=f"check that etcd allows a downgrade to {version}",
            call=f"Maintenance.Downgrade(VALIDATE, {version})",
        ),
        Step(
            verb="downgrade.enable",
            args={"version": version},
            title=f"enable the downgrade to {version}",
            call=f"Maintenance.Downgrade(ENABLE, {version})",
            verify=Check("downgrade-ready", {"version": version, "enabled": True}),
            verify_timeout=READY_TIMEOUT,
            undo=_cancel_step(version, []),
        ),
    )


def stale_downgrade(snapshot: ClusterState, target: Version) -> str:
    """Return the version of an enabled downgrade that differs from `target`, or an empty string.

    Such a downgrade would pin the cluster version, regardless of the version that the members run.
    """
    enabled = downgrade_target(snapshot)
    return "" if minor_version(enabled) == target.minor else enabled


def cancel_steps(snapshot: ClusterState, target: Version, rolling: RollingPlan) -> tuple[Step, ...]:
    """Return the step that cancels an interrupted downgrade to a different version, if there is one."""
    enabled = stale_downgrade(snapshot, target)
    return (_cancel_step(enabled, sorted(rolling.exclude | rolling.broken)),) if enabled else ()


def cancel_sentences(snapshot: ClusterState, target: Version) -> tuple[str, ...]:
    """Return the review text for `cancel_steps`."""
    if not (enabled := stale_downgrade(snapshot, target)):
        return ()
    return (f"a downgrade to {sanitize(enabled)} is still enabled: it will be cancelled first",)


def _cancel_step(version: str, exclude: list[int]) -> Step:
    version = str(minor_version(version)) or version
    return Step(
        verb="downgrade.cancel",
        args={},
        title=f"cancel the downgrade to {sanitize(version)}",
        call="Maintenance.Downgrade(CANCEL)",
        verify=Check("downgrade-ready", {"version": version, "enabled": False, "apart": exclude}),
    )
