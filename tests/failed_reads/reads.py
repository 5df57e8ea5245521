"""Lists the reads of this process, and disturbs one of them.

The errors are injected, so this does not prove which errors a failed disk or network really returns. The
patches are never removed: use them only in a process of its own.
"""

import errno
import os
import re
import sys
import time
from collections import defaultdict
from enum import StrEnum
from functools import wraps
from pathlib import Path
from typing import NamedTuple

from etcdtui.errors import ProviderError
from etcdtui.etcd.errors import explain
from etcdtui.etcd.rpc.client import GrpcConnection
from etcdtui.etcd.rpc.metrics import MetricsConnection
from etcdtui.providers.kube.connection import api, port_forward, websocket
from etcdtui.providers.ssh.connection.commands.batch import Batch
from etcdtui.providers.ssh.connection.commands.shell import CommandLost, Shell, ShellWatch
from etcdtui.providers.ssh.connection.commands.sudo import logged_name

DELAY = 2.0
"""Seconds by which a late read is delayed. That exceeds the timeout of a poll and the wait for a probe."""
_FAILING_COMMAND = ["sh", "-c", "echo 'cannot read: Input/output error' >&2; exit 1"]
_OUR_ANNOTATION = re.compile(r"etcdtui/(?!format)")


class Kind(StrEnum):
    COMMAND = "command"
    REQUEST = "request"
    KUBERNETES = "Kubernetes"
    RECORD = "record"
    """A file in the state directory."""
    NODE_RECORD = "record on a node"
    ANNOTATION = "annotation"


class Read(NamedTuple):
    """All reads with the same kind, place and subject. Their order varies, so they fail together."""

    kind: Kind
    place: str
    subject: str

    def __str__(self):
        return " ".join(filter(None, self))


class Fault(StrEnum):
    FAILS = "fails"
    LATE = "is late"
    TIMES_OUT = "times out"
    MISSING = "is missing"
    OUTDATED = "is from an earlier state"


FAULTS = {
    Kind.COMMAND: (Fault.FAILS, Fault.LATE),
    Kind.REQUEST: (Fault.FAILS, Fault.LATE),
    Kind.KUBERNETES: (Fault.FAILS, Fault.LATE),
    Kind.RECORD: (Fault.FAILS, Fault.MISSING, Fault.OUTDATED),
    Kind.NODE_RECORD: (Fault.MISSING, Fault.OUTDATED),
    Kind.ANNOTATION: (Fault.MISSING,),
}


