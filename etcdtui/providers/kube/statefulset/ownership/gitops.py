"""Decides whether Argo CD, Flux or an operator reverts changes, and how to pause it.

An owner counts as paused only if none of its own owners would resume it.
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
    describe: Callable[[StatefulSetOwner], Manager]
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
        return _READERS[owner.tool].describe(owner)
    return Manager(owner.name, owner.way, is_manual=owner.is_helm)


def read_manager(api: Api, owner: StatefulSetOwner, statefulset: Json) -> Manager:
    """Return an owner of a StatefulSet with its sync policy. Never raises."""
    if owner.tool not in _READERS:
        return describe(owner)

    policy = _read_with_parents(api, owner, replicas_of(statefulset, "StatefulSet"), ())
    if isinstance(policy.is_active, Unknown):
        return policy.manager._replace(reverts=policy.is_active)
    if not policy.is_active:
        return policy.manager
    if policy.resets_field:
        return policy.manager._replace(reverts=Drift.SETTINGS | Drift.REPLICAS)
    return policy.manager._replace(reverts=Drift.SETTINGS)


def _read_with_parents(
    api: Api, owner: StatefulSetOwner, field: OwnedField, children: tuple[str, ...]
) -> Policy:
    policy = _read(api, owner, field)
    switch = policy.switch
    if switch is None or len(children) == MAX_PARENTS:
        return policy

    visited = (*children, owner.name)
    for parent in owners_of(switch.metadata, owner.kubectl):
        # Argo CD is a field manager of every Application, and an owner may manage itself.
        if parent.tool in _READERS and parent.object_name != UNNAMED and parent.name not in visited:
            policy = _under_parent(policy, _read_with_parents(api, parent, switch, visited))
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
    return Policy(describe(owner), Unknown(reason))


def _under_parent(child: Policy, parent: Policy) -> Policy:
    """A parent that resets the child's switch is paused first, and resumed last."""
    if not parent.resets_field:
        return child

    manager = child.manager._replace(
        pause=(*parent.manager.pause, *child.manager.pause),
        resume=(*child.manager.resume, *parent.manager.resume),
    )
    if child.is_active is True or parent.is_active is False:
        return child._replace(manager=manager)

    if isinstance(parent.is_active, Unknown):
        unknown = Unknown(f"{parent.manager.name} may resume it, and {parent.is_active.reason}")
        return child._replace(manager=manager, is_active=unknown)
    manager = manager._replace(policy=f"{manager.policy}, but {parent.manager.name} resumes it")
    return child._replace(manager=manager, is_active=True)
