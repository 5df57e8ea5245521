# A function that creates etcd's system account and its groups, if they are missing.
# Inputs: account USER GROUP SHELL HOME. GROUP and HOME may be empty.
# Output: "made account USER", or nothing.

account() (
    user=$1 group=$2 shell=$3 home=$4
    PATH=$PATH:/usr/sbin:/sbin
    add_group() {
        if getent group "$1" >/dev/null; then :
        elif command -v groupadd >/dev/null; then groupadd -r "$1"
        else addgroup -S "$1"; fi
    }
    if ! id "$user" >/dev/null 2>&1; then
        add_group "$user"
        if command -v useradd >/dev/null; then
            useradd -r -M -g "$user" -s "$shell" ${home:+-d "$home"} "$user"
        else adduser -S -D -H -G "$user" -s "$shell" ${home:+-h "$home"} "$user"; fi
        echo "made account $user"
    fi
    [ -z "$group" ] || add_group "$group"
)
