"""Decides which obstacles to a node's return a plan removes itself, so that they must not refuse it."""

import re
from collections.abc import Collection

from etcdtui.model.settings.setting import Changes
from etcdtui.model.settings.versions import is_version_specific
from etcdtui.model.state.comeback import Obstacle
from etcdtui.model.state.host_comeback import BINARY
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.recovery import ArchiveData, CopyData, ForceNewCluster, RestoreNode
from etcdtui.ops.arguments.rolling import VersionChange
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.plan import Plan, all_args
from etcdtui.ops.engine.preconditions import Facts

_UNKNOWN_FLAG = re.compile(r"flag provided but not defined: -+(\S+)")


def is_repaired(obstacle: Obstacle, node: str, facts: Facts) -> bool:
    plan = facts.plan
    if plan.removes_cluster:
        return True
    if obstacle.ends_with_data:
        steps = [step for step in plan.steps if step.node == node]
        is_source = any(isinstance(step.args, (CopyData, ForceNewCluster)) for step in steps)
        return not is_source and any(isinstance(step.args, (ArchiveData, RestoreNode)) for step in steps)
    if obstacle.terms is None:
        return False
    changed = chosen_settings(facts) or ()
    return gets_other_files(facts) or is_changed(obstacle.terms, changed, changes_version(plan))


def gets_other_files(facts: Facts) -> bool:
    """The present files prove nothing about a node that gets other certificates, data or addresses."""
    plan = facts.plan
    edits = [edit for edit in all_args(facts.steps, Reconfigure) if edit.restarts]
    if any(edit.undo or edit.restart is not Restart.ROLLING for edit in edits):
        return True
    return plan.pursues(Purpose.OTHER_FILES) or plan.has(Trait.REPLACES_DATA | Trait.CHANGES_MEMBERS)


def chosen_settings(facts: Facts) -> Changes | None:
    """Return the settings that get new values before the restarts. They are the same for all nodes."""
    edits = [edit for edit in all_args(facts.steps, Reconfigure) if edit.restarts]
    return edits[0].settings if edits and facts.plan.pursues(Purpose.CHOSEN_SETTINGS) else None


def changes_version(plan: Plan) -> bool:
    return any(isinstance(step.args, VersionChange) for step in plan.steps)


def is_changed(terms: str, changed: Collection[str], has_other_version: bool) -> bool:
    """Return whether a problem ends with new values of these settings, or with another version."""
    if any(re.search(rf"(?<!\w){re.escape(key)}(?![\w-])", terms) for key in changed):
        return True
    # The flags were parsed by the current binary, but the next one may know more.
    flag = _UNKNOWN_FLAG.search(terms)
    return has_other_version and (terms == BINARY or (flag is not None and is_version_specific(flag[1])))
