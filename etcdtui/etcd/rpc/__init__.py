"""The client for etcd's gRPC API, built on etcd3 and grpcio.

Other layers use only `dial`. Import this package before gRPC or etcd3: it sets the environment variables that
gRPC reads at import, and installs the importer for etcd3's protobuf messages.
"""

from __future__ import annotations

import os

from etcdtui.deferred_imports import deferred_imports
from etcdtui.etcd.rpc import generated

# gRPC's C core and its fork handlers log to stderr, which would corrupt the console's screen. Child processes
# never use gRPC, so fork support is not needed.
os.environ.pop("GRPC_TRACE", None)
os.environ.update(GRPC_VERBOSITY="NONE", GRPC_ENABLE_FORK_SUPPORT="0", GLOG_minloglevel="3")
generated.install()

# The asyncio API, protobuf's pure-Python mode and etcd3's locks take a third of the import time.
with (
    deferred_imports("asyncio", "uuid"),
    deferred_imports("grpc.aio", "google.protobuf.internal.python_message", "tenacity", in_any_thread=True),
):
    from etcdtui.etcd.rpc.endpoint import Endpoint, dial

__all__ = ["Endpoint", "dial"]
