"""Encrypts snapshots for a public key, in the format of age (https://age-encryption.org), with pyrage."""

from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from etcdtui.errors import UsageError
from etcdtui.model.text import sanitize
from etcdtui.ops.shared.backups.snapshots import SnapshotError
from etcdtui.ops.shared.backups.storage import Write
from etcdtui.paths import install_command
from etcdtui.providers.certs.client import clean_pem
from etcdtui.suggestions import Option
from etcdtui.user_files import decode_text, read_user_file, user_path

try:
    import pyrage
except ImportError:
    pyrage = None

SUFFIX = ".age"
MAGIC = b"age-encryption.org/"
_EXPECTED = "expected a public key of age (age1...) or SSH (ssh-ed25519 ..., ssh-rsa ...)"


def _pyrage() -> Any:
    if pyrage is None:
        raise UsageError("encryption needs the package pyrage", install_command("pyrage"))
    return pyrage


def parse_recipient(text: str) -> object:
    """Parse a public key. Raises UsageError."""
    pyrage = _pyrage()
    kind = pyrage.ssh if text.startswith("ssh-") else pyrage.x25519
    if text.startswith("AGE-SECRET-KEY-"):
        raise UsageError("recipient: this is a secret key", "use the public key, which age-keygen -y prints")
    try:
        return kind.Recipient.from_str(text.strip())
    except pyrage.RecipientError:
        raise UsageError(f"recipient: {sanitize(text, 60)!r} is not a public key", _EXPECTED) from None


def identities(file: Path | None, encrypted: str) -> list[object]:
    """Return the secret keys in an ``age-keygen`` file or an SSH key file. Raises UsageError.

    Args:
        encrypted: the name of the snapshot, for the error if no file is given.
    """
    if file is None:
        raise UsageError(
            f"{encrypted}: encrypted",
            f"specify the file with its secret key: {Option('identity', placeholder='FILE')}",
        )
    pyrage = _pyrage()
    try:
        data = read_user_file(user_path(file))
        if b"PRIVATE KEY" in data:
            return [pyrage.ssh.Identity.from_buffer(clean_pem(data))]
        lines = (line.strip() for line in decode_text(data).splitlines())
        keys = [pyrage.x25519.Identity.from_str(line) for line in lines if line and not line.startswith("#")]
    except OSError as error:
        raise UsageError(f"{file}: {error.strerror}") from None
    except pyrage.IdentityError:
        keys = []
    if not keys:
        hint = "expected a file from age-keygen, or an SSH key without a passphrase"
        raise UsageError(f"{file}: no secret key", hint)
    return keys


def encrypt(blocks: Iterable[bytes], write: Write, key: object) -> None:
    _run_pyrage("encrypt_io", "", blocks, write, [key])


def decrypt(name: str, blocks: Iterable[bytes], write: Write, keys: list[object]) -> None:
    """Decrypt the named snapshot. Raises SnapshotError if it is damaged or encrypted for another key."""
    _run_pyrage("decrypt_io", name, blocks, write, keys)


def _run_pyrage(function: str, name: str, blocks: Iterable[bytes], write: Write, keys: list[object]) -> None:
    pyrage = _pyrage()
    adapter = _FileAdapter(iter(blocks), write)
    try:
        getattr(pyrage, function)(adapter, adapter, keys)
    except (OSError, ValueError, pyrage.DecryptError, pyrage.EncryptError) as error:
        # pyrage wraps exceptions from our reader and writer, such as Ctrl+C. Raise the original.
        if adapter.error is not None:
            raise adapter.error from None
        if "No matching keys" in str(error):  # text of pyrage
            text = f"{name}: encrypted for another key"
            raise SnapshotError(
                text, f"specify the matching key: {Option('identity', placeholder='FILE')}"
            ) from None
        raise SnapshotError(f"{name}: damaged or incomplete: {sanitize(str(error), 100)}") from None


class _FileAdapter:
    """Presents an iterator and a write function as the file objects that pyrage expects."""

    def __init__(self, blocks: Iterator[bytes], write: Write) -> None:
        self.error: BaseException | None = None
        self._blocks = blocks
        self._write = write
        self._block = b""
        self._at = 0

    def read(self, size: int) -> bytes:
        """Return up to `size` bytes; empty at the end."""
        try:
            while self._at >= len(self._block):
                if (block := next(self._blocks, None)) is None:
                    return b""
                self._block = block
                self._at = 0
        except BaseException as error:
            self.error = error
            raise
        data = self._block[self._at : self._at + size]
        self._at += len(data)
        return data

    def write(self, data: bytes) -> int:
        try:
            self._write(data)
        except BaseException as error:
            self.error = error
            raise
        return len(data)

    def flush(self) -> None:
        """Do nothing: the destination flushes itself."""
