"""REST requests to the Kubernetes API server.

Objects are plain JSON rather than the client library's model classes. Only fields that exist in every
Kubernetes version are read.
"""

import contextlib
import hashlib
import json
import ssl
import threading
import time
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property, partial
from pathlib import Path
from typing import Any
from urllib.parse import urlencode, urlsplit

lazy import urllib3

from etcdtui.debug_log import timed
from etcdtui.errors import OutcomeUnknown, ProviderError
from etcdtui.etcd.sockets import shut_down
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import MAX_JSON_LENGTH, LineReader, read_json
from etcdtui.providers.kube.connection.access import Access, RequestCredentials
from etcdtui.providers.kube.connection.transport import (
    CONNECT_TIMEOUT,
    LOG,
    close_pools,
    connection_errors,
    connection_pools,
    reason_of,
)
from etcdtui.tasks import Tasks

TIMEOUT = 5.0
"""Timeout for read requests, in seconds. `Access.timeout` can extend it."""
API_WRITE_TIMEOUT = 30.0
"""Timeout for write requests, in seconds. Writes wait for admission webhooks and for the disk."""
STOP_INTERVAL = 0.3
"""Interval in seconds between calls to the `stop` callback of a streamed response."""
MAX_RETRIES = 10
"""Maximum number of retries after a Retry-After response (``maxRetries`` in client-go)."""
MAX_WAIT = 60.0
"""Maximum total time in seconds to wait for Retry-After responses to one request."""
MAX_LINE = 4 << 20
"""Maximum line length in bytes. Each line of a watch contains a whole object."""
MERGE_PATCH = "application/merge-patch+json"
STRATEGIC_PATCH = "application/strategic-merge-patch+json"
APPLY_PATCH = "application/apply-patch+yaml"
ACCESS_REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"
"""Path for permission checks. A POST to it changes nothing."""

Json = dict[str, Any]
Query = Mapping[str, str | int] | None


@dataclass(frozen=True, slots=True)
class ApiRequest:
    """A write request that is both shown in a review and sent.

    Its sender adds what is known only at that moment: the precondition (a UID or a resourceVersion), and the
    annotations in which etcdtui records the previous state.
    """

    method: str
    path: str
    body: Json = field(default_factory=dict)

    def __str__(self) -> str:
        return f"{self.method} {self.path}" + (f" {json.dumps(self.body)}" if self.body else "")


def lines_of(*requests: ApiRequest) -> tuple[str, ...]:
    """Return the requests as `Operation.commands`."""
    return tuple(map(str, requests))


class ApiError(ProviderError):
    """The API server rejected a request or was unreachable.

    Args:
        status: the HTTP status, or 0 if there was no response.
        causes: the field and message of each cause in the response.
    """

    retry_after: float | None = None
    """Value of the Retry-After header in seconds, or None if the server did not ask for a retry."""
    response = ""
    """The server's own message, in full. Untrusted text."""

    def __init__(
        self, message: str, hint: str = "", status: int = 0, causes: tuple[tuple[str, str], ...] = ()
    ) -> None:
        super().__init__(message, hint)
        self.status = status
        self.causes = causes
        self.is_lasting |= status in (400, 403, 404, 405, 422)

    def about(self, what: str) -> ApiError:
        """Return a copy of the error with a prefix, such as a node name, added to the message."""
        return type(self)(f"{what}: {self.message}", self.hint, self.status, self.causes)


class ApiChangeUnknown(ApiError, OutcomeUnknown):
    """A write request was sent but its response was lost, so the change may have been applied."""


class ApiForbidden(ApiError):
    """The account lacks a permission for the request (HTTP 403)."""

    is_lasting = True


class ApiUntrusted(ApiError):
    """The server's certificate is not trusted, so nothing was sent."""


class ApiInterrupted(ApiError):
    """The connection closed before the response to a read request arrived."""


@contextlib.contextmanager
def api_errors(about: str = "", *, ignore: Collection[int] = ()) -> Iterator[None]:
    """Suppress an ApiError with a status in `ignore`, and name the subject in any other."""
    try:
        yield
    except ApiError as error:
        if error.status not in ignore:
            raise (error.about(about) if about else error) from None


