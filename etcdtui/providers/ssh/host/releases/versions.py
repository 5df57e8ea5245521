"""Manages etcd versions on a host. They are unpacked side by side, then linked or copied into place."""

import http.client
import lzma
import posixpath
import shlex
import tarfile
import urllib.error
import urllib.request
import zlib
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import lru_cache, partial
from pathlib import Path, PurePosixPath

from etcdtui.debug_log import logger, suppress, timed
from etcdtui.errors import NodeError, OptionNeeded, ProviderError
from etcdtui.model.bootstrap.plan import BinarySource, ReleasePlan
from etcdtui.model.releases.versions import parse_version, version_key
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.paths import replacing
from etcdtui.providers.certs.client import client_context
from etcdtui.providers.offline import v2store
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import report_progress
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import SAFELY, HostCommand, checked
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.detect.tools import PROGRAM, tool_arguments
from etcdtui.providers.ssh.host.files import NOTE, Files, InstallRecord, sha256
from etcdtui.providers.ssh.host.releases import unpacking
from etcdtui.providers.ssh.host.releases.packages import PACKAGE_OF, example_command
from etcdtui.providers.ssh.host.releases.plain_binary import REPLACE, VERSIONS_DIR
from etcdtui.providers.ssh.host.service.managers import manager_of
from etcdtui.suggestions import Option
from etcdtui.tasks import parallel

FETCH_TIMEOUT = 30.0
"""A download fails after this many seconds without data."""
FIND_TIMEOUT = 30.0
UNPACK_TIMEOUT = 120.0
HOST_FETCH_TIMEOUT = 600.0
CHUNK = 1 << 18
TARBALL_DIR = ".cache/etcdtui"
"""The tarball directory, relative to the SSH user's home on a host. Several hosts may share it."""


# If /opt/etcd/etcd runs and /opt/etcd links to /opt/etcd-v3.5.1, the installed versions are /opt/*/etcd. The
# binary itself may also be the link, for example /usr/local/bin/etcd to /opt/etcd-v3.5.1/etcd.
_FIND = Script(PROGRAM, PACKAGE_OF, script_file(__name__, "versions_find.sh"), needs="sort")

_CHECK_V2 = Script(
    PROGRAM,
    r"""
if [ -x "$1" ] && ! trusted "$1"; then
    echo "other accounts than root can replace $1: chown -R root its folder"; exit 1
fi
""",
    v2store.SCRIPT,
)

# The link is replaced atomically, so it is never missing.
_SWITCH = Script(
    PROGRAM,
    r"""
program=$2; [ ! -d "$program" ] || program=$program/etcd
[ "$(link_to "$program")" = "$2" ] || { echo "$2 is not a link to a release of etcd alone" >&2; exit 1; }
ln -sfn -- "$1" "$2.etcdtui" && mv -T -- "$2.etcdtui" "$2"
""",
    needs="ln mv",
)

_INSTALLED_VERSION_SCRIPT = Script(
    NOTE,
    SAFELY,
    r"""
[ -x "$1/etcd" ] && trusted "$1/etcd" && version "$1/etcd"
echo "link $(readlink "$2" 2>/dev/null)"
""",
)

# Unpacks under a temporary name and renames, so that a release is either complete or absent. The parent
# directory must be trusted: a user who can write to it could redirect root's writes.

_LINK = Script(
    NOTE,
    r"""
set -e
target=${1:?} link=${2:?} was=$(readlink "$2" 2>/dev/null || echo -)
# Members on one machine share the symlink. If it already points to the target, there is nothing to undo.
if [ "$was" != "$target" ] && ! grep -qF -- "link $link " "$record" 2>/dev/null; then
    note link "$link" "$was"
fi
ln -sfn -- "$target" "$link.$$" && mv -T -- "$link.$$" "$link"
""",
    needs="ln mv readlink",
)

