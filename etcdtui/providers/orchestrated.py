"""The part that a step on a StatefulSet needs."""

from etcdtui.errors import NotOffered
from etcdtui.providers.base import Provider
from etcdtui.providers.parts.orchestration import Orchestration

RECOVER_HINT = "recover the quorum from a node that has its data"
"""The hint shown when nodes must not start because some of them have lost their data."""


def orchestrated(provider: Provider) -> Orchestration:
    """Raises NotOffered if the provider lacks this part."""
    if provider.orchestration is None:
        raise NotOffered(f"{provider.name}: only available for a StatefulSet")
    return provider.orchestration
