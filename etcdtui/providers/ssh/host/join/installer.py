"""The one script that installs etcd's account, directories, binaries, files and unit on a host.

A bootstrap takes the items to install from the profile, and an additional host from its siblings.
"""

import base64
import shlex
from collections.abc import Collection, Iterable, Mapping

from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import SAFELY, HostCommand, Shell
from etcdtui.providers.ssh.host import files
from etcdtui.providers.ssh.host.files import NOTE
from etcdtui.providers.ssh.host.writer import WRITER

INSTALL_TIMEOUT = 180.0

Item = tuple[str, ...]
"""One line of the script. It can be repeated, and it prints a line if it changes something."""

_FUNCTIONS = {
    "account": script_file(__name__, "installer_account.sh"),
    "directory": r"""
directory() {
    [ ! -d "$1" ] || return 0
    if [ -z "$2" ]; then folders "$1"
    else mkdir -p -- "$1"; chown -- "$3" "$1"; chmod -- "$2" "$1"; fi
    echo "made $1"
}
""",
    "data_directory": script_file(__name__, "installer_data_directory.sh"),
    "binary": SAFELY + script_file(__name__, "installer_binary.sh"),
    # Standard input has a line "HOW BYTES BASE64 end" for each file. So no private key is in a command line,
    # and the command can be reviewed before the certificates are issued.
    "put": f"{WRITER}write_file() ({script_file(files.__name__, 'files_write.sh')})"
    + r"""
put() (
    path=$1
    fail() { echo "$path: $*" >&2; exit 1; }
    read -r how size content end && [ "$end" = end ] || fail "only a part of it arrived"
    case $how in skip) exit 0;; unrecorded) record='';; esac
    result=$(printf %s "${content#:}" | base64 -d | write_file "$path" "$size" "$2" "$3" "")
    [ "$result" = same ] || echo "wrote $path"
)
""",
}


def _installing(functions: Iterable[str], items: Iterable[Item]) -> Script:
    """Return the script for items. It defines only these functions, which keeps a review short."""
    return Script(
        "set -e", NOTE, *(_FUNCTIONS[name] for name in functions),
        *(f"\n{shlex.join(item)}" for item in items),
        needs="base64 cat chmod chown cp head id ls mv readlink rm sed stat wc",
        optional="addgroup adduser chcon cmp getent groupadd ln restorecon systemctl useradd",
    )  # fmt: skip


_EVERY_FUNCTION = _installing(_FUNCTIONS, [("systemctl", "daemon-reload")])
"""Tells the check of a host's tools what the script needs."""


def account(owner: str, shell: str = "/sbin/nologin", home: str = "") -> Item:
    """Create the system account and the group in ``USER[:GROUP]`` unless they exist."""
    user, _, group = owner.partition(":")
    return ("account", user, group, shell, home)


def directory(path: str, mode: int = 0, owner: str = "") -> Item:
    """Create a directory unless it exists. Give both `mode` and `owner` (``USER:GROUP``), or neither."""
    return ("directory", path, *((f"{mode:o}", owner) if owner else ()))


def data_directory(path: str, user: str) -> Item:
    """Create a private data directory, because etcd's account may not write to its parent."""
    return ("data_directory", path, user)


def binary(upload: str, path: str, login: int = 0, owner: str = "") -> Item:
    """Move an uploaded binary into a directory of root or of `login`. An existing file is not replaced."""
    return ("binary", upload, path, str(login), owner)


def hand_over(folder: str, owner: str) -> Item:
    return ("chown", "-h", "--", owner, folder)


def file(path: str, mode: int, owner: str) -> Item:
    """Write a file atomically. Its content is given to `Installer.run`."""
    return ("put", path, f"{mode:o}", owner)


def enable(unit: str) -> tuple[Item, ...]:
    return ("systemctl", "daemon-reload"), ("systemctl", "enable", "--quiet", unit)


class Installer:
    """A script that installs items in order, and stops at the first failure.

    Args:
        record: the path of the `InstallRecord` that lists the new files, or empty to record nothing.
    """

    def __init__(self, items: Iterable[Item], *, root: bool, record: str = "") -> None:
        self._items = list(dict.fromkeys(items))
        self._root = root
        used = {item[0] for item in self._items}
        self.argv = script(_installing((name for name in _FUNCTIONS if name in used), self._items), record)

    def command(self, shell: Shell) -> HostCommand:
        return HostCommand(shell, self.argv, self._root, INSTALL_TIMEOUT)

    def run(
        self, shell: Shell, contents: Mapping[str, str] | None = None, unrecorded: Collection[str] = ()
    ) -> str:
        """Run the script and describe its changes. Raises ProviderError.

        Args:
            contents: the text of each file, by path. A file that is not listed stays as it is.
            unrecorded: the files that an undo must leave alone.
        """
        texts = contents or {}
        stdin = b""
        for path in (item[1] for item in self._items if item[0] == "put"):
            how = b"skip" if path not in texts else b"unrecorded" if path in unrecorded else b"recorded"
            data = texts.get(path, "").encode()
            stdin += b"%s %d :%s end\n" % (how, len(data), base64.b64encode(data))
        changes = self.command(shell).run(stdin).splitlines()
        return f"{shell.name}: {', '.join(changes) or 'up to date'}"
