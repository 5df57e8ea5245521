"""Issues the certificates that an additional host lacks, and checks the ones that it has."""

import re
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from pathlib import Path
from urllib.parse import urlsplit

from cryptography import x509
from cryptography.x509.oid import NameOID

from etcdtui.config.remote import HostTls
from etcdtui.errors import NodeError, OptionNeeded, os_errors
from etcdtui.etcd.access import ClientTls
from etcdtui.model.observed.facts import Role
from etcdtui.model.settings.tls import KEY_OF
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.text import sanitize
from etcdtui.providers.certs.client import clean_pem
from etcdtui.providers.certs.issue import Pair, Signer, reissue, renewed_until, sign_with, utc_now
from etcdtui.providers.certs.layout import PublicFile, TlsLayout
from etcdtui.providers.certs.member import CA_SETTINGS, LEAF_SETTINGS, MemberTls
from etcdtui.providers.certs.parse import (
    Chain,
    alternative_names,
    describe,
    is_named,
    load,
    pem,
    public_key_of,
    public_pem,
    trust_anchor,
)
from etcdtui.providers.certs.validate import judge, key_problems
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.settings.node_config import TlsFile
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.join.new_host_files import adapt_name
from etcdtui.providers.ssh.host.tls.certificates import sign, survey
from etcdtui.suggestions import Option
from etcdtui.user_files import read_user_file

_LEAVES = {**LEAF_SETTINGS, Role.CLIENT: "etcdctl-cert"}
_KEYS = {**KEY_OF, "etcdctl-cert": "etcdctl-key"}
_CAS = (*CA_SETTINGS.values(), "etcdctl-ca")
_PEM_FILE = re.compile(r"(/\w[\w.@-]*)+\.(pem|crt|cert?|key)")
_TRUST_STORE = re.compile(r"/(anchors|ca-certificates|certs\.d|ssl/certs)/")


def client_paths(client: HostTls) -> dict[str, str]:
    """Return etcdctl's files, keyed like etcd's TLS settings."""
    paths = {"etcdctl-ca": client.ca, "etcdctl-cert": client.cert, "etcdctl-key": client.key}
    return {name: path for name, path in paths.items() if path}


@dataclass(frozen=True, slots=True)
class Sibling:
    """The TLS files of a host that runs a member."""

    host: EtcdHost
    layout: TlsLayout
    paths: Mapping[str, str]
    """By setting, including the `client_paths`."""

    def chain(self, setting: str) -> Chain:
        return load(self.layout.files.get(self.paths.get(setting, ""), PublicFile()).certificates)


