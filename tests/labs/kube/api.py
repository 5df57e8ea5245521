"""A minimal API server client for the lab itself.

Supports JSON requests and watches, using only the stdlib.
"""

import json
import ssl
import threading
import time
import urllib.error
import urllib.request
from typing import Any

from tests.labs.kube.settings import Settings

Store = dict[tuple[str, str], Any]
"""Objects by namespace and name."""
READ_RETRIES = 5
"""The number of times that a read is repeated after a timeout."""


class Api:
    """Sends requests as one of the lab's users."""

    def __init__(self, s: Settings, user: str = "admin"):
        self.url = s.api_url
        self.tls = ssl.create_default_context(cafile=str(s.pki_dir / "ca.crt"))
        self.tls.load_cert_chain(s.pki_dir / f"{user}.crt", s.pki_dir / f"{user}.key")

    def open(self, path: str, body: dict[str, Any] | None = None, timeout: float = 10) -> Any:
        data = None if body is None else json.dumps(body).encode()
        r = urllib.request.Request(
            self.url + path, data, {"Accept": "application/json", "Content-Type": "application/json"}
        )
        return urllib.request.urlopen(r, context=self.tls, timeout=timeout)

    def get(self, path: str) -> dict[str, Any]:
        """Read an object or a list. Waits for a stalled server, but raises any other error at once."""
        for _ in range(READ_RETRIES):
            try:
                return self._get_once(path)
            except OSError as error:
                if not _is_timeout(error):
                    raise
                print(f"GET {path} timed out, trying again", flush=True)
        return self._get_once(path)

    def _get_once(self, path: str) -> dict[str, Any]:
        with self.open(path) as r:
            parsed: dict[str, Any] = json.load(r)
            return parsed

    def ready(self) -> bool:
        try:
            with self.open("/readyz", timeout=3) as r:
                return bool(r.read() == b"ok")
        except OSError:
            return False

    def create(self, path: str, body: dict[str, Any]) -> None:
        """Create an object unless it already exists."""
        try:
            self.open(path, body).close()
        except urllib.error.HTTPError as e:
            if e.code != 409:
                raise

    def follow(self, path: str, store: Store, lock: threading.Lock) -> None:
        """Keep `store` in sync with the collection at `path`. Never returns."""
        while True:
            try:
                first = self.get(path)
                with lock:
                    store.clear()
                    store.update({_key(o): o for o in first["items"]})
                version = first["metadata"]["resourceVersion"]
                with self.open(
                    f"{path}?watch=1&resourceVersion={version}&timeoutSeconds=300", timeout=330
                ) as events:
                    for line in events:
                        e = json.loads(line)
                        if e["type"] == "ERROR":
                            break
                        with lock:
                            if e["type"] == "DELETED":
                                store.pop(_key(e["object"]), None)
                            else:
                                store[_key(e["object"])] = e["object"]
            except (OSError, ValueError) as e:
                print("watch of", path, repr(e), flush=True)
                time.sleep(1)


def _is_timeout(error: OSError) -> bool:
    # urllib wraps the errors that occur before the request is sent.
    cause = error.reason if isinstance(error, urllib.error.URLError) else error
    return isinstance(cause, TimeoutError)


def _key(o: dict[str, Any]) -> tuple[str, str]:
    return o["metadata"]["namespace"], o["metadata"]["name"]
