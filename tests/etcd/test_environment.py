"""Tests the side effects of importing the gRPC package, each in a separate process."""

import os
import subprocess
import sys

import pytest

QUIET = """
import subprocess, sys, time
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.access import ClientTls, Target
from etcdtui.errors import EtcdError
ends = [dial(Target("http://127.0.0.1:1", "127.0.0.1:1")),
        dial(Target("https://127.0.0.1:1", "127.0.0.1:1", ClientTls(b"junk"))),
        dial(Target("http://nohost.invalid:1", "nohost.invalid:1"))]
for end in ends:
    try:
        end.status(1)
    except EtcdError:
        pass
    subprocess.run(["true"], check=True)
    subprocess.run(["true"], check=True, preexec_fn=lambda: None)
print("done")
"""


def run(code: str, **env: str) -> subprocess.CompletedProcess[str]:
    kept = {k: v for k, v in os.environ.items() if not k.startswith(("GRPC_", "PROTOCOL_BUFFERS"))}
    return subprocess.run(
        [sys.executable, "-c", code], capture_output=True, text=True, timeout=60, env=kept | env, check=False
    )


def test_grpc_logs_nothing_to_the_terminal() -> None:
    done = run(QUIET, GRPC_VERBOSITY="DEBUG", GRPC_TRACE="all")
    assert (done.returncode, done.stdout, done.stderr) == (0, "done\n", "")


@pytest.mark.slow
@pytest.mark.parametrize("implementation", ["python", "upb"])
def test_any_protobuf_implementation_works_even_if_already_imported(implementation: str) -> None:
    code = """
import google.protobuf.struct_pb2
from google.protobuf.internal import api_implementation
import etcdtui.etcd.rpc
from etcd3 import etcdrpc
request = etcdrpc.TxnRequest(success=[etcdrpc.RequestOp(request_put=etcdrpc.PutRequest(key=b"a"))])
print(api_implementation.Type(), request.SerializeToString(), etcdrpc.AlarmType.Value("CORRUPT"))
"""
    done = run(code, PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION=implementation)
    assert (done.stdout, done.stderr) == (f"{implementation} b'\\x12\\x05\\x12\\x03\\n\\x01a' 2\n", "")


def test_higher_layers_do_not_import_grpc() -> None:
    code = """
import sys
import etcdtui.etcd.api, etcdtui.etcd.errors, etcdtui.runtime.diagnosis.health
print([m for m in ("grpc", "etcd3", "google.protobuf") if m in sys.modules])
"""
    assert run(code).stdout.strip() == "[]"
