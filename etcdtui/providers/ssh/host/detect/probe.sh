# Reports etcd's processes, its service and its data directory on a host. An empty input is not probed.
# Inputs:
#   unit, unit_properties       the systemd unit, and the options for `systemctl show`
#   manifest, stopped_manifest  the manifest of a static pod, and its place while the pod is stopped
#   pidfile, data, wal          the PID file, the data directory and a separate WAL directory
#   full                        1 if survey.sh follows, otherwise 0
# Output: lines for `parse_probe`. For survey.sh, it sets $processes and $shown, and defines `line`.

: "${unit?}" "${unit_properties?}" "${manifest?}" "${stopped_manifest?}"
: "${pidfile?}" "${data?}" "${wal?}" "${full?}"
# Omit values with control characters, because a line break in a path could forge further output.
line() { case $2 in *[[:cntrl:]]*) echo "$1";; *) printf '%s %s\n' "$1" "$2";; esac; }
about='' commands='' processes='' shown=''
[ -r /proc/1/comm ] || echo hidepid
# grep also fails if a process exits, so only the match in its last input shows that it has worked.
# shellcheck disable=SC2013
for p in $(echo etcd | grep -lxE 'etcd|k3s-server' /proc/[0-9]*/comm - 2>/dev/null); do
    case $p in /proc/*) ;; *) echo searched; break;; esac
    p=${p#/proc/} p=${p%/comm}
    [ -e "/proc/$p/cmdline" ] || continue
    processes="$processes $p" commands="$commands /proc/$p/cmdline"
    about="$about /proc/$p/status /proc/$p/cgroup"
    printf 'proc %s\n' "$p"
done
# shellcheck disable=SC2086
if [ -n "$about" ]; then
    # The state comes last. A process that exits meanwhile, such as `etcd --version`, loses its arguments.
    arguments $commands
    grep -aE '^(Name|State|Uid|Gid|Groups|PPid):|^[0-9]+:[[:print:]]*$' $about /proc/1/cgroup 2>/dev/null
fi
if [ -n "$unit" ]; then
    # shellcheck disable=SC2086
    shown=$(systemctl show $unit_properties -- "$unit" 2>/dev/null)
    set -f; IFS='
'
    for property in $shown; do printf 'unit %s\n' "$property"; done
    set +f; unset IFS
fi
if [ -n "$manifest" ]; then
    if [ -e "$manifest" ]; then echo 'manifest present'
    elif [ -e "$stopped_manifest" ]; then echo 'manifest aside'
    elif is_absent "$manifest"; then echo 'manifest absent'
    else echo 'manifest hidden'; fi
fi
if [ -r "$pidfile" ]; then read -r first < "$pidfile"; printf 'pidfile %s\n' "$first"
elif [ -n "$pidfile" ] && ! is_absent "$pidfile"; then echo 'pidfile hidden'; fi
if [ -n "$data" ]; then
    if [ -d "$data" ]; then echo 'data present'
        [ "$full" = 0 ] || stat -c 'owner %u' -- "$data" 2>/dev/null
    elif is_absent "$data/"; then echo 'data absent'
    else echo 'data hidden'; fi
    for place in "$data" "$wal"; do
        [ -n "$place" ] || continue
        # If the directory is not accessible, measure its parent instead, unless it is a mount point.
        until stat -f -c 'space %a %b %S' -- "$place" 2>/dev/null; do
            [ "$place" != / ] && ! grep -qF " $place " /proc/mounts || break
            place=$(dirname "$place") || break
        done
    done
fi
:
