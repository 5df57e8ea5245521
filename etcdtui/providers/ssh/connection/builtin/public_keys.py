"""Offers keys and certificates to a server, in the same order as ssh."""

import base64
import binascii
import contextlib
import hashlib
import os
import re
import socket
import threading
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import paramiko
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    PublicFormat,
    SSHCertificate,
    load_ssh_public_identity,
)
from paramiko.agent import AgentKey, AgentSSH
from paramiko.auth_handler import AuthHandler
from paramiko.common import cMSG_USERAUTH_REQUEST
from paramiko.message import Message
from paramiko.pkey import PublicBlob, UnknownKeyType
from paramiko.ssh_exception import AuthenticationException, PasswordRequiredException, SSHException

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.builtin.transport import Transport
from etcdtui.providers.ssh.connection.hop import PASSWORD_ATTEMPTS, Hop
from etcdtui.providers.ssh.connection.secrets import Secrets

AGENT_TIMEOUT = 5.0
"""Timeout in seconds for an agent to list its keys."""
_EXTENSION, _SUCCESS = 27, 6
"""Message numbers of the agent protocol."""


@dataclass(frozen=True, slots=True)
class Offer:
    """A public key or certificate, with the agent key or private key file that signs for it."""

    name: str
    public: bytes
    """Empty if the public key cannot be read from the file without its passphrase."""
    signer: AgentKey | Path

    @property
    def kind(self) -> str:
        """The key type, for example ``ssh-ed25519``."""
        return str(Message(self.public).get_text()) if self.public else ""


def log_in(
    transport: Transport, hop: Hop, secrets: Secrets, tried: list[str], skip: str
) -> tuple[list[str] | None, str]:
    """Try all keys. Return the methods still required, or None if no key was accepted, and `Hints.keys`.

    Args:
        skip: the hint of a key that has already failed.

    Raises:
        ProviderError: if the server closes the connection after too many keys.
        SSHException: if the connection breaks.
    """
    with _agent_keys(hop) as keys:
        for offer, digest in _with_digests(offers(hop, keys)):
            if digest == skip:
                continue
            if (remaining := _try_key(transport, hop, secrets, tried, offer, asks_first=True)) is not None:
                return remaining, digest
    return None, ""


def log_in_as_before(
    transport: Transport, hop: Hop, secrets: Secrets, tried: list[str], hint: str
) -> list[str] | None:
    """Try only the key that was accepted last time. Return the methods still required, or None if it fails.

    Sends nothing if that key or one before it has changed. Raises like `log_in`.
    """
    with _agent_keys(hop) as keys:
        for offer, digest in _with_digests(offers(hop, keys)):
            if digest == hint:
                return _try_key(transport, hop, secrets, tried, offer, asks_first=False)
    return None


def _with_digests(keys: list[Offer]) -> Iterator[tuple[Offer, str]]:
    so_far = hashlib.sha256()
    for offer in keys:
        so_far.update(offer.public or os.fsencode(offer.name))
        yield offer, so_far.hexdigest()


def _try_key(
    transport: Transport,
    hop: Hop,
    secrets: Secrets,
    tried: list[str],
    offer: Offer,
    *,
    asks_first: bool,
) -> list[str] | None:
    try:
        key = offer.signer
        if isinstance(key, Path) and (key := _load(transport, hop, secrets, tried, offer)) is None:
            return None
        key.public_blob = PublicBlob(offer.kind, offer.public) if "-cert-" in offer.kind else None
        tried.append(offer.name)
        with hop.logged(f"login with publickey {offer.name}"):
            # An agent may want a touch or a confirmation for each signature.
            is_query = asks_first and key is offer.signer
            if is_query and not _KeyAcceptanceQuery(transport).would_do(hop.account, offer):
                return None
            return list(transport.auth_publickey(hop.account, key) or [])
    except SSHException as error:
        # The server refused the key or does not support its algorithm, or the agent got no confirmation.
        transport.needs_person |= "cannot be used for signing" in str(error)  # text of paramiko
        _require_connected(transport, hop, tried, error)
        return None


def _require_connected(transport: Transport, hop: Hop, tried: list[str], error: Exception) -> None:
    """Raise SSHException if the connection broke, ProviderError if it was closed for too many keys."""
    if transport.is_active() and "timeout" not in str(error).lower():  # text of paramiko
        return
    if len(tried) > 1 and not transport.is_active():
        raise ProviderError(f"{hop.label}: closed by the server after {len(tried)} keys (MaxAuthTries?)",
                        "set identities_only with the right identity_file") from error  # fmt: skip
    raise SSHException("connection lost during login") from error


