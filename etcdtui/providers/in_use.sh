# Functions that find out whether a process uses a path. A process in a container has other paths for the same
# files, so files are compared by their inodes.
# Inputs: scan_processes PATH..., and then use_of PATH for one of them. Set $is_hidden if etcd cannot be seen.
# Output: use_of prints why the path is or may be in use, or nothing.

walk() { # FORMAT PATH: prints stat's line for a path and all below it, and fails if one is unreadable
    stat -c "$1" -- "$2" || return 1
    [ -d "$2" ] && [ ! -L "$2" ] || return 0
    [ -r "$2" ] && [ -x "$2" ] || return 1
    for below in "$2"/* "$2"/.[!.]* "$2"/..?*; do
        [ -e "$below" ] || [ -L "$below" ] || continue
        walk "$1" "$below" || return 1
    done
}
handles() { # prints a line for each open file, binary, working directory and mapping
    stat -L -c '%d: %i %n' /proc/[0-9]*/cwd /proc/[0-9]*/exe /proc/[0-9]*/fd/*
    if [ $? -gt 1 ]; then # too many arguments
        for process in /proc/[0-9]*; do
            stat -L -c '%d: %i %n' "$process/cwd" "$process/exe" "$process"/fd/*
            [ $? -le 1 ] || echo unread
        done
    fi
    grep -H ' /' /proc/[0-9]*/maps
}
scan_processes() {
    held='' etcds='' is_scanned=''
    [ -e /proc/self/cwd ] || return 0
    inodes=$(set +e; echo unread; for scanned; do walk ' %i ' "$scanned" 2>/dev/null; done) || :
    held=$(set +e; handles 2>/dev/null | grep -F -e "$inodes") || [ $? = 1 ] || return 0
    etcds=$(grep -lx etcd /proc/[0-9]*/comm 2>/dev/null) || :
    is_scanned=1
}
name_process() { # FILE: prints the process of a file in /proc
    set -- "${1#/proc/}"
    { read -r program <"/proc/${1%%/*}/comm"; } 2>/dev/null || program='?'
    echo "process ${1%%/*} ($program) uses it"
}
has_moved_on() { # PATH DATABASE: whether etcd has written to the data directory of a leftover since
    directory=${1%[./]shelf-*}; directory=${directory%[./]aside-*}; directory=${directory%[./]etcdtui-part}
    # shellcheck disable=SC3013
    [ "$directory/member/snap/db" -nt "$2" ]
}
use_of() (
    set +e
    if [ -z "$is_scanned" ]; then
        [ ! -e /proc/self/cwd ] && command -v lsof >/dev/null || { echo "$no_processes"; exit 0; }
        if [ -d "$1" ]; then pids=$(lsof -t +D "$1" 2>/dev/null); else pids=$(lsof -t -- "$1" 2>/dev/null); fi
        [ -z "$pids" ] || echo "process ${pids%%[!0-9]*} uses it"
        exit 0
    fi

    files=$(walk '|%d: %i %n|' "$1" 2>/dev/null) || { echo 'it cannot be read, so it may be in use'; exit 0; }
    printf '%s\n' "$held" | while read -r first second third _ inode mapped; do
        case $first in
        unread) echo "$no_processes"; exit 1;;
        /proc/*) case $files in *": $inode "*"/${mapped##*/}|"*) name_process "$first"; exit 1;; esac;;
        *)
            # Another search has a directory open while it lists it.
            case $third in */fd/*) [ ! -d "$third" ] || continue;; esac
            case $files in *"|$first $second "*) name_process "$third"; exit 1;; esac;;
        esac
    done || exit 0

    # etcd opens its certificates only for a moment, but for each connection.
    for comm in $etcds; do
        # A process that exits loses its arguments before its working directory.
        [ -e "${comm%/*}/cwd" ] && is_readable=1 || is_readable=''
        arguments=$(tr '\000=' '||' 2>/dev/null <"${comm%/*}/cmdline")
        case $arguments in *"|$1|"* | *"|$1/"*) name_process "$comm"; exit 0;; esac
        [ -z "$arguments" ] || [ -n "$is_readable" ] || is_hidden=1
    done

    # The lock on a database also shows an etcd of another account or pod.
    for database in "$1/snap/db" "$1/member/snap/db" "$1"/*/member/snap/db; do
        [ -f "$database" ] || continue
        if command -v flock >/dev/null && [ -r "$database" ]; then
            flock -n -s 9 9<"$database" 2>/dev/null || { echo 'a process has locked its database'; exit 0; }
        elif [ -n "$is_hidden" ] && ! has_moved_on "$1" "$database"; then
            echo 'the files of a running etcd cannot be listed, so it may be in use'
            exit 0
        fi
    done
)
no_processes='the open files of the processes cannot be listed, so it may be in use'
is_hidden=''
