# Lists the data directories in a directory whose WAL no process has locked.
# Inputs: the directory.
# Output: a line of `of_file` for each, and then "finished".

parent=$1
# etcd locks its WAL. Every account can read the locks, but only root sees the open files of other accounts.
locks=$(cat /proc/locks) || exit
for wal in "${parent%/}"/*/member/wal; do
    set -- "$wal"/*.wal
    [ -f "$1" ] || continue
    # Only the inode is compared: on btrfs and overlays, stat reports another device than the locks do.
    inodes=$(stat -L -c %i -- "$@") || exit
    for inode in $inodes; do
        case $locks in *":$inode "*) continue 2;; esac
    done
    of_file "$wal" "${wal%/member/wal}"
done
echo finished
