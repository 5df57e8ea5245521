"""Builds an etcdtui image without Docker, with the same contents as `packaging/Dockerfile`."""

import subprocess
import sys
import sysconfig
import tarfile
import tomllib
import zipfile
from collections.abc import Iterator
from importlib.metadata import Distribution, distribution
from pathlib import Path

from packaging.requirements import Requirement

from tests.labs.kube import images

CHECKOUT = Path(__file__).resolve().parents[3]
IMAGE = "localhost/etcdtui:lab"
_AUTHORITIES = Path("/etc/ssl/certs/ca-certificates.crt")
_LEFT_OUT = {"__pycache__", "site-packages", "test", "idlelib", "ensurepip", "tkinter"}


def write(out: Path) -> None:
    """Write the image archive. The directory that contains `out` must be empty."""
    with tarfile.open(out, "w") as tar:
        archive = images.Archive(tar)
        python = Path(sys.base_prefix) / "bin" / f"python{sysconfig.get_python_version()}"
        layers = [archive.layer(_python(python)), archive.layer(_application(out.parent))]
        start = {"Entrypoint": [str(python), "-m", "etcdtui"], "Env": ["PYTHONPATH=/app"], "Cmd": []}
        archive.image([IMAGE], layers, "", **start)
        archive.end()


def _python(program: Path) -> dict[str, Path]:
    """Return the files of the running Python, at their current paths and without packages, plus CA
    certificates.
    """
    library = Path(sysconfig.get_path("stdlib"))
    files = [
        file
        for file in library.rglob("*")
        if file.is_file() and file.suffix != ".a" and not _LEFT_OUT & set(file.relative_to(library).parts)
    ]
    needed = images.libraries([program, *(file for file in files if file.suffix == ".so")])
    return {str(file).lstrip("/"): file for file in (program, _AUTHORITIES, *files)} | needed


def _application(room: Path) -> dict[str, Path]:
    """Return the files that ``pip install --target /app .[backup]`` would install from this checkout."""
    build = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", str(room)]
    subprocess.run(build, cwd=CHECKOUT, capture_output=True, check=True)
    with zipfile.ZipFile(next(room.glob("*.whl"))) as wheel:
        wheel.extractall(room / "app")
    result = {
        f"app/{file.relative_to(room / 'app')}": file for file in (room / "app").rglob("*") if file.is_file()
    }
    for package in _needed():
        for file in package.files or ():
            if ".." not in file.parts and "__pycache__" not in file.parts:
                result[f"app/{file}"] = Path(str(package.locate_file(file)))
    return result | images.libraries(path for path in result.values() if ".so" in path.suffixes)


def _needed() -> Iterator[Distribution]:
    """Yield the project's dependencies, including the ``backup`` extra."""
    project = tomllib.loads((CHECKOUT / "pyproject.toml").read_text())["project"]
    left, seen = [*project["dependencies"], *project["optional-dependencies"]["backup"]], set()
    while left:
        wanted = Requirement(left.pop())
        extras = (*wanted.extras, "")
        if wanted.name.lower() not in seen:
            seen.add(wanted.name.lower())
            yield (package := distribution(wanted.name))
            for text in package.requires or ():
                marker = Requirement(text).marker
                if marker is None or any(marker.evaluate({"extra": extra}) for extra in extras):
                    left.append(text)
