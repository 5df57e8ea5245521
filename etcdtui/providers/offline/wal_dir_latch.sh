# A function that keeps etcd from starting while its WAL is being moved.
# Inputs: set_latch DATA_DIR WAL_DIR. $latch is the name of the directory that it creates.
# Output: none.

set_latch() {
    local data="$1" wal="$2"
    [ ! -f "$data/$latch" ] || rm -f -- "$data/$latch"
    [ -d "$data/$latch" ] || mkdir -m 755 -- "$data/$latch"
    # A full disk takes no text.
    printf '%s\n' 'This directory is a latch of etcdtui. etcd does not start while it exists.' '' \
        "The WAL was being moved between $wal and $data/member/wal." \
        'Nothing is lost. Resume or undo the plan, or start the member with etcdtui.' '' \
        "To do it by hand: if $data/member/wal exists, it is the whole WAL." \
        "Copy its files to $wal with cp -p, and delete it. Then delete this directory." \
        2>/dev/null >"$data/$latch/README" || :
    synced -- "$data"
}
