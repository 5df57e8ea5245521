"""Fixtures for the kubeadm lab. Each test gets the cluster as kubeadm left it, and may leave it broken."""

import os

import pytest

from tests.labs.hosts.base import can_run, is_isolated
from tests.labs.hosts.lab import JUMP, Lab
from tests.labs.kube import settings
from tests.labs.kubeadm.build import LAYER
from tests.labs.kubeadm.cluster import Kubeadm
from tests.labs.kubeadm.commands import Operator
from tests.labs.kubeadm.statefulset import Etcd
from tests.labs.kubeadm.workers import Workers
from tests.support.kube import namespace
from tests.support.tools import missing


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items):
    """Run the tests on one node first, so that each cluster is created only once."""
    places = [at for at, item in enumerate(items) if "/labs/kubeadm/" in str(item.path)]
    ours = sorted((items[at] for at in places), key=_size)
    for at, item in zip(places, ours, strict=True):
        for mark in (pytest.mark.hosts, pytest.mark.discovery, pytest.mark.timeout(1200)):
            item.add_marker(mark)
        items[at] = item


def _size(item):
    if "workers" in item.fixturenames:
        return -1
    return item.callspec.params.get("size", 0) if hasattr(item, "callspec") else 0


@pytest.fixture(scope="session")
def kubeadm_lab():
    """Lock the lab. Stop it at the end, unless it was already up."""
    if reason := can_run():
        missing("the kubeadm lab", reason)
    if not (LAYER.exists() and is_isolated()):
        missing("the kubeadm lab in a network namespace without a default route", "run make test-kubeadm")
    with Lab().alone():
        was_up = JUMP.pid is not None
        yield
        if not was_up:
            Kubeadm(3).down()


@pytest.fixture
def cluster(kubeadm_lab, size):
    """Return a working cluster. Decorate the test with `sizes`."""
    kubeadm = Kubeadm(size)
    kubeadm.up()
    return kubeadm


@pytest.fixture
def cli(cluster, tmp_path):
    return Operator.of(cluster, tmp_path)


@pytest.fixture(scope="session")
def workers(kubeadm_lab):
    """Its DNS server can start only once, so all its tests run first."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", str(settings.from_environment().bin_dir), prepend=os.pathsep)
        cluster = Workers()
        cluster.up()
        cluster.wait_for("n1", "n2", "n3", ready=True)
        cluster.serve_dns()
        yield cluster


@pytest.fixture
def etcd(workers, tmp_path):
    with namespace(workers.kube) as place:
        yield Etcd(workers, place, tmp_path)
