"""Chooses the first certificates of the members, and produces them when their step runs."""

from collections.abc import Mapping, Sequence
from itertools import islice
from pathlib import Path

from cryptography import x509
from msgspec import structs

from etcdtui.errors import NodeError, UsageError
from etcdtui.etcd.access import ClientTls
from etcdtui.model.notes import Note, effect, warning
from etcdtui.model.observed.facts import Problem, Role
from etcdtui.model.settings.effective import hosts_of
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.certs.inventory import InputRefused, read_public, store_directory
from etcdtui.ops.actions.certs.issuing import new_files
from etcdtui.ops.actions.certs.supplied import MAX_FILE_BYTES, MAX_FILES, mentions
from etcdtui.ops.actions.tls.members import CLIENT_URLS, PEER_URLS, TlsMember, urls_of
from etcdtui.ops.arguments.base import Args
from etcdtui.ops.arguments.certs import NewLeaf
from etcdtui.ops.arguments.tls import FirstFiles
from etcdtui.ops.engine.executors import Context
from etcdtui.ops.shared.reconfigure import producer
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import on_hosts, settings_of
from etcdtui.providers.certs.issue import Names, issue, utc_now
from etcdtui.providers.certs.parse import describe, load, pem, public_pem, trust_anchor
from etcdtui.providers.certs.provided import problems_of
from etcdtui.providers.certs.store import OPERATOR, PkiStore
from etcdtui.suggestions import Option
from etcdtui.user_files import read_user_file

PRODUCER = "tls.files"
_ROLES = {"peer": Role.PEER, "server": Role.SERVER, "client": Role.CLIENT}

Wanted = Sequence[tuple[TlsMember, tuple[str, ...]]]
"""Members with the roles for which they lack a certificate."""


def store_of(provider: Provider) -> PkiStore:
    return PkiStore(store_directory(provider), provider.name)


def stored_cas(provider: Provider) -> list[x509.Certificate]:
    """Return the profile's CA, without creating it."""
    file = store_of(provider).bundle[0]
    return load(read_public(file).certificates) if file.exists() else []


def cas_on(provider: Provider, node: str, path: str) -> list[x509.Certificate]:
    return load(settings_of(provider).read_file(node, path) or b"") if path else []


def generated(provider: Provider, wanted: Wanted) -> tuple[dict[str, FirstFiles], list[Note]]:
    """Return the files by node, and the notes for the review."""
    cas = stored_cas(provider)
    ca = pem(*cas).decode()
    files = {
        one.node: FirstFiles(
            directory=one.directory, roles=roles, ca=ca, member=one.member.name, hosts=_names(provider, one)
        )
        for one, roles in wanted
    }
    key = store_directory(provider) / "ca-key.pem"
    issuer = "the existing CA" if cas else "a new CA"
    return files, [effect(f"the certificates are issued by {issuer}, whose key is only in {key}")]


def _names(provider: Provider, one: TlsMember) -> tuple[str, ...]:
    """A peer also compares the certificate with the source address, which may be any of the host's."""
    urls = (*one.member.peer_urls, *urls_of(one.settings, *PEER_URLS, *CLIENT_URLS))
    node = one.row.node
    login = hosts_of(node.client_urls) if node else ()
    addresses = on_hosts(provider).node_addresses(one.node)
    names = dict.fromkeys((*hosts_of(urls), *login, *addresses, "localhost", "127.0.0.1", "::1"))
    return tuple(name for name in names if name and not ((ip := parse_ip(name)) and ip.is_unspecified))


