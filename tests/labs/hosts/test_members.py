"""Adding and removing members on real hosts under write load. Every acknowledged write is read back."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import PlanStale
from etcdtui.model.cluster import RunState
from etcdtui.ops.engine.plan import Outcome
from tests.labs.hosts.clusters import DATA, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import Seen, opened
from tests.support.consoles import cut_off, done
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until
from tests.support.writer import Writer

pytestmark = pytest.mark.timeout(240)
ALL = ("n1", "n2", "n3", "n4")
MAX_WRITE_GAP = 4.0
"""Maximum seconds without an acknowledged write. Allows for one election and one 1 s put timeout."""


@contextmanager
def written(seen: Seen) -> Iterator[Writer]:
    """Write continuously through the jump host, then verify that no acknowledged write was lost."""

    def serving() -> list[str]:
        rows = seen.session.state().rows
        return [row.endpoint for row in rows if row.reading.answered and row.member is not None]

    with Writer(serving(), current=serving, reach=seen.provider.dial) as writer:
        yield writer
        tally = writer.verify(serving())
    assert tally.lost == ()
    assert tally.acknowledged > 100
    assert tally.longest_gap < scaled_timeout(MAX_WRITE_GAP), writer.errors[-3:]


def names(seen: Seen) -> set[str]:
    """Return the names of the voters."""
    return {row.member.name for row in seen.session.fresh(3).voters if row.member is not None}


@pytest.mark.long
def test_scale_down_and_up_works_with_every_service_manager(
    lab: Lab, mixed: LabCluster, tmp_path: Path
) -> None:
    """Covers a systemd unit, a static pod and a plain process."""
    with opened(lab, tmp_path / "other") as other, opened(lab, tmp_path) as seen:
        seen.settled()
        other.settled()
        with written(seen):
            seen.done("scale", voters=1)
            (left,) = names(seen)
            assert [n.name for n in seen.session.state().nodes] == [left]
            # Another console also sees that the nodes were decommissioned.
            wait_until(lambda: [n.name for n in other.session.state().nodes] == [left], "given up", 30)
            seen.done("scale", voters=3)
            assert names(seen) == {"n1", "n2", "n3"}
    # A new console detects all nodes and can restart them.
    with opened(lab, tmp_path) as seen:
        seen.settled()
        for name in ("n1", "n2", "n3"):
            seen.done("restart-node", name)


@pytest.mark.long
def test_additional_host_is_set_up_like_its_sibling(lab: Lab, mixed: LabCluster, tmp_path: Path) -> None:
    """Each setup occurs once, so the first host (the static pod) is used as the template."""
    mixed.clear(lab.spare)
    mixed.give_kubelet(lab.spare)
    with opened(lab, tmp_path, hosts=("n2", "n1", "n3", "n4")) as seen:
        seen.settled()
        assert seen.session.state().provider_note == "free: n4"
        with written(seen):
            seen.done("add-member")
            assert names(seen) == set(ALL)
            seen.done("restart-node", "n4")
            seen.done("remove-member", "n4")
            assert names(seen) == set(ALL) - {"n4"}
            assert "n4" not in {n.name for n in seen.session.state().nodes}
            assert lab["n4"].run("sh", "-c", f"ls -d {DATA['static']}.aside-*/member").strip()
            assert lab["n4"].run("pgrep", "-x", "etcd", check=False) == ""


@pytest.mark.long
def test_member_with_a_lost_disk_is_replaced_on_the_same_host(
    lab: Lab, mixed: LabCluster, tmp_path: Path
) -> None:
    with opened(lab, tmp_path) as seen:
        seen.settled()
        old = seen.row("n3").member_id
        lab["n3"].run("sh", "-c", f"pkill -9 -x etcd; rm -rf {DATA['process']}/member")
        # If n3 was the leader, the election must not count as a write gap of the replacement.
        seen.until(lambda s: not seen.row("n3").reading.answered and s.leader_id not in (None, old))
        with written(seen):
            seen.done("replace-member", "n3")
            assert names(seen) == {"n1", "n2", "n3"}
            assert seen.row("n3").member_id != old
            seen.until(lambda _: seen.row("n3").node.run_state is RunState.RUNNING)


@pytest.mark.long
def test_stale_add_member_plan_does_not_touch_a_newer_member(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    """The new n4 has the same name, host and peer URL as the first one."""
    cluster.clear(lab.spare)
    with opened(lab, tmp_path, hosts=ALL) as seen:
        seen.settled()
        plan = seen.session.prepare("add-member")
        cut_off(seen.session, plan, [step.verb for step in plan.steps].index("node.start") + 1)
        (left,) = seen.session.interrupted()
        undo = seen.session.undo(left)
        seen.done("remove-member", "n4")
        seen.done("add-member")
        assert [step.title for step in seen.session.resume(left).steps] == ["close the plan"]
        with pytest.raises(PlanStale, match="the membership has changed since"):
            seen.session.execute(undo)
        done(seen.session.execute(seen.session.undo(left)))
        result = seen.session.execute(replace(undo, members=None, origin=""))
        assert result.outcome is Outcome.FAILED and "n4 belongs to member" in result.message
        seen.settled(4)
        assert names(seen) == set(ALL)
        seen.done("remove-member", "n4")
