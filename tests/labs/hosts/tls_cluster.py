"""Lab clusters with TLS on both ports, in the layouts of several installers."""

import threading

import yaml

from tests.labs.hosts.clusters import UNIT, LabCluster
from tests.ops.actions.certs.support import DAY

KUBESPRAY, KUBEADM = "/etc/ssl/etcd/ssl", "/etc/kubernetes/pki/etcd"
CLIENT = "/root/client"


class TlsCluster(LabCluster):
    """The layouts are written from memory; no installer runs here. Only the first host has the CA key.

    Args:
        layouts: a kind of `LabCluster` for each node, or ``kubespray`` or ``file``.
        clients: whether clients use TLS too.
    """

    def __init__(self, lab, layouts, ca, *, clients=True):
        super().__init__(lab, ["unit" if layout in ("kubespray", "file") else layout for layout in layouts])
        self.layouts, self.ca = dict(zip(self.kinds, layouts, strict=True)), ca
        self.scheme = "https" if clients else "http"

    def paths(self, machine):
        """Return the certificate and the key of each role."""
        name = machine.name
        if self.layouts.get(name) == "static":
            stems = {"ca": "ca", "server": "server", "peer": "peer", "client": "healthcheck-client"}
            return {role: (f"{KUBEADM}/{stem}.crt", f"{KUBEADM}/{stem}.key") for role, stem in stems.items()}
        stems = {"ca": "ca", "server": f"member-{name}", "peer": f"member-{name}", "client": f"admin-{name}"}
        return {
            role: (f"{KUBESPRAY}/{stem}.pem", f"{KUBESPRAY}/{stem}-key.pem") for role, stem in stems.items()
        }

    def settings(self, machine):
        settings, paths = super().settings(machine), self.paths(machine)
        for name in ("listen-peer-urls", "initial-advertise-peer-urls", "initial-cluster"):
            settings[name] = settings[name].replace("http:", "https:")
        for prefix, role in {"peer-": "peer", **({"": "server"} if self.scheme == "https" else {})}.items():
            settings[f"{prefix}cert-file"], settings[f"{prefix}key-file"] = paths[role]
            settings |= {f"{prefix}trusted-ca-file": paths["ca"][0], f"{prefix}client-cert-auth": "true"}
        return settings

    def write_certificates(self, machine, seconds=10 * DAY):
        paths, names = self.paths(machine), [machine.name, "localhost", machine.address, "127.0.0.1"]
        owner = {"systemd": "etcd", "process": "op", "kubespray": "etcd"}.get(
            self.layouts[machine.name], "root"
        )
        files = {paths["ca"][0]: self.ca.cert}
        if machine is self.lab.nodes[0]:
            files[paths["ca"][1]] = self.ca.key
        for role in ("server", "peer", "client"):
            files |= zip(
                paths[role], self.ca.issue(f"etcd-{role}-{machine.name}", names, seconds), strict=True
            )
        for path, text in files.items():
            machine.write(path, text, 0o640)
        machine.run("chown", f"{owner}:root", *files, paths["ca"][0].rpartition("/")[0])

    def _lay(self, machine):
        self.write_certificates(machine)
        layout, settings = self.layouts[machine.name], self.settings(machine)
        if layout == "kubespray":
            paths = self.paths(machine)
            lines = [f"ETCD_{key.upper().replace('-', '_')}={value}" for key, value in settings.items()]
            lines += [
                f"ETCDCTL_CACERT={paths['ca'][0]}",
                "ETCDCTL_CERT={}\nETCDCTL_KEY={}".format(*paths["client"]),
            ]
            machine.write("/etc/etcd.env", "\n".join(lines) + "\n", 0o640)
            unit = UNIT.format(flags="\nEnvironmentFile=-/etc/etcd.env")
        elif layout == "file":
            config = {key: int(value) if value.isdigit() else value for key, value in settings.items()}
            for prefix, section in (("", "client"), ("peer-", "peer")):
                own = {key: config.pop(prefix + key) for key in ("cert-file", "key-file", "trusted-ca-file")}
                config[f"{section}-transport-security"] = own | {
                    "client-cert-auth": bool(config.pop(f"{prefix}client-cert-auth"))
                }
            machine.write("/etc/ssl/etcd/etcd.yaml", yaml.safe_dump(config))
            unit = UNIT.format(flags="--config-file=/etc/ssl/etcd/etcd.yaml")
        else:
            super()._lay(machine)
            return
        machine.write("/etc/systemd/system/kvstore.service", unit)
        machine.run("systemctl", "daemon-reload")

    @staticmethod
    def clear(machine):
        LabCluster.clear(machine)
        machine.run("rm", "-rf", "/etc/etcd.env", "/etc/ssl/etcd", "/usr/local/bin/kubeadm")


class Application:
    """Writes from the jump host with etcdctl, so that every write needs a new handshake."""

    def __init__(self, cluster):
        self._cluster, self._stop = cluster, threading.Event()
        self._thread = threading.Thread(target=self._write)
        self._files = ""
        self.acknowledged, self.errors = [], []
        self.install(cluster.ca.cert, *cluster.ca.issue("application"))

    def install(self, ca, cert, key):
        """Switch to other TLS files."""
        directory, self.pair = f"{self._files or CLIENT}+", (cert, key)
        for name, text in (("ca", ca), ("cert", cert), ("key", key)):
            self._cluster.lab.jump.write(f"{directory}/{name}", text)
        self._files = directory

    def etcdctl(self, *args, number=0):
        cluster, files = self._cluster, self._files
        flags = [f"--cacert={files}/ca", f"--cert={files}/cert", f"--key={files}/key"]
        return cluster.etcdctl_from_jump([cluster.client_url(cluster.lab.nodes[number % 3])], *flags, *args)

    def _write(self):
        while not self._stop.wait(0.1):
            number = len(self.acknowledged) + len(self.errors)
            try:
                self.etcdctl("put", f"app/{number}", "x", number=number)
                self.acknowledged.append(f"app/{number}")
            except RuntimeError as error:
                self.errors.append(str(error))

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, error, *_):
        self._stop.set()
        self._thread.join()
        for number in () if error else range(3):
            stored = self.etcdctl("get", "app/", "--prefix", "--keys-only", number=number).split()
            assert self.acknowledged and set(self.acknowledged) <= set(stored)
        print(f"{len(self.acknowledged)} writes acknowledged, {len(self.errors)} failed")
