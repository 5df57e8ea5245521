"""One host: its connection, its shell, and the etcd that was detected there."""

from __future__ import annotations

import contextlib
import json
import threading
import time
from collections.abc import Mapping, Sequence
from typing import Any

from etcdtui.errors import GuardRefused, NodeError, OutcomeUnknown, ProviderError
from etcdtui.model.formats import newer
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.connection.shell import TAKE, Shell, Watch, checked
from etcdtui.providers.ssh.connection.sudo import Root
from etcdtui.providers.ssh.host import detect
from etcdtui.providers.ssh.host.detect import (
    DetectedService,
    ServiceManager,
    ServiceSettings,
    unit_process,
)
from etcdtui.providers.ssh.host.flags import parse_flags, read_settings
from etcdtui.providers.ssh.host.manifest import MANIFEST
from etcdtui.providers.ssh.host.other_pods import exclude_known_others, exclude_others
from etcdtui.providers.ssh.host.probe import PROBE, ProbeResult, Process, parse_probe, probe_arguments
from etcdtui.providers.ssh.host.status import describe
from etcdtui.providers.ssh.host.supervision import KNOWN_UNITS, Action, supervisor_named
from etcdtui.providers.ssh.host.survey import SURVEY

FULL_PROBE_EVERY = 120.0
"""Seconds between two full probes, which are made as root where possible: sudo logs each."""
FULL_PROBE_SOON = 5.0
"""The same after its process started or ended, as another console may be at work; doubled each time."""
PROBE_TIMEOUT = 4.0
FULL_PROBE_TIMEOUT = 15.0
"""Seconds: an overloaded host is slow, and there the probe is needed most."""
RETIRED = "retired"
"""Name of the record of how etcd was run on a host that was decommissioned: it may be set up again."""
RECORDS = ".local/state/etcdtui"
"""Directory in the account's home on the host for the command lines of processes that were stopped."""


