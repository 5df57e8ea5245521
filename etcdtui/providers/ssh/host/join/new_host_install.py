"""Finds the accounts, directories, binaries and files that an additional host needs to match a sibling."""

import posixpath
import re
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from itertools import takewhile
from pathlib import Path, PurePosixPath

from etcdtui.errors import NodeError, os_errors
from etcdtui.model.text import sanitize
from etcdtui.providers.progress import report_progress
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.detect.tools import PROGRAM
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.files import sha256
from etcdtui.providers.ssh.host.join import installer
from etcdtui.providers.ssh.host.join.installer import Installer, Item
from etcdtui.providers.ssh.host.releases.packages import PACKAGE_OF
from etcdtui.providers.ssh.host.releases.versions import TARBALL_DIR

COPY_TIMEOUT = 600.0
MAX_BINARY_BYTES = 500_000_000
_ACCOUNT = r"[a-z_][\w.-]*"
_BINARY = re.compile(r"(?!/(etc|boot|dev|proc|sys|run|var/spool)/)(/\w[\w.-]*)+/etcd")
"""The system runs or interprets any file in some of the excluded directories."""
_ORIGIN = Script(
    PROGRAM,
    PACKAGE_OF,
    r"""
package=$(package_of "$1")
case $package in
apt-get*) dpkg-query -W -f 'apt-get install ${Package}=${Version}' "${package#* }";;
dnf* | yum* | zypper*) echo "${package% *} install $(rpm -q "${package#* }")";;
"") is_etcd "$1" && [ "$(readlink -f -- "$1")" = "$1" ] && echo plain;;
esac
""",
)
PACKAGE_HINT = "if the package has started an unused etcd, stop it and move member/ out of its data directory"


def exists(host: EtcdHost, path: str) -> bool:
    return host.shell.run_privileged(["test", "-e", path]).code == 0


def full_path(program: str, cwd: str) -> str:
    """Resolve ``./etcd``, if the working directory is known. A bare name is left to the PATH."""
    return posixpath.normpath(posixpath.join(cwd, program)) if cwd and "/" in program else program


def is_wiped(host: EtcdHost) -> bool:
    """Return whether neither data nor binary of a remembered command is left, as in /tmp after a reboot."""
    program = full_path(host.etcd.program, host.etcd.cwd)
    return host.detection.has_lost_process and program.startswith("/") and not host.exists(program)


def lacks_account(host: EtcdHost, user: str) -> bool:
    return bool(re.fullmatch(_ACCOUNT, user)) and host.shell.run(["id", user]).code != 0


def _permissions(sibling: EtcdHost, path: str) -> tuple[int, str]:
    """Return the mode and owner of a sibling's file. Only the owner may write."""
    text = sibling.files.run(["stat", "-Lc", "%a %U:%G", "--", path]).text.strip().replace("UNKNOWN", "root")
    if not (match := re.fullmatch(rf"([0-7]+) ({_ACCOUNT}:{_ACCOUNT})", text)):
        raise NodeError(f"{sibling.name}: {sanitize(path, 200)} has an unusable owner: {sanitize(text, 80)}")
    return int(match[1], 8) & 0o755, match[2]


def permissions_like(host: EtcdHost, sibling: EtcdHost, path: str) -> tuple[int, str]:
    """Return the mode and owner of a sibling's file, and create that account."""
    mode, owner = _permissions(sibling, path)
    Installer([installer.account(owner)], root=host.files.need_root).run(host.shell)
    return mode, owner


def file_like(host: EtcdHost, path: str, sibling: EtcdHost, theirs: str) -> Iterator[Item]:
    """Yield a file and its missing directories, with the owners and modes of the sibling's."""
    folders = zip(PurePosixPath(path).parents, PurePosixPath(theirs).parents, strict=False)
    for folder, model in reversed(list(takewhile(lambda pair: not exists(host, str(pair[0])), folders))):
        mode, owner = _permissions(sibling, str(model))
        yield from (installer.account(owner), installer.directory(str(folder), mode, owner))
    mode, owner = _permissions(sibling, theirs)
    yield from (installer.account(owner), installer.file(path, mode & 0o644, owner))


