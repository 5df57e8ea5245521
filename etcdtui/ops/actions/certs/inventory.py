"""Finds the certificates, CA files and CA keys of a cluster. It does not need etcd's API."""

import posixpath
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from cryptography import x509

from etcdtui import exit_codes, paths
from etcdtui.debug_log import suppress
from etcdtui.errors import CannotPlan, UsageError, os_errors
from etcdtui.etcd.access import ClientTls
from etcdtui.model.cluster import EndpointRow
from etcdtui.model.observed.facts import CertificateFact, Problem, Role
from etcdtui.model.settings.tls import KEY_OF
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.action import Request
from etcdtui.ops.shared.ca_key import CaKeyOption
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import need
from etcdtui.providers.certs.client import clean_pem
from etcdtui.providers.certs.layout import PublicFile, TlsLayout
from etcdtui.providers.certs.member import CA_SETTINGS, LEAF_SETTINGS, MemberTls
from etcdtui.providers.certs.parse import Chain, describe, load, pem, public_key_of, public_pem, trust_anchor
from etcdtui.providers.certs.validate import judge, kubernetes_facts
from etcdtui.providers.settings.facts import read_tls
from etcdtui.providers.settings.node_config import TlsFile
from etcdtui.tasks import parallel
from etcdtui.user_files import read_user_file, user_path

HERE = ""
"""The node name of this machine."""
READ_TIMEOUT = 20.0
MAX_LISTED = 8
CLIENT_USAGE = "clientAuth"


class InputRefused(UsageError):
    """A refusal that other options can resolve. For a UsageError, the console opens the action's form."""

    exit_code = exit_codes.REFUSED


class File(NamedTuple):
    """A file on a node or on this machine. A file that all nodes share belongs to the first one."""

    node: str
    path: str

    def __str__(self) -> str:
        is_shared = self.path.startswith(("secret/", "configmap/"))
        return sanitize(self.path if is_shared or not self.node else f"{self.node}:{self.path}", 300)


@dataclass(slots=True)
class Leaf:
    """A certificate file that a member or one of etcdtui's clients uses."""

    file: File
    key: File
    chain: list[x509.Certificate]
    uses: list[tuple[str, Role]] = field(default_factory=list)
    """The nodes that use it, each with its role."""

    @property
    def is_client(self) -> bool:
        return all(role in (Role.CLIENT, Role.GATEWAY) for _, role in self.uses)


def store_directory(provider: Provider) -> Path:
    """Return the directory on this machine for the cluster's CA. Bootstrapping uses the same."""
    return paths.pki_dir(provider.name, *provider.former_names)


def read_public(path: Path) -> PublicFile:
    """Return the public content of a file on this machine. Raises UsageError."""
    with os_errors(UsageError, sanitize(str(path), 300)):
        content = clean_pem(read_user_file(path))
    return PublicFile(content, public_key_of(content).pem)


def member_rows(request: Request) -> dict[str, EndpointRow]:
    """Return the rows of all members by node. Raises CannotPlan if a member has no known node."""
    state = request.state
    rows = {}
    for row in state.rows:
        if row.member is not None and row.node is None:
            raise CannotPlan(f"{sanitize(row.name)}: no node is known to run it", "add it to the profile")
        if row.node is None or state.is_foreign(row):
            continue

        # Without a member list, a spare host is recognized by having no etcd.
        is_spare = row.node.run_state.has_ended and not row.node.peer_urls and not row.node.data_dir
        if row.member is not None or not (state.members_known or is_spare):
            rows[row.node.name] = row

    if not rows:
        raise UsageError(f"{sanitize(state.name)}: no member is known", sanitize(state.provider_error))
    return dict(sorted(rows.items()))


