"""Encrypts the keys that a plan has saved, once the plan no longer reads them."""

from collections.abc import Iterable
from pathlib import Path

from etcdtui.errors import StoreError
from etcdtui.model.notes import Note, Topic, warning
from etcdtui.ops.arguments.keys import SavePurged
from etcdtui.ops.arguments.leases import RevokeLease
from etcdtui.ops.engine.plan import Step, all_args
from etcdtui.ops.shared.keys import deleted_keys


def finish_file(path: Path, recipient: str) -> tuple[Path, list[Note]]:
    """Return the final path of a file, and a warning if it could not be encrypted."""
    try:
        return deleted_keys.encrypt(path, recipient), []
    except StoreError as error:
        return path, [warning(error.message, topic=Topic.INCOMPLETE)]


def finish_files(steps: Iterable[Step]) -> list[Note]:
    """Finish the files of a plan that will not continue, and return the warnings."""
    steps = tuple(steps)
    saves: list[SavePurged | RevokeLease] = [*all_args(steps, SavePurged), *all_args(steps, RevokeLease)]
    existing = (args for args in saves if Path(args.file).is_file())
    return [note for args in existing for note in finish_file(Path(args.file), args.recipient)[1]]
