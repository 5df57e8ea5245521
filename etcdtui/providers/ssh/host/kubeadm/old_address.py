"""Lists the files of a kubeadm control plane that have an old address, and the commands that update them."""

import posixpath
import re
import shlex
from collections.abc import Iterator, Mapping

from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.urls import bracketed
from etcdtui.providers.certs.parse import alternative_names, load
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.host.detect.manifest import MANIFEST, command_in
from etcdtui.providers.ssh.host.host import Host
from etcdtui.suggestions import KUBEADM_ADMIN

_MANIFESTS = posixpath.dirname(MANIFEST)
_API_SERVER = f"{_MANIFESTS}/kube-apiserver.yaml"
_FIND = Script(
    f"""
home=$(getent passwd "${{SUDO_USER:-root}}" | cut -d : -f 6)
grep -lswF -e "$1" /etc/kubernetes/*.conf {_MANIFESTS}/* /var/lib/kubelet/kubeadm-flags.env \\
    /var/lib/kubelet/config.yaml /etc/default/kubelet /etc/sysconfig/kubelet \\
    /root/.kube/config "$home/.kube/config"
""",
    needs="cut grep",
    optional="getent",
)


def tasks_after_move(host: Host, addresses: Mapping[str, str]) -> Iterator[str]:
    """Yield the operator's tasks on a host. `addresses` has the new by the old IP address, for all nodes."""
    output = host.shell.run_privileged(script(_FIND, "\n".join(addresses))).text
    files = [path for path in dict.fromkeys(output.splitlines()) if path != host.etcd.manifest]
    if not files:
        return
    yield f"files on {host.name} that still have {' or '.join(addresses)}: {', '.join(files)}"
    manifest = host.text(_API_SERVER)
    flags = parse_flags(command_in(manifest).argv)
    if "kubeadm" not in manifest or any((":" in old) != (":" in new) for old, new in addresses.items()):
        yield "update them and the API server's certificate, then restart the kubelet and the control plane"
        return
    old = flags.get("advertise-address", "")
    sed = sed_script(addresses)
    where = f"as root on {host.name}"
    address = addresses.get(old, old)
    if command := _certificate_command(host, manifest, flags, addresses):
        yield f"{where}, reissue the API server's certificate (this needs ca.key): `{command}`"
    # The kubelet would read the temporary file of sed as a manifest.
    edit = f"systemctl stop kubelet; sed -i {sed} {shlex.join(files)}; systemctl start kubelet"
    yield f"{where}, update the files: `{edit}`"
    server = f"https://{bracketed(address)}:{flags.get('secure-port', 6443)}"
    kubectl = KUBEADM_ADMIN.line("-s", server)
    is_listed = f"{kubectl} get endpointslice kubernetes -o yaml | grep -wF {shlex.quote(address)}"
    yield f"{where}, wait for the API server: `until {is_listed}; do sleep 2; done`"
    pods = "kube-controller-manager.yaml kube-scheduler.yaml"
    restart = f"cd {_MANIFESTS} && mv {pods} .. && sleep 20 && cd .. && mv {pods} manifests"
    yield f"{where}, restart the controller manager and the scheduler: `{restart}`"
    if old == address:
        return
    maps = "for map in kube-public/cluster-info kube-system/kubeadm-config kube-system/kube-proxy"
    update = f'KUBE_EDITOR="sed -i {sed}" {kubectl} -n ${{map%/*}} edit configmap ${{map#*/}}'
    yield f"{where}, update the ConfigMaps that exist: `{maps}; do {update} || true; done`"
    yield (
        f"replace {old} in your load balancer, in other kubeconfigs and in kubelet.conf of worker nodes, "
        "then restart kube-proxy"
    )


def sed_script(addresses: Mapping[str, str]) -> str:
    """Return a quoted sed script that replaces whole addresses, also if nodes swap theirs."""
    mark = "" if addresses.keys().isdisjoint(addresses.values()) else "_moved"
    commands = [rf"s/\b{re.escape(old)}\b/{new}{mark}/g" for old, new in addresses.items()]
    return shlex.quote("; ".join([*commands, *([f"s/{mark}//g"] if mark else [])]))


def _certificate_command(
    host: Host, manifest: str, flags: Mapping[str, str], addresses: Mapping[str, str]
) -> str:
    """Return the command that adds the new addresses to the serving certificate; empty if it has them."""
    path = flags.get("tls-cert-file", "")
    names = [name for cert in load(host.text(path).encode())[:1] for name in alternative_names(cert)]
    missing = [new for old, new in addresses.items() if old in names and new not in names]
    if not missing:
        return ""
    # Without a version, kubeadm would look one up on the internet.
    versions = re.findall(r"image: \S+:(v\d+\.\d+\.\d+)", manifest)[:1]
    issue = shlex.join([
        "kubeadm", "init", "phase", "certs", "apiserver", f"--apiserver-advertise-address={missing[0]}",
        f"--apiserver-cert-extra-sans={','.join([*names, *missing[1:]])}",
        *(f"--kubernetes-version={version}" for version in versions),
    ])  # fmt: skip
    # kubeadm does not overwrite a certificate. In a new directory, a failure leaves the old one in use.
    return (
        f"cd {shlex.quote(posixpath.dirname(path))} && new=$(mktemp -d $PWD/new.XXXXXX) && "
        f"ln -s ../ca.crt ../ca.key $new && {issue} --cert-dir=$new && mv -b $new/apiserver.* . && rm -r $new"
    )
