set_latch() {
    [ ! -f "$1/$latch" ] || rm -f -- "$1/$latch"
    [ -d "$1/$latch" ] || mkdir -m 755 -- "$1/$latch"
    # A full disk takes no text.
    printf '%s\n' 'This directory is a latch of etcdtui. etcd does not start while it exists.' '' \
        "The WAL was being moved between $2 and $1/member/wal." \
        'Nothing is lost. Resume or undo the plan, or start the member with etcdtui.' '' \
        "To do it by hand: if $1/member/wal exists, it is the whole WAL." \
        "Copy its files to $2 with cp -p, and delete it. Then delete this directory." \
        2>/dev/null >"$1/$latch/README" || :
    synced -- "$1"
}