@dataclass
class NewHostCerts:
    """The TLS files of a host that is about to join. Existing files are never replaced."""

    host: EtcdHost
    node: NewNode
    paths: Mapping[str, str]
    """By setting, including the `client_paths`."""
    siblings: Sequence[Sibling]
    """The first one is the template."""
    swaps: Mapping[str, str]
    """The host's names and addresses for the template's."""
    local_keys: Sequence[Path]

    @cached_property
    def _present(self) -> dict[str, PublicFile]:
        return survey(self.host, self.paths.values())[1]

    @property
    def missing(self) -> dict[str, str]:
        """The template's file for each file that the host lacks."""
        theirs = self.siblings[0].paths
        return {path: theirs.get(name, "") for name, path in self.paths.items() if path not in self._present}

    def check(self) -> list[str]:
        """Return the CA keys that will sign. Raises NodeError if a file is unusable or cannot be created."""
        self._judge(self._present)

        name = self.host.name
        listed = sanitize(", ".join(self.missing), 1000)
        pairs = self._missing_pairs()
        for path, theirs in self.missing.items():
            has_template = theirs in self.siblings[0].layout.files
            if not has_template or not _PEM_FILE.fullmatch(path) or _TRUST_STORE.search(path):
                raise NodeError(f"{name} lacks {listed}", f"create {sanitize(path, 200)} yourself")

        for pair in pairs:
            for path in pair:
                is_in_several_pairs = sum(path in other for other in pairs) > 1
                if path in self._present or is_in_several_pairs:
                    hint = f"add the files that belong to {sanitize(path, 200)}, or move it away"
                    raise NodeError(f"{name} lacks {listed}", hint)

        ca_keys = []
        for roles in pairs.values():
            _, where, _ = self._issuer(_LEAVES[roles[0]])
            if where not in ca_keys:
                ca_keys.append(where)
        return ca_keys

    def create(self) -> dict[str, bytes]:
        """Return the content of the missing files. Raises NodeError if the members would reject it."""
        cas = [name for name in _CAS if self.paths.get(name) in self.missing]
        files = {self.paths[name]: pem(*self.siblings[0].chain(name)) for name in cas}

        for (cert, key), roles in self._missing_pairs().items():
            pair = self._issue(roles)
            files[cert] = pair.cert
            files[key] = files.get(key, b"") + pair.key

        self._judge({path: PublicFile(content) for path, content in files.items()})
        return files

    def _pairs(self) -> Iterator[tuple[Role, str, str]]:
        for role, setting in _LEAVES.items():
            if cert := self.paths.get(setting):
                yield role, cert, self.paths.get(_KEYS[setting], cert)

    def _missing_pairs(self) -> dict[tuple[str, str], list[Role]]:
        pairs: dict[tuple[str, str], list[Role]] = {}
        for role, cert, key in self._pairs():
            if not {cert, key} <= self._present.keys():
                pairs.setdefault((cert, key), []).append(role)
        return pairs

    def _judge(self, files: Mapping[str, PublicFile]) -> None:
        for path, problem in self._problems(files):
            hint = "replace it, or move it away (with its key) so that etcdtui creates it"
            text = f"{self.host.name}: {sanitize(path, 200)} {problem}"
            raise NodeError(text, hint if path in self._present else "issue it yourself")

    def _as_member(self) -> MemberTls:
        """Return the host as the validator's input, with the template's settings."""
        template = self.siblings[0]
        node = self.node

        # Unless the template's server certificate passes a check, its clients verify it in another way.
        cas = template.chain("etcdctl-ca")
        client = None
        if trust_anchor(template.chain("cert-file"), cas):
            client = ClientTls(pem(*cas), ca_file=template.paths["etcdctl-ca"])
        checks_name = all(
            is_named(leaf, name)
            for leaf in template.chain("cert-file")[:1]
            for name in _hosts(*template.host.etcd.client_urls[:1])
        )
        client_hosts = _hosts(node.client_url) if checks_name else ()

        return MemberTls(
            node.name,
            is_answering=False,
            client_hosts=client_hosts,
            peer_hosts=_hosts(node.peer_url),
            client=client,
            config=template.layout.config,
        )

    def _problems(self, files: Mapping[str, PublicFile]) -> Iterator[tuple[str, str]]:
        members = [
            MemberTls(other.host.name, is_answering=True, config=other.layout.config)
            for other in self.siblings
        ]
        new = self._as_member()

        for role, cert, key in self._pairs():
            if cert not in files:
                continue
            if not (chain := load(files[cert].certificates)):
                yield cert, "is not a PEM certificate"
                continue

            problems = judge(new, role, chain, members, time.time())
            problems += key_problems(chain[0], TlsFile(files.get(key, PublicFile()).public_key), key)
            yield from ((cert, problem.text) for problem in problems if problem.is_fatal)

        for ca, leaf in (("peer-trusted-ca-file", "peer-cert-file"), ("trusted-ca-file", "etcdctl-cert")):
            if (path := self.paths.get(ca, "")) not in files:
                continue

            for other in self.siblings:
                chain = list(other.chain(leaf))
                is_trusted_there = trust_anchor(chain, other.chain(ca))
                if is_trusted_there and not trust_anchor(chain, load(files[path].certificates)):
                    yield path, f"lacks the CA of {other.host.name}:{sanitize(other.paths[leaf], 200)}"

    def _issuer(self, setting: str) -> tuple[x509.Certificate, str, Signer]:
        """Return the CA of the template's certificate, the location of its key, and a signer."""
        chain = self.siblings[0].chain(setting)
        known_cas = []
        for other in self.siblings:
            for file in other.layout.files.values():
                known_cas += [link for link in load(file.certificates) if describe(link).is_ca]
        ca = trust_anchor(chain[:1], known_cas)

        for public_key, where, signer in self._keys():
            if ca is not None and public_key == public_pem(ca):
                return ca, sanitize(where, 300), signer

        names = ", ".join(dict.fromkeys(_hosts(self.node.peer_url, self.node.client_url)))
        tried = "".join(f"; {sanitize(str(key), 300)} is not the key of this CA" for key in self.local_keys)
        listed = sanitize(", ".join(self.missing), 1000)
        raise OptionNeeded(
            f"{self.host.name} lacks {listed}, and the CA key was not found{tried}",
            f"put the files there, valid for {sanitize(names)}, "
            f"or give the CA key with {Option('ca_key', placeholder='FILE')}",
        )

    def _keys(self) -> Iterator[tuple[bytes, str, Signer]]:
        for local in self.local_keys:
            with os_errors(NodeError, sanitize(str(local), 300)):
                content = clean_pem(read_user_file(local))
            yield public_key_of(content).pem, str(local), partial(sign_with, content)
        for other in self.siblings:
            for path, file in other.layout.files.items():
                yield file.public_key, f"{other.host.name}:{path}", partial(sign, other.host, path)

    def _issue(self, roles: Sequence[Role]) -> Pair:
        """Issue a certificate like the template's. Names that all members share are kept, others adapted."""
        setting = _LEAVES[roles[0]]
        chain = self.siblings[0].chain(setting)
        ca, _, signer = self._issuer(setting)
        old, *intermediates = chain
        others = [leaf for other in self.siblings[1:] for leaf in other.chain(setting)[:1]]

        names = self._names(roles, old, others)
        subject = self._subject(old, others)
        until = min(renewed_until(old, 0), ca.not_valid_after_utc)
        days = max(1, (until - utc_now()).days)

        pair = reissue(old, ca, signer, days=days, names=names, subject=subject)
        return Pair(pair.cert + pem(*intermediates), pair.key)

    def _names(self, roles: Sequence[Role], old: x509.Certificate, others: Chain) -> list[str]:
        """Return the new certificate's names. `old` is the template's, and `others` are of the rest."""
        member_roles = [role for role in roles if role is not Role.CLIENT]
        urls = [self.node.peer_url if role.is_peer else self.node.client_url for role in member_roles]
        names = list(_hosts(*urls))

        for name in alternative_names(old):
            adapted = self.swaps.get(name, name) if parse_ip(name) else adapt_name(name, self.swaps)
            is_shared = all(name in alternative_names(leaf) for leaf in others) if others else adapted == name
            if is_shared:
                names.append(name)
            if adapted != name:
                names.append(adapted)
        return names

    def _subject(self, old: x509.Certificate, others: Chain) -> x509.Name:
        """Return the template's subject. Its common name is adapted, unless it is required or shared."""
        subject = old.subject
        settings = self.siblings[0].layout.config.settings
        if settings.get("peer-cert-allowed-cn") or any(leaf.subject == subject for leaf in others):
            return subject

        parts: list[x509.NameAttribute[str | bytes]] = []
        for part in subject:
            if part.oid == NameOID.COMMON_NAME:
                parts.append(x509.NameAttribute(part.oid, adapt_name(str(part.value), self.swaps)[:64]))
            else:
                parts.append(part)
        return x509.Name(parts)


def _hosts(*urls: str) -> tuple[str, ...]:
    return tuple(urlsplit(url).hostname or "" for url in urls if url.startswith("https:"))
