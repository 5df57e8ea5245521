"""A kubectl runner for comparison tests, and a server that both kubectl and etcdtui can query."""

import contextlib
import os
import shutil
import subprocess
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any

import pytest

from tests.labs.kube import settings
from tests.support.etcd import TlsFiles
from tests.support.https import serving


class Kubectl:
    """Runs kubectl with the given kubeconfigs, from a directory that contains none of their files."""

    def __init__(self, folder: Path) -> None:
        lab = settings.from_environment().bin_dir / "kubectl"
        self._program = str(lab) if lab.exists() else shutil.which("kubectl")
        if not self._program:
            pytest.skip("there is no kubectl to compare with")
        self._folder = folder

    def __call__(self, files: str, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [self._program or "", *words],
            env={**os.environ, "KUBECONFIG": files, "HOME": str(self._folder)},
            cwd=self._folder,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=60,
            check=False,
        )


@contextlib.contextmanager
def api_server(pki: TlsFiles) -> Iterator[tuple[str, list[dict[str, Any]]]]:
    """Run a loopback server that accepts every request and records its authentication headers.

    It does not prove that Kubernetes accepts these headers.
    """
    seen: list[dict[str, Any]] = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            shown = [
                (name.lower(), value)
                for name, value in self.headers.items()
                if name.lower().startswith(("authorization", "impersonate-"))
            ]
            seen.append({"path": self.path, "headers": sorted(shown)})
            self.send_response(200)
            self.send_header("Content-Length", "2")
            self.end_headers()
            self.wfile.write(b"{}")

        def log_message(self, *args: object) -> None:
            """Suppress request logging."""

    with serving(Handler, pki) as url:
        yield url, seen
