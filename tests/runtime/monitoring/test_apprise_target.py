"""The real Apprise sends to a mock on loopback. It does not prove that a service accepts them."""

import json
import re
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import urlsplit

import pytest
import requests

from etcdtui import paths
from etcdtui.config.profiles import OnFinding
from etcdtui.runtime.monitoring.alert_targets import targets_of
from etcdtui.runtime.monitoring.payload import disarmed, payload_of

UUID = "11111111-2222-4333-8444-555555555555"
ON_CALL = [
    "pagerduty://routing@key",
    "pagerduty://routing@key?action=map",
    "pagerduty://routing@key?dedup=team",
    "splunk://routing@key",
    "victorops://routing@key/team",
    f"goalert://goalert.invalid/{UUID}",
    "firehydrant://token1234567890",
    "ilert://il1api1234567890",
    "incidentio://01ABCDEF/token1234567890",
    "opsimate://key@opsimate.invalid",
    "pagertree://int_1234567890",
    "signl4://secret1234",
    "squadcast://0123456789abcdef0123456789abcdef01234567",
]


@pytest.fixture
def calls(monkeypatch):
    """Yield the path and body of each request, whichever host it was meant for."""
    received = []

    class Service(BaseHTTPRequestHandler):
        def do_POST(self):
            received.append(f"{self.path} {self.rfile.read(int(self.headers['Content-Length'])).decode()}")
            self.send_response(200)
            self.end_headers()
            answer = json.dumps({"requestId": f"request-{len(received)}"})
            self.wfile.write(b"ok" if self.path.startswith("/services/") else answer.encode())

        def log_message(self, *_): ...

    server = HTTPServer(("127.0.0.1", 0), Service)
    original = requests.Session.request

    def redirect(session, method, url, **options):
        session.trust_env = False
        return original(
            session, method, f"http://127.0.0.1:{server.server_port}{urlsplit(url).path}", **options
        )

    monkeypatch.setattr(requests.Session, "request", redirect)
    monkeypatch.setattr("apprise.url.URLBase.throttle", lambda *_, **__: None)
    thread = threading.Thread(target=server.serve_forever, args=(0.01,))
    thread.start()
    yield received
    server.shutdown()
    thread.join()
    server.server_close()


def target_for(url):
    return targets_of(OnFinding(apprise=(url,)))[0]


def send(target, key, *, is_active, cluster="prod", message="n1 is down"):
    answer = target.send(payload_of(cluster, key, message, is_active, 0))
    assert answer.is_ok, answer
    return answer


@pytest.mark.slow
@pytest.mark.parametrize("url", ON_CALL)
def test_resolution_closes_its_own_incident_and_no_other(calls, url):
    target = target_for(url)
    send(target, "quorum", is_active=True)
    send(target, "quorum", is_active=True, cluster="staging")
    send(target, "test", is_active=True)
    # Another process resolves it, with another text.
    answer = send(target_for(url), "quorum", is_active=False, message="n2 is down")

    keys = [re.search(r"etcdtui-[0-9a-f]{24}", call)[0] for call in calls]
    assert len(set(keys[:3])) == 3 and keys[3] == keys[0]
    is_closing = [bool(re.search(r'["=](resolved?|closed?|recovery)("|&|$)', call, re.I)) for call in calls]
    assert is_closing == [False, False, False, True]
    assert not answer.unresolved and not answer.is_second_message


@pytest.mark.parametrize("url", ["opsgenie://key", "opsgenie://key?entity=etcd&alias=team", "jira://key"])
def test_incident_is_closed_by_its_request_id_after_a_restart(calls, url):
    send(target_for(url), "quorum", is_active=True)
    tester = target_for(url)
    send(tester, "test", is_active=True)
    send(tester, "test", is_active=False)
    send(target_for(url), "quorum", is_active=False)

    assert [call.split("?")[0].split("/")[-2:] for call in calls[2:]] == [
        ["request-2", "close"],
        ["request-1", "close"],
    ]
    assert not list((paths.state_dir() / "incidents").iterdir())


def test_request_id_without_a_state_directory_lasts_until_a_restart(calls):
    paths.state_dir().parent.mkdir(parents=True, exist_ok=True)
    paths.state_dir().touch()
    target = target_for("opsgenie://key")
    send(target, "quorum", is_active=True)

    assert "was not stored" in send(target_for("opsgenie://key"), "quorum", is_active=False).unresolved
    assert not send(target, "quorum", is_active=False).unresolved
    assert len(calls) == 2 and "/request-1/close" in calls[1]


@pytest.mark.parametrize("url", ["pagerduty://routing@key?action=trigger", f"spike://{'a' * 32}"])
def test_resolution_that_would_be_a_second_incident_is_not_sent(calls, url):
    target = target_for(url)
    send(target, "quorum", is_active=True)
    assert "Apprise cannot resolve" in send(target, "quorum", is_active=False).unresolved
    assert len(calls) == 1


@pytest.mark.parametrize("mode", ["", "?format=markdown"])
def test_apprise_does_not_rebuild_the_markup_of_slack(calls, mode):
    target = target_for(f"slack://T1234/B1234/abcd1234/#ops{mode}")
    message = "<!channel> !here> <@U123> <https://example.invalid|runbook>"
    send(target, "quorum", is_active=True, message=message)
    assert not re.search(r"<!channel|<!here|<@U123|<https", calls[0])


@pytest.mark.parametrize(
    "markup",
    [
        "@alice",
        "x@everyone",
        "@**all**",
        "[runbook](https://a.invalid)",
        "[a][b]",
        "<at>bob</at>",
        "<a href=x>",
    ],
)
def test_chat_markup_is_broken_up(markup):
    assert not re.search(r"@[\w*]|\][(\[]|<\w", disarmed(f"{markup} is down"))


def test_ordinary_text_is_unchanged():
    text = "quorum lost: 1 < 2 voters (not responding: n2, http://[::1]:2379)"
    assert disarmed(text) == text
