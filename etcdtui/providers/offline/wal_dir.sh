# Runs a command that moves `member`, for an etcd whose WAL has a directory of its own. Afterwards, the WAL of
# the data in the data directory is in that directory. It also completes a move that was interrupted.
# Inputs: the data directory, the WAL directory, the direction ("out" first moves the WAL into `member`), then
#   the command.
# Output: the output and the exit code of the command, which gets ETCDTUI_WAL_DIR and ETCDTUI_HOLDS_WAL.

set -e
data=$1 wal=$2 direction=$3; shift 3
case $data:$wal in /?*:/?*) ;; *) echo "not an absolute path: $data, $wal" >&2; exit 1;; esac
inner=$data/member/wal
fail() { echo "$1" >&2; exit 1; }
is_there() { [ -L "$1" ] || exists "$1"; }
# The command of a console that was killed may still be running.
is_locked=''
lock() {
    [ -z "$is_locked" ] && [ -d "$data" ] || return 0
    exec 9<"$data"; flock 9; is_locked=1
}
# Only root must succeed: another account creates files as the owner already, or shares them through a group.
own() { own_like "$@" 2>/dev/null || [ "$(id -u)" != 0 ] || fail "cannot change the owner of $2"; }
copy() { ln -- "$1" "$2" 2>/dev/null || cp -a -- "$1" "$2"; }
delete_copies() {
    # shellcheck disable=SC3013
    [ ! "$wal" -ef "$inner" ] || fail "wal-dir and member/wal are the same directory: $wal"
    listable "$wal"
    for file in "$wal"/*.wal; do
        ! is_there "$file" || cmp -s -- "$file" "$inner/${file##*/}" ||
            fail "$file is not a part of the WAL in $inner: move it elsewhere"
    done
    for file in "$wal"/*.wal.broken; do
        ! cmp -s -- "$file" "$inner/${file##*/}" 2>/dev/null || rm -f -- "$file"
    done
    # etcd preallocates its next file as 0.tmp or 1.tmp.
    rm -f -- "$wal"/*.wal "$wal"/[01].tmp "$wal/etcdtui-part"
    [ ! -d "$wal" ] || synced -- "$wal"
}
# Another etcd may have the same wal-dir. A container has other paths, so files are compared by their inodes.
require_unused() {
    for process in /proc/[0-9]*; do
        { read -r program <"$process/comm"; } 2>/dev/null && [ "$program" = etcd ] || continue
        for handle in "$process"/fd/*; do
            [ -f "$handle" ] || continue
            for file in "$wal"/*.wal; do
                # shellcheck disable=SC3013
                [ ! "$handle" -ef "$file" ] || fail "process ${process##*/} (etcd) uses the WAL in $wal"
            done
        done
    done
}
gather() {
    require_unused
    if [ ! -d "$data" ]; then
        has_wal "$wal" || return 0
        mkdir -p -m 700 -- "$data"; own "$wal" "$data"; label_like "$wal" "$data"
    fi
    # A WAL from before wal-dir was set must not pass for the current one.
    if [ ! -d "$data/$latch" ] && is_there "$inner"; then
        ! is_there "$inner.unused" || fail "both $inner and $inner.unused exist: move one elsewhere"
        mv -- "$inner" "$inner.unused"; synced -- "$data/member"
    fi
    set_latch "$data" "$wal"
    if [ -r "$data/member/snap/db" ] && ! flock -n -s 8 8<"$data/member/snap/db"; then
        fail "a process has locked $data/member/snap/db"
    fi

    if ! exists "$inner"; then
        has_wal "$wal" || return 0
        [ ! -f "$data/member" ] || fail "$data is fenced, but $wal has a WAL: move its files elsewhere"
        if [ ! -d "$data/member" ]; then mkdir -m 700 -- "$data/member"; own "$wal" "$data/member"; fi
        rm -rf -- "$inner.etcdtui-part"; mkdir -m 700 -- "$inner.etcdtui-part"
        own "$data/member" "$inner.etcdtui-part"
        for file in "$wal"/*.wal "$wal"/*.wal.broken; do
            ! is_there "$file" || copy "$file" "$inner.etcdtui-part/${file##*/}"
        done
        synced -f -- "$inner.etcdtui-part"
        mv -- "$inner.etcdtui-part" "$inner"; synced -- "$data/member"
    fi
    delete_copies
}
spread() {
    [ -d "$data/$latch" ] || return 0
    [ ! -d "$data/member" ] || rm -rf -- "$inner.etcdtui-part"
    if exists "$inner"; then
        if ! exists "$wal"; then
            (umask 022; mkdir -p -- "${wal%/*}/"); mkdir -m 700 -- "$wal"
            own "$data/member" "$wal"; label_like "$data/member" "$wal"
        fi
        delete_copies
        listable "$inner"
        for file in "$inner"/* "$inner"/.[!.]*; do
            is_there "$file" || continue
            case $file in */[01].tmp) continue;; esac
            copy "$file" "$wal/etcdtui-part"; label_like "$wal" "$wal/etcdtui-part"
            synced -- "$wal/etcdtui-part"; mv -fT -- "$wal/etcdtui-part" "$wal/${file##*/}"
        done
        synced -f -- "$wal"
        mv -- "$inner" "$inner.etcdtui-part"; synced -- "$data/member"
        rm -rf -- "$inner.etcdtui-part"
    fi
    rm -f -- "$data/$latch/README"; rmdir -- "$data/$latch"; synced -- "$data"
    ! is_there "$inner.unused" || mv -- "$inner.unused" "$inner"
}

lock
status=0
if [ "$direction" = out ]; then
    # In a condition, the shell would ignore errors inside the function.
    set +e; (set -e; gather); status=$?; set -e
else
    spread
fi
if [ $status = 0 ]; then
    if has_wal "$wal"; then is_held=1; else is_held=''; fi
    ETCDTUI_WAL_DIR=$wal ETCDTUI_HOLDS_WAL=$is_held "$@" || status=$?
fi
lock
spread
exit "$status"
