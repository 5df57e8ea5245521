"""A host with its SSH connection, its shell and its detected etcd service."""

import json
import math
import threading
import time
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, Final

from etcdtui.debug_log import suppress
from etcdtui.errors import ManagedElsewhere, NodeError, ProviderError
from etcdtui.model.cluster import RunState
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.effective import ReadFile, read_settings
from etcdtui.model.settings.environment import read_environment_file
from etcdtui.model.settings.secret_values import public_command
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.model.untrusted import read_json
from etcdtui.providers.machine import machine_label
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.batch import Command, Results, run_together
from etcdtui.providers.ssh.connection.commands.chain import Link
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import (
    TAKE,
    CommandLost,
    HostCommand,
    Shell,
    ShellWatch,
    checked,
)
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.connection.hints import Hints, Subjects
from etcdtui.providers.ssh.connection.hop import NODE_NAME, HostId
from etcdtui.providers.ssh.host.detect import detection as detect
from etcdtui.providers.ssh.host.detect.detection import (
    DetectedService,
    ServiceManager,
    ServiceSettings,
    is_configured,
    served_by,
    unit_process,
)
from etcdtui.providers.ssh.host.detect.manifest import (
    MANIFEST,
    USUAL_PORT,
    client_urls,
    find_manifest,
    read_pod,
    settings_in,
)
from etcdtui.providers.ssh.host.detect.other_etcd import (
    is_local_only,
    is_standalone,
    listening_urls,
    set_aside,
)
from etcdtui.providers.ssh.host.detect.probe import (
    PROBE,
    OtherEtcd,
    ProbedProcess,
    ProbeResult,
    parse_probe,
    probe_arguments,
)
from etcdtui.providers.ssh.host.detect.status import describe, is_restarting
from etcdtui.providers.ssh.host.detect.supervision import (
    KNOWN_UNITS,
    HostAction,
    Supervisor,
    supervisor_named,
)
from etcdtui.providers.ssh.host.detect.survey import FULL_PROBE, IF_ROOTLESS
from etcdtui.providers.ssh.host.detect.unit import environment_files, unit_variables
from etcdtui.providers.ssh.host.last_process import LastProcess, is_known_record, left_out_fields
from etcdtui.providers.ssh.host.usual_files import UsualFiles, file_command, files_in


def exclude_others(
    probe: ProbeResult, configured: ServiceSettings, known: DetectedService, read: ReadFile
) -> None:
    """Mark other clusters' static pods as strangers, so that they are not mistaken for a stopped member.

    Args:
        probe: the result of a full probe.
    """
    pods = [] if is_configured(configured) else [process for process in probe.processes if process.in_pod]
    _exclude(
        probe, {process.pid for process in pods if _belongs_to_other_cluster(process, probe, known, read)}
    )


def _exclude(probe: ProbeResult, pids: Container[int]) -> None:
    probe.strangers += [process for process in probe.processes if process.pid in pids]
    probe.processes = [process for process in probe.processes if process.pid not in pids]


def _belongs_to_other_cluster(
    process: ProbedProcess, probe: ProbeResult, known: DetectedService, read: ReadFile
) -> bool:
    process_manifest = find_manifest(probe.pods, process.argv, read, process.pod)
    data = read_settings(process.argv, process.env, read).get("data-dir", "")
    elsewhere = "" not in (data, known.data_dir) and data != known.settings["data-dir"]
    if known.manager is ServiceManager.STATIC_POD:
        return process_manifest != known.manifest and elsewhere
    if known.manager is ServiceManager.SYSTEMD:
        return elsewhere and probe.unit.get("LoadState") != "not-found"
    if known.manager is not ServiceManager.UNKNOWN or USUAL_PORT in (served_by(process, read) or USUAL_PORT):
        return False
    # The profile does not name the member. Prefer the pod on the default port, or a unit enabled at boot.
    preferred = find_manifest(probe.pods, (), read)
    on_default_port = USUAL_PORT in client_urls(settings_in(read_pod(preferred, read), read))
    return (on_default_port and preferred != process_manifest) or any(probe.candidates.values())


FULL_PROBE_INTERVAL = 120.0
"""Interval in seconds between full probes. They run as root if possible, and sudo logs every call."""
MIN_FULL_PROBE_INTERVAL = 5.0
"""Initial interval between full probes after etcd starts or exits, in seconds.

Another console may be changing the host at that time. The interval doubles after each probe.
"""
CONTAINER_INTERVAL = 10.0
"""Interval in seconds between full probes while a container has no etcd. Only its engine knows why."""
PROBE_TIMEOUT = 4.0
FULL_PROBE_TIMEOUT = 15.0
"""Timeout in seconds for a full probe. It is long because the probe matters most on an overloaded host."""
ENGINE_TIMEOUT = 60.0
"""The same for a container. Its engine does not answer while it starts or stops one."""
KUBESPRAY_ENVIRONMENT = "/etc/etcd.env"
RETIRED = "retired"
"""Name of the record that stores a decommissioned host's former service, for setting the host up again."""
RECORDS = ".local/state/etcdtui"
"""Directory under the login account's home that stores the command lines of stopped etcd processes."""
_IS_GONE = Script(EXISTS, '[ -x "$(dirname "$1")" ] && is_absent "$2"', needs="dirname")
_EXISTS = Script(EXISTS, '! exists "$1" || echo yes')
_KEEP = Script(
    TAKE,
    "umask 077; ",
    'cd && mkdir -p "$1" && take "$1/$2.json.part" "$3" && mv "$1/$2.json.part" "$1/$2.json"',
    needs="mkdir mv",
)
_KEPT = Script('cat "$HOME/$1/$2.json" 2>/dev/null', needs="cat")
_RETIRE = Script(
    'cd || exit; [ ! -e "$1/$2.json" ] || mv -- "$1/$2.json" "$1/$2.json.retired-$3"', needs="mv"
)


