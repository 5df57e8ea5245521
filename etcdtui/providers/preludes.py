"""Shell functions for what GNU's tools, BusyBox and SELinux do in different ways."""

from etcdtui.model.leftovers import MADE_LIST
from etcdtui.providers.script import Script, script_file

EXISTS = Script(script_file(__name__, "exists.sh"), needs="stat")
"""Replaces ``test -e``, which is also false after an I/O error or without permission.

``exists PATH`` exits the script with the error if the answer is unknown. ``is_absent PATH`` is false then,
and sets ``unread`` to the error.
"""

LISTABLE = Script(
    EXISTS,
    """listable() { ! exists "$1" || LC_ALL=C ls -- "$1/" >/dev/null || exit 1; }\n""",
    needs="ls",
)
"""``listable DIRECTORY`` exits the script if a glob there would match nothing because of an error."""

SYNCED = Script(
    """
synced() { sync "$@" 2>/dev/null || sync; }
""",
    needs="sync",
)
"""Flushes the named files, or with ``-f`` their file system. Other file systems may be busy or hang."""

IN_USE = Script(script_file(__name__, "in_use.sh"), needs="grep stat tr", optional="flock lsof")
"""``scan_processes PATH...`` reads the open files of processes. After that, ``use_of PATH`` prints why
one of these paths is or may be in use, or nothing. Set ``is_hidden`` if etcd runs in another PID namespace.
"""

MADE = Script(f"\nmade_list={MADE_LIST}", script_file(__name__, "made.sh"), needs="grep rm stat")
"""Keeps the evidence that etcdtui has made a file. A failure only leaves the file without evidence.

``mark_made FILE PATH`` lists a file that is, or is about to be renamed to, PATH. ``is_made PATH`` is true
while it is unchanged. ``prune_made PATH`` deletes the list next to PATH if none of its files is left.
"""

BECOME = Script(
    r"""
become() {
    local others="${3:+--groups=$3}"
    for as in "setpriv --reuid=$1 --regid=$2 ${others:---clear-groups} --" "nsenter -F -S $1 -G $2 --"; do
        [ "$($as id -u 2>/dev/null)" != "${1:?}" ] || return 0
    done
    as=false
    echo "neither setpriv nor nsenter can run a command as user $1" >&2
    return 1
}
""",
    needs="id",
    optional="setpriv nsenter",
)
"""``become UID GID [GROUPS]`` sets ``as`` to a command prefix that switches from root to that account.

The setpriv of BusyBox cannot do that, but its nsenter can. Both keep the process ID. Only setpriv sets the
supplementary GROUPS, which are separated by commas.
"""

LIKE = Script(
    r"""
label_like() {
    local label
    label=$(stat -L -c %C -- "${1:?}" 2>/dev/null) || return 0
    case $label in *:*:*) chcon -hR -- "$label" "${2:?}" 2>/dev/null || :;; esac
}
own_like() {
    local account
    account=$(stat -L -c %u:%g -- "${1:?}") && chown -hR -- "$account" "${2:?}"
}
""",
    needs="chown stat",
    optional="chcon",
)
"""``own_like MODEL PATH`` gives a tree the owner of another file, and ``label_like`` its SELinux label.

``mv`` keeps a label, and restorecon does not know the label of a container's volume. chcon fails on file
systems that have one label for all files.
"""
