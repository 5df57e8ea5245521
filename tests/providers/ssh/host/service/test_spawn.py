"""The script that starts an unmanaged etcd process on a host. It is run locally here."""

import subprocess
from pathlib import Path

import psutil

from etcdtui.providers.ssh.host.service.process import _SPAWN
from tests.support.timeouts import scaled_timeout


def test_starting_a_running_process_again_keeps_its_pid(tmp_path: Path) -> None:
    file = tmp_path / "pid"

    def start() -> int:
        argv = ["sh", "-c", _SPAWN, "sh", str(tmp_path / "log"), str(file), str(tmp_path), "A=1 2", "--",
                "/bin/sleep", "60"]  # fmt: skip
        done = subprocess.run(argv, capture_output=True, text=True, timeout=scaled_timeout(10), check=True)
        assert done.stderr == ""
        assert done.stdout == file.read_text()
        return int(done.stdout)

    def ready(pid: int) -> psutil.Process:
        process = psutil.Process(pid)
        while process.cmdline()[:1] != ["/bin/sleep"]:
            assert process.is_running()
        assert (process.cwd(), process.environ()["A"]) == (str(tmp_path), "1 2")
        return process

    first = start()
    process = ready(first)
    try:
        assert start() == first
    finally:
        process.kill()
    psutil.wait_procs([process], timeout=10)
    second = start()
    try:
        assert second != first
    finally:
        ready(second).kill()
