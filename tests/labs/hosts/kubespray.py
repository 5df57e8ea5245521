"""Imitates the result of kubespray's etcd role. It does not prove that the role accepts our changes."""

from tests.labs.hosts.tls_cluster import KUBESPRAY, TlsCluster
from tests.ops.actions.certs.support import DAY, Authority

EVENTS_PORT = 2383
UNIT = """\
[Service]
ExecStart=/usr/local/bin/etcd
EnvironmentFile=/etc/{name}.env
User=root
Type=notify
Restart=always
RestartSec=10s
LimitNOFILE=40000
[Install]
WantedBy=multi-user.target
"""


class KubesprayCluster(TlsCluster):
    """Members etcd1 to etcd3 with plain binaries, and an events cluster that uses the same TLS files.

    Every host has the CA key and the certificates of all hosts, and each certificate names all hosts.
    """

    def __init__(self, lab):
        super().__init__(lab, ["kubespray"] * 3, Authority(kind="rsa"))
        names = ["localhost", "127.0.0.1", *(word for m in lab.nodes for word in (m.name, m.address))]
        self._files = {"ca": self.ca.cert, "ca-key": self.ca.key}
        for stem in (f"{kind}-{m.name}" for kind in ("member", "admin", "node") for m in lab.nodes):
            self._files[stem], self._files[f"{stem}-key"] = self.ca.issue(f"etcd-{stem}", names, 900 * DAY)

    def _environment(self, machine, suffix, client_port, peer_port):
        members = {m: f"etcd{number}{suffix}" for number, m in enumerate(self.lab.nodes, 1)}
        client, peer = (f"https://{machine.address}:{port}" for port in (client_port, peer_port))
        settings = self.settings(machine) | {
            "name": members[machine],
            "data-dir": f"/var/lib/etcd{suffix}",
            "listen-client-urls": f"{client},https://127.0.0.1:{client_port}",
            "advertise-client-urls": client,
            "listen-peer-urls": peer,
            "initial-advertise-peer-urls": peer,
            "initial-cluster": ",".join(
                f"{name}=https://{m.address}:{peer_port}" for m, name in members.items()
            ),
        }
        return "".join(f"ETCD_{key.upper().replace('-', '_')}={value}\n" for key, value in settings.items())

    def _lay(self, machine):
        for stem, text in self._files.items():
            machine.write(f"{KUBESPRAY}/{stem}.pem", text, 0o640)
        cert, key = self.paths(machine)["client"]
        etcdctl = f"ETCDCTL_CACERT={KUBESPRAY}/ca.pem\nETCDCTL_CERT={cert}\nETCDCTL_KEY={key}\n"
        machine.write("/etc/etcd.env", self._environment(machine, "", 2379, 2380) + etcdctl, 0o640)
        machine.write("/etc/etcd-events.env", self._environment(machine, "-events", EVENTS_PORT, 2382), 0o640)
        for name in ("etcd", "etcd-events"):
            machine.write(f"/etc/systemd/system/{name}.service", UNIT.format(name=name))
        machine.run("sh", "-ec", f"chown -R etcd /etc/ssl/etcd; chmod 700 /etc/ssl/etcd {KUBESPRAY}")
        machine.run("sh", "-ec", "cp /opt/etcd/etcd* /usr/local/bin; systemctl daemon-reload")

    def _start(self, machine):
        machine.run("systemctl", "enable", "-q", "--now", "--no-block", "etcd", "etcd-events")

    def etcdctl(self, machine, *args, port=2379):
        """Run the host's own etcdctl with the certificate that its environment file names."""
        script = 'set -a; . /etc/etcd.env; exec /usr/local/bin/etcdctl "$@"'
        return machine.run("sh", "-c", script, "sh", f"--endpoints=https://127.0.0.1:{port}", *args)

    @staticmethod
    def clear(machine):
        machine.run("sh", "-c", "systemctl disable -q --now --no-block etcd-events", check=False)
        files = "/etc/systemd/system/etcd-events* /etc/etcd*.env* /usr/local/bin/etcd* /var/lib/etcd-events"
        TlsCluster.clear(machine)
        machine.run("sh", "-c", f"rm -rf {files}; systemctl daemon-reload")
