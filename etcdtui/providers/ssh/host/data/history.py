"""The team's history on one host: a file next to the data directory, or else inside it."""

import posixpath
from collections.abc import Sequence

from etcdtui.errors import NodeError
from etcdtui.model.timeline.team import HISTORY_NAME, LINE_START, MAX_BYTES, MAX_LINES
from etcdtui.providers.preludes import BECOME, EXISTS
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.connection.hop import Status
from etcdtui.providers.ssh.host.etcd_host import EtcdHost

_TIMEOUT = 5.0
_SCRIPT = Script(BECOME, EXISTS, script_file(__name__, "history.sh"), needs="cat grep mv rm stat tail")


class HostHistory:
    """See `HistoryFile`."""

    def __init__(self, host: EtcdHost) -> None:
        self._host = host
        self.name = host.name

    def read(self, max_bytes: int) -> str:
        return self._run("read", max_bytes)

    def append(self, lines: Sequence[str]) -> str:
        return self._run("append", MAX_BYTES, "\n".join(lines).encode())

    def delete(self) -> None:
        self._run("delete", 0)

    def _run(self, mode: str, max_bytes: int, stdin: bytes = b"") -> str:
        host = self._host
        if host.connection.status is not Status.UP:
            raise NodeError(f"{self.name}: not connected")
        if not host.etcd.data_dir.startswith("/"):
            raise NodeError(f"{self.name}: its data directory is unknown")

        # The parent of a container's volume belongs to its engine, or has the Compose file.
        joints = "./" if host.etcd.container is None else "/"
        paths = (f"{posixpath.normpath(host.etcd.data_dir)}{joint}{HISTORY_NAME}" for joint in joints)
        command = script(_SCRIPT, mode, str(max_bytes), str(MAX_LINES), LINE_START, *paths)
        if host.files.need_root and mode == "read":
            # The host logs each sudo, and most accounts can read the file without it.
            result = host.shell.run(command, timeout=_TIMEOUT)
            if result.code == 0:
                return result.text

        run = host.shell.run_privileged if host.files.need_root else host.shell.run
        return checked(run(command, stdin=stdin, timeout=_TIMEOUT), self.name).text
