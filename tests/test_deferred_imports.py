"""Modules that are imported only when they are used."""

import subprocess
import sys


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
