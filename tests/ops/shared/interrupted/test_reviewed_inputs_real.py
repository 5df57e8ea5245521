"""A stored restore uses the snapshot that was reviewed, on real etcd."""

import json
import shutil
from pathlib import Path

import pytest

from etcdtui.errors import GuardRefused, PlanStale
from tests.ops.actions.recovery.stores import NAME, saved, value
from tests.providers.local.support import etcdctl
from tests.support.consoles import cluster, console, cut_off, done, prepare, ready

pytestmark = pytest.mark.timeout(120)
REPLACED = r"monday/snapshot\.db is not the file that was reviewed \(put the reviewed file back"


class Scene:
    """The restore of a blue snapshot is planned. The working directory then has a red one of that name."""

    def __init__(self, provider, session, root, monkeypatch):
        self.provider = provider
        self.session = session
        self.root = root
        ready(session, 1)
        self.blue = saved(session, root / "saved")
        self.red = root / "snapshot.db"
        etcdctl(provider, "snapshot", "save", str(self.red))

        self.file = root / "monday/snapshot.db"
        self.file.parent.mkdir()
        shutil.copy(self.blue, self.file)
        monkeypatch.chdir(self.file.parent)
        self.plan = prepare(session, "restore", options={"snapshot": "snapshot.db"})
        monkeypatch.chdir(root)

    def interrupt(self, before):
        cut_off(self.session, self.plan, [step.verb for step in self.plan.steps].index(before), NAME)

    def resume(self):
        return self.session.resume(*self.session.interrupted())

    def finish(self):
        done(self.session.execute(self.resume(), override=NAME))
        assert value(self.provider, "n1") == "blue"


@pytest.fixture
def scene(tmp_path, monkeypatch):
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        yield Scene(provider, session, tmp_path, monkeypatch)


def test_plan_that_is_made_again_has_the_reviewed_snapshot(scene):
    assert scene.session.changes.replan(scene.plan).options["snapshot"] == str(scene.file)
    shutil.copy(scene.red, scene.file)
    with pytest.raises(PlanStale, match=REPLACED):
        scene.session.changes.replan(scene.plan)

    shutil.copy(scene.blue, scene.file)
    scene.interrupt("node.stop")
    # Earlier releases stored the path as typed.
    record = Path(scene.root, f"plans/{scene.plan.id}.json")
    stored = json.loads(record.read_text())
    stored["format"] = 5
    stored["plan"]["options"] = {"snapshot": "snapshot.db"}
    record.write_text(json.dumps(stored))

    shutil.copy(scene.red, scene.file)
    with pytest.raises(GuardRefused, match=REPLACED):
        scene.resume()

    shutil.copy(scene.blue, scene.file)
    assert scene.resume().changed_since
    scene.finish()


@pytest.mark.slow
def test_stored_steps_need_the_reviewed_snapshot_only_without_the_staged_data(scene):
    scene.interrupt("node.restore")
    shutil.copy(scene.red, scene.file)
    (staged,) = scene.provider.directory.glob("*etcdtui-part")
    staged.rename(scene.root / "staged")
    with pytest.raises(GuardRefused, match=REPLACED):
        scene.resume()

    (scene.root / "staged").rename(staged)
    assert not scene.resume().changed_since
    scene.finish()
