# A function that lists the certificates of the control plane whose etcd trusts a CA. It prints no private
# key.
# Inputs: kubeadm_files CA_FILE; $etc, kubeadm's directory; the names in $leaves, $cas and $kubeconfigs.
# Output: for each entry, a line "% KIND NAME PATH" and its public content.

entry() { printf '\n%% %s %s %s\n' "$1" "$2" "$3"; } # KIND NAME PATH
readable() { [ -f "$1" ] && { [ -r "$1" ] || ! entry hidden - "$1"; }; }
plain() { readable "$2" && entry file "$1" "$2" && certificates "$2"; }
embedded() { # NAME KUBECONFIG
    readable "$2" && [ -n "$(field_of client-certificate-data "$2")" ] || return 1
    entry file "$1" "$2"
    field_of client-certificate-data "$2" | base64 -d 2>/dev/null | certificates -
}
kubeadm_files() {
    local ca_file="$1"
    pki=${ca_file%/etcd/ca.crt} manifest=$etc/manifests/kube-apiserver.yaml
    if [ "$pki" != "$etc/pki" ] && [ ! -f "$pki/apiserver-etcd-client.crt" ]; then # as with kubespray
        grep -qsF -e "--etcd-cafile=$ca_file" "$manifest" || return 0
        pki=$(sed -n 's|^[^#]*--tls-cert-file=\(/.*\)/apiserver\.crt.*|\1|p' "$manifest")
    fi
    [ -d "$pki" ] || return 0
    entry directory - "$pki"
    command -v kubeadm >/dev/null && entry kubeadm - -
    for name in kube-apiserver kube-controller-manager kube-scheduler; do
        [ -f "$etc/manifests/$name.yaml" ] && entry pod - "$name"
    done
    for name in $leaves $cas; do plain "$name" "$pki/$name.crt"; done
    for name in $cas; do [ -f "$pki/$name.key" ] && entry key "$name" - && public_key "$pki/$name.key"; done
    for name in $kubeconfigs; do embedded "$name" "$etc/$name"; done
    rotated=$(field_of client-certificate "$etc/kubelet.conf")
    embedded kubelet "$etc/kubelet.conf" ||
        { [ "$rotated" = "$(field_of client-key "$etc/kubelet.conf")" ] && plain kubelet "$rotated"; }
    admin=$(field_of client-certificate-data "$etc/admin.conf")
    for home in "$HOME" "$(getent passwd "${SUDO_USER:-root}" 2>/dev/null | cut -d: -f6)"; do
        copy=$home/.kube/config
        # shellcheck disable=SC3013
        [ -n "$admin" ] && [ -f "$copy" ] && ! [ "$copy" -ef "$etc/admin.conf" ] &&
            grep -qsF -e "$admin" "$copy" && entry copy - "$copy"
    done
    return 0
}
