"""During API server outages, no member is reported as down, and the console recovers automatically."""

from __future__ import annotations

import contextlib
import json
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
import yaml

from etcdtui.errors import ProviderError
from etcdtui.model.cluster import ClusterState, State
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.providers.kube.statefulset.observe.reader import READ_INTERVAL
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from tests.labs.kube.support import (
    Console,
    as_somebody,
    console_on,
    documented_rules,
    provider_on,
    token_of,
)
from tests.runtime.watch import settled
from tests.support.gate import Gate, gated
from tests.support.kube import Place, wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(240)]


def all_are(*states: State) -> Callable[[ClusterState], bool]:
    return lambda shot: len(shot.rows) == 3 and all(row.state in states for row in shot.rows)


def well(shot: ClusterState) -> bool:
    return settled(3)(shot) and not shot.provider_error


@contextlib.contextmanager
def behind_a_gate(three: Place, root: Path) -> Iterator[tuple[Console, Gate]]:
    file = root / "kubeconfig"
    with gated(three.kube, file) as gate, console_on(three, root, kubeconfig=file) as console:
        console.ready(3)
        console.from_now()
        yield console, gate


def nobody_died(console: Console) -> None:
    """Assert that no snapshot since the last `from_now` has shown a member as down."""
    seen = [shot for at, shot in console.watch.seen if at >= console.since]
    assert not any(row.state is State.DOWN for shot in seen for row in shot.rows)


def test_unresponsive_api_server_does_not_mark_members_down(three: Place, tmp_path: Path) -> None:
    with behind_a_gate(three, tmp_path) as (console, gate):
        with gate.silent():
            shot = console.until(
                lambda s: all_are(State.UNKNOWN)(s) and "no answer in time" in s.provider_error
            )
            assert "API server" in shot.provider_error
            plan = console.session.prepare("restart-node", shot.find("etcd-1"))
            refused = console.session.execute(plan)
            assert refused.outcome.value == "refused", refused.message
        nobody_died(console)
        console.from_now()
        console.until(well)


def rests(provider: KubeProvider, before: StatefulSetState) -> bool:
    """Return whether a newer state is cached: the watch is running and has reported no change since."""
    provider.reader().refresh()
    known = provider.reader()._cached_state(READ_INTERVAL)
    return known is not None and known is not before


def test_polls_use_the_cached_state_while_nothing_changes(three: Place, tmp_path: Path) -> None:
    file = tmp_path / "kubeconfig"
    with gated(three.kube, file) as gate, provider_on(three, kubeconfig=file) as provider:
        first = provider.nodes()
        before = provider.state()
        # A state this recent is served from the cache, so a newer one must come from the background refresh.
        wait_until(lambda: rests(provider, before), "polling resumes automatically", 30, 0.2)
        with gate.silent():
            # A request to the API server would now block for seconds and then fail.
            assert [node.name for node in provider.nodes()] == [node.name for node in first]
            with pytest.raises(ProviderError, match="no answer in time"):
                wait_until(lambda: not provider.nodes(), "the silence is told", 30, 0.2)


def test_refresh_waits_for_a_read_in_progress_in_another_thread(
    three: Place, monkeypatch: pytest.MonkeyPatch
) -> None:
    with provider_on(three) as provider:
        reader = provider.reader()
        reader.refresh()
        read = reader._read

        def slowly(changed: bool) -> StatefulSetState:
            time.sleep(0.5)
            return read(changed)

        monkeypatch.setattr(reader, "_read", slowly)
        three.run("patch", "configmap", "etcd-config", "-p", '{"data": {"note": "new"}}')
        reader.invalidate()
        other = threading.Thread(target=reader.refresh)
        other.start()
        wait_until(reader._reading.locked, "the other thread reads", 5, 0.01)
        assert reader.refresh().config["note"] == "new"
        other.join()


def test_unreachable_api_server_does_not_mark_members_down(three: Place, tmp_path: Path) -> None:
    with behind_a_gate(three, tmp_path) as (console, gate):
        with gate.shut():
            # Requests that were in flight report a broken connection first, so wait for "refused".
            shot = console.until(lambda s: all_are(State.UNKNOWN)(s) and "refused" in s.provider_error)
            assert "API server" in shot.provider_error
        nobody_died(console)
        console.from_now()
        console.until(well)


def test_broken_port_forward_is_reopened_automatically(three: Place, tmp_path: Path) -> None:
    with behind_a_gate(three, tmp_path) as (console, gate):
        for _ in range(3):
            console.from_now()
            gate.cut()
            console.until(well)
            nobody_died(console)


def logged_in(place: Place, file: Path) -> None:
    """Create the service account `operator` and write a kubeconfig with a new token for it."""
    place.run("create", "serviceaccount", "operator")
    token = token_of(place, "operator")
    config = json.loads(place.kube.run("config", "view", "--minify", "--flatten", "-o", "json"))
    config["users"][0]["user"] = {"token": token}
    file.write_text(yaml.safe_dump(config))
    file.chmod(0o600)


def test_expired_token_keeps_etcd_visible_and_a_new_token_is_picked_up(three: Place, tmp_path: Path) -> None:
    file = tmp_path / "kubeconfig"
    logged_in(three, file)
    three.run(
        "create", "rolebinding", "operator", "--clusterrole=admin", f"--serviceaccount={three.name}:operator"
    )
    with console_on(three, tmp_path, kubeconfig=file) as console:
        console.ready(3)
        three.run("delete", "serviceaccount", "operator")
        console.until(lambda s: "not authenticated" in s.provider_error and len(s.answers) == 3)
        logged_in(three, file)
        console.from_now()
        console.until(well)


def test_revoked_permissions_block_changes_but_not_monitoring(three: Place, tmp_path: Path) -> None:
    reading, acting = documented_rules()
    file = as_somebody(three, tmp_path / "kubeconfig", [*reading, *acting])
    with console_on(three, tmp_path, kubeconfig=file) as console:
        console.ready(3)
        plan = console.prepare("restart-node", "etcd-1")
        as_somebody(three, file, reading)
        failed = console.session.execute(plan)
        assert failed.outcome.value == "failed" and "not permitted" in failed.message, failed.message
        as_somebody(three, file, [r for r in reading if "statefulsets" not in str(r["resources"])])
        console.from_now()
        console.until(lambda s: "not permitted" in s.provider_error and len(s.answers) == 3)
        as_somebody(three, file, [*reading, *acting])
        console.from_now()
        console.until(well)
        console.do("restart-node", "etcd-1")
