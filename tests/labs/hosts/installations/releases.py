"""The etcd versions of the installations."""

import shutil
import subprocess
import tempfile
from pathlib import Path

from tests.labs.hosts.base import CACHE
from tests.support.tools import etcd, missing

OLDEST = "3.3.15"
"""The newest 3.3 of conda-forge. It is kept apart from `make tools`, whose versions run all tests."""


def release_folder(minor: str) -> Path:
    """Return the directory with the binaries of a minor version, or skip the test."""
    if minor != "3.3":
        return etcd(minor).parent

    folder = CACHE / f"etcd-v{OLDEST}"
    if not folder.exists():
        _fetch(folder)
    return folder


def _fetch(folder: Path) -> None:
    if shutil.which("micromamba") is None:
        missing(f"etcd {OLDEST}", "put micromamba on PATH, which fetches it from conda-forge")

    CACHE.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=CACHE) as temporary:
        prefix = Path(temporary, "prefix")
        create = ["micromamba", "create", "--quiet", "--yes", "--no-deps", "--prefix", str(prefix)]
        source = ["--override-channels", "--channel", "conda-forge", f"etcd=={OLDEST}"]
        if subprocess.run([*create, *source], check=False).returncode:
            missing(f"etcd {OLDEST}", "run make installations, which fetches it before it leaves the network")
        (prefix / "bin").rename(folder)


if __name__ == "__main__":
    if shutil.which("micromamba"):
        release_folder("3.3")
