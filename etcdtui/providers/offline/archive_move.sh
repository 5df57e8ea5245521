# Functions that move `member` between a data directory and an archive, and never over other data.
# Inputs: holds DIRECTORY; require_empty DIRECTORY; move FROM TO. $data is etcd's data directory.
# Output: none. require_empty and move exit with $occupied if the target has data.

holds() { exists "$1/member" && ! is_fenced "$1"; }
is_stub() { # DIRECTORY: whether its `member` has nothing but snap/db
    set -- "$1/member/snap" "$1"/member/* "$1"/member/snap/*
    [ $# = 3 ] && [ "$2" = "$1" ] && [ "$3" = "$1/db" ]
}
# ETCDTUI_WAL_DIR and ETCDTUI_HOLDS_WAL are set if the WAL of $data has a directory of its own.
require_empty() {
    local target="$1"
    [ -z "${ETCDTUI_HOLDS_WAL:-}" ] || [ "$target" != "${data:?}" ] || exit "$occupied"
    if is_stub "$target"; then
        stubs=1; while exists "$target/member.no-wal-$stubs"; do stubs=$((stubs + 1)); done
        mv -- "$target/member" "$target/member.no-wal-$stubs"
    fi
    rmdir -- "$target/member" 2>/dev/null || ! holds "$target" || exit "$occupied"
}
move() {
    local from="$1" to="$2"
    require_empty "$to"; mkdir -p -m 700 -- "$to"
    [ -z "${ETCDTUI_WAL_DIR:-}" ] || [ "$to" != "$data" ] || set_latch "$data" "$ETCDTUI_WAL_DIR"
    # A WAL that was set aside for a wal-dir is the member's again if that setting is gone.
    if [ -z "${ETCDTUI_WAL_DIR:-}" ] && [ -e "$from/member/wal.unused" ] && ! exists "$from/member/wal"; then
        mv -- "$from/member/wal.unused" "$from/member/wal"; synced -- "$from/member"
    fi
    unfence "$to"
    mv -- "$from/member" "$to/"; synced -- "$to" "$to/.." "$from"
}
