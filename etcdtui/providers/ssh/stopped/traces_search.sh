# Lists what a stopped etcd may have left on a host. It reads only the beginning of WAL files.
# Inputs: the time limit in seconds for the usual places (0 skips them), then further files and directories.
# Output: lines of "wal UID INODE HEAD DIRECTORY", "db DATA_DIR", "file PATH", "real PATH<tab>REAL_PATH",
#   "unread ERROR" and "incomplete REASON".
limit=$1; shift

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
            printf 'wal %s %s %s\n' "$(stat -c '%u %d:%i' -- "$path")" "${start:--}" "$previous";;
        *) printf 'file %s\n' "$path";;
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
[ "$limit" != 0 ] || exit 0
command -v find >/dev/null || { echo 'incomplete find is not installed'; exit 0; }

deadline=$(($(date +%s) + limit))
search() { # DIRECTORY DEPTH
    [ -d "$1" ] || return 0
    left=$((deadline - $(date +%s)))
    [ "$left" -gt 0 ] || { echo "incomplete the time ran out before $1"; exit 0; }
    within=''
    ! command -v timeout >/dev/null || within="timeout $left"

    # shellcheck disable=SC2086
    LC_ALL=C $within find "$(readlink -f -- "$1")" -xdev -maxdepth "$2" \
        -type d \( -name '.*' -o -name docker -o -name containerd -o -name containers -o -name kubelet \
            -o -name node_modules \) -prune -o \
        -type f \( -path '*/member/snap/db' -o -name '0*-0*.wal' -o -name nohup.out -o -name etcd -o -path '*etcd*' \
            \( -name '*.log' -o -name '*.sh' -o -name '*.yml' -o -name '*.yaml' -o -name '*.conf' -o -name '*.env' \) \) \
        -print 2>&1 | report
    [ "$(date +%s)" -lt "$deadline" ] || { echo "incomplete the time ran out in $1"; exit 0; }
}

search /etc 3
search /var/log 3
# A data directory may be three levels down, and its WAL is three levels below that.
for top in /var/lib /tmp /var/tmp /var/etcd /data /srv /opt /mnt /usr/local /root /home; do search "$top" 6; done
for top in /etcd* /*.etcd /var/lib/etcd*; do search "$top" 6; done
while read -r device point kind _; do
    case $point in / | /boot* | /dev* | /proc/* | /run* | /sys/* | /usr | /var/lib/*/*/*/*) continue;; esac
    case $kind:$device in squashfs:*) ;; zfs:* | tmpfs:* | *:/dev/*) search "$point" 6;; esac
done </proc/mounts
