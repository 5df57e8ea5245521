"""Finds, starts and signals the etcd process of a local node, and explains why it exited."""

import os
import shutil
import signal
import subprocess
import time
from collections.abc import Sequence
from dataclasses import asdict, dataclass, replace
from pathlib import Path

import psutil

from etcdtui.debug_log import suppress, timed
from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.cluster import Node, RunState
from etcdtui.model.formats import require_known_format
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts
from etcdtui.providers.child_process import LOG
from etcdtui.providers.local import logs, ports
from etcdtui.providers.local.cluster_file import JsonFile, NodeSpec, locked, write_json

_CLEAN_SIGNALS = (signal.SIGHUP, signal.SIGINT, signal.SIGTERM, signal.SIGPIPE)
"""Signals that are treated as a clean exit, as in systemd (see SuccessExitStatus= in systemd.service)."""
_children: list[tuple[subprocess.Popen[bytes], float]] = []
"""Every etcd process started by this process, with its creation time to detect pid reuse.

Entries are never removed, so that any caller can reap a child and read its exit code.
"""


@dataclass(frozen=True, slots=True)
class Run:
    """One run of a node's etcd, as stored in its run file, ``NAME.run.json``."""

    pid: int
    created: float
    """Creation time of the process, as Unix time."""
    version: str
    log_offset: int
    """Position in the log file at which this run starts."""
    ended_by: str = ""
    """``stopped`` or ``killed``, written before the signal is sent. Empty if etcdtui sent no signal."""
    exit_code: int | None = None
    """The `subprocess.Popen.returncode`, once the parent process has recorded it."""


def spawn(argv: Sequence[str], log: Path, data_dir: Path) -> tuple[subprocess.Popen[bytes], float]:
    """Start a process in a new session and return it with its creation time. Raises OSError.

    Terminal signals (Ctrl+C, hang-up) do not reach the process, so the console controls when it stops.
    """
    # Drop ETCD_* variables, which would override flags or make etcd refuse to start. Keep
    # ETCD_UNSUPPORTED_ARCH, which etcd requires on some architectures.
    environment = {
        key: value
        for key, value in os.environ.items()
        if not key.startswith("ETCD_") or key == "ETCD_UNSUPPORTED_ARCH"
    }
    with timed(LOG, f"start of {argv[0]} for {log.stem}") as call, log.open("ab") as stream:
        child = subprocess.Popen(
            list(argv),
            stdin=subprocess.DEVNULL,
            stdout=stream,
            stderr=stream,
            cwd=data_dir.parent,
            env=environment,
            close_fds=True,
            start_new_session=True,
        )
        call.outcome = f"pid {child.pid}"
    # This cannot fail: a child that has exited stays a zombie until this module reaps it.
    process = psutil.Process(child.pid)
    created = process.create_time()
    with suppress(psutil.Error):
        # `find_process` needs the command line, which is empty until the kernel has loaded the binary.
        while not process.cmdline():
            time.sleep(0.001)
    _children.append((child, created))
    return child, created


def find_process(run: Run, data_dir: Path) -> psutil.Process | None:
    """Return the process of a run if it is still running.

    The pid may have been reused. The creation time cannot detect that reliably, because it shifts when the
    clock is set and two processes can share it. The command line can: it contains the data directory, which
    only one etcd can use. After the process is found, `psutil.Process` detects pid reuse.

    Raises ProviderError if the operating system cannot be queried.
    """
    try:
        process = psutil.Process(run.pid)
        if not is_running(process):
            return None
        command: list[str] = []
        with suppress(psutil.ZombieProcess):
            command = process.cmdline()
        if not command:
            # A child that is exiting loses its command line before it has an exit code.
            return process if _child_of(run) is not None else None
        ours = uses_data_dir(command, data_dir) and _may_write(process, data_dir)
        return process if ours else None
    except psutil.NoSuchProcess, psutil.AccessDenied:
        # AccessDenied means that the process belongs to another user, so it is not our etcd.
        return None
    except (psutil.Error, OSError) as error:
        raise ProviderError(f"pid {run.pid}: {error}") from None


