"""The shell functions and scripts that replace or restore etcd's files on a host."""

from __future__ import annotations

from etcdtui.providers.preludes import EXISTS, LIKE
from etcdtui.providers.script import Script

WRITER = Script(
    EXISTS,
    LIKE,
    r"""
fail() { echo "$*" >&2; exit 1; }
flush() { sync "$1" 2>/dev/null || sync; }
real() {
    if [ ! -e "$1" ] && [ ! -L "$1" ]; then printf '%s\n' "$1"
    else readlink -f -- "$1" || fail "$1: the symlink cannot be resolved"; fi
}
clone() {
    [ -f "$1" ] || fail "$1: not a regular file"
    rm -f -- "$2"
    cp -a -- "$1" "$2" || { rm -f -- "$2"; exit 1; }
    label_like "$1" "$2"
}
back_up() {
    clone "$1" "$2.part"
    flush "$2.part"
    mv -fT -- "$2.part" "$2"
}
stage() {
    local part="$1.etcdtui-part" mode="$3"
    if [ -e "$1" ]; then
        clone "$1" "$part"
        mode=$(stat -c %a -- "$1")
        chmod 600 "$part"
    else
        rm -f -- "$part"
        (umask 077; set -C; : > "$part")
    fi
    cat > "$part" || fail "$1: cannot be written"
    [ -z "$2" ] || [ "$(wc -c < "$part")" -eq "$2" ] || fail "$1: only a part of it arrived"
    [ -z "$4" ] || { chown -h "$4" "$part"; mode=$3; }
    chmod "$mode" "$part"
    flush "$part"
}
in_place() { # a rename would detach hard links, or lose an owner that only root can set
    [ -f "$2" ] && [ -w "$2" ] || return 1
    [ "$(stat -c %h -- "$2")" = 1 ] || return 0
    [ "$(id -u)" != 0 ] && [ "$(stat -c %u:%g -- "$1")" != "$(stat -c %u:%g -- "$2")" ]
}
commit() {
    if in_place "$1" "$2"; then
        [ "$(id -u)" != 0 ] || { own_like "$1" "$2"; chmod "$(stat -c %a -- "$1")" "$2"; }
        [ -z "$3" ] || cp -a -- "$2" "$3" 2>/dev/null || :
        cat -- "$1" > "$2"
        flush "$2"
        rm -f -- "$1"
    else
        [ -z "$3" ] || ln -f -- "$2" "$3" 2>/dev/null || : # a hard link needs no disk space
        mv -fT -- "$1" "$2"
    fi
}
""",
    needs="cat chmod cp id ln mv readlink rm sync wc",
)
"""Shell prelude for scripts that run with ``set -e``. FILE must come from ``real``, so that symlinks stay.

``real PATH``: prints the file that a path leads to.
``back_up FILE BACKUP``: copies a file. It keeps the owner, mode, ACL and SELinux label.
``stage FILE BYTES MODE [OWNER]``: writes stdin to ``FILE.etcdtui-part``, which has the attributes of FILE.
MODE applies only to a new file, or together with OWNER. The caller removes the part after a failure.
``commit SOURCE FILE [OLD]``: replaces FILE with a staged file or a backup, and tries to keep it as OLD.
"""

CHECK = Script(
    WRITER,
    r"""
set -e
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
""",
    needs="awk df dirname",
)
# Standard input has a line "MODE BYTES BASE64 end" for each file, so that no private key is in a command
# line. All files are staged first: a full disk or a lost connection then leaves the old files in place.
REPLACE = Script(
    WRITER,
    r"""
set -e
backup=before-$1; shift
trap 'for path; do if file=$(real "$path"); then rm -f -- "$file.etcdtui-part"; fi; done' EXIT
for path; do
    file=$(real "$path"); owner=
    read -r mode size content end && [ "$end" = end ] || fail "$path: only a part of it arrived"
    mkdir -p -- "${file%/*}/"
    if exists "$file"; then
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
""",
    needs="base64 dirname mkdir",
)
# The replaced file is kept too, because someone may have edited it since.
RESTORE = Script(
    WRITER,
    r"""
set -e
backup=before-$1 undone=undone-$1; shift
for path; do
    file=$(real "$path")
    exists "$file.$backup" || exists "$file.$backup.absent" || continue
    if [ -e "$file.$backup" ]; then commit "$file.$backup" "$file" "$file.$undone"
    else
        [ ! -e "$file" ] || mv -fT -- "$file" "$file.$undone"
        rm -f -- "$file.$backup.absent"
    fi
    echo "$path"
done
""",
)
READ = Script(
    WRITER,
    r"""
set -e
exists "$1" || exit 0
echo present; base64 < "$1"
""",
    needs="base64",
)
