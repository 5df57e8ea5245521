"""Kubernetes runs the CronJob from ``render cronjob``, and a snapshot arrives in object storage."""

import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.cli.command import Cli
from tests.labs.kube import application, images, settings
from tests.labs.kube.procs import Processes
from tests.labs.kube.support import reached
from tests.support.kube import Kube, Place
from tests.support.kube import image as etcd_image
from tests.support.object_storage import BUCKET, NOWHERE, SECRET, minio
from tests.support.pki import make_pki
from tests.support.static_pod import CERTS, as_kubeadm_names, start, static_etcd
from tests.support.waiting import wait_until

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(580),
    pytest.mark.usefixtures("in_the_lab"),
]
PORT = 9000
KEYS = {"AWS_ACCESS_KEY_ID": "tester", "AWS_SECRET_ACCESS_KEY": SECRET}
KEPT = {"to": f"s3://{BUCKET}/prod/", "keep": 2, "every": "6h"}


@pytest.fixture
def storage(place: Place) -> dict[str, str]:
    """Run MinIO in a pod, and return the environment variables that other pods need to reach it."""
    environ = {"MINIO_ROOT_USER": "tester", "MINIO_ROOT_PASSWORD": SECRET, "MINIO_UPDATE": "off"}
    serve = (
        f"mkdir -p /data/{BUCKET} && exec /programs/minio server --quiet --anonymous --address :{PORT} /data"
    )
    container = {
        "name": "minio",
        "image": "localhost/busybox:latest",
        "imagePullPolicy": "Never",
        "command": ["sh", "-c", serve],
        "env": [{"name": name, "value": value} for name, value in environ.items()],
        "readinessProbe": {"tcpSocket": {"port": PORT}, "periodSeconds": 1},
        "volumeMounts": [{"name": name, "mountPath": f"/{name}"} for name in ("data", "programs")],
    }
    labels, programs = {"app": "store"}, {"path": str(minio().parent)}
    volumes = [{"name": "data", "emptyDir": {}}, {"name": "programs", "hostPath": programs}]
    place.apply(
        [
            {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "store"},
             "spec": {"clusterIP": "None", "selector": labels}},
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "store", "labels": labels},
             "spec": {"containers": [container], "volumes": volumes}},
        ]
    )  # fmt: skip
    place.run("wait", "--for=condition=Ready", "pod/store", "--timeout=50s")
    return {**NOWHERE, "AWS_ENDPOINT_URL": f"http://store.{place.name}.svc.cluster.local:{PORT}"}


