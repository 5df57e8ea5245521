"""Finds hosts without a member, provisions them like the other hosts, and decommissions or reuses them."""

import contextlib
import posixpath
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import replace
from functools import partial
from urllib.parse import urlsplit

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, ManagedElsewhere, NodeError, ProviderError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.notes import StepResult
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.settings.urls import client_schemes, preferring_tls, split_urls
from etcdtui.model.state.advertised import is_loopback, parse_ip
from etcdtui.model.state.membership import initial_cluster_flag
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.certs.layout import own_directory_of
from etcdtui.providers.operation import Operation, is_for_review
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.shell import SAFELY, shown
from etcdtui.providers.ssh.host.data.history import HostHistory
from etcdtui.providers.ssh.host.detect.detection import DetectedService
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.files import stamp
from etcdtui.providers.ssh.host.host import RETIRED
from etcdtui.providers.ssh.host.join.new_host_files import (
    adapt_path,
    command_like,
    config_like,
    files_like,
    image_of,
    kubespray_host,
    log_like,
)
from etcdtui.providers.ssh.host.join.new_host_install import (
    PACKAGE_HINT,
    exists,
    full_path,
    is_wiped,
    missing_binaries,
    permissions_like,
)
from etcdtui.providers.ssh.host.join.requirements import check_host
from etcdtui.providers.ssh.host.join.retirement import (
    forget_setup,
    is_remembered,
    recommission,
    record_retirement,
    recorded_program,
)
from etcdtui.providers.ssh.host.service.manager import (
    Manager,
)
from etcdtui.providers.ssh.host.service.managers import manager_of, manager_type
from etcdtui.providers.ssh.host.settings.addresses import (
    adapt_to_host,
    hostname,
    matching_address,
    member_name,
    with_host,
)
from etcdtui.providers.ssh.host.settings.changes import change_settings
from etcdtui.providers.ssh.host.settings.source import ADMIN_UNIT_DIR, SettingsSource
from etcdtui.providers.ssh.host.settings.sources import owner, read
from etcdtui.suggestions import Command, Option


