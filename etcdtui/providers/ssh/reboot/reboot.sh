# Reboots the host, unless it has rebooted already, or the command of any plan is still running.
# Inputs: those of boot.sh.
# Output: none.

! has_rebooted || exit 0
for other in "$jobs"/*; do
    if [ -s "$other/pid" ] && grep -qsF -- "$other" "/proc/$(cat "$other/pid")/cmdline"; then
        echo "a command is still running, with its output in $other/log" >&2
        exit 1
    fi
done
trap '' HUP TERM
PATH=$PATH:/usr/sbin:/sbin
[ -d /run/systemd/system ] || exec reboot
# The shutdown may end systemctl's connection before it has its answer.
systemctl reboot || [ "$(systemctl is-system-running 2>/dev/null)" = stopping ]
