"""Parses X.509 certificates, and checks them the way etcd does: chain, names, key usage and matching key."""

from __future__ import annotations

import contextlib
import ipaddress
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import TypeVar

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from etcdtui.etcd.access import ClientTls
from etcdtui.model.facts import Certificate, CertificateFact, MemberSettings, Problem, Role
from etcdtui.model.settings.effective import is_enabled
from etcdtui.model.text import sanitize
from etcdtui.providers.node_config import NodeConfig, TlsFile

Chain = Sequence[x509.Certificate]
_Extension = TypeVar("_Extension", bound=x509.ExtensionType)
_USAGES = {ExtendedKeyUsageOID.SERVER_AUTH: "serverAuth", ExtendedKeyUsageOID.CLIENT_AUTH: "clientAuth"}
_LEAF_SETTINGS = {
    Role.SERVER: "cert-file",
    Role.PEER: "peer-cert-file",
    Role.PEER_CLIENT: "peer-client-cert-file",
}
_CA_SETTINGS = {Role.SERVER_CA: "trusted-ca-file", Role.PEER_CA: "peer-trusted-ca-file"}


def load(data: bytes) -> list[x509.Certificate]:
    """Return the certificates in PEM or DER data. Empty if there are none, or one is damaged."""
    try:
        pem = b"-----BEGIN" in data
        chain = x509.load_pem_x509_certificates(data) if pem else [x509.load_der_x509_certificate(data)]
        for certificate in chain:
            # The library parses names lazily.
            _ = certificate.subject, certificate.issuer
    except (ValueError, TypeError, x509.InvalidVersion):
        return []
    return chain


def describe(certificate: x509.Certificate) -> Certificate:
    usages = list(_extension(certificate, x509.ExtendedKeyUsage) or ())
    constraints = _extension(certificate, x509.BasicConstraints)
    return Certificate(
        subject=certificate.subject.rfc4514_string(),
        issuer=certificate.issuer.rfc4514_string(),
        names=tuple(alternative_names(certificate)),
        usages=()
        if ExtendedKeyUsageOID.ANY_EXTENDED_KEY_USAGE in usages
        else tuple(_USAGES.get(usage, usage.dotted_string) for usage in usages),
        not_before=certificate.not_valid_before_utc.timestamp(),
        not_after=certificate.not_valid_after_utc.timestamp(),
        is_ca=constraints is not None and constraints.ca,
        fingerprint=certificate.fingerprint(hashes.SHA256()).hex(),
    )


def _extension(certificate: x509.Certificate, kind: type[_Extension]) -> _Extension | None:
    try:
        return certificate.extensions.get_extension_for_class(kind).value
    except (x509.ExtensionNotFound, x509.DuplicateExtension, x509.UnsupportedGeneralNameType, ValueError):
        return None


def alternative_names(certificate: x509.Certificate) -> list[str]:
    """Return the names that a certificate is valid for. etcd ignores the common name."""
    names = _extension(certificate, x509.SubjectAlternativeName)
    if names is None:
        return []
    return [*names.get_values_for_type(x509.DNSName), *map(str, names.get_values_for_type(x509.IPAddress))]


def covers(name: str, host: str) -> bool:
    """Return whether a subject alternative name is valid for a host name or address."""
    with contextlib.suppress(ValueError):
        return ipaddress.ip_address(name) == ipaddress.ip_address(host)
    name, host = name.lower().rstrip("."), host.lower().rstrip(".")
    return name[2:] == host.partition(".")[2] if name.startswith("*.") else name == host


def trust_anchor(chain: Chain, trusted: Chain) -> x509.Certificate | None:
    """Return the trusted CA that a leaf and its intermediates lead to; of several, the last to expire."""
    current, intermediates = chain[0], list(chain[1:])
    while True:
        if anchors := [ca for ca in trusted if ca == current or _is_issuer(ca, current)]:
            return max(anchors, key=lambda ca: ca.not_valid_after_utc)
        issuer = next((other for other in intermediates if _is_issuer(other, current)), None)
        if issuer is None:
            return None
        intermediates.remove(issuer)
        current = issuer


def _is_issuer(ca: x509.Certificate, certificate: x509.Certificate) -> bool:
    try:
        certificate.verify_directly_issued_by(ca)
    except UnsupportedAlgorithm:
        return certificate.issuer == ca.subject
    except (ValueError, TypeError, InvalidSignature):
        return False
    return True


def public_key_of(private_key: bytes) -> TlsFile:
    """Return the public key for the content of a private key file."""
    try:
        key = serialization.load_pem_private_key(private_key, None, unsafe_skip_rsa_key_validation=True)
    except (ValueError, TypeError, UnsupportedAlgorithm):
        return TlsFile(error="is damaged, encrypted, or not a private key")
    spki = serialization.PublicFormat.SubjectPublicKeyInfo
    return TlsFile(key.public_key().public_bytes(serialization.Encoding.PEM, spki))


