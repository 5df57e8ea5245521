"""The SSH provider for profiles whose cluster is bootstrapped by etcdtui."""

import secrets
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from pathlib import Path
from urllib.parse import urlsplit

from etcdtui import paths
from etcdtui.config.profiles import TlsPaths
from etcdtui.config.remote import SshHost, SshProfile
from etcdtui.debug_log import log_error, suppress
from etcdtui.errors import NodeError, ProviderError
from etcdtui.etcd.access import ClientTls, Credentials
from etcdtui.model.bootstrap.plan import (
    PEER_PORT,
    PEER_URLS,
    BinarySource,
    Discovery,
    HostsBootstrap,
    MemberPlan,
    Tls,
    for_existing,
    problems,
    sentence,
)
from etcdtui.model.notes import StepResult, warning
from etcdtui.model.settings import etcd_config
from etcdtui.model.settings.urls import is_plain, preferring_tls, split_urls
from etcdtui.model.state.advertised import CLIENT_PORT
from etcdtui.model.text import sanitize
from etcdtui.providers.base import Prompter
from etcdtui.providers.certs import provided
from etcdtui.providers.certs.issue import utc_now
from etcdtui.providers.certs.layout import own_directory_of
from etcdtui.providers.certs.store import PkiStore
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import Script, script
from etcdtui.providers.setup.bootstrap import BootstrapStep, PreflightResult
from etcdtui.providers.setup.host_setup import HostSetup
from etcdtui.providers.ssh.bootstrap import member_setup, steps
from etcdtui.providers.ssh.bootstrap.discovery import (
    WrongRecords,
    announce,
    check_records,
    check_service,
    discovery_steps,
    registry_prefix,
    retract,
    size_key,
)
from etcdtui.providers.ssh.bootstrap.member_setup import BOOTSTRAP_PROBE_TIMEOUT, MemberInstall
from etcdtui.providers.ssh.bootstrap.preflight import preflight_hosts
from etcdtui.providers.ssh.capabilities import SshHostAccess, SshProvisioning
from etcdtui.providers.ssh.connection.hop import parse_host
from etcdtui.providers.ssh.host.detect.detection import ServiceSettings, is_configured
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.join.requirements import port_faults
from etcdtui.providers.ssh.host.releases import versions as releases
from etcdtui.providers.ssh.host.required_tools import missing_tools
from etcdtui.providers.ssh.host.settings.addresses import member_name
from etcdtui.providers.ssh.provider import SshProvider
from etcdtui.providers.tools import Work
from etcdtui.suggestions import Command
from etcdtui.tasks import Tasks

_ARE_ABSENT = Script(EXISTS, 'is_absent "$1" && is_absent "$2"')
_READ_ONLY_STEPS = ("check", "records", "service")
_CLIENT_URLS = "advertise-client-urls"


def _began_without_tls(settings: Mapping[str, str]) -> bool:
    """Return whether a member was set up for plain HTTP. After `certs enable`, its peer URL does not tell."""
    has_plain_clients = any(map(is_plain, split_urls(settings.get(_CLIENT_URLS, ""))))
    return has_plain_clients or bool(own_directory_of(settings.get("peer-trusted-ca-file", "")))