class Provisioning:
    """Finds the hosts of a profile that can run a new member, and provisions them.

    Args:
        name: the profile's name.
        hosts: returns the hosts by name.
        dial: returns the API of a client URL.
        planned: returns the member that the profile plans for a host, or None.
    """

    def __init__(
        self,
        name: str,
        hosts: Callable[[], Mapping[str, EtcdHost]],
        dial: Callable[[str], EtcdWriter],
        planned: Callable[[str], NewNode | None],
    ) -> None:
        self._name = name
        self._hosts = hosts
        self._dial = dial
        self._planned = planned

    # -- hosts that run members ----------------------------------------------------------------------

    def siblings(self, other: EtcdHost) -> list[EtcdHost]:
        """Return the other hosts that run members: running ones first, then by the most common manager."""
        hosts = [h for h in self._hosts().values() if h is not other and h.etcd.peer_urls and not h.available]
        kinds = Counter(host.etcd.manager for host in hosts)
        return sorted(
            hosts, key=lambda host: (not host.latest.run_state.has_process, -kinds[host.etcd.manager])
        )

    def sibling(self, other: EtcdHost) -> EtcdHost:
        """Return a host to use as the template for `other`. Raises ManagedElsewhere or ProviderError."""
        known = [host for host in self.siblings(other) if host.etcd.is_known and host.etcd.client_urls]
        templates = [host for host in known if _can_be_copied(host.etcd)]
        if known and not templates:
            raise _managed_elsewhere(other, known[0])

        for host in templates:
            if not host.etcd.is_pod or _runs_pods(other, host.etcd.manifest):
                return host
        raise ProviderError(f"{self._name}: no member's host can serve as a template for {other.name}")

    def member_names(self, other: EtcdHost) -> dict[str, str]:
        """Return the names of the members on the other hosts, by host."""
        return {
            h.address or h.given_name: h.etcd.member_name for h in self.siblings(other) if h.etcd.member_name
        }

    # -- available hosts -------------------------------------------------------------------------------

    def propose(self, count: int) -> tuple[NewNode, ...]:
        """Return `count` available hosts. Raises ProviderError if there are fewer."""
        free = self.available()
        if len(free) < count:
            summary = f"{plural(len(free), 'host')} of the profile without a member"
            unseen = [f"; {h.name}: {h.connection.why()}" for h in self._hosts().values() if not h.probed]
            unseen += (f"; {h.name}: {PACKAGE_HINT}" for h in self._hosts().values() if _is_unconfigured(h))
            raise ProviderError(
                f"{self._name}: {summary}, {count} needed{''.join(unseen)}",
                f"name any host that ssh can reach in {Option('node')}",
            )
        return free[:count]

    def available(self) -> tuple[NewNode, ...]:
        """Return the hosts without a member, with URLs modeled on the other hosts. Raises ProviderError."""
        members = self._member_urls()
        if not members:
            raise ProviderError(f"{self._name}: no member is responding, so the available hosts are unknown")
        hosts = self._hosts().values()
        self._unlock(hosts)
        free = [host for host in hosts if host.available and host.probed]
        # Prefer hosts that ran a member before: they are already set up, and clients know their addresses.
        nodes = [self._node(host) for host in (*filter(_is_emptied, hosts), *free)]
        # The host of a member that is merely down is not available.
        return tuple(node for node in nodes if node.peer_url not in members)

    def blank(self, peer_urls: Collection[str]) -> NewNode | None:
        """See `HostAccess.blank_node`."""
        for host in self._hosts().values():
            with suppress(ProviderError):
                if host.available and (node := self._node(host)).peer_url in peer_urls:
                    return node
        return None

    def _unlock(self, hosts: Iterable[EtcdHost]) -> None:
        """Enable sudo on hosts where only root can check for existing member data."""
        for host in hosts:
            with suppress(ProviderError):
                seen = host.available or host.etcd.peer_urls or host.shell.has_passwordless_root()
                if not seen and host.shell.unlock():
                    host.probe(full=True)

    def _member_urls(self) -> frozenset[str]:
        """Return the peer URLs in the member list of the first member that responds; empty if none does."""
        for host in self._hosts().values():
            for url in host.etcd.client_urls[:1]:
                with contextlib.closing(self._dial(url)) as api, suppress(EtcdtuiError):
                    return frozenset(url for m in api.member_list(2.0) for url in m.peer_urls)
        return frozenset()

    def _node(self, host: EtcdHost) -> NewNode:
        if planned := self._planned(host.name):
            return planned
        if not host.available:
            return NewNode(host.name, host.etcd.peer_urls[0], _client_url(host.etcd))
        sibling = next((h for h in self.siblings(host) if h.etcd.client_urls), None)
        if sibling is None:
            raise ProviderError(f"{self._name}: no host is known to run a member, so addresses are unknown")
        peer = sibling.etcd.peer_urls[0]
        client = _client_url(sibling.etcd)
        if is_loopback(peer) or not is_loopback(client):
            client = with_host(client, matching_address(host, sibling, client))
        return NewNode(host.name, with_host(peer, matching_address(host, sibling, peer)), client)

    # -- setting up --------------------------------------------------------------------------------------

    def has_usable_setup(self, host: EtcdHost) -> bool:
        """Return whether a decommissioned host has a setup that `certs enable` has not left behind."""
        if not is_remembered(host):
            return False

        record = host.kept(RETIRED)
        siblings = self.siblings(host)
        schemes = record.get("client_schemes")
        if schemes and siblings and schemes != client_schemes(siblings[0].etcd.settings):
            return False

        return all(
            name in record.get("settings", {})
            for sibling in siblings
            for name, path in tls_settings(sibling.etcd.settings).items()
            if own_directory_of(path)
        )

    def check(self, host: EtcdHost, node: NewNode) -> None:
        """Raise NodeError if the host cannot run a member."""
        if host.available and not self.has_usable_setup(host):
            sibling = self.sibling(host)
            pattern, changes, _ = self.like_sibling(host, sibling, node, {})
            if manager_type(pattern.manager).keeps_command:
                command_like(pattern, changes, host.name)
                config_like(pattern, changes, host.name)
            else:
                files_like(pattern, changes, {}, host.name)
            settings = {**pattern.settings, **changes}
            program = program_of(pattern)
            _require_program(host, program, _account(host, sibling, pattern))
            listening = [url for key in _LISTENING for url in settings.get(key, "").split(",")]
            # `Setup` copies a missing binary, or refuses.
            is_missing = program.startswith("/") and not exists(host, program)
            data_dir = settings["data-dir"]
            if exists(host, f"{data_dir}/member/wal"):
                problem = f"{host.name}: {sanitize(data_dir)} holds the data of another etcd"
                raise NodeError(problem, "move it away first; the membership has not been changed")
            wal_dir = settings.get("wal-dir", "")
            account = owner(host.files, pattern) if wal_dir else ""
            check_host(host, sibling, "" if is_missing else program, data_dir, listening, wal_dir, account)
        elif host.available:
            memo = host.kept(RETIRED)
            others = self.siblings(host)
            program = recorded_program(memo)
            data_dir, wal_dir, account = (str(memo.get(key, "")) for key in ("data_dir", "wal_dir", "owner"))
            check_host(host, others[0] if others else host, program, data_dir, (), wal_dir, account)
        else:
            source = read(host)
            self._require_closed(host, node, source.settings)
            wal_dir = host.data_dir.wal_path()
            account = owner(host.files, source) if wal_dir else ""
            program = full_path(program_of(source), host.etcd.cwd)
            if not is_for_review() and is_wiped(host) and (others := self.siblings(host)):
                # A diagnosis tries the plan before `locate_replaced` has made this a blank host.
                missing_binaries(host, others, program)
                program = ""
            check_host(host, host, program, host.data_dir.path(), (), wal_dir, account)

    def _require_closed(self, host: EtcdHost, node: NewNode, settings: Mapping[str, str]) -> None:
        """Raise NodeError if a host that left without being decommissioned would bring plain HTTP back."""
        siblings = self.siblings(host)
        is_closed = bool(siblings) and "http" not in client_schemes(siblings[0].etcd.settings)
        if is_closed and "http" in client_schemes(settings) and node.peer_url not in self._member_urls():
            raise NodeError(
                f"{host.name} would serve clients over plain HTTP, which the members have turned off",
                f"decommission it with {Command.action('remove-member', host.name)}, and then add it again",
            )

    def summarize(self, host: EtcdHost, node: NewNode) -> str:
        """Return the summary of `prepare`."""
        how = "etcd with its previous configuration"
        if host.available and not self.has_usable_setup(host):
            sibling = self.sibling(host)
            how = f"a {sibling.etcd.manager} as on {sibling.name}"
            if sibling.etcd.is_pod:
                how += f" with the image {image_of(read(sibling), host.name)}"
        how += f", named {node.member}" if node.member else ""
        urls = f"peer {node.peer_url}, client {node.client_url}"
        return f"set up {how}: {urls}, to join an existing cluster"

    def prepare(self, host: EtcdHost, node: NewNode, initial_cluster: Mapping[str, str]) -> str:
        """Configure a host to join, reusing its previous setup or else copying a sibling's.

        Raises NodeError if etcd is running there, member data exists, or a requirement is missing.
        """
        if not host.available or (self.has_usable_setup(host) and recommission(host)):
            return _prepare_former_member(host, node, initial_cluster)
        forget_setup(host)
        sibling = self.sibling(host)
        pattern, changes, name = self.like_sibling(host, sibling, node, initial_cluster)
        host.forget(_service_like(sibling, pattern, host))
        probe = host.probe(full=True) if pattern.unit else None
        unit = probe.unit if probe is not None and probe.unit.get("LoadState") == "loaded" else {}
        if pattern.unit_file and not unit.get("FragmentPath", "").startswith(ADMIN_UNIT_DIR):
            # The sibling's own unit overrides a packaged one, which would start another binary.
            unit = {}
        settings = {**pattern.settings, **changes}
        require_files(host, settings)
        _require_program(host, program_of(pattern), _account(host, sibling, pattern))
        if manager_type(pattern.manager).keeps_command:
            command = command_like(pattern, changes, host.name)
            host.data_dir.create(
                settings["data-dir"], owner(host.files, pattern), settings.get("wal-dir", "")
            )
            _write_files(host, sibling, pattern, config_like(pattern, changes, host.name))
            log = log_like(sibling.etcd.log_file, settings["data-dir"])
            host.keep_command(command, log, int(_account(host, sibling, pattern)))
            host.forget()
        else:
            texts = files_like(pattern, changes, unit, host.name, substitutions(host, sibling, name, node))
            host.data_dir.create(
                settings["data-dir"], owner(host.files, pattern), settings.get("wal-dir", "")
            )
            _write_files(host, sibling, pattern, texts)
            manager_type(pattern.manager)(host).reload(enable=pattern.unit if pattern.enabled else "")
            host.forget(_service_like(sibling, pattern, host))
        host.data_dir.unfence(settings["data-dir"])
        host.probe(full=True)
        return f"{host.name}: set up like {sibling.name}, to join as {name} at {node.peer_url}"

    def like_sibling(
        self, host: EtcdHost, sibling: EtcdHost, node: NewNode, initial_cluster: Mapping[str, str]
    ) -> tuple[SettingsSource, dict[str, str], str]:
        """Return a sibling's setup, the settings that differ on the new host, and the new member's name.

        Raises NodeError if the data directory is unknown.
        """
        source = read(sibling)
        files = _full_paths(source.settings, sibling.etcd.cwd)
        program = full_path(source.program, sibling.etcd.cwd)
        pattern = replace(source, program=program, settings={**source.settings, **files})
        others = {key for key in initial_cluster if key != node.name}
        name = node.member or member_name(host.name, self.member_names(host), others)
        theirs = pattern.settings.get("name")
        if (
            not node.member
            and theirs != (sibling.address or sibling.given_name)
            and theirs == hostname(sibling)
        ):
            # Debian's unit names the member after its host.
            name = adapted if (adapted := hostname(host)) not in ("", "localhost", *others) else name
        swaps = substitutions(host, sibling, name, node)
        changes = files | adapted_settings(host, sibling, pattern.settings, swaps)
        joining = _join_settings(node, name, initial_cluster, {**pattern.settings, **changes})
        changes |= {key: value for key, value in joining.items() if value}
        if not (changes.get("data-dir") or pattern.settings.get("data-dir", "")).startswith("/"):
            raise NodeError(f"{sibling.name}: the full path of its data directory is unknown")
        return pattern, changes, name


