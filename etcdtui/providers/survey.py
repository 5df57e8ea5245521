"""What the checks of a review or a diagnosis know about the nodes: one immutable value for each."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from enum import Flag, auto
from typing import NamedTuple

from etcdtui.errors import EtcdtuiError
from etcdtui.model.observed.mounts import NodeStorage
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.state.dependents import Dependent
from etcdtui.model.unknown import Unknown
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.parts.hosts import LastUse
from etcdtui.providers.settings.node_config import NodeConfig


class Section(Flag):
    """A part of a survey. Each costs processes on the host, so an action asks only for those it needs."""

    NONE = 0
    SERVICE = auto()
    """How etcd runs now. It gives the `settings` and the `stamp`, and replaces the provider's detection."""
    CONFIG = auto()
    START = auto()
    TRIAL = auto()
    STORAGE = auto()
    DATA = auto()
    LATER_RUNS = auto()
    """Only for a remembered command: its `changed_settings` and `nearby_use`."""
    DEPENDENTS = auto()
    TOOLS = auto()
    """The installed programs, which the provider remembers for the session."""


FOR_START = Section.SERVICE | Section.DATA | Section.LATER_RUNS
FOR_STOP = Section.SERVICE | Section.CONFIG | Section.START | Section.STORAGE
FOR_RESTART = FOR_STOP | Section.TRIAL | Section.DATA


@dataclass(frozen=True, slots=True)
class Failure(Unknown):
    """A section that could not be read. The kind of its error can be a result, such as damaged data."""

    error: EtcdtuiError = field(compare=False, kw_only=True)


class Stamp(NamedTuple):
    """Lets a script find out on the host whether the facts of a survey still hold."""

    argv: tuple[str, ...]
    text: str
    """The output of `argv` before the other sections were read, without its last line break."""


@dataclass(frozen=True, slots=True)
class NodeSurvey:
    """The answers of the `Inspector` and of `HostAccess` for one node. None was not asked for."""

    stamp: Stamp | None = None
    """Also None if no stamp covers this kind of service."""
    settings: MemberSettings | Failure | None = None
    config: NodeConfig | Failure | None = None
    start_obstacle: str | Failure | None = None
    runs_as_configured: bool | Failure | None = None
    """Whether the running process has the settings and the binary of the next start."""
    storage: NodeStorage | Failure | None = None
    data: StoredData | Failure | None = None
    changed_settings: tuple[str, ...] | Failure | None = None
    nearby_use: LastUse | Failure | None = None
    dependents: tuple[Dependent, ...] | Failure | None = None


Surveys = Mapping[str, NodeSurvey]
"""By the name of the node."""
NOT_SURVEYED = NodeSurvey()


def value_or_failure[T](read: Callable[[], T]) -> T | Failure:
    try:
        return read()
    except EtcdtuiError as error:
        return Failure(error.message, not error.is_lasting, error=error)
