# Starts a temporary etcd for about 30 seconds at most, to see whether it accepts its settings.
# Inputs: $work, a directory to create; $etcd; $config, the text of its file; etcd's flags as the arguments.
#   $serving matches the log of a successful start, and $low_memory is a message.
# Output: "running" or "exit status N", and the start of the logs; or why there was no trial.

: "${work:?}" "${etcd:?}" "${config?}"
g=/sys/fs/cgroup
limit=$(cat $g/memory.max $g/memory/memory.limit_in_bytes 2>/dev/null)
used=$(cat $g/memory.stat $g/memory/memory.stat 2>/dev/null | sed -nE 's/^(anon|total_rss) //p')
if [ "$limit" -lt $((used + 64000000)) ] 2>/dev/null; then echo "$low_memory"; exit; fi
# shellcheck disable=SC2004 # dash evaluates no expression in a variable
free=$(stat -f -c '%a * %S' /tmp) && [ $(($free)) -lt 200000000 ] && echo '/tmp is nearly full' && exit
mkdir -m 700 "$work" || exit
trap 'kill -9 $pid 2>/dev/null; wait; rm -rf "$work"' EXIT
trap exit HUP INT TERM PIPE
ln -s "$(command -v "$etcd")" "$work/trial" && printf %s "$config" >"$work/config" || exit
"$work/trial" "$@" >"$work/out.log" 2>&1 </dev/null &
pid=$! n=0
while kill -0 $pid 2>/dev/null && [ $((n += 1)) -lt 300 ]; do
    ! grep -sqE "$serving|request is too large" "$work"/*.log || n=300
    sleep 0.1
done
if kill -0 $pid 2>/dev/null; then echo running; else wait $pid; echo "exit status $?"; pid=; fi
for log in "$work"/*.log; do head -n 400 "$log"; done