@pytest.fixture
def image(kube: Kube, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Build the image of this checkout and import it into the lab."""
    del kube
    lab, archive = settings.from_environment(), tmp_path_factory.mktemp("image") / "image.tar"
    application.write(archive)
    images.containerd(lab, "import", str(archive))
    archive.unlink()
    yield application.IMAGE
    images.containerd(lab, "rm", application.IMAGE)


def run_once(place: Place, manifests: str, storage: dict[str, str], file: Path) -> None:
    """Follow the instructions in the manifests' comments, then run the job once and wait for it.

    Args:
        place: the job's namespace.
        file: path of the credentials file to create.
    """
    # Run the command from the comments, with a file that ends in a newline.
    (command,) = re.findall(r"^# +kubectl (.*)--from-env-file=FILE$", manifests, re.MULTILINE)
    file.write_text("".join(f"{name}={value}\n" for name, value in {**storage, **KEYS}.items()))
    place.kube.run(*command.split(), f"--from-env-file={file}")
    place.run("apply", "-f", "-", stdin=manifests)
    place.run("create", "job", "now", "--from=cronjob/etcdtui-prod")
    try:
        place.run("wait", "--for=condition=Complete", "job/now", "--timeout=150s", timeout=160)
    except RuntimeError as error:
        pytest.fail(f"{error}: {place.run('logs', 'job/now')}\n{place.run('describe', 'job', 'now')}")


def only_snapshot(cli: Cli, address: str) -> dict[str, Any]:
    """Verify the only snapshot in the storage, and return its entry from `snapshot list`."""
    there = {**NOWHERE, **KEYS, "AWS_ENDPOINT_URL": f"http://{address}"}
    (kept,) = cli.json("snapshot", "list", f"s3://{BUCKET}/prod/", "-o", "json", **there)
    verified = cli("snapshot", "verify", kept["file"], **there)
    assert verified.returncode == 0, verified.stderr
    result: dict[str, Any] = kept
    return result


def test_snapshot_arrives_in_object_storage(
    place: Place, tmp_path: Path, storage: dict[str, str], image: str
) -> None:
    place.config_files(3)
    # Three etcd pods plus the MinIO pod.
    place.wait_ready(4)
    place.etcdctl("put", "color", "blue")
    cli = Cli(tmp_path, {"KUBECONFIG": place.kube.kubeconfig})
    profile = {"kind": "kube", "context": place.kube.context, "namespace": place.name, "snapshots": KEPT}
    cli.config(yaml.safe_dump({"profiles": {"prod": profile}}))
    done = cli("render", "cronjob", "prod", "--image", image)
    assert done.returncode == 0, done.stderr
    # Make Kubernetes reject any pod that exceeds the "restricted" Pod Security Standard.
    strict = "pod-security.kubernetes.io/enforce=restricted"
    place.kube.run("label", "namespace", place.name, strict)
    run_once(place, done.stdout, storage, tmp_path / "variables")
    with reached(place, "store", PORT) as address:
        kept = only_snapshot(cli, address)
    assert (kept["revision"], kept["keys"]) == (2, 1)


@pytest.fixture
def control_plane(kube: Kube, tmp_path: Path) -> Iterator[str]:
    """Run a kubeadm-style static etcd pod on the lab's node, and yield the node's name."""
    lab = settings.from_environment()
    pki = as_kubeadm_names(make_pki(tmp_path / "pki", dns=("localhost",), ips=(lab.node_ip, "127.0.0.1")))
    there = Path(CERTS)
    made = [folder for folder in (there, *there.parents) if not folder.exists()]
    there.mkdir(parents=True, exist_ok=True)
    # Mount the certificates only in the kubelet's mount namespace.
    inside = ["nsenter", "-m", "-t", str(Processes(lab.state_dir).pid("mountns"))]
    subprocess.run([*inside, "mount", "--bind", str(pki), CERTS], check=True)
    label = "node-role.kubernetes.io/control-plane"
    kube.run("label", "node", lab.node, f"{label}=")
    file = start(static_etcd("etcd", 2379, lab.node_ip, pki, etcd_image()))
    try:
        system, pod = Place(kube, "kube-system"), f"pod/etcd-{lab.node}"
        wait_until(lambda: pod in system.run("get", "pods", "-o", "name"), "the static pod is there", 60)
        system.run("wait", "--for=condition=Ready", pod, "--timeout=100s")
        yield lab.node
    finally:
        file.unlink()
        kube.run("label", "node", lab.node, f"{label}-")
        subprocess.run([*inside, "umount", "-l", CERTS], check=True)
        for folder in made:
            folder.rmdir()


def test_cronjob_saves_a_snapshot_of_a_kubeadm_control_plane(
    place: Place, tmp_path: Path, storage: dict[str, str], image: str, control_plane: str
) -> None:
    """The job runs on the control plane node and uses the node's certificates."""
    system = Place(place.kube, "kube-system")
    cli = Cli(tmp_path, {"KUBECONFIG": place.kube.kubeconfig})
    profile = {"kind": "kube", "context": place.kube.context, "static_pods": True, "snapshots": KEPT}
    cli.config(yaml.safe_dump({"profiles": {"prod": profile}}))
    (row,) = cli.json("status", "prod", "-o", "json", "--timeout", "10s")
    assert control_plane.endswith(row["name"])
    done = cli("render", "cronjob", "prod", "--image", image)
    assert done.returncode == 0, done.stderr
    # Use the pod IP, because cluster DNS names do not resolve in a hostNetwork pod.
    address = place.get("pod", "store")["status"]["podIP"]
    try:
        there = {**storage, "AWS_ENDPOINT_URL": f"http://{address}:{PORT}"}
        run_once(system, done.stdout, there, tmp_path / "variables")
        # An empty store is at revision 1, but its snapshot has revision 0, as etcdutl reports it.
        assert max(only_snapshot(cli, f"{address}:{PORT}")["revision"], 1) == row["revision"]
    finally:
        kinds = "cronjob/etcdtui-prod job/now configmap/etcdtui-prod serviceaccount/etcdtui-prod"
        system.run("delete", "--ignore-not-found", *kinds.split(), "secret/etcdtui-prod-storage")
