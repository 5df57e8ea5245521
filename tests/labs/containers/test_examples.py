"""The manual's examples for containers, typed in a terminal."""

import shlex
import sys

import pytest

from tests.examples.shell import shell
from tests.labs.containers.lab import OPERATOR
from tests.labs.containers.layouts import HOST_NETWORK, SINGLE

__all__ = ["shell"]
pytestmark = [pytest.mark.hosts, pytest.mark.long, pytest.mark.timeout(600)]


def log_in(shell, cluster):
    python = ("TERM=xterm-256color", sys.executable, "-m")
    shell.enter = lambda line: shlex.join(cluster.lab.argv(OPERATOR, *python, *line.split()))
    shell.replacements = {"db": "h", "milvus-etcd": "vectors-etcd"}


def test_named_container(shell, start):
    log_in(shell, start(SINGLE))
    shell.console("etcdtui launch --ssh db1 --container milvus-etcd", "1 of 1 voters? healthy")


def test_containers_on_three_hosts(shell, start):
    log_in(shell, start(HOST_NETWORK))
    shell.console("etcdtui launch --ssh db1,db2,db3")
