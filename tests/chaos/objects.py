"""The keys of the purge and undelete trials. No API server runs, so no controller reacts to them."""

import json
from collections.abc import Mapping
from contextlib import closing

from etcdtui.etcd.values import prefix_range
from tests.chaos.stage import Stage
from tests.support.timeouts import scaled_timeout

PREFIX = "/registry/secrets/"


def _object(kind: str, name: str, app: str) -> bytes:
    metadata = {"name": name, "uid": f"uid-{name}", "labels": {"app": app}}
    return json.dumps({"apiVersion": "v1", "kind": kind, "metadata": metadata}).encode()


ALL = {b"/registry/namespaces/ci": _object("Namespace", "ci", "db")} | {
    f"{PREFIX}ci/{number:04}".encode(): _object("Secret", f"{number:04}", "runner" if number % 7 else "db")
    for number in range(1500)
}
KEPT = {key: value for key, value in ALL.items() if b"runner" not in value}


def create(stage: Stage) -> None:
    """Write the objects and compact their revisions. Node faults hit the leader, which gets the requests."""
    puts = [{"request_put": {"key": key, "value": value}} for key, value in ALL.items()]
    with closing(stage.provider.dial(stage.urls()[0])) as api:
        for start in range(0, len(puts), 100):
            response = api.change("Txn", scaled_timeout(20), success=puts[start : start + 100])
        api.compact(response.header.revision, scaled_timeout(20))
    stage.notes["target"] = stage.leader()


def create_and_delete(stage: Stage) -> None:
    """Write the objects, and delete all of them with etcdctl."""
    create(stage)
    stage.etcdctl("del", "--prefix", "/registry/")


def check_purge(stage: Stage, is_finished: bool) -> None:
    """Check that exactly the selected keys are gone, or none, and that the saved file restores them."""
    _expect(stage, KEPT if is_finished else ALL)
    if is_finished:
        (file,) = stage.cli.audit.parent.glob("deleted/*.keys")
        code, output = stage.run("undelete", PREFIX, stage.profile, "--from", str(file), "--yes")
        assert code == 0, output
        _expect(stage, ALL)


def check_undelete(stage: Stage, is_finished: bool) -> None:
    """Check that all keys are back, or none."""
    _expect(stage, ALL if is_finished else {})


def _expect(stage: Stage, expected: Mapping[bytes, bytes]) -> None:
    for url in stage.urls():
        with closing(stage.provider.dial(url)) as api:
            keys = api.read_range(*prefix_range(b"/registry/"), scaled_timeout(20)).keys
        wrong = {kv.key: kv.value for kv in keys}.items() ^ expected.items()
        assert not wrong, f"{len(wrong)} keys differ on {url}, such as {min(wrong)[0]!r}"
        assert all(kv.version == 1 for kv in keys), "a key was written twice"