@dataclass(slots=True)
class MemberTls:
    """Everything that was read about the TLS of one member."""

    name: str
    is_answering: bool
    client_host: str = ""
    """The name that etcdtui expects in the server certificate. Empty if it verifies none."""
    peer_hosts: tuple[str, ...] = ()
    """The hosts in its https peer URLs. Empty if no peer connects to it with TLS."""
    client: ClientTls | None = None
    """The files with which etcdtui connects to it."""
    config: NodeConfig | None = None
    served: dict[Role, tuple[str, bytes]] = field(default_factory=dict)
    """The URL and the DER certificate of each port. No bytes if etcd failed to load its certificate."""

    @property
    def settings(self) -> MemberSettings:
        return self.config.settings if self.config else MemberSettings({}, is_complete=False)

    def file(self, setting: str) -> TlsFile | None:
        """Return a file that is configured and could be checked."""
        file = self.config.files.get(setting) if self.config else None
        return None if file is None or file.unchecked else file

    def chain(self, setting: str) -> Chain:
        file = self.file(setting)
        return load(file.pem) if file is not None else []


def inspect(members: Sequence[MemberTls]) -> tuple[CertificateFact, ...]:
    """Return all certificates of a cluster with their problems."""
    peers = [member.chain(name) for member in members for name in ("peer-cert-file", "peer-client-cert-file")]
    facts: list[CertificateFact] = []
    for member in members:
        facts += _client_facts(member)
        for role in _LEAF_SETTINGS:
            facts += _leaf_facts(member, role, members)
        clients = [load(member.client.cert) if member.client else [], member.chain("cert-file")]
        for role, setting in _CA_SETTINGS.items():
            if (file := member.file(setting)) is not None:
                fact = CertificateFact(role, member.name, None, member.settings.get(setting))
                facts += _ca_facts(fact, file, peers if role.is_peer else clients)
    return tuple(dict.fromkeys(facts))


def _client_facts(member: MemberTls) -> Iterator[CertificateFact]:
    """Yield the certificates with which etcdtui connects to a member."""
    client = member.client
    if client is None:
        return
    if chain := load(client.cert):
        problems = [
            *usage_problems(chain[0], ["clientAuth"]),
            *_distrust(chain, [member], "trusted-ca-file"),
        ]
        yield from _chain_facts(CertificateFact(Role.CLIENT, "", None, client.cert_file), chain, problems)
    if client.ca and client.verify:
        servers = [member.chain("cert-file"), load(member.served.get(Role.SERVER, ("", b""))[1])]
        yield from _ca_facts(
            CertificateFact(Role.CLIENT_CA, "", None, client.ca_file), TlsFile(client.ca), servers
        )


def _ca_facts(fact: CertificateFact, file: TlsFile, chains: Iterable[Chain]) -> Iterator[CertificateFact]:
    """Yield the CAs of a bundle that are in use. An expired CA that issued none of the chains is harmless."""
    bundle = load(file.pem)
    if not bundle:
        yield replace(fact, problems=(Problem(file.error or "is damaged, or not a PEM certificate"),))
        return
    in_use = [anchor for chain in chains if chain and (anchor := trust_anchor(chain, bundle))]
    for ca in in_use or [max(bundle, key=lambda ca: ca.not_valid_after_utc)]:
        yield replace(fact, certificate=describe(ca))


def _chain_facts(
    fact: CertificateFact, chain: Chain, problems: Iterable[Problem]
) -> Iterator[CertificateFact]:
    """Yield a leaf with its problems, and the intermediate CAs in its file."""
    yield replace(fact, certificate=describe(chain[0]), problems=tuple(problems))
    for intermediate in chain[1:]:
        if intermediate.subject != intermediate.issuer:
            yield replace(fact, certificate=describe(intermediate))


def _leaf_facts(member: MemberTls, role: Role, members: Sequence[MemberTls]) -> Iterator[CertificateFact]:
    """Yield the certificate in a member's file, and the presented certificate if it differs."""
    setting = _LEAF_SETTINGS[role]
    file, chain = member.file(setting), member.chain(setting)
    url, der = member.served.get(role, ("", b""))
    served = load(der)
    is_same = bool(chain) and served == chain[:1]
    in_file = CertificateFact(role, member.name, None, member.settings.get(setting), url if is_same else "")
    if chain:
        problems = [*_key_problems(member, setting, chain[0]), *_leaf_problems(member, role, chain, members)]
        yield from _chain_facts(in_file, chain, problems)
    elif file is not None:
        yield replace(in_file, problems=(Problem(file.error or "is damaged, or not a PEM certificate"),))
        return
    presented = CertificateFact(role, member.name, None, in_file.file if file is None else "", url)
    if served and not is_same:
        # A handshake only yields the leaf, so the chain cannot be verified.
        yield from _chain_facts(
            presented, served, _leaf_problems(member, role, served, members, has_chain=False)
        )
    elif url and not der and (file is None or member.file(setting.replace("cert", "key")) is None):
        text = (
            "cannot be loaded by etcd: the certificate or its key is missing or damaged, or they do not match"
        )
        yield replace(presented, problems=(Problem(text),))