def _client_url(etcd: DetectedService) -> str:
    """Return the first client URL. If its host also serves TLS, return that URL, which outlasts the other."""
    first = urlsplit(etcd.client_urls[0]).hostname
    return preferring_tls([url for url in etcd.client_urls if urlsplit(url).hostname == first])[0]


def _can_be_copied(etcd: DetectedService) -> bool:
    """Return whether etcdtui can write what starts such an etcd: a unit, a command or a static pod."""
    return etcd.supervisor is None and (etcd.is_plain or etcd.is_pod)


def _managed_elsewhere(host: EtcdHost, sibling: EtcdHost) -> ManagedElsewhere:
    why, _ = sibling.etcd.refusal(HostAction.CONFIGURE)
    message = f"{host.name} cannot be set up like {sibling.name}: {sanitize(why)}"
    row = sibling.etcd.supervisor
    if row is not None and row.is_distribution:
        return ManagedElsewhere(message, row.procedures["add-member"], {}, is_distribution=True)

    add = Command("add-member").with_option("peer_urls", "URL")
    hint = f"run {add}, and start etcd on {host.name} yourself with the flags that it shows"
    return ManagedElsewhere(message, hint, {}, is_distribution=False)


def _full_paths(settings: Mapping[str, str], cwd: str) -> dict[str, str]:
    """Resolve the files that are named relative to a working directory. A new host has another."""
    return {
        name: posixpath.normpath(posixpath.join(cwd, path))
        for name, path in settings.items()
        if cwd and name.endswith("-file") and path and not path.startswith("/")
    }


