"""Judges certificates in their place in a cluster, for bootstrap, diagnosis, restarts and renewal.

It checks keys, dates, names, usages and chains, and applies etcd's settings for allowed names, revocation
lists, TLS versions and cipher suites. A server certificate must have the name that etcdtui dials; a missing
name of an advertised URL is only a warning. A defect that only breaks the JSON gateway prevents no restart.
Discovery certificates get only warnings, because etcd needs them only at its first start.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization
from cryptography.x509.oid import PublicKeyAlgorithmOID

from etcdtui.debug_log import suppress
from etcdtui.model.observed.facts import CertificateFact, Defect, Problem, Role
from etcdtui.model.settings.effective import is_enabled
from etcdtui.model.settings.tls import KEY_OF
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.text import sanitize
from etcdtui.providers.certs.member import CA_SETTINGS, LEAF_SETTINGS, MemberTls
from etcdtui.providers.certs.parse import (
    Chain,
    alternative_names,
    common_name_of,
    describe,
    is_named,
    load,
    trust_path,
)
from etcdtui.providers.certs.rules import name_problems, path_problems, usage_problems
from etcdtui.providers.settings.node_config import TlsFile

Members = Sequence[MemberTls]
_DAMAGED = "is damaged, or not a PEM certificate"
_GATEWAY_FAILS = ", so etcd's HTTP API fails: its JSON gateway connects to etcd with this certificate"


def inspect(members: Members) -> tuple[CertificateFact, ...]:
    """Return all certificates of a cluster with their problems."""
    peers = [_chain(member, name) for member in members for name in KEY_OF if name.startswith("peer")]

    facts: list[CertificateFact] = []
    for member in members:
        client_chains = [_chain(member, name) for name in KEY_OF if not name.startswith("peer")]
        if (client := member.client) and (chain := load(client.cert)):
            client_chains.append(chain)
            fact = CertificateFact(Role.CLIENT, "", None, client.cert_file)
            facts += _Check(member, Role.CLIENT, chain, [member]).facts(fact)
        if client and client.ca and client.verify:
            servers = [_chain(member, "cert-file"), load(member.served.get(Role.SERVER, ("", b""))[1])]
            fact = CertificateFact(Role.CLIENT_CA, "", None, client.ca_file)
            facts += _ca_facts(fact, TlsFile(client.ca), servers)

        for role in LEAF_SETTINGS:
            facts += _leaf_facts(member, role, members)
        for role, setting in CA_SETTINGS.items():
            if (file := member.file(setting)) is not None:
                fact = CertificateFact(role, member.name, None, member.settings.get(setting))
                facts += _ca_facts(fact, file, peers if role.is_peer else client_chains)

        facts += _crl_facts(member, Role.CRL, "client")
        if member.peer_hosts and len(members) > 1:
            facts += _crl_facts(member, Role.PEER_CRL, "peer")
        facts += kubernetes_facts(member)
    return tuple(dict.fromkeys(facts))


def kubernetes_facts(member: MemberTls) -> Iterator[CertificateFact]:
    """Yield the certificates of the control plane. Unless etcd verifies one, only its dates are judged."""
    if not member.config or not member.config.kubeadm:
        return

    for file in member.config.kubeadm.files.values():
        if file.role is None:
            continue
        fact = CertificateFact(file.role, member.name, None, file.path)
        chain = load(file.pem)
        if not chain or file.role is Role.KUBERNETES_CA:
            yield from _ca_facts(fact, TlsFile(file.pem), ())
        elif file.role is Role.API_CLIENT:
            yield from _Check(member, Role.CLIENT, chain, [member]).facts(fact)
        else:
            yield replace(fact, certificate=describe(chain[0]))


def judge(member: MemberTls, role: Role, chain: Chain, members: Members, now: float | None) -> list[Problem]:
    """Return the problems that a chain and its CAs would have in a role.

    The validity periods are judged at the Unix time `now`, and ignored without one.
    The member also counts as its own peer, so that the certificates of a single member let a second one join.
    """
    check = _Check(member, role, chain, [*members, replace(member)])
    if now is None:
        return list(check.problems)

    # Dates are judged as for a server: an expired certificate is not worth installing in any role.
    leaf = CertificateFact(Role.SERVER, member.name, describe(chain[0]), problems=check.problems)
    problems = list(leaf.problems_at(now))

    for ca in map(describe, check.issuers or chain[1:]):
        subject = f"depends on the CA {sanitize(ca.subject, 120)}, which"
        dates = replace(leaf, certificate=ca, problems=()).problems_at(now)
        problems += (Problem(f"{subject} {problem.text}", problem.is_fatal) for problem in dates)
        if not dates and (text := ca.outlived_by(describe(chain[0]).not_after)):
            problems.append(Problem(text, is_fatal=False))
    return list(dict.fromkeys(problems))


def key_problems(leaf: x509.Certificate, key: TlsFile, path: str) -> Iterator[Problem]:
    if key.error:
        yield Problem(
            f"has no usable key: {sanitize(path, 200)} {key.error}",
            kind=key.defect,
            is_about_key=True,
            terms=(path,),
        )
    with suppress(ValueError, UnsupportedAlgorithm):
        if serialization.load_pem_public_key(key.pem) != leaf.public_key():
            yield Problem(f"does not match its key {sanitize(path, 200)}", is_about_key=True, terms=(path,))


def _chain(member: MemberTls, setting: str) -> Chain:
    return load(file.pem) if (file := member.file(setting)) else []


def _ca_facts(fact: CertificateFact, file: TlsFile, chains: Iterable[Chain]) -> Iterator[CertificateFact]:
    """Yield the CAs of a bundle that are in use. An expired CA that issued none of the chains is harmless."""
    if not (bundle := load(file.pem)):
        yield replace(fact, problems=(Problem(file.error or _DAMAGED, kind=file.defect),))
        return

    in_use = [ca for chain in chains for ca in trust_path(chain, bundle)[-1:]]
    for ca in in_use or [max(bundle, key=lambda ca: ca.not_valid_after_utc)]:
        yield replace(fact, certificate=describe(ca))


def _leaf_facts(member: MemberTls, role: Role, members: Members) -> Iterator[CertificateFact]:
    """Yield the certificate in a member's file, and the presented certificate if it differs."""
    setting = LEAF_SETTINGS[role]
    file = member.file(setting)
    key = member.file(KEY_OF[setting])
    chain = _chain(member, setting)

    url, der = member.served.get(role, ("", b""))
    served = load(der)
    is_same = bool(chain) and served == chain[:1]
    in_file = CertificateFact(role, member.name, None, member.settings.get(setting), url if is_same else "")

    if chain:
        key_path = member.settings.get(KEY_OF[setting])
        if not key_path and member.settings.is_complete:
            key = TlsFile(error="is not set")
            key_path = KEY_OF[setting]
        problems = tuple(key_problems(chain[0], key, key_path)) if key else ()
        yield from _Check(member, role, chain, members).facts(replace(in_file, problems=problems))
    elif file is not None:
        yield replace(in_file, problems=(Problem(file.error or _DAMAGED, kind=file.defect),))
        return

    presented = CertificateFact(role, member.name, None, in_file.file if file is None else "", url)
    if served and not is_same:
        yield from _Check(member, role, served, members, has_chain=False).facts(presented)
    elif url and not der and (file is None or key is None):
        text = "the certificate or its key is missing or damaged, or they do not match"
        yield replace(presented, problems=(Problem(f"cannot be loaded by etcd: {text}"),))


