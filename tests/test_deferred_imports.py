"""Modules that are imported only when they are used."""

import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from etcdtui.deferred_imports import deferred_imports


@pytest.mark.slow
def test_deferred_modules_are_loaded_on_first_use_only():
    code = """
import sys
import etcdtui.etcd.rpc, etcdtui.providers.ssh.connection.connection
print(sorted({"asyncio", "grpc.aio", "google.protobuf.text_format", "tenacity", "invoke"} & set(sys.modules)))
import etcd3.locks, grpc
print(grpc.aio.insecure_channel.__module__, etcd3.locks.uuid.UUID(int=1).int, "grpc.aio" in sys.modules)
"""
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert done.stdout.splitlines() == ["[]", "grpc.aio._channel 1 True"]


def test_background_thread_installs_no_stand_in() -> None:
    def has_stand_in() -> bool:
        with deferred_imports("never_imported"):
            return "never_imported" in sys.modules

    assert has_stand_in()
    with ThreadPoolExecutor() as pool:
        assert not pool.submit(has_stand_in).result()
