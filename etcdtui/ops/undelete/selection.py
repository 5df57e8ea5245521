"""Chooses what comes back, with what it needs: Kubernetes deletes an object again whose owner is gone."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import NamedTuple

from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes_keys import CLAIMS, VOLUMES, KubernetesKey, parse_key, possible_keys
from etcdtui.model.kubernetes_objects import Owner, identity
from etcdtui.model.text import sanitize
from etcdtui.ops.keys import to_text
from etcdtui.ops.undelete.chosen import LAST_RANK, ChosenKey, ChosenKeys, Position, Requirement
from etcdtui.ops.undelete.compare import Difference, Moment, differences
from etcdtui.ops.undelete.objects import read_volume


@dataclass(frozen=True, slots=True)
class Wanted:
    """What the operator asks for."""

    prefix: bytes
    only: tuple[str, ...] = ()
    """Patterns of which a key must match one; see `matches`."""
    excluded: tuple[str, ...] = ()
    changed: bool = False
    """Whether keys that still exist get their old value, too."""
    short_lived: bool = False
    """Whether to include pods, events, leases and endpoints of Kubernetes."""
    marked: Mapping[bytes, int] | None = None
    """These keys alone, each with the revision that was shown (0 if it was gone); None for all."""

    def includes(self, key: bytes) -> bool:
        """Return whether the patterns let a key through."""
        name = to_text(key)
        return (not self.only or any(matches(name, each) for each in self.only)) and not any(
            matches(name, each) for each in self.excluded
        )

    def is_left_out(self, key: bytes) -> bool:
        """Return whether Kubernetes makes an object anew by itself, and nobody asks for it by name."""
        parts = parse_key(key)
        if self.short_lived or parts is None or not parts.is_short_lived:
            return False
        resource = parts.resource.rpartition("/")[2]
        named = f"/{resource}/" in f"{to_text(self.prefix)}/"
        return not named and all(resource not in each.split("/") for each in self.only)


def matches(key: str, pattern: str) -> bool:
    """Return whether a pattern with ``*`` and ``?`` matches a key, or whole parts of it between slashes."""
    return fnmatchcase(key, pattern) or fnmatchcase(f"/{key}/", f"*/{pattern.strip('/')}/*")


@dataclass(slots=True)
class Selection:
    """What was found below a prefix."""

    changed: int = 0
    """Keys that have another value now, and keep it."""
    status_alone: int = 0
    """Objects of Kubernetes with another status now, which is not reset."""
    short_lived: int = 0
    """Deleted objects that Kubernetes makes anew by itself, left out."""
    leased: int = 0
    """Chosen keys that lived by a lease."""
    left_out: Counter[str] = field(default_factory=Counter)
    """Number of keys by the reason why they cannot come back."""
    doubtful: Counter[str] = field(default_factory=Counter)
    """Number of keys that come back and may not last, by the reason."""


class _Candidate(NamedTuple):
    """A key that can come back."""

    key: ChosenKey
    rank: int
    """Above those of all that it needs."""
    needs: tuple[bytes, ...]
    leased: bool


class Selector:
    """Puts the keys that are wanted into `chosen`, and what they need before them."""

    def __init__(self, then: Moment, now: Moment, chosen: ChosenKeys) -> None:
        self._then, self._now, self._chosen = then, now, chosen
        self._ranks: dict[bytes, int | str] = {}
        """Rank of each key that others need, or why it is missing."""
        self._waiting: dict[bytes, _Candidate] = {}
        """Those that come back once something is chosen that needs them."""
        self._owners: dict[str, bytes | str | None] = {}
        """Result of `_find_owner` by UID."""
        self.found = Selection()

    def select(self, wanted: Wanted) -> Selection:
        """Choose all that is wanted."""
        found = self.found
        for difference in self._differences(wanted):
            _, then, now = difference
            if then is None or not wanted.includes(then.key):
                continue
            if wanted.is_left_out(then.key):
                found.short_lived += now is None
            elif now is not None and not wanted.changed:
                found.changed += 1
            elif wanted.marked is None and difference.is_status_alone:
                found.status_alone += 1
            elif isinstance(candidate := self._candidate(then, now), str):
                found.left_out[candidate] += 1
            else:
                self._choose(candidate, needed=False)
        return found

    def _differences(self, wanted: Wanted) -> Iterator[Difference]:
        if wanted.marked is None:
            yield from differences(self._then, self._now, wanted.prefix)
            return
        for key, revision in sorted(wanted.marked.items()):
            then, now = self._then.get(key), self._now.get(key)
            if (0 if now is None else now.mod_revision) != revision:
                self.found.left_out["written or deleted by somebody else since it was listed"] += 1
            else:
                yield Difference(key, then, now)

    def _choose(self, candidate: _Candidate, *, needed: bool) -> None:
        for key in candidate.needs:
            if (waiting := self._waiting.pop(key, None)) is not None:
                self._choose(waiting, needed=True)
        self.found.leased += candidate.leased
        self._chosen.add(candidate.key, needed=needed)

    def _candidate(self, kv: KeyValue, now: KeyValue | None) -> _Candidate | str:
        """Return a key with all that it needs, or why it cannot come back."""
        parts, needs, requires, lowest = parse_key(kv.key), list[bytes](), list[Requirement](), 0
        if parts is not None:
            lasting = self._lasting(kv)
            if lasting is None:
                return "its deletion had already begun at that moment, and no earlier version is kept"
            kv, owners = lasting, self._find_owners(lasting, parts)
            if isinstance(owners, str):
                return owners
            needs = (
                [parts.definition] * parts.is_custom + [parts.namespace_key] * bool(parts.namespace) + owners
            )
            if parts.resource == CLAIMS and now is not None and _uid(now) != _uid(kv):
                return "the claim was recreated; replacing it would release its new volume"
            if parts.resource == VOLUMES:
                claim = self._claim_of(kv)
                if isinstance(claim, str):
                    return claim
                requires, lowest = claim, LAST_RANK
                needs += [required.key for required in claim if required.uid]
        ranks = [self._rank(key) for key in needs]
        if missing := next((rank for rank in ranks if isinstance(rank, str)), ""):
            return missing
        revision = 0 if now is None else now.mod_revision
        rank = max([lowest, *(rank + 1 for rank in ranks if isinstance(rank, int))])
        chosen = ChosenKey(kv.key, kv.value, revision, Position(rank), tuple(requires))
        return _Candidate(chosen, rank, tuple(needs), bool(kv.lease))

    def _claim_of(self, kv: KeyValue) -> list[Requirement] | str:
        """Return what keeps Kubernetes from erasing the disk of a volume, or why nothing does."""
        volume = read_volume(kv.value)
        if volume is None:
            return "the volume cannot be decoded, so its claim cannot be checked"
        if volume.is_being_erased:
            return "Kubernetes had already released the volume to erase its disk"
        if not volume.needs_claim:
            return []
        key = volume.claim_key(kv.key)
        claim = self._now.get(key) or self._then.get(key)
        if claim is None or _uid(claim) != volume.claim_uid:
            return f"{describe(key)} is missing or has another UID, so Kubernetes would erase the disk"
        return [Requirement(key, volume.claim_uid)]

    def _lasting(self, kv: KeyValue) -> KeyValue | None:
        """Return the last version of an object before its deletion began; None if that is not kept."""
        found: KeyValue | None = kv
        while found is not None and (who := identity(found.value)) is not None and who.is_deleted:
            found = self._then.get(found.key, found.mod_revision - 1) if found.version > 1 else None
        return found

    def _rank(self, key: bytes) -> int | str:
        """Return the rank of a key that others need, 0 where it exists, or why it cannot be had."""
        if key not in self._ranks:
            # Ends a circle of owners.
            self._ranks[key] = 0
            self._ranks[key] = self._find(key)
        return self._ranks[key]

    def _find(self, key: bytes) -> int | str:
        now, name = self._now.get(key), describe(key)
        if now is not None:
            who = identity(now.value)
            return f"{name} is still being deleted: wait until it is gone" if who and who.is_deleted else 0
        if (then := self._then.get(key)) is None:
            return f"{name} is gone, and did not exist at that moment either"
        found = self._candidate(then, None)
        if isinstance(found, str):
            return f"{name} cannot come back: {found}"
        self._waiting[key] = found
        return found.rank

    def _find_owners(self, kv: KeyValue, parts: KubernetesKey) -> list[bytes] | str:
        """Return the keys of an object's owners, or why Kubernetes would delete it again."""
        who, found = identity(kv.value), list[bytes | str | None]()
        for owner in who.owners if who is not None else ():
            if owner.uid not in self._owners:
                self._owners[owner.uid] = self._find_owner(owner, parts)
            found.append(self._owners[owner.uid])
            if found[-1] is None:
                name = f"{owner.kind} {sanitize(owner.name)}"
                self.found.doubtful[f"{name}, the owner, was not found: Kubernetes may delete it again"] += 1
        # One owner is enough.
        reasons = [each for each in found if isinstance(each, str)]
        return (
            reasons[0]
            if reasons and len(reasons) == len(found)
            else [e for e in found if isinstance(e, bytes)]
        )

    def _find_owner(self, owner: Owner, parts: KubernetesKey) -> bytes | str | None:
        """Return the key of an owner, why it is none any more, or None if it was not found."""
        places = possible_keys(parts.root, owner.api_version, owner.kind, parts.namespace, owner.name)
        for key in places:
            now, then = self._now.get(key), self._then.get(key)
            found = now or then
            if found is None:
                continue
            if (who := identity(found.value)) is None or who.uid == owner.uid:
                rank = self._rank(key)
                return rank if isinstance(rank, str) else key
            if now is not None:
                return f"its owner, {owner.kind} {sanitize(owner.name)}, was created anew since"
        return None


def _uid(kv: KeyValue) -> str | None:
    stored = identity(kv.value)
    return None if stored is None else stored.uid


def describe(key: bytes) -> str:
    """Return a key as a person names it: ``deployments shop/web`` for an object of Kubernetes."""
    parts = parse_key(key)
    if parts is None:
        return sanitize(to_text(key))
    resource = parts.resource.removeprefix("apiextensions.k8s.io/").removesuffix("/specs")
    return sanitize(f"{resource} {'/'.join(filter(None, (parts.namespace, parts.name)))}")
