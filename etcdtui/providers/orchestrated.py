"""The part that a step on a StatefulSet needs."""

from typing import Protocol

from etcdtui.errors import NotOffered
from etcdtui.providers.base import Provider
from etcdtui.providers.parts.orchestration import Budget, Orchestration, Pods, Replicas
from etcdtui.providers.released.names import Capability

RECOVER_HINT = "recover the quorum from a node that has its data"
"""The hint shown when nodes must not start because some of them have lost their data."""


class Orchestrated(Pods, Replicas, Budget, Protocol, metaclass=Capability):
    """A capability of the released recipes."""


def orchestrated(provider: Provider) -> Orchestration:
    """Raises NotOffered if the provider lacks this part."""
    if provider.orchestration is None:
        raise NotOffered(f"{provider.name}: only available for a StatefulSet")
    return provider.orchestration
