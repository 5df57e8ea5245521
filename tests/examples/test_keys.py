"""The examples that free space, and that delete, compare and bring back keys."""

import json
import shutil
from contextlib import closing

import pytest
import yaml

from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import target
from tests.support.etcd import raise_alarm

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
SHOP = ["/registry/configmaps/shop/prices", "/registry/namespaces/shop"]


def put_object(cluster, kind, name, namespace="", **metadata):
    key = "/".join(filter(None, ("/registry", f"{kind.lower()}s", namespace, name)))
    metadata = {"name": name, "uid": key, "creationTimestamp": "2020-01-01T00:00:00Z", **metadata}
    if namespace:
        metadata["namespace"] = namespace
    cluster.etcdctl("put", key, json.dumps({"apiVersion": "v1", "kind": kind, "metadata": metadata}))
    return key


def delete_shop(cluster):
    put_object(cluster, "Namespace", "shop", deletionTimestamp="2020-01-02T00:00:00Z")
    for key in SHOP:
        cluster.etcdctl("del", key)


@pytest.fixture
def shop(shell, single):
    """A namespace that was deleted after a snapshot. tests/labs/kube has a real API server."""
    put_object(single, "Namespace", "shop")
    put_object(single, "ConfigMap", "prices", "shop")
    single.etcdctl("snapshot", "save", str(shell.home / "snapshot.db"))
    delete_shop(single)
    return single


def test_undelete(shell, shop):
    assert SHOP[0] in shell.table("etcdtui diff /registry/ prod")
    shell.run("etcdtui undelete /registry/ prod --in-namespace shop")
    assert shop.keys("/registry/") == SHOP
    assert "in 2 keys" in shell.table("etcdtui space /registry/ prod")
    shell.console("etcdtui browse snapshot.db", "registry")


@pytest.mark.long
def test_variants_of_undelete(shell, shop):
    for line in (
        "etcdtui diff /registry/ prod --by namespace",
        "etcdtui diff /registry/ prod --from snapshot.db",
        "etcdtui diff snapshot.db prod --by namespace",
        "etcdtui diff '' prod --from snapshot.db",
    ):
        assert "2 deleted" in " ".join(shell.table(line).split())
    for line in (
        "etcdtui undelete /registry/ prod --in-namespace shop --dry-run",
        "etcdtui undelete /registry/ prod --only shop --dry-run",
        "etcdtui undelete /registry/ --from snapshot.db --in-namespace shop --to-files shop/",
    ):
        assert "2 keys" in shell.run(line)
    kinds = {yaml.safe_load(file.read_text())["kind"] for file in shell.home.glob("shop/**/*.yaml")}
    assert kinds == {"Namespace", "ConfigMap"} and not shop.keys("/registry/")

    shell.run("etcdtui snapshot save prod --file now.db")
    for line in (
        "etcdtui undelete /registry/ prod --from now.db --at last --in-namespace shop",
        "etcdtui undelete /registry/ prod --from snapshot.db --in-namespace shop",
        "etcdtui undelete /registry/ prod --from snapshot.db --only shop",
    ):
        delete_shop(shop)
        shop.etcdctl("compaction", str(shop.revision()))
        shell.run(line)
        assert shop.keys("/registry/") == SHOP


@pytest.mark.long
def test_undelete_plain_keys(shell, single):
    keys = ("/demo/orders/1", "/app/config/mode")
    for key in keys:
        single.etcdctl("put", key, "old")
    single.etcdctl("snapshot", "save", str(shell.home / "snapshot.db"))
    for key in keys:
        single.etcdctl("del", key)

    for line in (
        "etcdtui diff /demo/ prod --from snapshot.db",
        "etcdtui diff /demo/ prod --from snapshot.db --by prefix",
        "etcdtui diff /demo/orders/ prod",
    ):
        assert "1 deleted" in " ".join(shell.table(line).split())
    shell.run("etcdtui undelete /demo/orders/ prod --dry-run")
    shell.run("etcdtui undelete /app/config/ prod")
    assert list(map(single.value, keys)) == ["", "old"]
    shell.run("etcdtui undelete /demo/orders/ prod")
    assert single.value(keys[0]) == "old"


