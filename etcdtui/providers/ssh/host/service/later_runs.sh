# Searches the host for data directories whose database is newer than that of a member.
# Inputs: the member's data directory, and one that is printed whatever its age, or nothing.
# Output: lines of "HEAD:DIRECTORY". HEAD is the beginning of its last WAL file in hexadecimal, if it has one.

data=$1 logged=$2
own=$data/member/snap/db
is_other() { [ -f "$1/member/snap/db" ] && [ ! "$1/member/snap/db" -ef "$own" ]; }
show() {
    for wal in "$1"/member/wal/*.wal; do :; done
    # shellcheck disable=SC2046
    [ ! -f "$wal" ] || printf ' %s' $(od -An -v -tx1 -N 128 "$wal" 2>/dev/null)
    printf ':%s\n' "$1"
}
look_at() {
    case $shares in *" $1 "*) return 1;; esac
    is_other "$1" || return 0
    if [ ! -e "$own" ] || [ "$1/member/snap/db" -nt "$own" ]; then show "$1"; fi
}
below() {
    look_at "$1" || return 0
    for child in "$1"/*; do
        look_at "$child" || continue
        for grandchild in "$child"/*; do look_at "$grandchild" || :; done
    done
}

# A network share hangs while its server is down, as after a power cut.
shares=' '
for table in /proc/mounts /etc/fstab; do
    [ -r "$table" ] || continue
    while read -r _ point kind _; do
        case $kind in nfs* | cifs | smb*) case $data in "$point"/*) ;; *) shares="$shares$point ";; esac;; esac
    done <"$table"
done

if [ -n "$logged" ] && is_other "$logged"; then show "$logged"; fi
parent=${data%/*}
[ -z "${parent%/*}" ] || below "${parent%/*}"
for top in /*; do
    case $top in /bin | /boot | /dev | /lib* | /net | /proc | /run | /sbin | /sys | /tmp | /usr) ;; *) below "$top" ;; esac
done
while read -r device point kind _; do
    case $point:$kind:$device in /:* | *:squashfs:*) ;; *:zfs:* | *:/dev/*) below "$point" ;; esac
done </proc/mounts
