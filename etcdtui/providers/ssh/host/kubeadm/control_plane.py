"""The Kubernetes API server on a member's host, as a dependent of that member."""

import posixpath
import re
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from urllib.parse import urljoin, urlsplit

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, OutcomeUnknown, ProviderError
from etcdtui.etcd.log_formats import container_lines
from etcdtui.model.distributions import Distribution
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.config_file import load
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.state.advertised import CLIENT_PORT, is_loopback, parse_ip
from etcdtui.model.state.client_access import ApiClient
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.model.text import sanitize
from etcdtui.polling import wait_until
from etcdtui.providers.certs.parse import alternative_names, common_name_of
from etcdtui.providers.certs.parse import load as load_chain
from etcdtui.providers.operation import Operation
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import HostCommand
from etcdtui.providers.ssh.host.detect.detection import member_process
from etcdtui.providers.ssh.host.detect.manifest import MANIFEST, command_of
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, parse_probe
from etcdtui.providers.ssh.host.host import FULL_PROBE_TIMEOUT, Host
from etcdtui.providers.ssh.host.kubeadm import readyz
from etcdtui.providers.ssh.host.service import kubelet
from etcdtui.providers.ssh.host.settings.addresses import host_addresses
from etcdtui.suggestions import KUBEADM_ADMIN, Command

API_SERVER = "kube-apiserver"
COMPONENTS = (API_SERVER, "kube-controller-manager", "kube-scheduler")
UNIT_TIMEOUT = 200.0
"""Timeout in seconds for systemd to restart a unit. By default it allows 90 s each to stop and to start."""
_PRINT_JOIN_COMMAND = (
    "kubeadm token create --print-join-command "
    "--certificate-key $(kubeadm init phase upload-certs --upload-certs | tail -n 1)"
)
_KUBELET_CERT = "/var/lib/kubelet/pki/kubelet-client-current.pem"
# Prints, each after a NUL: the end of the log, and the manifests.
_FIND = Script(
    kubelet.LIST_PROCESSES,
    r"""
printf '\0'
static_uid='????????????????????????????????'
# shellcheck disable=SC2086
log=$(ls -td /var/log/pods/kube-system_kube-apiserver-*_$static_uid/kube-apiserver/*.log | head -n 1)
[ -z "$log" ] || tail -n 50 -- "$log" | tr -d '\0'
for file in "$1"/*; do
    if [ -f "$file" ] && grep -q -e --etcd-servers -- "$file"; then printf '\0'; cat -- "$file"; fi
done
""",
    needs="cat head ls tail",
)
_LAST_ERROR = re.compile(r"(?:[EF]\d{4} [^]]*\]|Error:) (.*)")
_DENIAL = re.compile("etcdserver: (permission denied|user name is empty)")
# A unit of Type=notify does not finish its start without etcd.
_RESET_UNIT = Script(
    'systemctl kill -s KILL -- "$1"; systemctl restart --no-block -- "$1"', optional="systemctl"
)


@dataclass(frozen=True, slots=True)
class _ApiServer:
    flags: Mapping[str, str]
    is_static_pod: bool
    pid: int | None = None
    unit: str = ""
    """The systemd unit that runs only the API server."""
    last_error: str = ""
    was_denied: bool = False
    probed_address: str = ""
    """The address at which the kubelet probes the static pod."""


def look_for_servers(host: Host) -> CommandResult:
    """Read the processes, the log and the manifests of API servers. Raises ProviderError."""
    directory = posixpath.dirname(host.etcd.manifest or MANIFEST)
    try:
        result = host.shell.run_privileged(script(_FIND, API_SERVER, directory))
    except OutcomeUnknown as error:
        raise ProviderError(error.message) from None
    if result.code:
        reason = sanitize(result.last_error, 200) or f"exit code {result.code}"
        raise ProviderError(f"{host.name}: cannot look for an API server: {reason}")
    return result


