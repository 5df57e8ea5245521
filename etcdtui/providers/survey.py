"""What the checks of a review or a diagnosis know about the nodes: one immutable value for each."""

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from enum import Flag, auto
from functools import partial
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, OutcomeUnknown, ProviderError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.observed.mounts import NodeStorage
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Changes
from etcdtui.model.state.dependents import Dependent
from etcdtui.model.unknown import Unknown
from etcdtui.providers.base import Provider
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.parts.hosts import LastUse
from etcdtui.providers.settings.comebacks import read_comebacks
from etcdtui.providers.settings.node_config import NodeConfig
from etcdtui.tasks import parallel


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


def take_surveys(provider: Provider, wanted: Mapping[str, Section]) -> Surveys:
    """Survey these nodes at once. Never prompts.

    A node is left out if its script fails as a whole. Its facts are then read one by one, so that a disk that
    hangs does not hide the others.
    """
    if (survey := provider.inspector.survey) is None:
        return {}

    def take(node: str) -> NodeSurvey | None:
        with suppress(ProviderError, OutcomeUnknown):
            return survey(node, wanted[node])
        return None

    taken = zip(wanted, parallel("survey", take, wanted), strict=True)
    return {node: result for node, result in taken if result is not None}


def surveyed(provider: Provider, surveys: Surveys) -> Provider:
    """Return a provider whose inspector answers from the surveys, and reads only what they lack."""
    return _Surveyed(unsurveyed(provider), surveys) if surveys else unsurveyed(provider)


def unsurveyed(provider: Provider) -> Provider:
    """Return a provider that reads the nodes again."""
    return provider.whole if isinstance(provider, _Surveyed) else provider


class _Surveyed(Provider):
    def __init__(self, whole: Provider, surveys: Surveys) -> None:
        vars(self).update(vars(whole))
        self.kind = whole.kind
        self.timeouts = whole.timeouts
        self.whole = whole
        self._surveys = surveys

        live = whole.inspector
        self.inspector = live._replace(
            next_settings=self._answering(live.next_settings, lambda survey: survey.settings),
            node_config=self._answering(live.node_config, lambda survey: survey.config),
            start_obstacle=self._answering(live.start_obstacle, lambda survey: survey.start_obstacle),
            node_storage=self._answering(live.node_storage, lambda survey: survey.storage),
            inspect_data=self._answering(live.inspect_data, lambda survey: survey.data),
            dependents=self._answering(live.dependents, lambda survey: survey.dependents),
            try_settings=live.try_settings and partial(self._try_settings, live.try_settings),
            comebacks=partial(read_comebacks, self) if live.start_obstacle else live.comebacks,
        )

    def _answering[T](
        self, read: Callable[[str], T] | None, select: Callable[[NodeSurvey], T | Failure | None]
    ) -> Callable[[str], T] | None:
        if read is None:
            return None

        def answer(node: str) -> T:
            value = select(self._surveys.get(node, NOT_SURVEYED))
            if isinstance(value, Failure):
                raise value.error
            return read(node) if value is None else value

        return answer

    def _try_settings(self, run_trial: Callable[[str, Changes], str], node: str, changes: Changes) -> str:
        is_proven = not changes and self._surveys.get(node, NOT_SURVEYED).runs_as_configured is True
        return "" if is_proven else run_trial(node, changes)

    def seeds(self) -> tuple[str, ...]:
        return self.whole.seeds()

    def dial(self, url: str) -> EtcdWriter:
        return self.whole.dial(url)

    def close(self) -> None:
        self.whole.close()

    def open_neighbor(self, node: str, service: str) -> AbstractContextManager[Provider]:
        return self.whole.open_neighbor(node, service)
