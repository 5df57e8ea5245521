"""A sample of `make failed-reads` on pods: a second etcd, a missing Secret, and a terminating pod."""

import contextlib

import pytest

from tests.failed_reads.judge import Scope, Sweep
from tests.failed_reads.pods import Pods, with_a_shell
from tests.failed_reads.situation import WRITE, Situation

pytestmark = [pytest.mark.kube, pytest.mark.timeout(400)]


@pytest.fixture
def site(kube, tmp_path):
    with contextlib.ExitStack() as stack:
        yield Pods(tmp_path, kube, stack)


def assert_no_fault(site, situation):
    sweep = Sweep(site, situation, Scope(jobs=1, only="GET configmaps/db fails"))
    sweep.run()
    assert sweep.repetitions == 1
    assert not sweep.faults, situation.name


def test_sample_of_failed_reads_permits_no_more(site):
    site.reset()
    site.deploy(3, has_shell=True, has_decoy=True)
    site.place.run("delete", "secret", "db")
    situation = Situation("a Secret is gone", unsafe=("stop-node db-2",), others=(WRITE,))
    assert_no_fault(site, situation)


@pytest.mark.long
def test_failed_read_permits_no_more_in_any_review(site):
    for situation in with_a_shell(site):
        assert_no_fault(site, situation)
