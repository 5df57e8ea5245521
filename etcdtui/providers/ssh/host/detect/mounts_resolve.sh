# Resolves the symlinks in absolute paths, which need not exist.
# Inputs: the paths.
# Output: for each, the real path and "DEVICE:INODE" or nothing. Each field ends with a NUL.

for path; do
    rest=$path real='' links=0
    while [ -n "$rest" ]; do
        part=${rest%%/*}
        case $rest in */*) rest=${rest#*/};; *) rest='';; esac
        case $part in '' | .) continue;; ..) real=${real%/*}; continue;; esac
        if [ -L "$real/$part" ] && [ $((links += 1)) -le 40 ]; then
            target=$(readlink "$real/$part") || exit
            rest=$target/$rest
            case $target in /*) real='';; esac
        else
            real=$real/$part
        fi
    done
    printf '%s\0%s\0' "${real:-/}" "$(stat -L -c %d:%i "$path" 2>/dev/null)"
done
