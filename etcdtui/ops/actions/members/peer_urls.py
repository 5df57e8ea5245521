"""Changes the peer URLs of a member."""

from etcdtui.errors import AlreadyDone
from etcdtui.model.cluster import EndpointRow, Member
from etcdtui.model.releases.upgrade import versions_of
from etcdtui.model.releases.versions import promotes_by_update
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.members import steps as members_steps
from etcdtui.ops.arguments.members import EtcdAllows, HasPeerUrls, OfMember, QuorumIfCutOff, UpdatePeerUrls
from etcdtui.ops.engine.action import Action, Kind, Options, Request, Scope, make_plan, option
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shortcuts import shortcut
from etcdtui.suggestions import Option


def plan_update_peer_urls(request: Request) -> Plan:
    """Plan changing the peer URLs and checking that the member stays healthy. Undo restores the old URLs."""
    members_steps.require_known_members(request.state)
    row, member = members_steps.member_row(request.row, "changing peer URLs")
    urls = members_steps.split_urls(PeerUrlOptions.of(request).peer_urls, str(Option("peer_urls")))
    name = sanitize(row.name)
    if sorted(urls) == sorted(member.peer_urls):
        raise AlreadyDone(f"{name} already has {', '.join(urls)}")
    update = update_step(row, member, urls, update_step(row, member, member.peer_urls, None))
    who = OfMember(member.id, urls, row.node.name if row.node is not None else None)
    steps = [update] if member.is_learner else [update, members_steps.joined_step(name, who)]
    what = f"the peer URLs of {name} to {sanitize(', '.join(urls))}"
    title = f"change {what}"
    closing = f"Changed {what}"
    notes = _consequences(row, urls)
    return make_plan(request, UPDATE_PEER_URLS.id, title, tuple(steps), notes, (row,), closing=closing)


def check_stays_learner(facts: Facts) -> Answers:
    """Refuse to update a learner if this version of etcd would promote it."""
    version = promotes_by_update(filter(None, versions_of(facts.state).values()))
    for update in all_args(facts.steps, UpdatePeerUrls):
        row = facts.state.row_of_member(update.member)
        if version and row and row.member and row.member.is_learner:
            effect = f"etcd {version} would immediately make it a voter, even if it is down"
            hint = "promote it first, or remove it and add it again with the new URLs"
            yield Refusal(f"{sanitize(row.name)} is a learner, and {effect}", hint=hint)


def update_step(row: EndpointRow, member: Member, urls: tuple[str, ...], undo: Step | None) -> Step:
    return Step.of(
        UpdatePeerUrls(member.id, urls),
        f"set the peer URLs of {sanitize(row.name)} to {sanitize(', '.join(urls))}",
        f"Cluster.MemberUpdate({member.hex_id}, peerURLs=[{sanitize(', '.join(urls))}])",
        guards=(
            EtcdAllows(member.id, urls, change="update"),
            # The undo step needs no precondition: it restores the URLs that worked.
            *([QuorumIfCutOff(member.id)] if undo is not None else []),
        ),
        verify=HasPeerUrls(member.id, urls),
        verify_timeout=members_steps.CHANGE_TIMEOUT,
        undo=undo,
    )


def _consequences(row: EndpointRow, urls: tuple[str, ...]) -> tuple[str, ...]:
    name = sanitize(row.name)
    consequences = [
        f"{name} must already listen on these URLs (--listen-peer-urls). If not, it is cut off when "
        "its current peer connections close, although it looks healthy right after the change",
        "the node's flags are not changed: update --initial-advertise-peer-urls too, which is used when "
        "it joins a cluster again",
    ]
    if row.node is not None and not set(urls) & set(row.node.peer_urls):
        configured = sanitize(", ".join(row.node.peer_urls)) or "unknown"
        consequences.insert(0, f"peer URLs in the configuration of {sanitize(row.node.name)}: {configured}")
    return tuple(consequences)


class PeerUrlOptions(Options):
    peer_urls = option(
        "Peer URLs",
        Kind.TEXT,
        "comma-separated, for example http://10.0.0.4:2380",
        required=True,
        proposal=lambda request: (
            ",".join(request.row.member.peer_urls) if request.row and request.row.member else None
        ),
        flag_help="the new URLs, separated by commas, such as http://10.0.0.4:2380",
    )


UPDATE_PEER_URLS = Action(
    **shortcut("update-peer-urls"),
    help="Change the URLs at which the other members reach a member",
    examples=("update-peer-urls n3 https://10.0.0.3:2380 prod",),
    scope=Scope.NODE,
    plan=plan_update_peer_urls,
    fields=PeerUrlOptions.fields,
    group="members",
)
