holds() { exists "$1/member" && ! is_fenced "$1"; }
is_stub() {
    set -- "$1/member/snap" "$1"/member/* "$1"/member/snap/*
    [ $# = 3 ] && [ "$2" = "$1" ] && [ "$3" = "$1/db" ]
}
# ETCDTUI_WAL_DIR and ETCDTUI_HOLDS_WAL are set if the WAL of $data has a directory of its own.
require_empty() {
    [ -z "${ETCDTUI_HOLDS_WAL:-}" ] || [ "$1" != "${data:?}" ] || exit "$occupied"
    if is_stub "$1"; then
        stubs=1; while exists "$1/member.no-wal-$stubs"; do stubs=$((stubs + 1)); done
        mv -- "$1/member" "$1/member.no-wal-$stubs"
    fi
    rmdir -- "$1/member" 2>/dev/null || ! holds "$1" || exit "$occupied"
}
move() {
    require_empty "$2"; mkdir -p -m 700 -- "$2"
    [ -z "${ETCDTUI_WAL_DIR:-}" ] || [ "$2" != "$data" ] || set_latch "$data" "$ETCDTUI_WAL_DIR"
    # A WAL that was set aside for a wal-dir is the member's again if that setting is gone.
    if [ -z "${ETCDTUI_WAL_DIR:-}" ] && [ -e "$1/member/wal.unused" ] && ! exists "$1/member/wal"; then
        mv -- "$1/member/wal.unused" "$1/member/wal"; synced -- "$1/member"
    fi
    unfence "$2"
    mv -- "$1/member" "$2/"; synced -- "$2" "$2/.." "$1"
}
