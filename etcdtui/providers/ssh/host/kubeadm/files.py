"""Finds kubeadm's certificates on a host. Private keys stay on the host."""

from __future__ import annotations

from etcdtui.providers.certs.kubeadm import KUBECONFIGS, LEAVES, KubeadmFile, KubeadmPki
from etcdtui.providers.script import Script
from etcdtui.providers.ssh.host.tls.content import TLS_CONTENT

KUBECONFIG_FIELD = Script(
    r"""
etc=/etc/kubernetes
field_of() { awk -v name="$1:" '$1 == name { gsub(/["\047\r]/, ""); print $2; exit }' "$2" 2>/dev/null; }
""",
    needs="awk",
)
KUBEADM_FILES = Script(
    TLS_CONTENT,
    KUBECONFIG_FIELD,
    f"leaves='{' '.join(LEAVES)}' cas='{' '.join(sorted(set(LEAVES.values())))}'\n",
    f"kubeconfigs='{' '.join(KUBECONFIGS)}'",
    r"""
entry() { printf '\n%% %s %s %s\n' "$1" "$2" "$3"; }
readable() { [ -f "$1" ] && { [ -r "$1" ] || ! entry hidden - "$1"; }; }
plain() { readable "$2" && entry file "$1" "$2" && certificates "$2"; }
embedded() {
    readable "$2" && [ -n "$(field_of client-certificate-data "$2")" ] || return 1
    entry file "$1" "$2"
    field_of client-certificate-data "$2" | base64 -d 2>/dev/null | certificates -
}
kubeadm_files() {
    pki=${1%/etcd/ca.crt} manifest=$etc/manifests/kube-apiserver.yaml
    if [ "$pki" != "$etc/pki" ] && [ ! -f "$pki/apiserver-etcd-client.crt" ]; then # as with kubespray
        grep -qsF -e "--etcd-cafile=$1" "$manifest" || return 0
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
""",
    needs="base64 cut grep sed",
    optional="getent",
)
"""Includes `TLS_CONTENT`. ``kubeadm_files CA`` lists the control plane whose etcd trusts CA.

Each entry is a line ``% KIND NAME PATH``, followed by public content.
"""


def parse_pki(output: str) -> KubeadmPki | None:
    """Parse the output of ``kubeadm_files``."""
    entries: dict[str, list[KubeadmFile]] = {}
    for entry in output.split("\n% ")[1:]:
        header, _, content = entry.partition("\n")
        if len(words := header.split(" ", 2)) == 3:
            entries.setdefault(words[0], []).append(KubeadmFile(words[1], words[2], content.strip().encode()))

    def paths(kind: str) -> tuple[str, ...]:
        return tuple(dict.fromkeys(file.path for file in entries.get(kind, ())))

    if not paths("directory"):
        return None
    files = {file.name: file for file in entries.get("file", ())}
    keys = {file.name: file.pem for file in entries.get("key", ())}
    return KubeadmPki(
        paths("directory")[0], files, keys, paths("copy"), paths("hidden"), "kubeadm" in entries, paths("pod")
    )
