"""The SSH provider for profiles whose cluster is bootstrapped by etcdtui."""

from __future__ import annotations

import contextlib
import secrets
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

from etcdtui import paths
from etcdtui.config.profiles import TlsPaths
from etcdtui.config.remote import SshHost, SshProfile
from etcdtui.errors import NodeError, ProviderError
from etcdtui.etcd.access import ClientTls, Credentials
from etcdtui.model.bootstrap import (
    CLIENT_PORT,
    PEER_PORT,
    Discovery,
    HostsBootstrap,
    MemberPlan,
    Runner,
    Source,
    Tls,
    problems,
    sentence,
)
from etcdtui.model.settings import etcd_config
from etcdtui.model.text import sanitize
from etcdtui.providers.base import Prompter
from etcdtui.providers.bootstrap import BootstrapStep, PreflightResult, Progress
from etcdtui.providers.capabilities import NewNode
from etcdtui.providers.certs import provided
from etcdtui.providers.certs.issue import utc_now
from etcdtui.providers.certs.store import PkiStore
from etcdtui.providers.ssh.bootstrap import files, steps
from etcdtui.providers.ssh.bootstrap.discovery import (
    announce,
    check_records,
    check_service,
    discovery_steps,
    retract,
)
from etcdtui.providers.ssh.bootstrap.files import MemberInstall
from etcdtui.providers.ssh.bootstrap.preflight import preflight_hosts
from etcdtui.providers.ssh.connection.hop import parse_host
from etcdtui.providers.ssh.host import releases
from etcdtui.providers.ssh.host.detect import ServiceSettings, is_configured
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.provisioning import is_remembered
from etcdtui.providers.ssh.host.requirements import port_faults
from etcdtui.providers.ssh.host.settings import member_name
from etcdtui.providers.ssh.provider import SshProvider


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

    def _service_settings(self, name: str, own: SshHost) -> ServiceSettings:
        """Return the service settings from the profile, or else the settings that the bootstrap creates."""
        configured, member = super()._service_settings(name, own), self._members.get(name)
        if member is None or is_configured(configured):
            return configured
        return files.host_profile(self.boot, member)

    def _data_dirs(self) -> dict[EtcdHost, str]:
        """Return the data directory of each host, falling back to the planned one before the bootstrap."""
        planned = {name: etcd_config.data_dir(self.boot, member) for name, member in self._members.items()}
        return {host: known or planned.get(host.name, "") for host, known in super()._data_dirs().items()}

    def seeds(self) -> tuple[str, ...]:
        """Return the client URLs from the member table and the URLs that the hosts advertise."""
        planned = [etcd_config.client_url(self.boot, member) for member in self.boot.members]
        advertised = [url for host in list(self._hosts.values()) for url in host.etcd.client_urls]
        return tuple(dict.fromkeys([*planned, *advertised]))

    def _default_url(self, host: EtcdHost) -> str:
        member = self._members.get(host.name)
        return etcd_config.client_url(self.boot, member) if member else super()._default_url(host)

    def host_for(self, url: str) -> EtcdHost:
        """Return the host that serves a URL. The member table takes precedence over detected URLs."""
        name = self._planned_host_for(url)
        return self._host(name) if name else super().host_for(url)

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
        member, boot = self._members.get(host), self.boot
        if member is None:
            return None
        urls = etcd_config.peer_url(boot, member), etcd_config.client_url(boot, member)
        return NewNode(host, *urls, member=member.name)

    # -- additional hosts ------------------------------------------------------------------------------

    def describe_prepare(self, node: NewNode) -> str:
        """Describe how a node will be prepared. Runs the preflight checks if the host is new."""
        host = self._host(node.name)
        if not self._is_new(host):
            return super().describe_prepare(node)
        member = self._plan_for(node)
        description = self._describe_join(member, self._provisioning.sibling(host))
        results = preflight_hosts([(host, member)], self.boot, self.name)
        # The preflight treats a port as taken if it is in use on any address of the host. `port_faults`
        # checks the node's own URLs instead.
        wrong = [text for result in results for text in result.wrong if not text.startswith("port")]
        if wrong := [*wrong, *port_faults(host, (node.peer_url, node.client_url))]:
            hint = "fix this first; the membership has not changed"
            raise NodeError(f"{host.name}: {'; '.join(wrong)}", hint)
        return host.shell.describe(description, root=self.boot.runner is Runner.SYSTEMD)

    def prepare_node(self, node: NewNode, initial_cluster: Mapping[str, str]) -> str:
        """Prepare a node. A host outside the member table is set up like the bootstrapped hosts."""
        host = self._host(node.name)
        if not host.probed or host.available:
            host.refresh()
        if not self._is_new(host):
            return super().prepare_node(node, initial_cluster)
        self._check_release(self._provisioning.sibling(host))
        member, members = self._plan_for(node), dict(initial_cluster)
        members[member.name] = members.pop(node.name)
        token = files.token_in(self._provisioning.sibling(host).etcd.settings)
        return self._install(host, member, token).join(members, self._store, self._tarball(lambda _: None))

    def _is_new(self, host: EtcdHost) -> bool:
        """Return whether a host is not in the member table and was never set up."""
        return host.name not in self._members and host.available and not is_remembered(host)

    def _plan_for(self, node: NewNode) -> MemberPlan:
        """Build a member table row for an additional host."""
        names = self._provisioning.member_names(self._host(node.name))
        name = node.member or member_name(node.name, names, set(names.values()))
        peer, client = urlsplit(node.peer_url), urlsplit(node.client_url)
        ports = client.port or CLIENT_PORT, peer.port or PEER_PORT
        return MemberPlan(node.name, name, peer.hostname or "", *ports)

    def _describe_join(self, member: MemberPlan, sibling: EtcdHost) -> str:
        """Describe the files to install on a new host. Raises ProviderError for unusable certificates."""
        boot = self.boot
        self._check_release(sibling)
        parts = []
        if boot.release.source is not Source.INSTALLED:
            parts.append(f"install etcd {boot.release.version} into {releases.target_of(boot)}")
        if boot.tls is Tls.PROVIDED:
            files.certificates(boot, member, self._store)
            problems = provided.host_problems(boot, member, utc_now())
            if wrong := [problem.text for problem in problems if problem.is_fatal]:
                raise NodeError(f"{member.host}: {'; '.join(wrong)}")
            parts += (f"warning: {problem.text}" for problem in problems)
        if boot.tls in (Tls.PROVIDED, Tls.GENERATED):
            parts.append(f"{etcd_config.tls_dir(boot, member)}/*.pem")
        parts += files.paths_of(boot, member)
        urls = f"peer {etcd_config.peer_url(boot, member)}, client {etcd_config.client_url(boot, member)}"
        return f"like the other members: {', '.join(parts)}; named {member.name}, {urls}"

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

    def _tarball(self, progress: Progress) -> tuple[Path, str] | None:
        if self.boot.release.source not in (Source.TARBALL, Source.URL):
            return None
        return releases.local_tarball(self.boot.release, self._downloads, progress)

    def _install(self, host: EtcdHost, member: MemberPlan, token: str = "") -> MemberInstall:
        return MemberInstall(host, self.boot, member, self.name, token)

    # -- Bootstrappable ----------------------------------------------------------------------------------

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
        return steps.additional_hosts(self._hosts, self._members, self.peer_urls())

    def advice(self) -> tuple[str, ...]:
        """Return warnings about the member table, and the DNS records that it requires."""
        out = [sentence(problem) for problem in problems(self.boot)]
        if self.boot.discovery.by is Discovery.SRV:
            out += [f"DNS must have: {record}" for record in etcd_config.srv_records(self.boot)]
        return tuple(out)

    def bootstrap_steps(self) -> tuple[BootstrapStep, ...]:
        boot, describe_all = self.boot, self._describe_all_hosts
        probe = "ports, data directory, architecture, clock, disk space, 100 synced writes; leaves no files"
        out = [BootstrapStep("check", f"check {', '.join(self._members)}", probe, read_only=True)]
        if boot.release.source is not Source.INSTALLED:
            out.append(BootstrapStep("release", f"install etcd {boot.release.version}", steps.release(boot)))
        out.append(steps.host_step("places", describe_all))
        if boot.tls in (Tls.GENERATED, Tls.PROVIDED):
            owner = f"root:{boot.run_as_user} " if boot.runner is Runner.SYSTEMD else ""
            keys = f"{owner}{files.key_mode(boot):04o}"
            call = describe_all(lambda boot, m: f"{etcd_config.tls_dir(boot, m)}/*.pem (keys {keys})")
            generated = boot.tls is Tls.GENERATED
            title = f"write the {'generated' if generated else 'provided'} certificates"
            out.append(
                BootstrapStep("tls", title, f"{self._store.describe()}; {call}" if generated else call)
            )
        config = steps.host_step("files", describe_all)
        out.append(replace(config, call=f"{config.call}; `etcdtui render {self.name}` prints them"))
        out += discovery_steps(boot, self.name, next(iter(self._members)))
        out += [
            steps.host_step("start", describe_all, starts=True),
            steps.host_step("settle", describe_all, final=True),
        ]
        return tuple(steps.with_undo(step, describe_all) for step in out)

    def preflight(self) -> tuple[PreflightResult, ...]:
        """Check ports, data directory, architecture, clock, disk and certificates on all hosts."""
        pairs = [(self._host(name), member) for name, member in self._members.items()]
        results = preflight_hosts(pairs, self.boot, self.name)
        wrong = provided.client_errors(self.boot, self._tls, utc_now())
        if not wrong:
            return results
        of_all = next((result for result in results if not result.place), PreflightResult(""))
        return (*(s for s in results if s.place), replace(of_all, wrong=(*of_all.wrong, *wrong)))

    def wants_users(self) -> bool:
        return self.boot.auth

    def replan(self, boot: HostsBootstrap) -> None:
        self.boot = boot
        self._members = {parse_host(member.host).host: member for member in boot.members}

    def teardown_steps(self, *, delete: bool) -> tuple[BootstrapStep, ...]:
        """Return the steps that remove everything except the etcd binaries, including on additional hosts."""
        known = [self._host(name).etcd.settings for name in self._members]
        token = next(filter(None, map(files.token_in, known)), "")
        if not token:
            # The token stays empty if the host is unreachable. Each teardown step checks the hosts again
            # before it removes anything.
            with contextlib.suppress(ProviderError):
                token = self._first_install().token()
        own = steps.teardown(self._describe_all_hosts, token, delete=delete)
        return steps.with_additional_hosts(own, self._additional_hosts(), self.describe_stop)

    def _describe_all_hosts(self, describe: steps.Describe) -> str:
        return "; ".join(f"{name}: {describe(self.boot, member)}" for name, member in self._members.items())

    def run_step(self, step: str, progress: Progress) -> str:
        """Run a step by name, even if the profile has changed and would no longer produce that step.

        Raises ProviderError with the name of the host that failed.
        """
        name, token, also = steps.split(step)
        additional = [self._host(host) for host in also]
        self._require_own(additional)
        if name in steps.STEPS:
            return self._run_on_members(steps.STEPS[name].do, token=self._token() if name == "files" else "")
        undone = name.removeprefix(steps.UNDO)
        if undone != name and undone in steps.UNDO_STEPS:
            return self._run_on_members(steps.UNDO_STEPS[undone].do)
        match name:
            case "check":
                return self._check()
            case "release":
                tarball = self._tarball(progress)
                return self._run_on_members(lambda install: install.install_release(tarball, progress))
            case "tls":
                return self._install_certificates()
            case "records" | "service" | "announce":
                return self._discovery(name)
            case "undo announce":
                return self._retract()
            case "stop":
                # Check all hosts before stopping any, because a partial stop could cost the quorum.
                self._run_on_members(lambda install: install.require_own(token))
                return self._run_on_members(MemberInstall.stop, additional)
            case "data aside" | "data delete":
                delete = name == "data delete"
                self._run_on_members(lambda install: install.require_own(token, data=True))
                also_remove = partial(steps.remove_additional_data, delete=delete)
                return self._run_on_members(
                    lambda install: install.remove_data(delete=delete), additional, also_remove
                )
            case "files away":
                self._run_on_members(lambda install: install.require_own(token))
                decommission = partial(steps.decommission, boot=self.boot, cluster=self.name)
                return self._run_on_members(MemberInstall.remove_files, additional, decommission)
        raise ProviderError(f"{self.name}: unknown bootstrap step: {sanitize(step, 80)}")

    def _require_own(self, additional: Sequence[EtcdHost]) -> None:
        """Raise NodeError if an additional host has joined another cluster since the plan was created."""
        steps.run_on_all([partial(steps.probe, host) for host in additional])
        own = self._additional_hosts()
        if strangers := [host.name for host in additional if host not in own and not host.available]:
            text = f"{', '.join(strangers)}: etcd now belongs to another cluster"
            raise NodeError(text, "nothing of that cluster was removed; create a new plan")

    def _run_on_members(
        self,
        work: Callable[[MemberInstall], str],
        additional: Sequence[EtcdHost] = (),
        also: Callable[[EtcdHost], str] = steps.stop,
        token: str = "",
    ) -> str:
        """Run `work` for every member in the member table, and `also` on every additional host."""
        jobs = [
            partial(work, self._install(self._host(name), member, token))
            for name, member in self._members.items()
        ]

        def unless_done(host: EtcdHost) -> str:
            return f"{host.name}: decommissioned already" if host.available else also(host)

        return steps.run_on_all([*jobs, *(partial(unless_done, host) for host in additional)])

    def _token(self) -> str:
        """Return the cluster token that this bootstrap already wrote to a host, or a new token.

        Raises ProviderError if a host's token cannot be read, because members with different tokens cannot
        form a cluster.
        """
        if self.boot.token:
            return self.boot.token
        begun: list[str] = []

        def read(install: MemberInstall) -> str:
            begun.extend(filter(None, [install.token()]))
            return ""

        self._run_on_members(read)
        if len(set(begun)) > 1:
            tokens = sanitize(", ".join(sorted(set(begun))))
            raise ProviderError(
                f"{self.name}: the hosts have configuration files from different bootstraps: {tokens}",
                "undo the interrupted bootstrap first (`etcdtui plans`)",
            )
        planned = etcd_config.token_of(self.boot, self.name)
        return begun[0] if begun else etcd_config.unique_token(planned, secrets.randbits(32))

    def _check(self) -> str:
        results = self.preflight()
        if wrong := [text for result in results for text in result.sentences(result.wrong)]:
            raise ProviderError("; ".join(wrong))
        summary = [f"{result.place}: {result.summary}" for result in results if result.summary]
        advice = [text for result in results for text in result.sentences(result.advice)]
        return "; ".join([*summary, *(f"advice: {text}" for text in advice)])

    def _install_certificates(self) -> str:
        result = self._run_on_members(lambda install: install.install_certificates(self._store))
        if self.boot.tls is not Tls.GENERATED:
            return result
        self._store.client()
        return f"{result}; client certificate for this machine: {', '.join(map(str, self._store.bundle))}"

    # -- discovery -----------------------------------------------------------------------------------------

    def _first_install(self) -> MemberInstall:
        name, member = next(iter(self._members.items()))
        return self._install(self._host(name), member)

    def _discovery(self, step: str) -> str:
        """Run a discovery step: check DNS, check the service or register the members.

        Skipped if the cluster already exists.
        """
        first = self._first_install()
        if first.is_finalized():
            return "the cluster has been bootstrapped already"
        if step == "records":
            return self._run_on_members(lambda install: check_records(install.host, self.boot))
        if step == "service":
            return check_service(first.host, self.boot)
        return announce(self.dial, self.boot, self.name, lambda: first.record.add("announced"))

    def _retract(self) -> str:
        record = self._first_install().record
        if not record.has("announced"):
            return "this bootstrap registered nothing with the discovery service"
        result = retract(self.dial, self.boot, self.name)
        record.drop("announced")
        return result