_FETCH = Script(
    r"""
set -e
if command -v curl >/dev/null; then curl -fsSL -o "$2.$$" "$1"
else wget -q -O "$2.$$" "$1"; fi
mv "$2.$$" "$2"
""",
    needs="mv",
    optional="curl wget",
)


@dataclass(frozen=True, slots=True)
class ReleaseFolder:
    """The etcd versions installed on a host."""

    current: str = ""
    """The version that the next start uses."""
    program: str = ""
    link: str = ""
    """The symlink that selects the version; empty if there is none."""
    releases: dict[str, str] = field(default_factory=dict)
    """The possible link targets, or the directories to copy a plain binary from, by version."""
    binary: str = ""
    """The real path of a plain binary, which neither a symlink nor a package manages."""
    is_exposed: bool = False
    """Whether other accounts can write to the directory of `binary`, and so could redirect root's writes."""
    package: str = ""
    """The install tool and the name of the package that owns etcd, such as ``apt-get etcd-server``."""

    def directory_for(self, version: str) -> str:
        """Return the directory for a version that is not installed yet, named like the current one."""
        if self.binary:
            return f"{posixpath.dirname(self.binary)}/{VERSIONS_DIR}/v{version}"
        path = self.releases.get(self.current, self.link)
        parent, _, name = (path.rpartition("/")[0] if self.link == self.program else path).rpartition("/")
        return f"{parent}/{name.replace(self.current, version) if self.current in name else f'v{version}'}"

    def target_for(self, version: str) -> str:
        """Return the link target that selects a version."""
        ending = "/etcd" if self.link == self.program else ""
        return self.releases.get(version) or self.directory_for(version) + ending


