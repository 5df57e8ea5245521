"""Verifies host keys and host certificates against known_hosts."""

import base64
import binascii
import fnmatch
import hashlib
import hmac
import os
import re
import shlex
import subprocess
import threading
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    PublicFormat,
    SSHCertificate,
    SSHCertificateType,
    load_ssh_public_identity,
)

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.attempts import RetryLater
from etcdtui.providers.ssh.connection.hop import Hop
from etcdtui.providers.ssh.connection.secrets import Secrets
from etcdtui.providers.ssh.connection.ssh_config import SSH_CONFIG_TIMEOUT, replace_tokens

_writing = threading.Lock()


@dataclass(frozen=True, slots=True)
class Line:
    """An entry of a known_hosts file."""

    file: str
    number: int
    marker: str
    names: str
    kind: str
    key: str


def fingerprint(kind: str, blob: bytes) -> str:
    """Return a key's fingerprint as ``ssh-keygen -l`` prints it: ``ED25519 SHA256:...``."""
    digest = base64.b64encode(hashlib.sha256(blob).digest()).decode().rstrip("=")
    word = kind.removeprefix("ssh-").removeprefix("ecdsa-sha2-").upper()
    return f"{'ECDSA' if kind.startswith('ecdsa') else word} SHA256:{digest}"


def entries(files: Sequence[str], name: str) -> list[Line]:
    """Return the known_hosts entries for a host. Missing or unreadable files are skipped."""
    lines: list[Line] = []
    for file in files:
        with suppress(OSError):
            lines += _parse(file, Path(file).read_bytes(), name)
    return lines


AUTHORITY = "@cert-authority"
CERTIFICATE = "-cert-v01@openssh.com"
"""The suffix of key types that are certificates."""


def known_kinds(hop: Hop) -> list[str]:
    """Return the key types known for a host, to prefer them. An empty string stands for certificates."""
    lines = _all_entries(hop, hop.key_name)
    certified = any(line.marker == AUTHORITY for line in lines)
    return [*([""] if certified else []), *(line.kind for line in lines if not line.marker)]


def verify(hop: Hop, key: Any, secrets: Secrets) -> None:
    """Verify the host key that a server presents.

    Args:
        key: the paramiko key, including the host certificate if there is one.

    Raises ProviderError if the key is revoked, has changed, or is unknown and not accepted.
    """
    kind = key.get_name()
    presented = base64.b64encode(key.asbytes()).decode()
    shown = fingerprint(kind, key.asbytes())
    signer, invalid = _certificate(hop, key.public_blob) if key.public_blob is not None else ("", "")
    lines = _all_entries(hop, hop.key_name, key)
    if line := _revocation_entry(lines, presented, signer):
        subject = "the CA that signed its host certificate" if line.key == signer else f"its host key {shown}"
        raise ProviderError(f"{hop.label}: {subject} is revoked: {line.file}:{line.number}")
    # If ssh finds no entry for `[host]:port`, it falls back to the entries for the plain host name.
    portless = _all_entries(hop, hop.host, key) if hop.host != hop.key_name and not hop.key_alias else []
    portless = [] if _revocation_entry(portless, presented, signer) else portless
    trusted = any(line.marker == AUTHORITY and line.key == signer for line in (*lines, *portless))
    if trusted and not invalid:
        return
    plain = [line for line in lines if not line.marker]
    # For a certificate from an unknown CA, ssh uses that fallback even if `[host]:port` has a plain key.
    elsewhere = portless if signer or not plain else []
    if any(line.key == presented for line in (*plain, *elsewhere) if not line.marker):
        return
    if plain:
        line = next((entry for entry in plain if entry.kind == kind), plain[0])
        raise ProviderError(
            f"{hop.label}: the host key has changed: the server presents {shown}, {line.file}:{line.number} "
            f"has {_fingerprint_of(line)}",
            f"if you expected that: ssh-keygen -R {sanitize(hop.key_name)} -f {line.file}",
        )
    confirm_unknown(hop, shown, secrets, f"; its host certificate {invalid}" if trusted else "")
    _add_known_host(hop, kind, presented)


