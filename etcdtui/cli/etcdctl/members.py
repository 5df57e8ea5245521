"""The `member`, `alarm` and `ctl` commands. Changes run as etcdtui actions, so their preconditions apply."""

import argparse
import contextlib
import sys
import time
import uuid
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from etcdtui.cli import session as cli_session
from etcdtui.cli.etcdctl import cluster, endpoints, keys, refusals
from etcdtui.cli.etcdctl.consent import consent_of, error_of
from etcdtui.cli.etcdctl.go_text import go_duration_text, quoted, truth
from etcdtui.cli.etcdctl.lines import BAD_ARGUMENTS, ERROR, LineError, expect, pick
from etcdtui.cli.etcdctl.output import Texts, form_of, header, number, plain, show, write
from etcdtui.cli.target import read_config
from etcdtui.debug_log import suppress
from etcdtui.errors import AlreadyDone
from etcdtui.exit_codes import REFUSED
from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.state import membership
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.members.remove import plan_membership_only
from etcdtui.ops.actions.members.steps import max_learners
from etcdtui.ops.arguments.maintenance import CanDefragment
from etcdtui.ops.arguments.members import EtcdAllows
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Outcome, Plan
from etcdtui.runtime.session import Session


@contextlib.contextmanager
def _opened(args: argparse.Namespace) -> Iterator[tuple[Session, ClusterState]]:
    """Open a session that can change the cluster. Raises LineError if the profile is read-only."""
    form_of(args)
    config = read_config(args)
    cluster.select(args, config)
    with cli_session.opened(args, config, read_only=False) as session:
        if session.read_only:
            raise LineError(f"{session.profile} is read-only", REFUSED)
        yield session, session.settled()


def _execute(args: argparse.Namespace, session: Session, plan: Plan) -> None:
    """Run a plan without asking for confirmation, like etcdctl. Raises LineError if it fails."""
    expected: frozenset[str] = frozenset()
    if plan.performs("defrag-member") and len(session.state().voters) == 1:
        # A single member is unavailable during its defragmentation. etcdctl users expect that.
        expected = frozenset({CanDefragment.name})

    result = session.execute(plan, consent=replace(consent_of(args), waived=expected))
    for waiver in result.waived:
        if waiver.check not in expected:
            print(waiver.sentence(), file=sys.stderr)
    if result.outcome is not Outcome.DONE:
        raise error_of(result)


def _act(
    args: argparse.Namespace,
    session: Session,
    action: str,
    row: EndpointRow | None = None,
    options: Mapping[str, Any] | None = None,
) -> None:
    """Run an action. Having nothing to do counts as success."""
    with suppress(AlreadyDone):
        _execute(args, session, session.prepare(action, row, options))


def _member_id(words: Sequence[str]) -> int:
    expect(words, 1, "member ID is not provided")
    return keys.integer(words[0], 16, "bad member ID arg ({}), expecting ID in Hex", BAD_ARGUMENTS)


def _row(state: ClusterState, member: int, missing: str = membership.NOT_FOUND) -> EndpointRow:
    if not state.members_known:
        # A script would conclude from "member not found" that the member is removed.
        raise LineError(f"the member list is not known: {state.members_error or 'no answer'}", ERROR)
    for row in state.rows:
        if row.member_id == member:
            return row
    raise LineError(missing, ERROR)


@contextlib.contextmanager
def _changing(args: argparse.Namespace, change: EtcdAllows) -> Iterator[tuple[Session, ClusterState]]:
    """Like `_opened`, for a change of an existing member."""
    with (
        _opened(args) as (session, state),
        refusals.of_member_change(session, partial(refusals.predicted, change)),
    ):
        yield session, state


# -- member --------------------------------------------------------------------------------


def member(args: argparse.Namespace) -> int:
    run, words = pick(_MEMBER, "member", args.words)
    run(args, words)
    return 0


