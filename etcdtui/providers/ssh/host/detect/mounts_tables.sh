# Lists what is mounted and what should be, and whether a member's data is there.
# Inputs: the path of fstab, etcd's unit or nothing, the WAL directory, the database, then the directories of
#   units.
# Output: lines that start with mounted, fstab, unit, setting, enabled, needs, fenced, data or unread.

fstab=$1 service=$2 wal=$3 database=$4; shift 4
cut -d ' ' -f 1,2,5 /proc/self/mountinfo | sed 's/^/mounted /'
! exists "$fstab" || sed 's/^/fstab /' "$fstab" || exit; echo
for folder; do
    for file in "$folder"/*.mount; do
        [ -e "$file" ] || continue
        printf 'unit %s\n' "$file"; sed 's/^/setting /' "$file" || exit; echo
    done
    for link in "$folder"/*.wants/*.mount "$folder"/*.requires/*.mount; do
        [ ! -L "$link" ] || printf 'enabled %s\n' "${link##*/}"
    done
done
[ -z "$service" ] || systemctl show -p RequiresMountsFor -- "$service" | sed 's/^[^=]*=/needs /'
! is_fenced "${database%/member/snap/db}" || echo 'fenced yes'
find_wal "${database%/member/snap/db}" "$wal"
set -- "$wal"/*.wal
if state=$(exec 2>&1; listable "$wal"; exists "$1" && exists "$database" && echo present || echo absent)
then printf 'data %s\n' "$state"
else printf 'unread %s\n' "${state%%[[:cntrl:]]*}"; fi
