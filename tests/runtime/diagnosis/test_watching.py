"""The nodes are read while the members are watched, and read again if the cluster has changed since."""

import time

import pytest

from etcdtui.runtime.diagnosis import sources, watching
from tests.support.consoles import cluster, console, ready


@pytest.mark.slow
def test_early_results_are_used_only_for_an_unchanged_cluster(tmp_path, monkeypatch):
    reads, collect = [], watching.collect
    for module, name in ((watching, "early"), (sources, "late")):
        monkeypatch.setattr(module, "collect", lambda *args, name=name: reads.append(name) or collect(*args))
    monkeypatch.setattr(watching, "_sleep_until", lambda _when: None)
    with cluster(tmp_path / "demo") as provider, console(provider, tmp_path) as session:
        ready(session)
        assert session.diagnose(watch_until=time.monotonic() + 600).healthy
        assert reads == ["early"]

        def stop_after_reading(_when):
            if reads == ["early"]:
                provider.plan_stop("n3").perform()

        reads.clear()
        monkeypatch.setattr(watching, "_sleep_until", stop_after_reading)
        report = session.diagnose(watch_until=time.monotonic() + 600)
        assert reads[:2] == ["early", "late"]
        assert not report.healthy
