# Arguments: pairs of an absolute path, and of what follows it in the names of interest.
resolve() { # PATH: sets `resolved`. Most paths are real already, and need no process.
    resolved=$1 rest=$1
    case $1/ in
    *//* | */./* | */../*) ;;
    *) while [ -n "$rest" ] && [ ! -L "$rest" ]; do rest=${rest%/*}; done;;
    esac
    [ -z "$rest" ] || resolved=$(readlink -f -- "$1") || resolved=$1
}
while [ $# -gt 0 ]; do
    resolve "$1"; real=$resolved
    printf 'place\0%s\0' "$real"
    # A renamed symlink stays next to the link, and a backup is next to the target.
    resolve "${1%/*}"; folder=$resolved
    # The symlinks on the way are in use too.
    hop=${folder%/}/${1##*/} hops=''
    while [ -L "$hop" ] && [ ${#hops} -lt 40 ] && target=$(readlink -- "$hop"); do
        printf 'link\0%s\0' "$hop"
        case $target in /*) ;; *) target=${hop%/*}/$target;; esac
        hop=$(readlink -f -- "${target%/*}/")/${target##*/} hops=$hops.
    done
    case $2 in .) link=${folder%/}/${1##*/};; *) link=$real;; esac
    for base in "$real" "$link"; do
        [ -n "$2" ] || break
        prefix=${base%/}$2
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
    shift 2
done
