"""Builds the single file, and runs it on the libraries of CentOS 7.

STANDALONE_FILE=PATH tests a file that is already built.
"""

import os
import platform
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.released.hosts import isolated
from tests.standalone import centos
from tests.support.tools import missing

pytestmark = [pytest.mark.long, pytest.mark.timeout(900)]
ROOT = Path(__file__).parents[2]


@pytest.fixture(scope="module")
def packages(tmp_path_factory: pytest.TempPathFactory) -> str:
    if os.geteuid() or platform.machine() != "x86_64":
        pytest.skip("the chroot needs root on x86-64")
    if not shutil.which("micromamba"):
        missing("micromamba", "see https://mamba.readthedocs.io")
    busybox = shutil.which("busybox")
    if not busybox or "INTERP" in subprocess.check_output(["readelf", "--segments", busybox], text=True):
        missing("a static BusyBox", "apt-get install busybox-static")

    prefix = str(tmp_path_factory.mktemp("conda") / "packages")
    create = ["micromamba", "create", "--yes", "--quiet", "--no-deps", "--prefix", prefix]
    subprocess.run([*create, "--override-channels", "--channel", "conda-forge", *centos.PACKAGES], check=True)
    return prefix


@pytest.fixture(scope="module")
def file(tmp_path_factory: pytest.TempPathFactory) -> str:
    if built := os.environ.get("STANDALONE_FILE"):
        return str(Path(built).resolve())

    dist = tmp_path_factory.mktemp("dist")
    subprocess.run([ROOT / "packaging/standalone"], env={**os.environ, "DIST_DIR": str(dist)}, check=True)
    (output,) = dist.iterdir()
    return str(output)


def test_every_bundled_library_loads(packages: str, file: str) -> None:
    result = isolated(centos.load_libraries, packages, file)

    assert result["libc"] == "glibc 2.17"
    assert {"cygrpc", "_rust", "_obstore", "pyrage", "_ssl", "_sqlite3"} <= {
        name.partition(".")[0] for name in result["loaded"]
    }


def test_key_is_written_with_a_client_certificate(packages: str, file: str) -> None:
    assert isolated(centos.write_with_tls, packages, file) == "centos"


def test_console_restarts_a_member_over_ssh(packages: str, file: str) -> None:
    result = isolated(centos.restart_in_console, packages, file)

    assert {"libc-2.17.so", "libstdc++.so.6.0.19"} <= set(result["system libraries"])
    assert result["restarted"] == ["n2"]
    assert result["healthy"] == centos.URLS
    assert result["exit code"] == 0
