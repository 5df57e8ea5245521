"""Rebuilds etcd3's protobuf modules at import time, and adds the newer fields of etcd's API.

etcd3 0.12 ships code that a 2019 protobuf compiler generated for etcd 3.3. Current protobuf releases run that
code only in their pure-Python mode, which is ten times slower. The descriptors in it are still valid, so this
module builds the message classes from them. `ADDED` lists the fields and messages that
``api/etcdserverpb/rpc.proto`` gained between 3.3 and 3.6.14.
"""

import ast
import functools
import re
import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.machinery import ModuleSpec
from pathlib import Path
from types import ModuleType
from typing import Any

from google.protobuf.descriptor_pb2 import FileDescriptorProto
from google.protobuf.descriptor_pool import DescriptorPool
from google.protobuf.internal import builder

_PACKAGE = "etcd3.etcdrpc."
_API = "etcdserverpb"

ADDED: dict[str, tuple[str, ...]] = {
    "DowngradeInfo": ("bool enabled 1", "string targetVersion 2"),
    "StatusResponse": (
        "uint64 raftAppliedIndex 7", "string* errors 8", "int64 dbSizeInUse 9", "bool isLearner 10",
        "string storageVersion 11", "int64 dbSizeQuota 12", "DowngradeInfo downgradeInfo 13",
    ),
    "Member": ("bool isLearner 5",),
    "MemberListRequest": ("bool linearizable 1",),
    "MemberAddRequest": ("bool isLearner 2",),
    "MemberPromoteRequest": ("uint64 ID 1",),
    "MemberPromoteResponse": ("ResponseHeader header 1", "Member* members 2"),
    "HashKVResponse": ("int64 hash_revision 4",),
    "WatchCreateRequest": ("bool fragment 8",),
    "WatchResponse": ("bool fragment 7",),
    # The action is an enum in etcd; on the wire an enum is an int32.
    "DowngradeRequest": ("int32 action 1", "string version 2"),
    "DowngradeResponse": ("ResponseHeader header 1", "string version 2"),
    "AuthStatusRequest": (),
    "AuthStatusResponse": ("ResponseHeader header 1", "bool enabled 2", "uint64 authRevision 3"),
    "UserAddOptions": ("bool no_password 1",),
    "AuthUserAddRequest": ("UserAddOptions options 3",),
}  # fmt: skip
"""The added fields of each message, as ``type name number``. ``type*`` marks a repeated field."""


class GeneratedCode:
    """The import finder and loader for ``etcd3.etcdrpc.*_pb2``.

    It does not inherit from `importlib.abc`, which is slow to import.
    """

    @functools.cached_property
    def _pool(self) -> Any:
        """A private pool, because other libraries also register a ``kv.proto`` or ``rpc.proto``."""
        return DescriptorPool()

    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Return the spec of an etcd3 protobuf module, or None for any other module."""
        del target
        if not (name.startswith(_PACKAGE) and name.endswith("_pb2") and path):
            return None
        loader: Any = self
        return ModuleSpec(name, loader, origin=str(Path(path[0], f"{name.removeprefix(_PACKAGE)}.py")))

    def create_module(self, spec: ModuleSpec) -> None:
        """Use the default module creation."""

    def exec_module(self, module: ModuleType) -> None:
        """Fill a module with its messages and enums."""
        source = Path(str(module.__spec__ and module.__spec__.origin)).read_text(encoding="utf-8")
        for name in re.findall(r"^from etcd3\.etcdrpc import (\w+)", source, re.MULTILINE):
            import_module(_PACKAGE + name)
        text = re.search(r"serialized_pb=_b\(('.*')\)", source)
        if text is None:
            raise ImportError(f"{module.__name__}: no descriptor found", name=module.__name__)
        file = self._add(ast.literal_eval(text[1]).encode("latin-1"))
        module.__dict__["DESCRIPTOR"] = file
        builder.BuildMessageAndEnumDescriptors(file, module.__dict__)
        builder.BuildTopDescriptorsAndMessages(file, module.__name__, module.__dict__)

    def _add(self, serialized: bytes) -> Any:
        """Add a file to the pool; return its descriptor."""
        file = FileDescriptorProto.FromString(serialized)
        if file.package == _API:
            _extend(file)
        self._pool.Add(file)
        return self._pool.FindFileByName(file.name)


def _extend(file: Any) -> None:
    """Add the fields and messages in `ADDED` to a FileDescriptorProto."""
    messages = {message.name: message for message in file.message_type}
    for name in ADDED:
        if name not in messages:
            messages[name] = file.message_type.add(name=name)
    for name, fields in ADDED.items():
        for spec in fields:
            kind, field_name, number = spec.split()
            field = messages[name].field.add(name=field_name, number=int(number))
            field.label = field.LABEL_REPEATED if kind.endswith("*") else field.LABEL_OPTIONAL
            kind = kind.rstrip("*")
            if kind in messages:
                field.type = field.TYPE_MESSAGE
                field.type_name = f".{_API}.{kind}"
            else:
                field.type = getattr(field, f"TYPE_{kind.upper()}")


def install() -> None:
    """Replace etcd3's generated messages with the ones built here."""
    if not any(isinstance(finder, GeneratedCode) for finder in sys.meta_path):
        sys.meta_path.insert(0, GeneratedCode())