def with_retries(access: Access, send: Callable[[RequestCredentials], Any], *, is_write: bool) -> Any:
    """Send a request with the current credentials, and retry it following the rules of client-go.

    A write request is retried only if the server has not started to process it.
    """
    renewed = repeated = False
    retries = 0
    left = MAX_WAIT
    while True:
        credentials = access.credentials()
        try:
            return send(credentials)
        except ApiError as error:
            if error.status in (0, 502, 503):
                access.follow_kubeconfig()
            wait = error.retry_after
            if error.status == 401 or isinstance(error, ApiUntrusted):
                # The request was not processed, and the kubeconfig may now have new credentials or a new CA.
                if renewed or not access.renew(credentials):
                    raise
                renewed = True
            elif isinstance(error, ApiInterrupted):
                if repeated:
                    raise
                repeated = True
            elif wait is None or wait > left or retries == MAX_RETRIES or (is_write and error.status != 429):
                raise
            else:
                retries += 1
                left -= wait
                if access.tasks.closed.wait(wait):
                    raise


def retry_after(status: int, header: str | None) -> float | None:
    """Return the Retry-After delay in seconds, or None if the response does not ask for a retry."""
    asks = (status == 429 or status >= 500) and header is not None and header.strip().isdecimal()
    return float(header) if asks and header else None


def _address_of(server: str) -> str:
    return urlsplit(server).netloc.rpartition("@")[2]


