# Finds the way from root to the account of a process. It needs no sudo, and no entry in /etc/passwd.
# Inputs: switch_to UID GROUPS, with the group IDs that the process had, separated by commas. The primary
#   group is first. They may be unknown.
# Output: sets $as to a command prefix, or exits the script with the reason.

has_groups() { # UID GID...: whether $as leads to that account, in all of these groups
    local held group
    [ "$($as id -u 2>/dev/null)" = "$1" ] || return 1
    held=" $($as id -G 2>/dev/null) "; shift
    for group; do
        case $held in *" $group "*) ;; *) return 1;; esac
    done
}
switch_to() {
    local entry name home listed='' needed all
    entry=$(getent passwd "$1" 2>/dev/null || grep -m 1 "^[^:]*:[^:]*:$1:" /etc/passwd)
    name=${entry%%:*} home=${entry%:*}; home=${home##*:}
    [ -z "$name" ] || listed=$(id -G -- "$name" | tr ' ' ,)
    # An account without any known group gets that of nobody, and never keeps root's.
    needed=${2:-${listed:-65534}}
    all=$needed${listed:+,$listed}

    # shellcheck disable=SC2046
    set -- "$1" $(echo "$needed" | tr , ' ')
    become "$1" "$2" "$all" 2>/dev/null
    # With BusyBox, only su sets supplementary groups.
    has_groups "$@" || [ -z "$name" ] || as="su -s $(command -v env) -- $name"
    if ! has_groups "$@"; then
        echo "no tool there runs a command as UID $1 in the groups $needed: install setpriv of util-linux" >&2
        exit 1
    fi
    as="$as env -i"
    account_home=${home:-/}
}
