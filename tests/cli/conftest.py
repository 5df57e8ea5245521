"""Fixtures that run the etcdtui command, with or without a demo cluster of real etcd processes."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.providers.local.demo import open_demo
from tests.cli.command import Cli
from tests.providers.local.support import QUICK
from tests.support.tools import etcd


@pytest.fixture
def cli(tmp_path: Path) -> Cli:
    return Cli(tmp_path, apart=False)


@pytest.fixture
def demo(cli: Cli) -> Iterator[Cli]:
    """The CLI with three healthy members already running in the ``etcdtui demo`` directory."""
    provider = open_demo(cli.demo, options=QUICK, binary=etcd(), settle=0)
    try:
        wait_healthy(cli)
        yield cli
    finally:
        provider.shutdown(everything=True)


def wait_healthy(cli: Cli) -> None:
    """Wait until ``etcdtui status`` reports the demo as healthy."""
    for _ in range(30):
        done = cli("status", "demo")
        if done.returncode == 0:
            return
    raise TimeoutError(done.stderr)
