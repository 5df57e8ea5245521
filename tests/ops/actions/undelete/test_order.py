"""After every transaction of a plan, no volume lacks its claim and no object lacks its owner."""

import json
import random

import pytest

from etcdtui.ops.actions.undelete import chosen
from tests.ops.actions.undelete.store import Planned, Store, claim, stored, volume

OWNER_KINDS = {"ConfigMap": "v1", "Secret": "v1", "StatefulSet": "apps/v1", "Deployment": "apps/v1"}


def random_cluster(rng, root):
    """Return the objects of a namespace, with random owners, claims and volumes."""
    keys, owners = {f"{root}namespaces/shop": stored("Namespace", "n")}, []
    for number in range(rng.randint(10, 60)):
        name, uid = f"{rng.randrange(1000)}-{number}", f"uid-{number}"
        its_owners = rng.sample(owners, min(len(owners), rng.choice((0, 0, 1, 1, 2))))
        if rng.random() < 0.4:
            keys[f"{root}persistentvolumeclaims/shop/{name}"] = claim(uid, *its_owners, volume=name)
            keys[f"{root}persistentvolumes/{name}"] = volume(uid, name, rng.choice(("Delete", "Recycle")))
        else:
            kind = rng.choice(list(OWNER_KINDS))
            keys[f"{root}{kind.lower()}s/shop/{name}"] = stored(kind, uid, *its_owners)
            owners.append((OWNER_KINDS[kind], kind, name, uid))
    return keys


@pytest.mark.parametrize("seed", range(40))
def test_every_prefix_of_the_transactions_is_safe(seed, monkeypatch):
    rng = random.Random(seed)
    monkeypatch.setattr(chosen, "MAX_KEYS", rng.choice((1, 2, 7, 100)))
    root = rng.choice(("/registry/", "/other/"))
    keys = random_cluster(rng, root)
    store = Store(dict(rng.sample(list(keys.items()), len(keys))))
    source = rng.choice((store.history, store.snapshot))()
    deleted = rng.sample(list(keys), rng.choice((len(keys), len(keys) // 2)))
    for key in deleted:
        store.delete(key)
    # A quarter of the runs have no obstacles, and must restore everything.
    is_plain = seed % 4 == 0
    for key in [] if is_plain else rng.sample(deleted, 3):
        store.put(key, stored(uid=f"new-{key}"))
    prefix = root if is_plain else root + rng.choice(("", "persistentvolumes/", "secrets/"))
    since = 0 if is_plain else rng.choice((0, store.revision - len(deleted) // 2))
    planned = Planned(store, prefix, source, since=since, changed=rng.random() < 0.3)
    assert not is_plain or sorted(planned.keys) == sorted(deleted)

    state = {kv.key: json.loads(kv.value) for kv in store.keys(b"")}
    for transaction in planned.transactions:
        state |= {key.key: json.loads(key.value) for key in transaction}
        uids = {body["metadata"]["uid"] for body in state.values()}
        for key in transaction:
            body = state[key.key]
            owners = {owner["uid"] for owner in body["metadata"]["ownerReferences"]}
            assert not owners or owners & uids, key.key
            assert b"/shop/" not in key.key or f"{root}namespaces/shop".encode() in state
            if body["kind"] == "PersistentVolume":
                assert body["spec"]["claimRef"]["uid"] in uids, key.key
