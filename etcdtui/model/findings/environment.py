"""Checks of etcdtui's own environment: permissions, restore tools and alert targets."""

from __future__ import annotations

from etcdtui.model.findings.base import critical, ok, warning
from etcdtui.model.health import Finding


def permission(action: str, purpose: str, is_granted: bool, is_essential: bool) -> Finding:
    if is_granted:
        return ok("rights", f"may {action}")
    return (critical if is_essential else warning)("rights", f"may not {action}: needed to {purpose}")


def restorable(obstacle: str = "") -> Finding:
    return warning("restore", obstacle) if obstacle else ok("restore", "snapshots can probably be restored")


def unmanaged_nodes(reason: str, hint: str) -> Finding:
    return ok("nodes", f"{reason}; {hint}")


def failed_alert(failure: str) -> Finding:
    return warning("alerts", f"an alert was not delivered: {failure}")
