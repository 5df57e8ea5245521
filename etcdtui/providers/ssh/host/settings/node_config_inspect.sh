# Checks what etcd's settings name: files, addresses and its binary.
# Inputs: etcd's PID and working directory, which may be empty; then pairs of a kind and a value. The kinds
#   are address, binary, data, mode, kubeadm, open, unit and those of `tls_content`. Stdin has the flags for
#   the binary, one on each line.
# Output: for each pair, a line "@ STATUS" and its public content.

pid=$1 cwd=$2; shift 2
root=''; [ -z "$pid" ] || [ ! -d "/proc/$pid/root/." ] || root=/proc/$pid/root
uid='' gid='' groups='' capabilities=''
[ -z "$root" ] || while read -r name first second rest; do
    case $name in
    Uid:) uid=$second;;
    Gid:) gid=$second;;
    Groups:) for group in $first $second $rest; do groups=$groups,$group; done;;
    CapEff:) capabilities=$first; break;;
    esac
done < "/proc/$pid/status"
denied() { # whether the account of the running etcd fails `test $1 $2`
    [ "$me" = 0 ] && [ -n "$root" ] && [ "$2" -ef "$root$2" ] && command -v setpriv >/dev/null || return 1
    [ "$capabilities" = 0000000000000000 ] || return 1
    as="setpriv --reuid=$uid --regid=$gid --groups=$gid$groups --"
    ! $as test "$1" "$2" 2>/dev/null && $as true 2>/dev/null
}
absent() { if is_absent "$1"; then echo '@ missing'; else echo '@ hidden'; fi; }
shared() { # prints the mode and the path if accounts other than root, the owner and etcd can write to it
    # shellcheck disable=SC2046
    set -- "$1" $(stat -c '%a %g %u' -- "$1")
    local path="$1" mode="$2" group="$3" owner="$4"
    if [ $((0$mode & 2)) = 0 ]; then
        [ $((0$mode & 16)) != 0 ] && [ -n "$root" ] || return 0
        case $group in 0 | "$gid" | "$(id -g "$owner" 2>/dev/null)") return 0;; esac
    fi
    printf '%s %s' "$mode" "$path" | tr '\n' '?'; echo
}
while [ $# -gt 1 ]; do
    kind=$1 value=$2; shift 2
    case $kind in
    address)
        if grep -qs 1 /proc/sys/net/ipv[46]/ip_nonlocal_bind; then echo '@ ok'
        elif ! own=$(PATH=$PATH:/sbin ip -o addr show to "$value" 2>/dev/null); then echo '@ hidden'
        elif [ -n "$own" ]; then echo '@ ok'; else echo '@ missing'; fi
        continue;;
    open) open_files "$pid" "$value" </dev/null; continue;;
    unit) unit_hooks "$value" </dev/null; continue;;
    kubeadm) echo '@ ok'; (kubeadm_files "$value") </dev/null; continue;;
    binary)
        if [ ! -e "$value" ]; then absent "$value"; continue; fi
        echo '@ ok'
        (set --; while IFS= read -r word; do set -- "$@" "$word"; done; safely "$value" --version "$@") 2>&1 |
            head -n 3 | tr -d @
        continue;;
    esac
    case $value in
    /*) ;;
    *) if [ -n "$cwd" ]; then value=$cwd/$value; else echo '@ hidden'; continue; fi;;
    esac
    if [ "$kind" = mode ]; then
        echo '@ ok'
        file=$(readlink -f -- "$value") && [ -f "$file" ] || continue
        shared "$file"
        [ -k "${file%/*}/" ] || shared "${file%/*}/"
        continue
    fi
    file=$root$value
    if [ ! -e "$file" ]; then absent "$file"
    elif [ "$kind" = data ]; then if denied -w "$value"; then echo '@ denied'; else echo '@ ok'; fi
    elif [ ! -f "$file" ] || [ ! -r "$file" ]; then echo '@ hidden'
    elif denied -r "$value"; then echo '@ denied'
    else tls_content "$kind" "$file"; fi
done
