"""Takes the surveys of several nodes, and lets the checks ask them in place of the nodes."""

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.errors import OutcomeUnknown, ProviderError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.settings.setting import Changes
from etcdtui.providers.base import Provider
from etcdtui.providers.settings.comebacks import read_comebacks
from etcdtui.providers.survey import NOT_SURVEYED, Failure, NodeSurvey, Section, Surveys
from etcdtui.tasks import parallel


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