class Releases:
    """Manages the etcd versions on one host. All methods raise ProviderError."""

    def __init__(self, files: Files) -> None:
        self.host = files.host
        self.files = files
        self._found: ReleaseFolder | None = None

    def find(self) -> ReleaseFolder:
        """Find the etcd versions installed next to the current one."""
        host = self.host
        if not host.probed:
            host.probe()
        reason, hint = host.etcd.refusal(HostAction.UPGRADE)
        if reason:
            raise NodeError(f"{host.name}: {sanitize(reason)}", hint)
        argv = manager_of(host).next_argv()
        program = argv[0] if argv and "/" in argv[0] else tool_arguments(host)[0]
        program = posixpath.join(host.etcd.cwd, program) if "/" in program else program
        result = host.shell.run_privileged(script(_FIND, program, VERSIONS_DIR), timeout=FIND_TIMEOUT)
        facts: dict[str, str] = {}
        releases: dict[str, str] = {}
        for line in checked(result, f"{host.name}: its etcd").text.split("\n"):
            word, _, rest = line.partition(" ")
            version, _, path = rest.partition(" ")
            facts[word] = rest
            if word == "release" and parse_version(version) is not None:
                releases[version] = path
        current, _, program = facts.get("current", "").partition(" ")
        link, binary, package = (facts.get(word, "") for word in ("link", "binary", "package"))
        if current and not link:
            # The running etcd may be older than its binary, and then only needs a restart.
            releases.setdefault(current, program)
        self._found = ReleaseFolder(current, program, link, releases, binary, "exposed" in facts, package)
        return self._found

    def last_found(self) -> ReleaseFolder:
        """Return the cached result of `find`."""
        return self._found or self.find()

    def plan_v2_check(self) -> Operation:
        """Get etcdutl's verdict on the data in the v2 store; see `etcdtui.providers.offline.v2store`."""
        host = self.host
        data = host.etcd.data_dir
        binary = PurePosixPath(host.etcd.binary or "/usr/bin/etcd")
        wal = host.etcd.settings.get("wal-dir") or f"{data}/member/wal"
        argv = script(_CHECK_V2, str(binary.with_name("etcdutl")), data, wal)
        command = HostCommand(host.shell, argv, timeout=v2store.TIMEOUT)

        def check() -> str:
            result = command.call()
            return v2store.judge(host.name, result.code, result.text)

        return host.shell.operation(f"run `etcdutl check v2store` on a copy of {data}", check, command)

    def plan_switch(self, version: str) -> Operation:
        """Point the link to another version, or replace a plain binary. The running etcd is not restarted."""
        with suppress(NodeError):
            return self._plan_switch(self.last_found(), version)
        # The operator may have fixed the problem since the last `find`.
        return self._plan_switch(self.find(), version)

    def _plan_switch(self, folder: ReleaseFolder, version: str) -> Operation:
        self.require_switchable(folder, version)
        summary = f"nothing, {self.host.name} already starts with etcd {version}"
        if folder.binary:
            summary = (
                f"copy etcd, etcdctl and etcdutl from {folder.directory_for(version)} to "
                f"{posixpath.dirname(folder.binary)}, unless etcd has this version; the replaced files are "
                f"kept in {VERSIONS_DIR}"
            )
        elif folder.link:
            summary = f"point the symlink {folder.link} to {folder.target_for(version)}"
        # An undo returns to the current version. Its command depends on the step that it undoes.
        known = () if folder.current == version else (self._switch_command(folder, version),)
        return self.host.shell.operation(summary, partial(self._switch, version), *known)

    def _switch_command(self, folder: ReleaseFolder, version: str) -> HostCommand:
        argv = script(_SWITCH, folder.target_for(version), folder.link)
        if folder.binary:
            argv = script(REPLACE, folder.binary, *map(folder.directory_for, (version, folder.current)))
        return HostCommand(self.host.shell, argv, timeout=UNPACK_TIMEOUT)

    def _switch(self, version: str) -> str:
        name = self.host.name
        folder = self.find()
        if folder.current == version:
            return f"{name}: already starts with etcd {version}"
        self.require_switchable(folder, version)
        if version not in folder.releases:
            installed = ", ".join(folder.releases) or "none"
            raise NodeError(
                f"{name}: there is no etcd {version} beside {folder.link or folder.binary}",
                f"found: {installed}",
            )
        self._switch_command(folder, version).run()
        if folder.binary:
            old = folder.directory_for(folder.current)
            return f"{name}: {folder.binary} is etcd {version} now; the previous version is in {old}"
        return f"{name}: {folder.link} points to etcd {version} now"

    def require_switchable(self, folder: ReleaseFolder, version: str) -> None:
        """Raise NodeError if etcdtui may not change the version itself."""
        if folder.link or (version and folder.current == version):
            return
        subject = f"{self.host.name}: its etcd {sanitize(folder.program)}"
        other_way = f"or give a command that installs the version as {Option('install_command')}"
        if folder.package:
            tool, _, package = sanitize(folder.package, 100).partition(" ")
            is_older = version_key(version) < version_key(folder.current)
            example = shlex.quote(example_command(tool, package, sanitize(version), is_older=is_older))
            raise OptionNeeded(
                f"{subject} belongs to the package {package}",
                f"give the command to run on each host, for example {Option('install_command', example)}",
            )
        if folder.is_exposed:
            raise NodeError(
                f"{subject} is in a directory that other accounts than root can change",
                f"`chown root` and `chmod go-w` the directory and its parents, {other_way}",
            )
        if not folder.current:
            raise NodeError(
                f"{subject} does not report its version", f"check its owner and mode, {other_way}"
            )
        if folder.current in folder.binary:
            raise NodeError(
                f"{subject} has the version in its path and is not started through a link",
                f"start it as /opt/etcd/etcd, with /opt/etcd as a link to that directory, {other_way}",
            )

    def install(
        self,
        release: ReleasePlan,
        target: str,
        link: str,
        tarball: tuple[Path, str] | None,
        record: InstallRecord,
    ) -> str:
        """Unpack a release and point the link to it.

        Args:
            target: the directory to unpack into.
            link: the symlink to update; empty to leave it unchanged.
            tarball: the local file and its SHA-256; None if the host downloads it.
        """
        name = self.host.name
        version = release.version

        def installed() -> list[str]:
            return record.script(_INSTALLED_VERSION_SCRIPT, target, link).splitlines()

        *versions, linked = installed()
        changes = []
        if version not in versions:
            file = self._transfer(release, tarball)
            self.files.mark_made(file)
            record.script(unpacking.SCRIPT, file, target, version, about=file, timeout=UNPACK_TIMEOUT)
            if version not in installed()[:-1]:
                raise NodeError(f"{name}: {target}/etcd is not etcd {version}")
            changes.append(f"unpacked etcd {version} into {target}")
        if link and linked != f"link {target}":
            record.script(_LINK, target, link)
            changes.append(f"{link} points to it")
        return f"{name}: {', '.join(changes) or f'etcd {version} is already installed'}"

    def _transfer(self, release: ReleasePlan, tarball: tuple[Path, str] | None) -> str:
        """Upload or download the tarball, verify it, and return its path on the host."""
        host = self.host
        name = tarball_name(release)
        if tarball is not None:
            return self.files.upload(tarball[0], f"{TARBALL_DIR}/{name}", tarball[1])
        _require_checksum(release)
        path = self.files.in_home(f"{TARBALL_DIR}/{name}")
        digest = release.sha256
        if self.files.sha256(path) == digest:
            return path
        report_progress(f"{host.name}: downloading {name}")
        fetch = script(_FETCH, release.where, path)
        result = host.shell.run(fetch, timeout=HOST_FETCH_TIMEOUT)
        checked(result, f"{host.name}: {sanitize(release.where)}")
        if (actual := self.files.sha256(path)) != digest:
            raise NodeError(f"{host.name}: {name}: its SHA-256 on the host is {actual}, expected {digest}")
        return path


