"""Finds kubeadm's certificates on a host. Private keys stay on the host."""

from etcdtui.providers.certs.kubeadm import KUBECONFIGS, LEAVES, KubeadmFile, KubeadmPki
from etcdtui.providers.script import Script, script_file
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
    script_file(__name__, "kubeadm_files.sh"),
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
