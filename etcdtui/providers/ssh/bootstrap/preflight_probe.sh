# Checks whether a host can take a new member. To measure the disk, it writes a temporary file.
# Inputs:
#   data, wal            the data directory, and a separate WAL directory or nothing
#   config, unit         the files that would be written; no unit without systemd
#   program              the installed etcd, if that is to be used
#   folders              the directories that must be writable, separated by spaces
#   tools, names         the programs that must exist and the names that must resolve, likewise
#   the other arguments  the ports that must be free
# Output: a line "WORD VALUE" for each fact, for `parse`.

: "${data?}" "${wal?}" "${config?}" "${unit?}" "${program?}" "${folders?}" "${tools?}" "${names?}"
echo "clock $(date +%s.%N)"
echo "machine $(uname -s) $(uname -m)"
if [ -n "$program" ]; then
    echo "etcd $(version "$program")"
fi
for port in "$@"; do
    hex=$(printf '%04X' "$port")
    if cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | grep -q "^ *[0-9]*: [0-9A-F]*:$hex [0-9A-F:]* 0A "; then
        echo "taken $port"
    fi
done
if [ -d "$data" ]; then
    if [ -x "$data" ] && entries=$(ls -A "$data" 2>/dev/null); then
        if [ -n "$entries" ]; then echo "data full"; else echo "data empty"; fi
    else echo "data hidden"; fi
elif [ -e "$data" ]; then echo "data file"
elif is_absent "$data"; then echo "data absent"
else echo "data hidden"; fi
if [ -n "$wal" ] && ! is_absent "$wal"; then
    entries=$(ls -A "$wal/" 2>/dev/null) && [ -z "$entries" ] || echo "wal used"
fi
if [ -e "$config" ]; then
    echo "config $(grep -c 'written by etcdtui' "$config" 2>/dev/null)"
    grep -q 'written by etcdtui' "$config" 2>/dev/null && sed 's/^/set /' "$config"
fi
if [ -n "$unit" ] && [ -e "$unit" ]; then
    echo "unit $(grep -c 'ritten by etcdtui' "$unit" 2>/dev/null)"
fi
[ -z "$unit" ] || [ -d /run/systemd/system ] || echo "lacks systemd"
for tool in $tools; do
    case $tool in
    fetcher) command -v curl >/dev/null || command -v wget >/dev/null || echo "lacks curl or wget" ;;
    *) command -v "$tool" >/dev/null || echo "lacks $tool" ;;
    esac
done
# Resolve in parallel, because an unreachable nameserver costs seconds per name.
for name in $names; do
    (timeout 8 getent ahosts "$name" >/dev/null 2>&1; [ $? != 2 ] || echo "unknown $name") &
done
wait
for place in $folders "$data"; do
    while [ ! -d "$place" ]; do place=$(dirname "$place") || exit; done
    [ -w "$place" ] || echo "closed $place"
done
df -Pk "$place" 2>/dev/null | awk 'NR == 2 { print "space " $4 }'
# A resumed bootstrap has already measured the disk.
[ -e "$config" ] && exit 0
probe=$place/.etcdtui-probe.$$
trap 'rm -f "$probe"' EXIT
if (: > "$probe") 2>/dev/null; then
    i=0
    while [ $i -lt 100 ]; do
        dd if=/dev/zero of="$probe" bs=2300 count=1 seek=$i oflag=dsync conv=notrunc
        i=$((i + 1))
    done 2>&1 | sed -n 's/.*copied, \([0-9.e-]*\) s,.*/fsync \1/p'
fi
:
