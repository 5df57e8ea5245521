"""Commands, planners and the diagnosis wait for a settled state, and never blame etcd for our timeout."""

import contextlib
import math
import threading
import time
from dataclasses import replace
from functools import partial
from unittest.mock import Mock

import pytest

from etcdtui.cli.commands import status
from etcdtui.cli.output.verdict import problems
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.errors import DeadlineExceeded, NotYet, ProviderError
from etcdtui.model.cluster import NODES_TIMEOUT, EndpointRow, Node, State
from etcdtui.model.findings import findings
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.providers.ssh.provider import SshProvider
from etcdtui.runtime.polling.pending import mark_pending
from etcdtui.runtime.polling.reader import ClusterReader
from etcdtui.runtime.polling.state import Observed, PollerState, PollSettings, PollTopic, Reads
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.cluster import header_lines
from tests.ops.worlds import simple
from tests.support.consoles import cluster, console, ready, session_on
from tests.support.delays import assert_delays_change_nothing, held
from tests.support.sshd import profile_of, sshds
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

STAGES = {
    "nodes": (LocalProvider, "nodes"),
    "every status": (ClusterReader, "_call", lambda _reader, _url, purpose, _call: purpose == "status"),
    "one status": (ClusterReader, "_call", lambda reader, url, *_: url == reader.provider.seeds()[1]),
    "member list": (ClusterReader, "_call", lambda _reader, _url, purpose, _call: purpose == "members"),
}


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    root = tmp_path_factory.mktemp("settled")
    with cluster(root / "demo") as provider:
        with console(provider, root) as session:
            ready(session)
        yield provider.directory


@pytest.mark.parametrize(
    "names",
    [
        pytest.param(("nodes", "one status"), marks=pytest.mark.slow, id="some"),
        pytest.param(("every status", "member list"), marks=pytest.mark.long, id="others"),
    ],
)
def test_delay_changes_no_plan_and_no_finding(directory, tmp_path, names):
    def open_session():
        return session_on(LocalProvider(directory), tmp_path)

    assert_delays_change_nothing(open_session, "n3", {name: STAGES[name] for name in names}, seconds=1)


class Hindered(LocalProvider):
    """Real members whose requests first call `hinder`. It does not prove how a real tunnel fails."""

    def __init__(self, directory, hinder):
        super().__init__(directory)
        self.hinder = hinder
        self.is_remote = True

    def dial(self, url):
        self.hinder(self.seeds().index(url))
        return super().dial(url)


def failing(error, times=math.inf):
    """Return a function that fails the requests to n3."""
    calls = []

    def hinder(index):
        if index == 2 and len(calls) < times:
            calls.append(index)
            raise error

    return hinder


def test_state_lists_what_is_pending_and_a_key_press_waits_for_it(directory, tmp_path):
    released = threading.Event()
    provider = Hindered(directory, lambda index: index and released.wait())
    with session_on(provider, tmp_path) as session:
        try:
            expected = ("the status of n2", "the status of n3")
            wait_until(lambda: session.state().pending == expected, "only two statuses are missing")
            state = session.settled(time.monotonic())
            assert state.find("n3").state_text == "? pending"
            assert [f.message for f in findings(state) if f.is_problem and f.check != "known issues"] == []
            header = "".join(span.text for span in header_lines(state, False, 80)[1])
            assert "waiting for the status of n2, the status of n3" in header
        finally:
            released.set()
        # The operator selected the row while it was only an endpoint.
        plan = session.prepare("stop-node", EndpointRow(provider.seeds()[2]))
        assert (plan.title, [v.reason for v in session.verdicts(plan) if not v.ok]) == ("stop n3", [])


@pytest.mark.parametrize(
    ("hinder", "outcome"),
    [
        (failing(ProviderError("no route to host")), State.UNKNOWN),
        (failing(DeadlineExceeded("no answer")), State.DOWN),
        (failing(DeadlineExceeded("the tunnel was slow"), 1), None),
        (failing(NotYet("logging in"), 5), None),
    ],
)
def test_failed_attempt_counts_as_finished(directory, tmp_path, monkeypatch, hinder, outcome):
    for limit in ("MAX_START_DELAY_RATIO", "MAX_CPU_WAIT_RATIO"):
        monkeypatch.setattr(f"etcdtui.runtime.polling.step.{limit}", math.inf)
    with session_on(Hindered(directory, hinder), tmp_path) as session:
        state = session.settled()
    assert (state.pending, state.timed_out, state.find("n3").reading.outcome) == ((), (), outcome)