def tarball_name(release: ReleasePlan) -> str:
    return release.where.rstrip("/").rpartition("/")[2].partition("?")[0] or "etcd.tar.gz"


def local_tarball(release: ReleasePlan, cache: Path) -> tuple[Path, str]:
    """Return the local tarball and its SHA-256, downloading it if necessary.

    Raises ProviderError if it is missing, cannot be downloaded, or does not match the checksum.
    """
    _require_checksum(release)
    path = Path(release.where) if release.source is BinarySource.TARBALL else cache / tarball_name(release)
    if release.source is BinarySource.URL and not (path.exists() and release.sha256 == sha256(path)):
        # The URL is not logged, because it may have a token.
        with timed(logger("releases"), "download"):
            _fetch(release.where, path)
    digest = sha256(path)
    if not release.sha256:
        _check_tarball_once(path, digest)
    elif digest != release.sha256:
        raise ProviderError(
            f"{path}: its SHA-256 is {digest}, expected {release.sha256}",
            "download it again, or correct `sha256`",
        )
    return path, digest


def release_at(version: str, where: str, digest: str) -> ReleasePlan:
    """Return the release plan for a path or URL. Raises ProviderError for a URL without a checksum."""
    source = BinarySource.URL if "://" in where else BinarySource.TARBALL
    release = ReleasePlan(version, source, where, digest)
    _require_checksum(release)
    return release


def _require_checksum(release: ReleasePlan) -> None:
    if release.source in (BinarySource.URL, BinarySource.HOST_URL) and not release.sha256:
        raise ProviderError(
            f"{sanitize(release.where)}: a release cannot be installed from a URL without its SHA-256",
            "set `sha256` to the value from the release's SHA256SUMS",
        )


def find_everywhere(hosts: Sequence[Releases]) -> dict[Releases, ReleaseFolder]:
    """Return the installed versions of all hosts, queried in parallel. Raises ProviderError."""
    return dict(zip(hosts, parallel("release", Releases.find, hosts), strict=True))