def offers(hop: Hop, agent_keys: list[AgentKey]) -> list[Offer]:
    """Return the keys and certificates to offer to a server.

    The order matters, because a server disconnects after a few wrong keys (MaxAuthTries): configured
    certificates, agent keys whose files are configured, other agent keys, then key files that are not in the
    agent.
    """
    named = [(file, public) for file in hop.identity_files for public in _identities(file, hop)]
    agent = {key.blob: key for key in agent_keys}
    signers: dict[bytes, AgentKey | Path] = {public: Path(file) for file, public in reversed(named) if public}
    signers |= agent
    candidates = [
        Offer(file, certificate, signers[key])
        for file in hop.certificate_files
        if (certificate := _read_public_key(file)) and (key := _certified_key(certificate)) in signers
    ]
    file_by_key = {public: file for file, public in reversed(named)}
    candidates += [
        Offer(f"agent key {file_by_key[blob]}", blob, key)
        for blob, key in agent.items()
        if blob in file_by_key
    ]
    if not hop.identities_only:
        candidates += [
            Offer(f"agent key {sanitize(key.comment or key.name, 40)}", blob, key)
            for blob, key in agent.items()
            if blob not in file_by_key
        ]
    files = [Offer(file, public, Path(file)) for file, public in named if public not in agent]
    # Files without a readable public key come last, because trying them requires the passphrase.
    return candidates + sorted(files, key=lambda offer: not offer.public)


def key_for_ssh(hop: Hop) -> str:
    """Describe a key that ssh would offer and paramiko cannot use; empty if there is none."""
    with _agent_keys(hop) as keys:
        candidates = offers(hop, keys)
        restricted = _restricted(keys)
    for offer in candidates:
        if offer.public in restricted:
            return f"{offer.name} is restricted to destinations"
        if not isinstance(offer.signer, Path):
            if offer.signer.name.startswith("ssh-rsa-cert") and all(
                key.blob != offer.signer.asbytes() for key in keys
            ):
                return f"{offer.name} is an RSA certificate without its key"
        elif offer.kind.startswith("sk-"):
            return f"{offer.name} is a security key"
        else:
            with suppress(OSError):
                if re.search(rb"-----BEGIN (ENCRYPTED )?PRIVATE KEY", offer.signer.read_bytes()):
                    return f"{offer.name} is a PKCS#8 key"
    return ""


def _restricted(keys: list[AgentKey]) -> set[bytes]:
    """Return the keys of ``ssh-add -h``, with which an agent signs only for a client that names its server.

    The agent does not mark them, but omits them once the connection is bound to another server. The
    connection cannot be used for a login afterwards.
    """
    if not keys:
        return set()
    agent = keys[0].agent
    server = paramiko.ECDSAKey.generate()
    session = os.urandom(32)
    request = Message().add_byte(bytes([_EXTENSION])).add_string("session-bind@openssh.com")
    for field in (server.asbytes(), session, server.sign_ssh_data(session).asbytes()):
        request.add_string(field)
    is_forwarded = False
    request.add_boolean(is_forwarded)
    with suppress(SSHException, OSError):
        if agent._send_message(request)[0] == _SUCCESS:
            agent._connect(agent._conn)
            return {key.blob for key in keys} - {key.blob for key in agent.get_keys()}
    return set()


def _identities(file: str, hop: Hop) -> Iterator[bytes]:
    """Yield an identity file's public key, and its certificate unless CertificateFile is set."""
    public = _read_public_key(file)
    if public or Path(file).is_file():
        yield public
    if not hop.certificate_files and (certificate := _read_public_key(f"{file}-cert")):
        yield certificate


def _read_public_key(file: str) -> bytes:
    """Return the public key from a file, its ``.pub`` file or the private key; empty if unavailable."""
    for name in (file, f"{file}.pub"):
        with suppress(OSError):
            for line in Path(name).read_bytes().split(b"\n"):
                fields = line.split()
                if len(fields) > 1 and fields[0].startswith((b"ssh-", b"ecdsa-", b"sk-")):
                    with suppress(binascii.Error):
                        return base64.b64decode(fields[1], validate=True)
    with suppress(OSError, ValueError, TypeError, SSHException, UnknownKeyType, UnsupportedAlgorithm):
        return _embedded_public_key(Path(file).read_bytes()) or paramiko.PKey.from_path(file).asbytes()
    return b""


def _embedded_public_key(private: bytes) -> bytes:
    """Return the unencrypted public key that is stored in an OpenSSH private key file."""
    begin, _, rest = private.partition(b"-----BEGIN OPENSSH PRIVATE KEY-----")
    magic = b"openssh-key-v1\0"
    data = base64.b64decode(rest.partition(b"-----END")[0]) if not begin.strip() else b""
    if not data.startswith(magic):
        return b""
    message = Message(data[len(magic) :])
    for _ in ("cipher", "key derivation", "its options"):
        message.get_string()
    message.get_int()
    return bytes(message.get_string())


