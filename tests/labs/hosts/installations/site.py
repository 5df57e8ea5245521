"""An installed cluster, its operator's terminal, and etcdctl as the judge."""

import tempfile
from pathlib import Path

from tests.examples.judge import Judge
from tests.examples.shell import Shell
from tests.faults.layout import PKI
from tests.labs.hosts.bare import inner
from tests.labs.hosts.installations.cluster import PASSWORD, InstalledCluster
from tests.labs.hosts.installations.matrix import Installation
from tests.labs.hosts.installations.package import PackageCluster
from tests.labs.hosts.lab import Lab

TARGET = "n3"
"""The host on which the cells act."""
_USERS = {"root": "root", "sudo": "op", "sudo-password": "pat"}


class Site:
    """Builds the cluster, with the key /kept, and saves it as the profile ``prod``."""

    def __init__(self, lab: Lab, installation: Installation, root: Path) -> None:
        self.installation = installation
        kind = PackageCluster if installation.service == "package" else InstalledCluster
        self.cluster = kind(lab, installation)
        self.machines = {machine.name: machine for machine in self.cluster.lab.nodes}
        self.urls = {name: self.cluster.client_url(machine) for name, machine in self.machines.items()}
        self.judge = Judge(self.cluster.run_etcdctl, lambda: list(self.urls.values()))

        self.cluster.up()
        self.judge.etcdctl("put", "/kept", "yes")

        self._lab, self._root = lab, root
        self.shell = self.new_operator(list(self.machines))

    def new_operator(self, hosts: list[str]) -> Shell:
        """Return the shell of an account that has never run etcdtui. Its profile names these hosts."""
        shell = Shell(Path(tempfile.mkdtemp(dir=self._root)))
        environ = self._lab.home(shell.home)
        self._trust_inner_address_of_jump(shell.home)
        shell.cli.env |= {name: environ[name] for name in ("PYTHONPATH", "PATH", "SSH_AUTH_SOCK")}
        shell.answers |= {r"sudo password of .*:": "pat-secret"}
        shell.configure(prod=self._profile(hosts, shell.home))
        return shell

    def _trust_inner_address_of_jump(self, home: Path) -> None:
        """The jump host is a member of the large clusters, and is discovered under its other address."""
        jump = self._lab.jump
        config = home / ".ssh/config"
        config.write_text(
            f"Host {inner(jump)}\n    HostKeyAlias {jump.address}\n    ProxyJump jump\n{config.read_text()}"
        )

    def _profile(self, hosts: list[str], home: Path) -> dict:
        installation = self.installation
        profile = {"kind": "ssh", "hosts": hosts, "user": _USERS[installation.login]}

        if installation.security == "password":
            (home / "password").write_text(PASSWORD)
            (home / "password").chmod(0o600)
            profile |= {"etcd_user": "root", "etcd_password_file": str(home / "password")}
        elif installation.security == "certs" and installation.readers == "root":
            profile["host_tls"] = {
                "ca": f"{PKI}/ca.crt",
                "cert": f"{PKI}/admin.crt",
                "key": f"{PKI}/admin.key",
            }
        elif installation.security == "certs":
            for name, content in self.cluster.client_files.items():
                (home / name).write_bytes(content)
                (home / name).chmod(0o600)
            profile["tls"] = {name: str(home / name) for name in self.cluster.client_files}
        return profile

    def ids(self) -> dict[str, str]:
        """Return the member IDs by host."""
        hosts = {self.cluster.url(machine, 2380): name for name, machine in self.machines.items()}
        members = self.judge.json("member", "list")["members"]
        return {hosts[member["peerURLs"][0]]: f"{member['ID']:x}" for member in members}

    def pids(self) -> dict[str, str]:
        return {name: self.cluster.pid(name) for name in self.machines}

    def serves(self, name: str) -> bool:
        """Return whether the host's member has the key /kept and takes a write now."""
        try:
            self.cluster.etcdctl(self.machines[name], "put", "/probe", "1")
            return "yes" in self.cluster.etcdctl(self.machines[name], "get", "/kept")
        except RuntimeError:
            return False

    def assert_serves(self, *names: str) -> None:
        """Assert that exactly these hosts, or all, have voters, and that each has /kept and takes writes."""
        names = names or tuple(self.machines)
        for name in names:
            self.judge.etcdctl("put", "/probe", name, at=self.urls[name])
            assert self.judge.value("/kept", at=self.urls[name]) == "yes", name
            assert self.judge.value("/probe", at=self.urls[names[0]]) == name

        assert set(self.ids()) == set(names)
        assert not any(member.get("isLearner") for member in self.judge.json("member", "list")["members"])

    def assert_is_as_installed(self) -> None:
        """Assert that each member still has its URLs, its account, and its WAL in the same place."""
        members = {f"{item['ID']:x}": item for item in self.judge.json("member", "list")["members"]}
        for name, member_id in self.ids().items():
            machine, pid = self.machines[name], self.cluster.pid(name)
            settings = self.cluster.settings(machine)
            wal = settings.get("wal-dir", f"{settings['data-dir']}/member/wal")

            assert set(members[member_id]["clientURLs"]) == set(settings["advertise-client-urls"].split(","))
            assert machine.run("stat", "-c", "%U", f"/proc/{pid}").strip() == self.cluster.account
            assert machine.run("find", f"/proc/{pid}/fd", "-lname", f"{wal}/*.wal"), f"no open WAL in {wal}"
            if self.installation.readers == "root":
                assert machine.run("stat", "-c", "%U %a", self.cluster.config_file) == "root 600\n"
