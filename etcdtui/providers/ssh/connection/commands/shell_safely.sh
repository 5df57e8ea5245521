# Functions that avoid running a program that another account could have replaced. root runs it as nobody.
# Inputs: ours PATH; trusted PROGRAM; safely PROGRAM ARGUMENT...; version PROGRAM.
# Output: the status of ours and trusted; the program's output; the version of etcd, or nothing. Sets $me.

me=$(id -u) also=0 # "also" is one more account whose files count as ours
ours() {
    local path mode group bits sticky=0
    path=$(readlink -f -- "$1") && [ -n "$path" ] || return 1
    while :; do
        mode=$(stat -c '%u %g %f' -- "$path") || return 1
        group=${mode#* }; bits=$((0x${mode##* } & 18)) # writable by the group (16) or by others (2)
        case ${group%% *} in 0|"$me"|"$also") bits=$((bits & 2));; esac # our private group has no other members
        [ $((0x${mode##* } & sticky)) = 0 ] || bits=0 # sticky, like /tmp: others cannot replace our files
        case ${mode%% *}-$bits in 0-0|"$me"-0|"$also"-0) ;; *) return 1;; esac
        [ "$path" != / ] || return 0
        path=${path%/*} sticky=512
        path=${path:-/}
    done
}
trusted() { ours "$(command -v -- "$1")"; }
safely() {
    local as
    if trusted "$1"; then "$@"
    elif [ "$me" = 0 ]; then become 65534 65534 && $as "$@"
    else echo "other accounts can replace $1" >&2; return 1; fi
}
version() {
    safely "$1" --version 2>/dev/null | sed -n 's/^etcd Version: *\([0-9A-Za-z.+-]*\)$/\1/p' | head -n 1
}
