"""Downloads a current etcd for the demo. `make demo` runs this file while etcdtui is being installed.

It must not import third-party packages. If it fails, the demo uses the etcd that is installed with etcdtui.
"""

import hashlib
import io
import platform
import signal
import sys
import tarfile
import tempfile
import time
import urllib.request
from concurrent import futures
from pathlib import Path

from etcdtui import paths
from etcdtui.errors import ProviderError
from etcdtui.model.releases.versions import OLDEST_PATCHED, known_defect, parse_version
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.providers.local.binaries import find_etcd
from etcdtui.tasks import Tasks

RELEASE = "3.6.17"
"""The newest 3.6 release. When you change it, also update `SHA256` from the release's SHA256SUMS."""
SHA256 = {
    "x86_64": ("amd64", "5c6365e03d0c81f605458f3f9a115f6daaebca08d1fb42d3ab0f1a38fd30909c"),
    "aarch64": ("arm64", "cb49ad3c3a722957c8ddfd77870539f7db89d00c2a970c014dead2cb62792814"),
}
"""Maps `platform.machine()` to etcd's architecture name and the checksum of the archive."""
RELEASES = "https://github.com/etcd-io/etcd/releases/download"
ETCD_BINARIES = ("etcd", "etcdctl", "etcdutl")
SILENCE_TIMEOUT = 8.0
"""Abort the download if no data arrives for this many seconds."""
DOWNLOAD_TIMEOUT = 180.0
"""Timeout in seconds for the whole download."""
_CLEAR = "\r\x1b[K"
MAX_ARCHIVE_BYTES = 200_000_000
"""Maximum size of the archive in bytes."""


class Download:
    """Downloads an archive in a background thread, because a DNS lookup cannot be interrupted."""

    def __init__(self, url: str) -> None:
        self.data = bytearray()
        self.size = 0
        """Expected size in bytes, or 0 if the server sent no Content-Length."""
        self.error = ""
        self._url = url
        self._tasks = Tasks("demo")
        self._done = self._tasks.spawn("download", self._read)

    def _read(self) -> None:
        try:
            with urllib.request.urlopen(self._url, timeout=SILENCE_TIMEOUT) as answer:  # noqa: S310
                self.size = int(answer.headers.get("Content-Length") or 0)
                while not self._tasks.closed.is_set() and (part := answer.read(1 << 16)):
                    self.data += part
                    if len(self.data) > MAX_ARCHIVE_BYTES:
                        raise ValueError("the archive is too large")
        except (OSError, ValueError) as error:
            self.error = sanitize(str(getattr(error, "reason", "") or error), 100) or type(error).__name__

    def wait(self, patience: float, limit: float) -> bytes:
        """Show the progress until the download finishes, and return the archive. Raises ProviderError."""
        began = moved = time.monotonic()
        seen = 0
        while not self._done.done():
            futures.wait([self._done], 0.2)
            now = time.monotonic()
            if len(self.data) > seen:
                seen = len(self.data)
                moved = now
            _show_progress(seen, self.size)
            if now - moved > patience or now - began > limit:
                self._tasks.close()
                raise ProviderError("the server is too slow")
        if self.error:
            raise ProviderError(self.error)
        return bytes(self.data)


def _show_progress(done: int, size: int) -> None:
    """Draw a progress bar if stderr is a terminal."""
    if done and sys.stderr.isatty():
        bar = f"[{'#' * (30 * done // size):<30}] " if size else ""
        sys.stderr.write(f"{_CLEAR}etcd {RELEASE} {bar}{si_bytes(done)}")
        sys.stderr.flush()


def has_current(cache_dir: Path) -> bool:
    """Return whether an etcd is installed that still receives patches and has no known defects."""
    try:
        version = parse_version(find_etcd(cache_dir).version)
    except ProviderError:
        return False
    return version is not None and version >= OLDEST_PATCHED and not known_defect(version)


def fetch(
    releases: str, machine: str, patience: float = SILENCE_TIMEOUT, limit: float = DOWNLOAD_TIMEOUT
) -> Path:
    """Download, verify and unpack the release. Return the directory with the binaries.

    Args:
        releases: base URL of the releases.
        machine: the architecture, as returned by `platform.machine()`.

    Raises ProviderError if the download or the checksum fails.
    """
    if machine not in SHA256:
        raise ProviderError(f"no download is available for {machine}")
    name, expected = SHA256[machine]
    folder = f"etcd-v{RELEASE}-linux-{name}"
    archive = Download(f"{releases}/v{RELEASE}/{folder}.tar.gz").wait(patience, limit)
    if (actual := hashlib.sha256(archive).hexdigest()) != expected:
        raise ProviderError(f"the archive has the SHA-256 {actual} instead of {expected}")
    where = paths.cache_dir() / "etcd" / RELEASE
    where.parent.mkdir(parents=True, exist_ok=True)
    # Unpack under a temporary name, because another process may be searching for etcd or downloading it too.
    with tempfile.TemporaryDirectory(prefix=f".{RELEASE}-", dir=where.parent) as staging:
        unpacked = Path(staging) / "whole"
        unpacked.mkdir()
        with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
            for program in ETCD_BINARIES:
                content = tar.extractfile(f"{folder}/{program}")
                (unpacked / program).write_bytes(content.read() if content is not None else b"")
                (unpacked / program).chmod(0o755)
        unpacked.rename(where)
    return where


def main(releases: str = RELEASES) -> None:
    """Download the release unless a current etcd is installed, and print the outcome in one line."""
    # Shells start background jobs with SIGINT ignored. Restore it so that Ctrl+C works.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    if platform.system() != "Linux" or has_current(paths.cache_dir()):
        return
    try:
        text = f"etcd {RELEASE} is in {fetch(releases, platform.machine())}"
    except (ProviderError, OSError, tarfile.TarError, KeyError) as error:
        text = f"could not download etcd {RELEASE} ({error}): the demo uses the bundled etcd"
    sys.stderr.write(f"{_CLEAR if sys.stderr.isatty() else ''}{text}\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
