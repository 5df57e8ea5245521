"""Finds and installs the account, binaries and certificates that a host needs before its member is added."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

from etcdtui.config.remote import HostTls
from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.notes import task
from etcdtui.model.text import sanitize
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.setup.host_setup import HostSetup
from etcdtui.providers.ssh.connection.hop import Status
from etcdtui.providers.ssh.endpoint import tls_files
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.host import RETIRED
from etcdtui.providers.ssh.host.join import installer
from etcdtui.providers.ssh.host.join import new_host_install as install
from etcdtui.providers.ssh.host.join.installer import Installer
from etcdtui.providers.ssh.host.join.new_host_certs import NewHostCerts, Sibling, client_paths
from etcdtui.providers.ssh.host.join.new_host_files import adapt_path, kubespray_host
from etcdtui.providers.ssh.host.join.provisioning import (
    Provisioning,
    program_of,
    require_files,
    substitutions,
    tls_settings,
)
from etcdtui.providers.ssh.host.join.retirement import forget_setup
from etcdtui.providers.ssh.host.tls.certificates import read_layout
from etcdtui.providers.ssh.host.tls.neighbors import find_neighbors


class Setup:
    """The setup of one host. Creating it changes nothing, and raises ProviderError if the host cannot join.

    Args:
        taken: the member names in use.
        host_tls: returns the client files that the profile names on a host.
        local_keys: the CA keys on this machine.
    """

    def __init__(
        self,
        provisioning: Provisioning,
        host: EtcdHost,
        node: NewNode,
        taken: Collection[str],
        host_tls: Callable[[EtcdHost], HostTls | None],
        local_keys: Sequence[Path],
    ) -> None:
        self._host = host
        self._node = node
        self._is_reinstalled = bool(node.member) and node.member in taken
        self._hosts = [other for other in provisioning.siblings(host) if other.connection.status is Status.UP]
        self._account = ""
        self._binaries = dict[str, str]()
        self._signers = list[str]()
        self._certs: NewHostCerts | None = None
        is_new = host.available and not provisioning.has_usable_setup(host)
        if is_new:
            template = provisioning.sibling(host)
            self._hosts = list(dict.fromkeys([template, *self._hosts]))
            pattern, changes, name = provisioning.like_sibling(host, template, node, dict.fromkeys(taken, ""))
            self._node = replace(node, member=name)
            self._settings = {**pattern.settings, **changes}
            self._binaries = install.missing_binaries(host, self._hosts, program_of(pattern))
            self._account = pattern.user if install.lacks_account(host, pattern.user) else ""
        else:
            self._settings = dict(
                host.kept(RETIRED).get("settings", {}) if host.available else host.etcd.settings
            )
        paths = tls_settings(self._settings)
        # The paths of an existing static pod may be valid only inside it.
        if paths and not host.etcd.manifest and (siblings := list(self._read_siblings(host_tls))):
            host.shell.unlock()
            template = siblings[0].host
            swaps = substitutions(host, template, self._member, node)
            if name := kubespray_host(self._settings):
                swaps[kubespray_host(template.etcd.settings)] = name
            if is_new or name:
                theirs = client_paths(tls_files(template, None) or HostTls())
                adapted = {name: adapt_path(path, swaps) for name, path in theirs.items()}
                paths |= client_paths(host_tls(host) or HostTls()) or adapted
                paths = {
                    name: path
                    for name, path in paths.items()
                    if siblings[0].paths.get(name) in siblings[0].layout.files
                }
            self._certs = NewHostCerts(host, node, paths, siblings, swaps, local_keys)
            self._signers = self._certs.check()
        if is_new:
            require_files(
                host, {key: path for key, path in self._settings.items() if path not in self._files}
            )

    @property
    def _member(self) -> str:
        return self._node.member or self._settings.get("name", self._node.name)

    @property
    def _files(self) -> Mapping[str, str]:
        return self._certs.missing if self._certs else {}

    def _read_siblings(self, host_tls: Callable[[EtcdHost], HostTls | None]) -> Iterator[Sibling]:
        for other in self._hosts:
            with suppress(ProviderError):
                client = tls_files(other, host_tls(other)) or HostTls()
                layout = read_layout(other, client)
                yield Sibling(other, layout, {**layout.paths, **client_paths(client)})

    def describe(self) -> HostSetup:
        is_needed = self._account or self._binaries or self._files
        operation = self._plan_install() if is_needed else None
        return HostSetup(self._node.member, operation, tuple(map(task, self._tasks())))

    def _plan_install(self) -> Operation:
        host = self._host
        certs = self._certs
        parts = []
        items = []
        if self._account:
            parts.append(f"create the account {self._account}")
            items.append(installer.account(self._account))
        if self._binaries:
            parts.append(f"copy {', '.join(self._binaries)} from {self._hosts[0].name}")
            items += install.binaries_like(host, self._hosts[0], self._binaries)
        if certs and certs.missing:
            parts.append(f"create {', '.join(certs.missing)} with the owners and modes of the other hosts")
            parts += (f"sign with {key}" for key in self._signers)
            for path, theirs in certs.missing.items():
                items += install.file_like(host, path, certs.siblings[0].host, theirs)
        script = Installer(items, root=host.files.need_root)

        def perform() -> str:
            if self._binaries:
                # With its binary, an earlier setup would seem complete, and replace the reviewed one.
                forget_setup(host)
            files = certs.create() if certs else {}
            for path, digest in self._binaries.items():
                install.upload_binary(host, self._hosts[0], path, digest)
            result = script.run(host.shell, {path: content.decode() for path, content in files.items()})
            host.forget_client_tls()
            return result

        return host.shell.operation("; ".join(parts), perform, script.command(host.shell))

    def _tasks(self) -> Iterator[str]:
        if not self._host.available or not self._hosts or not (name := kubespray_host(self._settings)):
            return
        units = [sanitize(other.service) for other in find_neighbors(self._hosts[0])]
        if self._is_reinstalled:
            key = self._settings["trusted-ca-file"].removesuffix(".pem") + "-key.pem"
            yield (
                f"if {name} is the first host in kubespray's group [etcd], copy {sanitize(key, 200)} to it "
                "from another host; otherwise cluster.yml creates a new CA and cuts off all clients"
            )
            for unit in units:
                yield (
                    f"remove the member of {name} from the other cluster, with a profile that has "
                    f"`unit: {unit}`; cluster.yml then adds it again"
                )
            return
        login = self._host.connection.hop.host
        address = urlsplit(self._node.peer_url).hostname
        line = f"{name} ansible_host={login} ip={address} etcd_member_name={self._member}"
        yield (
            f"list `{sanitize(line, 400)}` last in the group [etcd] of kubespray's inventory: "
            "kubespray creates a new CA if the first host lacks the CA key"
        )
        joins = "".join(f", and to add it to {unit}" for unit in units)
        yield f"run kubespray's cluster.yml to give the API servers the new endpoint{joins}"