class ControlPlane:
    """The Kubernetes components on a host. Methods raise ProviderError.

    Args:
        client_urls: the advertised client URLs of all members.
    """

    def __init__(self, host: Host, client_urls: Iterable[str]) -> None:
        self._host = host
        self._client_urls = tuple(client_urls)

    def dependents(self, found: CommandResult | None = None) -> tuple[Dependent, ...]:
        """Return the host's API server with its readiness, if it uses this cluster.

        Args:
            found: the result of `look_for_servers`, if a survey has it.
        """
        server = self._find(found)
        return () if server is None else (self._check(server),)

    def api_client(self) -> ApiClient | None:
        """Return the etcd settings of the host's API server, if it uses this cluster."""
        if (server := self._find()) is None:
            return None
        flags = server.flags
        version = None
        certificate, trusted = (
            self._read_public(flags.get(name, "")) for name in ("etcd-certfile", "etcd-cafile")
        )
        with suppress(ProviderError, OutcomeUnknown):
            url = urljoin(readyz_url(flags), "/version")
            version = self._request(server, url).version if server.pid else None
        client = ApiClient(self._host.name, _endpoints(flags), version=version, trusted=trusted)
        if chain := load_chain(certificate):
            user = common_name_of(chain[0])
            names = tuple(alternative_names(chain[0]))
            return replace(client, user=user, names=names, certificate=certificate)
        return client if flags.get("etcd-certfile") else replace(client, user="", names=())

    def _read_public(self, path: str) -> bytes:
        """Return the certificates in a file, which may also hold a key. Empty if it cannot be read."""
        argv = ["sed", "-n", "/-BEGIN CERTIFICATE-/,/-END CERTIFICATE-/p", path]
        return self._host.shell.run_privileged(argv).out if path.startswith("/") else b""

    def start(self) -> str:
        """End the kubelet's back-off for all components, without waiting for them."""
        host = self._host
        unit = kubelet.require_working(self._host)
        is_starting = unit.is_running and unit.age < kubelet.STARTUP_TIME
        if not is_starting:
            kubelet.require_restart(host)
        return f"{host.name}: the kubelet is starting {API_SERVER}"

    def plan_restart(self) -> Operation:
        """Restart only the API server."""
        if unit := self._unit():
            command = HostCommand(
                self._host.shell, ["systemctl", "restart", "--", unit], timeout=UNIT_TIMEOUT
            )
            return self._operation(command.line, command, f"restarted {unit}")
        return kubelet.plan_restart_pods(self._host, [API_SERVER])

    def plan_reset(self) -> Operation:
        """Kill the components that have cached etcd's data. Without etcd, they have nothing to finish."""
        host = self._host
        server = self._find()
        if server is not None and (unit := server.unit):
            command = HostCommand(host.shell, script(_RESET_UNIT, unit))
            return self._operation(f"kill {unit} and start it again", command, f"restarting {unit}")
        summary = f"kill {', '.join(COMPONENTS)}, and restart the kubelet"
        return host.shell.operation(summary, self._reset_pods, kubelet.restart_command(host))

    def _operation(self, summary: str, command: HostCommand, result: str) -> Operation:
        def perform() -> str:
            command.run()
            return f"{self._host.name}: {result}"

        return self._host.shell.operation(summary, perform, command)

    def _reset_pods(self) -> str:
        host = self._host
        host.shell.unlock()
        pods = kubelet.read_pods(host, COMPONENTS)
        if not pods.is_running(API_SERVER):
            self._unit()  # Raises NodeError if the host has no API server.
        old = pods.pids
        kubelet.send_signal(host, "KILL", old)
        kubelet.require_restart(host)

        def have_exited() -> bool:
            return not old & kubelet.read_pods(host, COMPONENTS).pids

        if not wait_until(have_exited, kubelet.GRACE_PERIOD, kubelet.POLL):
            raise NodeError(f"{host.name}: the control plane did not exit after SIGKILL")
        return f"{host.name}: restarting the control plane and the kubelet"

    def task_after_rebuild(self) -> str:
        """Return the operator's task; see `ControlPlanes`."""
        server = self._find()
        if server is None or not server.is_static_pod:
            return f"restart {', '.join(COMPONENTS[1:])} and the kubelets, which may have cached the old data"
        return "restart the kubelets of worker nodes and your own controllers: they have cached the old data"

    def tasks_after_removal(self, lost: Sequence[str]) -> Iterator[str]:
        """Yield the operator's tasks; see `ControlPlanes`."""
        if lost and self._host.etcd.manifest == MANIFEST:
            # kubeadm names each member after its Kubernetes node.
            delete = KUBEADM_ADMIN.line("delete", "node", *lost)
            yield f"delete the nodes that are lost for good, as root on {self._host.name}: `{delete}`"
            yield f"to replace them, run this as root on {self._host.name}: `{_PRINT_JOIN_COMMAND}`"
            yield (
                "then, on each replacement host, copy /var/lib/etcd if you still need it; "
                "run `kubeadm reset`, which deletes it, and the printed `kubeadm join` command"
            )

    def _unit(self) -> str:
        """Return the API server's unit; empty for a static pod. Raises NodeError if it is neither."""
        server = self._find()
        if server is None or not (server.is_static_pod or server.unit):
            raise NodeError(f"{self._host.name}: found no static pod or running unit of {API_SERVER}")
        return server.unit

    def _find(self, found: CommandResult | None = None) -> _ApiServer | None:
        host = self._host
        result = found or look_for_servers(host)
        processes, log, *manifests = f"{result.text}\0".split("\0")
        lines = [text for _, text in container_lines(log.splitlines())]
        last_error = match[1] if lines and (match := _LAST_ERROR.match(lines[-1])) else ""
        servers = [
            _ApiServer(parse_flags(p.argv), p.in_pod, p.pid, p.unit if "apiserver" in p.unit else "")
            for p in parse_probe(processes).processes
            if self._is_trusted(p)
        ]
        for text in manifests:
            for found_server in _servers_in(text):
                servers = [
                    replace(s, probed_address=found_server.probed_address) if s.is_static_pod else s
                    for s in servers
                ]
                servers.append(replace(found_server, last_error=last_error.strip()))
        servers += self._built_in()
        # A host without a member has no settings. Its next member listens on the default port.
        listen = host.etcd.settings.get("listen-client-urls") or f"//localhost:{CLIENT_PORT}"
        urls = (*self._client_urls, *listen.split(","))
        server = next((s for s in servers if uses_etcd(s.flags, urls) or self._is_cut_off(s, urls)), None)
        return server and replace(server, was_denied=server.is_static_pod and bool(_DENIAL.search(log)))

    def _built_in(self) -> Iterator[_ApiServer]:
        """Yield the API server inside k3s's process, or a stopped API server for k0s."""
        host = self._host
        server = self._host.etcd.server
        flags = {"etcd-servers": "".join(host.etcd.client_urls[:1])}
        if server is not None and server.distribution is Distribution.K0S:
            yield _ApiServer(flags, is_static_pod=False)
        elif server is not None and server.api_url:
            address, _, port = server.api_url.removeprefix("https://").rpartition(":")
            client, (ca, cert, key) = f"{server.root}/server/tls/client-kube-apiserver", server.client_tls
            flags |= {"bind-address": address.strip("[]"), "secure-port": port}
            flags |= {"kubelet-client-certificate": f"{client}.crt", "kubelet-client-key": f"{client}.key"}
            flags |= {"etcd-cafile": ca, "etcd-certfile": cert, "etcd-keyfile": key}
            process = member_process(host.probe(FULL_PROBE_TIMEOUT), host.configured, host.etcd)
            yield _ApiServer(flags, is_static_pod=False, pid=process.pid if process else None)

    def _is_cut_off(self, server: _ApiServer, urls: Iterable[str]) -> bool:
        """Return whether an API server expects this etcd on loopback, where it does not listen."""
        etcd = self._host.etcd
        ca = server.flags.get("etcd-cafile")
        is_related = etcd.manifest == MANIFEST or (ca and ca == etcd.settings.get("trusted-ca-file"))
        return bool(is_related) and uses_etcd(server.flags, [f"//localhost:{p}" for _, p in _addresses(urls)])

    def _is_trusted(self, process: ProbedProcess) -> bool:
        """Any account or pod can name a process kube-apiserver, and its flags name files that root reads."""
        is_ours = process.uid in (0, self._host.shell.uid) and "kubepods" not in process.cgroup
        return process.in_pod or bool(process.unit) or is_ours

    def _check(self, server: _ApiServer) -> Dependent:
        flags = server.flags
        url = readyz_url(server.flags)
        dependent = Dependent(
            API_SERVER,
            self._host.name,
            Readiness.NOT_READY,
            check=f"GET {url}",
            run=str(server.pid or ""),
            can_restart=(server.is_static_pod or bool(server.unit)) and self._host.etcd.server is None,
            files=tuple(filter(None, map(flags.get, ("etcd-cafile", "etcd-certfile", "etcd-keyfile")))),
            endpoints=_endpoints(flags),
            server=self._host.etcd.server,
        )
        if server.pid is None:
            reason = f" ({server.last_error})" if server.last_error else ""
            return replace(dependent, detail=f"it is not running{reason}", was_denied=server.was_denied)
        try:
            dependent = _with_response(dependent, self._request(server, url))
            dependent = replace(dependent, was_denied=server.was_denied and not dependent.is_ready)
            if dependent.is_ready and self._has_lost_address(server):
                address = server.probed_address
                detail = f"the kubelet probes it at {address}, which the host no longer has"
                repair = f"replace {address} in kube-apiserver's manifest, certificate and kubeconfigs"
                return replace(
                    dependent, readiness=Readiness.NOT_READY, detail=detail, needs_repair=True, repair=repair
                )
        except (ProviderError, OutcomeUnknown) as error:
            return replace(dependent, readiness=Readiness.UNKNOWN, detail=error.message)
        return dependent

    def _request(self, server: _ApiServer, url: str) -> readyz.Response:
        # Every authenticated user may read /readyz and /version.
        client_files = (
            server.flags.get("kubelet-client-certificate", ""),
            server.flags.get("kubelet-client-key", ""),
        )
        return readyz.request(self._host, url, filter(all, ((_KUBELET_CERT, _KUBELET_CERT), client_files)))

    def _has_lost_address(self, server: _ApiServer) -> bool:
        """After a change of the host's address, /readyz still passes on loopback, but kubectl fails."""
        address = parse_ip(server.probed_address)
        if address is None or address.is_loopback:
            return False
        present = host_addresses(self._host)
        if not present or address in map(parse_ip, present):
            return False
        # The address may be translated to this host.
        return not self._request(server, readyz_url({**server.flags, "bind-address": str(address)})).status


