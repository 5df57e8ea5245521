# Functions that recognize etcd and its releases, so that no other file is run or replaced.
# Inputs: is_etcd FILE; is_release DIRECTORY; version PROGRAM; link_to PROGRAM.
# Output: the status of the first two. The others print a version or a symlink, or nothing.

# A Go binary contains the names of its packages. Only the etcd server has etcdmain.
is_etcd() {
    [ -f "$1" ] && [ "$(head -c 4 -- "$1" | tail -c 3)" = ELF ] &&
        LC_ALL=C grep -qaE 'etcd(/server(/v[0-9]+)?)?/etcdmain\.' -- "$1"
}
version() {
    is_etcd "$(command -v -- "$1")" || return 1
    safely "$1" --version 2>/dev/null | sed -n 's/^etcd Version: *\([0-9A-Za-z.+-]*\)$/\1/p' | head -n 1
}
# A release directory contains no other executables, unlike /bin.
is_release() {
    is_etcd "$1/etcd" || return 1
    for each in "$1"/*; do
        case ${each##*/} in etcd | etcdctl | etcdutl | etcd-dump-*) continue;; esac
        [ ! -f "$each" ] || [ ! -x "$each" ] || return 1
    done
}
# Prints the symlink that selects the version of a binary, if any: its directory, or the binary itself.
link_to() {
    if [ -L "${1%/*}" ] && is_release "${1%/*}"; then echo "${1%/*}"
    elif [ -L "$1" ] && is_release "$(dirname "$(readlink -f -- "$1")")"; then echo "$1"; fi
}
