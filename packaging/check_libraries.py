"""Fails if an ELF file in a directory needs more than a given glibc and the C++ runtime of CentOS 7.

Usage: python packaging/check_libraries.py DIRECTORY GLIBC_VERSION
"""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

SYSTEM_LIBRARIES = {
    "ld-linux-aarch64.so.1",
    "ld-linux-x86-64.so.2",
    "libc.so.6",
    "libdl.so.2",
    "libgcc_s.so.1",
    "libm.so.6",
    "libpthread.so.0",
    "librt.so.1",
    "libstdc++.so.6",
    "libutil.so.1",
}
"""Every other library must be in the directory."""
GCC_VERSIONS = {"GLIBCXX": "3.4.19", "CXXABI": "1.3.7", "GCC": "4.8.0"}
"""The newest symbol versions in the libstdc++ and libgcc of CentOS 7, which has GCC 4.8.5."""


def is_elf(file: Path) -> bool:
    if not file.is_file():
        return False
    with file.open("rb") as stream:
        return stream.read(4) == b"\x7fELF"


def read_needs(file: Path) -> dict[str, list[str]]:
    """Return the libraries that a file needs, each with the symbol versions that it must define."""
    argv = ["readelf", "--wide", "--dynamic", "--version-info", str(file)]
    output = subprocess.check_output(argv, text=True, env={**os.environ, "LC_ALL": "C"})
    needs: dict[str, list[str]] = {name: [] for name in re.findall(r"\(NEEDED\).*\[(.+)\]", output)}

    _, _, section = output.partition("Version needs section")
    for entry in section.split("File: ")[1:]:
        library = entry.split()[0]
        needs[library] = re.findall(r"Name: (\S+) +Flags:", entry)
    return needs


def parse_numbers(version: str) -> list[int]:
    return [int(number) for number in version.split(".")]


def is_available(version: str, newest: dict[str, str]) -> bool:
    """Return whether a symbol version is old enough. False without a number, as for GLIBC_ABI_DT_RELR."""
    match = re.fullmatch(r"([A-Z]+)_([\d.]+)", version)
    if match is None or match[1] not in newest:
        return False
    return parse_numbers(match[2]) <= parse_numbers(newest[match[1]])


def find_missing(file: Path, bundled: set[str], newest: dict[str, str]) -> Iterator[str]:
    for library, versions in read_needs(file).items():
        if library in SYSTEM_LIBRARIES:
            too_new = [version for version in versions if not is_available(version, newest)]
            yield from (f"{version} of {library}, which is too new" for version in too_new)
        elif library not in bundled:
            yield f"{library}, which is not bundled"


def main(directory: Path, glibc: str) -> None:
    files = sorted(filter(is_elf, directory.rglob("*")))
    if not files:
        sys.exit(f"{directory} has no ELF files")

    bundled = {file.name for file in files}
    newest = {"GLIBC": glibc, **GCC_VERSIONS}
    problems = [
        f"{file.relative_to(directory)} needs {missing}"
        for file in files
        for missing in find_missing(file, bundled, newest)
    ]
    if problems:
        sys.exit("\n".join(problems))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit("usage: check_libraries.py DIRECTORY GLIBC_VERSION")
    main(Path(sys.argv[1]), sys.argv[2])
