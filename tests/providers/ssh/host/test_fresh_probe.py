"""The order of a host's probes and of the questions about them. The probe is a stand-in, without SSH."""

import queue
from unittest import mock

from etcdtui.config.remote import SshHost
from etcdtui.model.cluster import Node, RunState
from etcdtui.providers.ssh.host.etcd_host import EtcdHost


def test_probe_that_began_before_the_question_does_not_answer_it():
    host, begun, results = EtcdHost("n1", mock.Mock(), mock.Mock(), SshHost()), queue.Queue(), queue.Queue()

    def probe():
        begun.put(True)
        return Node("n1", results.get(timeout=30))

    host.node = probe
    host.start_probe()
    begun.get(timeout=30)
    # etcd stops now, and two guards ask.
    host.start_probe()
    host.start_probe()
    results.put(RunState.RUNNING)
    begun.get(timeout=30)
    assert not host.wait(0)
    results.put(RunState.STOPPED)
    assert host.wait(30) and host.latest.run_state is RunState.STOPPED
    assert begun.empty()
