"""Reads and follows the logs of pods."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from itertools import islice

from etcdtui.errors import NodeError
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase

SILENCE = 3600.0
"""Seconds without a line after which following counts as broken."""


class PodLogs(KubeProviderBase):
    """The logs of etcd in the pods."""

    def log_tail(self, node: str, lines: int) -> tuple[str, ...]:
        """Return the last lines, oldest first; those of the previous run if this one has written none.

        Raises NodeError: the pod does not exist, or its log cannot be read.
        """
        return tuple(self._log(node, {"tailLines": lines})) or self.log_previous(node, lines)

    def log_previous(self, node: str, lines: int) -> tuple[str, ...]:
        """Return the last lines before the last restart of the container; empty if there was none.

        Raises NodeError: as `log_tail`.
        """
        try:
            return tuple(self._log(node, {"tailLines": lines, "previous": "true"}))
        except NodeError as error:
            if "previous terminated container" in error.message:
                return ()
            raise

    def log_from(self, node: str, moment: str, lines: int) -> tuple[str, ...]:
        """Return the first lines from a moment on, which is in UTC as the clocks of containers are.

        Raises NodeError: as `log_tail`.
        """
        since = f"{moment.replace(' ', 'T')}Z"
        return tuple(islice(self._log(node, {"sinceTime": since}), lines))

    def log_follow(self, node: str, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        """Yield the last lines and then new ones, until `stop()` or the container ends.

        Raises NodeError: as `log_tail`.
        """
        for line in self._log(node, {"follow": "true", "tailLines": lines}, SILENCE, stop):
            if stop():
                return
            yield line

    def _log(
        self,
        node: str,
        query: Mapping[str, str | int],
        timeout: float = 10.0,
        stop: Callable[[], bool] | None = None,
    ) -> Iterator[str]:
        reader = self.reader()
        query = {"container": self.state().etcd.container, **query}
        try:
            for line in reader.api.lines(f"{reader.core}/pods/{node}/log", query, timeout, stop):
                yield line.decode(errors="replace")
        except ApiError as error:
            raise NodeError(f"{node}: {error.message}", error.hint) from None
