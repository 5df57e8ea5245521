"""Obtains the credentials of a kubeconfig user: a token, a password or a client certificate."""

import base64
import hashlib
import math
import re
import ssl
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from etcdtui.errors import ProviderError, os_errors
from etcdtui.etcd.sockets import IoTasks
from etcdtui.paths import replace_file
from etcdtui.providers.certs.client import ca_error, clean_pem, client_context
from etcdtui.providers.kube.connection.exec_plugin import Credential, run_plugin
from etcdtui.providers.kube.connection.oidc import valid_token
from etcdtui.providers.kube.connection.stanzas import Stanza
from etcdtui.user_files import decode_text

TOKEN_REREAD_INTERVAL = 50.0
"""Interval in seconds for rereading a token file, as in kubectl. The kubelet rotates these files."""
_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----\n?", re.DOTALL)


@dataclass(frozen=True, slots=True)
class KubeLogin:
    """Credentials that are sent with every request until they expire."""

    authorization: str = field(default="", repr=False)
    """Value of the ``Authorization`` header, or an empty string."""
    cert_file: str = ""
    key_file: str = ""
    expires: float = math.inf
    outlasts: bool = False
    """Whether the login may still be used after `expires` if it cannot be renewed."""
    credential: Credential | None = None
    """The credential returned by an exec plugin or an OIDC issuer."""


class _CredentialCache:
    """Caches the latest credential from an exec plugin or OIDC issuer for all connections in this process."""

    def __init__(self) -> None:
        self._asking = threading.Lock()
        self._found: Credential | None = None

    def get(self, ask: Callable[[], Credential], refused: Credential | None) -> Credential:
        """Return the cached credential, or call `ask` for a new one if it has expired or was rejected."""
        with self._asking:
            cached = self._found
            if cached is not None and cached is not refused and cached.expires > time.time():
                return cached
            self._found = ask()
            return self._found


_CREDENTIAL_CACHES: dict[str, _CredentialCache] = {}


def log_in(user: Stanza, cluster: Stanza, keys: Path, tasks: IoTasks, refused: KubeLogin | None) -> KubeLogin:
    """Return the user's current credentials. This may run an exec plugin or contact an OIDC issuer.

    As in kubectl, a token takes precedence over a password, and a token, password or certificate takes
    precedence over a plugin.

    Args:
        keys: directory to which inline certificates and keys are written.
        refused: a login that the server rejected and that must not be reused.

    Raises ProviderError with the file and the setting in the message.
    """
    cert_file = pem_file(user, "client-certificate", keys)
    key_file = pem_file(user, "client-key", keys) if cert_file else ""
    if cert_file:
        _check_pair(cert_file, key_file, user, "client-key")
    if user.path("tokenFile"):
        try:
            token = _token(decode_text(user.read_file("tokenFile")), user, "tokenFile")
            return KubeLogin(
                f"Bearer {token}", cert_file, key_file, time.time() + TOKEN_REREAD_INTERVAL, outlasts=True
            )
        except ProviderError:
            if not user.text("token"):
                raise
    if token := user.text("token"):
        return KubeLogin(f"Bearer {_token(token, user, 'token')}", cert_file, key_file)
    if user.text("username") or user.text("password"):
        pair = f"{user.text('username')}:{user.text('password')}"
        return KubeLogin(f"Basic {base64.b64encode(pair.encode()).decode()}", cert_file, key_file)
    if user.table("exec") and not cert_file:
        ask = partial(run_plugin, user, cluster, tasks)
    elif user.table("auth-provider"):
        ask = partial(valid_token, user)
    else:
        return KubeLogin("", cert_file, key_file)
    cache = _CREDENTIAL_CACHES.setdefault(repr((user, user.settings, cluster.settings)), _CredentialCache())
    credential = cache.get(ask, refused.credential if refused else None)
    if credential.certificate:
        cert_file = write_key(credential.certificate.encode(), keys)
        key_file = write_key(credential.key.encode(), keys)
        _check_pair(cert_file, key_file, user, "exec")
    token = f"Bearer {_token(credential.token, user, 'exec')}" if credential.token else ""
    return KubeLogin(token, cert_file, key_file, credential.expires, credential=credential)


def _check_pair(cert_file: str, key_file: str, user: Stanza, key: str) -> None:
    """Raise ProviderError unless a certificate and its private key can be used."""
    if not key_file:
        raise user.error(key, "missing, and needed for the client-certificate")
    try:
        # Pass an empty password. Otherwise OpenSSL prompts on the terminal for an encrypted key.
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_cert_chain(cert_file, key_file, password="")
    except ssl.SSLError as error:
        if error.reason == "KEY_VALUES_MISMATCH":  # text of OpenSSL
            raise user.error(key, "the private key does not belong to the certificate") from None
        raise user.error(key, "certificate or private key are damaged or encrypted") from None
    except OSError as error:
        raise user.error(key, f"{error.strerror}") from None


def pem_file(stanza: Stanza, key: str, keys: Path) -> str:
    """Return the path of a normalized PEM file for a setting, or an empty string if it is not set.

    Args:
        key: a setting such as ``client-key``. Its ``-data`` variant takes precedence.
        keys: directory for a copy, if the data is inline or has to be normalized.

    Raises ProviderError if the data cannot be read.
    """
    path = stanza.path(key)
    if data := stanza.text(f"{key}-data"):
        try:
            raw = base64.b64decode("".join(data.split()), validate=True)
        except ValueError:
            raise stanza.error(f"{key}-data", "expected Base64") from None
        path = ""
    elif path:
        raw = stanza.read_file(key)
    else:
        return ""
    clean = clean_pem(raw)
    if b"-----BEGIN " not in clean:
        raise stanza.error(key, f"{path or 'the data'}: expected PEM")
    # Copy anything that is not a regular file, because a pipe can only be read once.
    return path if path and clean == raw and Path(path).is_file() else write_key(clean, keys)


def ca_file(cluster: Stanza, keys: Path) -> str:
    """Return the path of a cluster's CA bundle without invalid certificates, or "" if none is set.

    Raises ProviderError if the bundle has no usable certificate.
    """
    path = pem_file(cluster, "certificate-authority", keys)
    try:
        client_context(path)
    except OSError as error:
        # Closing the provider removes `keys`, also while another thread connects.
        with os_errors(ProviderError, path):
            blocks = _CERTIFICATE.findall(Path(path).read_text(encoding="ascii"))
        if not (usable := [block for block in blocks if not ca_error(block)]):
            raise cluster.error("certificate-authority", f"no usable certificate: {error}") from None
        path = write_key("".join(usable).encode(), keys)
    return path


def write_key(data: bytes, keys: Path) -> str:
    """Write a certificate or key to a file that only the owner can read, and return the path.

    Raises ProviderError if the file cannot be written.
    """
    file = keys / f"{hashlib.sha256(data).hexdigest()[:32]}.pem"
    if not file.exists():
        with os_errors(ProviderError, f"{keys}: cannot write a key"):
            replace_file(file, data.decode("utf-8", "replace"), durable=False)
    return str(file)


def _token(text: str, user: Stanza, key: str) -> str:
    """Strip a token and check that it is valid in an HTTP header. Raises ProviderError if not."""
    token = text.strip()
    if not token:
        raise user.error(key, "the token is empty")
    if not token.isascii() or not token.isprintable():
        raise user.error(key, "expected one line with a token")
    return token