def binaries_like(host: EtcdHost, sibling: EtcdHost, binaries: Mapping[str, str]) -> Iterator[Item]:
    """Yield the uploaded binaries and their new directories, owned like the sibling's."""
    for path, digest in binaries.items():
        upload = f"{host.data_dir.home}/{TARBALL_DIR}/{digest}"
        yield installer.binary(upload, path, host.shell.uid, _owner_like(host, sibling, path))
    for folder in takewhile(
        lambda path: not exists(host, path), map(str, PurePosixPath(min(binaries)).parents)
    ):
        if owner := _owner_like(host, sibling, folder):
            yield installer.hand_over(folder, owner)


def _owner_like(host: EtcdHost, sibling: EtcdHost, path: str) -> str:
    """Return the account of the host's etcd if the sibling's process owns a path. Empty if root does."""
    uid = sibling.etcd.uid
    if uid <= 0 or sibling.files.run(["stat", "-c", "%u", "--", path]).text.strip() != str(uid):
        return ""
    if uid != sibling.shell.uid:
        return str(uid)
    return f"{host.shell.uid}:{int(checked(host.shell.run(['id', '-g']), host.name).text)}"


def missing_binaries(host: EtcdHost, siblings: Sequence[EtcdHost], program: str) -> dict[str, str]:
    """Return the SHA-256 of each binary to copy from the first sibling. Raises NodeError if etcd cannot be.

    Most siblings must have the same file, so that root on one host cannot choose what the new host runs.
    """
    if not program.startswith("/") or exists(host, program):
        return {}
    first = siblings[0]
    binaries = {}
    problem = f"{host.name}: there is no {sanitize(program)}: install it as on {first.name}"
    origin = first.shell.run(script(_ORIGIN, program)).text.strip()
    if re.fullmatch(r"(apt-get|dnf|yum|zypper) install \w[\w.+:=~-]*", origin):
        raise NodeError(
            problem, f"run `{origin}` there" + (f"; {PACKAGE_HINT}" if "apt-get" in origin else "")
        )
    if origin != "plain" or not _BINARY.fullmatch(program):
        raise NodeError(problem, "the membership has not been changed")
    ours, theirs = (sanitize(each.shell.run(["uname", "-m"]).text.strip(), 40) for each in (host, first))
    if ours != theirs:
        hint = f"the CPU architectures differ, so install the same version for {ours} instead of {theirs}"
        raise NodeError(problem, hint)
    # etcd comes last, so that an interrupted installation is repeated.
    for path in (f"{program}ctl", f"{program}utl", program):
        digests = [sibling.files.sha256(path) for sibling in siblings]
        if digests[0] and 2 * digests.count(digests[0]) > len(digests) and not exists(host, path):
            binaries[path] = digests[0]
    if program not in binaries:
        raise NodeError(
            problem, "it is not copied, because it differs between the members' hosts", final=True
        )
    return binaries


def upload_binary(host: EtcdHost, sibling: EtcdHost, path: str, digest: str) -> None:
    """Copy a binary through this machine to the home of the login account. Raises ProviderError."""
    report_progress(f"copying {path} from {sibling.name} to {host.name}")
    with os_errors(NodeError, tempfile.gettempdir()), tempfile.NamedTemporaryFile() as file:
        for chunk in sibling.shell.stream(["cat", "--", path], root=False, timeout=COPY_TIMEOUT):
            if file.write(chunk) and file.tell() > MAX_BINARY_BYTES:
                break
        file.flush()
        if sha256(Path(file.name)) != digest:
            raise NodeError(f"{sibling.name}: {path} changed while it was copied", "try again")
        host.files.upload(Path(file.name), f"{TARBALL_DIR}/{digest}", digest)
