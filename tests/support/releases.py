"""Installs the etcd versions that the tests run on. ``make tools`` runs this file.

Debian's version is unpacked from its package. The others are built by Go from its module proxy, with the
checksums in ``go/``. All are installed in the user's cache, where ``etcdtui demo`` also finds them. An
unavailable version is reported but is not an error: the tests run on the installed versions and list what
they skipped.
"""

import os
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path

from etcdtui import paths

BUILT = {"3.5": "3.5.36", "3.6": "3.6.17", "3.7": "3.7.4"}
"""By minor version. To change a patch version, edit it here and in ``go/MINOR``, then run ``go mod tidy``."""
DEBIAN = "3.4.23"
"""The version in Debian 12."""
PYPI = "3.5.1"
"""The version that ``etcdtui[demo]`` installs, which the first demo clusters ran."""
USUAL = "3.6"
"""The minor version that the tests run on, unless overridden as in ``make test ETCD=3.7``."""
TOOLS = ("etcd", "etcdctl", "etcdutl")
FOLDER = paths.cache_dir() / "etcd"
"""Contains ``VERSION/etcd`` and the tools next to it."""
GO = Path(__file__).parent / "go"
GO_BUILD = ("go", "build", "-trimpath", "-gcflags=all=-dwarf=false")
"""Skips generating DWARF data, which the linker's ``-w`` drops anyway. The code is the same."""
GO_VARIABLES = {"CGO_ENABLED": "0", "GOGC": "400"}
"""The compiler spends a fifth of its time on garbage collection. ``GOGC`` halves that."""


def main() -> None:
    """Install the missing versions."""
    _get(DEBIAN, "needs apt-get and Debian 12", _unpack)
    for version in BUILT.values():
        _get(version, "needs Go 1.27, or 1.21 and newer, which fetches it (https://go.dev/dl)", _build)


def _get(version: str, needs: str, make: Callable[[str, Path], None]) -> None:
    if (FOLDER / version / "etcd").is_file():
        return
    FOLDER.mkdir(parents=True, exist_ok=True)
    # Build under a temporary name, because another process may read or build the same version.
    with tempfile.TemporaryDirectory(prefix=f".{version}-", dir=FOLDER) as making:
        whole = Path(making) / "whole"
        whole.mkdir()
        try:
            make(version, whole)
            whole.rename(FOLDER / version)
        except (OSError, subprocess.CalledProcessError) as error:
            output = (getattr(error, "stderr", "") or str(error)).strip().splitlines()
            print(f"note: no etcd {version} for the tests: it {needs}; {output[-1] if output else error}")
        else:
            print(f"etcd {version} is in {FOLDER / version}")


def _unpack(version: str, to: Path) -> None:
    parts = to.parent
    download = ["apt-get", "download", f"etcd-server={version}*", f"etcd-client={version}*"]
    try:
        _run(download, parts)
    except subprocess.CalledProcessError:
        # apt's package lists may be missing or outdated. Updating them needs root.
        _run(["apt-get", "update"], parts)
        _run(download, parts)
    for package in parts.glob("*.deb"):
        _run(["dpkg-deb", "-x", package.name, "."], parts)
    for program in (parts / "usr/bin").glob("etcd*"):
        program.rename(to / program.name)


def _build(version: str, to: Path) -> None:
    _require("go")
    print(f"building etcd {version}, once: a minute or less", flush=True)
    programs = [f"go.etcd.io/etcd/{binary}/v3" for binary in ("server", *TOOLS[1:])]
    module = GO / version.rpartition(".")[0]
    _run([*GO_BUILD, "-ldflags", "-s -w", "-o", f"{to}/", *programs], module, **GO_VARIABLES)
    (to / "server").rename(to / "etcd")


def _require(program: str) -> None:
    if shutil.which(program) is None:
        raise FileNotFoundError(f"there is no {program}")


def _run(argv: list[str], where: Path, **variables: str) -> None:
    _require(argv[0])
    subprocess.run(
        argv, cwd=where, env={**os.environ, **variables}, check=True, stdout=subprocess.DEVNULL,
        stderr=subprocess.PIPE, text=True,
    )  # fmt: skip


if __name__ == "__main__":
    main()
