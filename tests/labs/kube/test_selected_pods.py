"""etcd in a Deployment and in bare pods is watched and backed up, but not stopped."""

import contextlib
from pathlib import Path

import pytest

from etcdtui.providers.factory import open_provider
from etcdtui.runtime.session import Session
from tests.cli.command import Cli
from tests.labs.kube.support import POLL_TIMEOUT, on_a_terminal, read_until, where
from tests.support.consoles import ready
from tests.support.kube import Place, image
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(400)]
LISTEN = ("--data-dir=/tmp/data", "--listen-client-urls=http://0.0.0.0:2379")


def deploy(place: Place) -> None:
    command = ("etcd", *LISTEN, "--advertise-client-urls=http://db:2379")
    place.run("create", "deployment", "db", "--image", image(), "--", *command)
    place.run("rollout", "status", "deployment/db")


def bare_pods(place: Place, *names: str) -> None:
    """Each pod has its own container name, and a member name that differs from both."""
    hosts = {name: f"{name}.peers.{place.name}.svc.cluster.local" for name in names}
    cluster = ",".join(f"m-{name}=http://{host}:2380" for name, host in hosts.items())
    service = {"clusterIP": "None", "publishNotReadyAddresses": True, "selector": {"app": "bare"}}
    objects = [{"apiVersion": "v1", "kind": "Service", "metadata": {"name": "peers"}, "spec": service}]
    for name, host in hosts.items():
        command = [
            "etcd",
            *LISTEN,
            f"--name=m-{name}",
            "--listen-peer-urls=http://0.0.0.0:2380",
            f"--advertise-client-urls=http://{host}:2379",
            f"--initial-advertise-peer-urls=http://{host}:2380",
            f"--initial-cluster={cluster}",
        ]
        container = {"name": f"etcd-{name}", "image": image(), "command": command}
        spec = {"hostname": name, "subdomain": "peers", "containers": [container]}
        metadata = {"name": name, "labels": {"app": "bare", "member": name}}
        objects.append({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
    place.apply(objects)


@pytest.fixture
def cli(place: Place, tmp_path: Path) -> Cli:
    return Cli(tmp_path, place.kube.environ())


@pytest.mark.long
def test_deployment_is_found_and_its_pods_are_left_to_it(place: Place, cli: Cli, tmp_path: Path) -> None:
    deploy(place)
    target = ("--context", place.kube.context, "-n", place.name)
    wait_until(lambda: cli("health", *target).returncode == 0, "etcd serves", 120, 1)

    assert cli("put", "color", "blue", *target).returncode == 0
    assert "blue" in cli("get", "color", *target).stdout
    for words in (("snapshot", "save", "--file", str(tmp_path / "s.db")), ("defrag", "--yes"), ("diagnose",)):
        result = cli(*words, *target)
        assert result.returncode == 0, result.stdout + result.stderr
    for words in (("stop", "default"), ("scale", "3"), ("restore", str(tmp_path / "s.db"))):
        result = cli(*words, *target, "--yes")
        assert result.returncode != 0 and "Deployment db" in result.stderr, result.stderr
    with on_a_terminal(cli, "launch", *target) as terminal:
        read_until(terminal, b"1 of 1 voters healthy")
    assert "selector: app=db" in cli("adopt", "db", *target).stdout


@pytest.mark.long
def test_session_follows_the_new_pod_of_a_deployment(place: Place) -> None:
    deploy(place)
    provider = open_provider(where(place, selector="app=db"))
    with contextlib.closing(Session(provider, profile="test", refresh=0.5, timeout=POLL_TIMEOUT)) as session:
        session.provider.observer.connect(30)
        session.start()
        (old,) = ready(session, 1).nodes
        place.run("delete", "pod", old.name)

        def follows() -> bool:
            rows = session.state().rows
            return (
                len(rows) == 1 and rows[0].reading.answered and rows[0].node and rows[0].node.name != old.name
            )

        wait_until(follows, "the new pod answers", 120, 0.5)


@pytest.mark.long
def test_bare_pods_are_one_of_several_clusters(place: Place, cli: Cli) -> None:
    deploy(place)
    bare_pods(place, "a", "b", "c")
    target = ("--context", place.kube.context, "-n", place.name)
    listed = cli("status", *target).stderr
    assert "-l app=bare" in listed and "-l app=db" in listed, listed

    def is_healthy() -> bool:
        return "3 of 3 voters healthy" in cli("status", *target, "-l", "app=bare").stdout

    wait_until(is_healthy, "the bare pods serve", 120, 1)
    diagnosis = cli("diagnose", *target, "-l", "app=bare")
    assert "critical" not in diagnosis.stdout and "not in the member list" not in diagnosis.stdout, (
        diagnosis.stdout
    )
    with contextlib.closing(open_provider(where(place, selector="app=bare"))) as provider:
        assert all(provider.inspector.logs.log_tail(name, 5) for name in "abc")
