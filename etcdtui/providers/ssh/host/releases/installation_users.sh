# Lists the processes and units that use an etcd binary.
# Inputs: the binary, its version, then the units to check.
# Output: lines "PID VERSION UNIT". A unit that names the binary has a line with PID 0 and no version.

program=$1 real=$(readlink -f -- "$1") current=$2; shift 2
for process in $(grep -lsxF -e etcd -e "${program##*/}" /proc/[0-9]*/comm); do
    process=${process%/comm} runs=$current
    [ "$process/root" -ef / ] || continue
    if [ ! "$process/exe" -ef "$real" ]; then
        [ "$(readlink "$process/exe")" = "$real (deleted)" ] ||
            [ "$(tr '\0' '\n' < "$process/cmdline" | head -n 1)" = "$program" ] || continue
        # Any account may have started this file, so it is run as nobody.
        runs=$(trusted() { false; }; version /proc/self/fd/9 9< "$process/exe")
    fi
    unit=$(sed -n 's|.*/\([^/]*\.service\)$|\1|p' "$process/cgroup" | head -n 1)
    echo "${process#/proc/} $runs $unit"
done
for unit; do
    case $(systemctl show -p ExecStart -- "$unit") in *"$program "*) echo "0  $unit";; esac
done
