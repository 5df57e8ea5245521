"""The question that is put to every kind of owner: does it reconcile, and would that reset a field?"""

from typing import Any, NamedTuple

from etcdtui.errors import ProviderError
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.parts.orchestration import Manager


class OwnedField(NamedTuple):
    """A field that must keep its value: the replicas of a StatefulSet, or the field that pauses an owner."""

    resource: Json
    group: str
    kind: str
    path: tuple[str, ...]
    paused_value: object = None
    is_usually_declared: bool = True
    """Whether manifests tend to set it. An apply leaves a field alone that is not in the manifest."""

    @property
    def metadata(self) -> Json:
        metadata: Json = self.resource["metadata"]
        return metadata

    def is_reset_by(self, manifest: Json) -> bool:
        """Return whether a manifest gives the field another value."""
        return value_at(manifest, *self.path) not in (None, self.paused_value)

    def is_covered_by(self, pointer: str) -> bool:
        """Return whether a JSON pointer names the field, or one that contains it."""
        whole = "".join(f"/{name.replace('/', '~1')}" for name in self.path)
        return f"{whole}/".startswith(f"{pointer}/")


class Policy(NamedTuple):
    """The answer of one owner."""

    manager: Manager
    is_active: bool | Unknown
    resets_field: bool = True
    """Whether it resets the field in question while it is active."""
    switch: OwnedField | None = None
    """The field that pauses it, which its own owners may reset."""
    needs_pause: bool = True
    """False if it reverts nothing even when it is resumed."""
    has_inline_values: bool = False
    """Whether a change belongs into its own object, and so into the source of its parent."""
    fetch: tuple[str, ...] = ()
    """The steps that make it see the latest commit, and apply nothing."""
    sync: tuple[str, ...] = ()
    """The steps that make it apply the latest commit and wait for that, if the plan needs no pause of it."""
    sync_and_resume: tuple[str, ...] = ()
    """Like `sync`, after a pause. Empty if the steps of `Manager.resume` do that."""


def replicas_of(resource: Json, kind: str) -> OwnedField:
    return OwnedField(resource, "apps", kind, ("spec", "replicas"))


def value_at(resource: Json, *path: str) -> Any:
    """Return a nested value, or None."""
    value: Any = resource
    for name in path:
        value = (value or {}).get(name)
    return value


def not_found() -> ProviderError:
    return ProviderError("it is not in this Kubernetes cluster")
