"""Each target is notified once when a critical finding appears, and once when it is resolved."""

import json
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from etcdtui.config.profiles import EndpointsProfile, OnFinding, UiSettings
from etcdtui.model.cluster import Alarm, ClusterState, Reading
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.state.events import Severity
from etcdtui.providers import process_identity
from etcdtui.runtime.diagnosis.sources import SOURCES
from etcdtui.runtime.fleet import Fleet
from etcdtui.runtime.monitoring import alert_targets, outbox
from etcdtui.runtime.monitoring.alerts import Alerts, failed_deliveries
from etcdtui.runtime.monitoring.delivery_record import record_file
from etcdtui.runtime.monitoring.payload import TargetAnswer, payload_of
from tests.model.build import down, snapshot, up
from tests.runtime.monitoring.receivers import keeping, told, webhook
from tests.support.etcd import free_ports
from tests.support.monitoring import alertmanager, get_json
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until
from tests.verdict.world import PROVIDERS, Fault, World

HEALTHY = snapshot([up(1), up(2), up(3)], alarms=())
FULL = snapshot([up(1), up(2), up(3)], alarms=[Alarm(1, "NOSPACE")])
PAYLOAD = payload_of("prod", "quorum", "n1 is down", is_active=True, wall_time=0)


class Watched:
    """A fake session; it does not prove that a real one wires alerts up."""

    profile = "prod"

    def __init__(self) -> None:
        self.watchers: list[Callable[[ClusterState], None]] = []
        self.notes: list[str] = []
        self.at = 100.0

    def can_judge(self, state: ClusterState) -> bool:
        return True

    def subscribe(self, callback: Callable[[ClusterState], None]) -> Callable[[], None]:
        self.watchers.append(callback)
        return lambda: self.watchers.remove(callback)

    def note(self, severity: Severity, text: str, kind: str) -> None:
        self.notes.append(text)

    def read(self, shot: ClusterState, times: int = 1) -> None:
        for _ in range(times):
            self.at += shot.refresh
            for watcher in list(self.watchers):
                watcher(replace(shot, taken_at=self.at))


def test_two_watchers_send_each_alert_once(tmp_path: Path) -> None:
    watched, file = Watched(), tmp_path / "told"
    both = [Alerts(watched, keeping(file)) for _ in range(2)]
    watched.read(HEALTHY, 3)
    watched.read(FULL)
    watched.read(HEALTHY, 3)  # a single poll is too short for an alert
    watched.read(FULL, 4)
    for watcher in both:
        watcher.close()
    assert told(file) == [("appeared", "NOSPACE on n1")]
    # The next recorder sees that it is resolved.
    again = Alerts(watched, keeping(file))
    watched.read(HEALTHY, 3)
    again.close()
    assert told(file)[1:] == [("ended", "NOSPACE on n1")]
    assert not watched.notes


def sent_for(file, *phases):
    """Return the states of the alerts that a new process sends. A phase is a state and its seconds."""
    watched = Watched()
    watcher = Alerts(watched, keeping(file))
    for state, seconds in phases:
        watched.read(state, seconds)
    watcher.close()
    return [state for state, _ in told(file)]


@pytest.mark.parametrize(
    ("process", "later", "sent"),
    [
        pytest.param({"started": "earlier"}, HEALTHY, ["appeared", "ended"], id="exited"),
        pytest.param({"started": "earlier"}, FULL, ["appeared"], id="exited, problem remains"),
        pytest.param({}, HEALTHY, ["appeared"], id="running"),
        pytest.param({"host": "bastion"}, HEALTHY, ["appeared"], id="on another host"),
    ],
)
def test_recorder_resolves_the_alert_of_a_console_that_has_exited(tmp_path, process, later, sent):
    file = tmp_path / "told"
    watched = Watched()
    console = replace(process_identity.current(), **process)

    with closing(Alerts(watched, keeping(file))):
        watched.read(HEALTHY, 3)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(process_identity, "current", lambda: console)
            assert sent_for(file, (FULL, 3)) == ["appeared"]
        watched.read(later, 30)

    assert [state for state, _ in told(file)] == sent


def world(*faults, **more):
    return World(tuple(map(Fault, faults)), **more).state()


