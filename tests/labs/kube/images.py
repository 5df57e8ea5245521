"""Builds the lab's container images without Docker, in one archive, and imports them into containerd."""

import functools
import hashlib
import io
import json
import re
import subprocess
import tarfile
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from tests.labs.kube.settings import Settings
from tests.support.releases import BUILT, DEBIAN, FOLDER

PAUSE = "localhost/pause:lab"
AS_IN_THE_WILD = "docker.io/cnych/etcd:v3.4.13"
"""The image name that manifests/self-managed uses. The lab fills it with Debian's etcd."""
BUSYBOX = Path("/bin/busybox")
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
ENV = (f"PATH={PATH}", "GOMAXPROCS=1")
"""Many Go processes share the cores, so further threads would only add overhead."""
DIRS = (
    "bin", "dev", "etc", "home", "lib", "lib64", "proc", "root", "run", "sys", "tmp", "usr", "usr/bin",
    "usr/local", "usr/local/bin", "var", "var/lib", "var/lib/etcd", "var/run", "var/run/etcd",
)  # fmt: skip
ETC = {
    "etc/passwd": "root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/false\n",
    "etc/group": "root:x:0:\nnogroup:x:65534:\n",
    "etc/nsswitch.conf": "hosts: files dns\n",
}


def name(version: str, *, shell: bool = True) -> str:
    """Return the image name for an etcd version, with a busybox shell or distroless."""
    return f"localhost/etcd{'' if shell else '-distroless'}:v{version}"


def make(s: Settings) -> None:
    """Write the image archive unless it already exists."""
    # Debian's etcd is not available on every machine.
    versions = [v for v in (DEBIAN, *BUILT.values()) if (FOLDER / v / "etcd").exists()]
    out = s.cache_dir / f"images-2-{'-'.join(versions)}.tar"
    if out.exists():
        return
    part = out.with_suffix(".part")
    with tarfile.open(part, "w") as tar:
        archive = Archive(tar)
        shell = archive.layer(shell_files())
        archive.image([PAUSE], [archive.layer({"pause": s.bin_dir / "pause"})], "/pause")
        archive.image(["localhost/busybox:latest"], [shell], "/bin/sh")
        for version in versions:
            etcd = archive.layer(etcd_files(FOLDER / version))
            archive.image([name(version, shell=False)], [etcd], "etcd")
            more = [AS_IN_THE_WILD] if version == DEBIAN else []
            archive.image([name(version), *more], [etcd, shell], "etcd")
        archive.end()
    for old in s.cache_dir.glob("images*.tar"):
        old.unlink()
    part.rename(out)


def load(s: Settings) -> None:
    """Import the archive into containerd, unless this exact archive was already imported."""
    (tar,) = s.cache_dir.glob("images-*.tar")
    given, stamp = s.state_dir / "imported", f"{tar.name} {tar.stat().st_mtime_ns}"
    if given.exists() and given.read_text() == stamp:
        return
    containerd(s, "import", str(tar))
    given.write_text(stamp)


def containerd(s: Settings, *words: str) -> None:
    """Run `ctr images` to import or remove images."""
    ctr = ["ctr", "-a", str(s.containerd_socket), "-n", "k8s.io", "images"]
    subprocess.run([*ctr, *words], check=True, stdout=subprocess.DEVNULL)


def etcd_files(folder: Path) -> dict[str, Path]:
    """Return the etcd binaries and the shared libraries that Debian's build needs."""
    programs = sorted(folder.glob("etcd*"))
    return {f"usr/local/bin/{p.name}": p for p in programs} | libraries(programs)


def libraries(programs: Iterable[Path]) -> dict[str, Path]:
    """Return the shared libraries that these binaries need, at their paths on this machine."""
    text = subprocess.run(["ldd", *programs], capture_output=True, text=True, check=False).stdout
    return {path.lstrip("/"): Path(path) for path in dict.fromkeys(re.findall(r"(/\S+) \(0x", text))}


def shell_files() -> dict[str, Path]:
    """Return busybox and a symlink for each of its applets."""
    names = subprocess.run([BUSYBOX, "--list"], capture_output=True, text=True, check=True).stdout.split()
    links = {f"bin/{binary}": Path("busybox") for binary in names if binary != "busybox"}
    return {"bin/busybox": BUSYBOX, **links}


class Archive:
    """An archive in ``docker save`` format: layers, one config per image, and a manifest."""

    def __init__(self, tar: tarfile.TarFile) -> None:
        self.tar = tar
        self.images: list[dict[str, Any]] = []

    def layer(self, files: dict[str, Path]) -> str:
        """Add a layer with these files and return its digest. A relative source path becomes a symlink."""
        buffer = io.BytesIO()
        with tarfile.open(fileobj=buffer, mode="w") as layer:
            add = functools.partial(_add, layer)
            parents = {str(p) for path in files for p in Path(path).parents[:-1]}
            for folder in sorted({*DIRS, *parents}):
                add(folder, tarfile.DIRTYPE, 0o1777 if folder == "tmp" else 0o755)
            for path, text in ETC.items():
                add(path, tarfile.REGTYPE, 0o644, text.encode())
            for path, source in files.items():
                if source.is_absolute():
                    add(path, tarfile.REGTYPE, 0o755, source.read_bytes())
                else:
                    add(path, tarfile.SYMTYPE, 0o777, to=str(source))
        digest = hashlib.sha256(buffer.getbuffer()).hexdigest()
        _add(self.tar, f"{digest}/layer.tar", tarfile.REGTYPE, 0o644, buffer.getvalue())
        return digest

    def image(self, tags: list[str], layers: list[str], command: str, **more: Any) -> None:
        """Add an image made of existing layers. `more` adds config fields such as ``Entrypoint``."""
        config = {
            "architecture": "amd64",
            "os": "linux",
            "created": "2024-01-01T00:00:00Z",
            "config": {"Env": ENV, "Cmd": [command], "WorkingDir": "/", **more},
            "rootfs": {"type": "layers", "diff_ids": [f"sha256:{layer}" for layer in layers]},
        }
        data = json.dumps(config).encode()
        file = f"{hashlib.sha256(data).hexdigest()}.json"
        _add(self.tar, file, tarfile.REGTYPE, 0o644, data)
        self.images.append(
            {"Config": file, "RepoTags": tags, "Layers": [f"{layer}/layer.tar" for layer in layers]}
        )

    def end(self) -> None:
        """Write the manifest that lists all images."""
        _add(self.tar, "manifest.json", tarfile.REGTYPE, 0o644, json.dumps(self.images).encode())


def _add(tar: tarfile.TarFile, path: str, kind: bytes, mode: int, data: bytes = b"", to: str = "") -> None:
    info = tarfile.TarInfo(path)
    info.type, info.mode, info.size, info.linkname = kind, mode, len(data), to
    tar.addfile(info, io.BytesIO(data))
