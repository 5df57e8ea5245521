"""Builds Kubernetes, the pause program and the images into the cache."""

import fcntl
import os
import shutil
import subprocess
import time

from tests.labs.kube import GO, K8S_VERSION, images, packages
from tests.labs.kube.settings import Settings
from tests.support import releases

PROGRAMS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kubectl")
"""The names by which the one program that is built knows what it is to be."""


def build(s: Settings) -> None:
    """Make what is missing in the cache; a second build waits for the first and then finds it all."""
    s.cache_dir.mkdir(parents=True, exist_ok=True)
    with (s.cache_dir / "build.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        packages.install()
        if not (s.bin_dir / PROGRAMS[-1]).exists():
            _compile(s)
        # Nothing to do where `make tools` has run meanwhile.
        releases.main()
        images.make(s)
    step(f"built in {s.cache_dir}")


def _compile(s: Settings) -> None:
    needed = f"Kubernetes {K8S_VERSION} needs Go 1.26, or 1.21 and newer, which fetches it: https://go.dev/dl"
    if shutil.which("go") is None:
        raise SystemExit(f"there is no go on PATH; {needed}")
    step(f"compiling Kubernetes {K8S_VERSION}, once: some six minutes on two cores")
    version, (major, minor, _) = "k8s.io/component-base/version", K8S_VERSION.split(".")
    values = {"gitVersion": f"v{K8S_VERSION}", "gitMajor": major, "gitMinor": minor}
    flags = " ".join(("-s -w", *(f"-X {version}.{name}={value}" for name, value in values.items())))
    s.bin_dir.mkdir(exist_ok=True)
    done = subprocess.run(
        ["nice", "-n", "5", *releases.GO_BUILD, "-ldflags", flags, "-o", f"{s.bin_dir}/", "./..."],
        check=False,
        cwd=GO,
        env={**os.environ, **releases.GO_VARIABLES},
    )
    if done.returncode:
        raise SystemExit(f"go build failed, see above; {needed}")
    for name in PROGRAMS:
        (s.bin_dir / name).unlink(missing_ok=True)
        (s.bin_dir / name).symlink_to("kubernetes")


_START = time.monotonic()


def step(text: str) -> None:
    print(f"[{time.monotonic() - _START:5.1f} s] {text}", flush=True)