def test_our_timeout_is_no_verdict_and_refuses_changes(directory, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr("etcdtui.runtime.polling.pending.DISCOVERY_TIMEOUT", 0)
    monkeypatch.setattr("etcdtui.ops.engine.running.gate.GUARD_WAIT", 0)
    with session_on(Hindered(directory, failing(NotYet("logging in"))), tmp_path) as session:
        wait_until(lambda: session.state().timed_out == ("the status of n3",), "only n3 is missing")
        monkeypatch.setattr(status, "read_config", lambda _args: None)
        monkeypatch.setattr(status, "choose_several", lambda *_: ())
        monkeypatch.setattr(status, "opened", lambda *_, **__: contextlib.nullcontext(session))
        assert status.status(build_parser().parse_args(["status"])) == 1
        assert "incomplete: etcdtui timed out waiting for the status of n3" in capsys.readouterr().err
        assert [
            f.message
            for f in session.diagnosis.check_health().findings
            if f.is_problem and f.check != "known issues"
        ] == []
        result = session.execute(session.prepare("stop-node", session.state().find("n3")))
        assert result.outcome is Outcome.REFUSED and "timed out waiting" in result.message


def test_plan_from_an_incomplete_state_stays_refused_after_discovery(directory, tmp_path, monkeypatch):
    monkeypatch.setattr("etcdtui.runtime.polling.pending.DISCOVERY_TIMEOUT", 0)
    provider = Hindered(directory, failing(NotYet("logging in")))
    with session_on(provider, tmp_path) as session:
        wait_until(lambda: session.state().timed_out == ("the status of n3",), "only n3 is missing")
        plan = session.prepare("stop-node", session.state().find("n3"))
        assert sum("timed out" in verdict.reason for verdict in session.verdicts(plan)) == 1
        provider.hinder = bool
        wait_until(lambda: not session.fresh().timed_out, "discovery has finished")
        result = session.execute(plan)
        assert (result.outcome, result.overridable) == (Outcome.REFUSED, True)
        assert "timed out waiting for the status of n3" in result.message


@pytest.mark.parametrize(
    ("stage", "missing"), [("nodes", "the list of nodes"), ("member list", "the member list")]
)
def test_older_list_is_not_settled_after_a_fresh_poll_timed_out(
    directory, tmp_path, monkeypatch, stage, missing
):
    with session_on(LocalProvider(directory), tmp_path) as session:
        session.settled()
        # The poll is too young to count as hanging when `fresh` gives up.
        monkeypatch.setattr(session, "fresh", partial(session.fresh, 0))
        monkeypatch.setattr(PollSettings, "poll_timeout", 3600)
        with held(*STAGES[stage]):
            wait_until(
                lambda: session.settled(time.monotonic() + 0.3, fresh=True).pending == (missing,),
                f"only {missing} is pending",
            )
        assert not session.settled(fresh=True).pending


@pytest.mark.parametrize(("error", "shown"), [("token expired", ["token expired"]), (NODES_TIMEOUT, [])])
def test_timeout_does_not_hide_a_provider_error(error, shown):
    state = replace(simple(3), timed_out=("the list of nodes",), provider_error=error)
    state = replace(state, nodes_timed_out=error == NODES_TIMEOUT)
    assert problems(state) == [*shown, state.timeout_sentence()]


@pytest.mark.parametrize(("timeout", "factor"), [(0.5, 1), (1.5, 1), (6, 4)])
def test_timeouts_grow_with_the_profile(tmp_path, timeout, factor):
    with sshds(tmp_path) as (server,):
        provider = SshProvider(profile_of(server, tmp_path))
        with contextlib.closing(Session(provider, profile="slow", timeout=timeout)) as session:
            (host,) = provider.hosts().values()
            provider.connect(scaled_timeout(20))
            host.connection.session = Mock(wraps=host.connection.session)
            assert host.shell.run(["true"], timeout=77).code == 0
            host.connection.session.assert_any_call(77 * factor, must_finish=True)
            assert session.state().scaled(5) == 5 * factor


@pytest.mark.parametrize(("known_nodes", "expected"), [(3, False), (2, True)])
def test_first_member_list_waits_for_more_nodes_only_if_one_is_missing(known_nodes, expected):
    members = simple(3).members
    nodes = tuple(Node(member.name, peer_urls=member.peer_urls) for member in members[:known_nodes])
    known = Observed(readings={}, members=members, nodes=nodes, listed_for=())
    _, state = mark_pending(PollerState(PollSettings(), known, {PollTopic.NODES: Reads(0)}), simple(3), 0)
    assert ("the list of nodes" in state.pending) == expected
