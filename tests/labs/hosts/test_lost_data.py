"""A host that has lost its data is not started as its old member, with any service manager."""

from pathlib import Path

import pytest

from etcdtui.errors import GuardRefused
from tests.labs.hosts.clusters import DATA, MIXED, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import Seen, opened

pytestmark = pytest.mark.timeout(240)


def bootstrapping(seen: Seen) -> list[str]:
    """Return the health check's findings about hosts that would start with an empty data directory."""
    return [f.message for f in seen.session.diagnosis.check_health().findings if f.check == "initial state"]


@pytest.mark.parametrize("turn", [0, *(pytest.param(n, marks=pytest.mark.long) for n in (1, 2))], ids=MIXED)
def test_wiped_host_cannot_form_a_quorum_with_a_lagging_host(
    hosts: Lab, tmp_path: Path, turn: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The first host misses the writes and the last loses its disk. Together they would be a majority."""
    # Isolate the last-seen state, because every lab cluster has the same cluster and member IDs.
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    kinds = (*MIXED[turn:], *MIXED[:turn])
    cluster = LabCluster(hosts, kinds)
    cluster.up()
    lags, keeps, loses = hosts.nodes
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        assert [text.split(":")[0] for text in bootstrapping(seen)] == ["n1, n2, n3"]
        seen.done("stop-node", lags.name)
        for number in range(10):
            cluster.etcdctl(keeps, "put", f"key{number}", "x")
        seen.done("stop-all", override="lab")
    loses.run("rm", "-rf", f"{DATA[kinds[2]]}/member")
    with opened(hosts, tmp_path) as seen:
        seen.until(lambda s: sum(node.run_state == "stopped" for node in s.nodes) == 3)
        seen.done("start-node", lags.name)
        with pytest.raises(GuardRefused, match=f"{loses.name} holds no data, and {keeps.name} has some"):
            seen.act("start-node", loses.name)
        assert f"start {keeps.name}" in seen.session.prepare("start-all").title
        seen.done("start-all")
        seen.settled(2)
        with pytest.raises(GuardRefused, match=r"and member \w+ has run"):
            seen.act("start-node", loses.name)
        assert seen.provider.hosts()[keeps.name].etcd.settings["initial-cluster-state"] == "new"
        seen.done("replace-member", loses.name)
        seen.settled()
        seen.done("harden", restart=True)
        assert bootstrapping(seen) == []
    output = cluster.etcdctl(loses, "get", "key", "--prefix", "--keys-only")
    assert len(output.split()) == 10
