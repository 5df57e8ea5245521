# Functions that replace a file and keep its attributes. They need `set -e`, and `WRITER` describes each.
# Inputs: real PATH; back_up FILE BACKUP; stage FILE BYTES MODE [OWNER], with the content on stdin; commit
#   SOURCE FILE [OLD].
# Output: real prints a path. An error ends the script.

fail() { echo "$*" >&2; exit 1; }
flush() { sync "$1" 2>/dev/null || sync; }
real() {
    if [ ! -e "$1" ] && [ ! -L "$1" ]; then printf '%s\n' "$1"
    else readlink -f -- "$1" || fail "$1: the symlink cannot be resolved"; fi
}
clone() {
    local file="$1" copy="$2"
    [ -f "$file" ] || fail "$file: not a regular file"
    rm -f -- "$copy"
    cp -a -- "$file" "$copy" || { rm -f -- "$copy"; exit 1; }
    label_like "$file" "$copy"
}
back_up() {
    local file="$1" backup="$2"
    clone "$file" "$backup.etcdtui-part"
    flush "$backup.etcdtui-part"
    # The record of a bootstrap lists its own backups.
    case $backup in *.before) ;; *) mark_made "$backup.etcdtui-part" "$backup";; esac
    mv -fT -- "$backup.etcdtui-part" "$backup"
}
stage() {
    local file="$1" size="$2" new_mode="$3" owner="$4"
    local part="$file.etcdtui-part" mode="$new_mode"
    if [ -e "$file" ]; then
        clone "$file" "$part"
        mode=$(stat -c %a -- "$file")
        chmod 600 "$part"
    else
        rm -f -- "$part"
        (umask 077; set -C; : > "$part")
    fi
    cat > "$part" || fail "$file: cannot be written"
    [ -z "$size" ] || [ "$(wc -c < "$part")" -eq "$size" ] || fail "$file: only a part of it arrived"
    [ -z "$owner" ] || { chown -h "$owner" "$part"; mode=$new_mode; }
    chmod "$mode" "$part"
    flush "$part"
}
in_place() { # SOURCE FILE: a rename would detach hard links, or lose an owner that only root can set
    [ -f "$2" ] && [ -w "$2" ] || return 1
    [ "$(stat -c %h -- "$2")" = 1 ] || return 0
    [ "$(id -u)" != 0 ] && [ "$(stat -c %u:%g -- "$1")" != "$(stat -c %u:%g -- "$2")" ]
}
commit() {
    local new="$1" file="$2" old="$3"
    if in_place "$new" "$file"; then
        [ "$(id -u)" != 0 ] || { own_like "$new" "$file"; chmod "$(stat -c %a -- "$new")" "$file"; }
        [ -z "$old" ] || cp -a -- "$file" "$old" 2>/dev/null || :
        cat -- "$new" > "$file"
        flush "$file"
        rm -f -- "$new"
    else
        [ -z "$old" ] || ln -f -- "$file" "$old" 2>/dev/null || : # a hard link needs no disk space
        mv -fT -- "$new" "$file"
    fi
}