@pytest.mark.long
def test_fetch_keys_from_another_copy(shell, single):
    single.etcdctl("snapshot", "save", str(shell.home / "snapshot.db"))
    single.etcdctl("put", "/app/late", "old")
    (shell.home / "old-n2/member/snap").mkdir(parents=True)
    single.etcdctl("snapshot", "save", str(shell.home / "old-n2/member/snap/db"))
    shell.run("etcdtui restore snapshot.db prod --waive quorum-after-loss")
    single.etcdctl("put", "/app/new", "kept")

    assert "/app/late" in shell.table("etcdtui diff /app/ prod --from old-n2")
    shell.run("etcdtui undelete /app/ prod --from old-n2")
    assert (single.value("/app/late"), single.value("/app/new")) == ("old", "kept")


def test_purge(shell, single):
    shell.answers["press Enter to skip:"] = ""
    put_object(single, "Event", "old", "ci")
    recent = put_object(single, "Event", "new", "ci", creationTimestamp="2100-01-01T00:00:00Z")

    shell.run("etcdtui purge /registry/events/ prod --older-than 1h")
    assert single.keys("/registry/") == [recent]


@pytest.mark.long
def test_purge_and_undelete(shell, single):
    put_object(single, "Namespace", "ci")
    key = put_object(single, "Secret", "token", "ci", labels={"app": "runner"})
    value = single.value(key)
    shell.run("etcdtui purge /registry/secrets/ prod --in-namespace ci --label app=runner --dry-run")
    assert single.value(key) == value

    shell.run("etcdtui purge /registry/secrets/ prod --in-namespace ci --label app=runner --yes")
    assert not single.value(key)
    shutil.copy(next(shell.cli.audit.parent.glob("deleted/*")), shell.home / "prod.keys")
    shell.run("etcdtui undelete /registry/secrets/ prod --from prod.keys")
    assert single.value(key) == value


def overwrite(cluster, times, size):
    with closing(dial(target(cluster.url("n1")))) as api:
        for _ in range(times):
            api.put(b"/busy", bytes(size), 60)


def test_compact_and_defragment(shell, prod):
    overwrite(prod, 110, 1_000_000)
    overwrite(prod, 1000, 1)
    shell.run("etcdtui compact prod --keep 1000")
    assert "compacted" in prod.refuses(prod.url("n1"), "get", "/busy", "--rev=100")

    def large():
        return {name for name in prod.members() if prod.status(name)["dbSize"] > 50_000_000}

    shell.run("etcdtui defrag-member n2 prod")
    assert large() == {"n1", "n3"}
    shell.run("etcdtui defrag prod")
    assert not large()
    prod.assert_serves()


def test_alarms(shell, prod):
    shell.configure("prod", prod=prod.profile)
    for listing, repair in (
        ("etcdtui alarm list --profile prod", "etcdtui disarm-alarm prod"),
        ("etcdtui alarm list", "etcdtui free-space prod"),
    ):
        raise_alarm(prod.url("n1"), prod.members()["n1"]["ID"], "NOSPACE")
        assert "NOSPACE" in shell.run(listing)
        shell.run(repair)
        assert not prod.etcdctl("alarm", "list")
        prod.assert_serves()


@pytest.mark.long
def test_variants_of_maintenance(shell, prod):
    overwrite(prod, 1100, 1)
    shell.run("etcdtui compact prod --snapshot")
    assert "compacted" in prod.refuses(prod.url("n1"), "get", "/busy", "--rev=2")
    assert len(shell.cli.json("snapshot", "list", "prod", "-o", "json")) == 1

    raise_alarm(prod.url("n1"), prod.members()["n1"]["ID"], "NOSPACE")
    shell.run("etcdtui free-space prod --dry-run")
    assert "NOSPACE" in prod.etcdctl("alarm", "list")
