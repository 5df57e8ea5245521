# Deletes the work directory of a restore or recovery, unless it is in use.
# Inputs: the data directory and the work directory, which `DATA` has assigned to $data and $other; then the
#   directories that etcd's settings name. $part is the ending of a work directory.
# Output: if it is kept, the reason and the exit code $in_use.

case $other in *"$part" | *"$part".[0-9]*) ;; *) exit 1;; esac
shift 2
exists "$other" || [ -L "$other" ] || exit 0
for named in "$data/member/snap/db" "$data/member/wal" "$@"; do
    real=$(readlink -f -- "$named") || real=$named
    case $real/ in "$other"/*) echo 'the settings of etcd name it'; exit "$in_use";; esac
done

# The restore tool of an interrupted plan may still be writing.
seconds=0
while scan_processes "$other" && use=$(use_of "$other") && [ -n "$use" ]; do
    case $use in *'(etcdutl)'* | *'(etcdctl)'*) seconds=$((seconds + 1));; *) seconds=50;; esac
    [ $seconds -lt 50 ] || { echo "$use"; exit "$in_use"; }
    sleep 1
done
rm -rf -- "$other"