class Host:
    """A host whose etcd is looked for, by a connection and a shell; thread-safe.

    Args:
        name: the node's name in the console.
        configured: what the profile says of its etcd.
    """

    def __init__(self, name: str, connection: Connection, shell: Shell, configured: ServiceSettings) -> None:
        self.name = name
        self.connection = connection
        self.shell = shell
        self.configured = configured
        self.etcd = DetectedService()
        self.probed = False
        """Whether a full probe has succeeded."""
        self.available = False
        """Whether it runs no member and is set up for none, as far as known."""
        self._beside: frozenset[str] | None = None
        """Units that ran the etcds of other clusters when it was decommissioned; None before that is read."""
        self._last_probe: ProbeResult | None = None
        self._watch: Watch | None = None
        self._last_full_probe = float("-inf")
        self._last_change = float("-inf")
        """When its process was last seen to start or end."""
        self._lock = threading.Lock()

    # -- probing -----------------------------------------------------------------------------------

    def probe(self, timeout: float = PROBE_TIMEOUT, *, full: bool = False) -> ProbeResult:
        """Probe the host now. Raises ProviderError: it is not reached."""
        with self._lock:
            try:
                now = time.monotonic()
                if full or not self.probed or now - self._last_full_probe > self._full_probe_interval():
                    self._last_probe = self._probe_fully(timeout)
                    self._last_full_probe, self.probed = now, True
                else:
                    before = self._last_probe
                    self._last_probe = self._run_probe(self.etcd, timeout, full=False)
                    if before is not None:
                        _keep_hidden(before, self._last_probe)
                        if bool(before.processes) != bool(self._last_probe.processes):
                            self._last_change = now
                    if self._has_new_process(before, self._last_probe):
                        self._last_probe = self._probe_fully(timeout)
            except OutcomeUnknown as error:
                ending = error.message.rpartition("`")[2]
                raise ProviderError(f"{self.name}: its probe{ending}") from None
            return self._last_probe

    def _full_probe_interval(self) -> float:
        """Return the seconds until the next full probe: short after a change, then doubled."""
        return min(FULL_PROBE_EVERY, max(FULL_PROBE_SOON, self._last_full_probe - self._last_change))

    def _has_new_process(self, before: ProbeResult | None, probe: ProbeResult) -> bool:
        """Return whether a process is running that was not there when the settings were read."""
        if self.etcd.contained:
            # Only a full probe tells what runs a container.
            known = {process.pid for process in before.processes} if before is not None else set()
            return any(process.pid not in known for process in probe.processes)
        process = unit_process(probe) if self.etcd.unit else self._member_process(probe)
        return process is not None and process.argv != self.etcd.argv

    def _run_probe(self, detected: DetectedService, timeout: float, *, full: bool) -> ProbeResult:
        usual = MANIFEST if full and not self.configured.unit else ""
        manifest = detected.manifest or self.configured.manifest or usual
        unit = detected.unit or self.configured.unit
        data, wal = detected.data_dir, detected.settings.get("wal-dir", "")
        pid_file = self.configured.pid_file
        args = probe_arguments(unit, manifest, pid_file, data, wal, full=full, known_units=KNOWN_UNITS)
        if full:
            done = self.shell.run_privileged(["sh", "-c", PROBE + SURVEY, "sh", *args], timeout=timeout)
            probe = parse_probe(done.text)
        else:
            if self._watch is None or self._watch.args != tuple(args):
                if self._watch is not None:
                    self._watch.close()
                self._watch = Watch(self.name, self.connection, PROBE, args)
            probe = parse_probe(self._watch.ask(timeout))
            if self._last_probe is not None:
                probe.owner = self._last_probe.owner
                runners = {process.pid: process.runner for process in self._last_probe.processes}
                for process in probe.processes:
                    process.runner = runners.get(process.pid, "")
        probe = detect.exclude_strangers(probe, self.configured, detected, self.shell.uid)
        if full:
            exclude_others(probe, self.configured, detected, self._read)
        elif self._last_probe is not None:
            exclude_known_others(probe, self._last_probe)
        beside = self._beside
        if beside is None:
            beside = self._beside = frozenset(map(str, self.kept(RETIRED).get("beside", ())))
        for name in beside - {self.configured.unit}:
            probe.candidates.pop(name, None)
            probe.processes = [process for process in probe.processes if process.unit != name]
        return probe

    def _probe_fully(self, timeout: float) -> ProbeResult:
        timeout, asked = max(timeout, FULL_PROBE_TIMEOUT), self.etcd.unit or self.configured.unit
        probe = self._run_probe(self.etcd, timeout, full=True)
        detected = detect.detect(probe, self.configured, self.etcd, self._read)
        if detected.manager is ServiceManager.SYSTEMD:
            if detected.unit != asked:
                probe = self._run_probe(detected, timeout, full=True)
            known = not probe.processes and detected.unit == asked
            if detected.unit == self.etcd.unit:
                detected = self.etcd
            if known or detect.is_etcd_unit(probe, detected, self.configured):
                detected = detect.with_unit(detected, probe, self._read)
            elif probe.processes:
                detected = detect.as_process(probe, self.configured, self.etcd, self._read)
            else:
                # It ended meanwhile, and the unit was that of the login that had started it.
                detected = self.etcd
        configured = self.configured.unit or self.configured.manifest or self.configured.command
        if not self._runs(probe) and not configured and detected.manager is not ServiceManager.STATIC_POD:
            # A process that was stopped from here counts more than a unit that never ran.
            detected = self._recorded(detected)
        if detected.manifest not in ("", self.configured.manifest or MANIFEST, self.etcd.manifest):
            # It is elsewhere than was asked for.
            probe = self._run_probe(detected, timeout, full=True)
        self.etcd = DetectedService() if self._was_decommissioned(probe, detected) else detected
        self.available = self._is_available(probe)
        return probe

    def _runs(self, probe: ProbeResult) -> bool:
        """Return whether etcd is running there; with a configured pid file, whether it is that process."""
        return bool(self._member_process(probe) if self.configured.pid_file else probe.processes)

    def _member_process(self, probe: ProbeResult) -> Process | None:
        return detect.member_process(probe, self.configured, self.etcd)

    def _is_available(self, probe: ProbeResult) -> bool:
        """Return whether the host has never been set up for a member, as far as root can see."""
        detected = self.etcd
        if self._runs(probe) or (len(probe.candidates) > 1 and detected.manager is ServiceManager.UNKNOWN):
            return False
        if detected.settings.get("initial-cluster") or detected.settings.get("discovery-srv"):
            return False
        starts = detected.argv and not (self.configured_file and self._is_gone(self.configured_file))
        if detected.manager is not ServiceManager.SYSTEMD and (starts or probe.manifest in _THERE):
            return False
        if detected.contained:
            return False
        return not detected.data_dir or self._without_member(detected.data_dir)

    def _was_decommissioned(self, probe: ProbeResult, detected: DetectedService) -> bool:
        """Return whether another console decommissioned it and nothing could start its etcd."""
        if probe.processes or detect.is_configured(self.configured):
            return False
        if detected.manager is ServiceManager.STATIC_POD:
            gone = probe.manifest == "absent"
        else:
            gone = detected.manager is ServiceManager.PROCESS and not self.kept()
        return gone and bool(self.kept(RETIRED)) and self._without_member(detected.data_dir)

    def _without_member(self, data_dir: str) -> bool:
        return self.shell.has_passwordless_root() and self._is_gone(f"{data_dir}/member", data_dir)

    def _is_gone(self, path: str, within: str = "") -> bool:
        # What cannot be read may be there.
        test = ["sh", "-c", '[ -x "$(dirname "$1")" ] && [ ! -e "$2" ]', "sh", within or path, path]
        return self.shell.run_privileged(test).code == 0

    def require(self, action: Action) -> None:
        """Raise GuardRefused if an action is not offered for the way in which its etcd is run."""
        why, instead = self.etcd.refusal(action)
        if why:
            raise GuardRefused(f"{self.name}: {sanitize(why)}", sanitize(instead, 300))

    def require_stopped(self, what: str) -> ProbeResult:
        """Return a full probe of a stopped etcd. Raises NodeError if it is running."""
        probe = self.probe(full=True)
        state, detail, _ = describe(probe, self.etcd, self.configured, "")
        waits = probe.unit.get("SubState") == "auto-restart"
        if waits or state.has_process:
            raise NodeError(f"{self.name}: etcd is running ({detail}) and cannot be {what}", "stop it first")
        return probe

    def forget(self, detected: DetectedService | None = None) -> None:
        """Probe fully next time: its files were changed.

        Args:
            detected: what is known of its etcd from now on.
        """
        with self._lock:
            self.etcd, self.probed = detected or DetectedService(), False

    def refresh(self, detected: DetectedService | None = None) -> ProbeResult:
        """Probe fully now: its files were changed."""
        self.forget(detected)
        return self.probe(full=True)

    def text(self, path: str) -> str:
        """Return a file as text, empty if it does not exist; may prompt for sudo's password."""
        if not path:
            return ""
        done = self.shell.run_privileged(["cat", "--", path])
        if done.code and self.shell.root is Root.PASSWORD:
            done = self.shell.sudo(["cat", "--", path])
        return "" if done.code else done.text

    def _read(self, path: str) -> str:
        try:
            return self.shell.read(path).decode("utf-8", "replace")
        except NodeError:
            return ""

    # -- its settings --------------------------------------------------------------------------------

    @property
    def configured_file(self) -> str:
        """The configuration file that the profile's `command` names; empty for none."""
        return parse_flags(self.configured.command).get("config-file", "")

    @property
    def member_name(self) -> str:
        """The name with which its etcd is started."""
        return self.etcd.member_name or self.name

    def unit_property(self, name: str) -> str:
        """Return a property of the unit as of the last probe."""
        return self._last_probe.unit.get(name, "") if self._last_probe else ""

    # -- records on the host ---------------------------------------------------------------------------

    def record(self) -> None:
        """Save on the host how its process was started, so that it can be started again."""
        runs = self.etcd
        self.keep_command(
            runs.argv, runs.log_file, runs.uid, env=dict(runs.env), service=runs.service, label=runs.label,
            supervisor=runs.supervisor.name if runs.supervisor is not None else "", contained=runs.contained,
            data_dir=runs.data_dir,
        )  # fmt: skip

    def keep_command(self, argv: Sequence[str], log_file: str, uid: int, **more: Any) -> None:
        """Save on the host how its process is to be started. Raises NodeError.

        Args:
            more: fields of `DetectedService` for a process that has them.
        """
        self.keep("", {"argv": list(argv), "log": log_file, "uid": uid, "cwd": self.etcd.cwd, **more})

    def keep(self, what: str, values: Mapping[str, Any]) -> None:
        """Save values on the host, in the account's home. Raises NodeError."""
        script = 'cd && mkdir -p "$1" && take "$1/$2.json.part" "$3" && mv "$1/$2.json.part" "$1/$2.json"'
        text, name = json.dumps(values).encode(), self._record + (f".{what}" if what else "")
        self._beside = None
        done = self.shell.run(["sh", "-c", TAKE + script, "sh", RECORDS, name, str(len(text))], stdin=text)
        if done.code:
            raise NodeError(
                f"{self.name}: cannot save in ~/{RECORDS} how its etcd is run: {sanitize(done.err, 120)}",
                "free space there, or set its command line as `command` in the profile",
            )

    def kept(self, what: str = "") -> dict[str, Any]:
        """Return saved values; empty for none, and for those in a newer format."""
        name = self._record + (f".{what}" if what else "")
        done = self.shell.run(["sh", "-c", 'cat "$HOME/$1/$2.json" 2>/dev/null', "sh", RECORDS, name])
        with contextlib.suppress(ValueError):
            held = read_json(done.text)
            return held if isinstance(held, dict) and not newer(held) else {}
        return {}

    def drop_command(self, tag: str) -> None:
        """Forget how its process was started; the file is renamed."""
        script = 'cd && [ ! -e "$1/$2.json" ] || mv -- "$1/$2.json" "$1/$2.json.retired-$3"'
        checked(self.shell.run(["sh", "-c", script, "sh", RECORDS, self._record, tag]), self.name)

    @property
    def _record(self) -> str:
        return "".join(ch if ch.isalnum() or ch in "._-" else "_" for ch in self.name)

    def _recorded(self, detected: DetectedService) -> DetectedService:
        raw = self.kept()
        with contextlib.suppress(ValueError, KeyError, TypeError):
            argv = tuple(str(word) for word in raw["argv"])
            log = self.configured.log_file or str(raw["log"])
            env = {str(key): str(value) for key, value in raw.get("env", {}).items()}
            cwd, supervisor = str(raw.get("cwd", "")), supervisor_named(raw.get("supervisor", ""))
            settings = read_settings(argv, env, self._read, cwd)
            if raw.get("contained") is True:
                # Paths in its command line are those of its image.
                settings = {**settings, "data-dir": str(raw.get("data_dir", ""))}
            return DetectedService(
                manager=ServiceManager.SUPERVISED if supervisor else ServiceManager.PROCESS,
                pid_file=self.configured.pid_file, argv=argv, uid=int(raw["uid"]), log_file=log,
                settings=settings, cwd=cwd, env=env, supervisor=supervisor,
                service=str(raw.get("service", "")), label=str(raw.get("label", "")),
                contained=raw.get("contained") is True,
            )  # fmt: skip
        return detected


_THERE = ("present", "aside", "hidden")


def _keep_hidden(before: ProbeResult, now: ProbeResult) -> None:
    """Keep what only root sees as it was in the last full probe."""
    if now.data == "hidden":
        now.data = before.data
    now.space = now.space or before.space
    if now.manifest == "hidden":
        now.manifest = before.manifest
