from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.monitoring.traffic import Traffic
from etcdtui.runtime.diagnosis.earlier_traffic import with_earlier_traffic
from tests.model.findings.states import snapshot

URL = "http://h1:2379"


def periods_at(now, started=1.0):
    """Diagnose at this time, and return the lengths of the periods that earlier diagnoses add."""
    measures = Measures(0, "a1", started, traffic=(Traffic(2), Traffic(1e6)))
    state = snapshot(measures={URL: measures}, wall_time=now, taken_at=0)
    return [period.seconds for period in with_earlier_traffic(state, "prod").measures[URL].traffic[1:-1]]


def test_frequent_diagnoses_keep_a_sample_of_a_quarter_of_an_hour_ago():
    *_, last = (periods_at(now) for now in range(10_000, 14_000, 100))
    assert last[0] == 100 and len(last) == 3 and 900 <= last[-1] <= 2000


def test_samples_of_an_earlier_process_are_not_compared():
    periods_at(10_000)
    assert periods_at(10_100, started=2.0) == []
