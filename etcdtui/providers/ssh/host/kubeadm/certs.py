"""Implements `Kubeadm` for a host. Private keys stay on the host."""

from collections.abc import Sequence

from cryptography.x509.oid import NameOID

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts
from etcdtui.providers.certs.kubeadm import KUBELET, KubeadmFile, KubeadmPki
from etcdtui.providers.certs.parse import load
from etcdtui.providers.operation import Operation
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.kubeadm.pki_survey import KUBEADM_FILES, KUBECONFIG_FIELD, parse_pki
from etcdtui.providers.ssh.host.service import kubelet
from etcdtui.providers.ssh.host.writer import WRITER

KUBEADM_TIMEOUT = 300.0
"""On a host without kubectl, each call of kubeadm may first wait for an API server that is down."""
LOAD_BALANCER_WAIT = 60.0
"""Seconds until the load balancer in admin.conf must have noticed that the API servers are ready."""
_PRELUDE = Script(
    "set -e",
    WRITER,
    KUBECONFIG_FIELD,
    script_file(__name__, "certs_prelude.sh"),
    needs="grep mktemp rm tail",
    optional="kubectl",
)
_BACK_UP = Script(
    _PRELUDE,
    r"""
id=$1; shift
for path; do file=$(real "$path"); [ -e "$file.before-$id" ] || back_up "$file" "$file.before-$id"; done
""",
)
# kubeadm reads the validity period from the cluster. Without a kubeconfig it uses its defaults at once.
_RENEW = Script(
    _PRELUDE,
    r"""
pki=$1 names=$2 kubeconfig=$etc/admin.conf; shift 2
admin_kubectl /api/v1/namespaces/kube-system >/dev/null 2>&1 || [ $? = 127 ] || kubeconfig=/dev/null
[ $# = 0 ] || cp -- "$etc/admin.conf" "$work/old"
for name in $names; do quietly kubeadm certs renew "$name" --cert-dir "$pki" --kubeconfig "$kubeconfig"; done
for copy; do
    swap "$work/old" "$etc/admin.conf" "$copy" > "$work/copy"
    replace "$copy" < "$work/copy"
done
""",
    needs="cp",
    optional="kubeadm",
)
# `kubeadm certs renew` leaves this certificate to the kubelet, which cannot rotate it after it has expired.
_RENEW_KUBELET = Script(
    _PRELUDE,
    r"""
pki=$1 file=$2 user=$3
quietly kubeadm config print init-defaults > "$work/defaults"
awk -v pki="$pki" '$1 == "certificatesDir:" { $2 = pki } 1' "$work/defaults" > "$work/config"
quietly kubeadm kubeconfig user --config "$work/config" --org system:nodes --client-name "$user" > "$work/new"
if [ "$file" = "$etc/kubelet.conf" ]; then swap "$file" "$work/new" "$file"
else for part in certificate key; do field_of "client-$part-data" "$work/new" | base64 -d; done
fi > "$work/content"
replace "$file" < "$work/content"
""",
    needs="base64",
    optional="kubeadm",
)
_KUBECTL = Script(_PRELUDE, "! command -v kubectl >/dev/null || admin_kubectl /api/v1/namespaces/kube-system")

_LIST = Script(KUBEADM_FILES, 'kubeadm_files "$1"')


class KubeadmCerts:
    def __init__(self, files: Files) -> None:
        self._files = files
        self._host = files.host

    def read(self) -> KubeadmPki | None:
        host = self._host
        host.shell.unlock()
        host.probe(full=True)
        if not (ca := host.etcd.settings.get("trusted-ca-file")):
            return None
        argv = script(_LIST, ca)
        return parse_pki(checked(host.shell.run_privileged(argv), host.name).text)

    def renew(self, names: Sequence[str], paths: Sequence[str], backup_id: str) -> None:
        before = self._require_pki()
        copies = [path for path in before.admin_copies if path in paths]
        self._run("cannot back up", _BACK_UP, backup_id, *paths)

        try:
            kubeadm_names = " ".join(name for name in names if name != KUBELET)
            self._run("kubeadm certs renew", _RENEW, before.directory, kubeadm_names, *copies)
            if KUBELET in names and (file := before.files.get(KUBELET)):
                self._run("kubeadm kubeconfig user", _RENEW_KUBELET, before.directory, file.path, _user(file))

            # kubeadm skips a certificate without an error, for example if it considers the CA external.
            for name, file in self._require_pki().files.items():
                if file.path in paths and (file == before.files.get(name) or not load(file.pem)):
                    raise NodeError(f"{self._host.name}: kubeadm did not renew {sanitize(file.path, 200)}")
        except NodeError as error:
            self._files.restore(paths, backup_id)
            raise NodeError(f"{error.message}; the previous files were restored") from error

    def restart_kubelet(self) -> str:
        kubelet.require_restart(self._host)
        return f"restarted the kubelet of {self._host.name}"

    def start_etcd(self) -> str:
        if self._host.probe(full=True).manifest != "present":
            return "etcd has no static pod to start"
        if kubelet.read_pods(self._host, ["etcd"]).pids:
            return f"etcd is running on {self._host.name}"
        return kubelet.start_pods(self._host, ["etcd"])

    def plan_restart(self, pods: Sequence[str]) -> Operation:
        return kubelet.plan_restart_pods(self._host, pods)

    def check_kubectl(self) -> str:
        failures = []
        for _ in attempts(LOAD_BALANCER_WAIT, 1.0):
            try:
                answer = self._run("kubectl", _KUBECTL)
            except NodeError as error:
                failures.append(error)
            else:
                return f"kubectl {'works' if answer else 'is not installed'} on {self._host.name}"
        raise failures[-1]

    def _require_pki(self) -> KubeadmPki:
        if (pki := self.read()) is None:
            raise NodeError(
                f"{self._host.name}: kubeadm's certificates are gone", "make a new plan", final=True
            )
        return pki

    def _run(self, what: str, text: Script, *args: str) -> str:
        argv = script(text, *args)
        result = self._host.shell.sudo(argv, timeout=KUBEADM_TIMEOUT)
        return checked(result, f"{self._host.name}: {what}").text


def _user(file: KubeadmFile) -> str:
    chain = load(file.pem)
    if not chain:
        return ""

    names = chain[0].subject.get_attributes_for_oid(NameOID.COMMON_NAME)
    return str(names[0].value) if names else ""
