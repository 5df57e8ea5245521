"""The nodes are read while the members are watched, and read again if the cluster has changed since."""

import time
from dataclasses import replace

import pytest

from etcdtui.etcd.kubernetes import COMPACTION_KEY
from etcdtui.model.findings.settings import compaction
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.state.events import Severity
from etcdtui.runtime.diagnosis import sources, watching
from tests.support.consoles import cluster, console, ready
from tests.support.provider import READ_TIMEOUT


@pytest.mark.slow
def test_early_results_are_used_only_for_an_unchanged_cluster(tmp_path, monkeypatch):
    reads, collect = [], watching.collect
    for module, name in ((watching, "early"), (sources, "late")):
        monkeypatch.setattr(module, "collect", lambda *args, name=name: reads.append(name) or collect(*args))
    monkeypatch.setattr(watching, "_sleep_until", lambda *_: None)
    with cluster(tmp_path / "demo") as provider, console(provider, tmp_path) as session:
        ready(session)
        assert session.diagnosis.run(watch_until=time.monotonic() + 600).healthy
        assert reads == ["early"]

        def stop_after_reading(*_):
            if reads == ["early"]:
                provider.lifecycle.plan_stop("n3").perform()

        reads.clear()
        monkeypatch.setattr(watching, "_sleep_until", stop_after_reading)
        report = session.diagnosis.run(watch_until=time.monotonic() + 600)
        assert reads[:2] == ["early", "late"]
        assert not report.healthy


def test_facts_from_before_the_store_grew_give_no_verdict_on_compaction(tmp_path):
    """The console keeps its facts for some seconds, while the metrics go on."""
    with cluster(tmp_path / "demo", 1) as provider, console(provider, tmp_path) as session:
        (row,) = (state := ready(session, 1)).rows
        session.reader(row.endpoint).put(COMPACTION_KEY, b"1", timeout=READ_TIMEOUT)
        facts = session.diagnosis._read_facts(state)
        reading = replace(row.reading, status=replace(row.reading.status, revision=200_000))
        measures = {row.endpoint: Measures(state.taken_at, compact_revision=0, keys=1)}
        grown = replace(state, rows=(replace(row, reading=reading),), measures=measures)
        assert [f.severity for f in compaction(replace(grown, facts=facts))] == [Severity.NOT_CHECKED]
        assert list(compaction(replace(grown, facts=session.diagnosis._read_facts(grown)))) == []
