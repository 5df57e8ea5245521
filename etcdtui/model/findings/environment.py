"""Checks of etcdtui's own environment: permissions, restore tools and alert targets."""

from etcdtui.model.findings.base import critical, observing, ok, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding


def permission(action: str, purpose: str, is_granted: bool, is_essential: bool) -> Finding:
    if is_granted:
        return ok("rights", f"may {action}")
    report = critical if is_essential else warning
    return report(Code.PERMISSION_MISSING, f"may not {action}: needed to {purpose}")


def restorable(obstacle: str = "") -> Finding:
    if obstacle:
        return warning(Code.RESTORE_UNAVAILABLE, obstacle)
    return ok("restore", "snapshots can probably be restored")


def unmanaged_nodes(reason: str, hint: str) -> Finding:
    return ok("nodes", f"{reason}; {hint}")


@observing
def failed_alert(failure: str) -> Finding:
    return warning(Code.ALERT_NOT_DELIVERED, f"an alert was not delivered: {failure}")
