"""Replaces several files on a host together, and restores them from their backups."""

from __future__ import annotations

import base64
import posixpath
from collections.abc import Mapping, Sequence

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.node_files import MIN_FREE_BYTES, mode_of_new_file
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.writer import WRITER

_CHECK = r"""
least=$1; shift
for path; do
    file=$(real "$path"); dir=$(dirname "$file")
    while [ ! -d "$dir" ]; do dir=$(dirname "$dir"); done
    [ -w "$dir" ] || fail "$path: its directory is not writable"
    [ ! -e "$file" ] || [ -f "$file" ] || fail "$path: not a regular file"
    [ ! -e "$file" ] || [ -w "$file" ] || { [ -O "$file" ] && [ "$(id -u)" != 0 ]; } ||
        fail "$path: not writable"
    df -Pk "$dir" | awk -v least="$least" 'NR == 2 && $2 > 0 && $4 < least { exit 1 }' ||
        fail "$path: the disk is full"
    df -Pi "$dir" | awk 'NR == 2 && $2 > 0 && $4 < 16 { exit 1 }' || fail "$path: the disk has no free inodes"
done
"""
# Standard input has a line "MODE BYTES BASE64 end" for each file, so that no private key is in a command
# line. All files are staged first: a full disk or a lost connection then leaves the old files in place.
_REPLACE = r"""
backup=before-$1; shift
trap 'for path; do rm -f -- "$(real "$path").etcdtui-part"; done' EXIT
for path; do
    file=$(real "$path"); owner=
    read -r mode size content end && [ "$end" = end ] || fail "$path: only a part of it arrived"
    (umask 022; mkdir -p -- "$(dirname "$file")")
    if [ -e "$file" ]; then
        [ -e "$file.$backup" ] || [ -e "$file.$backup.absent" ] || back_up "$file" "$file.$backup"
    else
        [ -e "$file.$backup" ] || : > "$file.$backup.absent"
        [ "$(id -u)" != 0 ] || owner=$(stat -c %u:%g -- "$(dirname "$file")")
    fi
    printf %s "${content#:}" | base64 -d | stage "$file" "$size" "$mode" "$owner"
done
for path; do
    file=$(real "$path")
    [ ! -e "$file.etcdtui-part" ] || commit "$file.etcdtui-part" "$file" # two paths can lead to one file
done
"""
# The replaced file is kept too, because someone may have edited it since.
_RESTORE = r"""
backup=before-$1 undone=undone-$1; shift
for path; do
    file=$(real "$path")
    [ -e "$file.$backup" ] || [ -e "$file.$backup.absent" ] || continue
    if [ -e "$file.$backup" ]; then commit "$file.$backup" "$file" "$file.$undone"
    else
        [ ! -e "$file" ] || mv -fT -- "$file" "$file.$undone"
        rm -f -- "$file.$backup.absent"
    fi
    echo "$path"
done
"""
_READ = r"""
[ -e "$1" ] || { [ ! -d "$(dirname "$1")" ] || [ -x "$(dirname "$1")" ] || fail "$1: not readable"; exit 0; }
echo present; base64 < "$1"
"""


def read_file(files: Files, path: str) -> bytes | None:
    """Return the content of a file, or None if it does not exist."""
    present, _, content = _run(files, _READ, [], [path]).partition("\n")
    return base64.b64decode(content) if present else None


def check_files(files: Files, paths: Sequence[str]) -> None:
    """Raise NodeError if a file cannot be replaced."""
    _run(files, _CHECK, [str(MIN_FREE_BYTES >> 10)], paths)


def replace_files(files: Files, contents: Mapping[str, bytes], backup_id: str) -> str:
    """Replace files together, and keep the old ones as ``PATH.before-ID``."""
    if not contents:
        return "no file had to change"
    lines = (
        b"%o %d :%s end\n" % (mode_of_new_file(data), len(data), base64.b64encode(data))
        for data in contents.values()
    )
    _run(files, _REPLACE, [backup_id], list(contents), b"".join(lines))
    return f"wrote {', '.join(contents)} (backup: *.before-{backup_id})"


def restore_files(files: Files, paths: Sequence[str], backup_id: str) -> str:
    """Move the backups back. The replaced files remain as ``PATH.undone-ID``."""
    restored = _run(files, _RESTORE, [backup_id], paths).splitlines()
    return f"restored {', '.join(restored)}" if restored else "no file had to be restored"


def _run(files: Files, script: str, args: Sequence[str], paths: Sequence[str], stdin: bytes = b"") -> str:
    host = files.host
    cwd = host.etcd.cwd or host.unit_property("WorkingDirectory").removeprefix("!") or "/"
    absolute = [posixpath.join(cwd, path) for path in paths]
    for path in absolute:
        if not path.startswith("/") or "\n" in path:
            raise NodeError(f"{host.name}: cannot resolve the path {sanitize(path, 200)}")
    return files.run(["sh", "-c", f"set -e{WRITER}{script}", "sh", *args, *absolute], stdin=stdin).text
