"""Runs the real etcdctl on this machine for a `CtlEndpoint`."""

import subprocess

from etcdtui.etcd.etcdctl import EtcdctlResult
from tests.support.tools import CURRENT, etcd


def etcdctl_runner(version=CURRENT):
    def run(argv, stdin, timeout):
        argv = [etcd(version, "etcdctl"), *argv]
        done = subprocess.run(argv, input=stdin, capture_output=True, text=True, timeout=timeout, check=False)
        return EtcdctlResult(done.returncode, done.stdout, done.stderr)

    return run
