"""The order of a host's probes and of the questions about them. The probe is a stand-in, without SSH."""

import queue
import time
from contextlib import closing
from dataclasses import replace
from functools import partial
from unittest import mock

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.errors import ProviderError
from etcdtui.providers.shared_calls import SharedCalls
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, ProbeResult
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.host import Detection
from etcdtui.tasks import Tasks


class PausedHost(EtcdHost):
    """Each probe waits for the free space that it is to find."""

    def __init__(self, tasks):
        super().__init__("n1", mock.Mock(tasks=tasks), mock.Mock(), SshHost())
        self.begun, self.results = queue.Queue(), queue.Queue()

    def _detect(self, known, _timeout, *, full):
        now = time.monotonic()
        self.begun.put(known)
        probe = ProbeResult(space=((self.results.get(timeout=30), 9),))
        return replace(known, started_at=now, probe=probe, is_full=full, probed=True)


@pytest.fixture
def tasks():
    with closing(Tasks("test")) as tasks:
        yield tasks


def test_probe_that_began_before_the_question_does_not_answer_it(tasks):
    host = PausedHost(tasks)
    host.start_probe(first := time.monotonic())
    host.begun.get(timeout=30)
    # The host changes now, and two guards ask.
    host.start_probe(second := time.monotonic())
    host.start_probe(third := time.monotonic())
    host.results.put(1)
    host.begun.get(timeout=30)
    assert host.wait(0, first) and not host.wait(0, second)
    host.results.put(2)
    assert host.wait(30, third) and host.latest.disks == ((2, 9),)
    assert host.begun.empty()


def test_probe_is_shared_only_if_it_is_new_and_full_enough(tasks):
    host, asked = PausedHost(tasks), time.monotonic()
    for free in (1, 2, 3):
        host.results.put(free)
    probes = [host.probe(not_before=asked, full=full) for full in (False, False, True, True, False)]
    assert [probe.space[0][0] for probe in (*probes, host.probe())] == [1, 1, 2, 2, 2, 3]


@pytest.mark.parametrize("keeps_service", [True, False])
def test_running_probe_neither_delays_nor_undoes_a_change(tasks, keeps_service):
    host, settings = PausedHost(tasks), {"initial-cluster-state": "existing"}
    probing = tasks.submit("probe", host.probe)
    before = host.begun.get(timeout=30)
    if keeps_service:
        host.note_settings(settings)
    else:
        host.forget(DetectedService(settings=settings))
    host.results.put(1)
    host.results.put(2)
    assert probing.result(30).space == ((2, 9),)
    assert (host.etcd.settings, before.etcd.settings) == (settings, {})


def test_only_the_probe_that_finds_a_start_reports_it():
    host = EtcdHost("n1", mock.Mock(), mock.Mock(), SshHost())
    host.on_start = mock.Mock()
    counts = []

    for pids in ([7], [], [], [8], [8], [9]):
        now = time.monotonic()
        probe = ProbeResult(processes=[ProbedProcess(pid=pid, argv=("etcd",)) for pid in pids])
        found = Detection(now, probe=probe, etcd=DetectedService(ServiceManager.PROCESS), probed=True)
        with mock.patch.object(host, "_detect", return_value=found):
            host.probe(not_before=now)
        counts.append(host.on_start.call_count)

    assert counts == [0, 0, 0, 1, 1, 2]


def test_nobody_waits_for_a_closed_host(tasks):
    host = PausedHost(tasks)
    tasks.close()
    assert host.wait(0, time.monotonic()) and host.probe_failed


def test_shared_call_caches_a_result_but_no_error(tasks):
    calls, answers = SharedCalls(), queue.Queue()
    with pytest.raises(ProviderError):
        calls.get("key", mock.Mock(side_effect=ProviderError("lost")))
    readers = [
        tasks.submit("read", lambda: calls.get("key", partial(answers.get, timeout=30))) for _ in range(3)
    ]
    answers.put("once")
    assert [reader.result(30) for reader in readers] == ["once"] * 3


@pytest.mark.parametrize(("command", "remembered_at"), [((), 100.0), (("etcd",), None)])
def test_failed_probe_leaves_a_command_marked_as_remembered(tasks, command, remembered_at):
    """The review of a start compares only such a command with its host."""
    host = EtcdHost("n1", mock.Mock(tasks=tasks), mock.Mock(), SshHost(command=command))
    host._detection = Detection(
        etcd=DetectedService(ServiceManager.PROCESS, argv=("etcd",), recorded_at=100.0)
    )
    host._detect = mock.Mock(side_effect=ProviderError("the connection broke"))

    assert host.wait(30, time.monotonic()) and host.probe_failed
    assert host.latest.remembered_at == remembered_at
