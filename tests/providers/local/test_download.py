"""The etcd download of `make demo`, tested against a loopback server."""

import hashlib
import io
import subprocess
import sys
import tarfile
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from etcdtui.errors import ProviderError
from etcdtui.providers.local import download
from etcdtui.providers.local.binaries import find_etcd
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd, release

NAME = f"etcd-v{download.RELEASE}-linux-amd64"


@contextmanager
def serving(body: bytes, hang: threading.Event | None = None) -> Iterator[str]:
    """Serve one archive and yield the base URL of the releases.

    Args:
        hang: if given, the server stalls after half of the archive until this event is set.
    """

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            exists = self.path == f"/v{download.RELEASE}/{NAME}.tar.gz"
            self.send_response(200 if exists else 404)
            self.send_header("Content-Length", str(len(body) if exists else 0))
            self.end_headers()
            if exists:
                self.wfile.write(body[: len(body) // 2])
                if hang is not None:
                    hang.wait(scaled_timeout(30))
                self.wfile.write(body[len(body) // 2 :])

        def log_message(self, *_: object) -> None:
            pass

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield f"http://127.0.0.1:{server.server_port}"
    finally:
        if hang is not None:
            hang.set()
        server.shutdown()
        server.server_close()


def archive(program: Path) -> bytes:
    """Pack a binary into a tarball with the layout of an etcd release."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz", compresslevel=0) as tar:
        for binary in download.ETCD_BINARIES:
            tar.add(program if binary == "etcd" else __file__, f"{NAME}/{binary}")
    return packed.getvalue()


@pytest.fixture(autouse=True)
def cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Use an empty cache directory, as on a machine without etcd."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    return tmp_path / "etcdtui" / "etcd"


def test_downloaded_release_is_verified_and_found_by_the_demo(
    cache: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    packed = archive(etcd("3.6"))
    monkeypatch.setitem(download.SHA256, "x86_64", ("amd64", hashlib.sha256(packed).hexdigest()))
    with serving(packed) as url:
        where = download.fetch(url, "x86_64")
    assert where == cache / download.RELEASE and [path.name for path in cache.iterdir()] == [download.RELEASE]
    assert find_etcd(tmp_path, "").version == release("3.6") and download.has_current(tmp_path)


@pytest.mark.parametrize("why", ["SHA-256", "too slow", "Not Found", "no download is available for riscv64"])
def test_failed_download_leaves_no_files(cache: Path, why: str) -> None:
    hang = threading.Event() if why == "too slow" else None
    with serving(b"no archive" * 10_000, hang) as url:
        where = f"{url}/elsewhere" if why == "Not Found" else url
        with pytest.raises(ProviderError, match=why):
            download.fetch(where, "riscv64" if why.endswith("riscv64") else "x86_64", patience=0.5)
    assert not cache.exists()
    with pytest.raises(ProviderError, match="refused"):
        download.fetch(url, "x86_64")


def test_download_module_imports_no_third_party_package() -> None:
    """`make demo` runs the module before any dependency is installed."""
    code = "import sys, etcdtui.providers.local.download; print(*sys.modules, sep='\\n')"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    roots = {name.partition(".")[0] for name in done.stdout.split()}
    assert not roots & {"textual", "grpc", "msgspec", "psutil", "yaml", "google", "cryptography"}
