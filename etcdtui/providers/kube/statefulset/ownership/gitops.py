"""Decides whether Argo CD, Flux or an operator reverts changes, and how to pause it.

An owner counts as paused only if none of its own owners would resume it. A commit reaches an owner
through its parents, so they are resumed or synced from the top down.
"""

import re
from collections.abc import Callable
from typing import NamedTuple

from etcdtui.errors import ProviderError
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.connection.api import Api, ApiForbidden
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.ownership import argo, flux, operators
from etcdtui.providers.kube.statefulset.ownership.owners import UNNAMED, StatefulSetOwner, Tool, owners_of
from etcdtui.providers.kube.statefulset.ownership.policy import OwnedField, Policy, replicas_of
from etcdtui.providers.parts.orchestration import Drift, Manager

MAX_PARENTS = 5
_NAME = re.compile(r"[a-z0-9][a-z0-9.-]*")


class _Reader(NamedTuple):
    describe: Callable[[StatefulSetOwner], Policy]
    read: Callable[[Api, StatefulSetOwner, OwnedField], Policy]


_READERS = {
    Tool.APPLICATION: _Reader(argo.describe_application, argo.read_application),
    Tool.APPLICATION_SET: _Reader(argo.describe_set, argo.read_set),
    Tool.KUSTOMIZATION: _Reader(flux.describe, flux.read),
    Tool.HELM_RELEASE: _Reader(flux.describe, flux.read),
    Tool.OPERATOR: _Reader(operators.describe, operators.read),
}


def describe(owner: StatefulSetOwner) -> Manager:
    """Return the facts that need no request."""
    if owner.tool in _READERS:
        return _READERS[owner.tool].describe(owner).manager
    return Manager(owner.name, owner.way, is_manual=owner.is_helm)


def read_manager(api: Api, owner: StatefulSetOwner, statefulset: Json) -> Manager:
    """Return an owner of a StatefulSet with its sync policy. Never raises."""
    if owner.tool not in _READERS:
        return describe(owner)

    policy = _read(api, owner, replicas_of(statefulset, "StatefulSet"))
    policy = _with_parents(api, owner, policy, ())
    if isinstance(policy.is_active, Unknown):
        return policy.manager._replace(reverts=policy.is_active)
    if not policy.is_active:
        return policy.manager
    if policy.resets_field:
        return policy.manager._replace(reverts=Drift.SETTINGS | Drift.REPLICAS)
    return policy.manager._replace(reverts=Drift.SETTINGS)


def _with_parents(api: Api, owner: StatefulSetOwner, policy: Policy, children: tuple[str, ...]) -> Policy:
    switch = policy.switch
    if switch is None or len(children) == MAX_PARENTS:
        return policy

    visited = (*children, owner.name)
    for parent in owners_of(switch.metadata, owner.kubectl):
        # Argo CD is a field manager of every Application, and an owner may manage itself.
        if parent.tool in _READERS and parent.object_name != UNNAMED and parent.name not in visited:
            parent_policy = _as_parent(_read(api, parent, switch), policy)
            policy = _under_parent(policy, _with_parents(api, parent, parent_policy, visited))
    return policy


def _read(api: Api, owner: StatefulSetOwner, field: OwnedField) -> Policy:
    try:
        if not all(map(_NAME.fullmatch, (owner.object_name, owner.namespace or "default"))):
            raise ProviderError("the labels and annotations do not name it")
        return _READERS[owner.tool].read(api, owner, field)
    except ApiForbidden:
        reason = f"this account may not get {owner.tool.value}s"
        if owner.tool is Tool.OPERATOR:
            reason = "this account may not see whether its operator is paused"
    except ProviderError as error:
        reason = error.message
    except LookupError, TypeError, AttributeError:
        reason = "it has an unknown format"
    return _READERS[owner.tool].describe(owner)._replace(is_active=Unknown(reason))


def _as_parent(parent: Policy, child: Policy) -> Policy:
    """A parent's last steps apply the commit to its child. It needs a pause only if it would end one."""
    needs_pause = child.needs_pause and parent.resets_field
    steps = (parent.sync_and_resume or parent.manager.resume) if needs_pause else parent.sync
    return parent._replace(manager=parent.manager._replace(resume=steps), needs_pause=needs_pause)


def _under_parent(child: Policy, parent: Policy) -> Policy:
    """A parent goes first: its pause protects the child's, and its sync gives the child the new values."""
    # A parent that resumes the child must not find it with an old revision of its own source. Once both are
    # paused, the child may no longer show that its parent does so.
    may_resume_child = parent.needs_pause or parent.is_active is False
    fetch = child.fetch if may_resume_child else ()
    steps = (*fetch, *parent.manager.resume, *child.manager.resume)
    # Several owners can have the same source.
    manager = child.manager._replace(resume=tuple(dict.fromkeys(steps)))
    if child.has_inline_values:
        source = parent.manager.source or f"the source of {parent.manager.name}"
        manager = manager._replace(source=f"{manager.source} in {source}")
    if not parent.needs_pause:
        return child._replace(manager=manager)

    manager = manager._replace(pause=(*parent.manager.pause, *manager.pause))
    if child.is_active is True or parent.is_active is False:
        return child._replace(manager=manager)

    if isinstance(parent.is_active, Unknown):
        unknown = Unknown(f"{parent.manager.name} may resume it, and {parent.is_active.reason}")
        return child._replace(manager=manager, is_active=unknown)
    manager = manager._replace(policy=f"{manager.policy}, but {parent.manager.name} resumes it")
    return child._replace(manager=manager, is_active=True)
