# Creates a directory for the account of the running etcd, because a new file gets its directory's owner.
# Inputs: the directory, and etcd's PID, which is empty if it does not run.
# Output: none.

set -e; umask 022
directory=$1 pid=$2
if [ -z "$pid" ]; then
    # An interrupted step has created the directory before it stopped etcd.
    [ -d "$directory" ] || { echo "etcd does not run, so its account is unknown: start it" >&2; exit 1; }
    exit 0
fi
owner=$(awk '/^Uid:/ { user = $2 } /^Gid:/ { print user ":" $2 }' "/proc/$pid/status")
parent=${directory%/*} name=${directory##*/}
case $name in .*) echo "$directory is not a member's directory" >&2; exit 1;; esac
mkdir -p -- "$parent"
cd -P -- "$parent"
# etcd's account may own the directory above. With a link there, it would be given any directory.
[ "${PWD##*/}" = "${parent##*/}" ] || { echo "$parent is a symbolic link: remove it" >&2; exit 1; }
mkdir -p -- "$name"
[ "$(id -u)" != 0 ] || chown -h -- "$owner" "$name"
