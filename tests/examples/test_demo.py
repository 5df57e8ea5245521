"""The examples of `demo`. tests/cli/commands/test_drills.py repairs the drills."""

import contextlib
import tempfile
from pathlib import Path

import pytest

from etcdtui.exit_codes import FAILED
from tests.examples.conftest import LocalCluster
from tests.examples.shell import HEALTHY
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]


@contextlib.contextmanager
def stopped_afterwards(directory):
    cluster = LocalCluster(directory)
    try:
        yield cluster
    finally:
        cluster.stop()


def test_sample_data(shell):
    with stopped_afterwards(shell.cli.demo) as demo, shell.started("etcdtui demo --sample-data") as terminal:
        terminal.wait_for(HEALTHY, 90)
        wait_until(lambda: demo.keys("/demo/"), "the samples are written")

        terminal.press("q")
        terminal.wait_for("y: stop")
        terminal.press("y")
        shell.finish(terminal)
        assert demo.is_down(demo.urls()[0])


@pytest.mark.long
def test_demos_that_keep_running(shell):
    with stopped_afterwards(shell.cli.demo) as demo:
        shell.console("etcdtui demo", on_quit="k")
        demo.assert_serves(kept="")
        assert "3 of 3 voters healthy" in shell.run("etcdtui status demo")
        shell.run("etcdtui demo --stop")
        assert all(map(demo.is_down, demo.urls()))

    with stopped_afterwards(shell.home / "lab") as lab:
        shell.console("etcdtui demo --nodes 5 --dir lab", "5 of 5 voters healthy", on_quit="k")
        lab.assert_serves(5, kept="")
        assert lab.ids()["n5"] in shell.table("etcdtui status --local --dir lab")


@pytest.mark.long
def test_drills(shell):
    with tempfile.TemporaryDirectory() as folder:
        shell.cli.env["TMPDIR"] = folder
        for line, shows in (
            ("etcdtui demo --drill deleted-prefix", HEALTHY),
            ("etcdtui demo --drill full-database", "NOSPACE"),
            ("etcdtui demo --drill lost-quorum", "1 of 3"),
            ("etcdtui demo --drill restore", HEALTHY),
        ):
            assert "not repaired. Its cluster was deleted" in shell.console(line, shows, FAILED)

        with shell.started("etcdtui demo --drill lost-disk") as terminal:
            terminal.wait_for("2 of 3", 120)
            terminal.process.children()[0].kill()

        (root,) = Path(folder).glob("etcdtui-drill-*")
        with stopped_afterwards(root / "drill") as drill:
            assert drill.keys("/demo/")
            shell.replacements["DIRECTORY"] = root
            shell.run("etcdtui demo --stop --dir DIRECTORY/drill")
            assert all(map(drill.is_down, drill.urls()))
