"""Facts that a status poll does not contain: the certificates and the settings of the members."""

from collections.abc import Container, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import NamedTuple

from etcdtui.model.observed.data_use import DataUse
from etcdtui.model.observed.mounts import NodeStorage
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.text import duration, name_list, plural, sanitize

DAY = 86_400.0
LEAF_WARNING_PERIOD = 30 * DAY
CA_WARNING_PERIOD = 180 * DAY
COMPARED_SETTINGS = {"heartbeat-interval": "100", "election-timeout": "1000"}
"""Settings that must be equal on all members, with etcd's defaults."""
_WATCHED_SETTINGS = (
    *COMPARED_SETTINGS,
    "auto-compaction-mode",
    "auto-compaction-retention",
    "max-request-bytes",
    "max-txn-ops",
)


class Role(StrEnum):
    """The purpose of a certificate. The values are used in messages."""

    CLIENT = "client certificate"
    """The certificate that etcdtui presents."""
    CLIENT_CA = "CA certificate"
    """The CA with which etcdtui verifies the members."""
    SERVER = "server certificate"
    SERVER_CA = "trusted CA"
    """The CA with which a member verifies its clients."""
    PEER = "peer certificate"
    PEER_CLIENT = "peer client certificate"
    PEER_CA = "trusted peer CA"
    GATEWAY = "gateway certificate"
    """The certificate with which etcd's JSON gateway connects to its own member."""
    CRL = "client CRL"
    PEER_CRL = "peer CRL"
    DISCOVERY = "discovery certificate"
    DISCOVERY_CA = "discovery CA"
    API_CLIENT = "API server client certificate"
    """The certificate with which kube-apiserver connects to etcd."""
    KUBERNETES = "Kubernetes certificate"
    """Any other certificate of the control plane on a member's host, also in a kubeconfig."""
    KUBELET = "kubelet certificate"
    KUBERNETES_CA = "Kubernetes CA"

    @property
    def short(self) -> str:
        """The value for a column of certificates. The values are released in JSON, so they never change."""
        return self.value.removesuffix(" certificate")

    @property
    def is_kubernetes(self) -> bool:
        """Whether the control plane on a member's host uses the file, and etcd itself does not."""
        return self in (Role.API_CLIENT, Role.KUBERNETES, Role.KUBELET, Role.KUBERNETES_CA)

    @property
    def is_peer(self) -> bool:
        return self in (Role.PEER, Role.PEER_CLIENT, Role.PEER_CA, Role.PEER_CRL)

    @property
    def is_discovery(self) -> bool:
        """Whether etcd needs the file only at its first start, to reach the discovery cluster."""
        return self in (Role.DISCOVERY, Role.DISCOVERY_CA)


@dataclass(frozen=True, slots=True)
class Certificate:
    """The public fields of an X.509 certificate. All text is untrusted; times are Unix seconds."""

    subject: str
    issuer: str
    names: tuple[str, ...]
    """Subject alternative names: DNS names and IP addresses."""
    usages: tuple[str, ...]
    """Extended key usages, such as ``serverAuth``. Empty if the certificate allows all."""
    not_before: float
    not_after: float
    is_ca: bool
    fingerprint: str
    """SHA-256, in hex."""

    @property
    def is_auto_tls(self) -> bool:
        """Whether etcd generated it for ``--auto-tls``. Peers do not verify such a certificate."""
        return self.subject == self.issuer == "O=etcd"

    def needs_renewal(self, now: float) -> bool:
        """Return whether it is invalid at `now`, or inside its warning period."""
        period = CA_WARNING_PERIOD if self.is_ca else LEAF_WARNING_PERIOD
        return now < self.not_before or self.not_after - now < period

    def outlived_by(self, not_after: float) -> str:
        """Describe a leaf that expires over a day after this CA. Installers create both seconds apart."""
        excess = not_after - self.not_after
        subject = sanitize(self.subject, 120)
        text = f"outlives the CA {subject} by {plural(int(excess // DAY), 'day')}, and stops working with it"
        return text if excess > DAY else ""


class Defect(StrEnum):
    """The kinds of `Problem` that the diagnosis tells apart. Each value is the code of its finding."""

    INVALID = "certificate-invalid"
    EXPIRING = "certificate-expiring"
    EXPIRED = "certificate-expired"
    NOT_YET_VALID = "certificate-not-yet-valid"
    UNTRUSTED = "certificate-untrusted"
    UNREADABLE = "certificate-unreadable"
    LACKS_ADVERTISED_NAME = "certificate-lacks-advertised-name"


@dataclass(frozen=True, slots=True)
class Problem:
    """A defect of a certificate."""

    text: str
    """Continues a sentence whose subject is the certificate, such as ``is not valid for 10.0.0.1``."""
    is_fatal: bool = True
    """Whether new connections of gRPC clients or peers certainly fail."""
    is_renewable: bool = False
    """Whether reissuing the certificate repairs it, if `name` and `usage` are added."""
    name: str = ""
    usage: str = ""
    kind: Defect = Defect.INVALID
    is_about_key: bool = False
    """Whether its private key is unusable or another one, so that etcd cannot load the pair."""
    breaks_gateway: bool = False
    """Whether it is etcd's JSON gateway that cannot connect."""
    terms: tuple[str, ...] = ()
    """The other files and the settings that take part in it."""
    verifiers: tuple[str, ...] = ()
    """The members that do not trust the issuer."""


