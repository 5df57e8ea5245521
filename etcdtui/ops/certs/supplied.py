"""Matches the files in the operator's directory to the certificates that they replace, and checks them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path, PurePath
from typing import Any

from cryptography import x509

from etcdtui.errors import UsageError
from etcdtui.model.facts import Role
from etcdtui.model.text import sanitize
from etcdtui.ops.certs.inventory import File, InputRefused, Inventory, Leaf, hosts_of, read_public, tls_urls
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Check
from etcdtui.providers.certs import parse as certificates
from etcdtui.providers.certs.issue import public_pem
from etcdtui.providers.certs.parse import Chain, alternative_names, covers, describe, load, trust_anchor
from etcdtui.providers.certs.store import utc_now

MAX_FILES, MAX_FILE_BYTES = 2000, 1 << 20
_ROLE_WORDS = {
    Role.SERVER: {"server", "member"},
    Role.PEER: {"peer", "member"},
    Role.PEER_CLIENT: {"peer"},
    Role.CLIENT: {"client", "admin"},
}


def supplied_files(
    request: Request, inventory: Inventory, leaves: Sequence[Leaf]
) -> tuple[dict[File, dict[str, Any]], tuple[Check, ...]]:
    """Return the source of each certificate, and guards against differences that may break other clients.

    Raises InputRefused if a member's certificate has no replacement, or if a replacement would not work.
    """
    directory = Path(request.options["from"]).absolute()
    if not directory.is_dir():
        raise UsageError(f"{sanitize(str(directory), 300)}: not a directory")
    paths = sorted(path for path in islice(directory.rglob("*"), MAX_FILES) if path.is_file())
    files = {path: read_public(path) for path in paths if path.stat().st_size < MAX_FILE_BYTES}
    chains = {path: load(file.certificates) for path, file in files.items()}
    chains = {path: chain for path, chain in chains.items() if chain and not describe(chain[0]).is_ca}
    sources, guards, keys = {}, [], dict[File, bytes]()
    for leaf in leaves:
        path = _best_match(inventory, leaf, directory, chains)
        if path is None and leaf.is_client:
            continue
        if path is None:
            hint = f"put it there as {leaf.uses[0][0]}/{PurePath(leaf.file.path).name}, or use --only NODE"
            raise InputRefused(
                f"{sanitize(str(directory), 300)} has no new certificate for {leaf.file}", hint
            )
        chain, name = chains[path], sanitize(str(path), 300)
        public = keys.setdefault(leaf.key, public_pem(chain[0]))
        key = next((other for other, file in files.items() if file.public_key == public_pem(chain[0])), None)
        if key is None:
            raise InputRefused(
                f"{name} matches none of the unencrypted keys in {sanitize(str(directory), 300)}"
            )
        if problem := next(_problems(inventory, leaf, chain), ""):
            raise InputRefused(f"{name} cannot replace {leaf.file}: it {problem}")
        if public != public_pem(chain[0]):
            raise InputRefused(f"{name} has a key of its own, but {leaf.key} also serves another certificate")
        guards += [
            Check("certs-differ", {"reason": f"{name} {text}"}) for text in _differences(leaf, chain[0])
        ]
        sources[leaf.file] = {"source": [str(path), str(key)], "fingerprint": describe(chain[0]).fingerprint}
    for other in inventory.leaves.values():
        if (
            other.file not in sources
            and other.chain
            and keys.get(other.key) not in (None, public_pem(other.chain[0]))
        ):
            raise InputRefused(f"{other.file} needs a new certificate too, because its key is replaced")
    return sources, tuple(guards)


def _best_match(
    inventory: Inventory, leaf: Leaf, directory: Path, chains: Mapping[Path, Chain]
) -> Path | None:
    """Return the file that is meant for a certificate, by its path first and then by its content."""
    members = {node: {node, row.name} for node, row in inventory.rows.items()}
    own = {name for node, _ in leaf.uses for name in members.get(node, ())}
    roles = {word for _, role in leaf.uses for word in _ROLE_WORDS[role]}
    old = leaf.chain[0] if leaf.chain else None

    def rank(path: Path) -> tuple[bool, ...]:
        text, new = str(path.relative_to(directory)), chains[path][0]
        named = {
            n
            for names in members.values()
            for n in names
            if re.search(rf"(?<![^\W_]){re.escape(n)}(?![^\W_])", text)
        }
        words = set(re.findall("[a-z]+", text))
        same_file = path.name == PurePath(leaf.file.path).name
        same_subject = old is not None and new.subject == old.subject
        other_role = not words & roles and bool(words & set().union(*_ROLE_WORDS.values()))
        is_mine, is_valid = bool(named & own), not any(_problems(inventory, leaf, chains[path]))
        # A client's subject is its etcd user, so a client never gets a certificate only because it is valid.
        is_related = same_file or same_subject or (not leaf.is_client and (is_mine or is_valid))
        is_candidate = (
            is_related and (is_mine or not named) and not (leaf.is_client and other_role and not same_file)
        )
        return (
            is_candidate,
            not other_role or same_file,
            is_mine,
            same_file,
            is_valid,
            same_subject,
            bool(words & roles),
        )

    best = max(chains, key=rank, default=None)
    return best if best is not None and rank(best)[0] else None


def _problems(inventory: Inventory, leaf: Leaf, chain: Chain) -> Iterator[str]:
    """Yield the reasons why members or etcdtui would reject a certificate in this place."""
    new, now = chain[0], utc_now()
    for link in chain:
        if not link.not_valid_before_utc <= now < link.not_valid_after_utc:
            yield f"is only valid from {link.not_valid_before_utc:%F} to {link.not_valid_after_utc:%F}"
    for node, role in leaf.uses:
        layouts = inventory.layouts.items()
        usages = {Role.SERVER: ["serverAuth"], Role.PEER: ["serverAuth", "clientAuth"]}.get(
            role, ["clientAuth"]
        )
        if role is Role.PEER and "peer-client-cert-file" in inventory.layouts[node].paths:
            usages = ["serverAuth"]
        hosts = hosts_of(tls_urls(inventory.rows[node]).get(role, ())) if node else []
        if role is Role.SERVER and leaf.chain:
            # The endpoint may be an address that only etcdtui uses, together with `server_name`.
            hosts = [host for host in hosts if _is_named(leaf.chain[0], host)] or hosts[-1:]
        problems = [*certificates.usage_problems(new, usages), *certificates.name_problems(new, hosts)]
        if role.is_peer and "clientAuth" in usages:
            problems += certificates.common_name_problems(
                new, (layout.config.settings for _, layout in layouts)
            )
        yield from (problem.text for problem in problems)
        setting = "peer-trusted-ca-file" if role.is_peer else "trusted-ca-file"
        verifiers = [
            inventory.file(name, layout.paths[setting]) for name, layout in layouts if setting in layout.paths
        ]
        if role is Role.SERVER:
            # Clients verify a server, and they probably have the CA that issued the old certificate.
            known = (
                file
                for file in verifiers
                if leaf.chain and trust_anchor(leaf.chain, inventory.certificates(file))
            )
            verifiers = list(inventory.client_cas or known)
        for file in verifiers:
            ca = trust_anchor(chain, inventory.certificates(file))
            if ca is None:
                yield f"is issued by {sanitize(describe(new).issuer, 120)}, which is not in {file}"
            elif ca.not_valid_after_utc <= now:
                yield f"is issued by a CA that expired on {ca.not_valid_after_utc:%Y-%m-%d} ({file})"


def _is_named(certificate: x509.Certificate, host: str) -> bool:
    return any(covers(name, host) for name in alternative_names(certificate))


def _differences(leaf: Leaf, new: x509.Certificate) -> Iterator[str]:
    if not leaf.chain:
        return
    old = leaf.chain[0]
    if lost := [name for name in alternative_names(old) if not _is_named(new, name)]:
        yield f"lacks {sanitize(', '.join(lost), 200)}, for which {leaf.file} is valid"
    usages = describe(new).usages
    if usages and (dropped := [usage for usage in describe(old).usages if usage not in usages]):
        yield f"lacks the usage {sanitize(', '.join(dropped))}, which {leaf.file} has"
    if leaf.is_client and new.subject != old.subject:
        yield f"has another subject than {leaf.file}, and etcd may use the common name as the user"
