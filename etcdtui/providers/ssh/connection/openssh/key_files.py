"""Valid key files that ssh refuses, in the form in which secret stores and CI systems deliver them."""

import contextlib
import os
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.etcd.access import memory_file
from etcdtui.model.text import sanitize


def exposure_warning(file: str) -> str:
    """Return a warning if other accounts have access to a private key of ours; otherwise an empty string."""
    with suppress(OSError):
        status = Path(file).stat()
        if status.st_uid == os.getuid() and status.st_mode & 0o077 and _private_key(file):
            return (
                f"other accounts have access to the SSH key {sanitize(file)}: "
                f"change its mode from {status.st_mode & 0o777:04o} to 0600"
            )
    return ""


def repaired_copy(file: str, link: Path, resources: contextlib.ExitStack) -> bool:
    """If ssh would refuse a key's mode or whitespace, make `link` lead to a copy. Return whether it does.

    The copy exists only in memory, until `resources` is closed. That needs Linux.
    """
    with suppress(OSError):
        key = _private_key(file)
        repaired = b"".join(line.strip() + b"\n" for line in key.strip().splitlines())
        if (repaired != key or exposure_warning(file)) and (copy := memory_file()):
            resources.enter_context(copy)
            os.fchmod(copy.fileno(), 0o600)
            copy.write(repaired)
            copy.flush()
            # ssh closes the descriptors that it inherits.
            link.symlink_to(f"/proc/{os.getpid()}/fd/{copy.fileno()}")
            for suffix in (".pub", "-cert.pub"):
                Path(f"{link}{suffix}").symlink_to(Path(file + suffix).absolute())
            return True
    return False


def _private_key(file: str) -> bytes:
    """Return the contents of a file if it has a private key. Raises OSError."""
    data = Path(file).read_bytes() if Path(file).is_file() else b""
    return data if b"PRIVATE KEY-----" in data else b""