@dataclass(frozen=True, slots=True)
class Detection:
    """Everything that the probes have found on a host. The host replaces it whole. Times are monotonic."""

    started_at: float = -math.inf
    """When the last probe began."""
    full_probe_at: float = -math.inf
    """When the last full probe began that was due or requested."""
    changed_at: float = -math.inf
    """When etcd was last seen to start or exit."""
    probe: ProbeResult | None = None
    is_full: bool = False
    etcd: DetectedService = field(default_factory=DetectedService)
    probed: bool = False
    """Whether `etcd` comes from a full probe. Otherwise it is only assumed."""
    available: bool = False
    """Whether the host is free: as far as known, it runs no member and is not set up for one."""
    machine: str = ""
    """The `machine_label` of the host; empty before the first probe."""
    unlisted: str = ""
    """`ProbeResult.unlisted` of the last full probe."""
    other_units: frozenset[str] | None = None
    """Units of other clusters' members, recorded when the host was decommissioned. None until loaded."""
    read_errors: Mapping[str, str] = field(default_factory=dict)
    """By path, the errors of the files that could not be read, or were not found."""
    hidden_settings: Unknown | None = None
    """The reason why etcd's settings, and with them its URLs, cannot be read without root."""
    files: Mapping[str, str] = field(default_factory=dict, repr=False)
    """By path, the texts that the last full probe has read; empty for a missing file."""
    others: tuple[OtherEtcd, ...] = ()
    is_confirmed: bool = False
    """Whether a standalone etcd on this host is known to be the cluster's."""

    @property
    def is_standalone(self) -> bool:
        """Whether etcd's settings are known, and name no cluster."""
        return self.etcd.is_plain and self.hidden_settings is None and is_standalone(self.etcd.settings)

    @property
    def has_failed_unit(self) -> bool:
        """Whether the unit has failed, or is being started."""
        state = self.probe.unit.get("ActiveState") if self.probe and self.etcd.unit else None
        return state in ("failed", "activating")

    @property
    def has_lost_process(self) -> bool:
        """Whether only a command is remembered, whose data directory is gone."""
        is_remembered = self.etcd.manager is ServiceManager.PROCESS and self.etcd.found is None
        probe = self.probe
        return is_remembered and probe is not None and not probe.processes and probe.data == "absent"

    def answer(self, not_before: float, *, full: bool) -> ProbeResult | None:
        """Return the last probe if it began late enough, and is of the required kind."""
        is_enough = self.probed and (self.is_full or not full)
        return self.probe if is_enough and self.started_at >= not_before else None

    @property
    def is_complete(self) -> bool:
        """Whether the data directory has been probed too. Without a hint, the first probe only finds it."""
        return self.probe is not None and bool(self.probe.data or not self.etcd.data_dir)

    def is_vacant(self, configured: ServiceSettings) -> bool:
        """Return whether a member's data may be on the host, although nothing is known to run it."""
        etcd, probe = self.etcd, self.probe
        if not self.probed or probe is None or probe.processes or probe.strangers or self.unlisted:
            return False
        if configured.unit or configured.container or etcd.found or etcd.has_image or etcd.server:
            return False
        if etcd.unit:
            # Debian's package has a unit without settings.
            is_idle = probe.unit.get("ActiveState") == "inactive" and self.hidden_settings is None
            return is_idle and not (etcd.peer_urls or etcd.config_file)
        return not etcd.argv

    def pid(self, configured: ServiceSettings) -> int | None:
        """Return the PID of the member's etcd, if the last probe has found one."""
        if self.probe is None:
            return None
        _, _, pid = describe(self.probe, self.etcd, configured, "")
        return pid

    def needs_full_probe(self, now: float) -> bool:
        """The interval between full probes is short after a change, and then doubles."""
        interval = max(MIN_FULL_PROBE_INTERVAL, self.full_probe_at - self.changed_at)
        is_idle = self.etcd.container is not None and not (self.probe and self.probe.processes)
        longest = CONTAINER_INTERVAL if is_idle else FULL_PROBE_INTERVAL
        return not self.probed or now - self.full_probe_at > min(longest, interval)


