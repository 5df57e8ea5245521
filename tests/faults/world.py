"""Three etcd hosts, and the operator's access to them."""

import os
import shlex
import shutil
import ssl
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import replace
from functools import partial
from http.client import HTTPConnection, HTTPSConnection
from pathlib import Path
from urllib.parse import urlsplit

import yaml
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from tests.faults import hosts
from tests.faults.hosts import ENVIRONMENT, HOME
from tests.faults.layout import (
    ADDRESS,
    BINARY,
    CONFIG,
    DISK,
    HOSTNAME,
    LOG,
    NODES,
    PID_FILE,
    PKI,
    UID,
    Layout,
    find_release,
    locate,
)
from tests.support.authority import CLIENT, Authority

STOP_TIMEOUT = 10
Result = subprocess.CompletedProcess[str]


def _run(argv, env, stdin="", timeout=120) -> Result:
    argv = ["timeout", "-k", "5", str(timeout), *map(str, argv)]
    # Without its own session, a command could prompt on the terminal, and would compete with the commands of
    # all worlds for one CPU share, while each etcd has its own (Linux autogroups).
    return subprocess.run(
        argv, env=env, cwd=HOME, input=stdin, capture_output=True, errors="replace", start_new_session=True
    )


class World:
    """Boots and configures the hosts, but does not start etcd. They are gone when this process exits."""

    nodes = NODES

    def __init__(self, seed: int, layout: Layout):
        self.seed, self.layout, self.release = seed, layout, find_release(layout.version)
        self.authority = Authority("etcd-ca")
        self._limits = {node: {} for node in NODES}
        self._variables = {node: {} for node in NODES}
        self._connections = []
        hosts.prepare_console()
        self._init = {node: hosts.boot(node, self.release) for node in NODES}
        self._configure()

    def _configure(self) -> None:
        for node in NODES:
            self.reset_settings(node)
        if self.layout.tls:
            self._install_pki()
        self._write_profile()

    def sh(self, node: str, command: str, check: bool = False) -> Result:
        """Run a shell command as root on a host."""
        enter = ["nsenter", "-t", self._init[node], "-m", "-n", "-u", "-p"]
        result = _run([*enter, "sh", "-c", command], ENVIRONMENT)
        if check and result.returncode:
            raise RuntimeError(f"{node}: `{command}` failed: {result.stderr}")
        return result

    def path(self, node: str, path: str) -> Path:
        """Return the path at which this process sees a host's file."""
        return Path(f"/proc/{self._init[node]}/root/{path}")

    def read(self, node: str, path: str) -> str:
        return self.path(node, path).read_text(errors="replace")

    def write(self, node: str, path: str, content: str | bytes) -> None:
        """Write a file. An existing file keeps its owner and mode."""
        self.path(node, path).write_bytes(content.encode() if isinstance(content, str) else content)

    def set_setting(self, node: str, flag: str, value) -> None:
        """Set a flag such as ``peer-cert-file`` in the configuration file. The value keeps its type."""
        config = yaml.safe_load(self.read(node, CONFIG)) or {}
        section, key = locate(flag)
        settings = config.setdefault(section, {}) if section else config
        settings[key] = value
        if value is None:
            del settings[key]
        self.write(node, CONFIG, yaml.safe_dump(config, sort_keys=False))

    def remove_setting(self, node: str, flag: str) -> None:
        self.set_setting(node, flag, None)

    def set_limit(self, node: str, resource: str, value: int | None) -> None:
        """Set a prlimit resource such as ``nofile`` in the node's start command. None removes it."""
        self._limits[node][resource] = value
        self._write_profile()

    def set_variable(self, node: str, name: str, value: str) -> None:
        """Set an environment variable in the node's start command."""
        self._variables[node][name] = value
        self._write_profile()

    def limit_profile(self, *nodes: str) -> None:
        """Leave the other hosts out of the operator's profile."""
        self.nodes = nodes
        self._write_profile()

    def switch_to_tls(self) -> None:
        """Change the hosts' files and the profile, but not the member list."""
        self.layout = replace(self.layout, tls=True)
        self._configure()

    def reset_settings(self, node: str) -> None:
        self.write(node, CONFIG, "")
        for flag, value in self.layout.settings(node).items():
            self.set_setting(node, flag, value)

    def hold_connections(self, node: str, count: int) -> None:
        """Open up to `count` client connections, and keep them. etcd closes those without a request."""
        context = None
        if self.layout.tls:
            context = ssl.create_default_context(cafile=HOME / "ca.pem")
            context.load_cert_chain(HOME / "admin.pem", HOME / "admin-key.pem")
        connect = partial(HTTPSConnection, context=context) if context else HTTPConnection
        with suppress(OSError):
            for _ in range(count):
                connection = connect(urlsplit(self.layout.url(node)).netloc, timeout=10)
                self._connections.append(connection)
                connection.request("GET", "/version")
                connection.getresponse().read()

    def drop_between_hosts(self, match: str) -> None:
        """Drop packets in the switch, where no host sees the rule. The operator's packets still pass."""
        chain = f"chain forward {{ type filter hook forward priority 0; {match} drop; }}"
        _run(["nft", f"table bridge switch {{ {chain}; }}"], ENVIRONMENT).check_returncode()

    def flush_firewall(self, node: str) -> None:
        self.sh(node, "nft flush ruleset", check=True)

    def issue(self, node: str, stem: str, authority: Authority | None = None, **options) -> None:
        """Write STEM.crt and STEM.key. The options are passed to `Authority.issue`."""
        options = {"names": (ADDRESS[node], HOSTNAME[node], "127.0.0.1"), "common": node} | options
        certificate, key = (authority or self.authority).issue(**options)
        self.write(node, f"{PKI}/{stem}.crt", certificate)
        self.write(node, f"{PKI}/{stem}.key", key)

    def is_running(self, node: str) -> bool:
        """A zombie's other threads may still be exiting. Until then, they hold its binary and its ports."""
        try:
            status = self.read(node, f"/proc/{int(self.read(node, PID_FILE))}/status")
            return "State:\tZ" not in status or "Threads:\t1\n" not in status
        except OSError, ValueError:
            return False

    def start(self, *nodes: str) -> None:
        for node in nodes:
            command = f"setsid {shlex.join(self._command(node))} >> {LOG} 2>&1 < /dev/null"
            self.sh(node, f"cd {DISK}; {command} & echo $! > {PID_FILE}", check=True)

    def stop(self, *nodes: str) -> None:
        for signal in ("TERM", "KILL"):
            for node in filter(self.is_running, nodes):
                self.sh(node, f"kill -{signal} $(cat {PID_FILE})")
            deadline = time.monotonic() + STOP_TIMEOUT
            while any(map(self.is_running, nodes)) and time.monotonic() < deadline:
                time.sleep(0.1)

    def etcdctl(self, endpoints: str, *args: str, stdin: str = "") -> Result:
        flags = [f"--endpoints={endpoints}", "--dial-timeout=4s", "--command-timeout=4s"]
        if self.layout.tls:
            flags += ["--cacert=ca.pem", "--cert=admin.pem", "--key=admin-key.pem"]
        return _run([self.release / "etcdctl", *flags, *args], ENVIRONMENT, stdin)

    def etcdtui(self, *args: str, timeout: int = 300) -> Result:
        """Run etcdtui with this cluster as its default profile. A timeout gives exit code 124."""
        executable = os.environ.get("ETCDTUI") or Path(sys.executable).with_name("etcdtui")
        # These variables point to files and servers outside the world.
        outside = ("XDG_", "ETCDCTL_", "ETCDTUI_CONFIG", "ETCDTUI_PROFILE", "SSH_AUTH_SOCK", "KUBECONFIG")
        env = {
            name: value
            for name, value in os.environ.items()
            if not name.startswith(outside) and not name.lower().endswith("_proxy")
        }
        env |= {"HOME": str(HOME), "TMPDIR": str(HOME), "FAULT_SEED": str(self.seed)}
        return _run([executable, *args], env, timeout=timeout)

    def _command(self, node: str) -> list[str]:
        # With --keep-groups, both root and etcd's own account can run the command.
        argv = [shutil.which("setpriv"), "--reuid=etcd", "--regid=etcd", "--keep-groups"]
        if limits := [f"--{name}={value}" for name, value in self._limits[node].items() if value is not None]:
            argv += ["prlimit", *limits]
        if variables := self._variables[node]:
            argv += ["env", *(f"{name}={value}" for name, value in variables.items())]
        return [*argv, BINARY, "--config-file", CONFIG]

    def _install_pki(self) -> None:
        self.authority.write(HOME, "admin", names=(), usages=(CLIENT,), common="admin")
        ca_key = self.authority.key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
        for node in NODES:
            self.write(node, f"{PKI}/ca.crt", self.authority.pem)
            self.write(node, f"{PKI}/ca.key", ca_key)
            self.issue(node, "server")
            self.issue(node, "peer")
            self.sh(node, f"cd {PKI} && chmod 600 *.key && chown {UID}:{UID} server.* peer.*", check=True)

    def _write_profile(self) -> None:
        files = {"pid_file": PID_FILE, "log_file": LOG}
        settings = {
            node: {"address": ADDRESS[node], "command": self._command(node), **files} for node in self.nodes
        }
        profile = {
            "kind": "ssh", "hosts": list(self.nodes), "user": "root", "identity_file": f"{HOME}/id",
            "known_hosts": f"{HOME}/known_hosts", "ssh_config": "/dev/null", "discover": False,
            "host_settings": settings,
        }  # fmt: skip
        if self.layout.tls:
            profile["tls"] = {
                "ca": f"{HOME}/ca.pem",
                "cert": f"{HOME}/admin.pem",
                "key": f"{HOME}/admin-key.pem",
            }
        path = HOME / ".config/etcdtui/config.yaml"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(yaml.safe_dump({"default": "prod", "profiles": {"prod": profile}}))