@pytest.mark.parametrize("provider", PROVIDERS)
def test_silence_is_sent_only_if_it_lasts(tmp_path, provider):
    whole = world("up", "up", "up", provider=provider)
    silent = world("hidden", "hidden", "hidden", provider=provider)
    assert not sent_for(tmp_path / "short", (whole, 3), (silent, 29), (whole, 1), (silent, 29), (whole, 3))
    assert sent_for(tmp_path / "long", (whole, 3), (silent, 33), (whole, 3)) == ["appeared", "ended"]


def test_outage_is_one_alert_until_the_quorum_is_back(tmp_path):
    file = tmp_path / "told"
    changing = (("up", "stopped", "stopped"), ("up", "dead", "dead"), ("dead", "dead", "dead"))
    assert sent_for(file, *((world(*faults), 40) for faults in changing)) == ["appeared"]
    assert sent_for(file, (world("stopped", "stopped", "stopped", history="opened"), 40)) == ["appeared"]
    assert sent_for(file, (world("up", "up", "dead"), 3)) == ["appeared", "ended"]


def test_alert_about_a_member_stays_open_while_its_host_is_off(tmp_path):
    file = tmp_path / "told"
    off = world("up", "up", "dead")
    assert sent_for(file, (world("up", "up", "isolated"), 63), (off, 5)) == ["appeared"]
    assert sent_for(file, (off, 5)) == ["appeared"]
    assert sent_for(file, (world("up", "up", "up"), 3)) == ["appeared", "ended"]


def test_unreadable_alarms_resolve_no_alert(tmp_path):
    unread = replace(HEALTHY, alarms=None)
    assert sent_for(tmp_path / "told", (FULL, 3), (unread, 5)) == ["appeared"]
    assert sent_for(tmp_path / "told", (unread, 5)) == ["appeared"]


@pytest.mark.slow
def test_failed_scrape_resolves_no_alert(tmp_path):
    def measured(**figures):
        measures = Measures(at=1000.0, seconds=60, **figures)
        return replace(
            HEALTHY,
            measures={HEALTHY.rows[0].endpoint: measures},
            facts=ClusterFacts(),
            emptied_nodes=frozenset(),
        )

    file = tmp_path / "told"
    unread = replace(measured(), measures={}, metrics_errors={HEALTHY.rows[0].endpoint: "timed out"})
    assert sent_for(file, (measured(fsync=2.0, slow_fsyncs=(9, 9)), 303), (unread, 5)) == ["appeared"]
    assert sent_for(file, (unread, 5)) == ["appeared"]
    assert sent_for(file, (measured(), 3)) == ["appeared", "ended"]


def test_older_delivery_records_are_read(tmp_path: Path) -> None:
    before = {"alarms": "NOSPACE on n1"}
    record = record_file("prod")
    record.parent.mkdir(parents=True, exist_ok=True)
    formats: list[Any] = [before, {"format": 1, "told": before}, {"format": 2, "told": [before]}]
    for number, written in enumerate(formats):
        record.write_text(json.dumps(written))
        watched, file = Watched(), tmp_path / str(number)
        alert = Alerts(watched, keeping(file))
        watched.read(FULL, 3)
        alert.close()
        # A newer format is ignored: a duplicate is better than a lost alert.
        assert told(file) == ([("appeared", "NOSPACE on n1")] if number == 2 else [])
    assert json.loads(record.read_text())["format"] == 1


@pytest.mark.slow
def test_cluster_in_the_background_sends_alerts(tmp_path: Path) -> None:
    (port,) = free_ports(1)
    file, silent = tmp_path / "told", (f"127.0.0.1:{port}",)
    fleet = Fleet(
        [EndpointsProfile(name="gone", endpoints=silent, on_finding=keeping(file))],
        lambda _: UiSettings(refresh=0.1, timeout=0.2),
    )
    try:
        fleet.start()
        deadline = time.monotonic() + scaled_timeout(30)
        while not told(file):
            assert time.monotonic() < deadline
            time.sleep(0.02)
    finally:
        fleet.close()
    assert told(file)[0][0] == "appeared"


