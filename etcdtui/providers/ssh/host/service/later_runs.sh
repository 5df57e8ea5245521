# Prints the directories whose database is newer than the one in "$1". "$2" is printed whatever its age.
own=$1/member/snap/db
is_other() { [ -f "$1/member/snap/db" ] && [ ! "$1/member/snap/db" -ef "$own" ]; }
below() {
    for dir in "$1" "$1"/* "$1"/*/*; do
        is_other "$dir" || continue
        if [ ! -e "$own" ] || [ "$dir/member/snap/db" -nt "$own" ]; then printf '%s\n' "$dir"; fi
    done
}

if [ -n "$2" ] && is_other "$2"; then printf '%s\n' "$2"; fi
parent=${1%/*}
[ -z "${parent%/*}" ] || below "${parent%/*}"
for top in /*; do
    case $top in /bin | /boot | /dev | /lib* | /net | /proc | /run | /sbin | /sys | /tmp | /usr) ;; *) below "$top" ;; esac
done
while read -r device point kind _; do
    case $point:$kind:$device in /:* | *:squashfs:*) ;; *:zfs:* | *:/dev/*) below "$point" ;; esac
done </proc/mounts