class SshBootstrapProvider(SshProvider):
    """SSH provider for a profile with a `bootstrap` section, which describes the cluster to create."""

    def __init__(
        self,
        profile: SshProfile,
        tls: ClientTls | None = None,
        credentials: Credentials | None = None,
        prompter: Prompter | None = None,
    ) -> None:
        super().__init__(profile, tls, credentials, prompter)
        assert profile.bootstrap is not None  # noqa: S101  # profiles without it use SshProvider
        home = paths.data_dir()
        self._store = PkiStore(home / "pki" / profile.name, profile.name)
        self._downloads = home / "releases"
        self._additional_urls: dict[str, None] = {}
        self.replan(profile.bootstrap)
        self.provisioning, self.host_access, self.bootstrap = _Provisioning(self), _HostAccess(self), self

    @property
    def boot(self) -> HostsBootstrap:
        settings = self._member_settings()
        if self._described.is_tls_implied and _began_without_tls(settings):
            return for_existing(replace(self._described, tls=Tls.NONE), settings)
        return for_existing(self._described, settings)

    def _member_settings(self) -> Mapping[str, str]:
        """Return the settings of a member that a bootstrap has set up; empty if none has been found."""
        hosts = list(self._inventory.by_id.values())
        for host in hosts:
            member = self._members.get(host.name) or MemberPlan(name=host.etcd.member_name)
            is_ours = host.etcd.config_file == etcd_config.config_file(self._described, member)
            if is_ours and PEER_URLS in host.etcd.settings:
                return host.etcd.settings

        # An account that may not read the files still sees the member list.
        urls = [url for member in self._listed_members for url in member.peer_urls]
        is_running = any(host.latest.pid for host in hosts)
        if not (urls and is_running):
            return {}

        client_urls = (url for member in self._listed_members for url in member.client_urls)
        return {PEER_URLS: urls[0], _CLIENT_URLS: ",".join(client_urls)}

    def _client_url(self, member: MemberPlan) -> str:
        """Return the URL at which to look for a member. TLS is no use without a certificate for it."""
        boot = self.boot
        is_unknown = boot.is_tls_implied and not self.is_set_up()
        if is_unknown and not (self.local_tls() or self.profile.host_tls):
            boot = replace(boot, tls=Tls.NONE)
        return etcd_config.client_url(boot, member)

    def service_settings(self, name: str, host_entry: SshHost) -> ServiceSettings:
        """Return the service settings from the profile, or else the settings that the bootstrap creates."""
        configured = super().service_settings(name, host_entry)
        member = self._members.get(name)
        if member is None or is_configured(configured):
            return configured
        return member_setup.host_profile(self._described, member)

    def data_dirs(self) -> dict[EtcdHost, str]:
        """Return the data directory of each host, falling back to the planned one before the bootstrap."""
        planned = {name: etcd_config.data_dir(self.boot, member) for name, member in self._members.items()}
        return {host: known or planned.get(host.name, "") for host, known in super().data_dirs().items()}

    def seeds(self) -> tuple[str, ...]:
        """Return the client URLs from the member table and the URLs that the hosts advertise."""
        planned = [self._client_url(member) for member in self.boot.members]
        hosts = list(self._inventory.by_id.values())
        advertised = [url for host in hosts for url in host.etcd.client_urls]

        # The member table still has a member that was removed. Its decommissioned host is not down.
        listed = self._listed_urls
        free = {host.name for host in hosts if host.available} if listed else set()
        urls = preferring_tls(dict.fromkeys([*planned, *advertised]))
        return tuple(url for url in urls if url in listed or self._planned_host_for(url) not in free)

    def _default_url(self, host: EtcdHost) -> str:
        member = self._members.get(host.name)
        return self._client_url(member) if member else super()._default_url(host)

    def host_for(self, url: str, *, may_guess: bool = False) -> EtcdHost:
        """Return the host that serves a URL. The member table takes precedence over detected URLs."""
        name = self._planned_host_for(url)
        return self.host(name) if name else super().host_for(url, may_guess=may_guess)

    def _planned_host_for(self, url: str) -> str:
        """Return the name of the host with this client URL in the member table, or an empty string."""
        parts = urlsplit(url)
        for name, member in self._members.items():
            if (parts.hostname, parts.port) == (member.dialed.strip("[]").lower(), member.client_port):
                return name
        return ""

    def client_tls(self, host: EtcdHost) -> ClientTls | None:
        """Return the profile's TLS files, else the generated ones."""
        if self._tls is not None or self.host_tls(host) is not None:
            return super().client_tls(host)
        if self.boot.tls is Tls.GENERATED:
            return self._store.client()
        return super().client_tls(host)

    def local_tls(self) -> TlsPaths | None:
        is_generated = self.boot.tls is Tls.GENERATED and self._store.bundle[1].exists()
        return self.profile.tls or (TlsPaths(*self._store.bundle) if is_generated else None)

    def uses_auto_tls(self, host: EtcdHost, url: str) -> bool:
        """Return whether the member uses auto TLS. This also works before its first start."""
        planned = self.boot.tls is Tls.AUTO and self._planned_host_for(url) == host.name
        return planned or super().uses_auto_tls(host, url)

    def _planned(self, host: str) -> NewNode | None:
        member = self._members.get(host)
        boot = self.boot
        if member is None:
            return None
        urls = etcd_config.peer_url(boot, member), etcd_config.client_url(boot, member)
        return NewNode(host, *urls, member=member.name)

    # -- additional hosts ------------------------------------------------------------------------------

    def _is_new(self, host: EtcdHost) -> bool:
        """Return whether a host needs a setup, as one in the member table does after a reinstallation."""
        return host.available and not self.joining.has_usable_setup(host)

    def _check_tls(self, host: EtcdHost) -> None:
        """Raise NodeError if the profile would set a host up without the TLS that the members use."""
        urls = (url for sibling in self.joining.siblings(host) for url in sibling.etcd.peer_urls)
        if self.boot.tls is Tls.NONE and any(url.startswith("https:") for url in urls):
            raise NodeError(
                f"the members use TLS, but `bootstrap` in the profile would add {host.name} without it",
                f"complete {Command('certs enable')}; that section then needs `tls: generated` with the "
                f"cluster's CA in {self._store.directory}, or `tls: provided` with your files",
            )

    def _plan_for(self, node: NewNode) -> MemberPlan:
        """Build a member table row for a new host. One in the table keeps the name that its paths have."""
        if planned := self._members.get(node.name):
            default_name = planned.name
        else:
            names = self.joining.member_names(self.host(node.name))
            default_name = member_name(node.name, names, set(names.values()))

        name = node.member or default_name
        peer = urlsplit(node.peer_url)
        client = urlsplit(node.client_url)
        ports = client.port or CLIENT_PORT, peer.port or PEER_PORT
        return MemberPlan(node.name, name, peer.hostname or "", *ports)

    def _check_release(self, sibling: EtcdHost) -> None:
        """Raise NodeError if the members run a different etcd version than the profile specifies."""
        planned = self.boot.release.version
        runs = sibling.releases.find().current if planned else ""
        if runs and runs != planned:
            raise NodeError(
                f"{sibling.name} runs etcd {sanitize(runs)}, but the profile would install {planned} on "
                "additional hosts",
                "set that version under `bootstrap: release` in the profile",
            )

    def _tarball(self) -> tuple[Path, str] | None:
        if self.boot.release.source not in (BinarySource.TARBALL, BinarySource.URL):
            return None
        return releases.local_tarball(self.boot.release, self._downloads)

    def _installs(self) -> list[MemberInstall]:
        return [MemberInstall(name, self.host, self.boot, m, self.name) for name, m in self._members.items()]

    # -- Bootstrappable ----------------------------------------------------------------------------------

    def is_set_up(self) -> bool:
        return bool(self._member_settings())

    def member_names(self) -> tuple[str, ...]:
        return tuple(member.name for member in self.boot.members)

    def peer_urls(self) -> tuple[str, ...]:
        return tuple(etcd_config.peer_url(self.boot, member) for member in self.boot.members)

    def additional_peer_urls(self) -> tuple[str, ...]:
        """Return the peer URLs of the additional hosts, including hosts decommissioned in the meantime."""
        for host in self._additional_hosts():
            self._additional_urls |= dict.fromkeys(host.etcd.peer_urls)
        return tuple(self._additional_urls)

    def additional_nodes(self) -> tuple[str, ...]:
        """Return the names of the hosts that joined the cluster but are not in the member table."""
        return tuple(host.name for host in self._additional_hosts())

    def _additional_hosts(self) -> tuple[EtcdHost, ...]:
        hosts = {host.name: host for host in self._inventory.by_id.values()}
        profile_urls = {url.rstrip("/") for url in self.peer_urls()}
        tokens = {
            member_setup.token_in(hosts[name].etcd.settings) for name in self._members if name in hosts
        } - {""}
        others = [host for name, host in hosts.items() if name not in self._members and not host.available]
        return tuple(
            host
            for host in others
            if profile_urls & steps.initial_peer_urls(host)
            or member_setup.token_in(host.etcd.settings) in tokens
        )

    def advice(self) -> tuple[str, ...]:
        """Return warnings about the member table, and the DNS records that it requires."""
        out = [sentence(problem) for problem in problems(self.boot)]
        if self.boot.discovery.by is Discovery.SRV:
            out += [f"DNS must have: {record}" for record in etcd_config.srv_records(self.boot)]
        return tuple(out)

    def bootstrap_steps(self) -> tuple[BootstrapStep, ...]:
        boot = self.boot
        titles = {
            **steps.TITLES,
            "check": f"check {', '.join(self._members)}",
            "release": f"install etcd {boot.release.version}",
            "tls": f"write the {'generated' if boot.tls is Tls.GENERATED else 'provided'} certificates",
        }

        def step(name: str) -> BootstrapStep:
            return BootstrapStep(
                name,
                titles[name],
                self.plan_step(name),
                read_only=name in _READ_ONLY_STEPS,
                starts=name == "start",
                ends=name == "undo start",
                undo=step(f"undo {name}") if f"undo {name}" in titles else None,
                final=name == "settle",
            )

        release = () if boot.release.source is BinarySource.INSTALLED else ("release",)
        tls = ("tls",) if boot.tls in (Tls.GENERATED, Tls.PROVIDED) else ()
        # Everything that only reads comes before the first change.
        reads = [name for name in discovery_steps(boot) if name in _READ_ONLY_STEPS]
        writes = [name for name in discovery_steps(boot) if name not in _READ_ONLY_STEPS]
        names = ("check", *reads, *release, "places", *tls, "files", *writes, "start", "settle")
        return tuple(map(step, names))

    def preflight(self) -> tuple[PreflightResult, ...]:
        """Check ports, data directory, architecture, clock, disk and certificates on all hosts."""
        pairs = [(self.host(name), member) for name, member in self._members.items()]
        results = preflight_hosts(pairs, self.boot, self.name)
        wrong = provided.client_errors(self.boot, self._tls, utc_now())
        if not wrong:
            return results
        of_all = next((result for result in results if not result.place), PreflightResult(""))
        return (*(s for s in results if s.place), replace(of_all, wrong=(*of_all.wrong, *wrong)))

    def is_untouched(self) -> bool:
        """Return whether no planned member has a configuration file or data. Never asks for a password."""
        for name, member in self._members.items():
            host = self.host(name)
            paths = etcd_config.config_file(self.boot, member), etcd_config.data_dir(self.boot, member)
            if not host.probed or host.shell.run_privileged(script(_ARE_ABSENT, *paths)).code != 0:
                return False
        return True

    def planned_nodes(self) -> tuple[str, ...]:
        return tuple(self._members)

    def wants_users(self) -> bool:
        return self.boot.auth

    def replan(self, boot: HostsBootstrap) -> None:
        self._described = boot
        self._members = {parse_host(member.host).host: member for member in boot.members}

    def teardown_steps(self, *, delete: bool) -> tuple[BootstrapStep, ...]:
        """Return the steps that remove everything except the etcd binaries, including on additional hosts."""
        known = [self.host(name).etcd.settings for name in self._members]
        token = next(filter(None, map(member_setup.token_in, known)), "")
        if not token:
            # The token stays empty if the host is unreachable. Each teardown step checks the hosts again
            # before it removes anything.
            with suppress(ProviderError):
                token = self._installs()[0].token()
        additional = self._additional_hosts()
        return tuple(
            BootstrapStep(
                steps.teardown_id(name, token, additional),
                steps.TITLES[name],
                self._plan_teardown(name, token, additional),
                ends=name == "stop",
            )
            for name in ("stop", "data delete" if delete else "data aside", "files away")
        )

    def plan_step(self, step: str) -> Operation:
        name, token, also = steps.split(step)
        installs = self._installs()
        if plan := steps.ON_MEMBERS.get(name):
            return steps.together([plan(install) for install in installs])
        if plan := steps.UNDO_ON_MEMBERS.get(name):
            return steps.together([plan(install) for install in installs], remark=steps.UNDO_SCOPE)
        match name:
            case "check":
                summary = "ports, data directory, architecture, clock, disk space, 100 synced writes"
                return Operation(f"{summary}; leaves no files", self._check)
            case "release":
                tarball = cache(self._tarball)
                source = steps.release_source(self.boot.release)
                return steps.together(
                    [install.plan_release(tarball) for install in installs], tarball, source
                )
            case "tls":
                return self._plan_certificates()
            case "files":
                new_token = cache(self._token)
                remark = f"`etcdtui render {self.name}` prints them"
                return steps.together(
                    [install.plan_files(new_token) for install in installs], new_token, remark
                )
            case "records" | "service" | "announce":
                return self._plan_discovery(name)
            case "undo announce":
                return Operation(
                    f"delete the keys below {registry_prefix(self.boot, self.name)}", self._retract
                )
            case "stop" | "data aside" | "data delete" | "files away":
                additional = [self.host(host) for host in also]
                self._require_own(additional)
                return self._plan_teardown(name, token, additional)
        raise ProviderError(f"{self.name}: unknown bootstrap step: {sanitize(step, 80)}")

    def _plan_teardown(self, name: str, token: str, additional: Sequence[EtcdHost]) -> Operation:
        installs = self._installs()
        remaining = [host for host in additional if not host.available]
        if name == "stop":
            parts = [install.plan_stop() for install in installs]
            parts += (host.service.plan_stop() for host in remaining)
        elif name == "files away":
            parts = [install.plan_remove_files() for install in installs]
            parts += (steps.plan_decommission(host, self.boot, self.name) for host in remaining)
        else:
            delete = name == "data delete"
            parts = [install.plan_remove_data(delete=delete) for install in installs]
            parts += (steps.plan_remove_additional_data(host, delete=delete) for host in remaining)
        # Check all hosts before changing any, because a partial stop could cost the quorum.
        data = name in ("data aside", "data delete")
        checks = [partial(install.require_own, token, data=data) for install in installs]
        operation = steps.together(parts, lambda: steps.run_on_all(checks))

        def perform() -> StepResult | str:
            result = operation.perform()
            if name == "files away":
                self._forget_members()
            return result

        return replace(operation, perform=perform)

    def _forget_members(self) -> None:
        """Detect the hosts again, so that a new cluster gets no settings of a destroyed cluster."""
        with suppress(ProviderError):
            steps.run_on_all(self.host(name).refresh for name in self._members)

    def _require_plain_cluster(self) -> None:
        """Raise ProviderError if the plan lacks TLS only because of a cluster that is gone."""
        if self.boot.tls is self._described.tls or self._additional_hosts():
            return
        if not any(steps.run_on_all(install.token for install in self._installs())):
            self._forget_members()
            text = f"{self.name}: the plan is for a cluster without TLS, which no host has any more"
            raise ProviderError(text, "make a new plan", final=True)

    def _require_own(self, additional: Sequence[EtcdHost]) -> None:
        """Raise NodeError if an additional host has joined another cluster since the plan was created."""
        steps.run_on_all(partial(host.probe, BOOTSTRAP_PROBE_TIMEOUT, full=True) for host in additional)
        cluster_hosts = self._additional_hosts()
        if strangers := [
            host.name for host in additional if host not in cluster_hosts and not host.available
        ]:
            text = f"{', '.join(strangers)}: etcd now belongs to another cluster"
            raise NodeError(text, "nothing of that cluster was removed; create a new plan", final=True)

    def _token(self) -> str:
        """Return the cluster token that this bootstrap already wrote to a host, or a new token.

        Raises ProviderError if a host's token cannot be read, because members with different tokens cannot
        form a cluster.
        """
        if self.boot.token:
            return self.boot.token
        begun = sorted(set(steps.run_on_all(install.token for install in self._installs())) - {""})
        if len(begun) > 1:
            tokens = sanitize(", ".join(begun))
            raise ProviderError(
                f"{self.name}: the hosts have configuration files from different bootstraps: {tokens}",
                "undo the interrupted bootstrap first",
                command=Command("plans"),
            )
        planned = etcd_config.token_of(self.boot, self.name)
        return begun[0] if begun else etcd_config.unique_token(planned, secrets.randbits(32))

    def _check(self) -> str:
        is_local = self.boot.release.source is BinarySource.TARBALL
        with Tasks("") as tasks:
            tarball = tasks.submit("tarball", self._tarball if is_local else lambda: None)
            results = self.preflight()
        tarball.result()
        if wrong := [text for result in results for text in result.sentences(result.obstacles)]:
            raise ProviderError("; ".join(wrong))
        self._require_plain_cluster()
        summary = [f"{result.place}: {result.summary}" for result in results if result.summary]
        advice = [text for result in results for text in result.sentences(result.advice)]
        return "; ".join([*summary, *(f"advice: {text}" for text in advice)])

    def _plan_certificates(self) -> Operation:
        store = self._store
        on_hosts = steps.together([install.plan_certificates(store) for install in self._installs()])
        if self.boot.tls is not Tls.GENERATED:
            return on_hosts

        def perform() -> StepResult:
            result = StepResult.of(on_hosts.perform())
            store.client()
            return result.then(f"client certificate for this machine: {', '.join(map(str, store.bundle))}")

        return Operation(f"{store.describe()}; {on_hosts.summary}", perform, on_hosts.commands)

    # -- discovery -----------------------------------------------------------------------------------------

    def _plan_discovery(self, step: str) -> Operation:
        """Check DNS, check the service or register the members, unless the cluster already exists."""
        boot = self.boot
        installs = self._installs()
        first = installs[0]

        def perform() -> str:
            if first.is_finalized():
                return "the cluster has been bootstrapped already"
            if step == "records":
                return "; ".join(steps.run_on_all(partial(check_records, i.host, boot) for i in installs))
            if step == "service":
                return check_service(first.host, boot)
            return announce(self.dial, boot, self.name, lambda: first.record.add("announced"))

        def refuse_wrong_records() -> None:
            try:
                perform()
            except WrongRecords:
                raise
            except ProviderError as error:
                # The step reports a host or a nameserver that does not answer.
                log_error("records", error)

        if step == "records":
            summary = f"query every host's nameservers for: {'; '.join(etcd_config.srv_records(boot))}"
            return Operation(summary, perform, check=refuse_wrong_records)

        if step == "service":
            summary = f"GET {boot.discovery.url}/_config/size, from {first.name}"
        else:
            service = ", ".join(boot.discovery.endpoints[:1])
            summary = f"put {len(boot.members)} at {size_key(boot, self.name)} of {service}"
        return Operation(summary, perform)

    def _retract(self) -> str:
        record = self._installs()[0].record
        if not record.has("announced"):
            return "this bootstrap registered nothing with the discovery service"
        result = retract(self.dial, self.boot, self.name)
        record.drop("announced")
        return result