def test_message_is_not_interpreted_by_the_shell(tmp_path: Path) -> None:
    watched, trap = Watched(), tmp_path / "trap"
    evil = f"$(touch {trap}) `touch {trap}`; touch {trap}\n"
    script = f'echo "$ETCDTUI_MESSAGE" > {tmp_path}/said; echo $ETCDTUI_TEXT'
    alert = Alerts(watched, OnFinding(command=("sh", "-c", script)))
    watched.read(snapshot([up(1)], alarms=[Alarm(1, evil[:19]), Alarm(1, evil)]), 3)
    alert.close()
    assert "$(touch" in (tmp_path / "said").read_text()
    assert not trap.exists()


@pytest.fixture
def address() -> Iterator[tuple[str, list[dict[str, str]]]]:
    with webhook() as served:
        yield served


def test_webhook_is_retried_until_it_accepts(
    address: tuple[str, list[dict[str, str]]], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(outbox, "_RETRY_INTERVALS", (0.05, 0.05))
    url, posted = address
    watched = Watched()
    alert = Alerts(watched, OnFinding(url=f"{url}/hook/token"))
    watched.read(FULL, 3)
    deadline = time.monotonic() + scaled_timeout(20)
    while len(posted) < 2:
        assert time.monotonic() < deadline
        time.sleep(0.01)
    alert.close()
    assert posted[0] == posted[1]
    assert posted[0]["text"] == "prod: NOSPACE on n1"
    assert watched.notes == [
        "on_finding.url: alert not delivered, retrying: 127.0.0.1: HTTP 500",
        "on_finding.url: alerts are delivered again",
    ]
    assert not failed_deliveries("prod", OnFinding(url=url))


@pytest.mark.parametrize(
    ("path", "error"),
    [("moved", "127.0.0.1: HTTP 302"), ("garbage", "invalid URL or response (BadStatusLine)")],
)
def test_failures_are_reported_without_the_token(address, path, error):
    watched = Watched()
    settings = OnFinding(("/no/such/program",), f"{address[0]}/{path}/token")
    alert = Alerts(watched, settings)
    watched.read(FULL, 3)
    alert.close()
    assert failed_deliveries("prod", settings) == (
        "on_finding.command: cannot run /no/such/program: No such file or directory",
        f"on_finding.url: {error}",
    )
    assert len(watched.notes) == 2
    assert "token" not in "".join(watched.notes)
    assert not failed_deliveries("prod", OnFinding())
    assert not address[1]


def test_hanging_command_does_not_delay_the_webhook(address, tmp_path):
    watched, release = Watched(), tmp_path / "release"
    command = ("sh", "-c", f"until [ -e {release} ]; do sleep 0.05; done")
    alert = Alerts(watched, OnFinding(command, address[0]))
    try:
        watched.read(FULL, 3)
        watched.read(HEALTHY, 3)
        wait_until(lambda: len(address[1]) == 2, "both alerts")
    finally:
        release.touch()
        alert.close()
    assert [(posted["state"], posted["text"]) for posted in address[1]] == [
        ("appeared", "prod: NOSPACE on n1"),
        ("ended", "prod: resolved: NOSPACE on n1"),
    ]


def test_after_a_restart_only_the_failed_target_gets_the_alert(address, tmp_path):
    watched, file = Watched(), tmp_path / "told"
    for command in (("sh", "-c", "echo no route >&2; exit 7"), keeping(file).command):
        settings = OnFinding(command, address[0])
        alert = Alerts(watched, settings)
        watched.read(FULL, 3)
        alert.close()
    assert watched.notes == [
        "on_finding.command: alert not delivered, retrying: sh exited with code 7: no route"
    ]
    assert (told(file), len(address[1])) == ([("appeared", "NOSPACE on n1")], 1)
    assert not failed_deliveries("prod", settings)


def test_unwritable_record_loses_no_alert(tmp_path):
    watched, file = Watched(), tmp_path / "told"
    record_file("prod").mkdir(parents=True)
    alert = Alerts(watched, keeping(file))
    watched.read(FULL, 3)
    watched.read(HEALTHY, 3)
    alert.close()
    assert [state for state, _ in told(file)] == ["appeared", "ended"]


def test_command_that_leaves_a_child_behind_has_succeeded(tmp_path):
    hold = tmp_path / "hold"
    hold.touch()
    try:
        assert alert_targets._run_command(
            ("sh", "-c", f"while [ -e {hold} ]; do sleep 0.05; done &"), PAYLOAD
        ).is_ok
    finally:
        hold.unlink()


def test_command_is_killed_after_its_timeout(monkeypatch):
    monkeypatch.setattr(alert_targets, "_COMMAND_TIMEOUT", 0)
    assert alert_targets._run_command(("sleep", "600"), PAYLOAD) == TargetAnswer(
        False, "sleep did not finish within 0 s"
    )


def test_text_names_the_members_and_has_no_chat_mentions(address):
    watched = Watched()
    alert = Alerts(watched, OnFinding(url=address[0]))
    rows = [up(1), down(2), down(3)]
    watched.read(snapshot(rows, alarms=[Alarm(1, "<!channel> @all")]), 3)
    alert.close()
    texts = {posted["finding"].split()[0]: posted["text"] for posted in address[1]}
    assert "n2, n3" in texts["quorum"]
    assert "&lt;!channel>" in texts["alarms"]
    assert not [word for word in ("<!", "@all") if word in json.dumps(address[1])]


def test_labels_and_variables_are_exact_and_only_displayed_text_is_disarmed(address, tmp_path):
    url, posted = address
    script = f"cat >{tmp_path}/stdin; printenv ETCDTUI_CLUSTER ETCDTUI_FINDING ETCDTUI_TEXT >{tmp_path}/env"
    payload = payload_of("admin@prod", "members a@b", "@all is down", is_active=True, wall_time=0)
    settings = OnFinding(command=("sh", "-c", script), url=url, alertmanager=(url,))
    assert all(target.send(payload).is_ok for target in alert_targets.targets_of(settings))

    message = "@\N{ZERO WIDTH SPACE}all is down"
    webhook_body, (alert,) = posted
    assert webhook_body == payload | {"text": f"admin@prod: {message}", "message": message}
    assert json.loads((tmp_path / "stdin").read_text()) == webhook_body
    assert (tmp_path / "env").read_text() == "admin@prod\nmembers a@b\nadmin@prod: @all is down\n"
    assert (alert["labels"]["cluster"], alert["labels"]["finding"]) == ("admin@prod", "members a@b")
    assert alert["annotations"]["summary"] == webhook_body["text"]


def test_failed_delivery_is_a_finding_in_another_process():
    watched, settings = Watched(), OnFinding(command=("false",))
    alert = Alerts(watched, settings)
    watched.read(FULL, 3)
    alert.close()
    (source,) = [source for source in SOURCES if source.check == "alerts"]
    (finding,) = source.read(SimpleNamespace(profile="prod", on_finding=settings), HEALTHY)
    assert finding.message == "an alert was not delivered: on_finding.command: false exited with code 1"
    assert finding.severity is Severity.WARNING


def test_missing_voter_is_one_alert_across_restarts_until_it_is_back(tmp_path):
    file = tmp_path / "told"
    off = replace(world("up", "up", "dead"), refresh=20)
    assert sent_for(file, (off, 33)) == ["appeared"]
    assert told(file)[0][1].startswith("a voter is missing: n3 cannot be reached")
    assert sent_for(file, (off, 33)) == ["appeared"]
    assert sent_for(file, (world("up", "up", "up"), 3)) == ["appeared", "ended"]


def test_lost_api_server_is_named_instead_of_the_members(tmp_path):
    error = "API server https://kube.example: connection refused"
    rows = tuple(replace(row, reading=Reading(reason=error, read_at=1)) for row in HEALTHY.rows)
    sent_for(tmp_path / "told", (replace(HEALTHY, rows=rows, provider_error=error), 33))
    assert told(tmp_path / "told") == [("appeared", f"etcd cannot be polled, and may still serve: {error}")]


def test_alertmanager_gets_an_open_alert_again_after_its_restart(address, tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "_REPEAT_INTERVAL", 0.2)
    hook, posted = address
    (port,) = free_ports(1)
    watched = Watched()
    settings = keeping(tmp_path / "told")._replace(alertmanager=(f"http://127.0.0.1:{port}",))

    with closing(Alerts(watched, settings)):
        with alertmanager(tmp_path, port, hook):
            watched.read(replace(FULL, wall_time=time.time()), 3)
            wait_until(lambda: posted, "the alert fires")
        assert posted.pop()["commonAnnotations"] == {"summary": "prod: NOSPACE on n1"}

        with alertmanager(tmp_path, port, hook) as url:
            wait_until(lambda: posted, "the alert fires again")
            watched.read(replace(HEALTHY, wall_time=time.time()), 3)
            wait_until(lambda: posted[-1]["status"] == "resolved", "the alert is resolved")
            assert get_json(f"{url}/api/v2/alerts") == []

    assert [state for state, _ in told(tmp_path / "told")] == ["appeared", "ended"]


def test_repeat_has_the_current_text_and_the_same_identity(address, monkeypatch):
    monkeypatch.setattr(outbox, "_REPEAT_INTERVAL", 0.05)
    url, posted = address
    watched = Watched()

    with closing(Alerts(watched, OnFinding(alertmanager=(url,)))):
        watched.read(snapshot([up(1), down(2), down(3)]), 3)
        wait_until(lambda: posted, "the alert fires")
        watched.read(snapshot([down(1), up(2), down(3)]), 3)
        wait_until(lambda: "n1, n3" in posted[-1][0]["annotations"]["summary"], "a repeat names n1")

    assert "n2, n3" in posted[0][0]["annotations"]["summary"]
    assert posted[0][0]["labels"] == posted[-1][0]["labels"]


def test_resolution_is_repeated_across_a_restart_until_the_problem_returns(address, tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "_REPEAT_INTERVAL", 0.05)
    url, posted = address
    watched = Watched()
    settings = keeping(tmp_path / "told")._replace(alertmanager=(url,))

    def states():
        return ["resolved" if alert["endsAt"] == alert["startsAt"] else "firing" for (alert,) in posted]

    with closing(Alerts(watched, settings)):
        watched.read(FULL, 3)
        watched.read(HEALTHY, 3)
    posted.clear()

    with closing(Alerts(watched, settings)):
        watched.read(HEALTHY, 3)
        wait_until(lambda: states()[:2] == ["resolved"] * 2, "the resolution is repeated")
        watched.read(FULL, 3)
        wait_until(lambda: states().count("firing") > 2, "the new alert is repeated")

    assert "resolved" not in states()[states().index("firing") :]
    assert [state for state, _ in told(tmp_path / "told")] == ["appeared", "ended", "appeared"]


def test_old_resolution_is_no_longer_repeated(address, monkeypatch):
    monkeypatch.setattr(outbox, "_REPEAT_INTERVAL", 0.05)
    monkeypatch.setattr(outbox, "_RESOLUTION_PERIOD", 0)
    url, posted = address
    watched = Watched()

    with closing(Alerts(watched, OnFinding(alertmanager=(url,)))):
        watched.read(FULL, 3)
        watched.read(HEALTHY, 3)
        watched.read(snapshot([up(1), down(2), down(3)]), 3)
        wait_until(lambda: sum(alert["labels"]["check"] == "quorum" for (alert,) in posted) > 2, "repeats")

    assert sum(alert["endsAt"] == alert["startsAt"] for (alert,) in posted) == 1


def test_deleted_record_loses_no_resolution(tmp_path):
    watched, file = Watched(), tmp_path / "told"
    with closing(Alerts(watched, keeping(file))):
        watched.read(FULL, 3)
        wait_until(record_file("prod").exists, "the delivery is recorded")
        record_file("prod").unlink()
        watched.read(HEALTHY, 3)
    assert [state for state, _ in told(file)] == ["appeared", "ended"]


def test_open_alert_is_recorded_once_the_disk_works_again(tmp_path):
    watched, file = Watched(), tmp_path / "told"
    record_file("prod").mkdir(parents=True)
    with closing(Alerts(watched, keeping(file))):
        watched.read(FULL, 3)
        wait_until(lambda: told(file), "the alert is sent")
        record_file("prod").rmdir()
    assert sent_for(file, (HEALTHY, 3)) == ["appeared", "ended"]