def _list(args: argparse.Namespace, _words: list[str]) -> None:
    with cluster.opened(args) as opened:
        answer = opened.ask("MemberList", linearizable=not keys.is_serializable(args.consistency))
    cells = [
        [f"{m.ID:x}", "started" if m.name else "unstarted", m.name, ",".join(m.peerURLs),
         ",".join(m.clientURLs), truth(m.isLearner)]
        for m in answer.members
    ]  # fmt: skip
    titles = ("ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner")

    def lines() -> Texts:
        yield from header(answer, args)
        for m in answer.members:
            yield f'"ID" : {number(m.ID, args)}'
            yield f'"Name" : {quoted(m.name)}'
            yield from (f'"PeerURL" : {quoted(url)}' for url in m.peerURLs)
            yield from (f'"ClientURL" : {quoted(url)}' for url in m.clientURLs)
            yield f'"IsLearner" : {truth(m.isLearner)}'
            yield ""

    value = (lambda: _hex_members(answer)) if args.hex and form_of(args) == "json" else None
    show(args, answer, lambda: map(", ".join, cells), lines, lambda: (titles, cells), value)


def _hex_members(answer: Any) -> dict[str, Any]:
    head = answer.header
    members = [
        {
            "ID": f"{m.ID:x}",
            "name": m.name,
            "peerURLs": list(m.peerURLs),
            "clientURLs": list(m.clientURLs) or None,
        }
        for m in answer.members
    ]
    ids = {"cluster_id": f"{head.cluster_id:x}", "member_id": f"{head.member_id:x}"}
    return {"header": {**ids, "raft_term": head.raft_term}, **({"members": members} if members else {})}


def _add(args: argparse.Namespace, words: list[str]) -> None:
    if not words:
        raise LineError("member name not provided")
    if len(words) > 1:
        urls = "".join(f", did you mean --peer-urls={w}" for w in words if w.lower().startswith("http"))
        raise LineError(f"too many arguments{urls}")
    if not args.peer_urls:
        raise LineError("member peer urls not provided")
    name = words[0]
    options = {"peer_urls": args.peer_urls, "name": name, "voter": not args.learner}
    urls = args.peer_urls.split(",")
    with (
        _opened(args) as (session, _),
        refusals.of_member_change(session, partial(_error_of_add, session, urls, bool(args.learner))),
    ):
        _act(args, session, "add-member", None, options)
    response = _member_list(args)
    new = next(entry for entry in response.members if set(entry.peerURLs) & set(urls))

    def simple() -> Texts:
        kind = " as learner " if new.isLearner else " "
        yield f"Member {new.ID:16x} added{kind}to cluster {response.header.cluster_id:16x}"
        initial = (
            f"{name if m.ID == new.ID else m.name}={url}" for m in response.members for url in m.peerURLs
        )
        yield from ("", f'ETCD_NAME="{name}"', f'ETCD_INITIAL_CLUSTER="{",".join(initial)}"')
        yield f'ETCD_INITIAL_ADVERTISE_PEER_URLS="{args.peer_urls}"'
        yield 'ETCD_INITIAL_CLUSTER_STATE="existing"'

    value = {"header": plain(response.header), "member": plain(new)}
    show(args, response, simple, value=lambda: value | {"members": plain(response)["members"]})


def _error_of_add(session: Session, urls: Sequence[str], is_learner: bool, state: ClusterState) -> str:
    """Return etcd's error for a new member. The first two apply however many members are connected."""
    if membership.member_by_urls(state.members, urls):
        return membership.PEER_URL_EXISTS

    if is_learner:
        is_fixed = minor_version(membership.leader_version(state)) < (3, 6)
        limit = 1 if is_fixed else max_learners(Request(state, session.provider, None, {}, ""))
        if limit is not None and sum(m.is_learner for m in state.members) >= limit:
            return membership.TOO_MANY_LEARNERS
    change = EtcdAllows(None, tuple(urls), change="add", learner=is_learner, max_learners=None)
    return refusals.predicted(change, state)


def _remove(args: argparse.Namespace, words: list[str]) -> None:
    member_id = _member_id(words)
    with _changing(args, EtcdAllows(member_id, (), change="remove")) as (session, state):
        row = _row(state, member_id)
        request = Request(state, session.provider, row, {}, uuid.uuid4().hex[:12])
        _execute(args, session, plan_membership_only(request))
    _report(args, member_id, "removed from")


def _update(args: argparse.Namespace, words: list[str]) -> None:
    member_id = _member_id(words)
    if not args.peer_urls:
        raise LineError("member peer urls not provided")
    change = EtcdAllows(member_id, tuple(args.peer_urls.split(",")), change="update")
    with _changing(args, change) as (session, state):
        _act(args, session, "update-peer-urls", _row(state, member_id), {"peer_urls": args.peer_urls})
    _report(args, member_id, "updated in")


