"""The finding `flood` and `diagnose --clients`, on a real etcd."""

import contextlib
import itertools
import json
import random
from types import SimpleNamespace

import pytest

from etcdtui.etcd.rpc import dial
from etcdtui.model.cluster import ClusterState, EndpointRow, Member
from etcdtui.model.findings.logs import log_findings
from etcdtui.providers.endpoints import EndpointsProvider, target
from etcdtui.runtime.diagnosis import floods, slow_clients
from etcdtui.runtime.diagnosis.logs import read_log
from tests.cli.commands.runs import put_all, secret
from tests.support.consoles import ready, session_on
from tests.support.etcd import raise_alarm, running


def flood_findings(cli, url):
    # The search for a flood has a time limit, which grows with the timeout.
    findings = cli.json("diagnose", "--endpoints", url, "--timeout", "10s", "-o", "json")
    return [item for item in findings if item["check"] == "flood"]


@pytest.mark.slow
def test_only_a_large_dominating_kind_is_a_flood(tmp_path, cli, monkeypatch):
    monkeypatch.setattr("etcdtui.model.findings.floods.MIN_OBJECTS", 1500)
    value = secret("a", managedFields=[{"manager": "runner"}], annotations={"a": "x" * 5000})
    with running(tmp_path / "etcd", 1) as cluster, contextlib.closing(dial(target(cluster.urls[0]))) as api:

        def fill(prefix, count):
            put_all(api, {f"{prefix}{number:05}": value for number in range(count)})

        fill("/registry/namespaces/", 2)
        api.put(b"/registry/namespaces/default", value, 20)
        fill("/registry/secrets/ci/", 1200)
        assert not flood_findings(cli, cluster.urls[0])
        fill("/registry/secrets/ci/", 1600)
        (finding,) = flood_findings(cli, cluster.urls[0])
        assert finding["message"].startswith("/registry/secrets/ci/ has 1,600 keys")
        assert "stop runner first" in finding["manual"]
        assert "purge /registry/secrets/ci/ --dry-run" in finding["manual"]

        # The search ends before it reaches the namespace, and the other Secrets must not be purged.
        put_all(api, {f"/registry/secrets/a{number}/token": value for number in range(300)})
        (finding,) = flood_findings(cli, cluster.urls[0])
        assert finding["message"].startswith("/registry/secrets/ has 1,900 keys")
        assert "space /registry/secrets/ before" in finding["manual"] and "--dry-run" not in finding["manual"]

        api.delete(b"/registry/secrets/", 20, end=b"/registry/secrets0")
        fill("/registry/pods/ci/", 1600)
        assert not flood_findings(cli, cluster.urls[0])


def test_prefix_that_keeps_growing_is_a_flood_and_a_burst_is_not(tmp_path, monkeypatch):
    monkeypatch.setattr(floods, "_MIN_DATABASE_BYTES", 0)
    with (
        running(tmp_path / "etcd", 1, extra=("--quota-backend-bytes=100000000",)) as cluster,
        contextlib.closing(dial(target(cluster.urls[0]))) as api,
        session_on(EndpointsProvider("prod", cluster.urls), tmp_path) as session,
    ):
        numbers, clock = itertools.count(), SimpleNamespace(now=0)

        def create(count, namespace="ci", writer="runner"):
            value = secret("a", managedFields=[{"manager": writer}])
            put_all(api, {f"/registry/secrets/{namespace}/{next(numbers):05}": value for _ in range(count)})

        def messages(*keys_per_second):
            def sleep(seconds):
                clock.now += seconds
                create(next(counts))

            counts = iter(keys_per_second)
            monkeypatch.setattr(floods, "time", SimpleNamespace(monotonic=lambda: clock.now, sleep=sleep))
            return [finding.message for finding in floods.find_flood(session, ready(session, 1))]

        create(100, "apps", "helm")
        create(500, "build")
        create(500)
        assert not messages(0) and not messages(30, 0)
        (message,) = messages(30, 20)
        assert message.startswith("/registry/secrets/ has 1,130 keys")
        assert "written by runner; it grows by 20 per second, which fills the quota in " in message


