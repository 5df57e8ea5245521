set -e; data=${1:?} rest='' links=0 mount=''
# The end of the path may not exist, and BusyBox has no `readlink -m`.
until [ -e "$data" ]; do
    if [ -L "$data" ]; then
        [ $((links += 1)) -le 40 ] || { echo "$1: too many levels of symlinks" >&2; exit 1; }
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
for old in "$1".shelf-*; do
    exists "$old/member" || continue
    [ -z "$mount" ] && [ "$old" -ef "$data${old#"$1"}" ] || printf '%s\0' "$old"
done
