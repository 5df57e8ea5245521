"""Reads and follows the logs of pods."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from itertools import islice

from etcdtui.errors import NodeError
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase

FOLLOW_IDLE_TIMEOUT = 3600.0
"""A followed log stream is treated as broken after this many seconds without output."""


class PodLogs(KubeProviderBase):
    """Reads the etcd container's log in each pod."""

    def log_tail(self, node: str, lines: int) -> tuple[str, ...]:
        """Return the last log lines, oldest first. If the log is empty, use the log of the previous
        container.

        Raises NodeError if the pod does not exist or its log cannot be read.
        """
        return tuple(self._log(node, {"tailLines": lines})) or self.log_previous(node, lines)

    def log_previous(self, node: str, lines: int) -> tuple[str, ...]:
        """Return the last log lines of the previous container, or nothing if it has never restarted.

        Raises the same errors as `log_tail`.
        """
        try:
            return tuple(self._log(node, {"tailLines": lines, "previous": "true"}))
        except NodeError as error:
            if "previous terminated container" in error.message:
                return ()
            raise

    def log_from(self, node: str, moment: str, lines: int) -> tuple[str, ...]:
        """Return the first log lines at or after `moment`, which is in UTC like container clocks.

        Raises the same errors as `log_tail`.
        """
        since = f"{moment.replace(' ', 'T')}Z"
        return tuple(islice(self._log(node, {"sinceTime": since}), lines))

    def log_follow(self, node: str, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        """Yield the last log lines, then follow the log until `stop()` is true or the container exits.

        Raises the same errors as `log_tail`.
        """
        for line in self._log(node, {"follow": "true", "tailLines": lines}, FOLLOW_IDLE_TIMEOUT, stop):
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
