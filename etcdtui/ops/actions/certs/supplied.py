"""Matches the files in the operator's directory to the certificates that they replace, and checks them."""

import re
import time
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path, PurePath

from cryptography import x509

from etcdtui.errors import UsageError
from etcdtui.model.notes import Note, effect, harm, warning
from etcdtui.model.observed.facts import Problem, Role
from etcdtui.model.text import sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.certs.inventory import CLIENT_USAGE, File, InputRefused, Inventory, Leaf, read_public
from etcdtui.ops.actions.certs.options import RenewOptions
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.certs import CertificateDiffers, NewLeaf
from etcdtui.ops.engine.action import Request
from etcdtui.providers.certs.parse import Chain, alternative_names, describe, is_named, load, public_pem
from etcdtui.providers.certs.rules import usage_problems
from etcdtui.suggestions import Option

MAX_FILES = 2000
MAX_FILE_BYTES = 1 << 20
_ROLE_WORDS = {
    Role.SERVER: {"server", "member"},
    Role.PEER: {"peer", "member"},
    Role.PEER_CLIENT: {"peer"},
    Role.GATEWAY: {"gateway", "client"},
    Role.CLIENT: {"client", "admin"},
}


def supplied_files(
    request: Request, inventory: Inventory, leaves: Sequence[Leaf]
) -> tuple[dict[File, NewLeaf], tuple[CheckArgs, ...], list[Note]]:
    """Return the source of each certificate, checks against risky differences, and notes for the review.

    Raises InputRefused if a member's certificate has no replacement, or if a replacement would not work.
    """
    directory = Path(RenewOptions.of(request).from_).absolute()
    if not directory.is_dir():
        raise UsageError(f"{sanitize(str(directory), 300)}: not a directory")

    paths = sorted(path for path in islice(directory.rglob("*"), MAX_FILES) if path.is_file())
    files = {path: read_public(path) for path in paths if path.stat().st_size < MAX_FILE_BYTES}
    chains = {path: load(file.certificates) for path, file in files.items()}
    chains = {path: chain for path, chain in chains.items() if chain and not describe(chain[0]).is_ca}

    sources = {}
    guards = []
    notes = []
    keys = dict[File, bytes]()
    for leaf in leaves:
        path = _best_match(inventory, leaf, directory, chains)
        if path is None and leaf.is_client:
            continue
        if path is None:
            place = f"{leaf.uses[0][0]}/{PurePath(leaf.file.path).name}"
            hint = f"put it there as {place}, or use {Option('only', placeholder='NODE')}"
            raise InputRefused(
                f"{sanitize(str(directory), 300)} has no new certificate for {leaf.file}", hint
            )

        chain = chains[path]
        name = sanitize(str(path), 300)
        public = keys.setdefault(leaf.key, public_pem(chain[0]))
        key = next((other for other, file in files.items() if file.public_key == public_pem(chain[0])), None)
        if key is None:
            raise InputRefused(
                f"{name} matches none of the unencrypted keys in {sanitize(str(directory), 300)}"
            )

        notes.append(effect(f"{leaf.file} is replaced by {name}"))
        known = inventory.problems(leaf, leaf.chain, None) if leaf.chain else []
        for problem in inventory.problems(leaf, chain, time.time()):
            if problem.is_fatal:
                raise InputRefused(f"{name} cannot replace {leaf.file}: it {problem.text}")
            notes.append(warning(f"{name} {problem.text}"))

        if _gains_login(inventory, leaf, chain[0], known):
            text = f"{name} can log in to etcd as a client, unlike {leaf.file}"
            notes.append(harm(Risk.OPEN_ACCESS, f"{text}: have it issued only for serverAuth"))

        added = [problem.text for problem in inventory.problems(leaf, chain, None) if problem not in known]
        if public != public_pem(chain[0]):
            raise InputRefused(f"{name} has a key of its own, but {leaf.key} also serves another certificate")
        reasons = list(_differences(leaf, chain[0])) or added
        guards += [CertificateDiffers(f"{name} {text}") for text in reasons]

        source = (str(path), str(key))
        new = describe(chain[0]).fingerprint
        old = describe(leaf.chain[0]).fingerprint if leaf.chain else ""
        sources[leaf.file] = NewLeaf(
            leaf.file.path, leaf.key.path, source=source, fingerprint=new, replaces=old
        )

    for other in inventory.leaves.values():
        if other.file in sources or not other.chain:
            continue
        if keys.get(other.key) not in (None, public_pem(other.chain[0])):
            raise InputRefused(f"{other.file} needs a new certificate too, because its key is replaced")
    return sources, tuple(guards), notes