def _endpoints(flags: Mapping[str, str]) -> tuple[str, ...]:
    return tuple(filter(None, flags.get("etcd-servers", "").split(",")))


def _with_response(dependent: Dependent, response: readyz.Response) -> Dependent:
    if response.expires is not None and response.expires < time.time():
        return replace(
            dependent,
            detail="its serving certificate has expired",
            needs_repair=True,
            repair="renew that certificate and restart it; with kubeadm, run",
            command=Command("certs renew-kubeadm"),
        )
    if response.status == 200:
        return replace(dependent, readiness=Readiness.READY)
    if response.status in readyz.DENIED:
        detail = f"/readyz returns HTTP {response.status}, and the host has no accepted client certificate"
        return replace(dependent, readiness=Readiness.UNKNOWN, detail=detail)
    if response.failed:
        detail = f"failed checks: {', '.join(response.failed)}"
        return replace(dependent, detail=detail, is_disconnected="etcd" in response.failed)
    detail = f"/readyz returns HTTP {response.status}" if response.status else "/readyz does not respond"
    return replace(dependent, detail=detail)


def _servers_in(manifest: str) -> Iterator[_ApiServer]:
    """Yield the API servers in a manifest."""
    with suppress(ValueError, KeyError, TypeError, AttributeError):
        for container in load(manifest)["spec"]["containers"]:
            argv = command_of(container).argv
            if API_SERVER in (container.get("name"), *map(posixpath.basename, argv)):
                probe = (container.get("livenessProbe") or {}).get("httpGet") or {}
                yield _ApiServer(
                    parse_flags(("", *argv)), is_static_pod=True, probed_address=str(probe.get("host", ""))
                )


