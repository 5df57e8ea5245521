# A function that finds the package to which a file belongs.
# Inputs: package_of PATH.
# Output: "INSTALL_TOOL PACKAGE", or nothing.

package_of() {
    local path name
    path=$(readlink -f -- "${1%/*}/")/${1##*/}
    # With a merged /usr, the package may list /bin/etcd for /usr/bin/etcd, or the reverse.
    set -- "$1" "$path"
    [ ! "$(dirname "${path#/usr}")" -ef "${path%/*}" ] || set -- "$@" "${path#/usr}"
    name=$(dpkg-query -S "$@" 2>/dev/null | sed -n 's/^\([^ :,]*\)[:,].*/\1/p' | head -n 1)
    [ -z "$name" ] || { echo "apt-get $name"; return; }
    for path; do
        if name=$(rpm -qf --qf '%{NAME}\n' "$path" 2>/dev/null); then
            echo "$(basename "$(command -v dnf || command -v zypper || echo yum)") $name" | head -n 1
            return
        fi
        name=$(PATH=$PATH:/sbin apk info -W "$path" 2>/dev/null |
            sed -n 's/.* is owned by \(.*\)-[^-]*-r[0-9]*$/\1/p')
        [ -z "$name" ] || { echo "apk $name"; return; }
        if name=$(pacman -Qqo "$path" 2>/dev/null); then echo "pacman $name"; return; fi
    done
}
