# Creates the data of a single-member cluster from an archive. Does nothing if the data directory has data.
# Inputs:
#   data, archive         the empty data directory, and the archive
#   copied, applies       1 to leave the archive unchanged; 1 to apply the WAL
#   etcd, flags, seconds  the binary, its flags quoted for the shell, and the timeout for each start
#   tool                  the restore tool; empty to keep the WAL
#   wal, offset, record   the commit record to write; see `commit_arguments`
#   log_size              the length of a WAL on stdin that replaces the tool's; 0 if there is none
#   parked                a directory to leave the result in, instead of $data; may be empty
#   the other arguments   the flags of the restore tool
# Output: after a failure, the reason or the end of etcd's or the tool's log, on stderr.

set -e
: "${data:?}" "${archive:?}" "${copied?}" "${applies?}" "${etcd?}" "${flags?}" "${seconds?}" "${tool?}"
: "${wal?}" "${offset?}" "${record?}" "${log_size:?}" "${parked?}"
! holds "$data" || exit 0
like=$archive/member # the account that etcd runs as
as_owner "$like"
if [ ! -d "$data" ]; then mkdir -m 700 -- "$data"; own_like "$like" "$data"; label_like "$like" "$data"; fi
for left in "$data/$part".*; do
    [ -e "$left" ] && ! kill -0 "${left##*.}" 2>/dev/null || continue
    scan_processes "$left"
    [ -n "$(use_of "$left")" ] || rm -rf -- "$left"
done
work=$data/$part.$$ pid=''
end() {
    [ -n "$pid" ] || return 0
    kill "$pid" 2>/dev/null || :
    wait "$pid" 2>/dev/null || :
    pid=''
}
trap 'end; rm -rf -- "$work"' EXIT
trap 'exit 1' HUP INT TERM
mkdir -m 700 -- "$work"
own_like "$like" "$work"
[ "$log_size" = 0 ] || head -c "$log_size" | $as dd of="$work/first.wal" 2>/dev/null
failed() { tail -n 40 -- "$work/log" >&2; exit 1; }
pause() {
    n=$((n + 1))
    [ $n -lt $((seconds * 10)) ] || failed
    sleep 0.1
}
alone() { # DATA_DIR: starts etcd with --force-new-cluster, and stops it when it is ready
    ln -sf -- "$etcd" "$work/alone"
    ln -sfn -- "$1" "$work/data"
    eval "set -- $flags"
    # etcd logs that it is ready before it handles signals. A SIGTERM in between would end it without a flush
    # of its database. An ignored SIGINT stays ignored until etcd handles it, so that signal is repeated.
    (
        trap '' INT
        cd -- "$work" && exec $as env -i "PATH=$PATH" ./alone "$@" --force-new-cluster 9<&-
    ) >"$work/log" 2>&1 &
    pid=$! n=0
    until grep -qs "$ready" "$work/log"; do
        kill -0 "$pid" 2>/dev/null || failed
        pause
    done
    while kill -INT "$pid" 2>/dev/null; do pause; done
    status=0
    wait "$pid" || status=$?
    pid=''
    # A shutdown flushes the database, then closes the peer socket, and usually ends with the signal.
    if [ $status != 130 ] && [ -S "$work/peer:1" ]; then
        echo "etcd exited with $status before it had flushed its database" >&2
        exit 1
    fi
}
from=$archive
chown -- "$owner:$group" "$archive"
if [ "$applies" = 1 ]; then
    if [ "$copied" = 1 ]; then
        from=$work/copy
        mkdir -m 700 -- "$from"
        cp -a --reflink=auto -- "$archive/member" "$from/member"
        chown -- "$owner:$group" "$from"
    fi
    $as sh -c "$commit" sh "$from" "$wal" "$offset" "$record"
    alone "$from"
fi
if [ -n "$tool" ]; then
    $as env -i "PATH=$PATH" ETCDCTL_API=3 "$tool" snapshot restore "$from/member/snap/db" \
        --skip-hash-check --data-dir "$work/new" "$@" >"$work/log" 2>&1 || failed
    from=$work/new
    if [ "$log_size" != 0 ]; then
        for file in "$from"/member/wal/*.wal; do $as dd if="$work/first.wal" of="$file" conv=notrunc 2>/dev/null; done
    fi
    alone "$from"
fi
label_like "$like" "$from/member"
synced -f -- "$from"
if [ -n "$parked" ]; then mv -- "$from" "$parked"; else move "$from" "$data"; fi
