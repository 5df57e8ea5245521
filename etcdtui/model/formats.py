"""Format versions of the small JSON records and the Kubernetes annotations that etcdtui stores.

Data without a number has format 1.
"""

from collections.abc import Mapping
from typing import Any

from etcdtui.errors import ProviderError

FORMAT_ANNOTATION = "etcdtui/format"


def newer(record: Mapping[str, object], known: int = 1) -> str:
    """Return an error message if a record's format is newer than `known`, otherwise an empty string."""
    number = record.get("format")
    if not isinstance(number, int) or number <= known:
        return ""
    return f"written by a newer etcdtui (format {number}, this one reads up to {known})"


def require_known_format(record: Mapping[str, object], source: object, known: int = 1) -> None:
    """Raise ProviderError if the record that was read from `source` has a newer format."""
    if why := newer(record, known):
        raise ProviderError(f"{source}: {why}", "upgrade etcdtui")


def with_format(values: Mapping[str, str | None]) -> dict[str, str | None]:
    """Add the format to a patch of an object's own annotations. In a pod template it would restart pods."""
    return {**values, FORMAT_ANNOTATION: "1" if any(values.values()) else None}


def read_annotations(resource: Mapping[str, Any]) -> Mapping[str, str]:
    """Return the annotations of a Kubernetes object. Raises ProviderError if ours have a newer format."""
    values: Mapping[str, str] = resource["metadata"].get("annotations") or {}
    if (number := values.get(FORMAT_ANNOTATION, "")[:9]).isdecimal():
        source = f"annotations of {resource.get('kind', 'object')} {resource['metadata']['name']}"
        require_known_format({"format": int(number)}, source)
    return values
