"""Installs a cluster on the lab's hosts as an `Installation` describes it."""

import contextlib
import copy
import shutil
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import yaml

from tests.faults.layout import CONFIG, DATA, PKI, locate
from tests.labs.hosts.bare import inner
from tests.labs.hosts.installations.matrix import Installation
from tests.labs.hosts.installations.releases import release_folder
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.layouts import Layout, LayoutCluster
from tests.labs.hosts.layouts_services import RHEL
from tests.labs.hosts.machines import Machine, sh
from tests.support.authority import CLIENT, Authority
from tests.support.waiting import wait_until

HOSTS = {1: ("n3",), 3: ("n1", "n2", "n3"), 5: ("n1", "n2", "n3", "n4", "jump")}
"""By size. Each has n3, on which the cells act."""
UNIT, VARIABLES, START_SCRIPT = (
    "/etc/systemd/system/etcd.service",
    "/etc/etcd/etcd.conf",
    "/tmp/etcd/start.sh",
)
WAL_DISK = "/mnt/wal"
WAL = {"inside": f"{DATA}/wal", "mount": f"{WAL_DISK}/etcd"}
LOSE_DATA = f"rm -rf {DATA} {WAL_DISK}/*"
PASSWORD = "etcd-secret"
_JUDGE_FILES = "/root/judge"
_PACKAGE = "/usr/bin/etcd /usr/bin/etcdctl /usr/bin/etcdutl /lib/systemd/system/etcd.service"
_REMOVE = f"""
umount -l {WAL_DISK}
rm -rf /etc/etcd /tmp/etcd /var/log/etcd /usr/local/bin/etcd* /var/lib/etdc* /var/lib/etcd/.[!.]* {WAL_DISK} \
    /root/.local {_JUDGE_FILES} {_PACKAGE}
systemctl daemon-reload
"""
_AS_ETCD = "setpriv --reuid=etcd --regid=etcd --init-groups"


@contextlib.contextmanager
def without_package(lab: Lab) -> Iterator[None]:
    """Hide the etcd that every host has, so that etcdtui finds only the installation's unit and tools."""

    def move(source: str, target: str) -> None:
        script = f"mkdir -p /opt/package; for file in {_PACKAGE}; do mv {source} {target}; done"
        for machine in lab.machines.values():
            machine.run("sh", "-c", f"{script}; systemctl daemon-reload")

    move("$file", "/opt/package")
    try:
        yield
    finally:
        remove_all(lab)
        move("/opt/package/${file##*/}", "$file")


def remove_all(lab: Lab) -> None:
    with ThreadPoolExecutor(len(lab.machines)) as pool:
        list(pool.map(InstalledCluster.clear, lab.machines.values()))


