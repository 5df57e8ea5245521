"""The machine of a node, which a provider with a shell on its hosts can patch and reboot."""

from collections.abc import Callable
from typing import NamedTuple, Protocol

from etcdtui.providers.operation import Operation


class MachineIdentity(NamedTuple):
    """The facts that show whether two nodes, or a node and a jump host, are one machine."""

    boot: str
    """The kernel's boot ID."""
    runs_etcdtui: bool = False
    addresses: frozenset[str] = frozenset()
    route: frozenset[str] = frozenset()
    """The addresses of the jump hosts through which it is reached."""


class RebootLoss(NamedTuple):
    """A file that etcd needs, and that it would not find after a reboot. All text is untrusted."""

    what: str
    """Such as ``data`` or ``cert-file``."""
    path: str
    cause: str
    remedy: str
    is_certain: bool = True
    is_data: bool = False


class Machine(Protocol):
    """A `job` names one plan's run of its command. Methods that contact the host raise ProviderError."""

    def identity(self) -> MachineIdentity: ...

    def losses(self) -> tuple[RebootLoss, ...]:
        """Return the files that would not outlast a reboot. May prompt for the sudo password."""

    def installed_version(self) -> str:
        """Return the version of etcd's binary; empty if it cannot be asked, as in an image."""

    def has_rebooted(self, boot: str, job: str) -> bool:
        """Return whether the machine has booted since the boot with this ID, and since the job."""

    def plan_command(self, command: str, job: str, waiting: Callable[[str], None] = ...) -> Operation:
        """Run a shell command as root, unless the job has succeeded. Raises NodeError if it fails.

        Args:
            waiting: receives the progress. If it raises, the command keeps running.
        """

    def plan_reboot(self, boot: str, job: str, timeout: float) -> Operation:
        """Reboot the machine unless it `has_rebooted`, and wait until it has.

        Raises NodeError if it stays up, and NoHostAnswers if it is not back after `timeout` seconds.
        """
