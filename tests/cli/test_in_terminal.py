"""Prompts and output that only a terminal gets."""

import json
import re

import pytest

from etcdtui.exit_codes import FAILED, INVALID, REFUSED
from tests.examples.conftest import local, prod, shell, single
from tests.examples.shell import OUTAGE_PROMPT
from tests.support.sshd import profile_of, sshds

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
@pytest.mark.parametrize("command", ["restart n1", "settings set snapshot-count=5000", "restore b.db"])
def test_intended_outage_is_confirmed_with_the_name(shell, single, command):
    shell.run("etcdtui snapshot save prod --yes --file b.db")
    line = f"etcdtui {command} prod"
    assert "--waive quorum-after-loss" in shell.run(f"{line} --yes", REFUSED)
    assert "REFUSED" in shell.run(f"{line} --dry-run </dev/null", REFUSED)
    assert "REFUSED" not in shell.run(f"{line} --dry-run", REFUSED)
    assert "REFUSED" not in shell.run(f"{line} --dry-run --waive quorum-after-loss </dev/null")

    shell.answers[OUTAGE_PROMPT] = "y"
    assert "cancelled: that is not the cluster's name" in shell.run(line, INVALID)

    shell.answers[OUTAGE_PROMPT] = "prod"
    output = shell.run(line)
    assert "Data loss:" in output and "Writes:" in output and not re.search("(?i)refused|waived", output)
    assert ("the snapshot was saved" in output) == command.startswith("restore")
    assert '"quorum-after-loss"' in shell.cli("audit", "--last", "100", "-o", "json").stdout
    single.assert_serves(1)


@pytest.mark.slow
def test_member_that_is_down_is_explained_on_one_screen(shell, prod):
    assert shell.cli("stop", "n2", "prod", "--yes").returncode == 0
    assert "connection refused" in shell.table("etcdtui status prod", FAILED)

    page = shell.table("etcdtui health prod", FAILED)
    assert page.endswith("Next step:\n  etcdtui start n2 prod") and len(page.splitlines()) <= 22
    assert "ok: alarms" in shell.table("etcdtui health prod --verbose", FAILED)

    # This plan starts by moving the leader, so its refusal must come before that.
    assert "n2 is down" in shell.run(f"etcdtui defrag-member {prod.leader()} prod --dry-run", REFUSED)


@pytest.mark.slow
def test_pipes_and_chosen_formats_keep_the_frame(shell, single):
    framed = shell.cli("members", "prod").stdout.strip()
    assert framed.startswith("+--")
    assert (
        shell.run("etcdtui members prod -o table") == shell.run("etcdtui members prod --wide | cat") == framed
    )
    assert "IS LEARNER  NODE" in shell.run("etcdtui members prod --wide")


@pytest.mark.slow
def test_passwords_are_asked_for_and_not_shown(shell, single):
    single.etcdctl("user", "add", "root:first")
    single.etcdctl("auth", "enable")
    shell.configure(
        "prod", prod={"kind": "endpoints", "endpoints": [*single.urls()], "user": "root", "password": "first"}
    )
    shell.answers["(?i)password.*:"] = "second"

    assert "second" not in shell.run("etcdtui user add alice prod")
    single.etcdctl("--user=root:first", "user", "grant-role", "alice", "root")
    assert "yes" in single.etcdctl("--user=alice:second", "get", "/kept")

    output = shell.run("etcdtui space / --user alice")
    assert "Password of etcd user alice" in output and "in 1 key" in output and "second" not in output
    assert "Password" not in shell.run("etcdtui space / --user root")


@pytest.mark.slow
def test_unknown_host_key_is_stored_only_after_a_yes(shell, single, tmp_path):
    with sshds(tmp_path) as (server,):
        login = profile_of(server, tmp_path)
        login.known_hosts.write_text("")
        (tmp_path / "pid").write_text(str(single.pids()["n1"]))
        profile = {key: str(getattr(login, key)) for key in ("identity_file", "known_hosts", "ssh_config")}
        profile |= {"kind": "ssh", "hosts": [server.spot], "pid_file": str(tmp_path / "pid")}
        shell.configure(prod={**profile, "sudo": False, "discover": False})

        shell.answers[r"\[yes/no\]"] = "no"
        assert "SHA256:" in shell.run("etcdtui members prod", FAILED)
        assert not login.known_hosts.read_text()

        shell.answers[r"\[yes/no\]"] = "yes"
        assert single.ids()["n1"] in shell.run("etcdtui members prod")
        assert server.known_hosts_line.split()[2] in login.known_hosts.read_text()


@pytest.mark.slow
def test_console_of_one_profile_lists_the_others(shell, single):
    shell.configure(prod=single.profile, second=single.profile)
    with shell.started("etcdtui launch prod") as terminal:
        terminal.wait_for("1 of 1 voter", 60)
        terminal.press(":", "clusters", "Enter")
        terminal.wait_for("second .* 1/1", 60)


@pytest.mark.slow
def test_cleanup_that_works_warns_only_that_it_is_final(shell, single):
    assert shell.cli("settings", "set", "max-wals=6", "prod", "--yes", "--override=prod").returncode == 0
    assert list(single.directory.rglob("*.before-*"))

    lines = shell.run("etcdtui cleanup prod --remove backup --yes").lower().splitlines()
    assert [line for line in lines if "warning" in line] == [
        "warning: undo: not possible: the leftovers are deleted"
    ]
    assert not list(single.directory.rglob("*.before-*"))
