# Functions that describe what surrounds etcd: its variables, limits, cgroups, file systems and host.
# Inputs: of_process PID; of_use PID; of_directory MOUNTINFO ROOT PATH; of_host UNIT; of_listeners;
#   of_source FILE.
# Output: lines for `parse_surroundings`. Only the variables of Go and of proxies have a value.

of_process() { # PID
    tr '\0\n' '\n ' < "/proc/$1/environ" | awk -F = '{
        name = $1; value = substr($0, length(name) + 2); kind = tolower(name)
        if (kind ~ /^https?_proxy$/) {
            sub(/.*@/, "", value); sub(/.*:\/\//, "", value); sub(/[\/?# ].*/, "", value)
        } else if (kind != "no_proxy" && name !~ /^GO(MAXPROCS|MEMLIMIT|GC|DEBUG)$/) value = ""
        if (NF > 1 && name ~ /^[A-Za-z0-9_]+$/) print "variable " name "=" value
    }'
    cat "/proc/$1/limits"; sed 's/^/group /' "/proc/$1/cgroup"
    while IFS=: read -r _ kinds group; do
        case $kinds in '' | memory | pids | cpu | cpu,* | *,cpu | freezer | blkio) ;; *) continue;; esac
        top=/sys/fs/cgroup${kinds:+/$kinds}
        [ -n "$kinds" ] || [ ! -d "$top/unified" ] || top=$top/unified
        set -- ; group=${group%/}
        while :; do
            for file in memory.max memory.high memory.limit_in_bytes memory.stat pids.max pids.current \
                memory.events memory.oom_control \
                cpu.max cpu.cfs_quota_us cpu.cfs_period_us cpu.stat cgroup.freeze freezer.state io.max \
                blkio.throttle.write_bps_device blkio.throttle.write_iops_device; do
                [ ! -r "$top$group/$file" ] || set -- "$@" "$top$group/$file"
            done
            case $group in */*) group=${group%/*};; *) break;; esac
        done
        [ $# = 0 ] || grep -HE '^([^ ]*$|[0-9]|(anon|total_rss|nr_periods|nr_throttled|oom_kill) )' "$@"
    done < "/proc/$1/cgroup" | sed 's/^/cgroup /'
}
of_use() { # PID
    grep -E '^Vm(Size|Data|RSS):' "/proc/$1/status"
    echo "open $(ls "/proc/$1/fd" | wc -l)"
    # The kernel counts all threads of the account against this limit, and exempts root.
    uid=$(awk '/^Uid:/ { print $2 }' "/proc/$1/status")
    [ "$uid" = 0 ] || ! grep -qE '^Max processes +[0-9]{1,4} ' "/proc/$1/limits" ||
        cat /proc/[0-9]*/status | awk -v uid="$uid" '/^Uid:/ { own = $2 == uid }
            own && /^Threads:/ { sum += $2 } END { print "threads", sum + 0 }'
}
of_directory() { # MOUNTINFO ROOT PATH [PREFIX OF A RELATIVE PATH]
    local mountinfo="$1" root="$2" path="$3"
    place=${4-}$path
    while [ -n "$place" ] && [ ! -d "$root$place" ]; do
        # stat tells a missing target from one that this account may not see.
        if [ -z "$root" ] && [ -L "$place" ] &&
            LC_ALL=C stat -L -- "$place" 2>&1 | grep -q 'No such file'; then
            printf 'dangling %s\t%s -> %s\n' "$path" "$place" "$(readlink "$place")"
        fi
        place=${place%/*}
    done
    real=$place; [ -n "$root" ] || real=$(cd -P -- "$place/" && pwd -P) || return
    numbers=$(stat -f -c '%a %b %S %d %c' -- "$root$place/") || return
    real=$real/ awk '{ at = $5 == "/" ? "" : $5; gsub(/\\040/, " ", at) }
        index(ENVIRON["real"], at "/") == 1 && length(at) >= best {
            best = length(at); found = $5 " " $6 "," $NF ",type=" $(NF - 2) }
        END { if (found) printf "filesystem %s ", found }' "$mountinfo"
    printf '%s %s\n' "$numbers" "$path"
}
of_host() { # UNIT
    (cd /proc/sys && grep -H '' fs/file-nr net/netfilter/nf_conntrack_count net/netfilter/nf_conntrack_max)
    sed 's/^/uptime /' /proc/uptime
    echo "namespace $(readlink /proc/self/ns/pid)"
    ip -o link | sed -n 's/^[0-9]*: \([^:@]*\).*[<,]UP[,>].* mtu \([0-9]*\) .*/mtu \1 \2/p'
    dmesg | grep -E -e 'oom-kill:|Killed process|memory: usage|I/O error|-fs error|XFS.*[Ss]hut' \
        -e '[Rr]emounting.* read-only|(DENIED|denied).*comm="etcd"' | tail -n 60 | sed 's/^/kernel /'
    [ -z "$1" ] || systemctl show -p LimitNOFILE -p LimitFSIZE -p LimitNPROC -p LimitAS -p LimitDATA \
        -p TasksMax -p MemoryMax -p MemoryLimit -p Result -- "$1" | sed 's/^/unit /'
}
of_listeners() { ss -ltnp | grep 'users:' | head -n 200 | sed 's/^/listener /'; }
of_source() { # FILE: prints only names
    grep -v '^[[:space:]]*[#;]' "$1" | grep -oE -e '[A-Za-z]+_(PROXY|proxy)|GO[A-Z]+=|ETCD_[A-Z_]+=' \
        -e '(Limit[A-Z]+|TasksMax|Memory(Max|High|Limit)|CPUQuota|IOWrite[A-Za-z]*Max)=' \
        -e '(ProtectSystem|ProtectHome|ReadOnly[A-Za-z]*|DynamicUser)=' | while read -r name; do
        printf 'defines %s %s\n' "${name%=}" "$1"
    done
}
