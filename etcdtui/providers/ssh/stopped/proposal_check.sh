# Checks the files and binaries of a proposed command. Only a trusted binary is run, and never as root
# unless root alone can write it.
# Inputs: the UID that will run etcd, the UID of the login, then pairs of "file" or "binary" and a path.
# Output: for each pair, a line with "missing", "untrusted" or "trusted", the owner, the etcd version and
#   the path, separated by tabs.

account=$1 login=$2; shift 2
runner=$me

version_of() {
    as=''
    if [ "$runner" = 0 ] && ! trusted "$1"; then
        if [ "$account" != 0 ]; then become "$account" 65534; else become "$login" 65534; fi || return
    fi
    $as "$1" --version 2>/dev/null </dev/null | sed -n 's/^etcd Version: *\([0-9A-Za-z.+-]*\)$/\1/p' | head -n 1
}

# Another account's link could lead somewhere else by the time of the start.
has_our_links() {
    step=$1
    while [ -n "$step" ]; do
        if [ -L "$step" ]; then
            case $(stat -c %u -- "$step") in 0 | "$me" | "$also") ;; *) return 1;; esac
            [ -k "${step%/*}/" ] || ours "${step%/*}/" || return 1
        fi
        step=${step%/*}
    done
}

while [ $# -gt 1 ]; do
    kind=$1 path=$2 version=''; shift 2
    [ "$kind" = file ] || path=$(command -v -- "$path")

    if [ ! -f "$path" ] || [ "${path#/}" = "$path" ]; then state=missing
    elif (me=$account also=$login; ours "$path" && has_our_links "$path"); then state=trusted
    else state=untrusted; fi

    [ "$kind $state" != 'binary trusted' ] || version=$(version_of "$path")
    printf '%s\t%s\t%s\t%s\n' "$state" "$(stat -L -c %u -- "$path" 2>/dev/null)" "$version" "$path"
done
