"""The servers of k3s, RKE2 and k0s, which run etcd as one of their parts: their paths and commands."""

import posixpath
import shlex
from dataclasses import dataclass
from enum import StrEnum

from etcdtui.suggestions import Kubectl

BOOTSTRAP_PREFIX = b"/bootstrap/"
"""Below it, k3s and RKE2 store their CAs and encryption keys, encrypted with the server token."""


class Distribution(StrEnum):
    K3S = "k3s"
    RKE2 = "RKE2"
    K0S = "k0s"

    @property
    def program(self) -> str:
        return self.value.lower()

    @property
    def is_rancher(self) -> bool:
        """Whether it is k3s or RKE2, which share the code that manages etcd."""
        return self is not Distribution.K0S

    @property
    def subcommand(self) -> str:
        return "server" if self.is_rancher else "controller"

    @property
    def default_root(self) -> str:
        return f"/var/lib/rancher/{self.program}" if self.is_rancher else "/var/lib/k0s"

    @property
    def default_config(self) -> str:
        return f"/etc/rancher/{self.program}/config.yaml" if self.is_rancher else "/etc/k0s/k0s.yaml"

    @property
    def default_service(self) -> str:
        return {"k3s": "k3s", "rke2": "rke2-server", "k0s": "k0scontroller"}[self.program]

    @property
    def etcd_subdirectory(self) -> str:
        return "/server/db/etcd" if self.is_rancher else "/etcd"


@dataclass(frozen=True, slots=True)
class Server:
    """The server on one host. It holds no secret. Its texts are untrusted."""

    distribution: Distribution
    root: str
    """The distribution's ``data-dir``."""
    config: str
    """The path of its configuration file."""
    program: str
    service: str = ""
    """Its systemd unit or OpenRC service. Empty if none was found."""
    is_openrc: bool = False
    log_file: str = ""
    """The output file of an OpenRC service."""
    options: tuple[str, ...] = ()
    """The service's options for a manual run, without secrets and the join URL."""
    environment_files: tuple[str, ...] = ()
    join_sources: tuple[str, ...] = ()
    """The places that name a server to join. For k0s, its ``--token-file``."""
    join_port: int = 0
    """The port at which other servers join k3s or RKE2."""
    api_url: str = ""
    """The URL of k3s's API server on its own host. Empty if it has none."""
    uses_s3: bool = False

    @classmethod
    def usual(cls, distribution: Distribution, root: str = "") -> Server:
        """Return a server with the default paths, whose service is unknown."""
        port = 9345 if distribution is Distribution.RKE2 else 6443
        root = root or distribution.default_root
        return cls(distribution, root, distribution.default_config, distribution.program, join_port=port)

    @property
    def unit(self) -> str:
        return "" if self.is_openrc else self.service

    @property
    def service_name(self) -> str:
        return self.service or self.distribution.default_service

    @property
    def etcd_dir(self) -> str:
        return self.root + self.distribution.etcd_subdirectory

    @property
    def token_file(self) -> str:
        return f"{self.root}/server/token"

    @property
    def manifest(self) -> str:
        """The path of RKE2's manifest for etcd."""
        return f"{self.root}/agent/pod-manifests/etcd.yaml"

    @property
    def client_tls(self) -> tuple[str, str, str]:
        """The paths of etcd's CA, and of a client certificate and its key."""
        if self.distribution.is_rancher:
            folder = f"{self.root}/server/tls/etcd"
            return f"{folder}/server-ca.crt", f"{folder}/client.crt", f"{folder}/client.key"
        client = f"{self.root}/pki/apiserver-etcd-client"
        return f"{self.root}/pki/etcd/ca.crt", f"{client}.crt", f"{client}.key"

    def control(self, verb: str) -> list[str]:
        """Return the command that starts or stops the service. Without a quorum, a start would block."""
        name = self.service_name
        if self.is_openrc:
            return ["rc-service", name, verb]
        if verb == "start":
            return ["systemctl", verb, "--no-block", name]
        return ["systemctl", verb, name]

    def line(self, verb: str) -> str:
        return shlex.join(self.control(verb))

    def log_command(self) -> str:
        if self.is_openrc:
            return shlex.join(["tail", "-n", "100", self.log_file])
        return shlex.join(["journalctl", "-u", self.service_name])

    def command(self, *words: str) -> str:
        """Return a command of the distribution's own CLI, for this server's data directory."""
        argv = [self.program, *words]
        if self.root != self.distribution.default_root:
            argv.append(f"--data-dir={self.root}")
        return shlex.join(argv)

    def kubectl(self, *words: str) -> str:
        """Return a kubectl command for root on a server of k3s or RKE2."""
        # The copy in /etc/rancher can be moved by a setting, and RKE2's kubectl is not on the PATH.
        admin = Kubectl(kubeconfigs=(f"{self.root}/server/cred/admin.kubeconfig",))
        program = f"{self.root}/bin/kubectl" if self.distribution is Distribution.RKE2 else "kubectl"
        return admin.line(*words, program=program)

    def full_stop(self) -> str:
        """Return the command that stops etcd too. RKE2's pods outlive its unit."""
        if self.distribution is not Distribution.RKE2:
            return self.line("stop")
        killall = shlex.quote(posixpath.join(posixpath.dirname(self.program), "rke2-killall.sh"))
        return f"{self.line('stop')} && RKE2_DATA_DIR={shlex.quote(self.root)} {killall}"