class Api:
    """Thread-safe client for one API server."""

    def __init__(self, access: Access) -> None:
        urllib3.disable_warnings()
        self.access = access
        self._lock = threading.Lock()
        self._pools: tuple[Any, object] | None = None
        """The connection pools, and the certificates and the route they were created with."""
        self.on_patch: Callable[[str, Json, Json], None] = lambda _path, _patch, _result: None
        """Called after each patch that is not a dry run."""
        self.failures = 0
        """The number of requests that got no response."""
        access.tasks.own(self, Api.close)

    @cached_property
    def ca_digest(self) -> str:
        """Identifies the server's CA. Empty if the kubeconfig has none."""
        try:
            certificate = Path(self.access.configuration.ssl_ca_cert or "").read_bytes()
        except OSError:
            return ""
        return hashlib.sha256(certificate.strip()).hexdigest()[:12]

    @property
    def host(self) -> str:
        return str(self.access.configuration.host)

    @property
    def _name(self) -> str:
        return _address_of(self.host)

    @property
    def where(self) -> str:
        """Description of the server and context for error messages."""
        context = f"context {sanitize(self.access.context, 80)}"
        if server := self.access.ignored_server:
            context += f", now at {sanitize(server, 100)}: restart etcdtui if that is the same cluster"
        return f"API server {sanitize(self.host, 100)} ({context})"

    def get(self, path: str, query: Query = None, timeout: float = TIMEOUT) -> Json:
        """Send a GET for a path such as ``/api/v1/namespaces/x/pods``. Raises ApiError."""
        return self._json("GET", path, query, timeout=self.access.timeout(timeout))

    def outage(self) -> str:
        """Return the error if the server does not respond, or only its load balancer does."""
        try:
            self._json("GET", "/version", None, timeout=TIMEOUT)
        except ApiError as error:
            if error.status in (0, 502, 503, 504) and not isinstance(error, ApiUntrusted):
                return error.message
        except ProviderError as error:
            # A credential plugin needs the network too.
            return error.message
        return ""

    def find(self, path: str) -> Json | None:
        """Return an object; None if it does not exist. Raises ApiError."""
        try:
            return self.get(path)
        except ApiError as error:
            if error.status == 404:
                return None
            raise

    def post(self, path: str, body: Json, timeout: float = API_WRITE_TIMEOUT) -> Json:
        """Send an object with POST. Raises ApiError."""
        return self._json("POST", path, None, body, timeout=timeout)

    def patch(self, path: str, body: Json, query: Query = None, kind: str = MERGE_PATCH) -> Json:
        """Send a patch, by default a JSON merge patch. Raises ApiError."""
        result = self._json("PATCH", path, query, body, kind, API_WRITE_TIMEOUT)
        if _is_write("PATCH", path, query):
            self.on_patch(path, body, result)
        return result

    def apply(self, path: str, body: Json, manager: str, *, dry_run: bool = False) -> Json:
        """Send a server-side apply, which makes `manager` the owner of the fields in `body`.

        Raises ApiError, with status 409 if a changed field is owned by another manager.

        Args:
            dry_run: only validate the object on the server, including admission control.
        """
        query = {"fieldManager": manager, **({"dryRun": "All"} if dry_run else {})}
        return self._json("PATCH", path, query, body, APPLY_PATCH, API_WRITE_TIMEOUT)

    def delete(self, path: str, uid: str = "", **options: Any) -> None:
        """Delete an object if it exists. Raises ApiError, with status 409 if the UID does not match.

        Args:
            uid: if set, prevents deleting a newer object with the same name.
            options: additional DeleteOptions.
        """
        body = {"kind": "DeleteOptions", "apiVersion": "v1", **options}
        if uid:
            body["preconditions"] = {"uid": uid}
        with api_errors(ignore=[404]):
            self._json("DELETE", path, None, body, timeout=API_WRITE_TIMEOUT)

    def lines(
        self, path: str, query: Query, timeout: float, stop: Callable[[], bool] | None = None
    ) -> Iterator[bytes]:
        """Yield the lines of a streamed response, such as a watch or a log, as they arrive. Raises ApiError.

        Args:
            timeout: idle timeout in seconds, after which the connection is considered lost.
            stop: returns True to close the stream. Polled from another thread, even while the stream is idle.
        """
        answer = self._send("GET", path, query, None, "", timeout)
        reader = LineReader(MAX_LINE)
        tasks = Tasks("kube")
        if stop is not None:
            tasks.spawn("stream", partial(_close_when_stopped, answer, stop, tasks.closed))
        try:
            with timed(LOG, f"{self._name} {'watch' if 'watch' in (query or {}) else 'stream'} {path}"):
                for chunk in answer.stream(65536, decode_content=True):
                    yield from reader.feed(chunk)
            if left := reader.rest():
                yield left
        except connection_errors() as error:
            if stop is None or not stop():
                raise ApiError(f"{self.where}: {reason_of(error)}") from None
        finally:
            tasks.close()
            answer.close()

    def close(self) -> None:
        with self._lock:
            pools = self._pools
            self._pools = None
        if pools is not None:
            close_pools(pools[0])

    # -- one request -----------------------------------------------------------------------

    def _json(
        self,
        method: str,
        path: str,
        query: Query,
        body: Json | None = None,
        kind: str = "",
        timeout: float = TIMEOUT,
    ) -> Json:
        answer = self._send(method, path, query, body, kind, timeout)
        data = self._read_body(answer, time.monotonic() + timeout)
        try:
            parsed = read_json(data)
        except ValueError:
            raise ApiError(f"{self.where}: {sanitize(path, 120)} did not return JSON") from None
        if not isinstance(parsed, dict):
            raise ApiError(f"{self.where}: {sanitize(path, 120)} did not return an object")
        return parsed

    def _read_body(self, answer: Any, deadline: float) -> bytes:
        """Read the response body. Raises ApiError if it is too large or is not complete by the deadline."""
        data = bytearray()
        try:
            while chunk := answer.read1(65536):
                data += chunk
                if len(data) > MAX_JSON_LENGTH:
                    raise ApiError(f"{self.where}: sent more than {MAX_JSON_LENGTH >> 20} MiB")
                if time.monotonic() > deadline:
                    raise ApiError(f"{self.where}: timed out while reading the response")
        except connection_errors() as error:
            raise ApiError(f"{self.where}: {reason_of(error)}") from None
        finally:
            answer.release_conn()
        return bytes(data)

    def _send(
        self, method: str, path: str, query: Query, body: Json | None, kind: str, timeout: float
    ) -> Any:
        def send(credentials: RequestCredentials) -> Any:
            return self._send_once(credentials, method, path, query, body, kind, timeout)

        return with_retries(self.access, send, is_write=_is_write(method, path, query))

    def _connections(self, credentials: RequestCredentials) -> Any:
        """Return the connection pools, recreating them if the certificates or the route have changed."""
        with self._lock:
            if self._pools is None or self._pools[1] != (credentials.files, credentials.route):
                configuration = credentials.configuration
                configuration.connection_pool_maxsize = 24
                self._pools = (
                    connection_pools(configuration, self.access.tasks),
                    (credentials.files, credentials.route),
                )
            return self._pools[0]

    def _send_once(
        self,
        credentials: RequestCredentials,
        method: str,
        path: str,
        query: Query,
        body: Json | None,
        kind: str,
        timeout: float,
    ) -> Any:
        server = credentials.configuration.host
        url = f"{server}{path}" + (f"?{urlencode(query)}" if query else "")
        # http.client encodes headers as Latin-1, kubectl as UTF-8.
        base_headers = [(name, value.encode().decode("latin-1")) for name, value in credentials.headers]
        # Set Host explicitly: behind a proxy, http.client in some Python versions mangles the brackets of an
        # IPv6 address.
        base_headers += [
            ("Host", _address_of(server)),
            ("Accept", "application/json"),
            ("User-Agent", "etcdtui"),
        ]
        headers = urllib3.HTTPHeaderDict(base_headers)
        if body is not None:
            headers["Content-Type"] = kind or "application/json"
        # A DELETE has its options in the body.
        is_dry_run = "dryRun=" in urlsplit(url).query or "dryRun" in (body or {})
        verb = f"dry run of {method}" if is_dry_run else method
        try:
            with timed(LOG, f"{self._name} {verb} {path}") as call:
                answer = self._connections(credentials).request(
                    method,
                    url,
                    headers=headers,
                    body=json.dumps(body) if body is not None else None,
                    timeout=urllib3.Timeout(
                        connect=min(self.access.timeout(CONNECT_TIMEOUT), timeout), read=timeout
                    ),
                    retries=False,
                    preload_content=False,
                )
                call.outcome = f"HTTP {answer.status}"
            if answer.status < 300:
                return answer
            refused = answer.read(MAX_LINE)
        except connection_errors() as error:
            text = f"{self.where}: {reason_of(error)}"
            if isinstance(error.args[0] if error.args else None, ssl.SSLCertVerificationError):
                raise ApiUntrusted(text) from None
            self.failures += 1
            ended = isinstance(error, urllib3.exceptions.ProtocolError)
            if not _is_write(method, path, query):
                raise (ApiInterrupted if ended else ApiError)(text) from None
            sent = ended or isinstance(error, urllib3.exceptions.ReadTimeoutError)
            raise (ApiChangeUnknown if sent else ApiError)(text) from None
        refusal = self._refusal(answer.status, refused)
        refusal.retry_after = retry_after(answer.status, answer.headers.get("Retry-After"))
        if answer.status == 504 and _is_write(method, path, query):
            # The API server's own etcd or a webhook timed out, so the change may still be applied.
            raise ApiChangeUnknown(refusal.message, refusal.hint, refusal.status)
        raise refusal

    def _refusal(self, status: int, data: bytes) -> ApiError:
        text = data.decode(errors="replace")
        causes = tuple[tuple[str, str], ...]()
        try:
            body = read_json(text)
            text, causes = body["message"], _causes(body)
        except ValueError, KeyError, TypeError, AttributeError:
            text = text[:300]
        reason = sanitize(" ".join(text.split()), 300)
        if status == 401:
            hint = "log in again: the token or certificate has expired or is unknown to the server"
            return ApiError(f"{self.where}: not authenticated", hint, status)
        error = ApiError(f"{self.where}: {reason or f'HTTP {status}'}", "", status, causes)
        if status == 403:
            error = ApiForbidden(*_forbidden(reason), status)
        error.response = " ".join(text.split())
        return error


def _close_when_stopped(answer: Any, stop: Callable[[], bool], ended: threading.Event) -> None:
    """Shut down the socket of a streamed response when `stop()` returns True, to unblock the reader."""
    while not ended.wait(STOP_INTERVAL):
        if stop():
            shut_down(getattr(answer.connection, "wire", None))
            return


def _causes(body: Json) -> tuple[tuple[str, str], ...]:
    causes = (body.get("details") or {}).get("causes") or ()
    return tuple((str(c.get("field", "")), str(c.get("message", ""))) for c in causes)


def _forbidden(reason: str) -> tuple[str, str]:
    """Return the message and hint for HTTP 403, which can mean RBAC, a quota or an admission policy."""
    if "quota" in reason:  # text of Kubernetes
        return f"quota exceeded: {reason}", "raise the quota, or request less"
    policy = reason.partition("is forbidden:")[2].strip()
    if policy and " cannot " not in policy:
        return f"denied by admission: {reason}", "change the request or the policy"
    return f"not permitted: {reason}", "request that permission"


def _is_write(method: str, path: str, query: Query) -> bool:
    """Return whether a request modifies anything. Dry runs and access reviews do not."""
    return method != "GET" and "dryRun" not in (query or {}) and path != ACCESS_REVIEWS