def _promote(args: argparse.Namespace, words: list[str]) -> None:
    member_id = _member_id(words)
    with _changing(args, EtcdAllows(member_id, (), change="promote")) as (session, state):
        row = _row(state, member_id)
        if row.member is not None and not row.member.is_learner:
            raise LineError(membership.NOT_A_LEARNER, ERROR)
        _act(args, session, "promote", row)
    _report(args, member_id, "promoted in")


def _report(args: argparse.Namespace, member_id: int, verb: str) -> None:
    response = _member_list(args)
    show(args, response, lambda: [f"Member {member_id:16x} {verb} cluster {response.header.cluster_id:16x}"])


def _member_list(args: argparse.Namespace) -> Any:
    with cluster.opened(args) as opened:
        return opened.ask("MemberList", linearizable=True)


_MEMBER: dict[str, Callable[[argparse.Namespace, list[str]], None]] = {
    "list": _list,
    "add": _add,
    "remove": _remove,
    "update": _update,
    "promote": _promote,
}

# -- alarm ---------------------------------------------------------------------------------


def alarm(args: argparse.Namespace) -> int:
    verb = args.words[0] if len(args.words) == 1 else ""
    if verb not in ("list", "disarm"):
        raise LineError("alarm command needs list or disarm")
    with cluster.opened(args) as opened:
        response = opened.ask("Alarm")
    if verb == "disarm" and response.alarms:
        with _opened(args) as (session, _), refusals.of_maintenance(session):
            _act(args, session, "disarm-alarm")

    def simple() -> Texts:
        for entry in response.alarms:
            yield f"memberID:{entry.memberID} alarm:{endpoints.ALARMS.get(entry.alarm)} "

    def lines() -> Texts:
        yield from header(response, args)
        for entry in response.alarms:
            yield f'"MemberID" : {number(entry.memberID, args)}'
            yield f'"AlarmType" : {endpoints.ALARMS.get(entry.alarm, "NONE")}'
            yield ""

    show(args, response, simple, lines)
    return 0


# -- commands that have a different meaning in etcdtui -------------------------------------


def ctl(args: argparse.Namespace) -> int:
    run, words = pick(_CTL, "ctl", args.words)
    return run(args, words)


def _move_leader(args: argparse.Namespace, words: list[str]) -> int:
    expect(words, 1, "move-leader command needs 1 argument")
    target = keys.integer(words[0], 16, "{}", BAD_ARGUMENTS)
    with _opened(args) as (session, state), refusals.of_maintenance(session):
        before = state.leader_id or 0
        row = _row(state, target, refusals.BAD_TRANSFEREE)
        if row.member is not None and row.member.is_learner:
            raise LineError(refusals.BAD_TRANSFEREE, ERROR)
        _act(args, session, "move-leader", row)
    write([f"Leadership transferred from {before:x} to {target:x}"])
    return 0


def _defrag(args: argparse.Namespace, words: list[str]) -> int:
    """Defragment the selected members one at a time, with the leader last."""
    expect(words, 0, "defrag command accepts no arguments")
    with cluster.opened(args) as opened:
        urls = endpoints.urls(opened, args)
    has_failed = False
    with _opened(args) as (session, state):
        rows = [(state.find(url), url) for url in urls]
        for row, url in sorted(rows, key=lambda pair: pair[0] is not None and pair[0].state is State.LEADER):
            began = time.monotonic()
            error = "not found" if row is None else _defrag_member(args, session, row)
            took = go_duration_text(time.monotonic() - began)
            if error:
                line = f"Failed to defragment etcd member[{url}]. took {took}. ({sanitize(error)})"
                print(line, file=sys.stderr)
                has_failed = True
            else:
                write([f"Finished defragmenting etcd member[{url}]. took {took}"])
    return ERROR if has_failed else 0


def _defrag_member(args: argparse.Namespace, session: Session, row: EndpointRow) -> str:
    """Return the error after which etcdctl goes on with the next member, if any. Raises LineError."""
    may_deny = row.reading.answered or row.state is State.NOT_PERMITTED
    if may_deny and (denial := refusals.denial_of_defrag(session, row)):
        return denial
    if not row.reading.answered:
        return row.reading.reason or "no answer"
    _act(args, session, "defrag-member", row, {"pause": 0})
    return ""


_CTL: dict[str, Callable[[argparse.Namespace, list[str]], int]] = {
    "defrag": _defrag,
    "move-leader": _move_leader,
}