@pytest.mark.slow
def test_one_application_is_a_flood_only_near_the_quota(tmp_path, cli):
    with (
        running(tmp_path / "etcd", 1, extra=("--quota-backend-bytes=4000000",)) as cluster,
        contextlib.closing(dial(target(cluster.urls[0]))) as api,
    ):
        put_all(api, {f"/app/jobs/{number:05}": b"x" * 700 for number in range(1100)})
        assert not flood_findings(cli, cluster.urls[0])
        raise_alarm(cluster.urls[0], api.status(20).member_id, "NOSPACE")
        assert flood_findings(cli, cluster.urls[0])[0]["message"].startswith("/app/jobs/ has 1,100 keys")
        result = cli("diagnose", "--endpoints", cluster.urls[0], "--clients")
        assert "clients: this needs the members' logs" in result.stdout


PODS = 'key:"/registry/pods/%s" range_end:"/registry/pods0" limit:500 '


def stats(remote, request):
    fields = {"remote": remote, "response size": 5000, "request content": request}
    return json.dumps({"level": "warn", "msg": "request stats", **fields})


def applied(request):
    fields = {"request": request, "response": "range_response_count:3 size:5000"}
    return json.dumps({"level": "warn", "msg": "apply request took too long", **fields})


OLD = (
    r'2026-01-01 00:00:00.000000 W | etcdserver: read-only range request "key:\"/a/\" range_end:\"/a0\" "'
    ' with result "range_response_count:9 size:70" took too long (150ms) to execute'
)


def test_requests_are_grouped_by_client_and_range_and_counted_once():
    lines = [stats("10.0.0.7:1", PODS % ""), stats("10.0.0.7:2", PODS % "b/c"), *[applied(PODS % "")] * 3]
    assert slow_clients.top_groups([*lines, OLD, stats("[fd00::1]:5", 'key:"k"')], 10) == [
        ("10.0.0.7", "/registry/pods/*", 2, 10000),
        ("", "/registry/pods/*", 1, 5000),
        ("fd00::1", "k", 1, 5000),
        ("", "/a/*", 1, 70),
    ]


def test_finding_names_the_host_of_the_top_client():
    lines = [applied(PODS % "")] * 200 + [stats("10.0.0.7:1", PODS % "")]
    member = Member(1, "n2", ("http://10.0.0.7:2380",), ())
    state, row = ClusterState("c", members=(member,)), EndpointRow("http://n1:2379")
    (finding,) = log_findings(state, row, read_log(state, row, lines))
    assert "10.0.0.7 (host of n2): /registry/pods/*" in finding.message


def test_damaged_lines_raise_nothing():
    generator = random.Random(1)
    for _ in range(2000):
        line = list(generator.choice((OLD, stats("a:1", PODS), applied(PODS))))
        line[generator.randrange(len(line))] = generator.choice(('"', "\\", "", "{", "\x1b"))
        assert all("\x1b" not in group.describe({}) for group in slow_clients.top_groups(["".join(line)], 3))


def test_addresses_resolve_to_running_pods_and_nodes(monkeypatch):
    def stored(**status):
        return json.dumps({"apiVersion": "v1", "kind": "Any", "status": status}).encode()

    objects = {
        b"/registry/pods/ci/lister": stored(podIPs=[{"ip": "10.0.0.7"}]),
        b"/registry/pods/ci/old": stored(podIPs=[{"ip": "10.0.0.7"}], phase="Succeeded"),
        b"/registry/pods/ci/other": stored(podIPs=[{"ip": "10.0.0.77"}]),
        b"/registry/minions/worker": stored(addresses=[{"address": "10.1.0.1"}]),
    }
    keys = [SimpleNamespace(key=key, value=value) for key, value in objects.items()]
    monkeypatch.setattr(
        slow_clients.KeyReader, "scan", lambda _, a, b: (kv for kv in keys if a <= kv.key < b)
    )
    names = slow_clients.resolve(None, SimpleNamespace(members=()), {"10.0.0.7", "10.1.0.1"})
    assert (names["10.0.0.7"], names["10.1.0.1"]) == ("pod ci/lister", "node worker")
