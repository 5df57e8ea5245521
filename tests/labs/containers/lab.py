"""Boots the hosts h1, h2 and h3, and runs commands on them and on the operator's machine."""

import contextlib
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from tests.labs.containers.engine import ENGINE
from tests.support.releases import BUILT, FOLDER
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

IMAGE = "localhost/etcd:v3.5"
"""It has nothing but etcd's binaries, and the hosts have none of them."""
CGROUPS = Path("/sys/fs/cgroup")
RELEASE = FOLDER / BUILT["3.5"]
OPERATOR = 0


def why_not() -> str:
    """Return the reason why the lab cannot run here, or an empty string."""
    if os.getuid() != 0 or not os.access(CGROUPS / "devices", os.W_OK):
        return "it needs root and cgroup v1"
    return "" if ENGINE.exists() and RELEASE.exists() else "run make test-containers"


class Lab:
    def __init__(self, top: Path, first_process: int, hosts: list[str]) -> None:
        self.top, self._first_process, self._hosts = top, first_process, hosts

    def argv(self, host: int, *words: str) -> list[str]:
        enter = ["nsenter", "-t", str(self._first_process), "-m", "-n", "-p", "-i"]
        if host != OPERATOR:
            enter += ["nsenter", "-t", self._hosts[host - 1], "-m", "-n", "-p", "-i", "-u", "-C"]
        variables = f"HOME={self.top}/home", "PATH=/usr/sbin:/usr/bin", "LANG=C.UTF-8", "USER=root"
        coverage = [f"{name}={value}" for name, value in os.environ.items() if name.startswith("COVERAGE_")]
        return [*enter, "env", "-i", "-C", f"{self.top}/home", *variables, *coverage, *words]

    def call(self, host: int, *words: str, stdin: str = "") -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            self.argv(host, *words), input=stdin, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
            timeout=scaled_timeout(300), check=False,
        )  # fmt: skip

    def sh(self, host: int, line: str, stdin: str = "") -> str:
        done = self.call(host, "sh", "-ec", line, stdin=stdin)
        assert done.returncode == 0, f"{line}: {done.stdout}"
        return done.stdout.strip()

    def etcdtui(self, host: int, *words: str, code: int | None = 0) -> str:
        """Run a command that must exit with this code, and return its output."""
        done = self.call(host, sys.executable, "-m", "etcdtui", *words)
        print("$ etcdtui", *words, f"\n{done.stdout}", flush=True)
        assert code in (None, done.returncode) and "Traceback" not in done.stdout, done.stdout
        return done.stdout

    def load_image(self, host: int, tool: str) -> None:
        wait_until(lambda: self.call(host, tool, "info").returncode == 0, f"{tool} answers", 90, 0.3)
        self.sh(host, f"tar -C {self.top}/image -c . | {tool} import - {IMAGE}")


@contextlib.contextmanager
def booted(hosts: int) -> Iterator[Lab]:
    # pytest's own directories are too long for a socket's path.
    with tempfile.TemporaryDirectory(prefix="containers-", dir="/tmp") as name:
        top, script = Path(name), Path(__file__).with_name("lab.sh")
        isolated = ["unshare", "--net", "--mount", "--pid", "--ipc", "--kill-child", "--mount-proc"]
        argv = [*isolated, "bash", str(script), str(ENGINE), str(RELEASE), str(hosts)]
        try:
            with subprocess.Popen(
                argv, cwd=top, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
            ) as run:
                ready, *pids = run.stdout.readline().split() or [""]
                assert ready == "ready", "the lab did not boot"
                yield Lab(top, int(Path(f"/proc/{run.pid}/task/{run.pid}/children").read_text()), pids)
        finally:
            for group in CGROUPS.glob(f"*/{top.name}"):
                delete = ["find", str(group), "-depth", "-type", "d", "-delete"]
                with contextlib.suppress(TimeoutError):
                    wait_until(lambda: not group.exists() or subprocess.call(delete) == 0, pause=0.2)  # noqa: B023
