# Waits until a process has exited, or until a new process named etcd runs. A timeout is no error.
# Inputs: the timeout in hundredths of a second; then "exit" and a PID, or "start" and the PIDs that are not new.
# Output: none.

timeout=$1 event=$2; shift 2
pids=$*
is_alive() {
    read -r status 2>/dev/null < "/proc/$1/stat" || return 1
    case ${status##*) } in Z* | X*) return 1;; esac
}
has_happened() {
    if [ "$event" = exit ]; then ! is_alive "$pids"; return; fi
    # shellcheck disable=SC2013
    for pid in $(grep -lx etcd /proc/[0-9]*/comm 2>/dev/null); do
        pid=${pid#/proc/} pid=${pid%/comm}
        case " $pids " in *" $pid "*) ;; *) ! is_alive "$pid" || return 0;; esac
    done
    return 1
}
read_clock() { read -r now _ < /proc/uptime && now=$((${now%.*} * 100 + 1${now#*.})); }

read_clock || exit 0
deadline=$((now + timeout))
until has_happened || ! read_clock || [ "$now" -ge "$deadline" ]; do sleep 0.02; done
:
