"""Builds Kubernetes, the pause binary and the images into the cache."""

import fcntl
import os
import shutil
import subprocess
import time

from tests.labs.kube import COMPILED, GO, K8S_VERSION, images, packages
from tests.labs.kube.helm.build import install_helm
from tests.labs.kube.settings import Settings
from tests.support import releases

PROGRAMS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kubectl")
"""The binaries that the lab starts. The Go build links them into one multi-call binary."""


def build(s: Settings) -> None:
    """Build everything that is missing from the cache. A concurrent build waits for the first one."""
    s.cache_dir.mkdir(parents=True, exist_ok=True)
    with (s.cache_dir / "build.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        packages.install()
        if not (s.bin_dir / PROGRAMS[-1]).exists():
            get = _compile if K8S_VERSION == COMPILED else _fetch
            get(s)
        # This does nothing if `make tools` has already run.
        releases.main()
        images.make(s)
        install_helm(s)
    step(f"built in {s.cache_dir}")


def _compile(s: Settings) -> None:
    step(f"compiling Kubernetes {K8S_VERSION}, once: some six minutes on two cores")
    version, (major, minor, _) = "k8s.io/component-base/version", K8S_VERSION.split(".")
    values = {"gitVersion": f"v{K8S_VERSION}", "gitMajor": major, "gitMinor": minor}
    _go_build(s, "./...", *(f"-X {version}.{name}={value}" for name, value in values.items()))
    _link(s, dict.fromkeys(PROGRAMS, "kubernetes"))


def _fetch(s: Settings) -> None:
    way_out = f"without KUBE_LAB_RELEASE, Go compiles {COMPILED}"
    if shutil.which("micromamba") is None:
        raise SystemExit(f"Kubernetes {K8S_VERSION} needs micromamba on PATH; {way_out}")
    step(f"fetching Kubernetes {K8S_VERSION} from conda-forge, once")
    tree = s.cache_dir / "conda"
    shutil.rmtree(tree, ignore_errors=True)
    create = ["micromamba", "create", "--yes", "--prefix", str(tree)]
    wanted = [f"kubernetes-{part}=={K8S_VERSION}" for part in ("server", "node", "client")]
    argv = [*create, "--override-channels", "--channel", "conda-forge", *wanted]
    if subprocess.run(argv, check=False, stdout=subprocess.DEVNULL).returncode:
        raise SystemExit(f"conda-forge gave no Kubernetes {K8S_VERSION}, see above; {way_out}")
    _go_build(s, "./pause")
    _link(s, {name: f"../conda/bin/{name}" for name in PROGRAMS})


def _go_build(s: Settings, package: str, *linker_flags: str) -> None:
    needed = "the lab needs Go 1.27, or 1.21 and newer, which fetches it: https://go.dev/dl"
    if shutil.which("go") is None:
        raise SystemExit(f"there is no go on PATH; {needed}")
    flags = " ".join(("-s -w", *linker_flags))
    s.bin_dir.mkdir(exist_ok=True)
    done = subprocess.run(
        ["nice", "-n", "5", *releases.GO_BUILD, "-ldflags", flags, "-o", f"{s.bin_dir}/", package],
        check=False,
        cwd=GO,
        env={**os.environ, **releases.GO_VARIABLES},
    )
    if done.returncode:
        raise SystemExit(f"go build failed, see above; {needed}")


def _link(s: Settings, targets: dict[str, str]) -> None:
    for name, target in targets.items():
        (s.bin_dir / name).unlink(missing_ok=True)
        (s.bin_dir / name).symlink_to(target)


_START = time.monotonic()


def step(text: str) -> None:
    print(f"[{time.monotonic() - _START:5.1f} s] {text}", flush=True)
