"""The timeouts and disk space guards of plans grow with the database."""

from dataclasses import replace

import pytest

from etcdtui.errors import GuardRefused, NodeError, OutcomeUnknown, ProviderError
from etcdtui.ops.actions.maintenance.actions import plan_defrag
from etcdtui.ops.actions.members.remove import plan_replace_member
from etcdtui.ops.actions.nodes import start_stop as nodes
from etcdtui.ops.actions.recovery.salvage_choice import NodeCopies
from etcdtui.ops.engine.action import Request
from etcdtui.providers.base import Timeouts
from tests.ops.random_worlds import GrowingProvider
from tests.ops.reviews import planned_by
from tests.ops.worlds import ManagingProvider, answer, member, node, picture, shown, silent, url

GB = 10**9


class Provider(GrowingProvider):
    def plan_archive_old_data(self, node, stamp=""):
        return shown("mv")


def request(size, free=100 * GB, *, down=0):
    """Return a request for n3, in a cluster whose databases are half empty."""
    numbers, readings = (1, 2, 3), {}
    for number in numbers:
        reading = answer(number)
        status = replace(reading.status, db_size=size, db_size_in_use=size // 2)
        readings[url(number)] = silent() if number == down else replace(reading, status=status)
    hosts = tuple(replace(node(number), disks=((free, 200 * GB),)) for number in numbers)
    state = picture(tuple(map(member, numbers)), hosts, readings)
    options = {"min_free_percent": 0, "min_free_bytes": 0}
    return Request(state, Provider(), row=state.find("n3"), options=options, plan_id="p")


def test_start_and_its_undo_wait_until_a_slow_disk_has_read_the_database():
    def timeouts(size):
        stop, start = nodes.RESTART_NODE.plan(request(size)).steps
        return stop.undo.verify_timeout, start.verify_timeout

    assert timeouts(20_000) == (Timeouts().start,) * 2
    assert timeouts(8 * GB) == (Timeouts().start + 800,) * 2


@pytest.mark.parametrize(("plan", "down", "needed"), [(plan_defrag, 0, 4), (plan_replace_member, 3, 8)])
def test_plan_is_refused_without_space_for_another_database(plan, down, needed):
    def refusals(free):
        given = request(8 * GB, free, down=down)
        return list(planned_by(plan, given).refusals)

    assert refusals((needed + 1) * GB) == []
    (refusal,) = refusals((needed - 1) * GB)
    assert f"n3: its disk has {needed - 1}.0 GB free, and needs {needed}.1 GB" in refusal.reason
    assert refusal.overridable


class Files:
    """A database whose download fails."""

    path = "/data"

    def __init__(self, size, error):
        self._size, self._error = size, error

    def list(self):
        return {"snap/db": (self._size, 0)}

    def read(self, name, parts):
        raise self._error


@pytest.mark.parametrize(
    ("size", "error", "refusal"),
    [
        (4096, ProviderError("connection lost"), "n1: its data could not be copied: connection lost"),
        (4096, OutcomeUnknown("timed out"), "n1: its data could not be copied: timed out"),
        (10**6 * GB, NodeError("No space left on device"), "use --directory on a disk with"),
    ],
)
def test_salvage_does_not_use_another_node_because_a_copy_failed(tmp_path, size, error, refusal):
    class Damaged(ManagingProvider):
        def data_files(self, node):
            assert node == "n1"
            return Files(size, error)

    with pytest.raises(GuardRefused, match=refusal):
        NodeCopies(Damaged(), tmp_path).choose(["n1", "n2"], None)
