"""Sends one HTTP request to a service other than etcd, such as a webhook or an OIDC issuer.

A worker may call `send` only after the main thread has resolved this module's lazy names.
"""

import ssl
from collections.abc import Mapping
from contextlib import closing
from http import HTTPStatus
from http.client import HTTPException
from typing import Any, NamedTuple
from urllib.parse import unquote_to_bytes, urlsplit
lazy from urllib.request import getproxies, proxy_bypass

lazy import requests

_CHUNK = 1 << 16


class HttpAnswer(NamedTuple):
    status: int
    reason: str
    body: bytes

    @property
    def is_ok(self) -> bool:
        return HTTPStatus.OK <= self.status < HTTPStatus.MULTIPLE_CHOICES


def send(
    url: str,
    *,
    timeout: float,
    max_bytes: int,
    form: Mapping[str, object] | None = None,
    json: Any = None,
    login: tuple[bytes, bytes] | None = None,
    tls: ssl.SSLContext | None = None,
) -> HttpAnswer:
    """POST a form or JSON, or else GET. A redirect is not followed, and a longer body is cut off.

    Args:
        login: the user and the password. By default, those in the URL.
        tls: by default, the system's CAs are trusted.

    Raises OSError if there is no answer, or ValueError. Neither contains the URL, which may be a secret.
    """
    method = "GET" if form is None and json is None else "POST"
    try:
        parts = urlsplit(url)
        if login is None and (parts.username or parts.password):
            # requests would encode them as Latin-1, and ignore a token without a password.
            login = unquote_to_bytes(parts.username or ""), unquote_to_bytes(parts.password or "")
        auth = None if login is None else requests.auth.HTTPBasicAuth(*login)
        request = requests.Request(method, url, data=form, json=json, auth=auth).prepare()

        proxy = getproxies().get(parts.scheme)
        is_direct = not proxy or proxy_bypass(parts.netloc.rpartition("@")[2])
        proxies = {} if is_direct else {parts.scheme: str(proxy)}

        # A session would read ~/.netrc, and the whole body of a redirect.
        with (
            closing(_adapter(tls)) as adapter,
            adapter.send(request, stream=True, timeout=timeout, proxies=proxies) as response,
        ):
            body = bytearray()
            chunks = response.iter_content(_CHUNK)
            while len(body) < max_bytes and (chunk := next(chunks, b"")):
                body += chunk
            return HttpAnswer(response.status_code, response.reason, bytes(body[:max_bytes]))
    except (OSError, ValueError) as error:
        raise _without_url(error) from None


def _adapter(tls: ssl.SSLContext | None) -> requests.adapters.HTTPAdapter:
    class Adapter(requests.adapters.HTTPAdapter):
        """Trusts the context's CAs instead of certifi's bundle, which lacks a company's own CA."""

        def cert_verify(self, conn: Any, url: str, verify: Any, cert: Any) -> None:  # noqa: ARG002
            if conn.scheme == "https":
                conn.conn_kw["ssl_context"] = tls or ssl.create_default_context()

    return Adapter()


def _without_url(error: BaseException) -> OSError | ValueError:
    """Return the underlying socket or TLS error, because the errors of requests repeat the URL."""
    cause: BaseException | None = error
    while cause is not None:
        if isinstance(cause, OSError) and not isinstance(cause, requests.RequestException):
            return cause
        if isinstance(cause, HTTPException):
            error = cause
        cause = cause.__cause__ or cause.__context__
    return ValueError(f"invalid URL or response ({type(error).__name__})")
