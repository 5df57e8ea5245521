"""Builds HTTP requests for URLs that may have a login, as curl takes them."""

from base64 import b64encode
from urllib.parse import unquote_to_bytes, urlsplit
from urllib.request import Request


def request_for(url: str, body: bytes | None = None) -> Request:
    """Move ``user:password@`` to a header, because urllib takes it for the host. Raises ValueError."""
    parts = urlsplit(url)
    login, _, address = parts.netloc.rpartition("@")
    request = Request(parts._replace(netloc=address).geturl(), body)  # noqa: S310  # http or https

    if login:
        user, _, password = login.partition(":")
        encoded = b64encode(unquote_to_bytes(f"{user}:{password}")).decode()
        request.add_unredirected_header("Authorization", f"Basic {encoded}")
    return request
