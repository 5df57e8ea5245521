"""etcdtui works as a kubectl plugin."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.cli.command import Cli
from tests.support.kube import Place, _kubectl

pytestmark = [pytest.mark.kube, pytest.mark.timeout(300)]


def test_kubectl_plugin_uses_the_current_context(place: Place, tmp_path: Path) -> None:
    place.config_files(1)
    place.wait_ready(1)
    programs = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    environ = Cli(tmp_path, {**place.kube.environ(), "PATH": programs}).environ()

    def run(*words: str) -> str:
        argv = [_kubectl(place.kube.lab), "etcdtui", *words]
        done = subprocess.run(argv, env=environ, capture_output=True, text=True, timeout=90, check=False)
        assert done.returncode == 0, done.stderr
        return done.stdout

    assert "1 of 1 voters healthy" in run("-n", place.name, "status")
    assert run("-n", place.name, "put", "a", "1") == "OK\n"
    assert run("--namespace", place.name, "get", "a") == "a\n1\n"
