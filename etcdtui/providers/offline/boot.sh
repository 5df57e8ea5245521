# Restores a snapshot into a temporary etcd, and asks it for its keys. It removes everything when it exits,
# and it exits when stdin ends.
# Inputs:
#   work, needed      a directory to create, and the kilobytes that its disk must have free
#   etcd, tool, ctl   etcd, the restore tool and etcdctl
#   flags, restore    the flags of etcd and of the restore tool, quoted for the shell
#   size, revision    the snapshot's bytes, and the revision to read at
#   seconds           the timeout of everything
#   stdin             a line with a CA certificate, a line with a certificate and its key, then the snapshot
# Output: "ready" when it takes the snapshot, then "keys JSON", and "hash JSON" or "other-hash JSON".
#   Otherwise "unable REASON", or "failed STAGE" and the end of that program's log.

: "${work:?}" "${needed:?}" "${etcd:?}" "${tool:?}" "${ctl:?}" "${flags:?}" "${restore:?}" "${size:?}"
: "${revision:?}" "${seconds:?}"
unable() { echo "unable $*"; exit 1; }
for program in "$etcd" "$tool" "$ctl"; do [ -x "$program" ] || unable "$program is missing, or not executable"; done
free=$(df -Pk -- "${work%/*}" | awk 'NR == 2 { print $4 }')
[ "${free:-0}" -ge "$needed" ] || unable "${work%/*} needs $((needed / 1000)) MB, and has $((${free:-0} / 1000)) MB free"

# A member may run beside it, which must get the CPU, the disk and the memory first.
{ renice -n 10 -p $$; ionice -c 2 -n 7 -p $$; } >/dev/null 2>&1
umask 077
pid='' server='' watcher='' n=0
end() {
    trap '' HUP INT TERM PIPE
    for each in $pid $server $watcher; do kill -9 "$each"; done 2>/dev/null
    wait 2>/dev/null
    cd / && rm -rf -- "$work"
}
trap 'exit 1' HUP INT TERM PIPE
mkdir -- "$work" || unable "$work cannot be created"
trap end EXIT
cd -- "$work" || exit
failed() { echo "failed $1"; tail -n 200 -- "$2" | cut -c 1-2000 | sed 's/^/log /'; exit 1; }
killed() { unable "it was killed, probably for lack of memory"; }
pause() {
    if [ -n "$server" ] && ! kill -0 "$server" 2>/dev/null; then
        wait "$server"; status=$? server=''
        [ $status != 137 ] || killed
        failed etcd etcd.log
    fi
    [ $((n += 1)) -lt $((seconds * 10)) ] || unable "it did not finish within $seconds seconds"
    sleep 0.1
}
# A shell handles a signal only between its foreground commands.
await() {
    pid=$!
    while kill -0 "$pid" 2>/dev/null; do pause; done
    wait "$pid"; status=$? pid=''
    [ $status != 137 ] || killed
    return $status
}
ask() {
    ETCDCTL_API=3 "$ctl" --endpoints=unixs://client:1 --cacert=ca.pem --cert=root.pem --key=root.pem \
        --insecure-skip-tls-verify --dial-timeout="${seconds}s" --command-timeout="${seconds}s" -w json "$@" \
        >answer 2>log &
    await
}

echo ready
exec 8<&0
for file in ca.pem root.pem; do IFS= read -r line && printf %b "$line" >$file || exit; done
head -c "$size" <&8 >snapshot.db &
await && [ "$(wc -c <snapshot.db)" -eq "$size" ] || unable "only a part of the snapshot could be written"
{ read -r _ <&8; kill $$; } >/dev/null 2>&1 &
watcher=$!

eval "set -- $restore"
ETCDCTL_API=3 "$tool" snapshot restore snapshot.db --data-dir data "$@" >log 2>&1 &
await || failed restore log
rm -f snapshot.db

# With another name, no console mistakes the process for a member.
ln -s -- "$etcd" alone
eval "set -- $flags"
(echo 1000 >/proc/self/oom_score_adj; exec ./alone "$@") >etcd.log 2>&1 &
server=$!
until grep -qs "$ready" etcd.log; do pause; done

ask get '' --from-key --rev="$revision" --limit=1 --keys-only || failed read log
echo "keys $(cat answer)"
# Older versions do not hash a revision that was just compacted.
if ask endpoint hashkv --rev="$revision"; then
    echo "hash $(cat answer)"
else
    ask endpoint hashkv || failed read log
    echo "other-hash $(cat answer)"
fi