class Host:
    """Probes one host for its etcd service over SSH. Thread-safe.

    Args:
        name: the node name shown in the console.
        configured: the profile's settings for the etcd service on this host.
        address: for a host that is named after its member, the address from the member list.
        hints: name the unit, directories and files to read with the first probe.
        container: the name of the node's container, on a machine that has several.
    """

    def __init__(
        self,
        name: str,
        connection: Connection,
        shell: Shell,
        configured: ServiceSettings,
        address: str = "",
        hints: Hints | None = None,
        container: str = "",
    ) -> None:
        self.container: Final = container
        self.id: Final = HostId(name)
        self.given_name: Final = name
        """The name in the profile. It stays when the node is renamed after its member."""
        self.address: Final = address
        self.connection: Final = connection
        self.shell: Final = shell
        self.configured: Final = configured
        self.hints: Final = hints or Hints()
        self.usual_files: Final = UsualFiles(shell, self.hints)
        self.last_process = LastProcess()
        """The inventory gives it a file."""
        self.on_start: Callable[[], None] = lambda: None
        """Causes a poll, because etcd has started, or a step has ended it. It must not block."""
        self.acted_at = -math.inf
        """The monotonic time at which a step was last known to have started or ended etcd."""
        self.answered = threading.Event()
        """Set whenever its etcd answers a request."""
        self.unsearched = "the host was not searched"
        """The reason why the search for a stopped member may have missed one. Untrusted text."""
        self._name = name
        self._keeps_name = bool(address or container)
        self._detection = Detection()
        self._is_probing = False
        self._watch: ShellWatch | None = None
        self._cv = threading.Condition()

    @property
    def name(self) -> str:
        return self._name

    @property
    def detection(self) -> Detection:
        return self._detection

    @property
    def etcd(self) -> DetectedService:
        return self._detection.etcd

    @property
    def probed(self) -> bool:
        return self._detection.probed

    @property
    def available(self) -> bool:
        return self._detection.available

    @property
    def other_units(self) -> frozenset[str]:
        """The units of other clusters that probes leave out."""
        known = self._detection
        return frozenset(other.unit for other in known.others if other.unit) | (known.other_units or set())

    def take_member_name(self, taken: Container[str]) -> None:
        """Take the name of the host's member, at most once, unless it is in `taken`."""
        with self._cv:
            name = self.etcd.member_name
            if (
                not self._keeps_name
                and self.etcd.peer_urls
                and NODE_NAME.fullmatch(name)
                and name not in taken
            ):
                self._name = self.shell.name = name
                self._keeps_name = True

    # -- probing -----------------------------------------------------------------------------------

    def probe(
        self, timeout: float = PROBE_TIMEOUT, *, full: bool = False, not_before: float | None = None
    ) -> ProbeResult:
        """Return a probe that began at `not_before` or later; by default, after this call.

        One probe runs at a time, because sshd limits the sessions. Callers that wait for it share the next.

        Raises ProviderError if the host is unreachable.
        """
        not_before = time.monotonic() if not_before is None else not_before
        while True:
            with self._cv:
                while (probe := self._detection.answer(not_before, full=full)) is None and self._is_probing:
                    self._cv.wait()
                if probe is not None:
                    return probe
                known = self._detection
                self._is_probing = True
            self._update_detection(known, partial(self._detect, known, timeout, full=full))

    def probe_commands(self, *, expects_exit: bool = False) -> list[Command]:
        """Return the reads of a full probe, for a script that has further sections. See `accept_probe`."""
        return _Detector(self, self._detection).commands(with_saved=expects_exit)

    def accept_probe(self, results: Results, started_at: float) -> ProbeResult:
        """Like a full `probe`, from the results of `probe_commands`. Only what they lack is read."""
        with self._cv:
            self._cv.wait_for(lambda: not self._is_probing)
            known = self._detection
            self._is_probing = True

        def detect() -> Detection:
            new = self._detect(known, PROBE_TIMEOUT, full=True, results=results)
            return replace(new, started_at=started_at)

        self._update_detection(known, detect)
        return self.probe(full=True, not_before=started_at)

    @property
    def full_probe_timeout(self) -> float:
        return ENGINE_TIMEOUT if self.etcd.container is not None or self.container else FULL_PROBE_TIMEOUT

    def _update_detection(self, known: Detection, detect: Callable[[], Detection]) -> None:
        """Run the one probe for which the caller has set `_is_probing`."""
        # If the probe fails, the next one leaves out the files, because they may be what hangs.
        new = replace(known, files={})
        try:
            new = detect()
        finally:
            with self._cv:
                # A probe that overlaps a change of the host may have missed it, and is repeated.
                if self._detection is known:
                    self._detection = new
                    # A free host keeps its name when it gets a member, because a running plan uses it.
                    self._keeps_name |= new.available
                self._is_probing = False
                self._cv.notify_all()
        if known.probed and new.pid(self.configured) not in (None, known.pid(self.configured)):
            self.on_start()

    def _detect(
        self, known: Detection, timeout: float, *, full: bool, results: Results | None = None
    ) -> Detection:
        try:
            with nullcontext() if results else self.shell.series():
                return _Detector(self, known, results).run(timeout, full=full)
        except CommandLost as error:
            raise ProviderError(f"{self.name}: its probe{error.ending}") from None

    def ask_watch(self, args: Sequence[str], timeout: float) -> str:
        """Return the output of a light probe. Only for the one probe that is running."""
        if self._watch is None or self._watch.args != tuple(args):
            self.stop_probing()
            self._watch = ShellWatch(self.name, self.connection, PROBE, args)
        return self._watch.ask(timeout * self.connection.time_factor)

    def stop_probing(self) -> None:
        """Close the remote shell that runs the probes."""
        if self._watch is not None:
            self._watch.close()

    def note_manifest(self, place: str) -> None:
        """Record a move of the manifest. Only full probes can see into a directory of mode 0700."""
        with self._cv:
            probe = self._detection.probe
            self._detection = replace(self._detection, probe=probe and replace(probe, manifest=place))

    def note_settings(self, settings: Mapping[str, str]) -> None:
        """Record a change of settings that does not affect the detection of the service."""
        with self._cv:
            self._detection = replace(self._detection, etcd=replace(self.etcd, settings=settings))

    def unread_settings(self, detection: Detection | None = None) -> Unknown | None:
        """Return the error of a source of settings that is unreadable. It may name another data directory."""
        known = detection or self.detection
        unit = known.probe.unit if known.probe else {}
        if known.etcd.unit and not unit:
            return Unknown(f"{self.name}: systemctl does not show {known.etcd.unit}")
        config = "" if known.etcd.contained else known.etcd.config_file
        for path in (config, *environment_files(unit)):
            if (error := known.read_errors.get(path)) and attempt(partial(self.exists, path)) is not False:
                return Unknown(error)
        return None

    def exists(self, path: str) -> bool:
        """Return whether a path exists, without a prompt. Raises NodeError if that is unknown."""
        return bool(checked(self.shell.run_privileged(script(_EXISTS, path)), self.name).out)

    def require(self, action: HostAction) -> None:
        """Raise ManagedElsewhere if the detected service does not support an action."""
        why, instead = self.etcd.refusal(action)
        if why:
            row = self.etcd.supervisor or Supervisor(name="")
            message = f"{self.name}: {sanitize(why)}"
            hint = sanitize(instead, 300)
            raise ManagedElsewhere(message, hint, row.procedures, row.is_distribution)

    def require_stopped(self, what: str) -> ProbeResult:
        """Run a full probe and return it. Raises NodeError if etcd is running, or may be."""
        probe = self.probe(full=True)
        state, detail, _ = describe(probe, self.etcd, self.configured, "")
        if is_restarting(probe, self.etcd) or state.has_process:
            raise NodeError(f"{self.name}: etcd is running ({detail}) and cannot be {what}", "stop it first")
        is_hidden = probe.hides_pidfile or self.etcd.container or (self.etcd.unit and not probe.unit)
        if state is RunState.UNKNOWN and is_hidden:
            raise NodeError(f"{self.name}: etcd may be running ({detail}) and cannot be {what}")
        return probe

    def forget(self, detected: DetectedService | None = None) -> None:
        """Force a full probe next time, because the host's files have changed.

        Args:
            detected: the service to assume until then.
        """
        with self._cv:
            self._detection = replace(self._detection, etcd=detected or DetectedService(), probed=False)

    def refresh(self, detected: DetectedService | None = None) -> ProbeResult:
        """Run a full probe now, because the host's files have changed."""
        self.forget(detected)
        return self.probe(full=True)

    def confirm(self) -> None:
        """Record that the detected etcd is the cluster's, so that its loopback URLs may be used."""
        with self._cv:
            confirmed = replace(self._detection, is_confirmed=True)
            self._detection = replace(confirmed, etcd=_with_client_urls(confirmed))

    def rule_out(self, cluster_id: int = 0) -> None:
        """Record that the detected etcd is not the member, and detect the host again without it."""
        with self._cv:
            known = self._detection
            etcd = known.etcd
            pid = known.pid(self.configured)
            other = OtherEtcd(etcd.unit, pid, etcd.argv, etcd.data_dir, cluster_id, is_ruled_out=True)
            # A process that ran beside it may be the member.
            earlier = [other for other in known.others if other.is_ruled_out]
            self._detection = replace(known, others=(*earlier, other), is_confirmed=False)
        self.refresh()

    def take_found(self, detected: DetectedService) -> None:
        """Use the result of a search. The host was never free, so it may still be named after its member."""
        self.refresh(detected)
        with self._cv:
            self._keeps_name = bool(self.address or self.container) or self._name != self.given_name

    def text(self, path: str) -> str:
        """Return a file's text, or an empty string if it does not exist. May prompt for the sudo password.

        Raises NodeError if it cannot be read, because an edit of the empty text would drop its content.
        """
        if not path:
            return ""
        result = self.shell.run_privileged(["cat", "--", path])
        if result.code and self.shell.root is Root.PASSWORD:
            result = self.shell.sudo(["cat", "--", path])
        return "" if result.code and not self.exists(path) else checked(result, self.name).text

    def _read(self, path: str) -> str:
        with suppress(NodeError):
            return self.usual_files.read(path).decode("utf-8", "replace")
        return ""

    # -- settings ------------------------------------------------------------------------------------

    @property
    def configured_file(self) -> str:
        """The ``--config-file`` in the profile's `command`, or an empty string."""
        return parse_flags(self.configured.command).get("config-file", "")

    @property
    def member_name(self) -> str:
        """The ``--name`` of the etcd on this host. Defaults to the node name."""
        return self.etcd.member_name or self.name

    def etcdctl_variables(self) -> dict[str, str]:
        """Return the ``ETCDCTL_*`` variables in the unit's environment, or else in kubespray's file."""
        if (container := self.etcd.container) is not None:
            container_variables = {
                name: value for name, value in container.env.items() if name.startswith("ETCDCTL_")
            }
            return {name: self.etcd.file_on_host(value) for name, value in container_variables.items()}
        unit = probe.unit if (probe := self._detection.probe) else {}
        variables = unit_variables(unit)
        for path in environment_files(unit):
            variables |= read_environment_file(self._read(path))
        if not any(name.startswith("ETCDCTL_") for name in variables):
            variables = read_environment_file(self._read(KUBESPRAY_ENVIRONMENT))
        return {name: value for name, value in variables.items() if name.startswith("ETCDCTL_")}

    def unit_property(self, name: str) -> str:
        """Return a property of the unit as of the last probe."""
        return probe.unit.get(name, "") if (probe := self._detection.probe) else ""

    # -- records on the host ---------------------------------------------------------------------------

    def record(self) -> None:
        """Save the command line of the etcd process on the host, so that it can be started again."""
        self.last_process.forget()
        self.keep("", self._running_command())

    def plan_record(self) -> Link:
        """Return `record` as a part of the script that stops etcd."""
        return Link(self._saving("", self._running_command()), self._not_saved)

    def _running_command(self) -> dict[str, Any]:
        detected = self.etcd
        return self._adopt_command(
            detected.argv,
            detected.log_file,
            detected.uid,
            env=dict(detected.env),
            service=detected.service,
            label=detected.label,
            supervisor=detected.supervisor.name if detected.supervisor is not None else "",
            contained=detected.contained,
            data_dir=detected.data_dir,
        )

    def keep_command(self, argv: Sequence[str], log_file: str, uid: int, **more: Any) -> None:
        """Save the command for starting etcd on the host. Raises NodeError on failure.

        Args:
            more: additional `DetectedService` fields to save.
        """
        self.last_process.forget()
        self.keep("", self._adopt_command(argv, log_file, uid, **more))

    def _adopt_command(self, argv: Sequence[str], log_file: str, uid: int, **more: Any) -> dict[str, Any]:
        """Return the record of a command, which is no longer only a proposal."""
        with self._cv:
            if self.etcd.found is not None:
                self._detection = replace(self._detection, etcd=replace(self.etcd, found=None))
        command = {"argv": list(argv), "log": log_file, "uid": uid, "cwd": self.etcd.cwd, **more}
        if tuple(argv[:1]) == self.etcd.argv[:1]:
            command["binary"] = self.etcd.program
        if uid == self.etcd.uid:
            command["groups"] = list(self.etcd.groups)
        return {**command, **left_out_fields(self.etcd.left_out), "saved_at": time.time()}

    def keep(self, what: str, values: Mapping[str, Any]) -> None:
        """Save values as a JSON record in the login account's home. Raises NodeError on failure."""
        try:
            result = self._saving(what, values).call()
        finally:
            with self._cv:
                # A new value also makes a running probe start over, which may have read the old record.
                units = None if what == RETIRED else self._detection.other_units
                self._detection = replace(self._detection, other_units=units)
        if result.code:
            raise self._not_saved(result)

    def _saving(self, what: str, values: Mapping[str, Any]) -> HostCommand:
        text = json.dumps(values).encode()
        name = self.record_name + (f".{what}" if what else "")
        return HostCommand(self.shell, script(_KEEP, RECORDS, name, str(len(text))), root=False, stdin=text)

    def _not_saved(self, result: CommandResult) -> NodeError:
        return NodeError(
            f"{self.name}: cannot save the start command in ~/{RECORDS}: {sanitize(result.err, 120)}",
            "free up disk space there, or set the command line as `command` in the profile",
        )

    def kept(self, what: str = "") -> dict[str, Any]:
        """Return the values of a saved record. Empty if it is missing or has a newer format."""
        return _values_of(self.shell.run(self.record_reader(what)).text)

    def record_reader(self, what: str) -> list[str]:
        return script(_KEPT, RECORDS, self.record_name + (f".{what}" if what else ""))

    def drop_command(self, tag: str) -> None:
        """Retire the saved start command by renaming its file."""
        self.last_process.forget()
        checked(self.shell.run(script(_RETIRE, RECORDS, self.record_name, tag)), self.name)

    @property
    def record_name(self) -> str:
        return "".join(ch if ch.isalnum() or ch in "._-" else "_" for ch in self.address or self.given_name)


