"""What an interrupted plan means after someone has repaired a real cluster, or has failed to."""

import json
import shutil
import subprocess

import psutil
import pytest

from etcdtui.cli.output.verdict import problems
from etcdtui.errors import GuardRefused
from etcdtui.model.findings.rules import advice, manual_of, ranked
from etcdtui.model.settings.arguments import of_argv
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.local.provider import LocalProvider
from tests.ops.actions.recovery.stores import NAME, saved, value
from tests.providers.local.support import etcdctl, healthy, node
from tests.support.consoles import cluster, console, cut_off, do, done, prepare, ready, session_on
from tests.support.tools import BUILT, CURRENT, etcd
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.timeout(240), pytest.mark.slow]


class Scene:
    """One member. Its snapshot has the color blue, and its data red."""

    def __init__(self, provider, session, root):
        self.provider = provider
        self.session = session
        self.root = root
        ready(session, 1)
        self.command = psutil.Process(node(provider, "n1").pid).cmdline()
        self.settings = {setting.name: setting.value for setting in of_argv(self.command, "")}
        self.snapshot = saved(session, root / "saved")
        self.plan = prepare(session, "restore", options={"snapshot": self.snapshot})

    def interrupt(self, before="node.restore", plan=None):
        plan = plan or self.plan
        cut_off(self.session, plan, [step.verb for step in plan.steps].index(before), NAME)

    def start(self):
        self.provider._cluster.node("n1").start(self.command, node(self.provider, "n1").etcd_version)
        wait_until(lambda: healthy(node(self.provider, "n1").client_urls[0]), "it serves", 60)

    def stop(self):
        self.provider.lifecycle.plan_stop("n1", 20).run()

    def wipe(self):
        shutil.rmtree(self.settings["data-dir"], ignore_errors=True)

    def restore(self):
        self.wipe()
        names = ("name", "data-dir", "initial-cluster", "initial-advertise-peer-urls")
        flags = [f"--{name}={self.settings[name]}" for name in names]
        argv = [etcd(CURRENT, "etcdutl"), "snapshot", "restore", self.snapshot, *flags]
        subprocess.run(argv, check=True, capture_output=True)

    def move_back(self):
        self.provider.data.plan_unarchive("n1", self.plan.id).run()

    def console(self, account=""):
        return console(self.provider, self.root / account)


@pytest.fixture
def scene(tmp_path):
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        yield Scene(provider, session, tmp_path)


def checked(session):
    return session.check_data(session.settled(fresh=True))


@pytest.mark.parametrize("repair", [Scene.restore, Scene.move_back])
def test_record_of_a_repaired_cluster_is_only_advice(scene, repair):
    scene.interrupt()
    assert checked(scene.session).unfinished
    repair(scene)
    scene.start()

    for account, command in (("", f"forget {scene.plan.id}"), ("colleague", "take-over")):
        with scene.console(account) as session:
            ready(session, 1)
            assert problems(checked(session)) == []
            assert any(command in manual_of(tip) for tip in advice(session.diagnosis.run().findings))

    scene.stop()
    for account in ("", "newcomer"):
        with scene.console(account) as session:
            assert ranked(session.diagnosis.run().findings)[0].remedy in ("start-all", "start-node")
            assert prepare(session, "recover-quorum").steps

    with scene.console() as session:
        done(do(session, "start-all"))
        assert [plan.id for plan in session.interrupted()] == [scene.plan.id]
        done(do(session, "take-over"))
        assert (session.interrupted(), scene.provider.data.known_records()) == ((), ())


def test_empty_cluster_beside_the_archives_is_not_repaired(scene):
    """It overtakes the old revision and term."""
    scene.interrupt()
    scene.wipe()
    scene.start()
    for number in range(8):
        etcdctl(scene.provider, "put", "late", str(number))
    scene.stop()

    with scene.console("colleague") as colleague:
        assert checked(colleague).unfinished
        scene.start()
        ready(colleague, 1)
        assert problems(checked(colleague))[0].startswith("restore has not finished")


def test_cluster_that_a_running_plan_has_yet_to_stop_is_not_repaired(scene):
    with scene.console("colleague") as colleague:
        seen = []

        def watch(report):
            verb = scene.plan.steps[report.step_index].verb
            if report.phase == "run" and report.is_routine and verb in ("node.stop", "node.restore"):
                seen.append(checked(colleague))

        done(scene.session.execute(scene.plan, override=NAME, progress=watch))
        assert seen[0].outdated_records and not seen[0].unfinished
        assert seen[-1].unfinished


def test_plan_of_an_earlier_release_is_found_under_a_new_name(scene):
    """Such a plan has left no record on the nodes."""
    scene.interrupt()
    scene.provider.data.save_records("")
    file = scene.root / f"plans/{scene.plan.id}.json"
    stored = json.loads(file.read_text())
    del stored["plan"]["data_seen"]
    file.write_text(json.dumps(stored))

    renamed = LocalProvider(scene.provider.directory)
    renamed.name = "renamed"
    with session_on(renamed, scene.root) as session:
        assert f"resume {scene.plan.id}" in manual_of(ranked(session.diagnosis.run().findings)[0])
        with pytest.raises(GuardRefused, match="may be in its archives"):
            prepare(session, "recover-quorum")
        done(session.execute(session.undo(*session.interrupted()), override="renamed"))
        assert value(scene.provider, "n1") == "red"


@pytest.mark.parametrize("is_replaced", [True, False])
def test_resumed_undo_notices_data_that_was_replaced_meanwhile(scene, is_replaced):
    session = scene.session
    scene.interrupt()
    scene.interrupt("node.start", session.undo(*session.interrupted()))
    if is_replaced:
        scene.restore()

    result = session.execute(session.resume(*session.interrupted()))
    if is_replaced:
        assert result.outcome is Outcome.REFUSED
        assert "since the undo was interrupted (n1 has the data of another cluster)" in result.message
    else:
        done(result)
        assert value(scene.provider, "n1") == "red"


@pytest.mark.long
def test_diagnosis_names_the_plan_of_half_an_upgrade(tmp_path):
    with cluster(tmp_path / "c", 3, "3.5") as provider, console(provider, tmp_path) as session:
        ready(session)
        plan = prepare(session, "upgrade", options={"version": BUILT["3.6"]})
        cut_off(session, plan, [step.verb for step in plan.steps].index("node.start") + 1, NAME)
        ready(session)

        assert f"resume {plan.id}" in manual_of(ranked(session.diagnosis.run().findings)[0])
        done(session.execute(session.resume(*session.interrupted())))
        assert problems(checked(session)) == []
