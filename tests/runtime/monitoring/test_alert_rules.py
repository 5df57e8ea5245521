"""The shipped rules, judged by promtool. A timeline has the result of one scrape for each minute."""

from importlib.resources import files

import pytest
import yaml

from tests.support.monitoring import promtool

RULES = files("etcdtui.runtime.monitoring") / "alert_rules.yaml"
SERVING = 'verdict{verdict="serving",}'
RECENT = "the time of the scrape"
HEALTHY = {
    "last_poll_timestamp_seconds{}": RECENT,
    "opened_timestamp_seconds{}": -3600,
    'job_failing{name="history",}': 0,
    SERVING: 1,
    "planned_work{}": 0,
    "missing_voters{}": 0,
    "snapshot_interval_seconds{}": 120,
    "last_snapshot_timestamp_seconds{}": RECENT,
    'certificate_expiry_timestamp_seconds{member="n1",role="server",}': 9_000_000,
}
MISSED = None
STARTING = {"last_poll_timestamp_seconds{}": 0}
FIRST_POLL = {
    "last_poll_timestamp_seconds{}": RECENT,
    "opened_timestamp_seconds{}": RECENT,
    "snapshot_interval_seconds{}": 120,
    SERVING: 1,
}
"""The checks that need more than a poll have not run yet."""

OUTAGE = HEALTHY | {SERVING: 0, "missing_voters{}": 2}
FAULTS = [
    ("NotPolling", HEALTHY | {"last_poll_timestamp_seconds{}": -3600}),
    ("JobFailing", HEALTHY | {'job_failing{name="history",}': 1}),
    ("NoQuorumSeen", OUTAGE),
    ("VoterMissing", HEALTHY | {"missing_voters{}": 1}),
    ("CriticalFinding", HEALTHY | {'findings{check="alarms",severity="critical",}': 1}),
    ("SnapshotOverdue", HEALTHY | {"last_snapshot_timestamp_seconds{}": -3600}),
    ("SnapshotOverdue", HEALTHY | {"last_snapshot_timestamp_seconds{}": "stale"}),
    (
        "CertificateExpiring",
        HEALTHY | {'certificate_expiry_timestamp_seconds{member="n1",role="server",}': 9e4},
    ),
]
each_fault = pytest.mark.parametrize(("alert", "fault"), FAULTS, ids=[alert for alert, _ in FAULTS])


@pytest.fixture
def expect(tmp_path):
    def check(timeline, firing):
        """`firing` has the names of all firing alerts, by minute."""
        up = " ".join("0" if scrape is MISSED else "1" for scrape in timeline)
        series = [{"series": 'up{job="etcdtui",instance="a"}', "values": up}]
        for name in {name for scrape in timeline for name in scrape or ()}:
            values = [(scrape or {}).get(name, "stale") for scrape in timeline]
            text = " ".join(str(60 * at if value is RECENT else value) for at, value in enumerate(values))
            labelled = name.replace("}", 'job="etcdtui",instance="a",cluster="prod"}')
            series.append({"series": f"etcdtui_{labelled}", "values": text})

        queries = [
            {
                "expr": 'count by (alertname) (ALERTS{alertstate="firing"})',
                "eval_time": f"{minute}m",
                "exp_samples": [{"labels": f'{{alertname="Etcdtui{name}"}}', "value": 1} for name in names],
            }
            for minute, names in firing.items()
        ]
        test = {"interval": "1m", "input_series": series, "promql_expr_test": queries}
        file = tmp_path / "tests.yaml"
        file.write_text(yaml.safe_dump({"rule_files": [str(RULES)], "tests": [test]}))
        promtool("test", "rules", str(file))

    return check


def during(start, end, *names):
    return dict.fromkeys(range(start, end), names)


def test_every_rule_is_tested():
    (group,) = yaml.safe_load(RULES.read_text())["groups"]
    names = {rule["alert"].removeprefix("Etcdtui") for rule in group["rules"] if "alert" in rule}
    assert names == {"RecordDown", *dict(FAULTS)}


@pytest.mark.slow
@each_fault
def test_fault_fires_only_its_rule_until_it_is_gone(expect, alert, fault):
    expect([fault] * 20 + [HEALTHY] * 3, during(0, 1) | during(15, 20, alert) | during(20, 23))


@pytest.mark.slow
@each_fault
def test_restart_of_record_resolves_nothing(expect, alert, fault):
    timeline = [fault] * 20 + [MISSED] * 8 + [STARTING] + [fault] * 3 + [HEALTHY]
    expect(timeline, during(15, 32, alert) | during(25, 28, alert, "RecordDown") | during(32, 33))


@pytest.mark.slow
@each_fault
def test_missed_scrapes_do_not_delay_an_alert(expect, alert, fault):
    expect([fault, MISSED] * 12, during(15, 24, alert))


@pytest.mark.slow
@each_fault
def test_problem_that_ends_while_record_is_down_is_resolved(expect, alert, fault):
    expect([fault] * 20 + [MISSED] * 2 + [HEALTHY] * 2, during(20, 22, alert) | during(22, 24))


@pytest.mark.slow
@each_fault
def test_removed_profile_resolves_its_alert(expect, alert, fault):
    expect([fault] * 20 + [MISSED, {}], during(20, 21, alert) | during(21, 22))


@pytest.mark.parametrize("alert", ["JobFailing", "VoterMissing", "CriticalFinding", "CertificateExpiring"])
def test_check_that_has_not_run_after_a_restart_resolves_nothing(expect, alert):
    fault = dict(FAULTS)[alert]
    expect([fault] * 20 + [MISSED, FIRST_POLL, fault], during(15, 23, alert))


@pytest.mark.parametrize(
    "timeline",
    [
        pytest.param([HEALTHY, MISSED, MISSED, STARTING, FIRST_POLL] * 5, id="restarts"),
        pytest.param([HEALTHY] + [HEALTHY | {"missing_voters{}": 1}] * 8 + [MISSED, HEALTHY], id="reboot"),
        pytest.param([OUTAGE | {"planned_work{}": 1}] * 20, id="restore"),
        pytest.param([HEALTHY, OUTAGE] * 5, id="elections"),
    ],
)
def test_routine_work_fires_nothing(expect, timeline):
    expect(timeline, during(0, len(timeline)))


def test_outage_after_a_missing_voter_is_one_alert(expect):
    expect([HEALTHY | {"missing_voters{}": 1}] + [OUTAGE] * 20, during(2, 21, "NoQuorumSeen"))


def test_dead_record_fires_and_so_does_a_missing_target(expect):
    expect([HEALTHY] + [MISSED] * 8, during(0, 6) | during(6, 9, "RecordDown") | during(20, 25, "RecordDown"))
