"""Selects the keys to restore, adds the objects that they need, and puts them in a safe order.

Kubernetes controllers act on every transaction. They delete an object whose owner is missing, erase a volume
whose claim is missing, and create the claims and Secrets that a workload lacks. So an object is written with
or after everything that it needs, and workloads are written last.
"""

from collections.abc import Iterator
from copy import copy
from dataclasses import dataclass, field
from functools import cache

from etcdtui.etcd.values import KeyValue
from etcdtui.model.distributions import BOOTSTRAP_PREFIX
from etcdtui.model.kubernetes.keys import CLAIMS, NAMESPACES, SERVICES, VOLUMES, KubernetesKey
from etcdtui.model.kubernetes.objects import OwnerReference, identity, is_binary_object
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.undelete import risks
from etcdtui.ops.actions.undelete.chosen import LAST_RANK, ChosenKey, ChosenKeys, Position, Requirement
from etcdtui.ops.actions.undelete.deletions import Deletion, before_terminating
from etcdtui.ops.actions.undelete.scope import UndeleteScope
from etcdtui.ops.shared.keys import objects
from etcdtui.ops.shared.keys import undelete_flags as flags
from etcdtui.ops.shared.keys.compare import KeyDifference, LiveCluster, differences
from etcdtui.ops.shared.keys.key_map import KeyMap
from etcdtui.ops.shared.keys.objects import body_of, claims_prefix, read_volume, uid_of

_WORKLOADS = (
    "controllers", "cronjobs", "daemonsets", "deployments", "jobs", "pods", "replicasets", "statefulsets",
)  # fmt: skip
_FIRST_WORKLOAD_RANK = 1000
_CREATED_WITH_NAMESPACE = (("serviceaccounts", "default"), ("configmaps", "kube-root-ca.crt"))
"""Controllers create these within milliseconds, so they share a transaction with their namespace."""


@dataclass(slots=True)
class Selection:
    """The result of a `Selector`."""

    restored: KeyMap[Deletion] = field(default_factory=KeyMap)
    needed: set[bytes] = field(default_factory=set)
    """Restored keys that the filter does not select, but that belong to selected ones."""
    left_out: KeyMap[tuple[str, Deletion]] = field(default_factory=KeyMap)
    """The reason for each key."""
    is_blocked: bool = False
    """Whether a key was left out because it cannot be restored, and not because of an option."""
    risks: dict[str, KeyMap[str]] = field(default_factory=dict)
    """For each risk, the keys that have it, with a detail that may be empty."""
    changed: int = 0
    """Keys that have another value now, and keep it."""
    status_alone: int = 0
    """Objects with another status now, which is not reset."""
    short_lived: int = 0
    """Deleted objects that are left out because Kubernetes recreates them."""
    lost_history: str = ""
    """See `UndeleteScope.lost_history`."""


class _BlockedError(Exception):
    """A key cannot be restored safely. The message says why."""


class _LeaseExpiredError(_BlockedError):
    """A key is restored only with an option."""


@dataclass(slots=True)
class _Candidate:
    """A key that can be restored."""

    kv: KeyValue
    now: KeyValue | None
    parts: KubernetesKey | None
    position: Position = Position()  # noqa: RUF009  # immutable
    needs: list[_Candidate] = field(default_factory=list)
    requires: list[Requirement] = field(default_factory=list)
    risks: list[tuple[str, str]] = field(default_factory=list)
    may_be_collected: bool = False
    """Whether its owner, or an owner further up, was not found."""


