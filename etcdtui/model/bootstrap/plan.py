"""The bootstrap plan for a new cluster, and its validation."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Annotated

from etcdtui.model.bootstrap.fields import About, SettingKind
from etcdtui.model.releases.versions import Version, known_issues, parse_version
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.state.advertised import CLIENT_PORT, parse_ip
from etcdtui.model.text import sanitize

PEER_PORT = 2380
METRICS_PORT = 2381
RELEASE = "3.6.17"
"""Default etcd version for new Kubernetes clusters. It has no known issues."""

Setting = str | int | bool
"""The value of a setting in etcd's configuration file."""
CLIENT_TLS = "client-transport-security"
PEER_TLS = "peer-transport-security"
PEER_URLS = "initial-advertise-peer-urls"
GENERATED_SETTINGS = frozenset({
    "name", "data-dir", "listen-client-urls", "listen-peer-urls", "advertise-client-urls",
    "initial-advertise-peer-urls", "initial-cluster", "initial-cluster-state", "initial-cluster-token",
    "discovery", "discovery-srv", "discovery-config", CLIENT_TLS, PEER_TLS,
})  # fmt: skip
"""Settings that are generated from the member table."""
_COMPACTION_MODE = "auto-compaction-mode"
COMPACTION = {_COMPACTION_MODE: "periodic", "auto-compaction-retention": "8h"}
"""The defaults for a new cluster. Without them, etcd keeps all history until it rejects writes."""


class Discovery(StrEnum):
    """The mechanism by which members find each other at their first start."""

    STATIC = "static"
    """Every member is configured with the full member list."""
    SRV = "srv"
    """Members find each other through DNS SRV records."""
    SERVICE = "service"
    """Members find each other through a discovery service, which is another etcd cluster."""


class Tls(StrEnum):
    """The source of the certificates."""

    NONE = "none"
    GENERATED = "generated"
    """etcdtui generates a CA and a certificate for every member."""
    PROVIDED = "provided"
    AUTO = "auto"
    """etcd generates self-signed certificates and does not verify its peers. Only for testing."""


class Runner(StrEnum):
    """The service manager that runs etcd on a host."""

    SYSTEMD = "systemd"
    PROCESS = "process"
    """A plain process with a pid file."""


class BinarySource(StrEnum):
    """The source of the etcd binaries on a host."""

    INSTALLED = "installed"
    TARBALL = "tarball"
    """A tarball on the machine that runs etcdtui."""
    URL = "url"
    """etcdtui downloads the tarball and copies it to the hosts."""
    HOST_URL = "host_url"
    """Every host downloads the tarball itself."""


class PodAntiAffinity(StrEnum):
    """Whether two pods may run on the same Kubernetes node."""

    REQUIRED = "required"
    """Pods never share a node."""
    PREFERRED = "preferred"
    """Pods share a node only if no other node is available."""
    NONE = "none"
    """Pods may share a node."""


_PORTS = (1, 65535)
_HOST_PATH = "a path on the hosts"
_SOURCES = ("release.source", *BinarySource)
_TARBALLS = ("release.source", BinarySource.TARBALL, BinarySource.URL, BinarySource.HOST_URL)
_SYSTEMD = ("run", Runner.SYSTEMD)
_SERVICE = ("discovery", Discovery.SERVICE)
_MEMBERS_PEM = "local PEM files; {name} is replaced by the member name"
_PEERS_PEM = "for peers; default: the one for clients"


def _provided(key: str, label: str, text: str) -> About:
    return About(label, text, key=f"provided.{key}", needs=("tls", Tls.PROVIDED), kind=SettingKind.FILE)


# fmt: off
@dataclass(frozen=True, slots=True)
class MemberPlan:
    """A planned member, which is one row of the member table."""

    host: Annotated[str, About(
        "host", "SSH login: [user@]host[:port], or a host alias from ~/.ssh/config",
        "one of the profile's hosts")] = ""
    name: Annotated[str, About("name", "member name; default: the host name", "a name")] = ""
    address: Annotated[str, About(
        "address", "IP address or DNS name in client and peer URLs; default: the host",
        "a host name or address")] = ""
    client_port: Annotated[int, About("client", "port for clients", limits=_PORTS, saved=True)] = CLIENT_PORT
    peer_port: Annotated[int, About(
        "peer", "port for the other members", limits=_PORTS, saved=True)] = PEER_PORT

    @property
    def dialed(self) -> str:
        """The address in URL form, with brackets around an IPv6 address."""
        text = self.address or bare_host(self.host)
        return bracketed(text)


