"""Parses object storage addresses such as ``s3://bucket/prod/``."""

import re
from typing import NamedTuple

from etcdtui.errors import UsageError
from etcdtui.model.text import sanitize

CLOUDS = {"s3": "s3", "s3a": "s3", "gs": "gs", "gcs": "gs", "az": "az", "azure": "az"}
"""The accepted URL schemes, and the canonical scheme for each."""
EXPECTED = "expected s3://BUCKET/FOLDER/, gs://BUCKET/FOLDER/, az://CONTAINER/FOLDER/ or a directory"


class BucketAddress(NamedTuple):
    """A folder in object storage."""

    cloud: str
    """``s3``, ``gs`` or ``az``."""
    bucket: str
    folder: str
    """Empty, or ends with a slash."""

    def __str__(self) -> str:
        return f"{self.cloud}://{self.bucket}/{self.folder}"


def is_address(text: str) -> bool:
    """Return whether a text has a URL scheme, even an unsupported one. Any other text is a path."""
    return re.match(r"[A-Za-z][A-Za-z0-9+.-]*://", text) is not None


def parse(text: str) -> BucketAddress:
    """Return the address of a folder; the trailing slash is optional. Raises UsageError."""
    scheme, _, rest = text.partition("://")
    bucket, _, folder = rest.partition("/")
    if "@" in bucket or re.search(r"[?#]", rest):
        # Do not print the address: it may contain a secret.
        hint = "set them as for the cloud's own CLI, such as in AWS_ACCESS_KEY_ID"
        raise UsageError("an object storage address cannot contain credentials or options", hint)
    cloud = CLOUDS.get(scheme.lower())
    if cloud is None or not re.fullmatch(r"[A-Za-z0-9$][A-Za-z0-9._-]*", bucket):
        raise UsageError(f"{sanitize(text, 100)}: not an object storage address", EXPECTED)
    parts = [part for part in folder.split("/") if part]
    if any(part in (".", "..") or not part.isprintable() for part in parts):
        raise UsageError(f"{sanitize(text, 100)}: not an object storage address", EXPECTED)
    return BucketAddress(cloud, bucket, "".join(f"{part}/" for part in parts))


def split(text: str) -> tuple[str, str]:
    """Return folder and name of a snapshot in object storage. Raises UsageError if it is a folder."""
    folder, _, name = text.rpartition("/")
    if not name or folder.endswith(":/") or text.count("/") < 3:
        raise UsageError(
            f"{sanitize(text, 200)}: this is a folder", "etcdtui snapshot list shows its snapshots"
        )
    if name == ".." or not name.isprintable():
        raise UsageError(f"{sanitize(text, 200)}: not a snapshot name", "etcdtui snapshot list shows them")
    return f"{folder}/", name
