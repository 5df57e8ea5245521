"""Installs Helm from conda-forge, and builds the chart's images."""

import fcntl
import hashlib
import shutil
import subprocess
import tarfile
import tempfile
from pathlib import Path

from tests.labs.kube import images
from tests.support.releases import BUILT, FOLDER

SOURCES = Path(__file__).with_name("image")
SCRIPTS = "opt/bitnami/scripts"
VARIANTS = ("staying", "leaving", "probing")
"""The folders in `SOURCES`. The first line of each libetcd.sh describes the variant."""


def helm_binary(lab):
    return lab.cache_dir / "helm" / "bin" / "helm"


def install_helm(lab):
    """Install Helm 4 into the lab's cache. Without micromamba, the Helm tests are skipped."""
    if not helm_binary(lab).exists() and shutil.which("micromamba"):
        create = ["micromamba", "create", "--yes", "--prefix", helm_binary(lab).parents[1]]
        source = ["--override-channels", "--channel", "conda-forge", "kubernetes-helm=4"]
        subprocess.run([*create, *source], check=True, stdout=subprocess.DEVNULL)


def load_images(lab):
    """Import ``localhost/VARIANT/etcd:VERSION-r1`` for etcd 3.5 and 3.6, unless they are up to date."""
    versions = (BUILT["3.5"], BUILT["3.6"])
    texts = [file.read_text() for file in sorted(SOURCES.rglob("*.sh"))]
    digest = hashlib.sha256(repr((versions, texts, images.ENV)).encode()).hexdigest()
    with (lab.state_dir / "imported-for-helm").open("a+") as stamp, tempfile.NamedTemporaryFile() as file:
        fcntl.flock(stamp, fcntl.LOCK_EX)
        stamp.seek(0)
        if stamp.read() == digest:
            return
        with tarfile.open(file.name, "w") as tar:
            _add_images(images.Archive(tar), versions)
        images.containerd(lab, "import", file.name)
        stamp.truncate(0)
        stamp.write(digest)


def _add_images(archive, versions):
    shell = archive.layer(images.shell_files())
    binaries = {version: archive.layer(images.etcd_files(FOLDER / version)) for version in versions}
    for variant in VARIANTS:
        folders = (SOURCES / "all", SOURCES / variant)
        files = {f"{SCRIPTS}/{file.relative_to(top)}": file for top in folders for file in top.rglob("*.sh")}
        scripts = archive.layer(files)
        for version, etcd in binaries.items():
            archive.image(
                [f"localhost/{variant}/etcd:{version}-r1"],
                [etcd, shell, scripts],
                f"/{SCRIPTS}/etcd/run.sh",
                Entrypoint=[f"/{SCRIPTS}/etcd/entrypoint.sh"],
                User="1001",
            )
    archive.end()
