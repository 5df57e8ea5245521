"""Real clusters with TLS."""

import contextlib
import json
import os
import signal
import subprocess

from etcdtui.providers.certs.client import client_context
from tests.cli.command import Cli
from tests.ops.actions.certs.support import DAY, run
from tests.providers.certs.support import http_status
from tests.support.etcd import free_ports
from tests.support.sshd import USER, keygen, sshds
from tests.support.tools import etcd
from tests.support.waiting import wait_until

NAMES = ("127.0.0.1", "localhost")


class Cluster:
    """Members with TLS on both ports. Each has its own directory, and only n1 has the CA key."""

    def __init__(self, root, size, ca, peer_ca=None, flags=()):
        self.root, self.ca, self.peer_ca, self.flags = root, ca, peer_ca, flags
        self.ports = {f"n{number + 1}": free_ports(2) for number in range(size)}
        self.cli = Cli(root / "cli", {"HOME": str(root)}, apart=False)
        self.lay()

    def lay(self, seconds=10 * DAY):
        """Give the members and the operator new certificates."""
        for name in (*self.ports, "operator"):
            (self.root / name).mkdir(exist_ok=True)
            (self.root / name / "ca.pem").write_text(self.ca.root)
            if self.peer_ca and name != "operator":
                (self.root / name / "peer-ca.pem").write_text(self.peer_ca.root)
            for role in ("client",) if name == "operator" else ("server", "peer"):
                names = () if role == "client" else NAMES
                ca = self.peer_ca if self.peer_ca and role == "peer" else self.ca
                write_pair(self.root / name / role, ca.issue(f"{name}-{role}", names, seconds))
        (self.root / "n1/ca-key.pem").write_text(self.ca.key)
        if self.peer_ca:
            (self.root / "n1/peer-ca-key.pem").write_text(self.peer_ca.key)
        write_pair(self.root / "n1/backup-job", self.ca.issue("backup"))

    def start(self, name):
        client, peer = (f"https://127.0.0.1:{port}" for port in self.ports[name])
        initial = ",".join(f"{other}=https://127.0.0.1:{ports[1]}" for other, ports in self.ports.items())
        own = self.root / name
        flags = [
            f"--name={name}", f"--data-dir={own}.etcd", f"--initial-cluster={initial}", "--unsafe-no-fsync",
            f"--listen-client-urls={client}", f"--advertise-client-urls={client}",
            f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}",
        ]  # fmt: skip
        for prefix, role in (("", "server"), ("peer-", "peer")):
            flags += [f"--{prefix}cert-file={own}/{role}.pem", f"--{prefix}key-file={own}/{role}-key.pem"]
            ca = f"{prefix}ca.pem" if self.peer_ca else "ca.pem"
            flags += [f"--{prefix}trusted-ca-file={own}/{ca}", f"--{prefix}client-cert-auth"]
        flags += [flag.format(own=own) for flag in self.flags]
        script = f'"$@" >> {own}.log 2>&1 < /dev/null & echo $! > {own}.pid'
        subprocess.run(["sh", "-c", script, "sh", etcd(), *flags], check=True, cwd=self.root)

    def pids(self):
        return [int(file.read_text()) for file in sorted(self.root.glob("*.pid"))]

    def etcdctl(self, *args, files="operator"):
        """Return whether etcdctl succeeds with the files in a directory."""
        own, urls = (
            self.root / files,
            ",".join(f"https://127.0.0.1:{ports[0]}" for ports in self.ports.values()),
        )
        flags = [f"--cacert={own}/ca.pem", f"--cert={own}/client.pem", f"--key={own}/client-key.pem"]
        argv = [etcd().with_name("etcdctl"), f"--endpoints={urls}", "--command-timeout=3s", *flags, *args]
        return subprocess.run(argv, capture_output=True, check=False).returncode == 0

    def has_http_api(self):
        own = self.root / "operator"
        context = client_context(str(own / "ca.pem"))
        context.load_cert_chain(own / "client.pem", own / "client-key.pem")
        with contextlib.suppress(OSError):
            return http_status(self.ports["n1"][0], context) == 200
        return False

    def files(self):
        return {file: file.read_text() for file in self.root.glob("[no]*/*.pem")}

    def certs(self, *args, code=0):
        return run(self.cli, "certs", *args, "p", code=code)


def write_pair(stem, pair):
    stem.parent.mkdir(exist_ok=True, parents=True)
    stem.with_suffix(".pem").write_text(pair[0])
    key_file = stem.with_name(f"{stem.name}-key.pem")
    key_file.unlink(missing_ok=True)  # an earlier test may have made it read-only
    key_file.write_text(pair[1])


@contextlib.contextmanager
def running(root, size, ca, peer_ca=None, flags=()):
    cluster, key = Cluster(root, size, ca, peer_ca, flags), keygen(root / "key")
    with sshds(root, 1, "MaxStartups 50") as (server,):
        server.authorize(key)
        (root / "known_hosts").write_text(server.known_hosts_line)
        login = f"HostName 127.0.0.1\n Port {server.port}\n User {USER}\n IdentityFile {key}\n"
        (root / "ssh_config").write_text(f"Host n*\n {login}")
        files = {"ca": "ca.pem", "cert": "client.pem", "key": "client-key.pem"}
        profile = {
            "kind": "ssh", "hosts": list(cluster.ports), "sudo": False, "ssh_config": f"{root}/ssh_config",
            "known_hosts": f"{root}/known_hosts",
            "tls": {name: f"{root}/operator/{file}" for name, file in files.items()},
            "host_settings": {name: {"pid_file": f"{root}/{name}.pid"} for name in cluster.ports},
        }  # fmt: skip
        urls = [f"https://127.0.0.1:{ports[0]}" for ports in cluster.ports.values()]
        plain = {"kind": "endpoints", "endpoints": urls, "tls": profile["tls"]}
        cluster.cli.config(json.dumps({"profiles": {"p": profile, "plain": plain}}))
        try:
            for name in cluster.ports:
                cluster.start(name)
            wait_until(lambda: cluster.etcdctl("put", "kept", "yes"), "a write", 60)
            yield cluster
        finally:
            for pid in cluster.pids():
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
