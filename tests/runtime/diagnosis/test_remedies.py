"""An open console asks the planner in the background, and only while something is wrong."""

import queue
from dataclasses import replace

import pytest

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import CannotPlan, UsageError
from etcdtui.model.cluster import Alarm
from etcdtui.model.findings import findings
from etcdtui.model.findings.rules import manual_of, ranked
from etcdtui.providers.offline.data_dir import DataDamaged
from etcdtui.runtime.diagnosis.remedies import RemedyPlanner
from etcdtui.runtime.diagnosis.remedy_watcher import RemedyWatcher
from etcdtui.tasks import Tasks
from etcdtui.ui.rendering.finding_lines import finding_lines
from etcdtui.ui.rendering.footer import useful_keys
from etcdtui.ui.rendering.headline import headline
from tests.ops.remedy_states import Endpoints
from tests.ops.worlds import simple
from tests.support.timeouts import scaled_timeout
from tests.ui.scripted import IDS, healthy


def test_header_drops_a_remedy_that_the_planner_refuses():
    planned, refused = [], queue.Queue()

    def planner(state):
        planned.append(state)
        return RemedyPlanner(state, Endpoints(), Snapshots())

    watcher = RemedyWatcher(Tasks("test"), planner, lambda keys, *_: refused.put(keys))
    corrupt = replace(healthy(), alarms=(Alarm(IDS[1], "CORRUPT"),))
    for state in (healthy(), corrupt, replace(corrupt, seq=99)):
        watcher.update(state)
    shown = replace(corrupt, refused_remedies=refused.get(timeout=scaled_timeout(10)))
    assert planned == [corrupt]
    assert (headline(corrupt).remedy, headline(shown).remedy) == ("replace-member", "")
    text = "".join(span.text for line in finding_lines(findings(shown), str) for span in line)
    assert "manual    stop n2, run `etcdctl member remove" in text


def test_diagnosis_makes_the_console_notice_damage_without_another_change():
    published, errors = queue.Queue(), []

    class Planner(RemedyPlanner):
        """Does not prove that a start reads the files; tests/ops/test_lost_data_real.py does."""

        def plan(self, remedy):
            if errors and remedy.action == "start-node":
                raise errors[0]
            return remedy

    def planner(state):
        return Planner(state, Endpoints(), Snapshots())

    watcher = RemedyWatcher(Tasks("test"), planner, lambda *result: published.put(result))
    stopped = simple(down=(3,))
    row = stopped.find("n3")
    assert headline(stopped).remedy == "start-node" and "start-node" in useful_keys(stopped, row)
    watcher.update(stopped)

    errors.append(DataDamaged("n3: no meta page", "", is_database=True))
    watcher.plan_again(stopped)
    refused, damage, _ = published.get(timeout=scaled_timeout(10))
    shown = replace(stopped, refused_remedies=refused, damaged_data=damage)
    assert headline(shown).remedy == "replace-member" and "start-node" not in useful_keys(shown, row)
    assert headline(replace(simple(), damaged_data=damage)) == headline(simple())


@pytest.mark.parametrize(
    ("error", "step"),
    [
        (
            CannotPlan("n3 has lost its data", "replace it"),
            "start is not possible: n3 has lost its data (re",
        ),
        (UsageError("the profile is read-only"), "if n3 still has its data, start its etcd"),
    ],
)
def test_start_by_hand_is_not_advised_if_a_check_refuses_the_start(error, step):
    class Planner(RemedyPlanner):
        def plan(self, remedy):
            raise error

    published = queue.Queue()
    stopped = simple(down=(3,))
    planner = Planner(stopped, Endpoints(), Snapshots())
    RemedyWatcher(Tasks("test"), lambda _: planner, lambda *result: published.put(result)).update(stopped)
    refused, _, obstacles = published.get(timeout=scaled_timeout(10))

    in_console = findings(replace(stopped, refused_remedies=refused, start_obstacles=obstacles))
    for shown in (in_console, planner.choose_all(findings(stopped))):
        assert manual_of(ranked(shown)[0]).startswith(step)
