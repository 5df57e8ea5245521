# Creates the data directory of a new member, and the parent of its WAL directory.
# Inputs: the data directory, its owner for chown, and a separate WAL directory. The last two may be empty.
# Output: none. It fails if there is a member's data or WAL.

set -e
data=$1 owner=$2 wal=$3
create() { # DIRECTORY
    mkdir -p -m 755 -- "$(dirname "$1")"; mkdir -m 700 -- "$1"
    [ -z "$owner" ] || chown -- "$owner" "$1"
    PATH=$PATH:/usr/sbin:/sbin restorecon -- "$1" 2>/dev/null || :
}
if [ -n "$wal" ]; then
    if has_wal "$wal"; then echo "$wal holds a member's WAL: move it elsewhere first" >&2; exit 1; fi
    # etcd creates its WAL next to that directory, and renames it.
    parent=$(dirname "$wal")
    case $parent/ in "$data"/*) ;; *) exists "$parent" || create "$parent";; esac
fi
! is_fenced "$data" || exit 0
if exists "$data/member"; then echo "$data holds a member's data: move it elsewhere first" >&2; exit 1; fi
[ -d "$data" ] || create "$data"
