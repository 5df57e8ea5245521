"""Local stand-ins for Azure and Google Cloud storage.

Azurite is Microsoft's own emulator. Google has none, so MinIO is used through Google's XML API, which is
almost the same as S3. MinIO supports neither Google's credentials nor its write preconditions.

The tests run only if these servers are already installed. To install Azurite, which needs Node.js::

    npm install --ignore-scripts --prefix ~/.cache/etcdtui/azurite azurite
"""

import base64
import hashlib
import hmac
import json
import os
import shutil
import subprocess
import time
from datetime import UTC, datetime
from email.utils import formatdate
from http import HTTPStatus
from http.client import HTTPException
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import Request, urlopen

import pytest

from tests.support.etcd import free_ports
from tests.support.object_storage import BUCKET, NOWHERE, SECRET, ObjectStorage
from tests.support.timeouts import scaled_timeout

_ACCOUNT = "devstoreaccount1"
_KEY = "Eby8vdM02xNOcqFlqUwJPLlmEtlCDXJ1OUzFT50uSRZ6IFsuFq2UVErCz4I6tq/K1SZFPTOtr/KBHBeksoGMGw=="
"""Azurite's well-known development key, which is the same in every installation."""


def _send(request: Request, not_yet: tuple[int, ...] = (503,)) -> None:
    """Retry a request until the server is ready for it."""
    began = time.monotonic()
    while True:
        try:
            urlopen(request, timeout=scaled_timeout(10)).close()
            return
        except (OSError, HTTPException) as error:
            # A starting server rejects a request without reading all of it. A client that reads the response
            # late then gets a broken connection, which is not a URLError.
            if isinstance(error, HTTPError) and error.code not in not_yet:
                if error.code == HTTPStatus.CONFLICT:
                    # An earlier attempt succeeded, but its response was lost.
                    return
                raise
            if time.monotonic() > began + scaled_timeout(30):
                raise
            time.sleep(0.05)


class Azure:
    """An Azurite server. After `prepare`, it has one empty container.

    Attributes:
        environ: the environment variables that clients need.
    """

    address = f"az://{BUCKET}"

    def __init__(self, folder: Path) -> None:
        cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
        program, node = (
            cache / "etcdtui/azurite/node_modules/azurite/dist/src/blob/main.js",
            shutil.which("node"),
        )
        if node is None or not program.is_file():
            pytest.skip("azurite is missing: tests/support/other_clouds.py says how to get it")
        (port,) = free_ports(1)
        url = f"http://127.0.0.1:{port}/{_ACCOUNT}"
        self.environ = {
            **NOWHERE,
            "AZURE_STORAGE_ACCOUNT": _ACCOUNT,
            "AZURE_STORAGE_KEY": _KEY,
            "AZURE_STORAGE_ENDPOINT": url,
        }
        where = ("--blobHost", "127.0.0.1", "--blobPort", str(port), "--location", str(folder))
        self._process = subprocess.Popen(
            [node, str(program), *where, "--disableTelemetry", "--skipApiVersionCheck", "--silent"],
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        )

    def prepare(self) -> None:
        """Wait until the server is ready, and create the container."""
        url = self.environ["AZURE_STORAGE_ENDPOINT"]
        headers = {"x-ms-date": formatdate(usegmt=True), "x-ms-version": "2021-12-02"}
        output = "".join(f"{name}:{value}\n" for name, value in headers.items())
        text = f"PUT{chr(10) * 12}{output}/{_ACCOUNT}/{_ACCOUNT}/{BUCKET}\nrestype:container"
        digest = hmac.digest(base64.b64decode(_KEY), text.encode(), "sha256")
        headers["Authorization"] = f"SharedKey {_ACCOUNT}:{base64.b64encode(digest).decode()}"
        _send(Request(f"{url}/{BUCKET}?restype=container", method="PUT", headers=headers))

    def kill(self) -> None:
        self._process.kill()
        self._process.wait()


class Google(ObjectStorage):
    """A MinIO server. After `prepare`, it has a bucket with full anonymous access."""

    address = f"gs://{BUCKET}"

    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.environ = {
            **NOWHERE,
            "GOOGLE_BASE_URL": self.environ["AWS_ENDPOINT_URL"],
            "GOOGLE_SKIP_SIGNATURE": "true",
        }

    def prepare(self) -> None:
        """Wait until the server is ready, and allow full anonymous access."""
        places = [f"arn:aws:s3:::{BUCKET}", f"arn:aws:s3:::{BUCKET}/*"]
        everybody = {"Effect": "Allow", "Principal": {"AWS": ["*"]}, "Action": ["s3:*"], "Resource": places}
        body = json.dumps({"Version": "2012-10-17", "Statement": [everybody]}).encode()
        now, host = datetime.now(UTC).strftime("%Y%m%dT%H%M%SZ"), f"127.0.0.1:{self.port}"
        digest, names = hashlib.sha256(body).hexdigest(), "host;x-amz-content-sha256;x-amz-date"
        signed = f"host:{host}\nx-amz-content-sha256:{digest}\nx-amz-date:{now}\n"
        asked = hashlib.sha256(f"PUT\n/{BUCKET}\npolicy=\n{signed}\n{names}\n{digest}".encode()).hexdigest()
        scope, key = f"{now[:8]}/us-east-1/s3/aws4_request", f"AWS4{SECRET}".encode()
        for part in scope.split("/"):
            key = hmac.digest(key, part.encode(), "sha256")
        signature = hmac.digest(key, f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{asked}".encode(), "sha256").hex()
        authorization = f"Credential=tester/{scope}, SignedHeaders={names}, Signature={signature}"
        headers = {
            "x-amz-date": now,
            "x-amz-content-sha256": digest,
            "Authorization": f"AWS4-HMAC-SHA256 {authorization}",
        }
        _send(Request(f"http://{host}/{BUCKET}?policy=", body, headers, method="PUT"))
        # Wait until the policy is in effect, because the old one may be cached.
        _send(Request(f"http://{host}/{BUCKET}"), not_yet=(403, 503))
