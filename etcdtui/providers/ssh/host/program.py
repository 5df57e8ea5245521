"""Shell functions that recognize an etcd binary by its contents, so no other file is run or replaced."""

from __future__ import annotations

from etcdtui.providers.ssh.connection.shell import SAFELY

PROGRAM = (
    SAFELY
    + r"""
# Go notes in each program the packages that it was made of: this one makes a server.
is_etcd() {
    [ -f "$1" ] && [ "$(head -c 4 -- "$1" | tail -c 3)" = ELF ] &&
        LC_ALL=C grep -qaE 'etcd(/server(/v[0-9]+)?)?/etcdmain\.' -- "$1"
}
version() {
    is_etcd "$(command -v -- "$1")" || return 1
    safely "$1" --version 2>/dev/null | sed -n 's/^etcd Version: *\([0-9A-Za-z.+-]*\)$/\1/p' | head -n 1
}
# The folder of a release holds no other programs, unlike /bin.
is_release() {
    is_etcd "$1/etcd" || return 1
    for each in "$1"/*; do
        case ${each##*/} in etcd | etcdctl | etcdutl | etcd-dump-*) continue;; esac
        [ ! -f "$each" ] || [ ! -x "$each" ] || return 1
    done
}
# Prints the link that selects the release of a program: its folder, or the program itself; nothing for none.
link_to() {
    if [ -L "${1%/*}" ] && is_release "${1%/*}"; then echo "${1%/*}"
    elif [ -L "$1" ] && is_release "$(dirname "$(readlink -f -- "$1")")"; then echo "$1"; fi
}
"""
)
"""A script prefix that defines these functions, in addition to the ones in `SAFELY`.

``is_etcd FILE`` tests whether a file is the etcd server. ``version PROGRAM`` prints its version. See the
comments in the script for ``is_release FOLDER`` and ``link_to PROGRAM``.
"""
