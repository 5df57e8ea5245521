"""Tests the helper that runs commands in the test process."""

import os
import subprocess

from tests.cli.command import environment
from tests.support.object_storage import NOWHERE


def test_native_libraries_keep_the_variables_that_keep_them_off_the_network() -> None:
    """obstore reads the C library's environment, which a child process without `env` inherits."""
    with environment({"ONLY": "this"}):
        assert dict(os.environ) == {"ONLY": "this"}

    native = subprocess.run(["env"], capture_output=True, text=True, check=True).stdout.splitlines()
    assert {f"{name}={value}" for name, value in NOWHERE.items()} <= set(native)
