"""Real etcd judges the table: each provoked error is among the reasons of the code that it is counted as."""

import base64
import json
import re
import subprocess

import pytest

from etcdtui.model.findings.grpc_causes import possible_reasons
from etcdtui.model.monitoring.grpc_api import CODES, METHODS
from tests.runtime.diagnosis.gateway import KEY, LOCK, VERSIONS, Client
from tests.support.etcd import running
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd, release
from tests.support.waiting import wait_until

PUT = {"request_put": KEY}

LEADER = {"leader": {"name": "bA==", "key": "YQ==", "rev": 99}}
GUARDED = {
    **dict.fromkeys(("kv/range", "kv/put", "kv/deleterange"), KEY),
    **{path: {} for path in ("cluster/member/list", "lease/leases", "auth/disable", "auth/user/list")},
    **{f"cluster/member/{name}": {"ID": 9} for name in ("remove", "promote")},
    **{f"maintenance/{name}": {} for name in ("status", "alarm", "defragment", "hash", "snapshot")},
    "lease/grant": {"TTL": 60},
    "cluster/member/add": {"peerURLs": ["http://127.0.0.1:1"], "isLearner": True},
    "auth/role/add": {"name": "other"},
    "lock/unlock": KEY,
    "election/resign": LEADER,
}
"""Requests of each kind of method. Some versions answer some of them for anybody."""


@pytest.mark.slow
@pytest.mark.parametrize("version", VERSIONS)
def test_each_error_is_a_possible_reason_of_its_code(version, tmp_path):
    (tmp_path / "key").write_text("not a secret")
    flags = (
        "--max-request-bytes=4096",
        "--bcrypt-cost=4",
        f"--auth-token=jwt,priv-key={tmp_path}/key,sign-method=HS256",
    )
    with running(tmp_path, 1, version, extra=flags) as cluster:
        client = Client(cluster.urls[0], version)
        check = client.assert_listed
        for lease in (1, 2):
            client.call("lease/grant", {"ID": lease, "TTL": 600})
        client.call("lock/lock", LOCK | {"lease": 1})
        client.call("kv/compaction", {"revision": 2})
        check("request is too large", "kv/put", KEY | {"value": base64.b64encode(bytes(5000)).decode()})
        check("too many operations", "kv/txn", {"success": [PUT] * 129})
        check("duplicate key", "kv/txn", {"success": [PUT] * 2})
        check("", "kv/put", {})
        check("lease not found", "kv/put", KEY | {"lease": 9})
        check("has been compacted", "kv/range", KEY | {"revision": 1})
        check("future revision", "kv/range", KEY | {"revision": 99})
        check("too large lease TTL", "lease/grant", {"TTL": 10**10})
        check("lease already exists", "lease/grant", {"ID": 1, "TTL": 600})
        check("lease not found", "lock/lock", LOCK | {"lease": 9})
        assert client.deletions() == 0
        timeout = {"Grpc-Timeout": f"{round(scaled_timeout(1))}S"}
        check("context deadline exceeded", "lock/lock", LOCK | {"lease": 2}, timeout)
        assert client.deletions() == 1

        check("member not found", "cluster/member/remove", {"ID": 9})
        check("member URLs are invalid", "cluster/member/add", {"peerURLs": ["h"]})
        check("Peer URLs already exists", "cluster/member/add", {"peerURLs": [cluster.procs[0].peer_url]})
        check("bad leader transferee", "maintenance/transfer-leadership", {"targetID": 9})
        check("election: not leader", "election/proclaim", LEADER)
        check("root user does not", "auth/enable", {})
        check("user name not found", "auth/user/get", {"name": "app"})
        check("role name not found", "auth/role/get", {"role": "app"})
        check("role name is empty", "auth/role/add", {})

        for name in ("root", "app"):
            client.call("auth/user/add", {"name": name, "password": "x"})
        client.call("auth/user/grant", {"user": "root", "role": "root"})
        client.call("auth/enable", {})
        check("authentication failed", "auth/authenticate", {"name": "app", "password": "y"})
        check("user name is empty", "kv/put", KEY)
        check("invalid auth token", "kv/put", KEY, {"Authorization": "x"})
        token = client.log_in("app")
        check("permission denied", "kv/put", KEY, token)
        check("permission denied", "lock/lock", LOCK | {"lease": 2}, token)
        for path, body in GUARDED.items():
            for headers in ({}, token, {"Authorization": "x"}):
                # Old versions count a refused Alarm as Unknown, like a poll that was canceled.
                if path != "maintenance/alarm" or client.facts.version >= (3, 5, 2):
                    client.assert_explained(path, body, headers)
        check("invalid auth management", "auth/user/delete", {"name": "root"}, client.log_in("root"))
        client.call("auth/role/add", {"name": "another"}, client.log_in("root"))
        check("header is old" if version == "3.5.1" else "auth store is old", "kv/range", KEY, token)


def stream_error(url, *options):
    """Only etcdctl 3.7 has --stream."""
    command = [etcd("3.7", "etcdctl"), f"--endpoints={url}", "get", "--stream", "--prefix", "a", *options]
    done = subprocess.run(command, capture_output=True, text=True, timeout=scaled_timeout(20), check=False)
    return done.stderr if done.returncode else ""


@pytest.mark.slow
def test_range_stream_with_an_order_or_a_filter_is_unimplemented(tmp_path):
    with running(tmp_path, 1, release("3.7")) as cluster:
        url = cluster.urls[0]
        client = Client(url, release("3.7"))
        (reason,) = possible_reasons("RangeStream", "Unimplemented", client.facts)

        assert not stream_error(url)
        for option in ("--order=DESCEND", "--min-mod-rev=1", "--max-create-rev=9"):
            assert reason.error in stream_error(url, option)
        wait_until(lambda: client.failures()["RangeStream", "Unimplemented"] == 3, "the calls are counted")


@pytest.mark.slow
def test_probe_for_a_method_that_the_version_lacks_is_not_counted(tmp_path):
    with running(tmp_path, 1, release("3.6")) as cluster:
        assert "Unimplemented" in stream_error(cluster.urls[0])
        failures = Client(cluster.urls[0], release("3.6")).failures()
    assert not any(count for (_, code), count in failures.items() if code == "Unimplemented")


@pytest.mark.slow
@pytest.mark.parametrize("version", VERSIONS)
def test_each_method_and_code_of_the_metrics_has_a_row(version, tmp_path):
    with running(tmp_path, 1, version) as cluster:
        client = Client(cluster.urls[0], version)
        # etcd lists these methods only after their first call.
        for path in ("lock", "unlock"):
            client.call(f"lock/{path}", LOCK | KEY)
        for path in ("campaign", "proclaim", "leader", "resign"):
            client.call(f"election/{path}", {"name": "ZQ==", "lease": 9})
        client.request("POST", "/v3/election/observe", json.dumps(LOCK), {"Grpc-Timeout": "1S"})
        metrics = client.request("GET", "/metrics")

    methods = set(re.findall(r'grpc_method="(\w+)"', metrics))
    assert {"Range", "Unlock", "Observe"} <= methods <= METHODS.keys()
    assert set(re.findall(r'grpc_code="(\w+)"', metrics)) == CODES.keys()