def _best_match(
    inventory: Inventory, leaf: Leaf, directory: Path, chains: Mapping[Path, Chain]
) -> Path | None:
    """Return the file that is meant for a certificate, by its path first and then by its content."""
    members = {
        node: {node, row.name, (row.node and row.node.alias) or node} for node, row in inventory.rows.items()
    }
    member_names = {name for node, _ in leaf.uses for name in members.get(node, ())}
    roles = {word for _, role in leaf.uses for word in _ROLE_WORDS[role]}
    old = leaf.chain[0] if leaf.chain else None

    def rank(path: Path) -> tuple[bool, ...]:
        text = str(path.relative_to(directory))
        new = chains[path][0]
        named = {name for names in members.values() for name in names if mentions(text, name)}
        words = set(re.findall("[a-z]+", text))
        same_file = path.name == PurePath(leaf.file.path).name
        same_subject = old is not None and new.subject == old.subject
        has_own_role = bool(words & roles)
        has_other_role = not has_own_role and bool(words & set().union(*_ROLE_WORDS.values()))
        fits_role = same_file or not has_other_role

        problems = inventory.problems(leaf, chains[path], time.time())
        is_valid = not any(problem.is_fatal for problem in problems)

        is_mine = bool(named & member_names)
        # kubespray keeps the client certificates of all hosts on every node.
        is_mine |= same_file and any(name in path.name for name in named)
        is_for_others = bool(named) and not is_mine

        # A client's subject is its etcd user, so a client never gets a certificate only because it is valid.
        if leaf.is_client:
            is_related = (same_file or same_subject) and fits_role
        else:
            is_related = same_file or same_subject or is_mine or is_valid
        is_candidate = is_related and not is_for_others
        return (is_candidate, fits_role, is_mine, same_file, is_valid, same_subject, has_own_role)

    best = max(chains, key=rank, default=None)
    return best if best is not None and rank(best)[0] else None


def mentions(path: str, name: str) -> bool:
    """Return whether a path has a name as a whole word: ``n1`` is in ``n1_peer.pem``, not in ``n10.pem``."""
    return re.search(rf"(?<![^\W_]){re.escape(name)}(?![^\W_])", path) is not None


def _gains_login(inventory: Inventory, leaf: Leaf, new: x509.Certificate, known: Sequence[Problem]) -> bool:
    """Return whether a certificate for servers only is replaced by one that etcd accepts from clients."""
    if not leaf.chain or not inventory.verifies_clients:
        return False

    was_rejected = any(usage_problems(leaf.chain[0], CLIENT_USAGE))
    is_needed = any(
        problem.usage == CLIENT_USAGE and inventory.may_repair(leaf, problem) for problem in known
    )
    return was_rejected and not is_needed and not any(usage_problems(new, CLIENT_USAGE))


def _differences(leaf: Leaf, new: x509.Certificate) -> Iterator[str]:
    if not leaf.chain:
        return

    old = leaf.chain[0]
    kept = alternative_names(new)
    if lost := [name for name in alternative_names(old) if name not in kept and not is_named(new, name)]:
        yield f"lacks {sanitize(', '.join(lost), 200)}, for which {leaf.file} is valid"

    usages = describe(new).usages
    if usages and (dropped := [usage for usage in describe(old).usages if usage not in usages]):
        yield f"lacks the usage {sanitize(', '.join(dropped))}, which {leaf.file} has"

    if leaf.is_client and new.subject != old.subject:
        yield f"has another subject than {leaf.file}, and etcd may use the common name as the user"