def _crl(file: TlsFile | None) -> x509.CertificateRevocationList | None:
    for parse in (x509.load_der_x509_crl, x509.load_pem_x509_crl):
        with suppress(ValueError, x509.InvalidVersion):
            return parse(file.pem if file else b"")
    return None


def _crl_facts(member: MemberTls, role: Role, side: str) -> Iterator[CertificateFact]:
    """Yield a CRL that etcd cannot read. etcd checks neither its signature nor its dates."""
    file = member.file(f"{side}-crl-file")
    if file is None or not member.verifies(side):
        return

    if _crl(file) is None:
        problem = Problem(f"{file.error or 'is damaged'}, so etcd rejects every {side}", kind=file.defect)
    elif b"-----BEGIN" in file.pem and not member.is_older_than(3, 6):
        text = f"is in PEM format, with which etcd 3.6 and later reject every {side}"
        problem = Problem(text, is_fatal=bool(member.version))
    else:
        return

    yield CertificateFact(role, member.name, None, member.settings.get(f"{side}-crl-file"), "", (problem,))


def _warnings(problems: Iterable[Problem], reason: str, **fields: Any) -> Iterator[Problem]:
    return (replace(problem, text=problem.text + reason, is_fatal=False, **fields) for problem in problems)


class _Check:
    """Presents a chain to everyone who verifies it in a role.

    Args:
        has_chain: False for the result of a handshake, which has only the leaf.
    """

    def __init__(
        self, member: MemberTls, role: Role, chain: Chain, members: Members, *, has_chain: bool = True
    ) -> None:
        self.member = member
        self.chain = chain
        self.leaf = chain[0]
        self.has_chain = has_chain
        self.issuers: list[x509.Certificate] = []
        """The CAs through which the verifiers trust the leaf."""
        is_verified = not describe(self.leaf).is_auto_tls
        self.problems = tuple(dict.fromkeys(self._in_role(role, members))) if is_verified else ()

    def facts(self, fact: CertificateFact) -> Iterator[CertificateFact]:
        """Yield the leaf with its problems, and the intermediate CAs that it needs."""
        yield replace(fact, certificate=describe(self.leaf), problems=(*fact.problems, *self.problems))
        for ca in self.chain[1:]:
            if ca.subject != ca.issuer and (ca in self.issuers or not self.issuers):
                yield replace(fact, certificate=describe(ca), problems=())

    def _in_role(self, role: Role, members: Members) -> Iterator[Problem]:
        member = self.member
        others = [other for other in members if other is not self.member]

        if role is Role.CLIENT:
            yield from self._as_client("client", members)
        elif role is Role.GATEWAY:
            yield from self._as_gateway()
        elif role is Role.SERVER:
            problems = list(self._as_server())
            yield from problems
            if not member.settings.get("client-cert-file"):
                # A broken chain is reported once, not for the gateway again.
                is_broken = any(not problem.is_renewable for problem in problems)
                for problem in self._as_gateway():
                    if problem.usage:
                        # With this usage, the server's certificate could log in, so no renewal adds it.
                        yield replace(problem, is_renewable=False)
                    elif problem.is_renewable or not is_broken:
                        yield problem
        elif role.is_peer and member.peer_hosts and others:
            if role is Role.PEER:
                yield from self._serves(member.peer_hosts, others)
                yield from self._verified_by(others, "peer", "serverAuth")
            else:
                yield from self._source_address(others)
            if role is Role.PEER_CLIENT or not member.settings.get("peer-client-cert-file"):
                yield from self._as_client("peer", others)

    def _serves(self, hosts: Iterable[str], peers: Members) -> Iterator[Problem]:
        yield from usage_problems(self.leaf, "serverAuth")
        yield from name_problems(self.leaf, hosts)

        # cipher-suites does not apply to TLS 1.3.
        if self.member.settings.get("tls-max-version") != "TLS1.2":
            return
        if any(peer.settings.get("tls-min-version") == "TLS1.3" for peer in peers):
            text = "is served with tls-max-version TLS1.2, but a peer has tls-min-version TLS1.3"
            yield Problem(text, terms=("tls-max-version", "tls-min-version"))

        is_rsa = self.leaf.public_key_algorithm_oid == PublicKeyAlgorithmOID.RSAES_PKCS1_v1_5
        kind = "RSA" if is_rsa else "ECDSA"
        suites = self.member.settings.get("cipher-suites")
        if suites and f"_{kind}_" not in suites:
            yield Problem(f"needs an {kind} cipher, but cipher-suites has none", terms=("cipher-suites",))

    def _as_server(self) -> Iterator[Problem]:
        member = self.member
        client = self.member.client
        yield from self._serves(member.client_hosts, ())

        advertised = [host for host in member.advertised_hosts if host not in member.client_hosts]
        reason = ", which the member advertises to clients"
        yield from _warnings(name_problems(self.leaf, advertised), reason, kind=Defect.LACKS_ADVERTISED_NAME)

        trusted = load(client.ca) if client and client.verify else []
        if client and trusted and (self.has_chain or not member.is_answering):
            yield from self._trust(trusted, client.ca_file or "the CA of this profile", "serverAuth")

    def _as_gateway(self) -> Iterator[Problem]:
        if self.member.has_tls_gateway:
            yield from _warnings(
                self._as_client("client", [self.member]), _GATEWAY_FAILS, breaks_gateway=True
            )

    def _as_client(self, side: str, servers: Members) -> Iterator[Problem]:
        verifiers = [server for server in servers if server.verifies(side)]
        if verifiers or not all(server.settings.is_complete for server in servers):
            reason = ", which a member needs to connect to its peers" if side == "peer" else ""
            is_certain = side == "client" or bool(verifiers and self.member.config)
            for problem in usage_problems(self.leaf, "clientAuth"):
                yield replace(problem, text=problem.text + reason, is_fatal=is_certain)

        yield from self._verified_by(verifiers, side, "clientAuth")

        for verifier in verifiers:
            revoked = {entry.serial_number for entry in _crl(verifier.file(f"{side}-crl-file")) or ()}
            if any(link.serial_number in revoked for link in self.chain):
                path = verifier.settings.get(f"{side}-crl-file")
                yield Problem(f"is revoked by {sanitize(path, 200)}", terms=(path,))

    def _source_address(self, others: Members) -> Iterator[Problem]:
        """Peers expect the source address among the names. It usually is the address in the peer URL."""
        names = alternative_names(self.leaf)
        hosts = self.member.peer_hosts
        skips = ("peer-skip-client-san-verification", "experimental-peer-skip-client-san-verification")
        strict = [other for other in others if not any(is_enabled(other.settings, skip) for skip in skips)]

        # Only the peers can resolve DNS names.
        has_only_addresses = bool(names) and all(map(parse_ip, [*names, *hosts]))
        if has_only_addresses and any(other.verifies("peer") for other in strict):
            yield from _warnings(name_problems(self.leaf, hosts), ", so peers reject connections from there")

    def _verified_by(self, verifiers: Members, side: str, usage: str) -> Iterator[Problem]:
        setting = CA_SETTINGS[Role.PEER_CA if side == "peer" else Role.SERVER_CA]
        groups: dict[tuple[str, Chain], set[str]] = {}
        for verifier in verifiers:
            yield from self._allowed_by(verifier, side)
            if self.has_chain and (cas := tuple(_chain(verifier, setting))):
                groups.setdefault((verifier.settings.get(setting), cas), set()).add(verifier.name)

        for (path, trusted), names in groups.items():
            yield from self._trust(trusted, path, usage, tuple(sorted(filter(None, names))))

    def _allowed_by(self, verifier: MemberTls, side: str) -> Iterator[Problem]:
        common_name = common_name_of(self.leaf)
        setting = f"{side}-cert-allowed-cn"
        allowed = verifier.settings.get(setting)
        if allowed and common_name not in (allowed, *allowed.split(",")):
            rule = f"{setting} is {sanitize(allowed, 80)}"
            yield Problem(
                f"has the common name {sanitize(common_name, 80)!r}, but {rule}", terms=(setting, allowed)
            )

        setting = f"{side}-cert-allowed-hostname"
        hosts = verifier.settings.get(setting).split(",")
        if any(hosts) and not any(is_named(self.leaf, host) for host in hosts):
            text = f"is not valid for {sanitize(' or '.join(hosts), 120)}, which {setting} requires"
            # A renewal must not admit a client that the operator has excluded.
            name = hosts[0] if side == "peer" else ""
            yield Problem(text, is_renewable=side == "peer", name=name, terms=(setting, *hosts))

    def _trust(
        self, trusted: Chain, file: str, usage: str, verifiers: tuple[str, ...] = ()
    ) -> Iterator[Problem]:
        if path := trust_path(self.chain, trusted):
            self.issuers += path[1:]
            # Older versions may have been built with a Go that accepts SHA-1.
            yield from path_problems(path, usage, rejects_sha1=not self.member.is_older_than(3, 5, 8))
        else:
            issuer = sanitize(describe(self.leaf).issuer, 120)
            where = f"{file} on {', '.join(verifiers)}" if verifiers else file
            text = f"is issued by {issuer}, which is not in {sanitize(where, 400)}"
            yield Problem(text, self.has_chain, kind=Defect.UNTRUSTED, terms=(file,), verifiers=verifiers)
