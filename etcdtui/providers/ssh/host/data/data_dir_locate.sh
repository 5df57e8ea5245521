# Resolves the symlinks in the path of a directory, which need not exist.
# Inputs: the path.
# Output: fields that end with a NUL: the real path; 1 if it is a mount point; then the archives next to the
#   given path, except those that are also in the usual place for the real one.

set -e; given=${1:?}
data=$given rest='' links=0 mount=''
# The end of the path may not exist, and BusyBox has no `readlink -m`.
until [ -e "$data" ]; do
    if [ -L "$data" ]; then
        [ $((links += 1)) -le 40 ] || { echo "$given: too many levels of symlinks" >&2; exit 1; }
        link=$(readlink -- "$data")
        case $link in /*) data=$link;; *) data=${data%/*}/$link;; esac
    elif ! exists "$data"; then
        rest=/${data##*/}$rest data=${data%/*}
        data=${data:-/}
    fi
done
data=$(readlink -f -- "$data")
data=${data%/}$rest
if [ -d "$data" ]; then
    own=$(stat -c %d -- "$data"); above=$(stat -c %d -- "${data%/*}/")
    [ "$own" = "$above" ] || mount=1
fi
printf '%s\0' "$data" "$mount"
for old in "$given".shelf-*; do
    exists "$old/member" || continue
    [ -z "$mount" ] && [ "$old" -ef "$data${old#"$given"}" ] || printf '%s\0' "$old"
done