def plan_install(hosts: Sequence[Releases], release: ReleasePlan, cache: Path) -> Operation:
    """Install a release next to the current one on all hosts, without switching or restarting etcd.

    Args:
        release: if its `where` is empty, it must already be installed.
        cache: the local download directory.

    The operation fails, naming the host, if the release is missing or a host's version cannot be switched.
    """
    what = f"look for etcd {release.version}"
    if release.where:
        checksum = f", SHA-256 {release.sha256}" if release.sha256 else ""
        what = f"copy {release.where}{checksum} over SSH, and unpack it"
    summary = f"{', '.join(releases.host.name for releases in hosts)}: {what} next to the current version"
    return Operation(summary, partial(_install_everywhere, hosts, release, cache))


def _install_everywhere(hosts: Sequence[Releases], release: ReleasePlan, cache: Path) -> str:
    version = release.version
    folders = find_everywhere(hosts)
    for releases, folder in folders.items():
        releases.require_switchable(folder, version)
    lacking = [host for host, folder in folders.items() if version not in (folder.current, *folder.releases)]
    names = ", ".join(host.host.name for host in lacking or hosts)
    if not lacking:
        return f"etcd {version} is installed on {names}"
    if not release.where:
        raise NodeError(
            f"{names}: etcd {version} is not installed", f"give its tarball or URL as {Option('release')}"
        )
    tarball = local_tarball(release, cache)

    def install(releases: Releases) -> str:
        record = InstallRecord(releases.host, "", releases.host.shell.sudo)
        target = folders[releases].directory_for(version)
        return releases.install(release, target, "", tarball, record)

    return "; ".join(parallel("release", install, lacking))


def checked_tarball(path: Path) -> str:
    """Validate a tarball that was given without a checksum, and return its SHA-256. Raises ProviderError."""
    _check_tarball(path)
    return sha256(path)


@lru_cache
def _check_tarball_once(path: Path, _digest: str) -> None:
    _check_tarball(path)


def _check_tarball(path: Path) -> None:
    """Validate a tarball that has no checksum by reading it completely. Raises ProviderError."""
    try:
        with tarfile.open(path, "r|*") as tar:
            names = [member.name for member in tar if member.isfile()]
    except (tarfile.TarError, zlib.error, lzma.LZMAError, EOFError, OSError) as error:
        raise ProviderError(f"{path}: not a tarball, or incomplete: {sanitize(str(error), 100)}") from None
    binaries = [name for name in names if PurePosixPath(name).name == "etcd"]
    if len(binaries) != 1:
        several = f"it contains several etcd binaries: {sanitize(', '.join(binaries), 200)}"
        raise ProviderError(f"{path}: {several if binaries else 'there is no etcd in it'}")


def _fetch(url: str, path: Path) -> None:
    if not url.startswith(("http://", "https://")):
        raise ProviderError(f"{sanitize(url)}: expected an http or https URL")
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        # This runs in a worker, so every action on hosts would have to import requests in advance.
        opened = urllib.request.urlopen(url, timeout=FETCH_TIMEOUT, context=client_context())  # noqa: S310
        with opened as answer, replacing(path) as file:
            whole = int(answer.headers.get("Content-Length") or 0)
            size = 0
            while chunk := answer.read(CHUNK):
                size += file.write(chunk)
                total = f" of {si_bytes(whole)}" if whole else ""
                report_progress(f"downloading {path.name}: {si_bytes(size)}{total}", size, whole)
            if whole and size != whole:
                raise ProviderError(f"{sanitize(url)}: the download ended after {size} of {whole} bytes")
    except (OSError, ValueError, http.client.HTTPException) as error:
        reason = error.reason if isinstance(error, urllib.error.URLError) else error
        raise ProviderError(f"{sanitize(url)}: {sanitize(str(reason), 200)}") from None
