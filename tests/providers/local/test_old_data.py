"""Selection of the local nodes that may start together after disks were rolled back."""

from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.local import cluster
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.offline.data_dir import StoredData
from tests.ops.actions.nodes.planning import disks


@pytest.mark.parametrize(
    ("held", "run", "left"),
    [
        (disks(100, 700, 700), "", {}),
        # The node with all writes starts first with a bare quorum, so it becomes the leader.
        (disks(100, 90, 700), "", {"n2": "start it once there is a leader"}),
        (disks(100, 90, 700), "n2", {"n1": "start it once there is a leader"}),
        # n3 cannot win an election, because the others have a higher term.
        (disks(100, 90, 700, term=4), "", dict.fromkeys(("n1", "n2"), "recover the quorum from n3")),
        ({**disks(100, 90), "n3": None}, "", {}),
    ],
)
def test_rolled_back_nodes_are_not_started_as_a_quorum(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    held: dict[str, StoredData | None],
    run: str,
    left: dict[str, str],
) -> None:
    def inspect(name: str, _files: object) -> StoredData:
        if (data := held[name]) is None:
            raise NodeError(f"{name}: damaged")
        return data

    monkeypatch.setattr(cluster, "inspect", inspect)
    open_demo(tmp_path, launch=False)
    data = cluster.LocalCluster(tmp_path, None)._unusable_data((), run.split())
    assert {name: error.hint for name, error in data.items()} == left
    assert all("could elect a leader that lacks acknowledged writes" in str(error) for error in data.values())
