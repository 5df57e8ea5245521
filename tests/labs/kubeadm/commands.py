"""Runs etcdtui against the kubeadm lab as a sudo user, through the jump host."""

import subprocess
import sys
import time
from pathlib import Path

import pytest

from tests.cli.command import Cli
from tests.labs.kubeadm.cluster import Kubeadm


def sizes(*counts: int, in_ci: bool = False) -> pytest.MarkDecorator:
    """Run a test on clusters of these sizes. All are long tests, except for one node with `in_ci`."""
    names = {1: "1node", 3: "3nodes"}
    marks = {1: () if in_ci else pytest.mark.long, 3: pytest.mark.long}
    return pytest.mark.parametrize("size", [pytest.param(n, id=names[n], marks=marks[n]) for n in counts])


class Operator(Cli):
    """The etcdtui command with the profile `prod`, which names the hosts and nothing else."""

    @classmethod
    def of(cls, cluster: Kubeadm, folder: Path) -> Operator:
        cli = cls(folder, timeout=900)
        cli.env = {k: v for k, v in cluster.lab.home(folder / "home").items() if not k.startswith("XDG_")}
        hosts = ", ".join(node.name for node in cluster.nodes)
        cli.config(f"profiles: {{prod: {{kind: ssh, hosts: [{hosts}]}}}}\n")
        return cli

    def done(self, *args: str, code: int = 0) -> str:
        """Run a command that must exit with this code, and return its output. The log gets timestamps."""
        began, lines = time.monotonic(), []
        print("$ etcdtui", *args, flush=True)
        with subprocess.Popen(
            [sys.executable, "-m", "etcdtui", *args], env=self.environ(), text=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        ) as process:  # fmt: skip
            try:
                for line in process.stdout:
                    lines.append(line)
                    print(f"{time.monotonic() - began:6.1f} {line}", end="", flush=True)
                process.wait()
            finally:
                process.kill()
        output = "".join(lines)
        assert process.returncode == code and "Traceback" not in output, "".join(lines[-5:])
        return output
