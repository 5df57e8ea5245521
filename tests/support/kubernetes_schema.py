"""Writes ``etcdtui/model/kubernetes/schema.txt`` from clones of Kubernetes' API repositories.

`python -m tests.support.kubernetes_schema DIRECTORY`, where DIRECTORY has clones of kubernetes/api,
kubernetes/apimachinery, kubernetes/apiextensions-apiserver and kubernetes/kube-aggregator.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

TARGET = Path(__file__).parents[2] / "etcdtui/model/kubernetes/schema.txt"
_STORED = (
    "admissionregistration/v1", "apiserverinternal/v1alpha1", "apps/v1", "autoscaling/v2", "batch/v1",
    "certificates/v1", "coordination/v1", "core/v1", "discovery/v1", "flowcontrol/v1", "networking/v1",
    "node/v1", "policy/v1", "rbac/v1", "resource/v1", "scheduling/v1", "storage/v1",
    "storagemigration/v1beta1",
)  # fmt: skip
"""API groups and their storage versions. Older versions use the same field numbers."""
FILES = (
    *((f"api/{stored}", stored.split("/")[0]) for stored in _STORED),
    ("apimachinery/pkg/apis/meta/v1", "meta"),
    ("apimachinery/pkg/api/resource", "quantity"),
    ("apimachinery/pkg/runtime", "runtime"),
    ("apimachinery/pkg/util/intstr", "intstr"),
    ("apiextensions-apiserver/pkg/apis/apiextensions/v1", "apiextensions"),
    ("kube-aggregator/pkg/apis/apiregistration/v1", "apiregistration"),
)
"""Directory of each ``generated.proto``, and the group name used for it in the schema file."""
_GROUPS = {f"k8s.io.{path.replace('/', '.')}": group for path, group in FILES}
_SIMPLE = {"string": "s", "bytes": "y", "bool": "b", "double": "d", "int32": "i", "int64": "i", "uint32": "i"}
_FIELD = re.compile(r"^  (?:(optional|repeated|required) )?(map<\w+, *([\w.]+)>|[\w.]+) (\w+) = (\d+)")


def messages(text: str, group: str) -> Iterator[tuple[str, list[str]]]:
    """Yield the name of each message and its fields as ``name number type``."""
    name, fields = "", list[str]()
    for line in text.splitlines():
        if match := re.match(r"^message (\w+) \{", line):
            name, fields = f"{group}.{match[1]}", []
        elif line == "}" and name:
            yield name, fields
            name = ""
        elif match := _FIELD.match(line):
            mark = "%" if match[3] else "*" if match[1] == "repeated" else ""
            fields.append(f"{match[4]} {match[5]} {mark}{_type(match[3] or match[2], group)}")


def _type(name: str, group: str) -> str:
    if "." not in name:
        return _SIMPLE.get(name) or f"{group}.{name}"
    package, _, short = name.lstrip(".").rpartition(".")
    return f"{_GROUPS.get(package, package)}.{short}"


def main(root: Path) -> None:
    """Write the schema of all stored object types and of the messages they refer to."""
    known: dict[str, list[str]] = {}
    for path, group in FILES:
        known.update(messages((root / path / "generated.proto").read_text(), group))
    wanted = [name for name, fields in known.items() if "metadata 1 meta.ObjectMeta" in fields]
    for name in wanted:
        kinds = (field.split()[2].lstrip("*%") for field in known[name])
        wanted += [kind for kind in dict.fromkeys(kinds) if kind in known and kind not in wanted]
    TARGET.write_text("".join(f"{name}: {', '.join(known[name])}\n" for name in sorted(wanted)))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