def uses_data_dir(command: Sequence[str], data_dir: Path) -> bool:
    """Return whether a command line sets ``--data-dir`` to this directory."""
    return parse_flags(command).get("data-dir") == str(data_dir)


def search_process(data_dir: Path) -> psutil.Process | None:
    """Search all processes for an etcd that uses this data directory. Returns None if there is none."""
    for process in psutil.process_iter():
        with suppress(psutil.Error, OSError):
            command = process.cmdline()
            # etcd's first argument is a flag. This excludes ``etcdutl snapshot restore``, which starts with a
            # subcommand.
            etcd = command[1:2] and command[1].startswith("-") and uses_data_dir(command, data_dir)
            if etcd and is_running(process) and _may_write(process, data_dir):
                return process
    return None


def _may_write(process: psutil.Process, data_dir: Path) -> bool:
    """Return whether a process runs as root or the directory's owner. Other users could fake the flag."""
    with suppress(OSError):
        return process.uids().effective in (0, data_dir.stat().st_uid)
    # The directory does not exist yet: etcd creates it when it starts.
    return process.uids().effective in (0, os.getuid())


def exit_code(run: Run) -> int | None:
    """Return the exit code of a run, or None if it is still running or the code is unknown."""
    if run.exit_code is not None:
        return run.exit_code
    return child.poll() if (child := _child_of(run)) is not None else None


def _child_of(run: Run) -> subprocess.Popen[bytes] | None:
    # Compare the creation time too: another console's etcd may have reused the pid of our exited child.
    wanted = (run.pid, run.created)
    return next((child for child, created in _children if (child.pid, created) == wanted), None)


def describe_exit(code: int, reason: str = "") -> str:
    """Describe an exit code, e.g. ``exited with 1`` or ``terminated by SIGKILL``, with an optional reason."""
    text = f"exited with {code}" if code >= 0 else f"terminated by signal {-code}"
    with suppress(ValueError):
        text = f"terminated by {signal.Signals(-code).name}"
    return f"{text}: {reason}" if reason else text


def wait_for_exit(processes: Sequence[psutil.Process], timeout: float) -> list[psutil.Process]:
    """Wait for the processes to exit and reap them. Return any still running after `timeout` seconds."""
    alive = list(processes)
    for _ in attempts(timeout, 0.01):
        if not (alive := [process for process in alive if is_running(process)]):
            break
    return alive


def is_running(process: psutil.Process) -> bool:
    """Return whether this exact process is running. A zombie is considered running while it has threads.

    A killed process becomes a zombie immediately, but it holds its ports and has no exit code until its last
    thread has exited.
    """
    child = next((child for child, _ in reversed(_children) if child.pid == process.pid), None)
    if child is not None and child.poll() is None:
        return True
    try:
        ended = process.status() == psutil.STATUS_ZOMBIE and process.num_threads() <= 1
        return process.is_running() and not ended
    except psutil.NoSuchProcess:
        return False


def send(process: psutil.Process, number: signal.Signals) -> None:
    """Send a signal unless the process has exited. Raises ProviderError if that is not permitted."""
    try:
        process.send_signal(number)
    except psutil.NoSuchProcess:
        return
    except (psutil.Error, OSError) as error:
        raise ProviderError(f"pid {process.pid}: {number.name} could not be sent: {error}") from None


_MIN_FREE_BYTES_NEW = 128 * 1000 * 1000
"""Disk space in bytes that a new member needs for two preallocated WAL segments (SegmentSizeBytes in
server/storage/wal/wal.go).
"""
_MIN_FREE_BYTES_EXISTING = 1000 * 1000


