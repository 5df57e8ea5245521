"""Ties a stored plan to the files and members that its review has shown.

The steps of every release hold the resolved values, so they are read from there and not from the options.
"""

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.leftovers import STAGED
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.ops.arguments.backups import DeleteCachedSnapshot
from etcdtui.ops.arguments.certs import NewFiles, NewLeaf, ReplaceLocalFiles
from etcdtui.ops.arguments.cleanup import RemoveLeftovers
from etcdtui.ops.arguments.members import AddMember, PrepareNode
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.recovery import CheckSnapshot, RestoreNode, StageRestore
from etcdtui.ops.arguments.rolling import InstallVersion
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.action import Action
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.plan import Mode, Plan, Step, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.resume import InterruptedPlan, way_back
from etcdtui.ops.engine.safety.identity import removed_by
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.retirement import source_node
from etcdtui.ops.shared.copies.reviewed import old_data_steps
from etcdtui.ops.shared.recovery.restore_source import has_checksum
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_hosts

# -- the options of a new plan -----------------------------------------------------------------


def options_to_continue(action: Action, interrupted: InterruptedPlan, provider: Provider) -> dict[str, Any]:
    """Return the options that make a new plan choose the snapshot and the node of an interrupted one."""
    return {**interrupted.entry.plan.options, **action.pinned_options(interrupted.all_steps, provider)}


def same_snapshot(steps: Sequence[Step], _provider: Provider) -> dict[str, str]:
    """The downloaded or decrypted copy stays while its plan is unfinished. Its source may have changed."""
    options = {}
    if all_args(steps, DeleteCachedSnapshot):
        for check in all_args(steps, CheckSnapshot):
            if has_checksum(Path(_snapshot_file(check)), check):
                options["snapshot"] = _snapshot_file(check)
    return options


def same_survivor(steps: Sequence[Step], _provider: Provider) -> dict[str, str]:
    survivor = source_node(steps)
    return {"node": survivor} if survivor else {}


def same_host(steps: Sequence[Step], provider: Provider) -> dict[str, str]:
    prepared = all_args(steps, PrepareNode)
    return {"node": prepared[-1].node} if prepared and has_hosts(provider) else {}


def _snapshot_file(check: CheckSnapshot) -> str:
    return check.copy_of or check.path


def _new_leaves(steps: Sequence[Step]) -> Iterator[NewLeaf]:
    for edit in all_args(steps, Reconfigure):
        if "leaves" in edit.args:
            yield from NewFiles.read(edit.args).leaves
    for local in all_args(steps, ReplaceLocalFiles):
        if isinstance(local.args, NewFiles):
            yield from local.args.leaves


# -- the comparison of a new plan with the reviewed one ----------------------------------------


class Unreviewed(NamedTuple):
    """A file or target of a new plan that the earlier review has not covered."""

    problem: str
    is_file: bool = False

    def advice(self, otherwise: str) -> str:
        return f"put the reviewed file back, or {otherwise}" if self.is_file else otherwise


def _replaced_file(path: str) -> Unreviewed:
    return Unreviewed(f"{sanitize(path, 300)} is not the file that was reviewed", is_file=True)


def find_unreviewed(
    reviewed: Sequence[Step], new: Plan, state: ClusterState, provider: Provider
) -> Unreviewed | None:
    """Return the first input or target of a new plan that the reviewed steps do not have."""
    known = {checksum for _, checksum in _input_files(new.purpose, reviewed)}
    # Earlier releases stored no checksum for a tarball that was given without one.
    if known:
        for path, checksum in _input_files(new.purpose, new.steps):
            if checksum not in known:
                return _replaced_file(path)

    problem = next(_other_targets(reviewed, new.steps, state, provider), "")
    if not problem:
        return None
    return Unreviewed(sanitize(f"it would {problem}, which was not reviewed", 400))


def _input_files(purpose: Purpose, steps: Sequence[Step]) -> list[tuple[str, str]]:
    """Return the path and the checksum of each file that the operator has supplied."""
    files = [(install.source, install.sha256) for install in all_args(steps, InstallVersion)]
    files += [(leaf.source[0], leaf.fingerprint) for leaf in _new_leaves(steps) if leaf.source]
    # Other actions write their own snapshot.
    if Purpose.FROM_SNAPSHOT in purpose:
        files += [(_snapshot_file(check), check.sha256) for check in all_args(steps, CheckSnapshot)]
    return [(path, checksum) for path, checksum in files if checksum]


def _other_targets(
    reviewed: Sequence[Step], steps: Sequence[Step], state: ClusterState, provider: Provider
) -> Iterator[str]:
    added = {add.member for add in all_args(reviewed, AddMember)}
    leaving = removed_by(tuple(steps)) - removed_by(tuple(reviewed)) - added
    for member in state.members:
        if member.id in leaving:
            yield f"remove {member.label} (member {member.hex_id})"

    # Other providers create their nodes, and number them automatically.
    if has_hosts(provider):
        hosts = {step.node for step in reviewed}
        for prepare in all_args(steps, PrepareNode):
            if prepare.node not in hosts:
                yield f"add a member on {prepare.node}"

    selected = _leftovers(reviewed)
    for holder, path in _leftovers(steps):
        if (holder, path) not in selected:
            yield f"delete {path}"


def _leftovers(steps: Sequence[Step]) -> list[tuple[str, str]]:
    removals = all_args(steps, RemoveLeftovers)
    return [(removal.holder, leftover.path) for removal in removals for leftover in removal.selected]


# -- the stored steps --------------------------------------------------------------------------


def check_snapshot_unchanged(facts: Facts) -> Answers:
    """Refuse to resume a restore whose steps would read a file that is no longer the reviewed one."""
    interrupted = facts.interrupted
    if interrupted is None or facts.plan.mode is not Mode.RESUMED:
        return

    for check in all_args(interrupted.all_steps, CheckSnapshot):
        # The step that checks a file without a checksum writes the copy that the nodes get.
        is_copied = Path(check.path).exists()
        path = Path(check.path if is_copied else _snapshot_file(check))
        if has_checksum(path, check) or not _may_read_snapshot(facts):
            continue

        replaced = _replaced_file(str(path))
        problem = replaced.problem if path.exists() else f"{sanitize(str(path), 300)} no longer exists"
        hint, command = way_back(interrupted, facts.state)
        yield Refusal(problem, hint=replaced.advice(hint), command=command)


def _may_read_snapshot(facts: Facts) -> bool:
    """A node reads the file unless it has its staged data, or has moved that data into place."""
    restores = all_args(facts.steps, RestoreNode)
    if all_args(facts.steps, StageRestore) or not all(restore.staged for restore in restores):
        return True

    part = facts.provider.leftovers
    survey = attempt(part.find) if part is not None else Unknown("the staged data cannot be listed")
    if isinstance(survey, Unknown):
        return True

    staged = {leftover.node for leftover in survey.leftovers if leftover.kind is STAGED}
    unstaged = {restore.node for restore in restores} - staged

    copies, unread = split(facts.reader(CopyReader).read(unstaged))
    has_old_data = any(archive.node in unstaged for archive in old_data_steps(facts.steps))
    return has_old_data or bool(unread) or any(copy.data.empty for copy in copies.values())
