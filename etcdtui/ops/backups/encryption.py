"""Encrypts snapshots for a public key, in the format of age (https://age-encryption.org), by pyrage."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from importlib import import_module
from pathlib import Path
from typing import Any

from etcdtui.errors import UsageError
from etcdtui.model.text import sanitize
from etcdtui.ops.backups.snapshots import SnapshotError
from etcdtui.ops.backups.storage import Write
from etcdtui.paths import installing
from etcdtui.providers.tls import clean_pem
from etcdtui.user_files import decode_text, read_user_file

ENDING = ".age"
"""Of the names of encrypted snapshots."""
MAGIC = b"age-encryption.org/"
_EXPECTED = "expected a public key of age (age1...) or SSH (ssh-ed25519 ..., ssh-rsa ...)"


def _pyrage() -> Any:
    try:
        return import_module("pyrage")
    except ImportError:
        raise UsageError("encryption needs the package pyrage", installing("pyrage")) from None


def recipient(text: str) -> object:
    """Return a public key. Raises UsageError: it is none."""
    pyrage = _pyrage()
    kind = pyrage.ssh if text.startswith("ssh-") else pyrage.x25519
    if text.startswith("AGE-SECRET-KEY-"):
        raise UsageError("recipient: this is a secret key", "its public key is in the file of age-keygen")
    try:
        return kind.Recipient.from_str(text.strip())
    except pyrage.RecipientError:
        raise UsageError(f"recipient: {sanitize(text, 60)!r} is no public key", _EXPECTED) from None


def identities(file: Path | None, encrypted: str) -> list[object]:
    """Return the secret keys in a file of ``age-keygen``, or the one of SSH. Raises UsageError.

    Args:
        encrypted: what they are for, if no file was named.
    """
    if file is None:
        raise UsageError(f"{encrypted}: encrypted", "name the file with its secret key: --identity FILE")
    pyrage = _pyrage()
    try:
        data = read_user_file(file.expanduser())
        if b"PRIVATE KEY" in data:
            return [pyrage.ssh.Identity.from_buffer(clean_pem(data))]
        lines = (line.strip() for line in decode_text(data).splitlines())
        found = [pyrage.x25519.Identity.from_str(line) for line in lines if line and not line.startswith("#")]
    except OSError as error:
        raise UsageError(f"{file}: {error.strerror}") from None
    except pyrage.IdentityError:
        found = []
    if not found:
        hint = "expected one that age-keygen wrote, or an SSH key without a passphrase"
        raise UsageError(f"{file}: no secret key", hint)
    return found


def encrypt(blocks: Iterable[bytes], write: Write, key: object) -> None:
    """Encrypt what comes, and write it."""
    _pump("encrypt_io", "", blocks, write, [key])


def decrypt(name: str, blocks: Iterable[bytes], write: Write, keys: list[object]) -> None:
    """Decrypt what comes, and write it. Raises SnapshotError: it is for another key, or damaged.

    Args:
        name: of what is decrypted, for messages.
    """
    _pump("decrypt_io", name, blocks, write, keys)


def _pump(function: str, name: str, blocks: Iterable[bytes], write: Write, keys: list[object]) -> None:
    pyrage, ends = _pyrage(), _Ends(iter(blocks), write)
    try:
        getattr(pyrage, function)(ends, ends, keys)
    except (OSError, ValueError, pyrage.DecryptError, pyrage.EncryptError) as error:
        # What was raised at one of the ends, such as Ctrl+C, is not for it to change.
        if ends.error is not None:
            raise ends.error from None
        if "No matching keys" in str(error):
            text = f"{name}: encrypted for another key"
            raise SnapshotError(text, "name the right one: --identity FILE") from None
        raise SnapshotError(f"{name}: damaged or incomplete: {sanitize(str(error), 100)}") from None


class _Ends:
    """Both ends of what pyrage works on: it reads and writes files."""

    def __init__(self, blocks: Iterator[bytes], write: Write) -> None:
        self.error: BaseException | None = None
        self._blocks, self._write = blocks, write
        self._block, self._at = b"", 0

    def read(self, size: int) -> bytes:
        """Return some bytes; none at the end."""
        try:
            while self._at >= len(self._block):
                if (block := next(self._blocks, None)) is None:
                    return b""
                self._block, self._at = block, 0
        except BaseException as error:
            self.error = error
            raise
        data = self._block[self._at : self._at + size]
        self._at += len(data)
        return data

    def write(self, data: bytes) -> int:
        """Take the result."""
        try:
            self._write(data)
        except BaseException as error:
            self.error = error
            raise
        return len(data)

    def flush(self) -> None:
        """Do nothing: the other end does that."""
