# Checks that etcd can be started by hand, and starts it unless it only checks.
# Inputs:
#   uid, gids     the account to which root switches, and its known groups; empty to stay in this account
#   folder        the working directory, or nothing
#   log           the file for etcd's output
#   spare_log     the file to use if the account cannot write `log`, or nothing
#   is_log_given  1 if the profile names `log`, whose directory is then not created
#   pidfile       the PID file, or nothing
#   Then the command of process_launch.sh, which reads stdin. Without it, nothing is changed.
# Output: the PID.

: "${uid?}" "${gids?}" "${folder?}" "${log?}" "${spare_log?}" "${is_log_given?}" "${pidfile?}"
fail() { echo "$1" >&2; exit 1; }
require_directory() { ! is_absent "$1" || fail "its start needs the missing directory $1"; }
can_write() { # FILE: also if directories are missing. A terminal or a pipe is no file.
    local place="$1"
    if [ -e "$place" ]; then { [ -f "$place" ] || [ "$place" = /dev/null ]; } && $as test -w "$place"; return; fi
    until [ -e "$place" ] || [ "$place" = . ]; do place=$(dirname -- "$place") || return 1; done
    [ -d "$place" ] && $as test -w "$place" && $as test -x "$place"
}

as='' account_home='' account="UID ${uid:-$me}"
[ -z "$uid" ] || switch_to "$uid" "$gids"

if [ -n "$folder" ]; then
    require_directory "$folder"
    # etcd may have inherited a directory that its account cannot enter, such as /root. Root follows no link
    # for it, because that account may have made the link.
    [ "$(readlink -f -- "$folder")" = "$folder" ] || $as test -x "$folder" || fail "$account cannot enter $folder"
    cd -P -- "$folder" || exit 1
    [ "$PWD" = "$folder" ] || $as test "$folder" -ef "$PWD" || fail "$account cannot enter $folder"
fi

[ -z "$is_log_given" ] || require_directory "$(dirname -- "$log")"
if ! can_write "$log"; then
    [ -n "$spare_log" ] && can_write "$spare_log" ||
        fail "$account cannot write its log $log${spare_log:+ or $spare_log}"
    log=$spare_log
fi

pid_writer=$as
if [ -n "$pidfile" ]; then
    require_directory "$(dirname -- "$pidfile")"
    if ! can_write "$pidfile"; then
        # Root writes it only where no other account can put a link.
        [ -n "$as" ] && [ ! -L "$pidfile" ] && ours "$(dirname -- "$pidfile")" && [ ! -k "$(dirname -- "$pidfile")" ] ||
            fail "$account cannot write its PID file $pidfile"
        pid_writer=''
    fi
fi
[ $# != 0 ] || exit 0

# shellcheck disable=SC2086
pid=$($as ${as:+"PATH=$PATH" "HOME=$account_home"} "$@" "$log" "$pidfile") || exit 1
[ -z "$pidfile" ] || echo "$pid" | $pid_writer tee -- "$pidfile" >/dev/null || exit 1
echo "$pid"