class Reads:
    """Intercepts the reads. The caller itself removes or replaces the file of a record."""

    def __init__(self, state_dir: Path, disturbed: Read | None = None, fault: Fault | None = None):
        self.phase = ""
        """The review that is running; empty while the session opens."""
        self.phases: dict[Read, set[str]] = defaultdict(set)
        self._state_dir = state_dir
        self._disturbed = disturbed
        self._fault = fault

        self._intercept_commands()
        self._intercept_requests()
        self._intercept_kubernetes()
        sys.addaudithook(self._on_audit)

    def _fails(self, *parts, timeout: Exception | None = None) -> bool:
        """Note a read, delay it or raise its `timeout`, and return whether it is to fail."""
        read = Read(*parts)
        self.phases[read].add(self.phase)
        if read == self._disturbed and self._fault is Fault.LATE:
            time.sleep(DELAY)
        if read == self._disturbed and self._fault is Fault.TIMES_OUT and timeout:
            raise timeout
        return read == self._disturbed and self._fault is Fault.FAILS

    def _intercept_commands(self):
        def disturbed(shell, argv):
            subject = _subject_of(argv)
            timeout = CommandLost(subject, " was sent but timed out", "")
            fails = self._fails(Kind.COMMAND, shell.connection.hop.host, subject, timeout=timeout)
            return _FAILING_COMMAND if fails else argv

        def command(original, shell, argv, *args, **kwargs):
            return original(shell, disturbed(shell, argv), *args, **kwargs)

        def sections(original, batch, shell, commands, **kwargs):
            """A section is the same read as its command alone, so that no second attempt hides its fault."""
            if len(commands) > 1:
                commands = [each._replace(argv=tuple(disturbed(shell, each.argv))) for each in commands]
            original(batch, shell, commands, **kwargs)

        def probe(original, watch, timeout):
            if self._fails(Kind.COMMAND, watch._connection.hop.host, f"repeated {watch._logged_name}"):
                raise ProviderError(f"{watch._name}: the connection broke")
            return original(watch, timeout)

        for name in ("run", "lines", "stream", "start"):
            _wrap(Shell, name, command)
        _wrap(Batch, "__init__", sections)
        _wrap(ShellWatch, "ask", probe)

    def _intercept_requests(self):
        def require(connection, path):
            timeout = explain("DEADLINE_EXCEEDED", "Deadline Exceeded", connection.target, 1)
            if self._fails(Kind.REQUEST, connection.target.url, path, timeout=timeout):
                raise explain("UNAVAILABLE", "Connection reset by peer", connection.target, 0)

        def unary(original, connection, name, path, *args):
            require(connection, path)
            return original(connection, name, path, *args)

        def stream(original, connection, path, *args):
            require(connection, path)
            yield from original(connection, path, *args)

        def http(original, connection, *args):
            if self._fails(Kind.REQUEST, connection.target.url, connection._path, timeout=TimeoutError()):
                raise ConnectionResetError(errno.ECONNRESET, "Connection reset by peer")
            return original(connection, *args)

        _wrap(GrpcConnection, "_send", unary)
        _wrap(GrpcConnection, "stream", stream)
        _wrap(MetricsConnection, "_read", http)

    def _intercept_kubernetes(self):
        def require(method, path, subject=""):
            short = re.sub(r".*/namespaces/[^/]+/|(?<=-etcdtui)-\d+", "", path)
            timeout = api.ApiError("API server: no response in time")
            if self._fails(Kind.KUBERNETES, f"{method} {short}", subject, timeout=timeout):
                raise api.ApiError("API server: etcdserver: request timed out", status=500)

        def request(original, client, method, path, query, *args):
            # A failed deletion would leave a helper pod for the next repetition.
            if method != "DELETE":
                is_watch = "watch" in (query or {})
                require(method, path, "watch" if is_watch else (query or {}).get("labelSelector", ""))
            return original(client, method, path, query, *args)

        def stream(original, access, path, query):
            command = [word for name, word in query if name == "command"]
            require("GET", path, logged_name(command) if command else "")
            return original(access, path, query)

        def objects(original, *args, **kwargs):
            result = original(*args, **kwargs)
            for item in result.get("items") or [result]:
                self._see_annotations(item.get("metadata") or {})
            return result

        _wrap(api.Api, "_send", request)
        _wrap(api.Api, "_json", objects)
        _wrap(websocket, "open_websocket", stream)
        _wrap(port_forward, "open_websocket", stream)

    def _see_annotations(self, metadata):
        annotations = metadata.get("annotations") or {}
        is_helper_pod = "-etcdtui" in metadata.get("name", "")
        for name in list(filter(_OUR_ANNOTATION.match, () if is_helper_pod else annotations)):
            read = Read(Kind.ANNOTATION, metadata["name"], name)
            self.phases[read].add("")
            if read == self._disturbed:
                del annotations[name]

    def _on_audit(self, event, args):
        if event != "open" or not isinstance(args[0], str | Path) or args[2] & (os.O_WRONLY | os.O_RDWR):
            return
        path = Path(args[0])
        if not path.is_relative_to(self._state_dir) or path.is_dir():
            return
        if self._fails(Kind.RECORD, "", str(path.relative_to(self._state_dir))):
            raise OSError(errno.EIO, os.strerror(errno.EIO))


def _subject_of(argv):
    """Name a command alike with and without sudo, and each script of sections by its first one."""
    subject = logged_name(argv).removeprefix("sudo " if argv[0] == "sudo" else "")
    if "+" in subject:
        return f"the whole script that begins with {subject.partition('+')[0]}"
    if subject == "cat" or subject.startswith("ssh.host.usual_files"):
        return f"file {Path(argv[-1]).name}"
    return subject


def _wrap(owner, name, wrapper):
    original = getattr(owner, name)
    setattr(owner, name, wraps(original)(lambda *args, **kwargs: wrapper(original, *args, **kwargs)))
