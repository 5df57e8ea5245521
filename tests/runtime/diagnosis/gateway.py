"""A client of etcd's HTTP API, which also reads the counters of its errors."""

import json
import re
from collections import Counter
from contextlib import closing
from http.client import HTTPConnection
from urllib.parse import urlsplit

import pytest

from etcdtui.model.findings.grpc_causes import MemberFacts, possible_reasons
from etcdtui.model.monitoring.grpc_api import is_error
from etcdtui.model.releases.versions import parse_version
from tests.support.timeouts import scaled_timeout
from tests.support.tools import binaries, release
from tests.support.waiting import wait_until

KEY = {"key": "YQ=="}
LOCK = {"name": "bA=="}
_FAILED = re.compile(r'grpc_server_handled_total\{grpc_code="(?!OK)(\w+)",grpc_method="(\w+)".* (\d+)')
VERSIONS = [pytest.param(item, marks=() if item == release() else pytest.mark.long) for item in binaries()]


class Client:
    def __init__(self, url, version):
        self.address = urlsplit(url).netloc
        self.facts = MemberFacts(parse_version(version), may_be_learner=False)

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

    def assert_explained(self, path, body, headers=None):
        """If etcd refuses the request, its code is shown, and its message is among the reasons."""
        before = self.failures()
        response = self.request("POST", f"/v3/{path}", json.dumps(body), headers)
        if '"message":' in response:
            wait_until(lambda: self.failures() - before, f"{path} is counted")
            ((method, code),) = self.failures() - before
            errors = [reason.error for reason in possible_reasons(method, code, self.facts)]
            assert is_error(method, code) and any(error and error in response for error in errors), response