@dataclass(frozen=True, slots=True)
class _Survey:
    """The output of a full probe, with its arguments."""

    subjects: Subjects
    options: tuple[str, bool]
    """The manifest, and whether the containers were listed."""
    output: str

    def result_for(self, wanted: Subjects) -> ProbeResult:
        """Leave out the subjects that were only hinted, so that a wrong hint cannot affect the detection."""
        probe = parse_probe(self.output)
        if not wanted.unit:
            probe = replace(probe, unit={})
        return probe if wanted.data_dir else replace(probe, data="", owner=-1, space=())


class _Detector:
    """Derives a host's next `Detection` from the known one. No other thread sees the steps in between."""

    def __init__(self, host: Host, known: Detection, results: Results | None = None) -> None:
        self._host = host
        self._known = known
        self.shell = host.shell
        self.configured = host.configured
        self.etcd = known.etcd
        self._last_probe = known.probe
        self._beside = known.other_units
        self._others = known.others
        self._read_errors = dict(known.read_errors)
        self._first_survey: _Survey | None = None
        self._results = dict(results or {})
        """Of the last script."""
        self._files: dict[str, str] = {}
        self._saved_command = Command(tuple(host.record_reader("")), is_privileged=False)
        self._reads_saved_command = False

    def commands(self, *, with_saved: bool) -> list[Command]:
        """Return the sections of a full probe for the known service."""
        self._reads_saved_command = self._will_need_saved_command(has_exited=with_saved)
        arguments = self._arguments(self._subjects(self.etcd), self._options(self.etcd, full=True), full=True)
        return [Command(tuple(script(FULL_PROBE, *arguments))), *self._further_commands()]

    def _further_commands(self) -> list[Command]:
        """Return the reads that the detection is likely to need after a full probe."""
        known = self._known
        paths = dict.fromkeys((*known.files, *known.read_errors)) if known.files else ()
        files = [file_command(path) for path in paths]
        return [*files, self._saved_command] if self._reads_saved_command else files

    def run(self, timeout: float, *, full: bool) -> Detection:
        now = time.monotonic()
        before = self._last_probe
        new = replace(self._known, started_at=now)
        can_read_more = new.hidden_settings is not None and self.shell.has_passwordless_root()
        if full or before is None or can_read_more or new.needs_full_probe(now):
            new = replace(new, full_probe_at=now)
        else:
            probe = self._run_probe(self.etcd, timeout, full=False)
            _keep_hidden(before, probe)
            if bool(before.processes) != bool(probe.processes):
                new = replace(new, changed_at=now)
            if not self._has_new_process(before, probe):
                return replace(new, probe=probe, is_full=False, other_units=self._beside)
        # With sudo, it takes a second session. A poll must not cause a further login.
        self._reads_saved_command = full and self._will_need_saved_command()
        probe = self._probe_fully(timeout)
        self._set_aside(probe, detect.running_beside(probe, self.configured, self.etcd, self._read))
        self._host.hints.subjects = subjects = self._subjects(self.etcd)
        if (first := self._first_survey) and not probe.data and first.subjects.includes(subjects):
            hinted = first.result_for(subjects)
            probe.data = hinted.data
            probe.space = hinted.space
        new = replace(
            new, probe=probe, is_full=True, etcd=self.etcd, probed=True, unlisted=probe.unlisted,
            other_units=self._beside, others=self._others, read_errors=self._read_errors, files=self._files,
            machine=probe.host and machine_label(probe.host, probe.machine_id),
        )  # fmt: skip
        is_available = self._is_available(probe) and self._host.unread_settings(new) is None
        new = replace(new, available=is_available, hidden_settings=self._hidden_settings(new, probe))
        return replace(new, etcd=_with_client_urls(new))

    def _set_aside(self, probe: ProbeResult, others: Iterable[OtherEtcd]) -> None:
        self._others += tuple(others)
        set_aside(probe, self._others)

    def _hidden_settings(self, new: Detection, probe: ProbeResult) -> Unknown | None:
        if self.shell.has_passwordless_root() or self.etcd.contained:
            return None

        process = self._member_process(probe)
        flags = parse_flags(self.etcd.argv)
        uses_variables = not (self.etcd.unit or "config-file" in flags or "advertise-client-urls" in flags)
        # The same permission protects the link to a process's binary and its variables.
        if uses_variables and process is not None and not process.exe:
            return Unknown(f"{self._host.name}: the variables of its etcd process cannot be read")
        return self._host.unread_settings(new) if new.read_errors else None

    def _has_new_process(self, before: ProbeResult, probe: ProbeResult) -> bool:
        """Return whether etcd has started or changed its command line since its settings were read."""
        if self.etcd.container is not None or self.etcd.clusters is not None:
            # The engine must tell why a process has gone, and which container a new one is in.
            if self.etcd.container is not None and before.processes:
                return {p.pid for p in probe.processes} != {p.pid for p in before.processes}
            return not probe.pids <= before.pids
        if self.etcd.contained:
            # Only a full probe can identify a container's runtime, so any new pid needs one.
            known = {process.pid for process in before.processes}
            return any(process.pid not in known for process in probe.processes)
        process = unit_process(probe) if self.etcd.unit else self._member_process(probe)
        return process is not None and process.argv != self.etcd.argv

    def _subjects(self, detected: DetectedService) -> Subjects:
        return Subjects(detected.unit or self.configured.unit, detected.data_dir, detected.wal_dir)

    def _arguments(self, subjects: Subjects, options: tuple[str, bool], *, full: bool) -> list[str]:
        manifest, wants_container = options
        return probe_arguments(
            subjects.unit, manifest, self.configured.pid_file, subjects.data_dir, subjects.wal_dir,
            full=full, known_units=KNOWN_UNITS, wants_container=wants_container,
        )  # fmt: skip

    def _survey(self, wanted: Subjects, options: tuple[str, bool], timeout: float) -> _Survey:
        """Run a full probe. A host's first one also reads the hinted subjects, which can save the next."""
        first = self._first_survey
        if first is not None and first.options == options and first.subjects.includes(wanted):
            return first
        is_first = first is None and self._known.probe is None
        hinted = self._host.hints.subjects
        subjects = hinted if is_first and hinted.includes(wanted) else wanted
        if is_first:
            # A hint that makes the probe hang, such as a dead mount, is not used again.
            self._host.hints.subjects = Subjects()
        result = self._run_survey(script(FULL_PROBE, *self._arguments(subjects, options, full=True)), timeout)
        survey = _Survey(subjects, options, checked(result, f"{self._host.name}: its probe has failed").text)
        if is_first:
            self._first_survey = survey
        return survey

    def _options(self, detected: DetectedService, *, full: bool) -> tuple[str, bool]:
        usual = MANIFEST if full and not self.configured.unit else ""
        manifest = detected.manifest or self.configured.manifest or usual
        return manifest, bool(self._host.container or self.configured.container or detected.container)

    def _run_probe(self, detected: DetectedService, timeout: float, *, full: bool) -> ProbeResult:
        options = self._options(detected, full=full)
        subjects = self._subjects(detected)
        unit = subjects.unit
        args = self._arguments(subjects, options, full=full)
        if full:
            probe = self._survey(subjects, options, timeout).result_for(subjects)
            self._mark_unprivileged(probe, detected)
            if probe.has_podman and not unit and self.shell.uid != 0 and self.shell.has_passwordless_root():
                self._add_rootless(probe, script(FULL_PROBE, *args), timeout)
        else:
            probe = parse_probe(self._host.ask_watch(args, timeout))
            is_blind = probe.hides_processes and not probe.processes and not unit
            if is_blind and self.shell.has_passwordless_root():
                probe = parse_probe(self.shell.run_privileged(script(PROBE, *args), timeout=timeout).text)
            if self._last_probe is not None:
                probe.owner = self._last_probe.owner
                earlier = {process.pid: process for process in self._last_probe.processes}
                for process in probe.processes:
                    if (same := earlier.get(process.pid)) is not None:
                        process.runner, process.container = same.runner, same.container
        if not probe.has_searched:
            raise NodeError(
                f"{self._host.name}: its processes cannot be listed", "check that grep works there"
            )
        probe = detect.exclude_unrelated_processes(probe, self.configured, detected, self.shell.uid)
        set_aside(probe, self._others)
        if full:
            exclude_others(probe, self.configured, detected, self._read)
        elif self._last_probe is not None:
            # Only a full probe can assign a pod to another cluster.
            _exclude(probe, {process.pid for process in self._last_probe.strangers if process.in_pod})
        for name in self._load_other_units() - {self.configured.unit}:
            probe.candidates.pop(name, None)
            probe.processes = [process for process in probe.processes if process.unit != name]
        _keep_container(probe, detected)
        return probe

    def _mark_unprivileged(self, probe: ProbeResult, known: DetectedService) -> None:
        """A container that was listed without root needs none, also after sudo has got its password."""
        earlier = known.container.id if known.container and not known.container.needs_root else ""
        probe.containers = [
            replace(container, needs_root=container.id != earlier and self.shell.has_passwordless_root())
            for container in probe.containers
        ]

    def _add_rootless(self, probe: ProbeResult, survey: Sequence[str], timeout: float) -> None:
        """Add the login account's containers, which root's Podman does not list."""
        unprivileged = parse_probe(self.shell.run(script(IF_ROOTLESS, *survey), timeout=timeout).text)
        listed = {container.id for container in probe.containers}
        probe.containers += (
            replace(container, needs_root=False)
            for container in unprivileged.containers
            if container.id not in listed
        )
        by_pid = {process.pid: process.container for process in unprivileged.processes}
        for process in probe.processes:
            process.container = process.container or by_pid.get(process.pid, "")

    def _run_survey(self, argv: Sequence[str], timeout: float) -> CommandResult:
        """Return the result of a full probe. One that has been sent already is used only once."""
        command = Command(tuple(argv))
        if command not in self._results and self._beside is not None:
            self._results = run_together(self.shell, [command, *self._further_commands()], timeout)
        if command in self._results:
            return self._results.pop(command)

        record, result = self._host.usual_files.run_both(self._host.record_reader(RETIRED), argv, timeout)
        self._load_other_units(record)
        return result

    def _load_other_units(self, record: str | None = None) -> frozenset[str]:
        if (units := self._beside) is None:
            values = self._host.kept(RETIRED) if record is None else _values_of(record)
            units = self._beside = frozenset(map(str, values.get("beside", ())))
        return units

    def _probe_fully(self, timeout: float) -> ProbeResult:
        timeout = max(timeout, self._host.full_probe_timeout)
        asked = self.etcd.unit or self.configured.unit
        self._host.usual_files.forget()
        probe = self._run_probe(self.etcd, timeout, full=True)
        self._set_aside(probe, detect.started_meanwhile(probe, self.configured, self.etcd, self._read))
        if self._known.available and self._known.probed and asked and (probe.processes or probe.strangers):
            # Someone has set up this spare host, and perhaps not with the unused unit that it had.
            self.etcd, asked = DetectedService(), self.configured.unit
            probe = self._run_probe(self.etcd, timeout, full=True)
        detected = detect.detect(probe, self.configured, self.etcd, self._read, self._host.container)
        if detected.container is not None or detected.clusters is not None:
            _keep_container(probe, detected)
            # A process that etcdtui has stopped goes before a container that it has never seen running.
            is_guess = not (
                probe.pids or self.etcd.container or self._host.container or self.configured.container
            )
            recorded = self._recorded(detected, self._host.kept()) if is_guess else detected
            self.etcd = detected if recorded.contained else recorded
            return probe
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
                # etcd exited between the probes, and the unit was only the login session that had started it.
                detected = self.etcd
        configured = self.configured.unit or self.configured.manifest or self.configured.command
        is_settled = (
            configured or detected.is_pod or (detected.found is not None and detected.found.is_chosen)
        )
        if not self._runs(probe) and not is_settled:
            # Prefer the saved command of a process that etcdtui stopped over a unit that never ran.
            detected = self._stopped_process(probe, detected)
        elif (
            self._runs(probe) and not configured and not (detected.unit and is_standalone(detected.settings))
        ):
            # The empty etcd that a package starts at boot must not erase the member's command.
            self._host.last_process.note(detected, probe.machine_id, probe.pids)
        if detected.found is not None and not detected.found.is_chosen:
            probe, detected = self._unless_set_up(probe, detected, timeout)
        if detected.manifest not in ("", self.configured.manifest or MANIFEST, self.etcd.manifest):
            # The manifest is not at the path that was probed, so probe again.
            probe = self._run_probe(detected, timeout, full=True)
        self.etcd = DetectedService() if self._was_decommissioned(probe, detected) else detected
        return probe

    def _unless_set_up(
        self, probe: ProbeResult, found: DetectedService, timeout: float
    ) -> tuple[ProbeResult, DetectedService]:
        """Give up a found member once its data has moved, or once a unit has its settings again."""
        if probe.data != "absent" and not probe.candidates:
            return probe, found

        unit_probe, detected = probe, detect.detect(probe, self.configured, DetectedService(), self._read)
        if detected.manager is ServiceManager.SYSTEMD:
            unit_probe = self._run_probe(detected, timeout, full=True)
            detected = detect.with_unit(detected, unit_probe, self._read)

        is_set_up = not set(detected.peer_urls).isdisjoint(found.peer_urls)
        return (unit_probe, detected) if is_set_up or probe.data == "absent" else (probe, found)

    def _will_need_saved_command(self, *, has_exited: bool = False) -> bool:
        """Return whether only its saved command describes etcd, as of the last probe."""
        is_process = self.etcd.manager is ServiceManager.PROCESS and not self.configured.command
        return is_process and (has_exited or self._known.pid(self.configured) is None)

    def _read_saved_command(self) -> dict[str, Any]:
        """Return the command that was read beside the probe. If there was none, a stop may have saved one."""
        result = self._results.get(self._saved_command)
        return (_values_of(result.text) if result is not None else {}) or self._host.kept()

    def _runs(self, probe: ProbeResult) -> bool:
        """Return whether etcd is running. If a pid file is configured, only that process is considered."""
        return bool(self._member_process(probe) if self.configured.pid_file else probe.processes)

    def _member_process(self, probe: ProbeResult) -> ProbedProcess | None:
        return detect.member_process(probe, self.configured, self.etcd)

    def _is_available(self, probe: ProbeResult) -> bool:
        """Return whether the host has never been set up for a member, based on the files root can see."""
        detected = self.etcd
        if self._runs(probe) or (len(probe.candidates) > 1 and detected.manager is ServiceManager.UNKNOWN):
            return False
        if detected.settings.get("initial-cluster") or detected.settings.get("discovery-srv"):
            return False
        starts = detected.argv and not (
            self._host.configured_file and self._is_gone(self._host.configured_file)
        )
        if detected.manager is not ServiceManager.SYSTEMD and (starts or probe.manifest in _MANIFEST_EXISTS):
            return False
        # A distribution's server that has lost its data is not free for a plain etcd.
        if detected.contained or detected.server is not None or detected.found is not None:
            return False
        return not detected.data_dir or self._without_member(detected.data_dir)

    def _was_decommissioned(self, probe: ProbeResult, detected: DetectedService) -> bool:
        """Return whether another console has decommissioned the host, leaving nothing that starts etcd."""
        if probe.processes or detect.is_configured(self.configured):
            return False
        if detected.manager is ServiceManager.STATIC_POD:
            gone = probe.manifest == "absent"
        else:
            gone = detected.manager is ServiceManager.PROCESS and not self._read_saved_command()
        return gone and bool(self._host.kept(RETIRED)) and self._without_member(detected.data_dir)

    def _without_member(self, data_dir: str) -> bool:
        return self.shell.has_passwordless_root() and self._is_gone(f"{data_dir}/member", data_dir)

    def _is_gone(self, path: str, within: str = "") -> bool:
        # A path in an unreadable directory may still exist, so do not report it as gone.
        return self.shell.run_privileged(script(_IS_GONE, within or path, path)).code == 0

    def _read(self, path: str) -> str:
        probed = files_in(self._results, [path])
        if path in probed and probed[path] is None:
            self._read_errors[path] = f"{self._host.name}: {sanitize(path)}: No such file or directory"
            self._files[path] = ""
            return ""

        try:
            content = probed[path] if path in probed else self._host.usual_files.read(path)
        except NodeError as error:
            self._read_errors[path] = error.message
            return ""

        self._read_errors.pop(path, None)
        self._files[path] = (content or b"").decode("utf-8", "replace")
        return self._files[path]

    def _stopped_process(self, probe: ProbeResult, detected: DetectedService) -> DetectedService:
        """Return the saved command, unless etcd has run with other data or further secrets since."""
        if not (saved := self._read_saved_command()):
            return self._recorded(detected, self._last_seen(probe, detected))

        recorded = self._recorded(detected, saved)
        if not self._host.last_process.follows(saved, probe.machine_id):
            return recorded
        # An earlier probe may have found either command, which says nothing about the host's setup.
        found = DetectedService() if detected.manager is ServiceManager.PROCESS else detected
        if not (values := self._last_seen(probe, found)):
            return recorded
        seen = self._recorded(detected, values)
        has_same_data = (seen.data_dir, seen.wal_dir) == (recorded.data_dir, recorded.wal_dir)
        saved_secrets = public_command(recorded.argv, recorded.env).left_out
        if has_same_data and set(seen.left_out) <= {*saved_secrets, *recorded.left_out}:
            return recorded

        # A console that has watched the process still has its secrets in memory.
        watched = public_command(detected.argv, detected.env)
        return detected if seen.left_out and watched == (seen.argv, seen.env, seen.left_out) else seen

    def _last_seen(self, probe: ProbeResult, detected: DetectedService) -> dict[str, Any]:
        """Return a process that has exited without etcdtui, unless the host has been set up differently."""
        if detected.manager is not ServiceManager.UNKNOWN or probe.candidates or probe.strangers:
            return {}

        values = self._host.last_process.values(probe.machine_id)
        retired = self._host.kept(RETIRED) if values else {}
        if not values or (retired and retired.get("retired_at", math.inf) > values.get("seen_at", 0)):
            return {}
        return values if attempt(partial(self._host.exists, str(values.get("binary")))) is not False else {}

    def _recorded(self, detected: DetectedService, raw: Mapping[str, Any]) -> DetectedService:
        """Load a stored command; return `detected` if it is damaged or belongs to another etcd."""
        with suppress(ValueError, KeyError, TypeError):
            argv = tuple(str(word) for word in raw["argv"])
            if any(other.is_ruled_out and other.argv == argv for other in self._others):
                return detected
            # Earlier releases stored any output of the process, also a terminal.
            log = self.configured.log_file or detect.log_file_of(str(raw["log"]))
            env = {str(key): str(value) for key, value in raw.get("env", {}).items()}
            cwd, supervisor = str(raw.get("cwd", "")), supervisor_named(raw.get("supervisor", ""))
            settings = read_settings(argv, env, self._read, cwd)
            if raw.get("contained") is True:
                # The paths in the command line are inside the container and are not valid on the host.
                settings = {**settings, "data-dir": str(raw.get("data_dir", ""))}
            return DetectedService(
                manager=ServiceManager.SUPERVISED if supervisor else ServiceManager.PROCESS,
                pid_file=self.configured.pid_file, argv=argv, uid=int(raw["uid"]), log_file=log,
                settings=settings, cwd=cwd, env=env, supervisor=supervisor,
                service=str(raw.get("service", "")), label=str(raw.get("label", "")),
                contained=raw.get("contained") is True, left_out=tuple(map(str, raw.get("left_out", ()))),
                groups=tuple(map(int, raw.get("groups", ()))),
                binary=str(raw.get("binary", "")) if argv[:1] == ("etcd",) else "",
                recorded_at=float(raw.get("seen_at") or raw.get("saved_at") or 0),
            )  # fmt: skip
        return detected


