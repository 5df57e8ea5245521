"""The real Apprise sends to a mock on loopback. It does not prove that a service accepts them."""

import json
import re
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, unquote, urlsplit

import apprise
import pytest
import requests

from etcdtui.config.profiles import OnFinding
from etcdtui.runtime.monitoring import opsgenie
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
    "teampager://1234567890/tpwh_secret1234",
]


OPSGENIE = ["opsgenie://key", "opsgenie://key?entity=etcd&alias=a/b%20c&region=eu", "jira://key"]


class AlertApi:
    """Opsgenie as https://docs.opsgenie.com/docs/alert-api describes it."""

    def __init__(self):
        self.open = {}
        """The ID of each open alert, by alias."""
        self.pages = 0
        self.paged = []
        """The name of each responder of a new alert."""
        self.results = {}
        self.failure = ""
        self.shows_results = True
        self.status = 202

    def post(self, target, body):
        url = urlsplit(target)
        path = [unquote(part) for part in url.path.partition("/v2/alerts")[2].split("/")[1:]]
        failure = self.failure
        if self.status == 202 and not failure:
            failure = self._close(path, dict(parse_qsl(url.query))) if path else self._create(body)

        request_id = f"request-{len(self.results)}"
        self.results[request_id] = [None, {"success": not failure, "status": failure or "Done"}]
        return self.status, {"requestId": request_id}

    def _create(self, body):
        alias = body["alias"]
        if alias not in self.open:
            self.pages += 1
            self.paged += [item.get("name") or item["username"] for item in body.get("responders", ())]
            self.open[alias] = f"alert-{self.pages}"
        return ""

    def _close(self, path, query):
        for alias, alert_id in self.open.items():
            if path == [alias if query.get("identifierType") == "alias" else alert_id, "close"]:
                del self.open[alias]
                return ""
        return "Alert does not exist"

    def get(self, target):
        """The first query for a result comes too early."""
        if not self.shows_results:
            return 403, {"message": "Forbidden"}
        result = self.results[target.rpartition("/requests/")[2]].pop(0)
        return (200, {"data": result}) if result else (404, {})


@pytest.fixture
def alert_api(calls, monkeypatch):
    monkeypatch.setattr(opsgenie, "_POLL_INTERVAL", 0)
    return calls.alert_api


class Calls(list):
    def __init__(self):
        self.alert_api = AlertApi()


@pytest.fixture
def calls(monkeypatch):
    """Yield the path and body of each POST, whichever host it was meant for."""
    received = Calls()

    class Service(BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers["Content-Length"])).decode()
            received.append(f"{self.path} {body}")
            if self.headers.get("Authorization", "").startswith("GenieKey key"):
                self.reply(*received.alert_api.post(self.path, json.loads(body)))
            else:
                self.reply(200, {"requestId": "request"})

        def do_GET(self):
            self.reply(*received.alert_api.get(self.path))

        def reply(self, status, answer):
            self.send_response(status)
            self.end_headers()
            self.wfile.write(b"ok" if self.path.startswith("/services/") else json.dumps(answer).encode())

        def log_message(self, *_): ...

    server = HTTPServer(("127.0.0.1", 0), Service)
    original = requests.Session.request

    def redirect(session, method, url, **options):
        session.trust_env = False
        local = urlsplit(url)._replace(scheme="http", netloc=f"127.0.0.1:{server.server_port}")
        return original(session, method, local.geturl(), **options)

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


@pytest.mark.slow
def test_every_plugin_that_resolves_incidents_is_tested():
    tested = {type(apprise.Apprise.instantiate(url)) for url in (*ON_CALL, *OPSGENIE)}
    assert tested == {
        plugin
        for plugin in apprise.plugins.N_MGR.plugins()
        if "map" in plugin.template_args.get("action", {}).get("values", ())
    }


@pytest.mark.parametrize("url", OPSGENIE)
def test_opsgenie_alert_is_closed_so_that_the_next_outage_pages(alert_api, url):
    send(target_for(url), "alarms", is_active=True)
    other = dict(alert_api.open)
    # Each target is new, as after a restart.
    for _ in range(2):
        send(target_for(url), "quorum", is_active=True)
        answer = send(target_for(url), "quorum", is_active=False)
        assert not answer.unresolved and not answer.is_second_message
        assert alert_api.open == other
    assert alert_api.pages == 3


