# Reports the binaries and the room that a recovery has for a member's data.
# Inputs: the two arguments of tools_find_tool.sh, and its results; then the directory with the data, 1 if the
#   service manager vouches for the binary, and a separate WAL directory or nothing.
# Output: lines "etcd PATH", "version VERSION", "tool PATH", "why REASON", and "copies N" that fit on the
#   disk.

data=$3 started=$4 wal=$5
# etcd runs as the owner of the data. If that is root, refuse a binary that others can replace, unless systemd
# starts it anyway. For a static pod, the same path on the host is not the binary in the container.
if [ "$started" = 1 ] || [ "$(stat -c %u -- "$data/member")" != 0 ] || trusted "$program"; then
    echo "etcd $program"
fi
echo "version $(version "$program")"
[ -z "$tool" ] || echo "tool $tool"
[ -z "$why" ] || echo "why $why"
need=$(du -sk -- "$data/member" | cut -f1) free=$(df -Pk -- "$data" | awk 'NR == 2 { print $4 }')
if [ -d "$wal" ]; then
    # The archive gets the WAL first.
    log=$(du -ck -- "$wal"/*.wal 2>/dev/null | awk 'END { print $1 + 0 }')
    need=$((need + log))
    [ "$(stat -L -c %d -- "$wal")" = "$(stat -L -c %d -- "$data")" ] || free=$((free - log))
fi
echo "copies $(((free - 10240) / (need + need / 10 + 1)))"
