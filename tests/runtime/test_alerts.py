"""Critical findings are told once when they appear, and once when they end."""

from __future__ import annotations

import json
import sys
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest

from etcdtui.config.profiles import EndpointsProfile, OnFinding, UiSettings
from etcdtui.model.cluster import Alarm, ClusterSnapshot
from etcdtui.model.events import Severity
from etcdtui.runtime import alerts
from etcdtui.runtime.alerts import Alerts, told_file
from etcdtui.runtime.fleet import Fleet
from tests.model.build import snapshot, up
from tests.support.etcd import free_ports
from tests.support.patience import patience

HEALTHY = snapshot([up(1), up(2), up(3)], alarms=())
FULL = snapshot([up(1), up(2), up(3)], alarms=[Alarm(1, "NOSPACE")])


class Watched:
    """What alerts need of a session."""

    profile = "prod"

    def __init__(self) -> None:
        self.watchers: list[Callable[[ClusterSnapshot], None]] = []
        self.notes: list[str] = []
        self.at = 100.0

    def can_judge(self, snapshot: ClusterSnapshot) -> bool:
        return True

    def subscribe(self, callback: Callable[[ClusterSnapshot], None]) -> Callable[[], None]:
        self.watchers.append(callback)
        return lambda: self.watchers.remove(callback)

    def note(self, severity: Severity, text: str) -> None:
        self.notes.append(text)

    def read(self, shot: ClusterSnapshot, times: int = 1) -> None:
        for _ in range(times):
            self.at += shot.refresh
            for watcher in list(self.watchers):
                watcher(replace(shot, taken_at=self.at))


def keeping(file: Path) -> OnFinding:
    """Have a program write down what it is told."""
    program = "import sys, os; open(sys.argv[1], 'a').write(sys.stdin.read() + chr(10))"
    return OnFinding(command=(sys.executable, "-c", program, str(file)))


def told(file: Path) -> list[tuple[str, str]]:
    lines = file.read_text().splitlines() if file.exists() else []
    return [(each["state"], each["message"]) for each in map(json.loads, lines)]


def test_a_finding_is_told_once_by_whoever_sees_it(tmp_path: Path) -> None:
    watched, file = Watched(), tmp_path / "told"
    both = [Alerts(watched, keeping(file)) for _ in range(2)]
    watched.read(HEALTHY, 3)
    watched.read(FULL)
    watched.read(HEALTHY, 3)  # for a single reading: no news
    watched.read(FULL, 4)
    for each in both:
        each.close()
    assert told(file) == [("appeared", "NOSPACE on n1")]
    # The next recorder finds it healed.
    again = Alerts(watched, keeping(file))
    watched.read(HEALTHY, 3)
    again.close()
    assert told(file)[1:] == [("ended", "NOSPACE on n1")]
    assert not watched.notes


def test_what_was_told_before_is_known_in_every_format(tmp_path: Path) -> None:
    before = {"alarms": "NOSPACE on n1"}
    record = told_file("prod")
    record.parent.mkdir(parents=True, exist_ok=True)
    formats: list[Any] = [before, {"format": 1, "told": before}, {"format": 2, "told": [before]}]
    for number, written in enumerate(formats):
        record.write_text(json.dumps(written))
        watched, file = Watched(), tmp_path / str(number)
        alert = Alerts(watched, keeping(file))
        watched.read(FULL, 3)
        alert.close()
        # What a later version has written says nothing: twice is better than never.
        assert told(file) == ([("appeared", "NOSPACE on n1")] if number == 2 else [])
    assert json.loads(record.read_text())["format"] == 1


def test_a_cluster_that_nobody_has_on_the_screen_is_told_of(tmp_path: Path) -> None:
    (port,) = free_ports(1)
    file, silent = tmp_path / "told", (f"127.0.0.1:{port}",)
    fleet = Fleet(
        [EndpointsProfile(name="gone", endpoints=silent, on_finding=keeping(file))],
        lambda _: UiSettings(refresh=0.1, timeout=0.2),
    )
    try:
        fleet.start()
        deadline = time.monotonic() + patience(30)
        while not told(file):
            assert time.monotonic() < deadline
            time.sleep(0.02)
    finally:
        fleet.close()
    assert told(file)[0][0] == "appeared"


def test_what_a_member_says_is_no_code(tmp_path: Path) -> None:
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
    posted: list[dict[str, str]] = []

    class Hook(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            if self.path.startswith("/moved"):
                self.send_response(302)
                self.send_header("Location", "/secret")
            else:
                posted.append(json.loads(body))
                self.send_response(500 if len(posted) == 1 else 200)
            self.end_headers()

        def log_message(self, *_: object) -> None: ...

    server = HTTPServer(("127.0.0.1", 0), Hook)
    thread = threading.Thread(target=server.serve_forever)
    thread.start()
    yield f"http://127.0.0.1:{server.server_port}", posted
    server.shutdown()
    thread.join()
    server.server_close()


def test_json_is_posted_again_until_it_is_taken(
    address: tuple[str, list[dict[str, str]]], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(alerts, "_AGAIN", (0.05, 0.05))
    url, posted = address
    watched = Watched()
    alert = Alerts(watched, OnFinding(url=f"{url}/hook/token"))
    watched.read(FULL, 3)
    deadline = time.monotonic() + patience(20)
    while len(posted) < 2:
        assert time.monotonic() < deadline
        time.sleep(0.01)
    alert.close()
    assert posted[0] == posted[1]
    assert posted[0]["text"] == "prod: NOSPACE on n1"
    assert not watched.notes


def test_what_cannot_be_told_is_noted_without_the_token(
    address: tuple[str, list[dict[str, str]]], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(alerts, "_AGAIN", ())
    watched = Watched()
    alert = Alerts(watched, OnFinding(("/no/such/program",), f"{address[0]}/moved/token"))
    watched.read(FULL, 3)
    alert.close()
    assert watched.notes == [
        "on_finding: /no/such/program: No such file or directory",
        "on_finding: 127.0.0.1: 302",
    ]
    assert not address[1]
