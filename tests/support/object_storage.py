"""A real S3 server on loopback: MinIO.

Without it, some tests use tests/support/fake_s3.py and the others are skipped. To install it::

    micromamba create -p ~/.cache/etcdtui/object-storage -c conda-forge minio-server
"""

import os
import shutil
import socket
import subprocess
from pathlib import Path

import pytest

from tests.support.etcd import free_ports
from tests.support.waiting import wait_until

NOWHERE = {
    "AWS_ENDPOINT_URL": "http://127.0.0.1:1",
    "AWS_METADATA_ENDPOINT": "http://127.0.0.1:1",
    "AWS_EC2_METADATA_DISABLED": "true",
    "GOOGLE_BASE_URL": "http://127.0.0.1:1",
    "NO_GCE_CHECK": "true",
    "GCE_METADATA_HOST": "127.0.0.1:1",
    "GCE_METADATA_IP": "127.0.0.1:1",
}
"""Set for all tests, so that none reaches a cloud or asks a metadata service for credentials."""
SECRET = "not-so-secret"
BUCKET = "backups"


def find_minio() -> Path | None:
    """Return the MinIO binary; None if it is not installed."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    cached = cache / "etcdtui/object-storage/bin/minio"
    binary = cached if cached.is_file() else shutil.which("minio")
    return Path(binary) if binary else None


def minio() -> Path:
    """Return the MinIO binary; skip the test if it is not installed."""
    if (binary := find_minio()) is None:
        pytest.skip("minio is missing: tests/support/object_storage.py says how to get it")
    return binary


class ObjectStorage:
    """The server, with one empty bucket.

    Attributes:
        environ: the variables that a client needs.
    """

    def __init__(self, folder: Path) -> None:
        self._binary, self.folder = minio(), folder
        (self.port,) = free_ports(1)
        (folder / BUCKET).mkdir(parents=True)
        self.environ = {
            **NOWHERE,
            "AWS_ACCESS_KEY_ID": "tester",
            "AWS_SECRET_ACCESS_KEY": SECRET,
            "AWS_ENDPOINT_URL": f"http://127.0.0.1:{self.port}",
        }
        self.start()

    def start(self) -> None:
        """Start it, and wait until it answers."""
        off = dict.fromkeys(("MINIO_BROWSER", "MINIO_UPDATE", "MINIO_CALLHOME_ENABLE"), "off")
        own = {"MINIO_ROOT_USER": "tester", "MINIO_ROOT_PASSWORD": SECRET, "HOME": str(self.folder.parent)}
        log = self.folder.with_suffix(".log")
        with log.open("ab") as output:
            self.process = subprocess.Popen(
                [self._binary, "server", "--quiet", "--anonymous", "--address", f"127.0.0.1:{self.port}",
                 str(self.folder)],
                env={**off, **own}, stdout=output, stderr=output,
            )  # fmt: skip

        def connect() -> socket.socket:
            assert self.process.poll() is None, f"MinIO exited: {log.read_text()[-2000:]}"
            return socket.create_connection(("127.0.0.1", self.port), 1)

        wait_until(connect, "MinIO listens", ignore=OSError).close()

    def kill(self) -> None:
        """Kill the server with SIGKILL."""
        self.process.kill()
        self.process.wait()