def _certified_key(certificate: bytes) -> bytes:
    """Return the public key inside a certificate; empty if the data is not a certificate."""
    text = f"{Message(certificate).get_text()} {base64.b64encode(certificate).decode()}"
    try:
        loaded = load_ssh_public_identity(text.encode())
    except ValueError, UnsupportedAlgorithm:
        return b""
    if not isinstance(loaded, SSHCertificate):
        return b""
    public = loaded.public_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH)
    return base64.b64decode(public.split()[1])


# -- private key files --------------------------------------------------------------------------


def _load(transport: Transport, hop: Hop, secrets: Secrets, tried: list[str], offer: Offer) -> Any | None:
    """Load the private key from a file. Return None if it is unusable or the server would refuse it.

    Raises SSHException if the connection breaks.
    """
    file = Path(str(offer.signer))
    if offer.kind.startswith(("sk-", "ssh-dss")):
        key_type = "a security key: load it into an agent" if offer.kind.startswith("sk-") else "DSA"
        tried.append(f"{file} (cannot be used: {key_type})")
        return None
    try:
        return paramiko.PKey.from_path(file)
    except PasswordRequiredException, TypeError:
        pass
    except (OSError, ValueError, SSHException, UnknownKeyType, UnsupportedAlgorithm) as error:
        reason = sanitize(str(error), 60) or type(error).__name__
        reason = "the agent lacks its private key" if file.suffix == ".pub" else f"cannot be used: {reason}"
        tried.append(f"{file} ({reason})")
        return None
    if offer.public and not _KeyAcceptanceQuery(transport).would_do(hop.account, offer):
        tried.append(offer.name)
        return None
    if (key := _unlock(file, hop, secrets)) is None:
        tried.append(f"{file} (its passphrase was not given)")
    return key


class _KeyAcceptanceQuery(AuthHandler):  # type: ignore[misc]  # paramiko has no types
    """Asks a server whether it would accept a key, to avoid prompts and signatures for other keys."""

    _would_do = False

    def would_do(self, user: bytes, offer: Offer) -> bool:
        """Return whether the server would accept the key. Raises SSHException if the connection breaks."""
        answered = threading.Event()
        self.transport.auth_handler = self
        self.auth_publickey(user, offer, answered)
        with suppress(AuthenticationException):
            self.wait_for_response(answered)
        if not self.transport.is_active():
            raise SSHException("connection lost during login")
        return self._would_do

    def _parse_service_accept(self, message: Any) -> None:
        del message
        request = Message()
        offer = self.private_key
        request.add_byte(cMSG_USERAUTH_REQUEST)
        for word in (self.username, "ssh-connection", "publickey"):
            request.add_string(word)
        has_signature = False
        request.add_boolean(has_signature)
        request.add_string(self._finalize_pubkey_algorithm(offer.kind))
        request.add_string(offer.public)
        self.transport._send_message(request)

    def _parse_userauth_info_request(self, message: Any) -> None:
        # In reply to this request, the message number of INFO_REQUEST means SSH_MSG_USERAUTH_PK_OK.
        del message
        self._would_do = True
        self.auth_event.set()


def _unlock(file: Path, hop: Hop, secrets: Secrets) -> Any:
    answer: str | None = None
    for _ in range(PASSWORD_ATTEMPTS):
        again = "wrong passphrase; " if answer is not None else ""
        answer = secrets.get(f"key {file}", f"{again}passphrase of {file} for {hop.label}: ", answer)
        if answer is None:
            return None
        try:
            return paramiko.PKey.from_path(file, answer.encode())
        except ValueError, SSHException:
            continue
    secrets.refused(f"key {file}", answer or "", often=True)
    return None


# -- agents -------------------------------------------------------------------------------------


@contextlib.contextmanager
def _agent_keys(hop: Hop) -> Iterator[list[AgentKey]]:
    """Yield the keys of the agent, if one responds. They can sign until the block ends."""
    path = hop.agent or os.environ.get("SSH_AUTH_SOCK", "none")
    agent = AgentSSH()
    with socket.socket(socket.AF_UNIX) as sock:
        if path.lower() != "none":
            with suppress(SSHException, OSError):
                # The default agent may first ask the user to unlock it.
                sock.settimeout(None if path == os.environ.get("SSH_AUTH_SOCK") else AGENT_TIMEOUT)
                sock.connect(path)
                # paramiko's own client only supports SSH_AUTH_SOCK.
                agent._connect(sock)
        # No timeout: signing may wait for the user to touch a security key.
        sock.settimeout(None)
        try:
            yield list(agent.get_keys())
        finally:
            with contextlib.suppress(OSError):
                # Wake the task that still waits for a signature.
                sock.shutdown(socket.SHUT_RDWR)
