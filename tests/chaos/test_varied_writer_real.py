"""The varied writer notices each kind of lost write, and accepts etcd's normal behavior."""

import contextlib

import pytest

from etcdtui.errors import Unreachable
from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.values import prefix_range
from tests.support.etcd import running
from tests.support.varied_writer import VariedWriter
from tests.support.waiting import wait_until


@pytest.fixture(scope="module")
def url(tmp_path_factory):
    with running(tmp_path_factory.mktemp("varied"), 1, heartbeat_ms=10, election_ms=100) as cluster:
        yield cluster.urls[0]


def connect(url):
    return dial(Target(url, url.removeprefix("http://")))


class Faulty:
    """An endpoint that passes each varied request to `change`."""

    def __init__(self, url, change):
        self._api = connect(url)
        self._change = change

    def __getattr__(self, name):
        return getattr(self._api, name)

    def change(self, call, timeout, **fields):
        return self._change(self._api, call, timeout, fields)


def tally(url, name, change):
    def reach(url):
        return Faulty(url, change)

    with VariedWriter([url], seed=1, reach=reach, pause=0, prefix=f"{name}/".encode()) as writer:
        writer.wait_for(300)
    return writer.verify()


@pytest.mark.slow
def test_lost_requests_and_responses_are_no_lost_writes(url):
    calls = []

    def change(api, call, timeout, fields):
        calls.append(call)
        if len(calls) % 30 == 0:
            raise Unreachable("the request is lost")
        response = api.change(call, timeout, **fields)
        if len(calls) % 30 == 15:
            raise Unreachable("the response is lost")
        return response

    assert not tally(url, "errors", change).lost


@pytest.mark.slow
def test_expired_keys_are_no_lost_writes(url):
    with VariedWriter([url], seed=1, pause=0, prefix=b"expiry/") as writer:
        writer.wait_for(200)

    with contextlib.closing(connect(url)) as api:

        def has_expired():
            page = api.read_range(*prefix_range(b"expiry/"), 5)
            return not page.containing(b"/expiring/")

        wait_until(has_expired, "the leases expire")
    assert not writer.verify().lost


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["repeated value", "deletion", "transaction", "revocation"])
def test_single_dropped_write_is_noticed(url, kind):
    dropped = []

    def is_victim(api, call, fields):
        if call == "Put":
            return kind == "repeated value" and fields["value"] == b"ok" and api.get(fields["key"], 5)
        if call == "DeleteRange":
            return kind == "deletion" and api.read_range(fields["key"], fields["range_end"], 5).count
        if call == "Txn":
            is_unconditional = fields["compare"][0]["key"].endswith(b"/none")
            return kind == "transaction" and is_unconditional and len(fields["success"]) < 4
        return kind == "revocation" and call == "LeaseRevoke"

    def change(api, call, timeout, fields):
        if dropped or not is_victim(api, call, fields):
            return api.change(call, timeout, **fields)
        dropped.append(call)
        return api.change("Put", timeout, key=b"elsewhere", value=b"")

    assert tally(url, kind, change).lost
    assert dropped
