"""Installs the Debian packages that the lab needs."""

import os
import subprocess
from pathlib import Path

NEEDED = (
    "containerd", "runc", "containernetworking-plugins", "iproute2", "openssl", "util-linux", "nftables",
    "busybox-static",
)  # fmt: skip
POLICY = Path("/usr/sbin/policy-rc.d")


def missing() -> list[str]:
    """Return the required packages that are not installed."""

    def installed(name: str) -> bool:
        r = subprocess.run(
            ["dpkg-query", "-W", "-f", "${db:Status-Status}", name], capture_output=True, text=True
        )
        return r.stdout == "installed"

    return [name for name in NEEDED if not installed(name)]


def install() -> None:
    """Install the missing packages without starting containerd's system daemon."""
    names = missing()
    if not names:
        return
    print("installing", *names, flush=True)
    guard = not POLICY.exists()
    if guard:
        POLICY.write_text("#!/bin/sh\nexit 101\n")
        POLICY.chmod(0o755)
    env = dict(os.environ, DEBIAN_FRONTEND="noninteractive")
    try:
        subprocess.run(["apt-get", "-q", "update"], check=True, env=env, stdout=subprocess.DEVNULL)
        subprocess.run(
            ["apt-get", "-q", "-y", "--no-install-recommends", "install", *names], check=True, env=env
        )
    finally:
        if guard:
            POLICY.unlink(missing_ok=True)
