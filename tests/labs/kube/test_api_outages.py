"""During API server outages, no member is reported as down, and the console recovers automatically."""

import contextlib
import json
import re
import threading
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
import yaml

from etcdtui.model.cluster import ClusterState, State
from etcdtui.providers.kube.connection.websocket import execute
from etcdtui.providers.kube.provider import KubeProvider
from tests.labs.kube.support import (
    Console,
    as_somebody,
    console_on,
    documented_rules,
    provider_on,
    token_of,
    where,
)
from tests.runtime.watch import settled
from tests.support.gate import Gate, gated
from tests.support.kube import Place
from tests.support.leaks import close_at_random_moments
from tests.support.waiting import wait_until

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


@pytest.mark.long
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


@pytest.mark.long
def test_stalled_watch_does_not_hide_a_change_of_a_pod(three: Place, tmp_path: Path) -> None:
    file, changed = tmp_path / "kubeconfig", threading.Event()
    with gated(three.kube, file) as gate, provider_on(three, kubeconfig=file) as provider:
        provider.on_change(changed.set)
        three.run("annotate", "pod", "etcd-0", "seen=watched")
        wait_until(changed.is_set, "the watch runs")
        provider.nodes()
        gate.forget()
        # Only the watch keeps its dead connection.
        provider.api().close()
        three.run("annotate", "--overwrite", "pod", "etcd-0", "seen=listed")
        provider.nodes()
        assert provider.state().pods["etcd-0"]["metadata"]["annotations"]["seen"] == "listed"


def test_log_has_streams_and_commands_but_no_arguments(three: Place, caplog) -> None:
    caplog.set_level("DEBUG", "etcdtui")
    with provider_on(three) as provider, contextlib.closing(provider.dial(provider.seeds()[0])) as etcd:
        etcd.status(20)
        execute(provider.container("etcd-0"), ["etcdctl", "planted"], 20)
        wait_until(lambda: "watch /api/" in caplog.text, "the watch is logged")
    for line in ("portforward: .* HTTP 101", "port-forward .*etcd-0:2379", r"etcd-0: etcdctl: .* exit \d"):
        assert re.search(line, caplog.text)
    assert "planted" not in caplog.text


def test_closed_sessions_leave_nothing_behind(three: Place) -> None:
    close_at_random_moments(lambda: KubeProvider(where(three)))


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


@pytest.mark.long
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


@pytest.mark.long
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
