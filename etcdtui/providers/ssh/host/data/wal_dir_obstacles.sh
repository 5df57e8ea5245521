# Finds what would keep a new member from creating its WAL directory, or be deleted by that.
# Inputs: the WAL directory, and the user of etcd or nothing.
# Output: lines "link", "mount", "wal", "other FILE" and "closed PARENT".

wal=$1 user=$2
[ ! -L "$wal" ] || echo link
if exists "$wal"; then
    point=$(readlink -f -- "$wal" | sed 's/\\/\\134/g; s/ /\\040/g')
    ! cut -d ' ' -f 5 /proc/self/mountinfo | grep -qxF -e "$point" || echo mount
    listable "$wal"
    for file in "$wal"/* "$wal"/.[!.]*; do
        exists "$file" || continue
        case $file in
        *.wal) echo wal;;
        *.wal.broken | */[01].tmp | */etcdtui-part) ;;
        *) printf 'other %s\n' "$file";;
        esac
    done
fi

# A parent that is missing is created for etcd's account.
parent=$(dirname -- "$wal")
exists "$parent" || exit 0
as=''
if [ -n "$user" ] && [ "$(id -u)" = 0 ]; then
    # An account that is yet to be created owns nothing, like nobody.
    case $user in *[!0-9]*) uid=$(id -u -- "$user" 2>/dev/null) || uid=65534;; *) uid=$user;; esac
    gid=$(id -g -- "$user" 2>/dev/null) || gid=$uid
    # `become` drops the further groups, one of which may give the permission.
    for group in $(id -G -- "$user" 2>/dev/null); do
        [ "$group" != "$(stat -L -c %g -- "$parent")" ] || gid=$group
    done
    become "$uid" "$gid" 2>/dev/null || exit 0
fi
$as sh -c '[ -w "$1" ]' sh "$parent" || printf 'closed %s\n' "$parent"
