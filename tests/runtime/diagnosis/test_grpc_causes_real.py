"""Real etcd judges the table: each provoked error is among the reasons of the code that it is counted as."""

import base64
import json
import re
from collections import Counter
from contextlib import closing
from http.client import HTTPConnection
from urllib.parse import urlsplit

import pytest

from etcdtui.model.findings.grpc_causes import Facts, possible_reasons
from etcdtui.model.releases.versions import parse_version
from tests.support.etcd import running
from tests.support.timeouts import scaled_timeout
from tests.support.tools import binaries, release
from tests.support.waiting import wait_until

KEY = {"key": "YQ=="}
PUT = {"request_put": KEY}
LOCK = {"name": "bA=="}
_FAILED = re.compile(r'grpc_server_handled_total\{grpc_code="(?!OK)(\w+)",grpc_method="(\w+)".* (\d+)')


class Client:
    def __init__(self, url, version):
        self.address = urlsplit(url).netloc
        self.facts = Facts(parse_version(version), may_be_learner=False)

    def request(self, method, path, body=None, headers=None):
        with closing(HTTPConnection(self.address, timeout=scaled_timeout(20))) as connection:
            connection.request(method, path, body, headers or {})
            return connection.getresponse().read().decode()

    def call(self, path, body, headers=None):
        return json.loads(self.request("POST", f"/v3/{path}", json.dumps(body), headers))

    def log_in(self, name):
        return {"Authorization": self.call("auth/authenticate", {"name": name, "password": "x"})["token"]}

    def failures(self):
        lines = _FAILED.findall(self.request("GET", "/metrics"))
        return Counter({(method, code): int(count) for code, method, count in lines})

    def deletions(self):
        return int(re.search(r"(?m)^etcd_mvcc_delete_total (\d+)", self.request("GET", "/metrics"))[1])

    def assert_listed(self, error, path, body, headers=None):
        before = self.failures()
        message = self.call(path, body, headers)["message"]
        # The gateway words a timeout in several ways.
        assert error in message or "Grpc-Timeout" in (headers or ())
        wait_until(lambda: self.failures() - before, "the call is counted")
        ((method, code),) = self.failures() - before
        assert error in [reason.error for reason in possible_reasons(method, code, self.facts)], code


@pytest.mark.slow
@pytest.mark.parametrize(
    "version",
    [pytest.param(item, marks=() if item == release() else pytest.mark.long) for item in binaries()],
)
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
        client.call("auth/role/add", {"name": "another"}, client.log_in("root"))
        check("header is old" if version == "3.5.1" else "auth store is old", "kv/range", KEY, token)