class LocalNode:
    """A node in a local cluster directory.

    Instances can be shared between threads, because mutable state is always replaced atomically. The caller
    must hold the directory lock to start or signal etcd.
    """

    def __init__(self, directory: Path, spec: NodeSpec) -> None:
        self.spec = spec
        self.name = spec.name
        self.data_dir = directory / spec.data_dir
        self.log = directory / spec.log_file
        self._directory = directory
        self.run_file = directory / f"{spec.name}.run.json"
        self._run_file = JsonFile(self.run_file)
        self._last: Run | None = None
        self._found: tuple[Run | None, psutil.Process | None] = (None, None)
        self._end: tuple[tuple[Run, int | None] | None, RunState, str] = (None, RunState.UNKNOWN, "")

    # -- state -----------------------------------------------------------------------------

    def run(self) -> Run | None:
        """Return the last run, or None if there was none. Raises ProviderError if the run file is damaged."""
        raw = self._run_file.read()
        # The process keeps running if the directory is deleted, so fall back to the last run that was read.
        if raw is not None:
            require_known_format(raw, self.run_file)
            try:
                self._last = Run(**{key: value for key, value in raw.items() if key != "format"})
            except TypeError as error:
                raise ProviderError(f"{self.run_file}: damaged: {error}", "delete the file") from None
        return self._last

    def process(self) -> psutil.Process | None:
        """Return the node's etcd process if it is running or frozen.

        Raises ProviderError if the run file is damaged or the operating system cannot be queried.
        """
        run = self.run()
        return self._process_of(run) if run is not None else None

    def check_stopped(self) -> None:
        """Raise NodeError if the node's etcd is running or frozen."""
        if process := self.process():
            raise NodeError(f"{self.name}: etcd is running (pid {process.pid})", "stop it first")

    def known_process(self) -> psutil.Process | None:
        """Like `process`, but falls back to the last known process on errors. Used during shutdown."""
        try:
            return self.process()
        except ProviderError:
            return self._found[1]

    def _process_of(self, run: Run) -> psutil.Process | None:
        if exit_code(run) is not None:
            return None
        seen, known = self._found
        if seen is not None and (seen.pid, seen.created) == (run.pid, run.created) and known is not None:
            return known if is_running(known) else None
        process = find_process(run, self.data_dir)
        self._found = (run, process)
        return process

    def observe(self, version: str) -> Node:
        """Return the node's current state.

        Args:
            version: the etcd version of the next start, which is reported while the node is stopped.

        Raises ProviderError in the same cases as `process`.
        """
        run = self.run()
        process = self._process_of(run) if run is not None else None
        pid: int | None = None
        if run is None:
            state = RunState.STOPPED
            detail = "never started"
        elif process is not None:
            pid = process.pid
            version = run.version
            state, detail = _live_state(process)
        else:
            state, detail = self._exit_state(run)
        return Node(
            name=self.name,
            run_state=state,
            detail=detail,
            pid=pid,
            member_name=self.name,
            peer_urls=(self.spec.peer_url,),
            client_urls=(self.spec.client_url,),
            data_dir=str(self.data_dir),
            etcd_version=version,
            disks=self._disks(),
        )

    def _disks(self) -> tuple[tuple[int, int], ...]:
        try:
            disk = shutil.disk_usage(self.data_dir)
        except OSError:
            return ()
        return ((disk.free, disk.total),)

    def _exit_state(self, run: Run) -> tuple[RunState, str]:
        code = exit_code(run)
        if code is not None and run.exit_code is None:
            self._record_exit(run, code)
        seen, state, detail = self._end
        if seen != (run, code):
            # Cache the result so that the log is read only once per run.
            state, detail = self._explain(run, code)
            self._end = ((run, code), state, detail)
        return state, detail

    def _explain(self, run: Run, code: int | None) -> tuple[RunState, str]:
        if run.ended_by:
            return RunState.STOPPED, "stopped" if run.ended_by == "stopped" else "killed with SIGKILL"
        if run.created < psutil.boot_time() - 1:
            return RunState.STOPPED, "not started since this machine was booted"
        if code is None or code == 0 or -code in _CLEAN_SIGNALS:
            # A removed member exits with code 0, and the reason appears only in its log.
            why = logs.reason_for_exit(self.log, run.log_offset, fatal_only=True)
            if code is not None and not why:
                return RunState.STOPPED, describe_exit(code)
            return RunState.FAILED, f"exited unexpectedly: {why or 'no reason in its log'}"
        why = logs.reason_for_exit(self.log, run.log_offset) if code > 0 else ""
        return RunState.FAILED, describe_exit(code, why)

    def _record_exit(self, run: Run, code: int) -> None:
        """Save the exit code for other consoles, because only the parent process can read it."""
        # If the lock is held or the disk is full, the next call tries again.
        with suppress(ProviderError), locked(self._directory, 0):
            if self.run() == run:
                self._write(replace(run, exit_code=code))

    # -- start and stop; the caller holds the directory's lock -------------------------------

    def start(self, argv: Sequence[str], version: str) -> subprocess.Popen[bytes] | None:
        """Start etcd and return its process. Returns None if an untracked running etcd was adopted instead.

        Raises NodeError if a port is in use, or the files or the binary are unusable.
        """
        # If a console was killed while starting etcd, there is no run file, and etcd may not be listening
        # yet. So search the process list before checking the ports.
        if (running := search_process(self.data_dir)) is not None:
            self._write(Run(running.pid, running.create_time(), version, 0))
            return None
        for url in (self.spec.client_url, self.spec.peer_url):
            if ports.is_taken(port := ports.port_of(url)):
                raise NodeError(
                    f"{self.name}: port {port} of 127.0.0.1 is taken by "
                    f"{sanitize(ports.port_user(port), 80)}",
                    f"stop that process, or move {self._directory} aside for a new cluster on other ports",
                )
        self._check_files(argv[0])
        try:
            logs.rotate(self.log)
            offset = self.log.stat().st_size if self.log.exists() else 0
            child, created = spawn(argv, self.log, self.data_dir)
        except OSError as error:
            raise NodeError(f"{self.name}: {error.filename or argv[0]}: {error.strerror}") from None
        self._write(Run(child.pid, created, version, offset))
        return child

    def ending(self) -> bool:
        """Return whether the process has been signaled to stop but is still running."""
        run = self.run()
        return run is not None and bool(run.ended_by) and self.process() is not None

    def signal(self, process: psutil.Process, ended_by: str) -> None:
        """Record the stop reason (``stopped`` or ``killed``), then send SIGTERM or SIGKILL."""
        # Stopping must work even if the disk is full or the run file is damaged.
        with suppress(ProviderError):
            run = self.run()
            if run is not None and run.ended_by != ended_by:
                self._write(replace(run, ended_by=ended_by))
        if ended_by == "killed":
            send(process, signal.SIGKILL)
        else:
            send(process, signal.SIGTERM)
            # A frozen process only handles SIGTERM after SIGCONT. systemd sends both as well.
            send(process, signal.SIGCONT)

    def _check_files(self, binary: str) -> None:
        if not os.access(binary, os.X_OK):
            raise NodeError(f"{self.name}: {binary} is missing", "install it again, or restart the demo")
        try:
            new = not self.data_dir.exists()
            if not new and not self.data_dir.is_dir():
                raise NodeError(
                    f"{self.name}: {self.data_dir}: the data directory is a file", "move it aside"
                )
            # etcd logs a warning for any other mode.
            self.data_dir.mkdir(mode=0o700, exist_ok=True)
            free = shutil.disk_usage(self.data_dir).free
        except OSError as error:
            raise NodeError(f"{self.name}: {error.filename}: {error.strerror}") from None
        if not os.access(self.data_dir, os.R_OK | os.W_OK | os.X_OK):
            raise NodeError(f"{self.name}: {self.data_dir}: the data directory is not writable")
        room = _MIN_FREE_BYTES_NEW if new else _MIN_FREE_BYTES_EXISTING
        if free < room:
            raise NodeError(
                f"{self.name}: {self._directory}: the disk is full: "
                f"{free // 1_000_000} MB are free and etcd needs {room // 1_000_000} MB",
                "free some space",
            )

    def _write(self, run: Run) -> None:
        write_json(self.run_file, {"format": 1, **asdict(run)})


def _live_state(process: psutil.Process) -> tuple[RunState, str]:
    try:
        frozen = process.status() in (psutil.STATUS_STOPPED, psutil.STATUS_TRACING_STOP)
    except psutil.NoSuchProcess:
        # The next poll reports the exit status.
        return RunState.UNKNOWN, "has just exited"
    if frozen:
        return (
            RunState.FROZEN,
            f"pid {process.pid} is stopped by a signal; kill -CONT {process.pid} resumes it",
        )
    return RunState.RUNNING, f"pid {process.pid}"
