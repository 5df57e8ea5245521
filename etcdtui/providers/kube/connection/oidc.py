"""Renews the OIDC tokens in a kubeconfig."""

import base64
import http.client
import math
import ssl
import time
from collections.abc import Mapping
from typing import Any
from urllib.error import HTTPError
from urllib.parse import quote_plus, urlencode
from urllib.request import HTTPRedirectHandler, HTTPSHandler, Request, build_opener

from etcdtui.debug_log import suppress, timed
from etcdtui.errors import ProviderError
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.providers.certs.client import clean_pem, client_context
from etcdtui.providers.kube.connection.exec_plugin import Credential
from etcdtui.providers.kube.connection.stanzas import Stanza, read_content, text_of, write_content
from etcdtui.providers.kube.connection.transport import LOG
from etcdtui.user_files import read_user_file

RENEWAL_WINDOW = 10.0
"""A token is renewed this many seconds before it expires, as in kubectl."""
TIMEOUT = 10.0
"""Timeout in seconds for each request to the issuer."""
MAX_RESPONSE = 1024 * 1024
"""Maximum number of bytes to read from a response."""


def valid_token(user: Stanza) -> Credential:
    """Return the user's ID token, renewing it if it has expired.

    Like kubectl, this saves renewed tokens in the kubeconfig, because a renewal can invalidate the old
    refresh token.

    Raises ProviderError if there is no valid token and it cannot be renewed.
    """
    if (name := text_of(user.table("auth-provider").get("name"))) != "oidc":
        reason = f"{sanitize(name, 60)} is not supported (kubectl has also dropped it)"
        raise user.error("auth-provider", reason, "use its exec plugin")
    config = user.table("auth-provider").get("config")
    if not isinstance(config, dict):
        raise user.error("auth-provider", "oidc needs a config")
    token = text_of(config.get("id-token"))
    expires = _expiry(token) if token else 0
    if expires > time.time():
        return Credential(token, expires=expires)
    if not config.get("refresh-token"):
        raise ProviderError(
            f"{user}: the OIDC token has expired, and there is no refresh-token", "log in again"
        )
    try:
        with timed(LOG, "renewal of the OIDC token"):
            _renew(config, user)
        _save(config, user)
    except (OSError, ValueError, http.client.HTTPException) as error:
        reason = sanitize(" ".join(str(getattr(error, "reason", error)).split()), 200) or type(error).__name__
        raise ProviderError(
            f"the OIDC token has expired and could not be renewed: {reason}", "log in again"
        ) from None
    token = text_of(config["id-token"])
    return Credential(token, expires=_expiry(token))


def _expiry(token: str) -> float:
    """Return the Unix time at which to renew a JWT, or infinity if it has no readable expiry."""
    try:
        part = token.split(".")[1]
        claims = read_json(base64.urlsafe_b64decode(part + "=" * (-len(part) % 4)))
        return float(claims["exp"]) - RENEWAL_WINDOW
    except ValueError, KeyError, TypeError, IndexError:
        return math.inf


def _save(config: Mapping[str, Any], user: Stanza) -> None:
    """Write the tokens to the kubeconfig. Raises OSError."""
    content = read_content(user.file)
    for named in content.get("users") or ():
        if isinstance(named, dict) and text_of(named.get("name")) == user.name:
            named["user"]["auth-provider"]["config"].update(
                {key: config[key] for key in ("id-token", "refresh-token")}
            )
            write_content(user.file, content)
            return


def _renew(config: dict[str, Any], user: Stanza) -> None:
    """Request a new ID token as kubectl does, and store it in the auth provider's configuration.

    Raises:
        OSError: if the issuer is unreachable or rejects the request.
        ValueError: if the response contains no ID token.
    """
    data = base64.b64decode(text_of(config.get("idp-certificate-authority-data")))
    if not data and (path := text_of(config.get("idp-certificate-authority"))):
        data = read_user_file(user.resolve(path))
    context = client_context(data=clean_pem(data).decode("ascii"))
    issuer = str(config.get("idp-issuer-url")).rstrip("/")
    endpoint = str(_request_json(f"{issuer}/.well-known/openid-configuration", context).get("token_endpoint"))
    if issuer.startswith("https:") and not endpoint.startswith("https:"):
        raise ValueError(f"the issuer's token endpoint {endpoint} does not use TLS")
    form = {"grant_type": "refresh_token", "refresh_token": str(config.get("refresh-token") or "")}
    client = {
        "client_id": str(config.get("client-id")),
        "client_secret": str(config.get("client-secret") or ""),
    }
    login = base64.b64encode(":".join(map(quote_plus, client.values())).encode()).decode()
    try:
        fresh = _request_json(endpoint, context, form, {"Authorization": f"Basic {login}"})
    except HTTPError:
        # Some issuers accept the client secret only in the form.
        fresh = _request_json(endpoint, context, form | client)
    if not fresh.get("id_token"):
        raise ValueError("the issuer returned no ID token")
    config["id-token"] = fresh["id_token"]
    config["refresh-token"] = fresh.get("refresh_token") or config.get("refresh-token")


class _NoRedirect(HTTPRedirectHandler):
    """Disables redirects, which would send the secrets in the headers to another server."""

    def redirect_request(self, *_args: Any) -> None:
        """Do not follow the redirect."""


def _request_json(
    url: str, context: ssl.SSLContext, form: Mapping[str, str] | None = None, headers: Mapping[str, str] = {}
) -> dict[str, Any]:
    if not url.startswith(("https://", "http://")):
        raise ValueError(f"{url} is not a valid issuer URL")
    request = Request(url, urlencode(form).encode() if form else None, dict(headers))  # noqa: S310
    opener = build_opener(HTTPSHandler(context=context), _NoRedirect)
    try:
        with opener.open(request, timeout=TIMEOUT) as answer:
            parsed = read_json(answer.read(MAX_RESPONSE))
    except HTTPError as error:
        with suppress(ValueError, KeyError, TypeError):
            body = read_json(error.read(MAX_RESPONSE))
            error.msg = f"({body['error']}) {body.get('error_description', '')}"
        raise
    if not isinstance(parsed, dict):
        raise ValueError(f"{url} did not return an object")
    return parsed
