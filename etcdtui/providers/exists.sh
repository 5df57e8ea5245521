# Functions that tell a missing path from one that cannot be read.
# Inputs: is_absent PATH; exists PATH.
# Output: their status. If the answer is unknown, is_absent is false and sets $unread, and exists exits with
#   1.

is_absent() {
    unread=''
    [ ! -e "$1" ] || return 1
    unread=$(LC_ALL=C stat -L -- "$1" 2>&1 >/dev/null) || case $?:${unread##*: } in
        '1:No such file'* | '1:Not a directory'*) unread=''; return 0;;
        *) unread=${unread:-$1 cannot be read};;
    esac
    return 1
}
exists() {
    ! is_absent "$1" || return 1
    [ -z "$unread" ] || { printf '%s\n' "$unread" >&2; exit 1; }
}
