"""A read that etcdtui did not finish is not a verdict. No etcd runs here: the reads are never started."""

from etcdtui.model.findings.rules import unchecked
from etcdtui.runtime.diagnosis import health
from tests.ops.worlds import simple


def test_unfinished_health_read_is_only_a_failure_if_the_poll_failed_too(monkeypatch):
    monkeypatch.setattr(health, "run_all", lambda *_: None)
    report = health.check(simple(3, down=(3,)), None, wall_time=0)
    assert [endpoint.health for endpoint in report.endpoints] == [None, None, False]
    assert [f.message[:2] for f in unchecked(report.findings) if f.check == "members"] == ["n1", "n2"]
