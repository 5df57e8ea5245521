"""Writes keys to files: Kubernetes objects as YAML for ``kubectl apply``, other values unchanged."""

import base64
import hashlib
import os
import re
from collections import Counter
from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

import yaml

from etcdtui.errors import UsageError, file_errors
from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes.objects import KubernetesObject, decode, encryption
from etcdtui.model.text import plural
from etcdtui.model.views.value_syntax import LimitError, check_limits
from etcdtui.ops.shared.keys.objects import field

FIRST = "%first"
"""Directory of the namespaces and CustomResourceDefinitions. kubectl applies it first, by its name."""
POLICY_ANNOTATION = "etcdtui/reclaim-policy"
"""Holds the original reclaim policy of a volume."""
_SERVER_FIELDS = (
    "uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp",
    "deletionGracePeriodSeconds", "selfLink", "ownerReferences",
)  # fmt: skip
"""Fields of ``metadata`` that the API server sets. Owner references would point to UIDs that are gone."""
_BINDING_ANNOTATIONS = ("pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller")
_JOB_LABELS = ("controller-uid", "batch.kubernetes.io/controller-uid")
_OWN_SUFFIXES = re.compile(r"\.(?=(yaml|value)$)")
_MAX_NAME, _MAX_PATH = 200, 600
"""The maximum length of a file name, and of a path below the directory."""
_NOTES = {
    "PersistentVolume": (
        "{} written with reclaim policy Retain, so that applying cannot erase a disk. Set the original "
        f"policy (annotation {POLICY_ANNOTATION}) again once the volume is Bound"
    ),
    "PersistentVolumeClaim": (
        "{} written. If a claim stays Pending because its volume is Released, run: "
        "kubectl --context CONTEXT patch pv NAME "
        """--type json -p '[{{"op":"remove","path":"/spec/claimRef/uid"}}]'"""
    ),
    "Job": "{} written. Every Job runs again when it is applied, even if it had finished",
    "RoleBinding": "{} written. Applying grants these permissions again",
    "ClusterRoleBinding": "{} written. Applying grants these permissions again",
    "very deep or large object": "{} written unchanged to .value files instead of YAML",
    "encrypted object": "{} written to .value files, which kubectl cannot apply",
}


class Written(NamedTuple):
    """The result of `write_files`."""

    files: int
    warnings: list[str]


def write_files(keys: Iterable[KeyValue], directory: Path) -> Written:
    """Write each key to a file below a new directory. Raises UsageError."""
    kinds = Counter[str]()
    with file_errors(UsageError, "cannot be written", default=directory):
        directory.mkdir(parents=True, exist_ok=True, mode=0o700)
        if any(directory.iterdir()):
            raise UsageError(f"{directory}: not empty", "name a new directory")
        for kv in keys:
            decoded = decode(kv.value)
            kind = decoded.kind if decoded else "encrypted object" if encryption(kv.value) else ""
            try:
                check_limits(decoded.body if decoded else {})
            except LimitError:
                decoded = None
                kind = "very deep or large object"
            path = path_of(kv.key, "value" if decoded is None else "yaml")
            if kind in ("Namespace", "CustomResourceDefinition"):
                path = FIRST / path
            # "/a" and "a" may both be keys.
            file = directory / ("%" if (directory / path).exists() else "") / path
            file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
            with os.fdopen(os.open(file, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as stream:
                stream.write(kv.value if decoded is None else _manifest(decoded))
            kinds[kind] += 1
    warnings = [note.format(plural(kinds[kind], kind)) for kind, note in _NOTES.items() if kinds[kind]]
    return Written(kinds.total(), warnings)


def _manifest(decoded: KubernetesObject) -> bytes:
    """Return an object as YAML, without the fields that tie it to its old UID or to those of others."""
    body = dict(decoded.body)
    metadata = field(body, "metadata")
    spec = field(body, "spec")
    _drop(body, "status")
    _drop(metadata, *_SERVER_FIELDS)
    match decoded.api_version, decoded.kind:
        case "v1", "PersistentVolume" if isinstance(spec, dict) and isinstance(metadata, dict):
            # The applied claim gets a new UID. A volume that names the old UID is reclaimed at once.
            _drop(field(spec, "claimRef"), "uid", "resourceVersion")
            # Applying the old policy to an existing Released volume would erase its disk, too.
            policy = spec.get("persistentVolumeReclaimPolicy")
            spec["persistentVolumeReclaimPolicy"] = "Retain"
            _drop(field(metadata, "annotations"), *_BINDING_ANNOTATIONS)
            if policy and isinstance(metadata.setdefault("annotations", {}), dict):
                metadata["annotations"].setdefault(POLICY_ANNOTATION, policy)
        case "v1", "PersistentVolumeClaim":
            # With these annotations, a claim with a new UID becomes Lost instead of binding.
            _drop(field(metadata, "annotations"), *_BINDING_ANNOTATIONS)
        case "v1", "Pod":
            _drop(spec, "ephemeralContainers")
        case "v1", "Secret" if body.get("type") == "kubernetes.io/service-account-token":
            # Kubernetes deletes a token that names the old UID of its ServiceAccount.
            _drop(field(metadata, "annotations"), "kubernetes.io/service-account.uid")
            _drop(field(body, "data"), "token")
        case "batch/v1", "Job" if not field(spec, "manualSelector"):
            _drop(spec, "selector")
            _drop(field(metadata, "labels"), *_JOB_LABELS)
            _drop(field(spec, "template", "metadata", "labels"), *_JOB_LABELS)
    return yaml.dump(body, Dumper=_Dumper, sort_keys=False, width=1 << 30).encode()


def _drop(mapping: Any, *names: str) -> None:
    if isinstance(mapping, dict):
        for name in names:
            mapping.pop(name, None)


class _Dumper(yaml.SafeDumper):
    """Writes YAML that kubectl reads with the same types."""

    def represent_text(self, text: str) -> yaml.ScalarNode:
        """Quote strings such as ``y``, ``1e3`` and ``0o7``, which only kubectl reads as other types."""
        is_word = len(text) > 1 and (text[0].isalpha() or text[0] == "/")
        style = "|" if "\n" in text else None if is_word else '"'
        return self.represent_scalar("tag:yaml.org,2002:str", text, style)


_Dumper.add_representer(str, _Dumper.represent_text)
_Dumper.add_representer(bytes, lambda dumper, data: dumper.represent_text(base64.b64encode(data).decode()))
_Dumper.add_multi_representer(list, _Dumper.represent_list)


def path_of(key: bytes, suffix: str) -> Path:
    """Return the relative path of a key's file."""
    *parents, name = (_file_name(part) for part in key.split(b"/"))
    # A directory never ends like a file, because "a" and "a.yaml/b" may both be keys.
    parents = [_OWN_SUFFIXES.sub("%2E", part) for part in parents[key.startswith(b"/") :]]
    if len("/".join(parents)) > _MAX_PATH:
        parents = [*parents[:2], f"%{hashlib.sha256(key).hexdigest()}"]
    return Path(*parents, f"{name}.{suffix}")


def _file_name(part: bytes) -> str:
    name = quote(part, safe=" :@+,=")
    if len(name) > _MAX_NAME:
        name = f"{name[:100]}%{hashlib.sha256(part).hexdigest()}"
    return {"": "%", ".": "%2E", "..": "%2E%2E"}.get(name, name)
