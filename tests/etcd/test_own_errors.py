import time

from etcdtui import paths
from etcdtui.etcd import own_errors
from etcdtui.etcd.access import Target
from etcdtui.etcd.own_errors import record_error, with_own_errors
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.monitoring.traffic import Calls, Traffic

URL = "http://user:secret@h1:2379"


def record(url=URL):
    record_error(Target(url, ""), "Put", "NotFound")


def others(later=0):
    """Return how many of three errors are not ours, in the last 10 and 100 seconds."""
    traffic = tuple(Traffic(seconds, {"Put": Calls({"NotFound": 3})}) for seconds in (10, 100))
    measures = with_own_errors(Measures(0, traffic=traffic), URL, time.time() + later)
    return [period.of_others().calls("Put").count for period in measures.traffic]


def test_only_errors_of_the_same_endpoint_and_period_are_ours():
    record()
    record("http://h2:2379")
    assert [others(), others(50), others(500)] == [[2, 2], [3, 2], [3, 3]]
    assert "secret" not in (paths.state_dir() / "own-errors").read_text()


def test_damaged_lines_are_skipped_and_the_log_stays_small(monkeypatch):
    monkeypatch.setattr(own_errors, "MAX_BYTES", 200)
    for _ in range(50):
        record()
    with (paths.state_dir() / "own-errors").open("ab") as log:
        log.write(b"\xff\tcut")
    assert others() == [0, 0] and sum(file.stat().st_size for file in paths.state_dir().iterdir()) < 500


def test_state_directory_that_cannot_be_created_fails_no_request(monkeypatch, tmp_path):
    (tmp_path / "file").touch()
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "file"))
    record()
    assert others() == [3, 3]
