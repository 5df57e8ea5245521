"""Steps and checks for new clusters and new hosts."""

from msgspec import UNSET, UnsetType

from etcdtui.ops.arguments.base import CheckArgs, Lock, StepArgs


class ProviderStep(StepArgs, frozen=True):
    piece: str
    """The `BootstrapStep.id`."""


class CheckForBootstrap(ProviderStep, frozen=True):
    """Run a read-only step of the provider's bootstrap."""

    verb = "found.look"
    lock = Lock.NONE


class RunBootstrapStep(ProviderStep, frozen=True):
    """Run a step of the provider's bootstrap, of its undo, or of a teardown."""

    verb = "found.do"


class ResizeSettings(StepArgs, frozen=True):
    """Update the number of members in the settings that the bootstrap wrote."""

    verb = "found.resize"
    members: int


class SetUpHost(StepArgs, frozen=True):
    """Install the account, binaries and certificates that the host of a new member lacks."""

    verb = "host.set-up"
    node: str
    peer_url: str
    client_url: str
    member_name: str
    ca_key: str
    """The path of a CA key on this machine, or empty."""


class NoOtherCluster(CheckArgs, frozen=True):
    """No cluster other than the planned one is running on the nodes."""

    name = "no-other-cluster"
    peers: tuple[str, ...]
    """The planned peer URLs."""
    grown: tuple[str, ...] | UnsetType = UNSET
    """Only for a teardown: URL patterns of the members that were added later."""


class NameTyped(CheckArgs, frozen=True):
    """Always refuses, so that the operator has to confirm by typing the cluster's name."""

    name = "name-typed"


class ServesNobody(CheckArgs, frozen=True):
    """The new cluster is not serving clients yet. It can be after an interrupted bootstrap."""

    name = "serves-nobody"


class Bootstrapped(CheckArgs, frozen=True):
    """All planned members have joined and are healthy."""

    name = "founded"
    members: tuple[str, ...]
    """Their names."""
