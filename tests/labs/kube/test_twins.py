"""One manifest in two namespaces: equal IDs, with one state directory and one backup location."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from etcdtui import exit_codes
from tests.cli.command import Cli
from tests.labs.kube.support import LAB_COMMAND_TIMEOUT, reached
from tests.support.etcd import free_ports
from tests.support.kube import Kube, Place, image, namespace

pytestmark = [pytest.mark.kube, pytest.mark.long, pytest.mark.timeout(600)]

PEER = "http://etcd-0.etcd:2380"


@pytest.fixture
def twins(kube: Kube, in_the_lab: None) -> Iterator[tuple[Place, Place]]:
    """The second has had more writes."""
    with namespace(kube) as quiet, namespace(kube) as busy:
        for place, writes in ((quiet, 1), (busy, 8)):
            objects = {item["kind"]: item for item in place.manifests("config-files")}
            settings = yaml.safe_load(place.etcd_file("etcd-0", ["etcd-0"])) | {
                "initial-advertise-peer-urls": PEER,
                "initial-cluster": f"etcd-0={PEER}",
                "initial-cluster-token": "db",
            }
            objects["ConfigMap"]["data"] = {"etcd-0.yaml": yaml.safe_dump(settings)}
            objects["StatefulSet"]["spec"]["replicas"] = 1
            objects["StatefulSet"]["spec"]["template"]["spec"]["containers"][0]["image"] = image()
            place.apply(list(objects.values()))
            place.wait_ready(1)
            for _ in range(writes):
                place.etcdctl("put", "whose", place.name)
        assert quiet.members()[0]["ID"] == busy.members()[0]["ID"]
        yield quiet, busy


def save(cli: Cli, profile: str) -> tuple[Path, str]:
    done = cli("snapshot", "save", profile, "--to", str(cli.root / "backups"), "--keep", "1", "-o", "json")
    assert done.returncode == 0, done.stderr
    return Path(json.loads(done.stdout)["file"]), done.stderr


def test_nothing_done_to_one_twin_affects_the_other(twins: tuple[Place, Place], tmp_path: Path) -> None:
    quiet, busy = twins
    cli = Cli(tmp_path, {"KUBECONFIG": quiet.kube.kubeconfig}, timeout=LAB_COMMAND_TIMEOUT)

    def configure(**places: Place) -> None:
        common = {"kind": "kube", "context": quiet.kube.context, "timeout": "10s"}
        profiles = {name: {**common, "namespace": place.name} for name, place in places.items()}
        cli.config(json.dumps({"profiles": profiles}))

    configure(prod=quiet)
    quiet_file, _ = save(cli, "prod")
    configure(prod=busy, alias=busy)
    save(cli, "prod")
    busy_file, warnings = save(cli, "alias")
    assert set(busy_file.parent.glob("*.db")) == {quiet_file, busy_file} and "retention" not in warnings
    plan = str(tmp_path / "plan.json")
    assert cli("stop-all", "prod", "--override", "prod", "--save", plan).returncode == 0

    configure(prod=quiet)
    for words in (("run", plan), ("restore", str(busy_file))):
        done = cli(*words, "prod", "--yes")
        assert done.returncode == exit_codes.REFUSED and "another cluster" in done.stdout + done.stderr
    # The start compares the data with the last seen revision, which is higher on the twin.
    for words in (("stop", "etcd-0", "prod", "--override", "prod"), ("start", "etcd-0", "prod")):
        done = cli(*words, "--yes")
        assert done.returncode == 0, done.stdout + done.stderr
    quiet_file, _ = save(cli, "prod")
    assert set(busy_file.parent.glob("*.db")) == {quiet_file, busy_file}
    for place in twins:
        assert place.etcdctl("get", "whose", "--print-value-only").strip() == place.name


def test_retention_through_one_forwarded_port(twins: tuple[Place, Place], tmp_path: Path) -> None:
    quiet, busy = twins
    (port,) = free_ports(1)
    cli = Cli(tmp_path, timeout=LAB_COMMAND_TIMEOUT)
    cli.config(f"profiles: {{prod: {{kind: endpoints, endpoints: ['127.0.0.1:{port}'], timeout: 10s}}}}")
    with reached(quiet, "etcd-0", 2379, port):
        quiet_file, _ = save(cli, "prod")
    for _ in range(2):
        with reached(busy, "etcd-0", 2379, port):
            busy_file, warnings = save(cli, "prod")
    assert set(busy_file.parent.glob("*.db")) == {quiet_file, busy_file} and quiet_file.name in warnings
