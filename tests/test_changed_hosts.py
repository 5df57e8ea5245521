"""Changes a host between a review and its step, on real sshd and etcd. The hosts lab has a changed unit."""

import shutil
import subprocess

import pytest

from etcdtui.cli.session import running
from etcdtui.config.load import load
from etcdtui.config.profiles import UiSettings
from etcdtui.providers.factory import open_provider
from tests.released.hosts import ADDRESSES, NAMESPACES, isolated
from tests.support.consoles import READ_TIMEOUT
from tests.support.waiting import wait_until


def change_hosts(hosts):
    """Return for each case whether n1 ran at each noticed change, the result, and whether it runs now."""
    hosts.start()
    profile = load(hosts.root / "addresses.yaml").profiles["prod"]
    config, data, aside = (hosts.root / name for name in ("n1.yaml", "n1", "aside"))
    settings = config.read_text()
    seen = {}

    with running(
        open_provider(profile), profile, UiSettings(timeout=READ_TIMEOUT), read_only=False
    ) as session:
        wait_until(lambda: len(session.settled(fresh=True).answers) == 3, "all members respond")

        def perform(case, action, change=lambda: None):
            plan = session.prepare(action, session.settled(fresh=True).row_of_node(ADDRESSES[0]))
            change()
            ran = []

            def watch(report):
                if report.is_notice:
                    ran.append(hosts.is_running(1))

            result = session.execute(plan, progress=watch)
            seen[case] = [ran, str(result.outcome), result.message]
            if result.outcome != "done":
                assert hosts.is_running(1) == (action != "start-node"), case
            for interrupted in session.interrupted():
                session.dismiss(interrupted)

        def replace_process():
            hosts.kill(1)
            hosts.start()

        def copy_other_member():
            data.rename(aside)
            shutil.copytree(hosts.root / "n2", data, ignore=shutil.ignore_patterns("*.tmp"))

        def run_for_a_while():
            hosts.start()
            session.settled(fresh=True)
            hosts.kill(1)

        perform("restart", "restart-node")
        perform("data in use", "stop-node", lambda: data.rename(aside))
        aside.rename(data)
        perform("process", "stop-node", replace_process)

        perform("config", "start-node", lambda: config.write_text(f"{settings}force-new-cluster: true\n"))
        config.write_text(settings)
        perform("mount", "start-node", lambda: subprocess.run(["mount", "-ttmpfs", "none", data], check=True))
        subprocess.run(["umount", data], check=True)
        perform("identity", "start-node", copy_other_member)
        shutil.rmtree(data)
        aside.rename(data)
        perform("later run", "start-node", run_for_a_while)

        perform("stop", "stop-node")
        perform("start", "start-node")
        ends = (record for record in session.audit.read() if record["phase"] == "end")
        starts = [record["outcome"] for record in ends for line in record["commands"] if "start `" in line]
        assert starts == ["done"] * 3, "the audit log has only the starts that have run"
    return seen


@pytest.mark.slow
@pytest.mark.timeout(400)
def test_step_acts_only_on_the_facts_that_were_checked():
    if subprocess.call([*NAMESPACES, "true"]):
        pytest.skip("this account cannot create namespaces")

    seen = isolated(change_hosts)

    assert {case: result[:2] for case, result in seen.items()} == {
        "restart": [[], "done"],
        "stop": [[], "done"],
        "start": [[], "done"],
        "process": [[True], "done"],
        "later run": [[False], "done"],
        "data in use": [[True], "refused"],
        "config": [[False], "failed"],
        "mount": [[False], "failed"],
        "identity": [[False], "failed"],
    }, seen
    assert "force-new-cluster" in seen["config"][2]
    assert "has lost its data" in seen["mount"][2]
