"""Steps and checks for patching and rebooting hosts."""

from etcdtui.ops.arguments.base import StepArgs, Trait
from etcdtui.ops.arguments.nodes import OfNode


class RunCommand(StepArgs, frozen=True):
    """Run the operator's command on the host of a node. A package that it installs may restart etcd."""

    verb = "host.run"
    traits = Trait.RESTARTS
    node: str
    command: str
    job: str
    is_done: bool = False


class RebootHost(StepArgs, frozen=True):
    """Reboot the host of a node, unless it has booted since planning and since the job of `RunCommand`."""

    verb = "host.reboot"
    traits = Trait.NEEDS_STOPPED_NODE | Trait.MAY_RESTART | Trait.NOTHING_TO_UNDO
    node: str
    boot: str
    """The boot ID at planning time."""
    job: str
    timeout: float
    nodes: tuple[str, ...]
    """All nodes on that host. Each has a step of its own, and the first one reboots the host."""
    is_done: bool = False
    """Whether the review of a resumed plan has found the host rebooted."""


class CaughtUp(OfNode, frozen=True):
    name = "caught-up"
