"""The tables are complete. `test_grpc_causes_real.py` asks etcd for its methods and codes."""

import re
from pathlib import Path

import pytest

from etcdtui.model.findings.grpc_causes import EXCUSES, NEVER_COUNTED, REASONS, MemberFacts, possible_reasons
from etcdtui.model.monitoring.grpc_api import CODES, METHODS

ERRORS = {
    tuple(line.split(" ", 1))
    for line in Path(__file__).with_name("etcd_errors.txt").read_text(encoding="utf-8").splitlines()[1:]
}
COUNTED_AS = {
    "too many requests": "Unknown",
    "re-configuration failed due to not enough started members": "Unknown",
}
"""The server returns these without their code."""


def test_each_error_of_etcd_has_a_row():
    def has_row(code, message):
        return any(
            part and part in message
            for method in METHODS
            for reason in possible_reasons(method, COUNTED_AS.get(message, code), MemberFacts())
            for part in (reason.error, *reason.also)
        )

    assert {message for code, message in ERRORS if not has_row(code, message)} == NEVER_COUNTED.keys()


def test_list_has_the_errors_of_the_sources_in_the_module_cache():
    files = list(Path.home().glob("go/pkg/mod/go.etcd.io/etcd/api/*/v3rpc/rpctypes/error.go"))
    if not files:
        pytest.skip("Go's module cache has no source of etcd")
    for file in files:
        errors = re.findall(r'codes\.(\w+), "(?:etcdserver: )?([^"]+)"', file.read_text(encoding="utf-8"))
        assert errors and set(errors) <= ERRORS


def test_rows_name_only_known_methods_and_codes():
    assert {method for row in (*REASONS, *EXCUSES) for method in row.methods} <= METHODS.keys()
    codes = [code for method in METHODS.values() for code in (*method.normal, *method.harmless)]
    codes += [code for reason in REASONS for code in reason.codes] + [excuse.code for excuse in EXCUSES]
    assert set(codes) <= CODES.keys()
