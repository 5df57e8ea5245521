"""The provider protocol for bootstrapping, and checks of a plan against existing configuration files."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Protocol

from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.errors import ProviderError
from etcdtui.model.bootstrap.plan import GENERATED_SETTINGS, Bootstrap
from etcdtui.model.notes import Note
from etcdtui.model.settings.config_file import load_or_empty
from etcdtui.model.settings.etcd_config import Settings
from etcdtui.model.text import sanitize
from etcdtui.providers.operation import Operation
from etcdtui.suggestions import Command

NO_ETCD = "etcd is not installed: install it, or set `release` in the profile's `bootstrap` section"


@dataclass(frozen=True, slots=True)
class BootstrapStep:
    """A step of a bootstrap or a teardown, run on all nodes at once if possible."""

    id: str
    """The argument of `Bootstrappable.plan_step`. It is stored in plans."""
    title: str
    operation: Operation
    read_only: bool = False
    starts: bool = False
    """Whether the step starts the members. The cluster must then become healthy."""
    ends: bool = False
    """Whether the step stops all members."""
    undo: BootstrapStep | None = None
    """The step that removes only the files this step created, or None if it creates nothing."""
    final: bool = False
    """Whether this step completes the bootstrap. Afterwards the cluster can be torn down but not undone."""
    data_notes: tuple[Note, ...] = ()
    """What happens to the data, if the step leaves that to Kubernetes."""


@dataclass(frozen=True, slots=True)
class PreflightResult:
    place: str
    """The host name. Empty for results that cover all hosts, and for Kubernetes."""
    wrong: tuple[str, ...] = ()
    """Problems that prevent the bootstrap."""
    advice: tuple[str, ...] = ()
    summary: str = ""
    is_unchecked: bool = False
    """Whether the host could not be checked. Then `wrong` has the error, which names the host itself."""
    lacks_etcd: bool = False
    """Whether the plan relies on an installed etcd that the host does not have. `wrong` omits this."""

    @property
    def obstacles(self) -> tuple[str, ...]:
        """All problems that prevent the bootstrap of a saved profile."""
        return (NO_ETCD, *self.wrong) if self.lacks_etcd else self.wrong

    def sentences(self, texts: tuple[str, ...]) -> tuple[str, ...]:
        """Prefix each text with the host name."""
        return tuple(
            f"{self.place}: {text}" if self.place and not self.is_unchecked else text for text in texts
        )


class Bootstrappable(Protocol):
    """The part of a provider whose profile has a `bootstrap` section that describes a new cluster."""

    @property
    def profile(self) -> KubeProfile | SshProfile: ...

    @property
    def boot(self) -> Bootstrap:
        """The plan, as it applies to the cluster that was found so far. See `for_existing`."""

    def is_set_up(self) -> bool:
        """Return whether a member of the planned cluster has been found. Must not block."""

    def planned_nodes(self) -> tuple[str, ...]:
        """Return the nodes of the planned members. A host without etcd is not a node of the cluster yet."""

    def member_names(self) -> tuple[str, ...]:
        """Return the names of the planned members."""

    def peer_urls(self) -> tuple[str, ...]:
        """Return the peer URLs of the planned members."""

    def additional_peer_urls(self) -> tuple[str, ...]:
        """Return ``*`` patterns for the peer URLs of members that may have been added after the bootstrap."""

    def additional_nodes(self) -> tuple[str, ...]:
        """Return the nodes added after the bootstrap, which a teardown includes. Must not block."""

    def advice(self) -> tuple[str, ...]:
        """Return recommendations about the plan for the review."""

    def bootstrap_steps(self) -> tuple[BootstrapStep, ...]:
        """Return the steps in order. Must not log in to a host."""

    def wants_users(self) -> bool:
        """Return whether authentication is enabled once the cluster is healthy."""

    def replan(self, boot: Any) -> None:
        """Replace the bootstrap plan while keeping the same hosts. Used by the wizard.

        Args:
            boot: the `etcdtui.model.bootstrap.plan.Bootstrap` subclass that matches this provider.
        """

    def preflight(self) -> tuple[PreflightResult, ...]:
        """Check the host of every planned member without changing anything.

        An unreachable host is reported as a result. Raises ProviderError if Kubernetes is unreachable.
        """

    def teardown_steps(self, *, delete: bool) -> tuple[BootstrapStep, ...]:
        """Return the teardown steps in order, including steps for `additional_nodes`.

        Args:
            delete: delete the data instead of archiving it or keeping its volumes.

        Raises ProviderError if a node's data cannot be removed.
        """

    def plan_step(self, step: str) -> Operation:
        """Return the operation of a step by its ID, even if the profile would no longer plan that step.

        It must be idempotent, and must never overwrite data or files that etcdtui did not write.

        Raises ProviderError if the ID is unknown.
        """


_STATE = "initial-cluster-state"
_INITIAL_CLUSTER = "initial-cluster"
_FIRST_START_SETTINGS = frozenset(
    {_STATE, _INITIAL_CLUSTER, "discovery", "discovery-srv", "discovery-config"}
)
"""Settings that etcd only reads at its first start, so they may differ on an existing member."""


def is_bootstrapped(settings: Settings) -> bool:
    return settings.get(_STATE) == "existing"


def is_same(existing: Settings, planned: Settings) -> bool:
    """Return whether the settings match except for `initial-cluster`, which a member with data ignores."""
    return {**existing, _INITIAL_CLUSTER: None} == {**planned, _INITIAL_CLUSTER: None}


def changes(existing: Settings, planned: Settings) -> str:
    """Describe the settings of an existing member that the plan would change. Empty if there are none.

    Such changes are dangerous: with a different data directory, the member would start without its data.
    """
    changed = [
        key
        for key in sorted(GENERATED_SETTINGS - _FIRST_START_SETTINGS)
        if existing.get(key) != planned.get(key)
    ]
    return ", ".join(_change(key, existing.get(key), planned.get(key)) for key in changed)


def _change(key: str, was: object, now: object) -> str:
    if isinstance(was, Mapping) or isinstance(now, Mapping):
        return f"another {key}"
    return f"{key} {sanitize(str(was), 200)} (now {sanitize(str(now), 200)})"


def check_unchanged(existing: Mapping[str, str], planned: Mapping[str, str]) -> None:
    """Check that the planned configuration files can replace the existing ones. Both are keyed by name.

    Raises ProviderError if the cluster exists and its members or their settings differ from the plan.
    """
    have = {name: load_or_empty(text) for name, text in existing.items()}
    if not any(map(is_bootstrapped, have.values())):
        return
    if missing := [name.removesuffix(".yaml") for name in planned if name not in have]:
        text = f"the cluster exists without {', '.join(missing)}; a bootstrap does not add members"
        scale = Command.action("scale", voters=len(planned))
        raise ProviderError(text, f"add them with {scale}, or set `members` to the existing number")
    for name, text in planned.items():
        if is_bootstrapped(have[name]) and (changed := changes(have[name], load_or_empty(text))):
            member = name.removesuffix(".yaml")
            raise ProviderError(
                f"{member} was set up with {changed}; a bootstrap does not change that",
                "restore these settings in the profile",
            )
