"""Local clusters under the profile ``prod``."""

import contextlib
import os
import shutil
import signal

import pytest

from etcdtui.providers.local.demo import attach_demo, open_demo
from tests.examples.judge import Judge
from tests.examples.shell import shell
from tests.providers.local.support import wait_healthy
from tests.support.etcd import etcdctl
from tests.support.tools import etcd
from tests.support.waiting import wait_until

__all__ = ["shell"]


class LocalCluster(Judge):
    def __init__(self, directory):
        super().__init__(etcdctl, lambda: attach_demo(directory).seeds())
        self.directory = directory
        self.profile = {"kind": "local", "directory": str(directory), "keep_running": True}

    def pids(self):
        return {node.name: node.pid for node in attach_demo(self.directory).nodes()}

    def lose(self, *names):
        for name in names:
            os.kill(self.pids()[name], signal.SIGKILL)
            wait_until(lambda name=name: not self.pids()[name], f"{name} has exited")
            shutil.rmtree(self.directory / name)

    def stop(self):
        attach_demo(self.directory).shutdown(everything=True)


@pytest.fixture
def local(shell):
    """Return a function that starts a cluster, and makes it the only profile."""
    with contextlib.ExitStack() as stack:

        def start(nodes=3, version="", options=(), name="prod"):
            cluster = LocalCluster(shell.home / name)
            provider = open_demo(
                cluster.directory, nodes=nodes, name=name, binary=etcd(version), options=options, settle=0
            )
            stack.callback(cluster.stop)
            wait_healthy(provider)

            cluster.etcdctl("put", "/kept", "yes")
            shell.configure(**{name: cluster.profile})
            return cluster

        yield start


@pytest.fixture
def prod(local):
    return local()


@pytest.fixture
def single(local):
    return local(1)
