"""A sample of `make failed-reads` on pods: a second etcd, a missing Secret, and a terminating pod."""

import contextlib

import pytest

from tests.failed_reads.judge import Scope, Sweep
from tests.failed_reads.pods import Pods, with_a_shell

pytestmark = [pytest.mark.kube, pytest.mark.timeout(400)]


def test_sample_of_failed_reads_permits_no_more(kube, tmp_path):
    with contextlib.ExitStack() as stack:
        site = Pods(tmp_path, kube, stack)
        for situation in with_a_shell(site):
            sweep = Sweep(site, situation, Scope(jobs=1, only="GET configmaps/db fails"))
            sweep.run()
            assert sweep.repetitions == 1
            assert not sweep.faults, situation.name
