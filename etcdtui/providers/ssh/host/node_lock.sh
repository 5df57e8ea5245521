# Looks at a node's lock, or takes it and holds it until stdin ends.
# Inputs: the mode, the holder, the name of the lock, and the seconds of silence after which it may be broken.
#   The mode "look" takes nothing, and "force" ends a silent holder. Each line on stdin renews the lock.
# Output: "free", "ours" or "held"; or "renewed" or "taken", and a line with the other holder.

mode=$1 holder=$2 name=$3 silence_limit=$4
if [ "$(id -u)" = 0 ]; then dir=/run/etcdtui; else dir=${HOME:?}/.local/state/etcdtui; fi
lock=$dir/$name.lock
[ "$mode" != look ] || [ -e "$lock" ] || { echo free; exit; }
command -v flock > /dev/null || { echo "there is no flock" >&2; exit 1; }
umask 077
mkdir -p "$dir" && exec 9>> "$lock" || exit 1
# This plan may already hold the lock, if the profile lists the host under two names.
for _ in 1 2 3 4 5; do
    flock -n 9 && break
    [ "$(sed -n 2p "$lock")" != "$holder" ] || { echo ours; exit; }
    sleep 0.1
done
if ! flock -n 9; then
    age=$(($(date +%s) - $(stat -c %Y -- "$lock")))
    [ "${age#-}" -ge "$silence_limit" ] || { echo renewed; sed -n 2p "$lock"; exit; }
fi
if [ "$mode" = force ] && ! flock -n 9; then
    pid=$(sed -n 1p "$lock")
    [ "$(readlink "/proc/$pid/fd/9")" != "$lock" ] || kill "$pid"
    n=0; until flock -n 9 || [ $((n += 1)) -gt 50 ]; do sleep 0.1; done # BusyBox has no -w
fi
flock -n 9 || { echo taken; sed -n 2p "$lock"; exit; }
[ "$mode" != look ] || { echo free; exit; }
printf '%s\n%s\n' "$$" "$holder" > "$lock"
echo held
# Each line from the console updates the file's modification time.
while read -r _; do printf '%s\n' "$$" 2> /dev/null 1<> "$lock"; done
