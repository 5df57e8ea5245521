# Functions that show whether the data of a running etcd outlasts its stop.
# Inputs: open_files PID DIRECTORY; unit_hooks UNIT.
# Output: a line "@ STATUS". Then, for each open file, "same PATH" if it lies in the directory, or else
#   "other PATH". For a unit: its properties, "script PATH" with the lines of each script that it runs before
#   a start or after a stop, and "edited" with the data paths in files that systemd has not loaded.

open_files() {
    local pid="$1" directory="$2" number target name
    [ -d "/proc/$pid" ] || { echo '@ missing'; return; }
    if [ ! -d "/proc/$pid/root/." ] || ! { [ -x "$directory" ] || is_absent "$directory"; }; then
        echo '@ hidden'; return
    fi
    echo '@ ok'
    # shellcheck disable=SC2012
    QUOTING_STYLE=literal ls -ln "/proc/$pid/fd/" 2>/dev/null |
        sed -n 's|^l.* \([0-9][0-9]*\) -> \(/.*\)|\1 \2|p' | while read -r number target; do
            name=${target% (deleted)}
            # shellcheck disable=SC3013
            if [ "/proc/$pid/fd/$number" -ef "$directory/${name##*/}" ]; then printf 'same %s\n' "$target"
            # etcd may have closed the file meanwhile.
            elif [ -f "/proc/$pid/fd/$number" ]; then printf 'other %s\n' "$target"; fi
        done
}
unit_hooks() {
    local shown program
    shown=$(systemctl show -pRuntimeDirectory -pRuntimeDirectoryPreserve -pPrivateTmp -pRequiresMountsFor \
        -pProtectSystem -pProtectHome -pReadOnlyPaths -pInaccessiblePaths -pReadWritePaths -pBindPaths \
        -pStateDirectory -pCacheDirectory \
        -pExecStartPre -pExecStop -pExecStopPost -pNeedDaemonReload -- "$1" 2>/dev/null) ||
        { echo '@ hidden'; return; }
    echo '@ ok'
    printf '%s\n' "$shown" | sed 's/^/property /'
    printf '%s\n' "$shown" | sed -n 's/^Exec[A-Za-z]*={ path=\(.*\) ; argv\[\]=.*/\1/p' |
        while read -r program; do
            [ "$(head -c 2 -- "$program" 2>/dev/null)" = '#!' ] || continue
            printf 'script %s\n' "$program"; head -n 500 -- "$program" | sed 's/^/line /'; echo
        done
    case $shown in *NeedDaemonReload=yes*)
        systemctl cat -- "$1" 2>/dev/null |
            sed -nE '/^[[:space:]]*[#;]/d; s/.*(-data-dir[= ]+|ETCD_DATA_DIR=)"?([^" \\]+).*/edited \2/p';;
    esac
}
