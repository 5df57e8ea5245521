# Starts etcd in the background, unless the process in its PID file has the same command.
# Inputs: the log file, and the PID file or nothing. Stdin has a `set` command with the variables as
#   NAME=VALUE, "--" and the command, so that no secret is among the arguments of this script.
# Output: the PID.

log=$1 pidfile=$2; shift 2
eval "$(cat)" # sets the arguments: the variables, "--", and the command
[ $# -gt 0 ] || { echo 'the command did not arrive' >&2; exit 1; }
umask 022 # sudo may have another one, with which the login account could not read the log
while [ "$1" != -- ]; do export "${1?}"; shift; done; shift
# Another console may have just started etcd.
old=$( [ -n "$pidfile" ] && cat "$pidfile" 2>/dev/null )
runs=$( [ -n "$old" ] && tr '\0' '\n' 2>/dev/null < "/proc/$old/cmdline" )
if [ -n "$runs" ] && [ "$runs" = "$(printf '%s\n' "$@")" ]; then echo "$old"; exit 0; fi
# The log may be in the data directory of a new member, which etcd wants to be private.
mkdir -p -m 700 -- "$(dirname -- "$log")" || exit 1
exec 3>> "$log"
# A shell stays as the parent. Below PID 1, etcd 3.3 and 3.4 would log to the journal instead of the file.
(
    trap '' HUP
    nohup "$@" >&3 2>&3 3>&- &
    echo $!
    exec >/dev/null 3>&-
    cd / && wait
) </dev/null 2>/dev/null &
