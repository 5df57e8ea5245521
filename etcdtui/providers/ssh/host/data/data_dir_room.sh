set -e
create() {
    mkdir -p -m 755 -- "$(dirname "$1")"; mkdir -m 700 -- "$1"
    [ -z "$2" ] || chown -- "$2" "$1"
    PATH=$PATH:/usr/sbin:/sbin restorecon -- "$1" 2>/dev/null || :
}
if [ -n "$3" ]; then
    if has_wal "$3"; then echo "$3 holds a member's WAL: move it elsewhere first" >&2; exit 1; fi
    # etcd creates its WAL next to that directory, and renames it.
    parent=$(dirname "$3")
    case $parent/ in "$1"/*) ;; *) exists "$parent" || create "$parent" "$2";; esac
fi
! is_fenced "$1" || exit 0
if exists "$1/member"; then echo "$1 holds a member's data: move it elsewhere first" >&2; exit 1; fi
[ -d "$1" ] || create "$1" "$2"