def readyz_url(flags: Mapping[str, str]) -> str:
    """Return the URL of an API server's readiness check on its own host."""
    address = parse_ip(flags.get("bind-address", ""))
    port = flags.get("secure-port", "")
    name = "127.0.0.1" if address is None or address.is_unspecified else str(address)
    is_port = port.isdecimal() and len(port) <= 5 and int(port) < 65536
    return f"https://{bracketed(name)}:{int(port) if is_port else 6443}/readyz"


def uses_etcd(flags: Mapping[str, str], urls: Iterable[str]) -> bool:
    """Return whether an API server connects to one of the URLs that etcd advertises or listens on."""
    servers = flags.get("etcd-servers", "").split(",")
    for override in flags.get("etcd-servers-overrides", "").split(","):
        servers += override.partition("#")[2].split(";")
    return not set(_addresses(servers)).isdisjoint(_addresses(urls))


def _addresses(urls: Iterable[str]) -> Iterator[tuple[str, int | None]]:
    for url in urls:
        with suppress(ValueError):
            parts = urlsplit(url if "//" in url else f"//{url}")
            if name := parts.hostname:
                address = parse_ip(name)
                is_local = is_loopback(parts.geturl()) or (address is not None and address.is_unspecified)
                yield "localhost" if is_local else name, parts.port