@pytest.mark.parametrize("service", opsgenie.SERVICES)
@pytest.mark.parametrize(
    "addresses",
    [
        ["key/%23dba/%23platform/@ann"],
        ["key/%23dba/%23platform/@ann?batch=no"],
        ["key/%23dba", "key/%23platform/@ann"],
    ],
)
def test_every_responder_is_paged_in_every_outage(alert_api, service, addresses):
    urls = [f"{service}://{address}" for address in addresses]
    for _ in range(2):
        alert_api.paged.clear()
        for url in urls:
            send(target_for(url), "quorum", is_active=True)
        assert sorted(alert_api.paged) == ["ann", "dba", "platform"]

        for url in urls:
            assert not send(target_for(url), "quorum", is_active=False).unresolved
        assert not alert_api.open


def test_keys_of_two_teams_get_an_alert_each(alert_api):
    send(target_for("opsgenie://key-of-dba, opsgenie://key-of-platform"), "quorum", is_active=True)
    assert alert_api.pages == 2
    assert not any("key-of" in alias for alias in alert_api.open)


def test_same_responders_are_paged_once_however_the_url_is_written(alert_api):
    send(target_for("opsgenie://key/%23dba/%23platform"), "quorum", is_active=True)
    edited = target_for("opsgenie://key/%23platform/%23dba?priority=1")
    send(edited, "quorum", is_active=True)
    assert alert_api.pages == 1

    send(edited, "quorum", is_active=False)
    assert not alert_api.open


@pytest.mark.parametrize(("count", "paged"), [(50, 50), (51, 0)])
def test_responders_above_the_limit_are_not_dropped_silently(alert_api, count, paged):
    target = target_for("opsgenie://key/" + "/".join(f"%23team{number}" for number in range(count)))
    answer = target.send(payload_of("prod", "quorum", "n1 is down", is_active=True, wall_time=0))
    assert (answer.is_ok, len(alert_api.paged)) == (bool(paged), paged)
    assert answer.is_ok or "only 50 responders" in answer.text


def test_opsgenie_request_that_fails_after_it_was_accepted_is_reported(alert_api):
    target = target_for("opsgenie://key")
    assert send(target, "quorum", is_active=False).unresolved == "no alert was closed: Alert does not exist"

    alert_api.failure = "Integration is disabled."
    answer = target.send(payload_of("prod", "quorum", "n1 is down", is_active=True, wall_time=0))
    assert (answer.is_ok, answer.text) == (False, "opsgenie: no alert was created: Integration is disabled.")


def test_opsgenie_key_that_may_not_read_results_still_delivers(alert_api):
    alert_api.shows_results = False
    target = target_for("opsgenie://key")
    send(target, "quorum", is_active=True)
    assert not send(target, "quorum", is_active=False).unresolved
    assert (alert_api.pages, alert_api.open) == (1, {})


def test_opsgenie_close_that_is_rejected_is_a_failed_delivery(alert_api):
    alert_api.status = 429
    payload = payload_of("prod", "quorum", "n1 is down", is_active=False, wall_time=0)
    answer = target_for("jira://key").send(payload)
    assert (answer.is_ok, answer.text) == (False, "jira: HTTP 429")


@pytest.mark.parametrize(
    ("cluster", "digest"), [("prod", "db50e43336c764658be24d96"), ("admin@prod", "6f07ee488559444cffeae5d9")]
)
@pytest.mark.parametrize("shows_results", [True, False])
def test_alert_that_an_earlier_release_has_opened_is_closed(alert_api, cluster, digest, shows_results):
    alert_api.shows_results = shows_results
    alert_api.open[f"etcdtui-{digest}"] = "old"
    answer = send(target_for("opsgenie://key/%23dba"), "quorum", is_active=False, cluster=cluster)
    assert not alert_api.open and not answer.unresolved


def test_alert_that_an_earlier_release_has_left_open_holds_back_no_page(alert_api):
    alert_api.open["etcdtui-db50e43336c764658be24d96"] = "old"
    target = target_for("opsgenie://key/%23dba")
    send(target, "quorum", is_active=True)
    assert alert_api.paged == ["dba"]

    send(target, "quorum", is_active=False)
    assert not alert_api.open


def test_profile_name_reaches_an_on_call_service_unchanged(calls, alert_api):
    send(target_for("opsgenie://key"), "quorum", is_active=True, cluster="admin@prod")
    alert = json.loads(calls[0].partition(" ")[2])
    assert (alert["message"], alert["description"]) == ("etcd cluster admin@prod", "admin@prod: n1 is down")


@pytest.mark.parametrize(
    "url", ["pagerduty://routing@key?action=trigger", f"spike://{'a' * 32}", "jira://key?:success=new"]
)
def test_resolution_that_would_be_a_second_incident_is_not_sent(calls, alert_api, url):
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
