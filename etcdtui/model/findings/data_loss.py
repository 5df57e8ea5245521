"""Reports lost data of a cluster or a member."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, EndpointRow, EndpointStatus
from etcdtui.model.copies import (
    Comparison,
    Proof,
    describe_going_back,
    describe_writes,
    fetch_commands,
    going_back_commands,
)
from etcdtui.model.findings.base import critical, observing, run, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Manual, Remedy
from etcdtui.model.observed.facts import DAY
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import as_sentence, duration, name_list, sanitize
from etcdtui.model.waivers import WAIVE_ABSENT_MEMBERS, WAIVE_OUTAGE
from etcdtui.suggestions import Command


@observing
def data_loss(state: ClusterState) -> Iterator[Finding]:
    if (loss := state.data_loss) is None:
        return
    if not loss.keeper:
        manual = (
            "mount the old disks again, or restore a snapshot",
            run(
                "if the cluster was emptied on purpose, confirm that with",
                Command(
                    "snapshot save" if state.answers else "start-all",
                    flags=("--accept-data-loss",),
                    options=(),
                ),
            ),
        )
        yield critical(Code.ALL_COPIES_LOST, loss.sentence(), Remedy("restore", override=True), manual=manual)
        return
    name = sanitize(loss.keeper, 60)
    yield critical(
        Code.ONE_COPY_LEFT,
        loss.sentence(),
        Remedy("recover-quorum", options=(("node", loss.keeper),), override=True),
        about=[loss.keeper],
        cause="The other members lost their data and elected a leader without it.",
        note=f"Do not start, restart or replace {name}.",
        manual=f"stop all members, back up the data directory of {name}, and start it once with "
        "--force-new-cluster. Then add the others as new members with empty data directories",
    )


@observing
def lost_data(state: ClusterState, row: EndpointRow, problem: str, hint: str, has_files: bool) -> Finding:
    """Report a stopped member whose data is gone or older than before."""
    serves = quorum_status(state).has_quorum
    report, remedy = (warning, "replace-member") if serves else (critical, "")
    if len(state.nodes) == 1 and has_files:
        remedy = "salvage"
        hint = "no other member has a copy: salvage the data, or restore a backup"
    remedies = [Remedy(remedy, row.key)] if remedy else []
    finding = report(Code.MEMBER_DATA_LOST, problem, *remedies, row=row, note=as_sentence(hint))
    return finding if remedies else replace(finding, waits_for="quorum")


@observing
def unread_volume(state: ClusterState, row: EndpointRow) -> Iterator[Finding]:
    """Warn about a pod that missed the founding of the cluster, because its volume may be older."""
    is_down = row.node is not None and row.node.run_state.has_ended and row.activity is None
    is_absent = row.member is not None and row.member.never_joined and state.leader_id is not None
    if is_down and is_absent and state.data_loss is None:
        yield warning(
            Code.VOLUME_NEVER_JOINED,
            f"{sanitize(row.name, 60)} has never joined this cluster: its volume may have the only copy of "
            "earlier data",
            row=row,
            cause="If the other pods lost their volumes, they have founded an empty cluster.",
            manual=run(
                "if keys are missing, compare the volumes and keep the best one with",
                Command("stop-all", flags=(WAIVE_OUTAGE,), options=()),
                Command("recover-quorum", flags=(WAIVE_ABSENT_MEMBERS,), options=()),
            ),
        )


@observing
def restored_data(leader: EndpointStatus, revision: int, raft_index: int, ago: float) -> Iterator[Finding]:
    """Report a leader whose revision is lower than the cluster's was `ago` seconds before.

    A restore or a loss also lowers the raft index, unlike a new leader that has not applied everything.
    """
    if leader.revision < revision and leader.raft_index < raft_index and ago < DAY:
        before = f"{duration(ago)} ago" if ago >= 0 else "before"
        text = f"the revision fell from {revision} ({before}) to {leader.revision}"
        yield warning(Code.REVISION_WENT_BACK, text)


@observing
def newer_data(
    copies: Mapping[str, Comparison], path: str, *, is_archived: bool, is_emptied: bool, is_remote: bool
) -> Iterator[Finding]:
    """Report copies with writes that the serving cluster lacks.

    Args:
        copies: by node, newest first.
        path: the directory of the newest.
        is_emptied: whether etcd has started without data after these archives were made.
    """
    newest, comparison = next(iter(copies.items()))
    if isinstance(comparison.copy, Proof):
        return
    place = f"{'in the archives of' if is_archived else 'on'} {name_list(copies)}"
    losses = describe_writes([newest], comparison.copy, "that the cluster lacks")
    text = f"newer data is {place}: {losses}{describe_going_back(comparison.kept, newest)}"
    give_up = "accept the data loss in the refused action's review (in a shell: --accept-data-loss)"

    manual: Manual
    if is_emptied or (comparison.can_go_back and not is_archived):
        take_over = Command("take-over", flags=(WAIVE_OUTAGE,), options=())
        keep = (take_over,) if is_archived else going_back_commands(newest)
        manual = (
            run("first save the cluster's current data with", Command("snapshot save")),
            run("to go back to the newer data, run", *keep),
            f"to give it up instead, {give_up}",
        )
    else:
        last_step = "take over the operation" if is_archived else f"replace {name_list(copies)}"
        copy = f", and copy {newest}:{path} to a directory DIR on this machine" if is_remote else ""
        manual = (
            f"keep the serving cluster{copy}",
            run("fetch the keys that you need with", *fetch_commands("DIR" if is_remote else path)),
            f"then {last_step}, and {give_up}",
        )
    yield critical(Code.NEWER_DATA_ELSEWHERE, text, manual=manual)
