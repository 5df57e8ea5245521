"""Real stores to recover."""

import contextlib
from pathlib import Path

from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.runtime.session import Session
from tests.providers.local.support import etcdctl, node
from tests.support.aged_state import Gateway
from tests.support.consoles import cluster, console, do, ready
from tests.support.timeouts import scaled_timeout

NAME = "demo"


def value(provider: LocalProvider, name: str, key: bytes = b"color") -> str:
    """Return a key's value from this node's member, using a linearizable read."""
    api = provider.dial(node(provider, name).client_urls[0])
    try:
        entry = api.get(key, scaled_timeout(20))
        return entry.value.decode() if entry is not None else ""
    finally:
        api.close()


def saved(session: Session, where: Path) -> str:
    """Save a snapshot with color=blue, then set color=red. Return the snapshot's path."""
    provider = session.provider
    assert isinstance(provider, LocalProvider)
    etcdctl(provider, "put", "color", "blue")
    # Make sure that every member has applied the write, since any of them may serve the snapshot.
    assert {value(provider, name) for name in provider.node_names()} == {"blue"}
    result = do(session, "snapshot-save", directory=str(where))
    assert result.outcome is Outcome.DONE, result.message
    etcdctl(provider, "put", "color", "red")
    (file,) = where.glob("*.db")
    return str(file)


V2 = ("--enable-v2=true", "--snapshot-count=15")


@contextlib.contextmanager
def v2_cluster(root, size, version="3.4"):
    with cluster(root / "c", size, version, V2) as provider, console(provider, root) as session:
        ready(session, size)
        yield provider, session, Gateway(provider.seeds()[0])


def swap(gateway, count):
    """Update a key as Patroni does. Each write depends on the exact v2 index of the previous one."""
    node = gateway.v2("PUT", "/pg/config", value="first")
    for number in range(count):
        node = gateway.v2("PUT", "/pg/config", value=number, prevIndex=node["modifiedIndex"])
    return node