def confirm_unknown(hop: Hop, shown: str, secrets: Secrets, detail: str = "") -> None:
    """Raise RetryLater unless the settings or the operator accept an unknown key with this fingerprint."""
    where = sanitize(hop.label if hop.host == hop.name else f"{hop.label} ({hop.host})")
    if hop.strict:
        raise RetryLater(f"{where}: its host key {shown} is unknown, and StrictHostKeyChecking is on{detail}")
    if not hop.accept_new and not secrets.accepts(where, shown):
        raise RetryLater(
            f"{where}: its host key {shown} is unknown and was not accepted{detail}",
            f"verify it, then run `ssh {sanitize(hop.name)}` once, or accept it in the console",
        )


def _all_entries(hop: Hop, name: str, key: Any = None) -> list[Line]:
    """Return all entries for a name: from the known_hosts files, then from ssh's KnownHostsCommand."""
    file_entries = entries(hop.known_hosts, name)
    if not hop.known_hosts_command:
        return file_entries
    tokens = {"H": name, "I": "ORDER" if key is None else "HOSTNAME", "t": "NONE", "K": "NONE", "f": "NONE"}
    if key is not None:
        kind = key.get_name()
        blob = key.asbytes()
        tokens |= {"t": kind, "K": base64.b64encode(blob).decode(), "f": fingerprint(kind, blob).split()[1]}
    try:
        argv = [replace_tokens(word, tokens) for word in shlex.split(hop.known_hosts_command)]
        result = subprocess.run(
            argv, stdin=subprocess.DEVNULL, capture_output=True, timeout=SSH_CONFIG_TIMEOUT, check=True
        )
    except (OSError, ValueError, subprocess.SubprocessError) as error:
        raise ProviderError(
            f"{hop.label}: its KnownHostsCommand failed: {sanitize(str(error), 160)}"
        ) from None
    return [*file_entries, *_parse("KnownHostsCommand", result.stdout, name)]


def require_unrevoked(hop: Hop, key: Any) -> None:
    """Raise ProviderError if RevokedHostKeys lists a key, its certificate or its CA.

    As in ssh, a list that cannot be read refuses every host.
    """
    for file in hop.revoked_keys:
        try:
            is_revoked = _is_revoked(key, file)
        except (OSError, ValueError, subprocess.TimeoutExpired) as error:
            problem = f"{hop.label}: its RevokedHostKeys cannot be read: {sanitize(str(error), 160)}"
            raise ProviderError(problem, f"check {file}") from None
        if is_revoked:
            subject = f"its host key {fingerprint(key.get_name(), key.asbytes())}"
            subject += ", its certificate or its CA" if key.public_blob else ""
            raise ProviderError(f"{hop.label}: {subject} is revoked: {file}")


def _is_revoked(key: Any, file: str) -> bool:
    """Look a key up in a KRL or a plain list. Raises ValueError if the file is damaged."""
    data = Path(file).read_bytes()
    signed = key.public_blob
    kind, blob = (signed.key_type, signed.key_blob) if signed else (key.get_name(), key.asbytes())
    presented = b"%s %s\n" % (kind.encode(), base64.b64encode(blob))
    if data.startswith(b"SSHKRL"):
        return not _keygen(presented, "-Q", "-f", file, "/dev/stdin").endswith(": ok")  # text of ssh-keygen
    lines = (line.split() for line in data.split(b"\n"))
    keys = [b" ".join(words[:2]) + b"\n" for words in lines if words and not words[0].startswith(b"#")]
    listed = _SHA256.findall(_keygen(b"".join(keys), "-lf", "-")) if keys else []
    if len(listed) != len(keys):
        raise ValueError("a line is not a public key")
    # -L prints the fingerprints of a certificate's key and of its CA.
    return not set(listed).isdisjoint(_SHA256.findall(_keygen(presented, "-Lf" if signed else "-lf", "-")))


_SHA256 = re.compile(r"SHA256:\S+")


def _keygen(stdin: bytes, *options: str) -> str:
    """Return the output of ssh-keygen. Raises ValueError if there is none."""
    argv = ["ssh-keygen", *options]
    result = subprocess.run(argv, input=stdin, capture_output=True, timeout=SSH_CONFIG_TIMEOUT, check=False)
    if not result.stdout:
        raise ValueError(result.stderr.decode("utf-8", "replace").replace("(stdin)", "it").strip())
    return result.stdout.decode("utf-8", "replace").strip()


def _revocation_entry(lines: list[Line], presented: str, signer: str) -> Line | None:
    return next(
        (line for line in lines if line.marker == "@revoked" and line.key in (presented, signer)), None
    )