class InstalledCluster(LayoutCluster):
    """`up` builds it. etcdctl runs on the jump host."""

    START_UNIT = "systemctl enable -q etcd; systemctl reset-failed etcd; systemctl start --no-block etcd"
    data = DATA

    def __init__(self, lab: Lab, installation: Installation) -> None:
        self.installation = installation
        self.release = release_folder(installation.version)
        self.authority = Authority("etcd-ca")
        self.has_login = False

        members = copy.copy(lab)
        members.nodes = tuple(lab[name] for name in HOSTS[installation.size])
        super().__init__(members, [self._layout()] * installation.size)
        self.scheme = "https" if installation.security == "certs" else "http"

    @property
    def is_unit(self) -> bool:
        return self.installation.service not in ("by-hand", "terminal")

    @property
    def client_host(self) -> Machine:
        """The machine from which the members' client URLs are reachable."""
        return self.lab.jump

    @property
    def folder(self) -> str:
        """The directory of the binaries."""
        return "/usr/local/bin" if self.is_unit else "/tmp/etcd"

    @property
    def account(self) -> str:
        """The account that runs etcd. systemd reads flags and variables for it, but not a YAML file."""
        needs_root = (self.installation.config, self.installation.readers) == ("yaml", "root")
        return "root" if needs_root or self.installation.service == "by-hand" else "etcd"

    @property
    def config_file(self) -> str:
        """The file with etcd's settings."""
        files = {"flags": UNIT if self.is_unit else START_SCRIPT, "env-file": VARIABLES, "yaml": CONFIG}
        return files[self.installation.config]

    def _layout(self) -> Layout:
        config = self.installation.config
        arguments = {"flags": " FLAGS", "env-file": "", "yaml": f" --config-file {CONFIG}"}[config]
        command = f"{self.folder}/etcd{arguments}"
        files = {VARIABLES: RHEL.files[VARIABLES]} if config == "env-file" else {}

        if self.is_unit:
            files[UNIT] = self._unit(command)
            start = self.START_UNIT
        elif self.installation.service == "terminal":
            # `script` is the terminal of a root shell in /root, which etcd's account cannot enter.
            files[START_SCRIPT] = f"exec {_AS_ETCD} {command}\n"
            terminal = f"script -qc 'exec sh {START_SCRIPT}' /dev/null >/dev/null 2>&1 </dev/null"
            start = f"cd /root; env -i PATH=$PATH HOME=/root GOMAXPROCS=1 setsid -f {terminal}"
        else:
            variables = f"set -a; . {VARIABLES}\n" if config == "env-file" else ""
            files[START_SCRIPT] = f"{variables}setsid nohup {command} >>etcd.log 2>&1 </dev/null &\n"
            start = f"cd /tmp/etcd; env -i PATH=$PATH HOME=/root GOMAXPROCS=1 sh {START_SCRIPT}"

        return replace(RHEL, files=files, start=start, data=DATA)

    def _unit(self, command: str) -> str:
        unit = RHEL.files[UNIT].replace("User=etcd", f"User={self.account}")
        if self.installation.config == "env-file":
            unit = unit.replace("$(nproc) /opt/etcd/etcd", f"1 {command}")
        else:
            unit = unit.replace(f"EnvironmentFile=-{VARIABLES}\n", "")
            unit = unit.replace('/bin/bash -c "GOMAXPROCS=$(nproc) /opt/etcd/etcd"', command)

        if self.installation.service == "log-file" and self.installation.version < "3.5":
            unit = unit.replace("Restart=", "StandardError=append:/var/log/etcd/etcd.log\nRestart=")
        return unit

    def url(self, machine: Machine, port: int) -> str:
        """Return a URL as the member advertises it."""
        host = machine.name if self.installation.hosts == "names" else inner(machine)
        return f"{self.scheme}://{host}:{port}"

    def client_url(self, machine: Machine) -> str:
        return f"{self.scheme}://{inner(machine)}:2379"

    def settings(self, machine: Machine) -> dict:
        installation, bound = self.installation, f"{self.scheme}://{inner(machine)}"
        listened, advertised = [f"{bound}:2379"], [self.url(machine, 2379)]
        if installation.urls == "two":
            listened.append(f"{bound}:4001")
            advertised.append(self.url(machine, 4001))
        elif installation.urls == "loopback":
            listened.append(f"{self.scheme}://127.0.0.1:2379")
            advertised.append(f"{self.scheme}://127.0.0.1:2379")

        settings = {
            "name": machine.name,
            "data-dir": DATA,
            "listen-client-urls": ",".join(listened),
            "advertise-client-urls": ",".join(advertised),
            "listen-peer-urls": f"{bound}:2380",
            "initial-advertise-peer-urls": self.url(machine, 2380),
            "initial-cluster": ",".join(f"{peer.name}={self.url(peer, 2380)}" for peer in self.lab.nodes),
            "initial-cluster-token": "lab",
            "initial-cluster-state": "new",
        }
        if installation.wal in WAL:
            settings["wal-dir"] = WAL[installation.wal]
        return settings | self._tls_settings() | self._log_settings()

    def _tls_settings(self) -> dict[str, str]:
        if self.installation.security != "certs":
            return {}

        settings = {}
        for prefix, stem in (("", "server"), ("peer-", "peer")):
            settings[f"{prefix}cert-file"] = f"{PKI}/{stem}.crt"
            settings[f"{prefix}key-file"] = f"{PKI}/{stem}.key"
            settings[f"{prefix}trusted-ca-file"] = f"{PKI}/ca.crt"
            settings[f"{prefix}client-cert-auth"] = "true"
        return settings

    def _log_settings(self) -> dict[str, str]:
        if self.installation.service != "log-file":
            return {}

        # By default, 3.3 and 3.4 write to the journal's socket if systemd is their parent.
        older = {"3.3": {"log-output": "stderr"}, "3.4": {"log-outputs": "stderr"}}
        return older.get(self.installation.version, {"log-outputs": "/var/log/etcd/etcd.log"})

    def _yaml(self, machine: Machine) -> str:
        config: dict = {}
        for flag, value in self.settings(machine).items():
            section, key = locate(flag)
            settings = config.setdefault(section, {}) if section else config
            settings[key] = [value] if flag == "log-outputs" else yaml.safe_load(value)
        return yaml.safe_dump(config, sort_keys=False)

    def up(self, before: str = "") -> None:
        remove_all(self.lab)
        certificate, key = self.authority.issue(names=(), usages=(CLIENT,), common="admin")
        self.client_files = {"ca": self.authority.pem, "cert": certificate, "key": key}
        for name, content in self.client_files.items():
            self.lab.jump.write(f"{_JUDGE_FILES}/{name}", content.decode())

        with ThreadPoolExecutor(len(self.lab.nodes)) as pool:
            list(pool.map(self._lay, self.lab.nodes))
            list(pool.map(self._start, self.lab.nodes))
        self.wait_healthy()

        if self.installation.security == "password":
            self._enable_authentication()

    @staticmethod
    def clear(machine: Machine) -> None:
        LayoutCluster.clear(machine)
        machine.run("sh", "-c", _REMOVE, check=False)

    def _lay(self, machine: Machine) -> None:
        super()._lay(machine)
        for binary in self.release.iterdir():
            # /tmp is a mount of the machine, which its overlay does not show.
            shutil.copy(binary, f"/proc/{machine.init()}/root{self.folder}")
        if self.installation.config == "yaml":
            machine.write(CONFIG, self._yaml(machine))
        if self.installation.readers == "root":
            machine.run("chmod", "600", self.config_file)

        folders = [DATA, "/var/log/etcd"]
        if self.installation.wal == "mount":
            machine.run("mount", "--mkdir", "-t", "tmpfs", "wal", WAL_DISK)
            folders.append(WAL_DISK)
        machine.run("install", "-d", "-m", "700", "-o", self.account, "-g", self.account, *folders)

        if self.installation.security == "certs":
            self._lay_certificates(machine)

    def _lay_certificates(self, machine: Machine) -> None:
        machine.write(f"{PKI}/ca.crt", self.authority.pem.decode())
        for stem in ("server", "peer", "admin"):
            names = (machine.name, inner(machine), "127.0.0.1")
            certificate, key = self.authority.issue(names=names, common=f"{stem}-{machine.name}")
            machine.write(f"{PKI}/{stem}.crt", certificate.decode())
            machine.write(f"{PKI}/{stem}.key", key.decode(), 0o600)
        machine.run("chown", f"{self.account}:", f"{PKI}/server.key", f"{PKI}/peer.key")

    def _enable_authentication(self) -> None:
        for command in (
            f"user add root:{PASSWORD}",
            "role add root",
            "user grant-role root root",
            "auth enable",
        ):
            self.etcdctl(self.lab.nodes[0], *command.split(), "--command-timeout=60s")
        self.has_login = True

    def etcdctl(self, machine: Machine, *args: str) -> str:
        return self.run_etcdctl([self.client_url(machine)], *args)

    def run_etcdctl(self, urls: Sequence[str], *args: str) -> str:
        flags = [f"--user=root:{PASSWORD}"] if self.has_login else []
        if self.installation.security == "certs":
            flags += [
                f"--cacert={_JUDGE_FILES}/ca",
                f"--cert={_JUDGE_FILES}/cert",
                f"--key={_JUDGE_FILES}/key",
            ]
        return self.etcdctl_from_jump(urls, *flags, *args)

    def metric(self, name: str, metric: str) -> float:
        """Read a member's metric with this machine's curl."""
        files = f"/proc/{self.lab.jump.init()}/root{_JUDGE_FILES}"
        tls = ("--cacert", f"{files}/ca", "--cert", f"{files}/cert", "--key", f"{files}/key")
        text = sh(
            *self.client_host.from_here(
                "curl", "-sS", "--noproxy", "*", *tls, f"{self.client_url(self.lab[name])}/metrics"
            )
        )
        return next(float(line.split()[1]) for line in text.splitlines() if line.startswith(f"{metric} "))

    def pid(self, name: str) -> str:
        """Return the PID of etcd on a host; empty if it does not run."""
        return self.lab[name].run("pidof", "etcd", check=False).strip()

    def start(self, *names: str) -> None:
        """Start etcd as its operator would without etcdtui."""
        for name in names:
            self._start(self.lab[name])

    def stop(self, *names: str) -> None:
        """Stop etcd as its operator would without etcdtui."""
        for name in names:
            command = ("systemctl", "stop", "etcd") if self.is_unit else ("pkill", "-x", "etcd")
            if self.installation.service == "terminal":
                # Close the terminal, unless etcdtui has started this etcd.
                command = ("sh", "-c", "pkill -9 -x script || pkill -x etcd")
            self.lab[name].run(*command, check=False, timeout=200)
            wait_until(lambda name=name: not self.pid(name), f"etcd on {name} exits", 60, 0.1)
