# Prints a text that stays the same while the facts of a survey hold. A serving etcd does not change it.
# Inputs: etcd's PID, which is empty if it is stopped; its unit or nothing; its data and WAL directories;
#   its saved command, relative to the home of the login account; then the files that its start depends on.
# Output: only for comparison. It includes the errors for missing files.

pid=$1 unit=$2 data=$3 wal=$4 saved=$5; shift 5
exec 2>&1
start_time() { echo "started ${20}"; }

read -r boot < /proc/sys/kernel/random/boot_id && echo "$boot" || exit 1
if [ -z "$pid" ]; then
    # Only a tilde finds the home of any account without getent.
    home=${HOME-}
    case ${SUDO_USER-} in '' | *[!A-Za-z0-9._@-]*) ;; *) eval "home=~$SUDO_USER";; esac
    set -- "$@" "$home/$saved" "$data/member/snap/db" "$wal"/*.wal
    for last; do :; done
    # The beginning of a WAL file has the IDs of its cluster and member. Only its checksum is printed, because
    # etcd's account can make it a link to any file, and every account can read a stamp in a step's arguments.
    od -An -v -tx1 -N 128 "$last" | cksum
elif read -r status 2>/dev/null < "/proc/$pid/stat"; then
    # shellcheck disable=SC2086
    start_time ${status##*) }
fi
[ -z "$unit" ] || systemctl show -pLoadState -pUnitFileState -pMainPID -pNeedDaemonReload -pFragmentPath \
    -pDropInPaths -pEnvironmentFiles -- "$unit" || exit 1
stat -L -c '%n %d %i %a %u' -- "$data" "$data/member/snap" "$wal" || [ $? = 1 ] || exit 1
stat -L -c '%n %d %i %s %y %z' -- "$@" || [ $? = 1 ]
