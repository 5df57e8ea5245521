"""Tests the check that keeps the single file running on CentOS 7, on libraries made by the real linker."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.tools import missing

CHECK = Path(__file__).parents[2] / "packaging/check_libraries.py"


def link(file: Path, source: str, *flags: str | Path) -> None:
    if not shutil.which("ld"):
        missing("ld", "apt-get install binutils")
    file.parent.mkdir(parents=True, exist_ok=True)
    subprocess.run(["as", "-o", f"{file}.o"], input=f".data\n{source}\n", text=True, check=True)
    subprocess.run(["ld", "-shared", "-soname", file.name, "-o", file, f"{file}.o", *flags], check=True)
    Path(f"{file}.o").unlink()


def make_app(root: Path, library: str, version: str) -> Path:
    """Return a directory with a module that needs one version of a library. The library is in `root`."""
    (root / "versions").write_text(f"{version} {{ global: value; }};")
    link(root / library, ".globl value\nvalue: .quad 0", "--version-script", root / "versions")
    link(root / "app/lib/module", ".quad value", root / library)
    return root / "app"


def check(directory: Path, glibc: str = "2.17") -> tuple[int, str]:
    argv = [sys.executable, CHECK, directory, glibc]
    done = subprocess.run(argv, capture_output=True, text=True, check=False)
    return done.returncode, done.stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    ("library", "version"),
    [
        ("libc.so.6", "GLIBC_2.2.5"),
        ("libc.so.6", "GLIBC_2.17"),
        ("libstdc++.so.6", "GLIBCXX_3.4.19"),
        ("libstdc++.so.6", "CXXABI_1.3.7"),
        ("libgcc_s.so.1", "GCC_4.8.0"),
    ],
)
def test_version_of_centos_7_passes(tmp_path: Path, library: str, version: str) -> None:
    assert check(make_app(tmp_path, library, version)) == (0, "")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("library", "version"),
    [
        ("libc.so.6", "GLIBC_2.18"),
        ("libc.so.6", "GLIBC_ABI_DT_RELR"),
        ("libm.so.6", "GLIBC_2.29"),
        ("libstdc++.so.6", "GLIBCXX_3.4.20"),
        ("libstdc++.so.6", "CXXABI_1.3.8"),
        ("libgcc_s.so.1", "GCC_7.0.0"),
    ],
)
def test_newer_version_is_refused(tmp_path: Path, library: str, version: str) -> None:
    message = f"lib/module needs {version} of {library}, which is too new\n"
    assert check(make_app(tmp_path, library, version)) == (1, message)


def test_newer_glibc_can_be_allowed(tmp_path: Path) -> None:
    assert check(make_app(tmp_path, "libc.so.6", "GLIBC_2.18"), "2.24") == (0, "")


def test_other_library_must_be_bundled(tmp_path: Path) -> None:
    app = make_app(tmp_path, "libssl.so.3", "OPENSSL_3.0.0")
    assert check(app) == (1, "lib/module needs libssl.so.3, which is not bundled\n")

    shutil.copy(tmp_path / "libssl.so.3", app / "lib")
    assert check(app) == (0, "")


def test_directory_without_binaries_does_not_pass(tmp_path: Path) -> None:
    assert check(tmp_path) == (1, f"{tmp_path} has no ELF files\n")