def _key_problems(member: MemberTls, setting: str, leaf: x509.Certificate) -> Iterator[Problem]:
    key_setting = setting.replace("cert", "key")
    key, path = member.file(key_setting), sanitize(member.settings.get(key_setting), 200)
    if key is None:
        return
    if key.error:
        yield Problem(f"has no usable key: {path} {key.error}")
        return
    with contextlib.suppress(ValueError, UnsupportedAlgorithm):
        if serialization.load_pem_public_key(key.pem) != leaf.public_key():
            yield Problem(f"does not match its key {path}")


def _leaf_problems(
    member: MemberTls, role: Role, chain: Chain, members: Sequence[MemberTls], *, has_chain: bool = True
) -> Iterator[Problem]:
    leaf = chain[0]
    if describe(leaf).is_auto_tls:
        return
    if role is Role.SERVER:
        yield from usage_problems(leaf, ["serverAuth"])
        yield from name_problems(leaf, filter(None, [member.client_host]))
        client = member.client
        trusted = load(client.ca) if client is not None and client.verify else []
        if client and trusted and (has_chain or not member.is_answering) and not trust_anchor(chain, trusted):
            where = sanitize(client.ca_file, 200) or "the CA of this profile"
            yield Problem(f"is issued by {_issuer(leaf)}, which is not in {where}", is_fatal=has_chain)
        return
    others = [other for other in members if other is not member]
    if not member.peer_hosts or not others:
        return
    if role is Role.PEER:
        yield from usage_problems(leaf, ["serverAuth"])
        yield from name_problems(leaf, member.peer_hosts)
    if has_chain:
        yield from _distrust(chain, others, "peer-trusted-ca-file")
    if role is Role.PEER_CLIENT or not member.settings.get("peer-client-cert-file"):
        yield from _peer_client_problems(member, leaf, others)


def _peer_client_problems(
    member: MemberTls, leaf: x509.Certificate, others: Sequence[MemberTls]
) -> Iterator[Problem]:
    """Yield the reasons that other members reject this certificate when the member connects to them."""
    is_verified = any(
        other.settings.get("peer-trusted-ca-file") or is_enabled(other.settings, "peer-client-cert-auth")
        for other in others
    )
    if is_verified or not all(other.settings.is_complete for other in others):
        for problem in usage_problems(leaf, ["clientAuth"]):
            text = f"{problem.text}, which a member needs to connect to its peers"
            yield Problem(text, is_fatal=is_verified and member.config is not None)
    yield from common_name_problems(leaf, (other.settings for other in others))


def common_name_problems(leaf: x509.Certificate, peers: Iterable[MemberSettings]) -> Iterator[Problem]:
    """Yield a problem for each ``peer-cert-allowed-cn`` that excludes a certificate."""
    common_names = [str(name.value) for name in leaf.subject.get_attributes_for_oid(NameOID.COMMON_NAME)]
    for allowed in dict.fromkeys(settings.get("peer-cert-allowed-cn") for settings in peers):
        if allowed and not set(common_names) & {allowed, *allowed.split(",")}:
            own = sanitize(", ".join(common_names), 80)
            yield Problem(f"has the common name {own!r}, but peer-cert-allowed-cn is {sanitize(allowed, 80)}")


def usage_problems(leaf: x509.Certificate, required: Iterable[str]) -> Iterator[Problem]:
    usages = describe(leaf).usages
    for usage in required:
        if usages and usage not in usages:
            yield Problem(f"lacks the extended key usage {usage}")


def name_problems(leaf: x509.Certificate, hosts: Iterable[str]) -> Iterator[Problem]:
    names = alternative_names(leaf)
    for host in hosts:
        if not any(covers(name, host) for name in names):
            listed = sanitize(", ".join(names), 200) or "none"
            yield Problem(f"is not valid for {sanitize(host, 120)} (its subject alternative names: {listed})")


def _distrust(chain: Chain, verifiers: Iterable[MemberTls], setting: str) -> Iterator[Problem]:
    """Yield a problem for each CA file of these members that does not have the issuer of a chain."""
    by_file: dict[str, list[str]] = {}
    for verifier in verifiers:
        if (trusted := verifier.chain(setting)) and trust_anchor(chain, trusted) is None:
            by_file.setdefault(verifier.settings.get(setting), []).append(verifier.name)
    for path, names in by_file.items():
        where = f"{sanitize(path, 200)} on {sanitize(', '.join(names), 200)}"
        yield Problem(f"is issued by {_issuer(chain[0])}, which is not in {where}")


def _issuer(certificate: x509.Certificate) -> str:
    return sanitize(certificate.issuer.rfc4514_string(), 120)
