"""Renews the OIDC tokens in a kubeconfig."""

import base64
import math
import time
from collections.abc import Mapping
from functools import partial
from typing import Any
from urllib.parse import quote_plus

from etcdtui.debug_log import suppress, timed
from etcdtui.errors import ProviderError
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.providers import http_client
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
    except (OSError, ValueError) as error:
        reason = sanitize(" ".join(str(error).split()), 200) or type(error).__name__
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
        OSError: if the issuer is unreachable.
        ValueError: if it rejects the request, or returns no ID token.
    """
    data = base64.b64decode(text_of(config.get("idp-certificate-authority-data")))
    if not data and (path := text_of(config.get("idp-certificate-authority"))):
        data = read_user_file(user.resolve(path))
    context = client_context(data=clean_pem(data).decode("ascii"))
    issuer = str(config.get("idp-issuer-url")).rstrip("/")
    send = partial(http_client.send, timeout=TIMEOUT, max_bytes=MAX_RESPONSE, tls=context)
    endpoint = str(_json_of(send(f"{issuer}/.well-known/openid-configuration")).get("token_endpoint"))
    if issuer.startswith("https:") and not endpoint.startswith("https:"):
        raise ValueError(f"the issuer's token endpoint {endpoint} does not use TLS")
    form = {"grant_type": "refresh_token", "refresh_token": str(config.get("refresh-token") or "")}
    client_id, secret = str(config.get("client-id")), str(config.get("client-secret") or "")

    answer = send(endpoint, form=form, login=(quote_plus(client_id).encode(), quote_plus(secret).encode()))
    if not answer.is_ok:
        # Some issuers accept the client secret only in the form.
        answer = send(endpoint, form=form | {"client_id": client_id, "client_secret": secret})

    fresh = _json_of(answer)
    if not fresh.get("id_token"):
        raise ValueError("the issuer returned no ID token")
    config["id-token"] = fresh["id_token"]
    config["refresh-token"] = fresh.get("refresh_token") or config.get("refresh-token")


def _json_of(answer: http_client.HttpAnswer) -> dict[str, Any]:
    """Raises ValueError, with the issuer's reason if it has rejected the request."""
    if not answer.is_ok:
        reason = answer.reason or f"HTTP {answer.status}"
        with suppress(ValueError, KeyError, TypeError):
            body = read_json(answer.body)
            reason = f"({body['error']}) {body.get('error_description', '')}"
        raise ValueError(reason)

    parsed = read_json(answer.body)
    if not isinstance(parsed, dict):
        raise ValueError("the issuer did not return an object")
    return parsed