def _is_unconfigured(host: EtcdHost) -> bool:
    """Return whether etcd has run with only the settings in the unit of Debian's package."""
    return not host.available and host.etcd.settings.keys() == {"name", "data-dir"}


def _is_emptied(host: EtcdHost) -> bool:
    """Return whether a host is still configured for a member whose data has been archived."""
    try:
        if host.available or not host.etcd.client_urls or not host.etcd.peer_urls:
            return False
        host.require_stopped("used")
        return not host.data_dir.holds_member()
    except ProviderError:
        return False


def _runs_pods(host: EtcdHost, manifest: str) -> bool:
    """Return whether a host has a directory for static pod manifests."""
    return host.shell.run_privileged(script(_HAS_PARENT, manifest)).code == 0


_LISTENING = ("listen-peer-urls", "listen-client-urls", "listen-metrics-urls")
_THIS_MACHINE = ("localhost", "127.0.0.1", "::1", "0.0.0.0", "::")  # noqa: S104  # only compared, never bound


def _prepare_former_member(host: EtcdHost, node: NewNode, initial_cluster: Mapping[str, str]) -> str:
    """Configure a node that was a member before to join as a new member. Raises NodeError."""
    host.require_stopped("prepared")
    before = read(host)
    name = node.member or before.settings.get("name") or node.name
    changes = _join_settings(node, name, initial_cluster, before.settings)
    already = all(before.settings.get(key) == value for key, value in changes.items())
    host.data_dir.create(host.data_dir.path(), owner(host.files, before), host.data_dir.wal_path())
    if not already:
        change_settings(host.files, before, changes)
    host.data_dir.unfence(host.data_dir.path())
    return f"{host.name}: {'was already prepared' if already else 'prepared'} to join as {node.peer_url}"