class _Provisioning(SshProvisioning):
    _provider: SshBootstrapProvider

    def check_prepare(self, node: NewNode) -> None:
        """Run the preflight checks if the host is new."""
        host = self._host(node.name)
        is_new = self._provider._is_new(host)
        # A member that is replaced in place keeps its own URLs, and takes nothing from the profile.
        if is_new or node == self._provider._planned(host.name):
            self._provider._check_tls(host)
        if not is_new:
            return super().check_prepare(node)
        # The preflight treats a port as taken if it is in use on any address of the host. `port_faults`
        # checks the node's own URLs instead.
        results = preflight_hosts(
            [(host, self._provider._plan_for(node))],
            self._provider.boot,
            self._provider.name,
            check_ports=False,
        )
        wrong = [text for result in results for text in result.obstacles]
        if wrong := [*wrong, *port_faults(host, (node.peer_url, node.client_url))]:
            hint = "fix this first; the membership has not changed"
            raise NodeError(f"{host.name}: {'; '.join(wrong)}", hint)
        return None

    def plan_prepare(self, node: NewNode, initial_cluster: Mapping[str, str]) -> Operation:
        """Prepare a node. A host without a usable setup is set up like the bootstrapped hosts."""
        host = self._host(node.name)
        if not host.probed or host.available:
            host.probe(full=True)
        if not self._provider._is_new(host):
            return super().plan_prepare(node, initial_cluster)
        member = self._provider._plan_for(node)
        sibling = self._provider.joining.sibling(host)
        self._provider._check_release(sibling)
        members = {name: urls for name, urls in initial_cluster.items() if name != node.name}
        members[member.name] = initial_cluster.get(node.name, node.peer_url)
        install = MemberInstall(host.name, self._host, self._provider.boot, member, self._provider.name)
        join = install.plan_join(
            members,
            member_setup.token_in(sibling.etcd.settings),
            self._provider._store,
            self._provider._tarball,
        )
        return replace(join, check=lambda: self.check_prepare(node))


class _HostAccess(SshHostAccess):
    _provider: SshBootstrapProvider

    def plan_setup(self, node: NewNode, ca_key: str, taken: Collection[str]) -> HostSetup:
        """Return only the warnings about provided certificates. `plan_prepare` installs everything."""
        del ca_key, taken
        if self._provider.boot.tls is not Tls.PROVIDED or not self._provider._is_new(self._host(node.name)):
            return HostSetup()
        problems = provided.host_problems(self._provider.boot, self._provider._plan_for(node), utc_now())
        return HostSetup(notes=tuple(warning(problem.text) for problem in problems))

    def missing_tools(self, node: str, work: Collection[Work]) -> tuple[str, ...]:
        if Work.INSTALL in work and self._provider.boot.release.source is not BinarySource.INSTALLED:
            work = (*work, Work.UNPACK)
        return missing_tools(self._host(node).files, work)