@dataclass(frozen=True, slots=True)
class CertificateFact:
    """One certificate in one place: a file, a port, or both."""

    role: Role
    member: str
    """`EndpointRow.name` of the member that uses it. Empty for etcdtui's own files."""
    certificate: Certificate | None
    """None if the file is missing or damaged, or the member cannot load it; see `problems`."""
    file: str = ""
    """Empty if the certificate is only known from a handshake."""
    url: str = ""
    """The URL at which the member presented it. Empty if it is only known from a file."""
    problems: tuple[Problem, ...] = ()

    def problems_at(self, now: float) -> tuple[Problem, ...]:
        """Return all problems at a Unix time, including the validity period."""
        problems = (*self._date_problems(now), *self.problems)
        return (
            tuple(replace(problem, is_fatal=False) for problem in problems)
            if self.role.is_discovery
            else problems
        )

    def _date_problems(self, now: float) -> Iterator[Problem]:
        certificate = self.certificate
        if certificate is None or not certificate.needs_renewal(now):
            return
        lifetime = certificate.not_after - certificate.not_before
        if self.role is Role.KUBELET and certificate.not_after - now > lifetime / 12:
            # The kubelet rotates it while at least a tenth of its lifetime is left, however short that is.
            return
        is_fatal = not certificate.is_auto_tls and self.role is not Role.GATEWAY
        if now < certificate.not_before:
            text = f"is not valid for another {duration(certificate.not_before - now)}"
            yield Problem(text, is_fatal, kind=Defect.NOT_YET_VALID)
        elif now >= certificate.not_after:
            text = f"expired {duration(now - certificate.not_after)} ago"
            yield Problem(text, is_fatal, is_renewable=True, kind=Defect.EXPIRED)
        else:
            text = f"expires in {duration(certificate.not_after - now)}"
            yield Problem(text, is_fatal=False, is_renewable=True, kind=Defect.EXPIRING)


class SharedProblem(NamedTuple):
    """One problem, with all certificates that have it."""

    message: str
    problem: Problem
    facts: list[CertificateFact]

    @property
    def is_fatal(self) -> bool:
        return self.problem.is_fatal


def shared_problems(facts: Iterable[CertificateFact], now: float) -> Iterator[SharedProblem]:
    """Describe the problems of certificates. Members with the same problem in the same file share a line."""
    groups: dict[tuple[Role, str, Problem], list[CertificateFact]] = {}
    for fact in facts:
        for problem in fact.problems_at(now):
            groups.setdefault((fact.role, fact.file, problem), []).append(fact)
    for (role, file, problem), group in groups.items():
        members = sanitize(name_list({fact.member for fact in group}), 200)
        subject = f"the {role} of {members}" if members else f"your {role}"
        first = group[0].certificate
        if first and first.is_ca and first.subject != first.issuer and not role.name.endswith("_CA"):
            subject = f"an intermediate CA in {subject}"
        place = file or (f"presented at {group[0].url}" if first and len(group) == 1 and group[0].url else "")
        where = f" ({sanitize(place, 200)})" if place else ""
        yield SharedProblem(f"{subject}{where} {problem.text}", problem, group)


@dataclass(frozen=True, slots=True)
class Unchecked:
    """A fact that could not be read."""

    check: str
    """``certificates`` or ``settings``."""
    member: str
    reason: str
    has_failed: bool = field(default=False, compare=False)
    """See `Unknown.has_failed`. Only set for settings."""


@dataclass(frozen=True, slots=True)
class ClusterFacts:
    """The certificates and settings of a cluster, as read at one time."""

    certificates: tuple[CertificateFact, ...] = ()
    settings: Mapping[str, MemberSettings] = field(default_factory=dict)
    """The settings of each member, by `EndpointRow.name`."""
    unchecked: tuple[Unchecked, ...] = ()
    certificate_count: int = 0
    """The number of different certificates that were read. `condensed` preserves it."""
    kubernetes_compacts: bool | None = None
    """Whether kube-apiserver's compaction key exists; None if unknown. Read only in an uncompacted store."""
    valid_since: float | None = None
    """Unix time since which no certificate has had a fatal problem; None while one has."""
    storage: Mapping[str, NodeStorage] = field(default_factory=dict)
    """By the name of the node. Only for hosts that can be reached."""
    open_client_ports: tuple[str, ...] = ()
    """The members whose client port other machines can use without a certificate or a login."""
    open_peer_ports: tuple[str, ...] = ()
    """The same for the peer port, which never needs a login."""
    data_uses: Mapping[str, DataUse] = field(default_factory=dict)
    """By `EndpointRow.name`. Only for the running members on hosts and in local clusters."""

    def unchecked_lines(self, members: Container[str] | None = None) -> list[tuple[str, str]]:
        """Return the check and a text like ``n1, n2: reason`` for each reason, for all or some members."""
        groups: dict[tuple[str, str], list[str]] = {}
        for item in self.unchecked:
            if members is None or item.member in members:
                groups.setdefault((item.check, item.reason), []).append(sanitize(item.member, 60))
        return [(check, f"{name_list(names)}: {reason}") for (check, reason), names in groups.items()]

    def condensed(self, now: float) -> ClusterFacts:
        """Return only the facts that can cause a finding within a day. The history stores every poll."""
        certificates = tuple(
            fact for fact in self.certificates if fact.problems_at(now) or fact.problems_at(now + DAY)
        )
        settings = {
            name: replace(
                member_settings,
                values={
                    key: member_settings.values[key]
                    for key in _WATCHED_SETTINGS
                    if key in member_settings.values
                },
            )
            for name, member_settings in self.settings.items()
        }
        uses = {name: use for name, use in self.data_uses.items() if use.is_at_risk}
        return replace(self, certificates=certificates, settings=settings, data_uses=uses)
