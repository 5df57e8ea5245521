# Lists the names in or next to the paths that etcd uses, among which leftovers may be.
# Inputs: pairs of an absolute path and a joint: "/" searches the directory, "." the names that extend the
#   path, and an empty one nothing.
# Output: pairs of a word (place, link, prefix, list, name or unread) and a value. Each field ends with a NUL.

resolve() { # PATH: sets `resolved`. Most paths are real already, and need no process.
    resolved=$1 rest=$1
    case $1/ in
    *//* | */./* | */../*) ;;
    *) while [ -n "$rest" ] && [ ! -L "$rest" ]; do rest=${rest%/*}; done;;
    esac
    [ -z "$rest" ] || resolved=$(readlink -f -- "$1") || resolved=$1
}
while [ $# -gt 0 ]; do
    place=$1 joint=$2; shift 2
    resolve "$place"; real=$resolved
    printf 'place\0%s\0' "$real"
    # A renamed symlink stays next to the link, and a backup is next to the target.
    resolve "${place%/*}"; folder=$resolved
    # The symlinks on the way are in use too.
    hop=${folder%/}/${place##*/} hops=''
    while [ -L "$hop" ] && [ ${#hops} -lt 40 ] && target=$(readlink -- "$hop"); do
        printf 'link\0%s\0' "$hop"
        case $target in /*) ;; *) target=${hop%/*}/$target;; esac
        hop=$(readlink -f -- "${target%/*}/")/${target##*/} hops=$hops.
    done
    case $joint in .) link=${folder%/}/${place##*/};; *) link=$real;; esac
    for base in "$real" "$link"; do
        [ -n "$joint" ] || break
        prefix=${base%/}$joint
        if ! problem=$(listable "${prefix%/*}/" 2>&1); then
            printf 'unread\0%s\0' "$problem"
            break
        fi
        printf 'prefix\0%s\0' "$prefix"
        [ ! -f "${prefix%/*}/$made_list" ] || printf 'list\0%s\0' "${prefix%/*}/$made_list"
        for path in "$prefix"* "$prefix".etcdtui-*; do
            if [ -e "$path" ] && [ ! -L "$path" ]; then printf 'name\0%s\0' "${path#"$prefix"}"; fi
        done
        [ "$link" != "$real" ] || break
    done
done