def _certificate(hop: Hop, blob: Any) -> tuple[str, str]:
    """Return the key of the CA that signed a host certificate, and the certificate's problem, if any.

    Both are empty if the blob is damaged or is not a certificate.
    """
    text = f"{blob.key_type} {base64.b64encode(blob.key_blob).decode()}"
    try:
        certificate = load_ssh_public_identity(text.encode())
        if not isinstance(certificate, SSHCertificate):
            return "", ""
        authority = certificate.signature_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH)
        certificate.verify_cert_signature()
    except ValueError, UnsupportedAlgorithm, InvalidSignature:
        return "", ""
    name = (hop.key_alias or hop.host).lower()
    principals = [principal.decode("utf-8", "replace").lower() for principal in certificate.valid_principals]
    problem = ""
    if certificate.type is not SSHCertificateType.HOST or certificate.critical_options:
        problem = "is not valid for hosts"
    elif not certificate.valid_after <= time.time() < certificate.valid_before:
        problem = "has expired, or is not valid yet"
    elif principals and not any(
        fnmatch.fnmatchcase(name, principal.replace("[", "[[]")) for principal in principals
    ):
        problem = f"is for {sanitize(', '.join(principals), 80)}"
    return authority.decode().split()[1], problem


def _fingerprint_of(line: Line) -> str:
    try:
        return fingerprint(line.kind, base64.b64decode(line.key))
    except binascii.Error:
        return "a damaged key"


def _add_known_host(hop: Hop, kind: str, key: str) -> None:
    name = _hashed(hop.key_name) if hop.hash_known_hosts else hop.key_name
    append_known_hosts(hop, f"{name} {kind} {key}\n")


def append_known_hosts(hop: Hop, text: str) -> None:
    """Append to the first known_hosts file, and create it if needed. Write errors are ignored, as in ssh."""
    if not hop.known_hosts or hop.known_hosts[0].lower() in ("", "none"):
        return
    file = Path(hop.known_hosts[0])
    with suppress(OSError), _writing:
        file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        broken = file.exists() and file.stat().st_size > 0 and not file.read_bytes().endswith(b"\n")
        with os.fdopen(os.open(file, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600), "a") as out:
            out.write(("\n" if broken else "") + text)


def _hashed(name: str) -> str:
    salt = os.urandom(20)
    digest = hmac.new(salt, name.encode(), hashlib.sha1).digest()
    return f"|1|{base64.b64encode(salt).decode()}|{base64.b64encode(digest).decode()}"


def _parse(file: str, data: bytes, name: str) -> Iterator[Line]:
    for number, raw in enumerate(data.decode("utf-8", "replace").split("\n"), 1):
        fields = raw.split()
        marker = fields.pop(0) if fields and fields[0].startswith("@") else ""
        is_entry = len(fields) >= 3 and not fields[0].startswith("#") and _is_key(fields[1], fields[2])
        if is_entry and _matches(fields[0], name):
            yield Line(file, number, marker, fields[0], fields[1], fields[2])


def _is_key(kind: str, key: str) -> bool:
    """Return whether ssh would use an entry's key. It skips damaged keys and SSH-1 keys."""
    try:
        rest = base64.b64decode(key, validate=True)
        parts = []
    except ValueError:
        return False
    while len(rest) >= 4:
        size = 4 + int.from_bytes(rest[:4], "big")
        parts.append(rest[4:size])
        if len(rest) < size:
            return False
        rest = rest[size:]
    return len(parts) > 1 and not rest and parts[0] == kind.encode() and _KINDS.match(kind) is not None


_KINDS = re.compile(r"ssh-(rsa|dss|ed25519)$|ecdsa-sha2-|sk-")


def _matches(names: str, name: str) -> bool:
    if names.startswith("|1|"):
        try:
            salt, digest = (base64.b64decode(part) for part in names.split("|")[2:4])
        except binascii.Error, ValueError:
            return False
        return hmac.compare_digest(hmac.new(salt, name.encode(), hashlib.sha1).digest(), digest)
    matched = False
    for pattern in names.lower().split(","):
        negated = pattern.startswith("!")
        # Brackets are part of the name (``[host]:port``), not a character class.
        glob = pattern.lstrip("!").replace("[", "[[]")
        if fnmatch.fnmatchcase(name.lower(), glob):
            if negated:
                return False
            matched = True
    return matched
