"""A session that is closed at any moment leaves no thread, socket or child process."""

import contextlib
import socket
import subprocess

import pytest

from etcdtui.config.profiles import EndpointsProfile, UiSettings
from etcdtui.errors import ProviderError
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.runtime.fleet import Fleet
from etcdtui.runtime.session import Session
from etcdtui.tasks import Tasks
from tests.support.consoles import cluster, console, ready
from tests.support.leaks import close_at_random_moments, no_leaks


@pytest.fixture(scope="module")
def local(tmp_path_factory):
    root = tmp_path_factory.mktemp("leaks")
    with cluster(root / "demo") as provider:
        with console(provider, root) as session:
            ready(session)
        yield provider


@pytest.mark.slow
def test_local_session_leaves_nothing(local):
    close_at_random_moments(lambda: LocalProvider(local.directory))


def test_endpoints_session_leaves_nothing(local):
    close_at_random_moments(lambda: EndpointsProvider("test", local.seeds()[:1]), seed=1)


def test_closed_session_gives_no_diagnosis_and_does_not_reconnect(local, tmp_path):
    with no_leaks():
        with console(local, tmp_path) as session:
            session.settled()
        with pytest.raises(ProviderError, match="has been closed"):
            session.diagnosis.run()


def test_fleet_that_is_closed_while_it_opens_leaves_nothing(local):
    profiles = [EndpointsProfile(name=f"c{number}", endpoints=local.seeds()) for number in range(8)]
    with no_leaks(), contextlib.closing(Fleet(profiles, lambda _: UiSettings())) as fleet:
        fleet.start()
        fleet.open("c0")


@pytest.mark.slow
def test_close_ends_a_poll_of_a_silent_endpoint():
    with socket.create_server(("127.0.0.1", 0)) as silent, no_leaks():
        provider = EndpointsProvider("test", [f"127.0.0.1:{silent.getsockname()[1]}"])
        with contextlib.closing(Session(provider, profile="test", timeout=600)) as session:
            assert not session.fresh(0.3).answers


def test_check_finds_each_kind_of_leak():
    with contextlib.ExitStack() as stack:
        tasks = stack.enter_context(Tasks("test"))

        def leak():
            tasks.spawn("waiting", tasks.closed.wait)
            stack.enter_context(socket.socket())
            stack.enter_context(subprocess.Popen(["true"]))

        with pytest.raises(AssertionError, match=r"(?s)etcdtui-waiting.*socket:.*process"), no_leaks(0):
            leak()