class Inventory:
    """The TLS files of a cluster and of the profile. Raises an error that names an unreadable node."""

    def __init__(self, request: Request) -> None:
        tls_layout = need(request.provider.inspector.tls_layout, request.provider, "change certificates")
        self._provider = request.provider
        self.rows = member_rows(request)
        names = list(self.rows)
        self.layouts: dict[str, TlsLayout] = dict(
            zip(names, parallel("certs", tls_layout, names), strict=True)
        )

        self.files: dict[File, PublicFile] = {}
        self.leaves: dict[File, Leaf] = {}
        self.member_cas: dict[File, None] = {}
        self.client_cas: dict[File, None] = {}
        for node, layout in self.layouts.items():
            if layout.refusal is not None:
                raise layout.refusal
            self._add_member(node, layout)

        self._of_neighbors: set[File] = set()
        self.copies: dict[File, Leaf] = {}
        """The original of each copy that an installer keeps on another node."""
        for node, layout in self.layouts.items():
            self._add_neighbors(node, layout)
        for node, layout in self.layouts.items():
            self._add_replicated(node, layout)
        self._add_local_files(request)

    def _add_member(self, node: str, layout: TlsLayout) -> None:
        self.files |= {self.file(node, path): content for path, content in layout.files.items()}

        for role, setting in LEAF_SETTINGS.items():
            if path := layout.paths.get(setting):
                key = layout.paths.get(KEY_OF[setting], path)
                self._add(self.file(node, path), self.file(node, key), node, role)
        for cert, key in layout.clients:
            self._add(self.file(node, cert), self.file(node, key), node, Role.CLIENT)

        trusted = (layout.paths[setting] for setting in CA_SETTINGS.values() if setting in layout.paths)
        self.member_cas |= dict.fromkeys(self.file(node, path) for path in trusted)
        self.client_cas |= dict.fromkeys(self.file(node, path) for path in layout.client_cas)

    def _add_neighbors(self, node: str, layout: TlsLayout) -> None:
        """Add the other files of each etcd that shares some: they must follow a change of the CA."""
        for neighbor in layout.neighbors:
            files = {name: File(node, path) for name, path in neighbor.paths.items() if path in layout.files}
            self.client_cas |= dict.fromkeys(files[name] for name in CA_SETTINGS.values() if name in files)
            for cert, key in KEY_OF.items():
                if cert in files and key in files and files[cert] not in self.leaves:
                    self._add(files[cert], files[key], node, Role.CLIENT)
                    self._of_neighbors.add(files[cert])

    def _add_replicated(self, node: str, layout: TlsLayout) -> None:
        originals = {(file.path, leaf.key.path): leaf for file, leaf in self.leaves.items()}
        trusted = self.certificates(*self.member_cas)
        for cert, key in layout.replicated:
            if (file := File(node, cert)) in self.leaves:
                continue
            if (cert, key) in originals:
                self.copies[file] = originals[cert, key]
            elif trust_anchor(self.certificates(file), trusted):
                self._add(file, File(node, key), node, Role.CLIENT)

    def file(self, node: str, path: str) -> File:
        """Return the file that a path means on a node."""
        if not self.layouts[node].is_shared:
            return File(node, path)
        return File(next(name for name, layout in self.layouts.items() if path in layout.files), path)

    def _add(self, file: File, key: File, node: str, role: Role) -> None:
        leaf = self.leaves.setdefault(file, Leaf(file, key, self.certificates(file)))
        leaf.uses.append((node, role))

    def _add_local_files(self, request: Request) -> None:
        def read(path: Path) -> File:
            file = File(HERE, str(user_path(path).absolute()))
            self.files[file] = read_public(Path(file.path))
            return file

        local_tls = request.provider.observer.local_tls()
        if local_tls is not None and local_tls.ca:
            self.client_cas[read(local_tls.ca)] = None
        if local_tls is not None and local_tls.cert and local_tls.key:
            self._add(read(local_tls.cert), read(local_tls.key), HERE, Role.CLIENT)

        for path in sorted(store_directory(request.provider).glob("ca*-key.pem")):
            with suppress(UsageError):
                read(path)

        given = CaKeyOption.of(request).ca_key
        self.given_key = read(Path(given)) if given else None
        if self.given_key and not self.files[self.given_key].public_key:
            raise UsageError(f"{self.given_key}: not a private key in PEM format, or encrypted")

    def certificates(self, *files: File) -> list[x509.Certificate]:
        """Return the certificates in files."""
        return [certificate for file in files for certificate in load(self.files[file].certificates)]

    @cached_property
    def _members(self) -> dict[str, MemberTls]:
        configs = []
        for node, layout in self.layouts.items():
            # The layout also has the CA files of a stopped container, which its configuration lacks.
            cas = {name: path for name, path in layout.paths.items() if name in CA_SETTINGS.values()}
            files = {name: TlsFile(layout.files[path].certificates) for name, path in cas.items()}
            configs.append((self.rows[node], replace(layout.config, files={**layout.config.files, **files})))
        members = read_tls(self._provider, configs, READ_TIMEOUT)

        # If etcdtui has no CA for a member, its clients probably use the known CA files.
        known = self.client_cas or self.member_cas
        for member in members:
            client = member.client
            server = load((member.file("cert-file") or TlsFile()).pem)
            if client and client.ca:
                continue

            trusted = self.certificates(*known)
            if trust_anchor(server, trusted):
                member.client = ClientTls(pem(*trusted), ca_file=", ".join(map(str, known)))
        return dict(zip(self.layouts, members, strict=True))

    def problems(self, leaf: Leaf, chain: Chain, now: float | None) -> list[Problem]:
        """Return the problems that a chain has in the place of `leaf`. See `judge`."""
        members = list(self._members.values())
        problems = []
        for node, role in leaf.uses:
            problems += judge(self._members.get(node, members[0]), role, chain, members, now)
        return list(dict.fromkeys(problems))

    def may_repair(self, leaf: Leaf, problem: Problem) -> bool:
        """Return whether a new certificate should repair a problem. A server's gains no right to log in."""
        if problem.usage != CLIENT_USAGE:
            return problem.is_renewable

        roles = {role for _, role in leaf.uses}
        if any(role.is_peer for role in roles):
            return problem.is_fatal
        return Role.SERVER not in roles and leaf.file not in self._of_neighbors

    @property
    def verifies_clients(self) -> bool:
        """Whether a certificate may be what admits a client."""
        members = self._members.values()
        return any(member.verifies("client") or not member.settings.is_complete for member in members)

    def control_plane_certificates(self) -> list[CertificateFact]:
        """Return the certificates of Kubernetes on the members' hosts that etcd's CA did not issue."""
        facts = (fact for member in self._members.values() for fact in kubernetes_facts(member))
        return [fact for fact in facts if fact.role in (Role.KUBERNETES, Role.KUBELET)]

    def issuer_of(self, leaf: Leaf) -> x509.Certificate | None:
        """Return the CA that signed a certificate, if any file has it."""
        cas = [ca for ca in self.certificates(*self.files) if describe(ca).is_ca and ca != leaf.chain[0]]
        return trust_anchor(leaf.chain[:1], cas)

    def key_of(self, ca: x509.Certificate, near: str = HERE) -> File | None:
        """Return a file with the key of a CA: the one that the operator gave, or else one on node `near`."""
        keys = [file for file, content in self.files.items() if content.public_key == public_pem(ca)]
        return min(keys, key=lambda file: (file != self.given_key, file.node != near), default=None)

    def other_certificates(
        self, cas: Iterable[x509.Certificate], replaced: Iterable[Leaf]
    ) -> tuple[str, ...]:
        """Return a line for the review that lists the certificates of these CAs that are left as they are."""
        cas = list(cas)
        done = {leaf.file for leaf in replaced}
        done |= {file for file, leaf in self.copies.items() if leaf.file in done}

        others = []
        for file in self.files:
            if file in done:
                continue
            chain = self.certificates(file)
            is_leaf = bool(chain) and not describe(chain[0]).is_ca
            if is_leaf and (file in self.leaves or trust_anchor(chain, cas)):
                others.append((file, chain[0].not_valid_after_utc))

        lines = [f"not renewed: {file} (until {until:%Y-%m-%d})" for file, until in others[:MAX_LISTED]]
        if rest := others[MAX_LISTED:]:
            directories = dict.fromkeys(
                str(File(file.node, posixpath.dirname(file.path))) for file, _ in rest
            )
            lines.append(f"not renewed: {len(rest)} more in {', '.join(directories)}")
        return tuple(lines)