def _write_files(
    host: EtcdHost, sibling: EtcdHost, pattern: SettingsSource, texts: Mapping[str, str]
) -> None:
    """Write the files that start etcd on the host."""
    account = owner(host.files, pattern)
    for path, text in texts.items():
        # Settings can contain secrets, so they are never world-readable, even in a package's file.
        unit = path.startswith(f"{ADMIN_UNIT_DIR}/")
        mode, user = (0o644, "") if unit else (0o600, account or "root")
        if pattern.files.get(path) and not (theirs := permissions_like(host, sibling, path))[0] & 0o007:
            mode, user = theirs
        host.files.write(path, text, mode, user)


def _join_settings(
    node: NewNode, name: str, initial_cluster: Mapping[str, str], settings: Mapping[str, str]
) -> dict[str, str]:
    """Return the changes to `settings`. The plan names one client URL, but clients may use the others."""
    advertised = settings.get("advertise-client-urls", "")
    if node.client_url not in split_urls(advertised):
        advertised = node.client_url

    members = dict(initial_cluster)
    if name != node.name and node.name in members:
        members[name] = members.pop(node.name)
    return {
        "name": name,
        "initial-advertise-peer-urls": node.peer_url,
        "advertise-client-urls": advertised,
        "initial-cluster": initial_cluster_flag(members),
        "initial-cluster-state": "existing",
    }


def substitutions(host: EtcdHost, sibling: EtcdHost, name: str, node: NewNode) -> dict[str, str]:
    """Return the host's names and addresses for the sibling's. `name` is the new member's."""
    settings = sibling.etcd.settings
    theirs = hostname(sibling)
    ours = hostname(host)
    swaps = {settings.get("name", ""): name}
    if ours:
        swaps |= {theirs: ours, theirs.partition(".")[0]: ours.partition(".")[0]}
    label = ours if host.address or parse_ip(host.given_name) else host.given_name
    if not sibling.address and not parse_ip(sibling.given_name):
        swaps[sibling.given_name] = label
    swaps.setdefault(kubespray_host(settings), label)
    for urls, new_url in (
        (sibling.etcd.client_urls, node.client_url),
        (sibling.etcd.peer_urls, node.peer_url),
    ):
        swaps |= {urlsplit(url).hostname or "": urlsplit(new_url).hostname or "" for url in urls[:1]}
    # A host or member named "etcd" must not rename /etc/etcd.
    return {old: new for old, new in swaps.items() if old not in ("", "etcd", "default", *_THIS_MACHINE)}


def adapted_settings(
    host: EtcdHost, sibling: EtcdHost, settings: Mapping[str, str], names: Mapping[str, str]
) -> dict[str, str]:
    """Return the sibling's settings that differ on the host. `names` are its `substitutions`."""
    swaps = {**names, **_other_addresses(host, sibling, names)}
    changes = {
        key: adapted
        for key, value in settings.items()
        if not key.startswith("initial-cluster") and (adapted := adapt_to_host(value, swaps)) != value
    }
    paths = tls_settings(settings).items()
    return changes | {key: adapted for key, path in paths if (adapted := adapt_path(path, swaps)) != path}


def _other_addresses(host: EtcdHost, sibling: EtcdHost, known: Mapping[str, str]) -> dict[str, str]:
    """Return the host's address for each further address in the sibling's URLs."""
    swaps: dict[str, str] = {}
    for key in ("initial-advertise-peer-urls", "advertise-client-urls", *_LISTENING):
        for url in sibling.etcd.settings.get(key, "").split(","):
            seen = urlsplit(url).hostname or ""
            if seen and seen not in (*known, *swaps, *_THIS_MACHINE):
                swaps[seen] = matching_address(host, sibling, url)
    return swaps


