"""What a search keeps and cuts, and the signs of a later run."""

import pytest

from etcdtui.model.observed.evidence import Start
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.ssh.stopped.copies import MAX_COPIES, Wanted, count_unread, directories_of
from etcdtui.providers.ssh.stopped.last_use import candidates, vanished_run
from etcdtui.providers.ssh.stopped.traces import Traces, Wal

OWN = StoredData("/data", 7, 1, modified=100)
URL = "http://n1:2380"


def with_wals(*wals):
    return Traces({wal.path: wal._replace(path=f"{wal.path}/member/wal") for wal in wals})


def test_real_data_is_kept_behind_fourteen_daily_copies():
    traces = with_wals(*(Wal(f"/day{day}", 0, 7, 1, day) for day in range(14)), Wal("/real", 0, 7, 1, 20))
    paths = [path for path, _ in directories_of(traces, traces.wals.values())]
    assert paths[:2] == ["/real", "/day13"]
    assert count_unread(traces, Wanted()) == 15 - MAX_COPIES


def test_members_copies_are_compared_whatever_their_age_and_others_only_if_later():
    traces = with_wals(
        Wal("/data", 0, 7, 1, 100),
        Wal("/old", 0, 7, 1, 5),
        Wal("/before", 0, 8, 2, 5),
        Wal("/after", 0, 8, 2, 200),
    )
    assert [path for path, _ in candidates(traces, OWN)] == ["/after", "/old"]


@pytest.mark.parametrize(
    ("data_dir", "url", "began_at", "ready_at", "is_sign"),
    [
        pytest.param("/ssd", URL, 200, 201, True, id="a later run"),
        pytest.param("/ssd", URL, 50, 51, False, id="the data was moved here"),
        pytest.param("/ssd", URL, 200, None, False, id="a start that failed"),
        pytest.param("/ssd", "http://n1:2390", 200, 201, False, id="another etcd"),
        pytest.param("/copy", URL, 200, 201, False, id="its data can be compared"),
    ],
)
def test_later_run_on_data_that_is_gone(data_dir, url, began_at, ready_at, is_sign):
    start = Start({"data-dir": data_dir, "initial-advertise-peer-urls": url}, ready_at, began_at=began_at)
    assert bool(vanished_run(Traces(databases=["/copy"]), OWN, [URL], start)) == is_sign