class Selector:
    """Adds the keys of a scope to `chosen`, with the objects that they need."""

    def __init__(self, scope: UndeleteScope, now: LiveCluster, chosen: ChosenKeys) -> None:
        self._scope = scope
        self._options = scope.options
        self._catalog = scope.catalog
        self._then = scope.source.then
        self._now = now
        self._chosen = chosen
        self._candidates: dict[bytes, _Candidate | None] = {}
        """The keys that are neither chosen nor blocked yet. None means that a key is being resolved."""
        self._decided = KeyMap[tuple[Position, bool] | _BlockedError]()
        """The position and `may_be_collected` of a chosen key, or the reason why a key is blocked."""
        self._claims: list[tuple[bytes, str, bytes]] = []
        """Key, UID and volume key of each restored claim."""
        self._undecoded_volumes: dict[bytes, _Candidate] = {}
        self._addresses = cache(self._read_addresses)
        self._claim_owners = cache(self._read_claim_owners)
        self._terminating: dict[bytes, str] = {}
        self._result = Selection()

    def select(self) -> Selection:
        """Select all keys. Call it once."""
        for difference in self._differences():
            if difference.then is not None and self._scope.includes(difference.then):
                self._consider(difference.then, difference)
        self._choose_undecoded_volumes()
        for key, uid, volume in self._claims:
            is_restored = volume in self._result.restored
            if not is_restored and (problem := risks.volume_problem(self._catalog.current(volume), uid)):
                self._add_risk(risks.NO_VOLUME, key, f"{self._catalog.describe(volume)} {problem}")
        for name in self._scope.undated_namespaces:
            self._add_risk(risks.UNDATED, name.encode())
        self._result.lost_history = self._scope.lost_history()
        return self._result

    def _differences(self) -> Iterator[KeyDifference]:
        if self._options.marked is None:
            yield from differences(self._then, self._now, self._options.prefix)
            return
        for key, revision in sorted(self._options.marked.items()):
            now = self._now.get(key)
            if (0 if now is None else now.mod_revision) == revision:
                yield KeyDifference(key, self._then.get(key), now)
            else:
                self._leave_out(key, "written or deleted by another client since they were listed")

    def _consider(self, kv: KeyValue, difference: KeyDifference) -> None:
        result = self._result
        now = difference.now
        was_deleted = now is None or difference.is_recreated
        if kv.key in result.restored:
            result.needed.discard(kv.key)
        elif self._scope.is_short_lived(kv):
            result.short_lived += now is None
        elif was_deleted and (reason := self._scope.other_deletion(kv)):
            self._leave_out(kv.key, reason, is_blocked=False)
        elif now is not None and not self._options.changed:
            result.changed += not was_deleted
            if was_deleted:
                self._leave_out(
                    kv.key,
                    f"recreated since ({flags.CHANGED} replaces them)",
                    is_blocked=False,
                )
                self._add_risk(risks.RECREATED, kv.key)
        elif not was_deleted and self._options.marked is None and difference.is_status_alone:
            result.status_alone += 1
        else:
            self._try_to_choose(kv, now, is_needed=False)

    def _leave_out(self, key: bytes, reason: str, *, is_blocked: bool = True) -> None:
        self._result.left_out[key] = reason, self._scope.deletions.of(key)
        self._result.is_blocked |= is_blocked

    def _add_risk(self, risk: str, key: bytes, detail: str = "") -> None:
        self._result.risks.setdefault(risk, KeyMap())[key] = detail

    # -- choosing --------------------------------------------------------------------------

    def _try_to_choose(self, kv: KeyValue, now: KeyValue | None, *, is_needed: bool) -> None:
        try:
            candidate = self._resolve(kv, now)
        except _BlockedError as error:
            self._leave_out(kv.key, str(error), is_blocked=not isinstance(error, _LeaseExpiredError))
            return
        if candidate is not None and candidate.position.rank == LAST_RANK:
            self._undecoded_volumes[kv.key] = candidate
        elif candidate is not None:
            self._choose(candidate, is_needed=is_needed)

    def _choose(self, candidate: _Candidate, *, is_needed: bool) -> None:
        kv = candidate.kv
        now = candidate.now
        result = self._result
        if kv.key in result.restored:
            return
        was_deleted = now is None or KeyDifference(kv.key, kv, now).is_recreated
        result.restored[kv.key] = self._scope.deletions.of(kv.key) if was_deleted else Deletion()
        result.left_out.pop(kv.key, None)
        if is_needed:
            result.needed.add(kv.key)
        for needed in candidate.needs:
            self._choose(needed, is_needed=True)
        revision = 0 if now is None else now.mod_revision
        requires = tuple(candidate.requires)
        self._chosen.add(ChosenKey(kv.key, kv.value, revision, candidate.position, requires, kv.lease))
        for risk, detail in candidate.risks:
            self._add_risk(risk, kv.key, detail)
        if candidate.parts:
            for key in self._companions(kv, candidate.parts):
                is_missing = key not in result.restored and self._catalog.current(key) is None
                if is_missing and not self._options.excludes(key) and (companion := self._then.get(key)):
                    self._try_to_choose(companion, None, is_needed=True)
        self._decided[kv.key] = candidate.position, candidate.may_be_collected
        del self._candidates[kv.key]

    def _companions(self, kv: KeyValue, parts: KubernetesKey) -> Iterator[bytes]:
        """Yield the keys that come back with an object although they are written after it."""
        if parts.resource == NAMESPACES:
            yield from (parts.key_of(kind, parts.name, name) for kind, name in _CREATED_WITH_NAMESPACE)
        if parts.resource == CLAIMS and (name := objects.field(body_of(kv.value), "spec", "volumeName")):
            key = parts.key_of(VOLUMES, str(name))
            self._claims.append((kv.key, uid_of(kv.value), key))
            yield key

    def _choose_undecoded_volumes(self) -> None:
        """Choose the volumes whose claim cannot be read, if no claim at all stays missing."""
        missing_claim = cache(self._find_missing_claim)
        for key, candidate in list(self._undecoded_volumes.items()):
            if claim := missing_claim(claims_prefix(key)):
                reason = f"they cannot be decoded and may belong to {claim}, which is not restored"
                self._leave_out(key, f"{reason}; Kubernetes could erase their disks")
            else:
                self._choose(candidate, is_needed=not self._options.matches(key))

    def _find_missing_claim(self, prefix: bytes) -> str:
        for claim in differences(self._then, self._now, prefix):
            if (claim.now is None or claim.is_recreated) and claim.key not in self._result.restored:
                return self._catalog.describe(claim.key)
        return ""

    # -- resolving dependencies ------------------------------------------------------------

    def _resolve(self, kv: KeyValue, now: KeyValue | None) -> _Candidate | None:
        """Return a key with everything it needs; None within a cycle of owners. Raises _BlockedError."""
        decision = self._decided.get(kv.key)
        if isinstance(decision, _BlockedError):
            raise copy(decision)
        if decision is not None:
            return _Candidate(kv, now, None, decision[0], may_be_collected=decision[1])
        if kv.key not in self._candidates:
            self._candidates[kv.key] = None
            try:
                self._candidates[kv.key] = self._make_candidate(kv, now)
            except _BlockedError as error:
                # A copy has no traceback, which would keep the values in memory.
                self._decided[kv.key] = copy(error)
                del self._candidates[kv.key]
                raise
        return self._candidates[kv.key]

    def _make_candidate(self, kv: KeyValue, now: KeyValue | None) -> _Candidate:
        parts = self._catalog.parse(kv)
        candidate = _Candidate(kv if parts is None else self._before_deletion(kv), now, parts)
        if candidate.kv.lease and not self._now.is_lease_alive(candidate.kv.lease):
            if not self._options.leased:
                raise _LeaseExpiredError(
                    f"their lease has expired ({flags.LEASED} restores them without a lease)"
                )
            candidate.kv = candidate.kv._replace(lease=0)
            candidate.risks.append((risks.NO_LEASE, ""))
        if now is not None and KeyDifference(kv.key, kv, now).is_recreated:
            self._check_replacement(candidate)
        if kv.key.startswith(BOOTSTRAP_PREFIX):
            candidate.risks.append((risks.BOOTSTRAP, ""))
        if parts is not None:
            self._resolve_object(candidate, parts)
        elif is_binary_object(kv.value):
            candidate.risks.append((risks.UNKNOWN_LAYOUT, ""))
        return candidate

    def _before_deletion(self, kv: KeyValue) -> KeyValue:
        """Return the last version of an object before its deletion began."""
        version, _ = before_terminating(kv, self._then.get)
        if identity(kv.value) is None:
            # A deletionTimestamp cannot be seen, so any write since the deletion began may have set one.
            began = self._scope.deletions.of(kv.key).group
            for revision in sorted(filter(None, (began, self._options.since))):
                if kv.create_revision < revision <= kv.mod_revision:
                    version = self._then.get(kv.key, revision - 1)
                    break
        if version is None:
            raise _BlockedError(
                f"their deletion had already begun, and no earlier version is kept (use {flags.FROM})"
            )
        return version

    def _check_replacement(self, candidate: _Candidate) -> None:
        """Refuse to replace a recreated object if that would release a volume."""
        parts = candidate.parts
        now = candidate.now
        if parts is not None and now is not None:
            if parts.resource == CLAIMS:
                raise _BlockedError("the claim was recreated, and replacing it would release its new volume")
            if uid_of(now.value) in self._claim_owners(parts.key_of(CLAIMS) + b"/"):
                raise _BlockedError("it was recreated and owns claims, which Kubernetes would delete with it")
        candidate.risks.append((risks.REPLACED, ""))

    def _read_claim_owners(self, prefix: bytes) -> set[str]:
        """Return the UIDs of the objects that own current claims, directly or through other objects."""
        uids = set[str]()
        waiting = list(self._now.keys(prefix))
        while waiting:
            kv = waiting.pop()
            stored = identity(kv.value)
            parts = self._catalog.parse(kv)
            if stored:
                for owner in stored.owners:
                    if parts is not None and owner.uid not in uids:
                        uids.add(owner.uid)
                        key = self._catalog.find_owner(owner, parts)
                        waiting += filter(None, [self._catalog.current(key) if key else None])
        return uids

    def _resolve_object(self, candidate: _Candidate, parts: KubernetesKey) -> None:
        kv = candidate.kv
        stored = identity(candidate.kv.value)
        for key in parts.containers:
            self._require(candidate, key)
        partners = self._require_owners(candidate, parts, stored.owners if stored else ())
        if (parts.resource, parts.name) in _CREATED_WITH_NAMESPACE:
            partners.append(parts.namespace_key)
        rank = 0
        if stored is None or parts.is_custom or parts.resource in _WORKLOADS:
            # In the order of creation an owner precedes its dependents, even if they cannot be decoded.
            rank = _FIRST_WORKLOAD_RANK + 10 * kv.create_revision + (stored is None)
        if parts.resource == VOLUMES:
            partners += self._require_claim(candidate)
            rank = LAST_RANK if read_volume(kv.value) is None else rank
        elif parts.resource == SERVICES:
            self._reserve_addresses(kv, parts)
        candidate.position = Position(rank, kv.key)
        if last := max(candidate.needs, key=lambda needed: needed.position, default=None):
            if last.kv.key in partners:
                candidate.position = last.position._replace(depth=last.position.depth + 1)
            else:
                candidate.position = Position(max(rank, last.position.rank + 1), kv.key)
        candidate.risks += risks.side_effects(kv, parts)
        if stored is None:
            candidate.risks.append((risks.UNDECODED, ""))

    def _require(self, dependent: _Candidate, key: bytes, uid: str = "") -> None:
        """Make sure that an object exists when `dependent` is written. Raises _BlockedError."""
        now = self._catalog.current(key)
        name = self._catalog.describe(key)
        if now is not None and self._scope.deletions.is_terminating(now):
            if key not in self._terminating:
                self._terminating[key] = risks.explain_terminating(now, self._catalog.parse(now), self._now)
            raise _BlockedError(self._terminating[key])
        if now is None or (uid and not self._has_uid(now, uid, dependent.kv)):
            if now is not None and not (self._options.changed and self._options.matches(key)):
                raise _BlockedError(f"{name} was recreated with another UID")
            then = self._then.get(key)
            if then is None or (uid and uid_of(then.value) not in ("", uid)):
                raise _BlockedError(f"{name} is gone, and is not in {self._scope.source.name} either")
            try:
                if reason := self._scope.other_deletion(then):
                    raise _BlockedError(reason)
                needed = self._resolve(then, now)
            except _BlockedError as error:
                raise _BlockedError(f"they need {name}, which is left out: {error}") from None
            if needed is None:
                return
            dependent.needs.append(needed)
            dependent.may_be_collected |= needed.may_be_collected
        dependent.requires.append(Requirement(key, uid))

    def _has_uid(self, now: KeyValue, uid: str, dependent: KeyValue) -> bool:
        """Return whether a current object is the one that `dependent` refers to."""
        if current_uid := uid_of(now.value):
            return current_uid == uid
        if not self._then.is_whole and now.create_revision <= dependent.mod_revision:
            return True
        then = self._then.get(now.key)
        return then is not None and (then.value == now.value or then.create_revision == now.create_revision)

    def _require_owners(
        self, candidate: _Candidate, parts: KubernetesKey, owners: tuple[OwnerReference, ...]
    ) -> list[bytes]:
        """Require the owners of an object, and return their keys. One is enough to keep it alive."""
        keys = list[bytes]()
        problems = list[str]()
        unknown = list[str]()
        for owner in owners:
            name = sanitize(f"{owner.kind} {owner.name}")
            if key := self._catalog.find_owner(owner, parts):
                try:
                    self._require(candidate, key, owner.uid)
                    keys.append(key)
                except _BlockedError as error:
                    problems.append(f"Kubernetes would delete them without their owner: {error}")
            elif self._catalog.is_stored_here(owner, parts.root):
                problems.append(f"Kubernetes would delete them, because their owner {name} is gone")
            else:
                unknown.append(name)
        if not keys and unknown:
            candidate.may_be_collected = True
            candidate.risks.append((risks.NO_OWNER, unknown[0]))
        elif not keys and problems:
            raise _BlockedError(problems[0])
        # The transaction of a namespace is reserved for the objects that controllers would create in it.
        return [key for key in keys if not key.startswith(parts.key_of(NAMESPACES) + b"/")]

    def _require_claim(self, candidate: _Candidate) -> list[bytes]:
        """Keep Kubernetes from erasing the disk of a volume; return the key of its claim, if it has one."""
        kv = candidate.kv
        volume = read_volume(candidate.kv.value)
        if volume is None:
            candidate.requires.append(Requirement(claims_prefix(kv.key)))
            return []
        last = self._scope.deletions.last_value(kv.key)
        final = read_volume(last.value) if last and uid_of(last.value) == uid_of(kv.value) else None
        if volume.is_being_erased or (final is not None and final.is_being_erased):
            raise _BlockedError("Kubernetes had released these volumes to erase their disks (policy Delete)")
        if not volume.claim_uid:
            return []
        key = volume.claim_key(kv.key)
        try:
            if self._options.excludes(key) and self._catalog.current(key) is None:
                raise _BlockedError("the claim is excluded")
            self._require(candidate, key, volume.claim_uid)
            if candidate.may_be_collected:
                raise _BlockedError("the owner of the claim was not found")
        except _BlockedError as error:
            if volume.needs_claim:
                raise _BlockedError(f"without its claim Kubernetes would erase the disk: {error}") from None
        if volume.is_retained:
            candidate.requires = [required for required in candidate.requires if required.key != key]
        return [key]

    def _reserve_addresses(self, kv: KeyValue, parts: KubernetesKey) -> None:
        """Refuse a Service whose ClusterIP or node port is taken: only the API server checks that."""
        holders = self._addresses(parts.key_of(SERVICES) + b"/")
        addresses = objects.service_addresses(kv.value)
        for address in addresses:
            if holders.get(address, kv.key) != kv.key:
                detail = f"{sanitize(address)} belongs to {self._catalog.describe(holders[address])}"
                self._add_risk(risks.ADDRESS_TAKEN, kv.key, detail)
                raise _BlockedError(f"another Service has their address (use {flags.TO_FILES} and remove it)")
        holders.update(dict.fromkeys(addresses, kv.key))

    def _read_addresses(self, prefix: bytes) -> dict[str, bytes]:
        services = self._now.keys(prefix)
        return {address: kv.key for kv in services for address in objects.service_addresses(kv.value)}
