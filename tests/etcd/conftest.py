"""Clusters of real etcd processes, shared by the tests of one module."""

from collections.abc import Callable, Iterator

import pytest

from etcdtui.etcd.access import ClientTls, Credentials, Login, Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from tests.support.etcd import EtcdCluster, Proc, running
from tests.support.tools import OLD_TOO

Connect = Callable[..., EtcdWriter]


def target_of(proc: Proc, tls: ClientTls | None = None, user: Credentials | None = None) -> Target:
    return Target(proc.client_url, proc.client_url.split("://")[1], tls, Login(user))


@pytest.fixture(scope="module", params=OLD_TOO)
def version(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory, version: str) -> Iterator[EtcdCluster]:
    """Yield a cluster of three members with the same version."""
    with running(tmp_path_factory.mktemp("cluster"), 3, version) as started:
        yield started


@pytest.fixture
def connect() -> Iterator[Connect]:
    """Yield a function that connects to an etcd process. Close the connections afterwards."""
    opened: list[EtcdWriter] = []

    def make(proc: Proc, tls: ClientTls | None = None, user: Credentials | None = None) -> EtcdWriter:
        opened.append(dial(target_of(proc, tls, user)))
        return opened[-1]

    yield make
    for connection in opened:
        connection.close()
