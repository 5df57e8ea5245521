fail() { echo "$*" >&2; exit 1; }
flush() { sync "$1" 2>/dev/null || sync; }
real() {
    if [ ! -e "$1" ] && [ ! -L "$1" ]; then printf '%s\n' "$1"
    else readlink -f -- "$1" || fail "$1: the symlink cannot be resolved"; fi
}
clone() {
    [ -f "$1" ] || fail "$1: not a regular file"
    rm -f -- "$2"
    cp -a -- "$1" "$2" || { rm -f -- "$2"; exit 1; }
    label_like "$1" "$2"
}
back_up() {
    clone "$1" "$2.etcdtui-part"
    flush "$2.etcdtui-part"
    # The record of a bootstrap lists its own backups.
    case $2 in *.before) ;; *) mark_made "$2.etcdtui-part" "$2";; esac
    mv -fT -- "$2.etcdtui-part" "$2"
}
stage() {
    local part="$1.etcdtui-part" mode="$3"
    if [ -e "$1" ]; then
        clone "$1" "$part"
        mode=$(stat -c %a -- "$1")
        chmod 600 "$part"
    else
        rm -f -- "$part"
        (umask 077; set -C; : > "$part")
    fi
    cat > "$part" || fail "$1: cannot be written"
    [ -z "$2" ] || [ "$(wc -c < "$part")" -eq "$2" ] || fail "$1: only a part of it arrived"
    [ -z "$4" ] || { chown -h "$4" "$part"; mode=$3; }
    chmod "$mode" "$part"
    flush "$part"
}
in_place() { # a rename would detach hard links, or lose an owner that only root can set
    [ -f "$2" ] && [ -w "$2" ] || return 1
    [ "$(stat -c %h -- "$2")" = 1 ] || return 0
    [ "$(id -u)" != 0 ] && [ "$(stat -c %u:%g -- "$1")" != "$(stat -c %u:%g -- "$2")" ]
}
commit() {
    if in_place "$1" "$2"; then
        [ "$(id -u)" != 0 ] || { own_like "$1" "$2"; chmod "$(stat -c %a -- "$1")" "$2"; }
        [ -z "$3" ] || cp -a -- "$2" "$3" 2>/dev/null || :
        cat -- "$1" > "$2"
        flush "$2"
        rm -f -- "$1"
    else
        [ -z "$3" ] || ln -f -- "$2" "$3" 2>/dev/null || : # a hard link needs no disk space
        mv -fT -- "$1" "$2"
    fi
}