@dataclass(frozen=True, slots=True)
class DiscoveryConfig:
    """The member discovery mechanism and its parameters."""

    by: Annotated[Discovery, About(
        "Member discovery", "static: fixed list; srv: DNS SRV records; service: another etcd cluster",
        key="discovery")] = Discovery.STATIC
    domain: Annotated[str, About(
        "SRV domain", "such as example.net; the review lists the records to create", "a domain",
        key="srv_domain", needs=("discovery", Discovery.SRV))] = ""
    url: Annotated[str, About(
        "Discovery URL", "up to etcd 3.6: URL from the discovery service",
        "the URL from the discovery service", key="discovery_url", needs=_SERVICE)] = ""
    endpoints: Annotated[tuple[str, ...], About(
        "Discovery endpoints", "etcd 3.6 and later: client URLs of the discovery cluster",
        key="discovery_endpoints", needs=_SERVICE, kind=SettingKind.ENDPOINTS)] = ()
    token: Annotated[str, About(
        "", "identifies this cluster at the discovery endpoints; default: `token`", "a word",
        key="discovery_token")] = ""


@dataclass(frozen=True, slots=True)
class ProvidedTls:
    """Paths of the operator's own certificates. ``{name}`` is replaced by the member name."""

    ca: Annotated[str, _provided("ca", "CA certificate", "local PEM file")] = ""
    cert: Annotated[str, _provided("cert", "Member certificates", _MEMBERS_PEM)] = ""
    key: Annotated[str, _provided("key", "Member keys", _MEMBERS_PEM)] = ""
    peer_ca: Annotated[str, _provided("peer_ca", "", _PEERS_PEM)] = ""
    peer_cert: Annotated[str, _provided("peer_cert", "", _PEERS_PEM)] = ""
    peer_key: Annotated[str, _provided("peer_key", "", _PEERS_PEM)] = ""


