"""Discovery of clusters without a profile, on this machine and through a kubeconfig."""

import threading
from collections.abc import Iterable
from pathlib import Path

import pytest
import yaml

from etcdtui.config.profiles import EndpointsProfile, Profile
from etcdtui.providers import discovery
from tests.support.etcd import free_ports, running
from tests.support.timeouts import scaled_timeout

KUBECONFIG = """
contexts:
- {name: lab, context: {cluster: lab, user: me}}
clusters:
- {name: lab, cluster: {server: "http://127.0.0.1:9"}}
users:
- {name: me, user: {}}
"""


def found(
    known: Iterable[Profile], environ: dict[str, str], count: int, *, log_in: bool = False
) -> tuple[set[str], str]:
    """Run discovery, wait for `count` results, and return the profile names and notes."""
    names, notes, arrived = set[str](), list[str](), threading.Semaphore(0)

    def tell(profiles: Iterable[Profile], note: str) -> None:
        names.update(profile.name for profile in profiles)
        notes.append(note)
        arrived.release()

    discovery.search(known, tell, environ, log_in=log_in)
    for _ in range(count):
        assert arrived.acquire(timeout=scaled_timeout(20))
    return names, "; ".join(sorted(notes))


def test_local_etcd_is_discovered_unless_a_profile_has_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    nowhere = {"KUBECONFIG": str(tmp_path / "none")}
    with running(tmp_path, 1) as cluster:
        port = int(cluster.urls[0].rpartition(":")[2])
        monkeypatch.setattr(discovery, "LOCAL", ("127.0.0.1", port))
        assert found((), nowhere, 2)[0] == {"localhost"}
        own = EndpointsProfile(name="own", endpoints=(f"http://localhost:{port}",))
        assert found((own,), nowhere, 2)[0] == set()


def test_unreachable_context_is_reported_without_blocking_discovery(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(discovery, "LOCAL", ("127.0.0.1", free_ports(1)[0]))
    (tmp_path / "config").write_text(KUBECONFIG)
    names, notes = found((), {"KUBECONFIG": str(tmp_path / "config")}, 2)
    assert names == set()
    assert "context lab: " in notes
    assert "refused" in notes
    assert "nothing listens" in notes


def test_exec_plugin_runs_only_on_request_or_for_the_current_context(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(discovery, "LOCAL", ("127.0.0.1", free_ports(1)[0]))
    ran = tmp_path / "ran"
    plugin = {"apiVersion": "client.authentication.k8s.io/v1", "command": "touch", "args": [str(ran)]}
    config = yaml.safe_load(KUBECONFIG)
    config["users"][0]["user"] = {"exec": plugin}
    (tmp_path / "config").write_text(yaml.safe_dump(config))
    environ = {"KUBECONFIG": str(tmp_path / "config")}
    assert "logs in with touch" in found((), environ, 2)[1]
    assert not ran.exists()
    found((), environ, 2, log_in=True)
    assert ran.exists()
    # The user is assumed to be logged in to the current context.
    ran.unlink()
    (tmp_path / "config").write_text(yaml.safe_dump({**config, "current-context": "lab"}))
    found((), environ, 2)
    assert ran.exists()
