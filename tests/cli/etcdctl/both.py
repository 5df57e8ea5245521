"""Runs a command with etcdctl and with etcdtui."""

import contextlib
import io
import os
import shlex
import subprocess
import sys
from unittest.mock import patch

from etcdtui.cli.entrypoint import main
from tests.cli.command import Cli, environment
from tests.support.releases import USUAL
from tests.support.tools import etcd as etcd_binary

Answer = tuple[str, int]


class Both:
    """Runs etcdctl and etcdtui against the same cluster."""

    def __init__(self, urls: list[str], cli: Cli) -> None:
        self.urls, self._cli = urls, cli
        self.errors = ""

    def etcdctl(self, line: str, stdin: str = "", **variables: str) -> Answer:
        env = {"ETCDCTL_ENDPOINTS": ",".join(self.urls), "PATH": os.environ["PATH"], **variables}
        argv = [str(etcd_binary(USUAL, "etcdctl")), *shlex.split(line)]
        done = subprocess.run(
            argv, input=stdin.encode(), capture_output=True, env=env, timeout=30, check=False
        )
        self.errors = done.stderr.decode()
        output = done.stdout.decode(errors="surrogateescape")
        # Ignore the usage text that etcdctl prints for an invalid flag.
        return "" if output.startswith("NAME:") else output, done.returncode

    def etcdtui(self, line: str, stdin: str = "", **env: str) -> Answer:
        """Run etcdtui in this process, because starting a subprocess would dominate the test time."""
        out, err = io.TextIOWrapper(io.BytesIO()), io.StringIO()
        given = io.TextIOWrapper(io.BytesIO(stdin.encode()))
        environ = self._cli.environ(**{"ETCDCTL_ENDPOINTS": ",".join(self.urls), **env})
        with (
            environment(environ),
            patch.object(sys, "stdin", given),
            contextlib.redirect_stdout(out),
            contextlib.redirect_stderr(err),
        ):
            code = main(shlex.split(line))
        out.seek(0)
        self.errors = err.getvalue()
        return out.buffer.read().decode(errors="surrogateescape"), code
