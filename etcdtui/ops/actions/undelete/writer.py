"""Writes the keys of an undelete plan in transactions.

The cluster may change between the review and the write, and a plan may be resumed hours later. So every
transaction checks again that its keys are unchanged and that the objects they require exist.
"""

from collections.abc import Sequence
from itertools import groupby

from etcdtui.errors import EtcdError, Refused
from etcdtui.etcd.api import EtcdWriter, Verbatim
from etcdtui.etcd.errors import is_lease_missing, is_request_too_large
from etcdtui.etcd.values import KeyValue, prefix_range
from etcdtui.model.kubernetes.keys import SERVICES
from etcdtui.model.kubernetes.objects import identity
from etcdtui.ops.actions.undelete.chosen import ChosenKey, ChosenKeys, Requirement
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.ops.shared.keys.objects import service_addresses

CONFLICT = "written by another client meanwhile, and left alone"
UNMET = "left out, because a claim, owner or namespace that they need is missing or was recreated"
LEASE_EXPIRED = "left out, because their lease has expired since the review"
ADDRESS_TAKEN = "left out, because another Service has taken their ClusterIP or node port"
_SERVICES = f"/{SERVICES}/".encode()
_CREATE, _MOD = 1, 2
"""``Compare.CREATE`` and ``Compare.MOD`` of etcd's API."""


class Writer:
    """Writes batches, and records in `chosen` which keys it skips."""

    def __init__(self, api: EtcdWriter, chosen: ChosenKeys) -> None:
        self._api = api
        self._chosen = chosen
        self._addresses: dict[bytes, dict[str, bytes]] = {}
        """For each prefix of Services, the key that holds each ClusterIP and node port."""
        self.written = 0

    def write(self, batch: Sequence[ChosenKey]) -> None:
        """Write keys in one transaction. If that fails, write each unit on its own, and then each key."""
        is_free = not any(map(self._is_address_taken, batch))
        required = self._read_required(batch) if is_free else None
        if required is not None and self._commit(batch, required):
            self.written += len(batch)
        elif len(batch) > 1:
            units = [list(keys) for _, keys in groupby(batch, lambda chosen: chosen.position.unit)]
            for part in units if len(units) > 1 else ([chosen] for chosen in batch):
                self.write(part)
        elif self._is_restored(batch[0]):
            self.written += 1
        else:
            self._chosen.skip(batch[0].key, self._explain(batch[0]))

    def _is_address_taken(self, chosen: ChosenKey) -> bool:
        """Return whether a key is a Service whose ClusterIP or node port another Service has."""
        root, resource, _ = chosen.key.partition(_SERVICES)
        if not resource or not (addresses := service_addresses(chosen.value)):
            return False
        if root not in self._addresses:
            services = self._api.read_range(*prefix_range(root + resource), CALL_TIMEOUT).keys
            self._addresses[root] = {name: kv.key for kv in services for name in service_addresses(kv.value)}
        return any(self._addresses[root].get(address, chosen.key) != chosen.key for address in addresses)

    def _read_required(self, batch: Sequence[ChosenKey]) -> list[KeyValue] | None:
        """Return the objects outside of a batch that it requires; None if a requirement is not met."""
        own_keys = {chosen.key for chosen in batch}
        required = []
        for requirement in {requirement for chosen in batch for requirement in chosen.requires}:
            if requirement.key.endswith(b"/"):
                if self._chosen.was_skipped(requirement.key):
                    return None
            elif requirement.key not in own_keys:
                current = self._api.get(requirement.key, CALL_TIMEOUT)
                if current is None or not self._meets(current, requirement):
                    return None
                required.append(current)
        return required

    def _meets(self, current: KeyValue, requirement: Requirement) -> bool:
        stored = identity(current.value)
        if stored is None:
            # The UID of an encrypted object cannot be read, but a conflict shows that it was recreated.
            return not requirement.uid or not self._chosen.was_skipped(requirement.key)
        return not stored.is_deleted and requirement.uid in ("", stored.uid)

    def _commit(self, batch: Sequence[ChosenKey], required: Sequence[KeyValue]) -> bool:
        """Return False if a comparison fails, a lease has expired or the transaction is too large."""
        try:
            if len(batch) > 1 or required:
                succeeded = self._transaction(batch, required)
                if succeeded is not None or len(batch) > 1:
                    return bool(succeeded)
            key, value, revision, _, _, lease = batch[0]
            return self._api.put_if(key, value, revision, CALL_TIMEOUT, lease=lease)
        except EtcdError as error:
            if is_lease_missing(error):
                return False
            raise

    def _transaction(self, batch: Sequence[ChosenKey], required: Sequence[KeyValue]) -> bool | None:
        """Return whether the comparisons succeeded; None if the endpoint refuses such a transaction."""
        if not isinstance(self._api, Verbatim):
            return None
        compare = [{"key": chosen.key, "target": _MOD, "mod_revision": chosen.revision} for chosen in batch]
        compare += [
            {"key": kv.key, "target": _CREATE, "create_revision": kv.create_revision} for kv in required
        ]
        puts = [
            {"request_put": {"key": key, "value": value, "lease": lease}}
            for key, value, _, _, _, lease in batch
        ]
        try:
            return bool(self._api.change("Txn", CALL_TIMEOUT, compare=compare, success=puts).succeeded)
        except Refused as error:
            # An error without details does not come from etcd: some endpoints have no transactions.
            if not error.details or is_request_too_large(error):
                return None
            raise

    def _is_restored(self, chosen: ChosenKey) -> bool:
        """Return whether the key is back already, for example because an interrupted run wrote it."""
        current = self._api.get(chosen.key, CALL_TIMEOUT)
        if current is None or current.value == chosen.value:
            return current is not None
        old = identity(chosen.value)
        new = identity(current.value)
        if chosen.revision or old is None or new is None:
            return False
        return old.uid != "" and old.uid == new.uid

    def _explain(self, chosen: ChosenKey) -> str:
        current = self._api.get(chosen.key, CALL_TIMEOUT)
        if (0 if current is None else current.mod_revision) != chosen.revision:
            return CONFLICT
        if chosen.lease and self._api.lease_ttl(chosen.lease, CALL_TIMEOUT) <= 0:
            return LEASE_EXPIRED
        return ADDRESS_TAKEN if self._is_address_taken(chosen) else UNMET
