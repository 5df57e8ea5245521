# Describes a node for a diagnosis: its clock, addresses, sockets, limits, file systems and files.
# Inputs: etcd's PID and working directory, its place ("host", "container" or "pod") and its unit; then words
#   "directory=PATH", "source=FILE" and "uid=UID"; then "--" and the files. DIRECTORY/* stands for its WAL
#   files.
# Output: a line for each fact, for `parse_node` and `parse_surroundings`, and then "finished".

pid=$1 cwd=$2 place=$3 unit=$4; shift 4; PATH=$PATH:/sbin:/usr/sbin
exec 2>/dev/null
date '+clock %s %z'
grep '^btime ' /proc/stat
{ ip -o addr | awk '{ print $4 }' | grep . || hostname -I || hostname -i; } | sed 's/^/address /'
cat "/proc/${pid:-self}/net/tcp" "/proc/${pid:-self}/net/tcp6" |
    awk '$4 == "0A" { print "socket", $2; count++ } END { if (NR && !count) print "no socket" }'
if [ -n "$pid" ]; then
    stat -c 'account %U %u' "/proc/$pid"; of_process "$pid"; of_use "$pid"
    echo "ticks $(sed 's/.*) //' "/proc/$pid/stat" | awk '{ print $20 }')"
fi
# A command in a pod has the variables, the limits and the cgroup of its container.
[ "$place" != pod ] || of_process $$
of_host "$unit"
[ -n "$pid" ] || [ "$place" = pod ] || of_listeners
root='' mounts=/proc/self/mountinfo
[ "$place" != container ] || root=/proc/$pid/root mounts=/proc/$pid/mountinfo
[ -z "$cwd" ] || cd -- "$cwd" || cwd=''
while [ $# != 0 ]; do
    word=$1; shift
    case $word in
    directory=/*) (of_directory "$mounts" "$root" "${word#*=}");;
    directory=?*) [ -z "$cwd" ] || (of_directory "$mounts" "$root" "${word#*=}" "$cwd/");;
    source=*) of_source "${word#*=}";;
    uid=*) entry=$(getent passwd "${word#*=}") || entry=UNKNOWN; echo "manual ${entry%%:*} ${word#*=}";;
    --) break;;
    esac
done
for file; do
    case $file in /*) ;; *) [ -n "$cwd" ] || continue;; esac
    case $file in */\*) set -- "${file%/*}"/*.wal;; *) set -- "$file";; esac
    of_file "$file" "$@"
done
stat -c finished /
