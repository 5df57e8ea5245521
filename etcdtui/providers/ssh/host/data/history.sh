# Prints the end of the team's history, after adding the lines on stdin to it.
# Inputs: "read", "append" or "delete", the most bytes and lines to keep, the start of every line, then the
#   paths. The first path that exists or can be written counts.
# Output: the lines. It fails if no path can be read or written.

mode=$1 bytes=$2 lines=$3 start=$4; shift 4
[ "$mode" != delete ] || exec rm -f -- "$@"
umask 022
for file; do
    if [ ! -L "$file" ] && exists "$file"; then set -- "$file"; break; fi
done
# etcd's account may own the directory. If it links another file there, root must not copy that.
old() {
    [ ! -L "$1" ] && [ -f "$1" ] || return 0
    text=$(tail -c "$bytes" -- "$1") || return
    printf '%s\n' "$text" | LC_ALL=C grep -a "^$start" || :
}
# Root writes as the owner of the directory, who could otherwise link the new file to a disk.
put() (
    cd -P -- "${1%/*}/" && owner=$(stat -c %u .) && group=$(stat -c %g .) || exit
    as='' name=${1##*/}
    [ ! -d "$name" ] || exit
    [ "$(id -u)" != 0 ] || [ "$owner" = 0 ] || become "$owner" "$group" || exit
    part=$name.etcdtui-part.$$
    $as sh -C -c 'cat >"$1"' sh "$part" && $as mv -f -- "$part" "$name" && exit
    rm -f -- "$part"
    exit 1
)
[ "$mode" = append ] || { old "$1"; exit; }
new=$(cat)
for file; do
    kept=$(old "$file") || exit
    all=$(printf '%s\n' ${kept:+"$kept"} "$new" | tail -n "$lines")
    if printf '%s\n' "$all" | put "$file"; then
        printf '%s\n' "$all"
        exit
    fi
done
exit 1
