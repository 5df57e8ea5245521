"""The preconditions of the steps that change the settings which the operator has chosen."""

from collections.abc import Iterable, Iterator, Mapping
from functools import partial

from etcdtui.errors import UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.notes import harm
from etcdtui.model.releases.upgrade import has_older_than
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings import values
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Changes
from etcdtui.model.settings.values import DEFAULT_QUOTA, QUOTA, is_same
from etcdtui.model.settings.versions import V2_OFF_SINCE
from etcdtui.model.state.space import largest_database
from etcdtui.model.text import describe_v2_keys, sanitize, si_bytes
from etcdtui.model.unknown import Unknown
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.clients import lockout
from etcdtui.ops.shared.recovery.v2_keys import existing_keys
from etcdtui.providers.base import Provider
from etcdtui.tasks import parallel


def check_new_settings(facts: Facts) -> Answers:
    edits = [edit for edit in all_args(facts.steps, Reconfigure) if edit.settings]
    if not edits or not facts.plan.pursues(Purpose.CHOSEN_SETTINGS):
        return
    yield from check_all_nodes(facts.state)
    names = [edit.node for edit in edits]
    settings = parallel("settings", partial(read_settings, facts.provider), names)
    yield from check_changes(facts.request, dict(zip(names, settings, strict=True)), edits[0].settings)


def check_changes(request: Request, current: Mapping[str, MemberSettings], changes: Changes) -> Answers:
    """Check that changes suit the members and their clients, given each node's current settings."""
    yield from _check_v2_keys(request, current.values(), changes)
    yield from lockout.check_gateway(request, changes)

    for node, settings in current.items():
        if (row := request.state.row_of_node(node)) is not None:
            _validate(request.state, row, settings, changes)

    lockouts = lockout.settings_lockouts(request, current, changes)
    yield from lockout.check_access(lockouts, "choose another value")


def read_settings(provider: Provider, node: str) -> MemberSettings:
    """Return the settings of a node's next start. Raises ProviderError."""
    if provider.inspector.node_config is None:
        raise UsageError(f"{provider.name}: {provider.kind} providers cannot read etcd's settings")
    return provider.inspector.node_config(node).settings


def check_all_nodes(state: ClusterState) -> Iterator[Refusal]:
    for node in state.nodes:
        if node.unreachable:
            yield Refusal(f"{sanitize(node.name)} is unreachable: {sanitize(node.detail)}")
    for row in state.rows:
        if row.member is not None and row.node is None:
            yield Refusal(f"{sanitize(row.name)} has no node in this profile", hint="add its host first")


def _validate(state: ClusterState, row: EndpointRow, settings: MemberSettings, changes: Changes) -> None:
    """Raise UsageError if the changes do not suit a member's version, other settings or database."""
    status = row.reading.status
    version = parse_version(status.version if status else min((s.version for s in state.answers), default=""))
    for problem in values.change_problems(settings, changes, version):
        raise UsageError(f"{sanitize(row.name)}: {problem}")
    if QUOTA in changes:
        size = status.db_size if status else largest_database(state)
        quota = int(changes[QUOTA] or 0) or DEFAULT_QUOTA
        if size >= quota:
            raise UsageError(
                f"{sanitize(row.name)}: its database has {si_bytes(size)}, so a quota of "
                f"{si_bytes(quota)} would block all writes",
                "choose a larger quota, or compact and defragment first",
            )


def _check_v2_keys(request: Request, current: Iterable[MemberSettings], changes: Changes) -> Answers:
    """Refuse changes that turn off the v2 API while it has keys."""
    name = "enable-v2"
    default = "true" if has_older_than(request.state, V2_OFF_SINCE) else "false"
    is_on = any(is_same(name, settings.get(name, default), "true") for settings in current)
    if not is_on or is_same(name, changes.get(name, "true"), "true"):
        return
    keys = existing_keys(request)
    if isinstance(keys, Unknown):
        text = f"without {name}, clients lose access to any v2 keys: first make them readable"
        yield harm(Risk.LOCKOUT, f"{text} ({sanitize(keys.reason, 200)})")
    elif keys:
        yield Refusal(
            f"without {name}, clients would lose access to {describe_v2_keys(keys)}",
            hint="move them to the v3 API (Patroni: `etcd3:`), then run ETCDCTL_API=2 etcdctl rm -r KEY",
        )