def _with_client_urls(known: Detection) -> DetectedService:
    """Apply etcd's default client URL. A loopback URL is used only once it cannot be a package's etcd."""
    etcd = known.etcd
    urls: tuple[str, ...] | None = None
    if etcd.is_plain and known.hidden_settings is None:
        if etcd.settings.get("advertise-client-urls"):
            urls = () if is_local_only(etcd.settings) and not known.is_confirmed else None
        elif etcd.peer_urls or etcd.settings.get("initial-cluster") or known.is_confirmed:
            urls = listening_urls(etcd.settings)
    return replace(etcd, reached_at=urls)


def _keep_container(probe: ProbeResult, detected: DetectedService) -> None:
    """The member is the process in the node's container, whichever account it has."""
    if (container := detected.container) is not None:
        every = [*probe.processes, *probe.strangers]
        probe.processes = [process for process in every if process.runs_in(container)]
        probe.strangers = [process for process in every if not process.runs_in(container)]


_MANIFEST_EXISTS = ("present", "aside", "hidden")


def _values_of(record: str) -> dict[str, Any]:
    with suppress(ValueError):
        values = read_json(record)
        return values if is_known_record(values) else {}
    return {}


def _keep_hidden(before: ProbeResult, now: ProbeResult) -> None:
    """Carry over the values that only root can read from the previous probe."""
    if now.data == "hidden":
        now.data = before.data
    now.space = now.space or before.space
    if now.manifest == "hidden":
        # If etcd has started, someone else has put the manifest back.
        now.manifest = "present" if now.processes and not before.processes else before.manifest
