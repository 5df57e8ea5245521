"""Refusals on real etcd, as a user sees them. Each command is a process of its own."""

import os
import subprocess
import sys
import threading
from contextlib import closing, contextmanager

import pytest

from etcdtui.model.clues.clue import ClueKind
from tests.runtime.diagnosis.gateway import KEY, LOCK, VERSIONS, Client
from tests.support.consoles import cluster, console, do, done, ready
from tests.support.etcd import running
from tests.support.timeouts import scaled_timeout
from tests.support.tmux import Console
from tests.support.tools import release
from tests.support.waiting import wait_until

ROOT = ("--user", "root:x")
SHOWN = ("gRPC errors", "refused requests", "failed calls")


@contextmanager
def member(tmp_path, version):
    with running(tmp_path, 1, version, extra=("--bcrypt-cost=4",)) as etcd:
        yield Client(etcd.urls[0], version)


def enable_auth(client):
    for name in ("root", "app"):
        client.call("auth/user/add", {"name": name, "password": "x"})
    client.call("auth/user/grant", {"user": "root", "role": "root"})
    client.call("auth/enable", {})


def etcdtui(client, *words):
    argv = [sys.executable, "-m", "etcdtui", *words, "--endpoints", f"http://{client.address}"]
    return subprocess.run(
        argv,
        capture_output=True,
        text=True,
        stdin=subprocess.DEVNULL,
        timeout=scaled_timeout(60),
        check=False,
    )


@pytest.mark.long
@pytest.mark.parametrize("has_auth", [False, True])
@pytest.mark.parametrize("version", VERSIONS)
def test_own_calls_and_healthy_clients_are_quiet(version, has_auth, tmp_path):
    with member(tmp_path, version) as client:
        for lease in (1, 2):
            client.call("lease/grant", {"ID": lease, "TTL": 600})
        client.call("lock/lock", LOCK | {"lease": 1})
        if has_auth:
            enable_auth(client)
        headers = {"Grpc-Timeout": "1S", **(client.log_in("root") if has_auth else {})}
        for _ in range(2):
            client.request("POST", "/v3/lock/lock", '{"name": "bA==", "lease": 2}', headers)
            client.request("POST", "/v3/election/observe", '{"name": "ZQ=="}', headers)
            client.call("lease/revoke", {"ID": 9}, headers)

        etcdtui(client, "status")
        for user in (ROOT, ("--user", "app:x"), ROOT):
            output = etcdtui(client, "diagnose", *user).stdout
            assert output and not any(words in output for words in SHOWN), output
        assert client.failures().total()


@pytest.mark.slow
def test_one_refusal_beside_our_own_is_evidence_and_keeps_the_exit_code(tmp_path):
    with member(tmp_path, release()) as client:
        enable_auth(client)
        before = etcdtui(client, "diagnose", *ROOT)
        client.call("kv/range", KEY)
        after = etcdtui(client, "diagnose", *ROOT)

    assert "gRPC errors" not in before.stdout and after.returncode == before.returncode
    assert "since etcd started" in after.stdout and ": 1 Range InvalidArgument\n" in after.stdout


@pytest.mark.long
def test_slow_client_is_evidence_and_then_a_finding_in_the_console_too(tmp_path):
    stop = threading.Event()
    with member(tmp_path, release()) as client:
        enable_auth(client)

        def ask():
            while not stop.wait(5):
                client.call("cluster/member/list", {})

        client.call("cluster/member/list", {})
        args = ["--endpoints", f"http://{client.address}", *ROOT]
        with closing(Console(tmp_path, "console", args, os.environ)) as terminal:
            terminal.resize(80, 24)
            terminal.wait_for("(?i)leader")
            terminal.press("c")
            terminal.wait_for(r"1\s+MemberList\s+InvalidArgument")

            thread = threading.Thread(target=ask)
            thread.start()
            try:
                wait_until(
                    lambda: client.failures()["MemberList", "InvalidArgument"] > 4, "five refusals", 60
                )
                result = etcdtui(client, "diagnose", *ROOT)
                assert result.returncode == 6 and "asks without a login" in result.stdout, result.stdout
                terminal.press("c")
                terminal.wait_for(r"refused \d+ of \d+ MemberList")
            finally:
                stop.set()
                thread.join()


@pytest.mark.long
@pytest.mark.parametrize("version", ["3.5", "3.6"])
def test_planned_work_is_quiet_in_a_later_session(version, tmp_path):
    with cluster(tmp_path / "c", version=version) as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            for action, node in (("add-member", ""), ("restart-node", "n2"), ("remove-member", "n4")):
                done(do(session, action, node))
        with console(provider, tmp_path) as session:
            ready(session)
            session.read_metrics(0.5)
            wait_until(lambda: len(session.state().measures) == 3, "all members are scraped")
            report = session.diagnosis.run()

    assert not [clue for clue in report.clues if clue.kind is ClueKind.REQUESTS]
