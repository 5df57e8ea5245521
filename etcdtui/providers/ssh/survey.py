"""Reads what the checks need to know about a host, usually with one script.

The script is built from the last detection. If its probe finds other subjects, the survey is taken again.
"""

import time
from collections.abc import Callable, Iterable
from functools import cache, partial
from typing import Any

from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.ssh.connection.commands.batch import BatchShell, Command, Send
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.providers.ssh.host.detect.mounts import host_storage
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.stamp import stamp_command
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.host import PROBE_TIMEOUT
from etcdtui.providers.ssh.host.kubeadm.control_plane import ControlPlane, look_for_servers
from etcdtui.providers.ssh.host.required_tools import missing_tools
from etcdtui.providers.ssh.host.service.later_runs import changed_urls
from etcdtui.providers.ssh.host.settings.node_config import read_config, read_next_settings
from etcdtui.providers.ssh.host.settings.trial_start import runs_as_configured
from etcdtui.providers.ssh.stopped.last_use import read_nearby_use
from etcdtui.providers.survey import Failure, NodeSurvey, Section, Stamp, value_or_failure
from etcdtui.providers.tools import Work


def survey(
    host: EtcdHost,
    sections: Section,
    client_urls: Iterable[str] = (),
    *,
    send: Send | None = None,
    expects_exit: bool = False,
) -> NodeSurvey | None:
    """Survey a host. None if it waits for its sudo password, with which a later read could see more.

    Args:
        client_urls: the URLs of all members, to recognize the dependents.
        send: sends the first script, and may act on the host before it.
        expects_exit: whether that action ends etcd.

    Raises ProviderError or OutcomeUnknown if a script fails as a whole.
    """
    if not host.shell.has_passwordless_root() and host.shell.root is Root.PASSWORD:
        return None
    if not host.probed:
        host.probe()

    reading = _Reading(host, sections)
    reading.begin(send, expects_exit=expects_exit)
    if reading.is_outdated and (send is None or sections is not Section.SERVICE):
        reading = _Reading(host, sections)
        reading.begin()
    return reading.finish(client_urls)


class _SeenHost(EtcdHost):
    """A host as one detection shows it. Its commands go into the survey's script."""

    def __init__(self, host: EtcdHost, shell: BatchShell, probe: ProbeResult | Failure) -> None:
        super().__init__(
            host.given_name, host.connection, shell, host.configured, host.address, host.hints, host.container
        )
        self._name = host.name
        self._detection = host.detection
        self._report = host.report
        self._seen_probe = probe

    def probe(
        self, timeout: float = PROBE_TIMEOUT, *, full: bool = False, not_before: float | None = None
    ) -> ProbeResult:
        del timeout, full, not_before
        if isinstance(self._seen_probe, Failure):
            raise self._seen_probe.error
        return self._seen_probe


class _Reading:
    """One attempt at a survey."""

    def __init__(self, host: EtcdHost, sections: Section) -> None:
        self._host = host
        self._sections = sections
        self._shell = BatchShell(host.shell, host.full_probe_timeout)
        self._began = time.time()
        self._data_hints = host.data_dir.hints
        self._probe: ProbeResult | Failure = host.detection.probe or ProbeResult()
        self._stamp: Command | None = None
        self._values: dict[str, Any] = {}
        self.is_outdated = False

    def begin(self, send: Send | None = None, *, expects_exit: bool = False) -> None:
        """Send the first script, and update the detection."""
        host = self._host
        before = host.detection
        if Section.SERVICE not in self._sections:
            return

        # The stamp comes first, so that a change during the survey shows as a difference later.
        self._stamp = stamp_command(host, expects_exit=expects_exit)
        first = [*filter(None, [self._stamp]), *host.probe_commands(expects_exit=expects_exit)]
        self._shell.collect(self._readers(self._seen_host()))
        started_at = time.monotonic()
        self._shell.send(first, send)

        now = host.detection
        has_changed = (now.etcd, now.pid(host.configured)) != (before.etcd, before.pid(host.configured))
        if send is None and (has_changed or not now.probed):
            # Another thread may know a later state than this script.
            self._probe = value_or_failure(partial(host.probe, full=True))
        else:
            self._probe = value_or_failure(partial(host.accept_probe, self._shell.results, started_at))
        self.is_outdated = self._stamp != stamp_command(host)

    def finish(self, client_urls: Iterable[str]) -> NodeSurvey:
        """Read the sections from the results. Only a command that no script has had yet is still sent."""
        host = self._host
        seen = self._seen_host()
        values = self._values
        values.clear()
        self._shell.finish(self._readers(seen))

        if Section.DATA in self._sections:
            host.data_dir.hints = seen.data_dir.hints
            host.data_dir.staged = seen.data_dir.staged and host.data_dir.staged
        if values.pop("tools", None) is not None:
            host.shell.tools = self._shell.tools
        if (servers := values.get("dependents")) is not None and not isinstance(servers, Failure):
            # An API server can take long to answer, so it gets a command of its own.
            values["dependents"] = value_or_failure(
                lambda: ControlPlane(host, client_urls).dependents(servers)
            )
        return NodeSurvey(self._taken_stamp(), **values)

    def _taken_stamp(self) -> Stamp | None:
        if self._stamp is None or self.is_outdated or isinstance(self._probe, Failure):
            return None
        result = self._shell.results[self._stamp]
        return None if result.code else Stamp(self._stamp.argv, result.text.rstrip("\n"))

    def _seen_host(self) -> _SeenHost:
        return _SeenHost(self._host, self._shell, self._probe)

    def _readers(self, seen: EtcdHost) -> list[Callable[[], None]]:
        """Return the readers of the wanted fields. Those that can wait for a disk come last."""

        @cache
        def data() -> StoredData:
            seen.data_dir.hints = self._data_hints
            seen.data_dir.staged = self._host.data_dir.staged
            return seen.data_dir.inspect(since=self._began)

        readers: list[tuple[Section, str, Callable[[], object]]] = [
            (Section.TOOLS, "tools", partial(missing_tools, seen.files, [Work.CONTROL])),
            (Section.DEPENDENTS, "dependents", partial(look_for_servers, seen)),
            (Section.SERVICE, "settings", partial(read_next_settings, seen)),
            (Section.START, "start_obstacle", seen.service.start_obstacle),
            (Section.TRIAL, "runs_as_configured", partial(runs_as_configured, seen)),
            (Section.CONFIG, "config", partial(read_config, seen)),
            (Section.STORAGE, "storage", partial(host_storage, seen)),
            (Section.DATA, "data", data),
        ]
        if seen.is_manual and seen.probed_pid is None:
            readers.append((Section.LATER_RUNS, "changed_settings", partial(changed_urls, seen)))
            readers.append((Section.LATER_RUNS, "nearby_use", partial(read_nearby_use, seen, data)))

        def store(name: str, read: Callable[[], object]) -> None:
            self._values[name] = value_or_failure(read)

        return [partial(store, name, read) for section, name, read in readers if section in self._sections]
