# Lists what a stopped etcd may have left on a host. It reads only the beginning of WAL files.
# Inputs: the reach ("named", "usual" or "deep"), its time limit in seconds, then the named files and directories.
# Output: lines of "wal UID INODE MTIME HEAD DIRECTORY", "db DATA_DIR", "file MTIME PATH",
#   "real PATH<tab>REAL_PATH", "unread ERROR" and "incomplete REASON".

reach=$1 limit=$2; shift 2

report() {
    previous=''
    while IFS= read -r path; do
        case $path in
        *[[:cntrl:]]*) continue;;
        /*) [ -f "$path" ] || continue;;
        *) printf 'unread %s\n' "$path"; continue;;
        esac

        case $path in
        */member/snap/db) printf 'db %s\n' "${path%/member/snap/db}";;
        *.wal)
            [ "${path%/*}" != "$previous" ] || continue
            previous=${path%/*}
            start=$(head -c 128 -- "$path" 2>/dev/null | base64 | tr -d '\n')
            for last in "$previous"/*.wal; do :; done
            printf 'wal %s %s %s\n' "$(stat -c '%u %d:%i %Y' -- "$last")" "${start:--}" "$previous";;
        *) printf 'file %s %s\n' "$(stat -L -c %Y -- "$path")" "$path";;
        esac
    done
}

for named; do
    real=$(readlink -f -- "$named") || continue
    printf 'real %s\t%s\n' "$named" "$real"
    [ ! -d "$real" ] || [ -x "$real" ] || printf 'unread %s: Permission denied\n' "$real"
    for dir in "$real" "$real"/*/; do
        dir=${dir%/}
        printf '%s\n' "$dir"/member/snap/db "$dir"/member/wal/*.wal "$dir"/*.wal
    done | report
    printf '%s\n' "$named" "$real"/etcd "$real"/*.log "$real"/*.out "$real"/*.sh "$real"/*.yml "$real"/*.yaml \
        "$real"/*.conf "$real"/*.env | report
done
[ "$reach" != named ] || exit 0
command -v find >/dev/null || { echo 'incomplete find is not installed'; exit 0; }

deadline=$(($(date +%s) + limit))
search() { # DIRECTORY DEPTH
    top=$1 depth=$2
    [ -d "$top" ] || return 0
    left=$((deadline - $(date +%s)))
    [ "$left" -gt 0 ] || { echo "incomplete the time ran out before $top"; exit 0; }
    within=''
    ! command -v timeout >/dev/null || within="timeout $left"

    if [ "$reach" = deep ]; then
        depth=24 hidden=.cache
        set --
    else
        hidden='.*'
        set -- -o -name nohup.out -o -name etcd -o -path '*etcd*' \
            \( -name '*.log' -o -name '*.sh' -o -name '*.yml' -o -name '*.yaml' -o -name '*.conf' -o -name '*.env' \)
    fi
    # shellcheck disable=SC2086
    LC_ALL=C $within find "$(readlink -f -- "$top")" -xdev -maxdepth "$depth" \
        -type d \( -name "$hidden" -o -name .git -o -name .snapshots -o -name docker -o -name containerd \
            -o -name containers -o -name kubelet -o -name node_modules -o -path /usr/lib -o -path /usr/share \) -prune -o \
        -type f \( -path '*/member/snap/db' -o -name '0*-0*.wal' "$@" \) -print 2>&1 | report
    [ "$(date +%s)" -lt "$deadline" ] || { echo "incomplete the time ran out in $top"; exit 0; }
}

if [ "$reach" = deep ]; then
    search / 0
else
    search /etc 3
    search /var/log 3
    # A data directory may be three levels down, and its WAL is three levels below that.
    for place in /var/lib /tmp /var/tmp /var/etcd /data /srv /opt /mnt /usr/local /root /home /etcd* /*.etcd /var/lib/etcd*; do
        search "$place" 6
    done
fi
while read -r device point kind _; do
    case $point in / | /boot* | /dev* | /proc/* | /run* | /sys/* | /usr | /var/lib/*/*/*/*) continue;; esac
    case $kind:$device in squashfs:*) ;; zfs:* | tmpfs:* | *:/dev/*) search "$point" 6;; esac
done </proc/mounts
