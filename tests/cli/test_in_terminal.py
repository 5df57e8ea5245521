"""Prompts and output that only a terminal gets."""

import json

import pytest

from etcdtui.exit_codes import FAILED, INVALID, REFUSED
from tests.examples.conftest import local, prod, shell, single

__all__ = ["local", "prod", "shell", "single"]
pytestmark = pytest.mark.timeout(300)


def test_snapshot_is_saved_with_a_progress_bar(shell, single):
    assert "SHA-256 verified" in shell.run("etcdtui snapshot save prod --yes --file b.db")
    assert (
        shell.cli.json("snapshot", "verify", f"{shell.home}/b.db", "-o", "json")["revision"]
        == single.revision()
    )


@pytest.mark.slow
def test_only_a_plan_that_can_run_asks(shell, single):
    refused = shell.run("etcdtui stop n1 prod", REFUSED)
    assert "--waive quorum-after-loss" in refused and "[y/N]" not in refused and "answer d" not in refused
    assert "[y/N]" not in shell.run("etcdtui stop n1 prod --override staging", REFUSED)
    shell.run("etcdtui stop n1 prod -o json > result", REFUSED)
    result = json.loads((shell.home / "result").read_text())
    assert (result["outcome"], result["waivable"]) == ("refused", ["quorum-after-loss"])
    assert shell.cli("stop", "n1", "prod").returncode == INVALID
    single.assert_serves(1)

    waived = shell.run("etcdtui stop n1 prod --waive quorum-after-loss")
    assert "ACCEPTED RISK: stopping n1" in waived and "[y/N] y" in waived
    assert single.is_down(single.urls()[0])


@pytest.mark.slow
def test_member_that_is_down_is_explained_on_one_screen(shell, prod):
    assert shell.cli("stop", "n2", "prod", "--yes").returncode == 0
    assert "connection refused" in shell.table("etcdtui status prod", FAILED)

    page = shell.table("etcdtui health prod", FAILED)
    assert page.endswith("Next step:\n  etcdtui start n2 prod") and len(page.splitlines()) <= 22
    assert "ok: alarms" in shell.table("etcdtui health prod --verbose", FAILED)


@pytest.mark.slow
def test_pipes_and_chosen_formats_keep_the_frame(shell, single):
    framed = shell.cli("members", "prod").stdout.strip()
    assert framed.startswith("+--")
    assert (
        shell.run("etcdtui members prod -o table") == shell.run("etcdtui members prod --wide | cat") == framed
    )
    assert "IS LEARNER  NODE" in shell.run("etcdtui members prod --wide")
