"""The walkthrough's cluster: three members that were started by hand in /tmp/etcd."""

import json
import shutil
from concurrent.futures import ThreadPoolExecutor

from tests.labs.hosts.bare import inner
from tests.labs.hosts.clusters import LabCluster
from tests.support.authority import Authority
from tests.support.tools import etcd
from tests.support.waiting import wait_until

FOLDER = "/tmp/etcd"
LASTING_FOLDER = "/srv/etcd"
CLIENT_TLS = f"--cacert={FOLDER}/ca.crt --cert={FOLDER}/member.crt --key={FOLDER}/member.key"
_REMOVE = f"""
rm -rf {FOLDER} {LASTING_FOLDER} /srv/copy* /tmp/planted* /root/.local /etc/systemd/system/kv*.service /opt/kv
systemctl daemon-reload
"""


class ByHand:
    """Runs etcd as `op`, with relative paths, and without a log."""

    def __init__(self, lab):
        self.lab = lab
        self.scheme = "http"
        self.folder = FOLDER
        self.authority = Authority("etcd-ca")

    def clear(self):
        def clear(machine):
            LabCluster.clear(machine)
            machine.run("sh", "-c", _REMOVE)

        with ThreadPoolExecutor() as pool:
            list(pool.map(clear, (*self.lab.nodes, self.lab.spare)))

    def up(self, *, tls=False, folder=FOLDER):
        self.folder = folder
        self.scheme = "https" if tls else "http"
        for machine in self.lab.nodes:
            machine.run("mkdir", self.folder)
            for tool in ("etcd", "etcdctl"):
                shutil.copy(etcd("", tool), f"/proc/{machine.init()}/root{self.folder}/{tool}")
            certificate, key = self.authority.issue(names=(inner(machine),))
            for name, text in (
                ("ca.crt", self.authority.pem),
                ("member.crt", certificate),
                ("member.key", key),
            ):
                machine.run("sh", "-c", f"cat > {self.folder}/{name}", stdin=text.decode())
            machine.run("chown", "-R", "op:", self.folder)

        self.start("n1", "n2", "n3")
        self.until_ctl("n1", "put", "/kept", "yes")
        self.assert_whole()
        # A new cluster needs a few seconds to store its version, by which a binary is chosen.
        for machine in self.lab.nodes:
            grep = (
                "grep",
                "-ac",
                r"clusterVersion3\.[1-9]",
                f"{self.folder}/{machine.name}.etcd/member/snap/db",
            )
            wait_until(
                lambda m=machine, grep=grep: m.run(*grep, check=False).strip() != "0", "a version", 30, 0.2
            )

    def flags(self, name, members=("n1", "n2", "n3"), token="shop"):
        url = f"{self.scheme}://{inner(self.lab[name])}"
        peers = ",".join(f"{other}={self.scheme}://{inner(self.lab[other])}:2380" for other in members)
        flags = [
            f"--name {name} --data-dir {name}.etcd --quota-backend-bytes 4000000000",
            f"--listen-client-urls {url}:2379 --advertise-client-urls {url}:2379",
            f"--listen-peer-urls {url}:2380 --initial-advertise-peer-urls {url}:2380",
            f"--initial-cluster {peers} --initial-cluster-token {token}",
        ]
        for side in ("", "peer-") if self.scheme == "https" else ():
            flags.append(
                f"--{side}cert-file {self.folder}/member.crt --{side}key-file {self.folder}/member.key"
            )
            flags.append(f"--{side}trusted-ca-file {self.folder}/ca.crt --{side}client-cert-auth")
        return " ".join(flags)

    def start(self, *names, **cluster):
        for name in names:
            line = (
                f"cd {self.folder}; setsid ./etcd {self.flags(name, **cluster)} >/dev/null 2>&1 </dev/null &"
            )
            self.lab[name].run("runuser", "-u", "op", "--", "sh", "-c", line)

    def kill(self, *names):
        for name in names:
            self.lab[name].run("pkill", "-9", "-x", "etcd")
            wait_until(lambda name=name: not self.command(name), f"etcd on {name} exits", 30, 0.1)

    def command(self, name):
        """Return the command line of a host's etcd; empty if it does not run."""
        return self.lab[name].run("pgrep", "-a", "-x", "-r", "R,S,D", "etcd", check=False)

    def sh(self, name, line):
        return self.lab[name].run("sh", "-ec", line)

    def until_ctl(self, name, *words):
        machine = self.lab[name]
        tls = CLIENT_TLS.replace(FOLDER, self.folder).split() if self.scheme == "https" else []
        argv = (f"{self.folder}/etcdctl", f"--endpoints={self.scheme}://{inner(machine)}:2379", *tls, *words)
        return wait_until(lambda: machine.run(*argv, check=False), f"{name} serves {words}", 60, 0.2)

    def make_leader(self, name):
        status = json.loads(self.until_ctl(name, "endpoint", "status", "-w", "json"))[0]["Status"]
        member = status["header"]["member_id"]
        if status["leader"] != member:
            urls = [f"{self.scheme}://{inner(other)}:2379" for other in self.lab.nodes if other.name != name]
            self.until_ctl(name, f"--endpoints={','.join(urls)}", "move-leader", f"{member:x}")

    def assert_whole(self):
        for machine in self.lab.nodes:
            assert self.until_ctl(machine.name, "get", "/kept").split() == ["/kept", "yes"]
