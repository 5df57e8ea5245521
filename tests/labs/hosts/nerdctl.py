"""Builds nerdctl, the containerd client, once from the Go module proxy, because Debian does not ship it."""

import fcntl
import os
import shutil
import subprocess
from pathlib import Path

from tests.labs.hosts.base import CACHE
from tests.labs.hosts.kubelet import copy_images
from tests.labs.hosts.machines import Machine
from tests.labs.kube.images import name
from tests.support.releases import GO_BUILD, GO_VARIABLES
from tests.support.tools import missing, release

IMAGE = "localhost/etcd:v3.6"
_GO = Path(__file__).parent / "go"


def put(machine: Machine) -> None:
    """Install nerdctl and an etcd image on a machine."""
    program = CACHE / "nerdctl-2.4.2"
    with (CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not program.exists():
            _build(program)
    shutil.copy(program, machine.root / "usr/bin/nerdctl")
    copy_images(machine, {IMAGE: name(release(), shell=False)})


def _build(program: Path) -> None:
    if shutil.which("go") is None:
        missing("nerdctl", "needs Go 1.27, or 1.21 and newer, which fetches it (https://go.dev/dl)")
    part = program.with_suffix(".part")
    package = "github.com/containerd/nerdctl/v2/cmd/nerdctl"
    argv = [*GO_BUILD, "-ldflags", "-s -w", "-o", str(part), package]
    subprocess.run(argv, cwd=_GO, env={**os.environ, **GO_VARIABLES}, check=True)
    part.rename(program)
