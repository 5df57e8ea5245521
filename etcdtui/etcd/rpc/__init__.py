"""The client for etcd's gRPC API, built on etcd3 and grpcio.

Other layers use only `dial`. Import this package before gRPC or etcd3: it sets the environment variables that
gRPC reads at import, and installs the importer for etcd3's protobuf messages.

Requests use the channel and the messages of etcd3, but not methods such as ``client.status()``:

- etcd3 0.12 knows the API of etcd 3.3: no learners, no downgrade, and none of the newer status fields.
- Its exceptions drop gRPC's error details, which distinguish "down" from "no leader" and "not permitted".
- It has one timeout per client instead of one deadline per request.
- It authenticates in its constructor and never renews the token. Authenticating needs quorum, so the console
  could not open during an outage.

etcd3 is pinned to 0.12, because `generated` depends on its modules. A second, hand-written client would save
about 0.2 s of imports per command, but two clients differ in the certificates that they accept and in how
they handle GOAWAY.
"""

import os

from etcdtui.etcd.rpc import generated

# gRPC's C core and its fork handlers log to stderr, which would corrupt the console's screen. Child processes
# never use gRPC, so fork support is not needed.
os.environ.pop("GRPC_TRACE", None)
os.environ.update(GRPC_VERBOSITY="NONE", GRPC_ENABLE_FORK_SUPPORT="0", GLOG_minloglevel="3")
generated.install()

from etcdtui.etcd.rpc.endpoint import Endpoint, dial  # noqa: E402

__all__ = ["Endpoint", "dial"]