def tls_settings(settings: Mapping[str, str]) -> dict[str, str]:
    """Return the absolute paths of the member's certificates, keys and CA files, by setting."""
    names = (name for name, kind in FILE_KINDS.items() if kind != "crl" and "discovery" not in name)
    return {name: settings[name] for name in names if settings.get(name, "").startswith("/")}


def _service_like(sibling: EtcdHost, pattern: SettingsSource, host: EtcdHost) -> DetectedService:
    uid = host.shell.uid if sibling.etcd.uid == sibling.shell.uid else sibling.etcd.uid
    return DetectedService(manager=pattern.manager, unit=pattern.unit, manifest=pattern.manifest, uid=uid)


def _account(host: EtcdHost, sibling: EtcdHost, pattern: SettingsSource) -> str:
    """Return the account that will run etcd, by name or number."""
    if manager_type(pattern.manager).keeps_command:
        return str(_service_like(sibling, pattern, host).uid)
    return pattern.user or "0"


def program_of(source: SettingsSource) -> str:
    """Return the etcd binary; empty if it comes from a container image."""
    return "" if manager_type(source.manager).has_manifest else source.program


def require_files(host: EtcdHost, settings: Mapping[str, str]) -> None:
    """Raise NodeError if a file that the settings refer to does not exist."""
    files = [value for key, value in settings.items() if key.endswith("-file") and value.startswith("/")]
    lacking = host.files.run(script(_MISSING, *files)).text.splitlines()
    if lacking:
        raise NodeError(
            f"{host.name} lacks {shown(list(dict.fromkeys(lacking)))}", "put the files there first"
        )


_HAS_PARENT = Script('[ -d "$(dirname "$1")" ]', needs="dirname")
_MISSING = Script('for f; do [ -e "$f" ] || echo "$f"; done')
_REPLACEABLE = Script(
    SAFELY, 'me=$(id -u -- "$2" 2>/dev/null) || me=0; ! command -v -- "$1" >&2 || trusted "$1"'
)


def _require_program(host: EtcdHost, program: str, account: str) -> None:
    """Raise NodeError if other accounts can replace the binary, whose path was copied from a sibling."""
    if program and host.shell.run_privileged(script(_REPLACEABLE, program, account)).code:
        text = f"{host.name}: other accounts can replace {shown([program])}, which {account} would run"
        raise NodeError(text, "make root the owner of the file and its parent directories")


def plan_decommission(host: EtcdHost) -> Operation:
    """Archive a stopped node's data and rename the files that start its etcd."""
    detected = host.etcd
    # For the undo of a setup that has not run yet, the paths are unknown.
    data = f"{detected.data_dir}/member" if detected.data_dir and not host.available else "its data"
    if detected.wal_dir and not host.available:
        data += f" and the WAL in {detected.wal_dir}"
    service, commands = (Manager(host) if host.available else manager_of(host)).plan_retire()
    summary = f"move {data} to a timestamped archive; {service}"
    operation = host.shell.operation(summary, partial(_decommission, host), *commands)
    return replace(operation, check=partial(_check_archive, host))


def _check_archive(host: EtcdHost) -> None:
    if host.etcd.wal_dir and not host.available:
        host.data_dir.locate().check_archive()


def _decommission(host: EtcdHost) -> StepResult | str:
    if host.available:
        return f"{host.name}: already decommissioned"
    if host.configured.command and not host.configured_file:
        raise NodeError(
            f"{host.name}: its command line is set in the profile", "remove the host from the profile"
        )
    probe = host.require_stopped("decommissioned")
    before = read(host)
    ending = stamp()
    data_dir = host.data_dir.path()
    archive = host.data_dir.locate().move_to_archive(ending).archive
    manager = manager_type(before.manager)(host)
    files = manager.own_files(before, probe)
    in_use = {name for name, at_boot in probe.candidates.items() if at_boot or name in probe.active}
    other_units = (in_use | host.other_units) - {before.unit}
    record_retirement(
        host, before, files, ending, tls_settings=tls_settings(before.settings), other_units=other_units
    )
    # Without its settings, no later session would find the record. The other hosts keep theirs.
    with suppress(ProviderError):
        host.records.save("")
        HostHistory(host).delete()
    manager.retire(files, ending)
    host.data_dir.unfence(data_dir)
    host.refresh()
    data = f"its data is in {archive}" if archive else "it held no data"
    return StepResult(f"{host.name}: decommissioned; {data}", archive=archive)
