# Starts etcd in the background, unless the process in its PID file has the same command.
# Inputs: the log file, the PID file and the working directory; each may be empty. Stdin has a `set` command
#   with the variables as NAME=VALUE, "--" and the command, so that no secret is among the arguments of this
#   script.
# Output: the PID.

log=$1 pidfile=$2 folder=$3; shift 3
eval "$(cat)" # sets the arguments: the variables, "--", and the command
[ $# -gt 0 ] || { echo 'the command did not arrive' >&2; exit 1; }
umask 022 # sudo may have another one, with which the login account could not read the PID file
[ -z "$folder" ] || cd -- "$folder" || exit 1
while [ "$1" != -- ]; do export "${1?}"; shift; done; shift
# Another console may have just started etcd. Do not overwrite its PID file.
old=$( [ -n "$pidfile" ] && cat "$pidfile" 2>/dev/null )
runs=$( [ -n "$old" ] && tr '\0' '\n' 2>/dev/null < "/proc/$old/cmdline" )
if [ -n "$runs" ] && [ "$runs" = "$(printf '%s\n' "$@")" ]; then echo "$old"; exit 0; fi
nohup "$@" >> "${log:-/dev/null}" 2>&1 < /dev/null &
pid=$!
if [ -n "$pidfile" ]; then echo $pid > "$pidfile"; fi
echo $pid