@dataclass(frozen=True, slots=True)
class ReleasePlan:
    """The etcd release for the hosts. In the configuration file, the key of the path or URL is the source."""

    version: Annotated[str, About(
        "etcd version", "such as 3.6.17; default: the installed one, or from the tarball's name",
        "etcd's version in quotes",
        key="release.version", needs=_SOURCES, clean=lambda text: text.removeprefix("v"))] = ""
    source: Annotated[BinarySource, About(
        "Installation source", "installed, tarball, url (downloaded here) or host_url (by each host)",
        key="release.source")] = BinarySource.INSTALLED
    where: Annotated[str, About(
        "Path or URL", "path or URL of the tarball; if installed: of etcd, default: from PATH",
        key="release.where", needs=_SOURCES)] = ""
    sha256: Annotated[str, About(
        "SHA-256", "checksum of the tarball, from the release's SHA256SUMS", "the checksum of the tarball",
        key="release.sha256", needs=_TARBALLS, clean=str.lower)] = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Bootstrap:
    """Settings common to all new clusters."""

    tls: Annotated[Tls, About(
        "TLS", "generated: own CA; provided: your files; auto: for tests; none: open to all",
        saved=True)] = Tls.GENERATED
    auth: Annotated[bool, About(
        "Authentication", "create the root user and enable authentication")] = False
    token: Annotated[str, About(
        "", "`--initial-cluster-token`; default: derived from profile name and members", "a word")] = ""
    settings: Annotated[Mapping[str, Setting], About(
        "", "other settings of etcd, for all members")] = field(default_factory=dict)
    is_tls_implied: bool = field(default=False, compare=False)
    """Whether the profile does not name `tls`. See `for_existing`."""
    implied_settings: tuple[str, ...] = tuple(COMPACTION)
    """The keys of `COMPACTION` that apply."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HostsBootstrap(Bootstrap):
    """Settings for a new cluster on SSH hosts."""

    members: Annotated[tuple[MemberPlan, ...], About("", "default: one on each host, named after it")] = ()
    release: ReleasePlan = ReleasePlan()
    runner: Annotated[Runner, About(
        "Service manager", "systemd, or process: a plain process with a PID file",
        key="run")] = Runner.SYSTEMD
    unit: Annotated[str, About(
        "systemd unit", "{name} is replaced by the member name", "the name of a systemd unit",
        needs=_SYSTEMD, clean=lambda text: f"{text.removesuffix('.service')}.service")] = "etcd.service"
    run_as_user: Annotated[str, About(
        "Run as user", "created if it does not exist", "a user name", needs=_SYSTEMD)] = "etcd"
    data_dir: Annotated[str, About(
        "Data directory", "{name} is replaced by the member name", _HOST_PATH)] = "/var/lib/etcd/{name}"
    config_dir: Annotated[str, About(
        "Config directory", "directory of the etcd config files", _HOST_PATH)] = "/etc/etcd"
    install_dir: Annotated[str, About(
        "Install directory", "one subdirectory per release, and a link `current` to one of them", _HOST_PATH,
        needs=_TARBALLS)] = "/opt/etcd"
    discovery: DiscoveryConfig = DiscoveryConfig()
    provided: ProvidedTls = ProvidedTls()


@dataclass(frozen=True, slots=True, kw_only=True)
class KubeBootstrap(Bootstrap):
    """Settings for a new cluster in a StatefulSet."""

    members: Annotated[int, About(
        "Members", "odd number: 3 members tolerate one failure, 5 tolerate two",
        limits=(1, 99), saved=True)] = 3
    # Always save the image, because the default changes between etcdtui versions.
    image: Annotated[str, About(
        "Image", "any image that contains etcd; without a shell, also set a helper image", "an image",
        saved=True)] = f"gcr.io/etcd-development/etcd:v{RELEASE}"
    version: Annotated[str, About(
        "etcd version", "such as 3.6.17; default: from the image tag", "etcd's version in quotes")] = ""
    storage: Annotated[str, About(
        "PVC size", "such as 8Gi; none: data is lost when the pod is deleted",
        "a quantity such as 8Gi, or none", nothing="none", saved=True)] = "8Gi"
    storage_class: Annotated[str, About(
        "StorageClass", "default: the cluster's default class", "the name of a StorageClass")] = ""
    cpu: Annotated[str, About(
        "CPU request", "no limit is set: CPU throttling causes elections",
        "a quantity such as 100m")] = "100m"
    memory: Annotated[str, About("Memory request", "such as 256Mi", "a quantity such as 256Mi")] = "256Mi"
    memory_limit: Annotated[str, About(
        "Memory limit", "such as 2Gi; default: none", "a quantity such as 2Gi")] = ""
    pod_anti_affinity: Annotated[PodAntiAffinity, About(
        "Pod anti-affinity", "required: one pod per node; preferred: where possible; none",
        )] = PodAntiAffinity.PREFERRED
    run_as_user: Annotated[int, About(
        "Run as user ID", "use 0 if the volumes belong to root", limits=(0, 2**31 - 1))] = 1000
    secrets: Annotated[tuple[str, str], About(
        "Server, peer Secrets", "two names, comma-separated; each with ca.crt, tls.crt and tls.key",
        "two Secrets, one for clients and one for peers", needs=("tls", Tls.PROVIDED), kind=SettingKind.NAMES,
        )] = ("", "")
    cluster_domain: Annotated[str, About(
        "", "DNS domain of the Kubernetes cluster", "a domain")] = "cluster.local"
# fmt: on


def for_existing[Plan: Bootstrap](plan: Plan, member: Mapping[str, object]) -> Plan:
    """Return the plan without the defaults that its existing cluster lacks. They are only for new clusters.

    Args:
        member: the settings of one of its members; empty if the cluster does not exist.
    """
    if not member:
        return plan

    is_plain = str(member.get(PEER_URLS, "")).startswith("http://")
    tls = Tls.NONE if plan.is_tls_implied and is_plain else plan.tls
    return replace(plan, tls=tls, implied_settings=tuple(name for name in COMPACTION if name in member))


def other_settings(plan: Bootstrap) -> dict[str, Setting]:
    """Return the settings of the profile, with the defaults that go with them."""
    is_periodic = plan.settings.get(_COMPACTION_MODE, "periodic") == "periodic"
    defaults = {name: COMPACTION[name] for name in plan.implied_settings if is_periodic}
    return {**defaults, **plan.settings}


def bare_host(text: str) -> str:
    """Return the host part of ``[user@]host[:port]``."""
    host = text.rpartition("@")[2]
    if host.startswith("["):
        return host[1:].partition("]")[0]
    return host if host.count(":") > 1 else host.partition(":")[0]


_NAME = re.compile(r"[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?")
_QUANTITY = re.compile(r"\d+(\.\d+)?(m|[kMGTPE]i?)?")
_SHA256 = re.compile(r"[0-9a-f]{64}")
_PATH = re.compile(r"/[A-Za-z0-9/._{}@+-]*")
_UNIT = re.compile(r"[A-Za-z0-9:_.@{}-]+")


@dataclass(frozen=True, slots=True)
class Problem:
    """An error or a recommendation about a plan."""

    where: str
    """The affected key in the profile, such as ``members[1].name``."""
    text: str
    hard: bool = True
    """True for an error that prevents the bootstrap, False for a recommendation."""


def problems(plan: Bootstrap) -> tuple[Problem, ...]:
    """Return the errors of a plan, followed by recommendations."""
    all_problems = list(_common(plan))
    if isinstance(plan, HostsBootstrap):
        all_problems += [*_members(plan), *_directories(plan), *_discovery(plan), *_release(plan)]
    if isinstance(plan, KubeBootstrap):
        all_problems += _kube(plan)
    return tuple(sorted(all_problems, key=lambda problem: not problem.hard))


def planned_version(plan: Bootstrap) -> Version | None:
    """Return the planned etcd version, or None if it is not known yet."""
    if isinstance(plan, HostsBootstrap):
        return parse_version(plan.release.version)
    if isinstance(plan, KubeBootstrap):
        return parse_version(plan.version or plan.image.rpartition("/")[2].partition(":")[2])
    return None


def size_of(plan: Bootstrap) -> int:
    """Return the planned number of voters."""
    if isinstance(plan, HostsBootstrap):
        return len(plan.members)
    return plan.members if isinstance(plan, KubeBootstrap) else 0


# -- any cluster -------------------------------------------------------------------------------


def _common(plan: Bootstrap) -> Iterator[Problem]:
    size = size_of(plan)
    version = planned_version(plan)
    version_key = "release.version" if isinstance(plan, HostsBootstrap) else "version"
    if size < 1:
        yield Problem("members", "a cluster has at least one member")
    elif size % 2 == 0:
        text = f"{size} voters tolerate no more failures than {size - 1}: use an odd number"
        yield Problem("members", text, hard=False)
    elif size == 1:
        yield Problem("members", "one voter: the cluster tolerates no failure", hard=False)
    if size > 7:
        yield Problem("members", f"{size} voters slow every write down: use at most 7", hard=False)
    if version is not None and version < (3, 4, 0):
        yield Problem(version_key, f"etcd {version}: expected 3.4 or newer")
    elif version is not None and (issues := known_issues(version)):
        yield Problem(version_key, f"etcd {version} {'; '.join(issues)}", hard=False)
    if plan.tls is Tls.AUTO:
        yield Problem(
            "tls", "auto: traffic is encrypted but peers are not verified: for testing only", hard=False
        )
    if plan.tls is Tls.NONE and plan.auth:
        yield Problem("auth", "without TLS every password crosses the network as plain text", hard=False)
    for name in sorted(set(plan.settings) & GENERATED_SETTINGS):
        yield Problem(f"settings.{name}", "set by the member table; remove it here")


def exposure(plan: Bootstrap) -> tuple[Problem, ...]:
    """Return a warning if other machines can use the cluster without a certificate."""
    if plan.tls not in (Tls.NONE, Tls.AUTO):
        return ()

    who = "any pod that can reach the members"
    if isinstance(plan, HostsBootstrap):
        addresses = [parse_ip(member.dialed.strip("[]")) for member in plan.members if member.host]
        if all(address is not None and address.is_loopback for address in addresses):
            return ()
        who = "anyone who can reach the members"
        if None in addresses:
            who = "etcd listens on 0.0.0.0, and anyone who can reach the hosts"

    lack = "without TLS" if plan.tls is Tls.NONE else "with unverified certificates"
    reach = "can use the peer port, which needs no login" if plan.auth else "can read and change all keys"
    if plan.tls is Tls.NONE and not plan.auth:
        lack += " or a login"
    return (Problem("tls", f"{lack}, {who} {reach}", hard=False),)


# -- hosts -------------------------------------------------------------------------------------


def _members(plan: HostsBootstrap) -> Iterator[Problem]:
    names = Counter(member.name for member in plan.members)
    taken: dict[tuple[str, int], str] = {}
    for number, member in enumerate(plan.members):
        where = f"members[{number}]"
        if not _NAME.fullmatch(member.name):
            yield Problem(
                f"{where}.name",
                f"{sanitize(member.name)!r}: expected letters and digits, optionally with . _ - inside",
            )
        elif names[member.name] > 1:
            yield Problem(f"{where}.name", f"{member.name} is listed {names[member.name]} times")
        if not member.host:
            yield Problem(f"{where}.host", "expected a host")
        elif re.search(r"[\s,/]", member.host):
            yield Problem(f"{where}.host", f"{sanitize(member.host)!r}: expected [user@]host[:port]")
        if not re.fullmatch(r"[A-Za-z0-9.:_-]*", member.address):
            text = f"{sanitize(member.address)!r}: expected an address or a DNS name"
            yield Problem(f"{where}.address", text)
        yield from _ports(where, member, taken)
    hosts = Counter(bare_host(member.host) for member in plan.members)
    for host in (host for host, count in hosts.items() if host and count > 1):
        text = f"{hosts[host]} members on {sanitize(host)} would fail together: expected one member per host"
        yield Problem("members", text)


def _ports(where: str, member: MemberPlan, taken: dict[tuple[str, int], str]) -> Iterator[Problem]:
    for key, port in (("client_port", member.client_port), ("peer_port", member.peer_port)):
        if not 1 <= port <= 65535:
            yield Problem(f"{where}.{key}", f"{port}: expected 1 to 65535")
            continue
        # Ports must be unique per host regardless of the address, because etcd may listen on all addresses.
        address = (member.host, port)
        if address in taken:
            yield Problem(f"{where}.{key}", f"{port} on {sanitize(member.host)} is taken by {taken[address]}")
        taken.setdefault(address, f"{sanitize(member.name)}'s {key.replace('_', ' ')}")
        url = (f"//{member.dialed.lower()}", port)
        if taken.setdefault(url, where) != where:
            yield Problem(f"{where}.{key}", f"{member.dialed}:{port} is already the URL of another member")
        if port < 1024:
            yield Problem(f"{where}.{key}", f"{port}: only root may listen on ports below 1024", hard=False)


def _directories(plan: HostsBootstrap) -> Iterator[Problem]:
    for key in ("data_dir", "config_dir", "install_dir"):
        path = str(getattr(plan, key))
        if (
            not _PATH.fullmatch(path)
            or ".." in path.split("/")
            or path.rstrip("/") in ("", "/etc", "/var", "/usr")
        ):
            yield Problem(key, f"{sanitize(path)!r}: expected an absolute path that only etcd uses")
    if not _UNIT.fullmatch(plan.unit):
        yield Problem("unit", f"{sanitize(plan.unit)!r}: expected the name of a systemd unit")
    if not re.fullmatch(r"[a-z_][a-z0-9_-]{0,31}", plan.run_as_user):
        yield Problem("run_as_user", f"{sanitize(plan.run_as_user)!r}: expected a user name")
    elif plan.run_as_user == "root":
        yield Problem("run_as_user", "etcd does not need root: use a dedicated user", hard=False)
    if plan.tls is Tls.PROVIDED:
        yield from _provided_tls(plan.provided)


def _provided_tls(provided: ProvidedTls) -> Iterator[Problem]:
    for key in ("ca", "cert", "key"):
        if not getattr(provided, key):
            yield Problem(f"provided.{key}", "expected a path, required by tls: provided")
    if bool(provided.peer_cert) != bool(provided.peer_key):
        yield Problem("provided.peer_cert", "expected peer_cert and peer_key together")


def _discovery(plan: HostsBootstrap) -> Iterator[Problem]:
    discovery = plan.discovery
    version = planned_version(plan)
    if discovery.by is Discovery.SRV and not re.fullmatch(
        r"[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+\.?", discovery.domain
    ):
        yield Problem("srv_domain", "expected the domain with the SRV records, such as example.net")
    if discovery.by is Discovery.SRV:
        for number, member in enumerate(plan.members):
            if parse_ip(member.dialed.strip("[]")):
                text = f"{member.dialed}: an SRV record requires a DNS name, not an IP address"
                yield Problem(f"members[{number}].address", text)
    if discovery.by is not Discovery.SERVICE:
        return
    if bool(discovery.url) == bool(discovery.endpoints):
        yield Problem("discovery_url", "expected one of discovery_url and discovery_endpoints")
    elif discovery.url and version is not None and version >= (3, 7, 0):
        yield Problem("discovery_url", "etcd 3.7 no longer supports it: use discovery_endpoints")
    elif discovery.endpoints and version is not None and version < (3, 6, 0):
        yield Problem("discovery_endpoints", f"etcd {version} does not support it yet: use discovery_url")


def version_in_name(tarball: str) -> str:
    """Return the version in a path or URL such as ``etcd-v3.6.17-linux-amd64.tar.gz``; empty without one."""
    named = re.search(r"(?<![0-9.])v?(\d+\.\d+\.\d+)(?=-linux)", tarball.rpartition("/")[2])
    return named[1] if named else ""


def _release(plan: HostsBootstrap) -> Iterator[Problem]:
    release = plan.release
    if release.source is not BinarySource.INSTALLED and not release.where:
        yield Problem(f"release.{release.source}", "expected the path or URL of the tarball")
    if release.source is not BinarySource.INSTALLED and planned_version(plan) is None:
        yield Problem("release.version", f"expected the version of the tarball, such as {RELEASE}")
    named = version_in_name(release.where)
    if (
        release.source is not BinarySource.INSTALLED
        and named
        and release.version
        and named != release.version
    ):
        text = f"{release.version}, but the tarball's file name has {named}"
        yield Problem("release.version", text, hard=False)
    if release.sha256 and not _SHA256.fullmatch(release.sha256):
        yield Problem("release.sha256", "expected 64 hexadecimal digits in lower case")
    if not release.sha256 and release.source in (BinarySource.URL, BinarySource.HOST_URL):
        yield Problem("release.sha256", "expected the checksum of the tarball, see SHA256SUMS of the release")


# -- Kubernetes --------------------------------------------------------------------------------


def _kube(plan: KubeBootstrap) -> Iterator[Problem]:
    if planned_version(plan) is None:
        yield Problem("version", f"{sanitize(plan.image)}: its tag is not a version of etcd: set version")
    for key in ("storage", "cpu", "memory", "memory_limit"):
        value = str(getattr(plan, key))
        if value and not _QUANTITY.fullmatch(value):
            yield Problem(key, f"{sanitize(value)!r}: expected a quantity such as 8Gi or 100m")
    if plan.tls is Tls.AUTO:
        yield Problem(
            "tls", "auto: certificates of --auto-tls cannot be verified outside the pod: use generated"
        )
    if not plan.storage:
        yield Problem("storage", "no PVCs: a deleted pod loses its member's data", hard=False)
    if plan.tls is Tls.PROVIDED and not all(plan.secrets):
        yield Problem("secrets", "expected the Secrets for clients and for peers, required by tls: provided")


def first(candidates: tuple[Problem, ...]) -> Problem | None:
    """Return the first problem that is an error, or None."""
    return next((problem for problem in candidates if problem.hard), None)


def sentence(problem: Problem) -> str:
    return f"{problem.where}: {problem.text}"
