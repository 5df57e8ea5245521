"""Keeps the checksums of the files that a step writes, so that its undo notices a later change.

The contents are not in the plan. They are recorded before the write, because the console may be killed.
"""

import hashlib
from collections.abc import Mapping
from pathlib import Path

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.providers.base import Provider


def checksum(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def _record(provider: Provider, backup_id: str) -> Path:
    return paths.pki_dir(provider.name, *provider.former_names) / "written" / f"{backup_id}.sha256"


def written(provider: Provider, backup_id: str) -> set[str]:
    """Return the checksums of the files that the steps with this backup ID have written. Empty if unknown."""
    with suppress(OSError, UnicodeError):
        return set(_record(provider, backup_id).read_text().split())
    return set()


def remember(provider: Provider, backup_id: str, files: Mapping[str, bytes]) -> None:
    """Add contents to the record. If that fails, an undo needs a waiver."""
    record = _record(provider, backup_id)
    checksums = written(provider, backup_id) | set(map(checksum, files.values()))
    with suppress(OSError):
        record.parent.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        record.parent.mkdir(exist_ok=True, mode=0o700)
        paths.replace_file(record, "".join(f"{line}\n" for line in sorted(checksums)))
