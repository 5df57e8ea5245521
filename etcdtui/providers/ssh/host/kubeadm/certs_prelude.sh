# Functions for the renewal of kubeadm's certificates, and a work directory that is deleted at the exit.
# Inputs: $etc, kubeadm's directory; admin_kubectl API_PATH; replace FILE, with the content on stdin; swap OLD
#   NEW FILE; quietly COMMAND...
# Output: sets $work. All functions but replace print their result.

admin_kubectl() { kubectl --kubeconfig "$etc/admin.conf" --request-timeout=5s get --raw "$1"; }
replace() { to=$(real "$1") || exit; stage "${to:?}" '' 600; commit "$to.etcdtui-part" "$to"; }
swap() { # OLD NEW FILE: prints the kubeconfig FILE with the credentials of NEW instead of those of OLD
    awk 'FNR == 1 { part++ }
        $1 ~ /^client-(certificate|key)-data:$/ {
            value = $2; gsub(/["\047\r]/, "", value)
            if (part < 3) { if (!((part, $1) in seen)) seen[part, $1] = value }
            else if (value == seen[1, $1]) sub(/:.*/, ": " seen[2, $1])
        }
        part == 3' "$@"
}
quietly() { # kubeadm's last line of an error only says how to get a stack trace
    "$@" 2> "$work/errors" || fail "$(grep -v '^To see the stack trace' "$work/errors" | tail -n 1)"
}
work=$(mktemp -d "$etc/.etcdtui-XXXXXX") || exit; trap 'rm -rf -- "${work:?}"' EXIT
: > "$work/$made_list"