class Supplied:
    """The operator's directory. A certificate is chosen by its content first, and then by its path."""

    def __init__(self, directory: Path) -> None:
        self._directory = directory
        self._name = sanitize(str(directory), 300)
        if not directory.is_dir():
            raise UsageError(f"{self._name}: not a directory")

        paths = sorted(path for path in islice(directory.rglob("*"), MAX_FILES) if path.is_file())
        files = {path: read_public(path) for path in paths if path.stat().st_size < MAX_FILE_BYTES}
        self._keys = {file.public_key: path for path, file in files.items() if file.public_key}
        chains = {path: chain for path, file in files.items() if (chain := load(file.certificates))}
        self._cas = [ca for chain in chains.values() if describe(chain[0]).is_ca for ca in chain]
        self._chains = {path: chain for path, chain in chains.items() if not describe(chain[0]).is_ca}
        if not self._cas:
            raise InputRefused(f"{self._name} has no CA certificate", "put it there as ca.pem")

    def files(self, wanted: Wanted) -> tuple[dict[str, FirstFiles], list[Note]]:
        """Return the files by node, and the notes for the review. Raises InputRefused."""
        notes = []
        files = {}
        anchors = dict[x509.Certificate | None, None]()
        for one, roles in wanted:
            leaves = []
            for role in roles:
                path, problems = self._choose(one, role)
                chain = self._chains[path]
                anchors[trust_anchor(chain, self._cas)] = None
                source = (str(path), str(self._keys[public_pem(chain[0])]))
                cert, key = one.path(role), one.path(f"{role}-key")
                leaves.append(NewLeaf(cert, key, source=source, fingerprint=describe(chain[0]).fingerprint))
                notes.append(effect(sanitize(f"{one.node} gets {path} and its key as {cert}", 600)))
                notes += (warning(problem.text) for problem in problems)
            files[one.node] = FirstFiles(directory=one.directory, roles=roles, leaves=tuple(leaves))

        # Any other CA in the directory would let more clients in.
        ca = pem(*filter(None, anchors)).decode()
        notes.append(warning("anyone with a client certificate of your CA can connect, also as a peer"))
        return {node: structs.replace(args, ca=ca) for node, args in files.items()}, notes

    def _choose(self, one: TlsMember, role: str) -> tuple[Path, list[Problem]]:
        urls = {"peer": one.member.peer_urls, "server": urls_of(one.settings, "advertise-client-urls")}
        hosts = hosts_of(urls.get(role, ()))

        def is_named(path: Path, *words: str) -> bool:
            return any(mentions(str(path.relative_to(self._directory)), word) for word in words)

        # A client's subject may be an etcd user, so no certificate gets that role only because it is valid.
        paths = [path for path in self._chains if role != "client" or is_named(path, "client")]
        problems = {path: self._problems(path, role, hosts) for path in paths}

        def rank(path: Path) -> tuple[bool, ...]:
            is_valid = not any(problem.is_fatal for problem in problems[path])
            return is_valid, is_named(path, one.node, one.member.name), is_named(path, role)

        best = max(paths, key=rank, default=None)
        if best is not None and rank(best)[0]:
            return best, problems[best]

        place = "client.pem" if role == "client" else f"{sanitize(one.member.name)}/{role}.pem"
        reason = ""
        if best is not None and any(rank(best)):
            reason = next(f": {problem.text}" for problem in problems[best] if problem.is_fatal)
        problem = f"{self._name} has no {role} certificate for {sanitize(one.node)}{reason}"
        raise InputRefused(problem, f"put it there as {place}, with its key")

    def _problems(self, path: Path, role: str, hosts: Sequence[str]) -> list[Problem]:
        chain = self._chains[path]
        name = sanitize(str(path), 300)
        if (key := self._keys.get(public_pem(chain[0]))) is None:
            return [Problem(f"{name} matches none of the unencrypted keys")]
        files = ClientTls(pem(*self._cas), pem(*chain), read_user_file(key), ca_file="the CA", cert_file=name)
        return problems_of(files, str(key), _ROLES[role], hosts, utc_now())


def require_same_ca(provider: Provider, new: FirstFiles, others: Mapping[str, str]) -> None:
    """Raise InputRefused unless the members that have a CA file, by node, trust the new certificates."""
    cas = set(load(new.ca.encode()))
    for node, path in others.items():
        if not cas or not cas <= set(cas_on(provider, node, path)):
            raise InputRefused(
                f"{sanitize(node)} trusts another CA already ({sanitize(path, 200)})",
                "use the machine that has created it, "
                f"or give its files with {Option('from', placeholder='DIR')}",
            )


def paths_of(one: TlsMember, args: FirstFiles) -> tuple[str, ...]:
    return one.path("ca"), *(one.path(role + ending) for role in args.roles for ending in ("", "-key"))


@producer(PRODUCER)
def _produce(name: str, stored: Args, context: Context) -> Mapping[str, bytes]:
    args = FirstFiles.read(stored)
    provider = context.provider
    node = context.fresh().node(name)
    on_hosts(provider).create_tls_directory(name, args.directory, node.pid if node else None)
    if args.leaves:
        return {f"{args.directory}/ca.pem": args.ca.encode(), **new_files(name, args, context)}

    store = store_of(provider)
    if args.ca and stored_cas(provider) != load(args.ca.encode()):
        raise NodeError(f"{store.bundle[0]} has changed since the review", "make a new plan", final=True)
    ca = store.ca()
    store.client()
    files = {f"{args.directory}/ca.pem": ca.cert}
    for role in args.roles:
        names = OPERATOR if role == "client" else Names(f"{args.member} {role}", args.hosts, server=True)
        pair = issue(ca, names, utc_now())
        files |= {f"{args.directory}/{role}.pem": pair.cert, f"{args.directory}/{role}-key.pem": pair.key}
    return files
