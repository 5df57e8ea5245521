"""The precondition that keeps an undo from replacing a newer or a working certificate."""

import base64
import binascii
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from msgspec import UNSET

from etcdtui.model.text import name_list
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.certs.inventory import HERE, File
from etcdtui.ops.actions.certs.issuing import files_of
from etcdtui.ops.arguments.certs import ReplaceLocalFiles
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.answers import refusal_of
from etcdtui.ops.engine.plan import Step, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.written_files import checksum, written
from etcdtui.providers.base import Provider
from etcdtui.providers.certs.issue import utc_now
from etcdtui.providers.certs.parse import describe, load
from etcdtui.suggestions import Command
from etcdtui.tasks import parallel

_IN_KUBECONFIG = re.compile(rb"client-certificate-data: *(\S+)")


class _Restore(NamedTuple):
    file: File
    backup_id: str


def _restores(steps: Iterable[Step]) -> Iterator[_Restore]:
    for step in steps:
        for edit in all_args([step], Reconfigure):
            if edit.undo:
                yield from (_Restore(File(edit.node, path), edit.backup) for path in edit.paths)
        for local in all_args([step], ReplaceLocalFiles):
            if local.args is UNSET:
                yield from (_Restore(File(HERE, path), local.backup) for path in local.paths)


def _contents(provider: Provider, restore: _Restore) -> tuple[bytes | None, bytes | None]:
    """Return the backup and the current content. Without a backup, nothing is restored."""
    node, path = restore.file
    files = files_of(provider, node)
    backup = files.read_backup(node, path, restore.backup_id)
    return backup, None if backup is None else files.read_file(node, path)


def _has_expired(content: bytes) -> bool:
    """Return whether a file, or a kubeconfig, has a certificate that is no CA and that has expired."""
    if embedded := _IN_KUBECONFIG.search(content):
        try:
            content = base64.b64decode(embedded[1])
        except binascii.Error:
            return False

    chain = load(content)
    if not chain or describe(chain[0]).is_ca:
        return False
    return any(link.not_valid_after_utc <= utc_now() for link in chain)


def check_restored_files(facts: Facts) -> Answers:
    """Refuse to put back an expired certificate, or to replace a file that the plan has not written."""
    provider = facts.provider
    restores = list(_restores(facts.steps))
    contents = parallel("certs", lambda restore: _contents(provider, restore), restores, 4)
    backup_ids = {restore.backup_id for restore in _restores((*facts.executed, *facts.steps))}
    own = {digest for backup_id in backup_ids for digest in written(provider, backup_id)}

    changed = dict[str, None]()
    expired = dict[str, None]()
    for restore, (backup, current) in zip(restores, contents, strict=True):
        if backup is None or current is None or backup == current:
            continue
        if checksum(current) not in own:
            changed[str(restore.file)] = None
        if _has_expired(backup) and not _has_expired(current):
            expired[str(restore.file)] = None

    forget = Command("forget")
    if changed:
        fate = "has been replaced since" if own else "may have been replaced since"
        text = f"the undo would overwrite what {fate} ({name_list(changed)})"
        yield refusal_of(Risk.LATER_CHANGE, f"{text}: dismiss the plan with {forget}")
    if expired:
        text = f"the undo would replace valid certificates with expired ones ({name_list(expired)})"
        way = f"finish the plan with {Command('resume')}, or dismiss it with {forget}"
        yield refusal_of(Risk.INVALID_CERTIFICATE, f"{text}: {way}")
