"""Inspects a host, a pod or this machine from the inside, with the commands that it already has."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from etcdtui.model.observed.surroundings import FailedDependency, UnitFailure
from etcdtui.model.unknown import Unknown

TIMEOUT = 12.0
"""Seconds for one command, including all probes that it runs in parallel."""


@dataclass(frozen=True, slots=True)
class NodeAccess:
    """The way to run commands beside a node's etcd. The functions raise ProviderError, and never prompt."""

    run: Callable[[Sequence[str], float], str]
    """Takes a command and a timeout. Returns the output, followed by the error output."""
    read_log: Callable[[int], Sequence[str]]
    """Returns at least the `RELEVANT_LINES` among this many last lines."""
    pid: int | None = None
    cwd: str = ""
    account: str = ""
    binary: str = ""
    sources: tuple[str, ...] = ()
    repeats_command: bool = False
    """Whether the settings are only in the command of a manual process, which a start by etcdtui repeats."""
    is_pod: bool = False
    """The files of a pod are as old as the pod, so their times prove no change."""
    is_contained: bool = False
    """Whether etcd runs in a container, and the commands run outside of it."""
    last_pid: int | None = None
    """The PID of the process that has exited."""
    unit: str = ""
    unit_failure: UnitFailure | None = None
    command: tuple[str, ...] = field(default=(), repr=False)
    """The start command, including its wrappers."""
    variables: Mapping[str, str] = field(default_factory=dict)
    """The variables of the next start, as `public_variables` returns them."""
    log_command: str = ""
    launched_at: float = 0.0
    """The Unix time at which etcdtui last started a local member, with or without a plan."""
    read_whole_log: Callable[[int], Sequence[str]] | None = None
    """Returns all of these lines, if `read_log` filters them."""
    failed_dependencies: tuple[FailedDependency, ...] = ()
    dependency_started: float = 0.0
    """Seconds after the boot at which a unit that a stopped etcd requires was last started."""
    unread_dependencies: Unknown | None = None
    manual_uid: int | None = None
    """The account of a manually started process that has exited, if that is known and is not root."""
