"""Locates the TLS files on a host, and signs with a CA key there. Private keys stay on the host."""

import posixpath
import re
from collections.abc import Iterable

from etcdtui.config.remote import HostTls
from etcdtui.errors import CannotPlan, NodeError
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.text import sanitize
from etcdtui.providers.certs.layout import PublicFile, TlsLayout, own_paths
from etcdtui.providers.certs.neighbors import Neighbor
from etcdtui.providers.certs.parse import load
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.settings.node_config import TlsFile
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.supervision import KOPS_ROLL
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.join.new_host_files import kubespray_host
from etcdtui.providers.ssh.host.settings.node_config import read_config
from etcdtui.providers.ssh.host.tls.content import TLS_CONTENT

KUBEADM = "/etc/kubernetes/pki/etcd"
_OWNERS = {
    "OpenShift": "its etcd operator rotates them: see `oc get secrets -n openshift-etcd`",
    "kOps": f"its etcd-manager renews them when it starts: run {KOPS_ROLL}, with --cloudonly if the API is "
    "down; for the CA, see `kops create keypair` in kops.sigs.k8s.io/operations/rotate-secrets",
}
_KUBESPRAY_FILE = re.compile(r"/(member|admin|node)-[^/]+\.pem$")
_KUBEADM_NAMES = {
    f"{KUBEADM}/server.crt": "etcd-server",
    f"{KUBEADM}/peer.crt": "etcd-peer",
    f"{KUBEADM}/healthcheck-client.crt": "etcd-healthcheck-client",
    "/etc/kubernetes/pki/apiserver-etcd-client.crt": "apiserver-etcd-client",
}
# Arguments: files and directories. Prints "@ PATH" for each file, its certificates, "%" and its public key.
_SURVEY = Script(TLS_CONTENT, script_file(__name__, "certificates_survey.sh"), needs="wc")


def read_layout(
    host: EtcdHost, client: HostTls, neighbors: Iterable[Neighbor] = (), probe: ProbeResult | None = None
) -> TlsLayout:
    """See `Inspector.tls_layout`. `client` has the paths of the client files on the host."""
    if (owner := host.etcd.supervisor) and (way := owner.certificates or _OWNERS.get(owner.name)):
        raise CannotPlan(f"{host.name}: {owner.name} manages these certificates", way)

    host.shell.unlock()
    config = read_config(host, probe)
    neighbors = tuple(neighbors)
    paths = {name: posixpath.join(host.etcd.cwd, path) for name, path in own_paths(config).items()}

    clients = [(client.cert, client.key)] if client.cert and client.key else []
    is_kubeadm = paths.get("cert-file") == f"{KUBEADM}/server.crt"
    if is_kubeadm:
        clients += [(path, path.removesuffix("crt") + "key") for path in _KUBEADM_NAMES if "client" in path]

    used = [*paths.values(), *(path for pair in clients for path in pair), *filter(None, [client.ca])]
    used += (path for neighbor in neighbors for path in neighbor.paths.values())
    tools, files = survey(host, [*used, *filter(None, map(posixpath.dirname, paths.values()))])

    for name, path in paths.items():
        # `config` has the files as etcd sees them, which in a container may be other ones.
        seen = config.files[name]
        if path not in files or _differs(name, seen, files[path]):
            reason = seen.error or seen.unchecked or "is only inside etcd's container"
            raise NodeError(f"{host.name}: {name} {sanitize(path, 200)}: {reason}", "nothing was changed")

    certs = [path for path in files if _KUBESPRAY_FILE.search(path)] if kubespray_host(paths) else []
    pairs = ((path, f"{path.removesuffix('.pem')}-key.pem") for path in certs)
    return TlsLayout(
        config,
        paths,
        files,
        tuple(pair for pair in dict.fromkeys(clients) if set(pair) <= files.keys()),
        (client.ca,) if client.ca in files else (),
        kubeadm=_KUBEADM_NAMES if is_kubeadm and "kubeadm" in tools else None,
        neighbors=neighbors,
        replicated=tuple(pair for pair in pairs if pair[1] in files),
    )


def _differs(setting: str, seen: TlsFile, on_host: PublicFile) -> bool:
    """Return whether etcd is known to see other certificates than the host has at that path."""
    if FILE_KINDS[setting] == "key" or not seen.pem:
        return False
    return load(seen.pem) != load(on_host.certificates)


def survey(host: EtcdHost, places: Iterable[str]) -> tuple[str, dict[str, PublicFile]]:
    """Return the installed certificate tools, and the public content of these files and directories."""
    argv = script(_SURVEY, *dict.fromkeys(places))
    tools, *sections = checked(host.shell.run_privileged(argv, timeout=30.0), host.name).text.split("\n@ ")
    files = {}
    for section in sections:
        path, _, content = section.partition("\n")
        certificates, _, public_key = content.partition("%")
        files[path] = PublicFile(certificates.encode(), public_key.encode())
    return tools, files


def sign(host: EtcdHost, key_path: str, data: bytes) -> bytes:
    """See `Settings.sign_with`."""
    host.shell.unlock()
    argv = ["openssl", "dgst", "-sha256", "-passin", "pass:", "-sign", key_path]
    what = f"{host.name}: cannot sign with {sanitize(key_path, 200)}"
    return checked(host.shell.run_privileged(argv, stdin=data), what).out
