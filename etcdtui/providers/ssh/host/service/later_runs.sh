# Searches the host for data directories whose database is newer than that of a member.
# Inputs: the member's data directory, and one that is printed whatever its age, or nothing.
# Output: a directory on each line.

data=$1 logged=$2
own=$data/member/snap/db
is_other() { [ -f "$1/member/snap/db" ] && [ ! "$1/member/snap/db" -ef "$own" ]; }
below() {
    for dir in "$1" "$1"/* "$1"/*/*; do
        is_other "$dir" || continue
        if [ ! -e "$own" ] || [ "$dir/member/snap/db" -nt "$own" ]; then printf '%s\n' "$dir"; fi
    done
}

if [ -n "$logged" ] && is_other "$logged"; then printf '%s\n' "$logged"; fi
parent=${data%/*}
[ -z "${parent%/*}" ] || below "${parent%/*}"
for top in /*; do
    case $top in /bin | /boot | /dev | /lib* | /net | /proc | /run | /sbin | /sys | /tmp | /usr) ;; *) below "$top" ;; esac
done
while read -r device point kind _; do
    case $point:$kind:$device in /:* | *:squashfs:*) ;; *:zfs:* | *:/dev/*) below "$point" ;; esac
done </proc/mounts
