"""Makes a release write the data that only special operations store. Needs the Kubernetes lab."""

import json
import shutil
import subprocess

from tests.ops.actions.certs.clusters import running as running_with_tls
from tests.ops.actions.certs.support import Authority
from tests.ops.actions.recovery.stores import swap, v2_cluster
from tests.support.consoles import cluster, console, ready
from tests.support.etcd import etcdctl
from tests.support.kube import lab_up, namespace
from tests.support.waiting import wait_until

KEYS = {"a": "one", "b/ü": "two\nlines", "empty": ""}
"""The keys below each deleted prefix."""
V2_KEYS = {"/pg/members/a": "ü\nb", "/pg/empty": "", "/_hidden": "not listed"}


def _require(result: tuple[int, str]) -> str:
    code, text = result
    assert code == 0, text
    return text


def _configure(release, profile) -> str:
    file = release.home / "profiles.yaml"
    file.write_text(json.dumps({"profiles": {"p": profile}}))
    return f"--config={file}"


def record_deletions(release, folder, write) -> None:
    """Record the keys that `del` and `purge` save, and the successor of the cluster after a restore."""
    urls = [json.loads(_require(release.cluster("status", "-o", "json")))[0]["endpoint"]]

    def get(prefix):
        return json.loads(etcdctl(urls, "get", "--prefix", prefix, "-w", "json"))

    before = {}
    for command, flags in (("del", ["--prefix"]), ("purge", [])):
        for key, value in KEYS.items():
            etcdctl(urls, "put", f"/{command}/{key}", value)
        before[command] = get(f"/{command}/")
        _require(release.run(command, f"/{command}/", *flags, "--yes", "--endpoints", urls[0]))
        (file,) = release.state("deleted/*.keys")
        shutil.move(file, folder / f"{command}.keys")
    etcdctl(urls, "snapshot", "save", str(release.home / "saved.db"))
    _require(release.cluster("restore", "saved.db", "--yes", "--override", release.data.name))
    shutil.copytree(release.state("successors")[0], folder / "successors", dirs_exist_ok=True)
    write("etcdctl.json", {**before, "restored": get("/del/")})


def record_v2_keys(release, write) -> None:
    """Record the v2 keys that a restore saves, and the same keys as etcd served them."""
    with v2_cluster(release.home / "v2", 1) as (provider, _, gateway):
        for key, value in V2_KEYS.items():
            gateway.v2("PUT", key, value=value)
        swap(gateway, 20)
        write("v2-served.json", {key: gateway.v2("GET", key) for key in (*V2_KEYS, "/pg/config")})
        etcdctl(provider.seeds(), "snapshot", "save", str(release.home / "v2.db"))
        target = "--local", "--dir", str(provider.directory)
        words = ("restore", "v2.db", "--yes", "--override=demo", *target)
        with release.start(*words, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL) as restore:
            # The file appears whole, and is deleted when the plan has finished.
            (file,) = wait_until(lambda: release.state("snapshots/*/*.v2"), "the v2 keys are saved", 120)
            write("saved.v2", file.read_text())
        assert restore.returncode == 0


def record_held(release, write) -> None:
    """Record how much data a cluster held, before and after two of its three members have lost it."""
    root = release.home / "held"
    # The clusters of the other recordings have the same name.
    for file in release.state("held/*"):
        file.unlink()
    with cluster(root / "c") as provider, console(provider, root) as session:
        ready(session)
        for key, value in KEYS.items():
            etcdctl(provider.seeds(), "put", key, value)

        def held(name, code):
            assert release.run("status", "--local", "--dir", str(provider.directory))[0] == code
            write(f"held-{name}.json", release.state("held/*demo.json")[0].read_text())

        statuses = json.loads(etcdctl(provider.seeds(), "endpoint", "status", "-w", "json"))
        write("held-served.json", [status["Status"]["header"] for status in statuses])
        held("intact", 0)
        for name in ("n1", "n2", "n3"):
            provider.lifecycle.plan_kill(name).run()
        wait_until(lambda: all(node.run_state.has_ended for node in provider.nodes()), "stopped", 30, 0.1)
        for name in ("n1", "n2"):
            shutil.rmtree(provider.directory / name / "member")
            provider.lifecycle.plan_start(name).run()
        ready(session, 3, 2)
        held("lost", 1)


def record_rotation(release, folder) -> None:
    """Record a CA rotation after its first round."""
    root = release.home / "tls"
    root.mkdir()
    with running_with_tls(root, 1, Authority()) as secured:
        (config,) = secured.cli.root.glob("config/etcdtui/*.yaml")
        _require(release.run("certs", "rotate-ca", "p", "--yes", "--override=p", f"--config={config}"))
    # Copied as it is: replacing a short host name would damage the certificates.
    shutil.copyfile(release.state("pki/p/rotation.json")[0], folder / "rotation.json")


def record_annotations(release, write) -> None:
    """Record the objects of a cluster during its bootstrap, and after `settings set` and `stop-all`."""
    with lab_up() as kube, namespace(kube) as place:
        plan = {"members": 1, "image": kube.image(), "tls": "none", "run_as_user": 0, "storage": "1Gi"}
        access = {"kubeconfig": kube.kubeconfig, "context": kube.context, "namespace": place.name}
        words = ("p", "--yes", _configure(release, {"kind": "kube", **access, "bootstrap": plan}))

        def objects():
            items = place.get("statefulsets,configmaps")["items"]
            return {item["kind"]: item for item in items if item["metadata"]["name"] != "kube-root-ca.crt"}

        with release.start("bootstrap", *words, stdin=subprocess.DEVNULL) as console:
            wait_until(lambda: "StatefulSet" in objects() or console.poll() is not None, "created", 120, 0.1)
            stages = {"unfinished": objects()}
        assert console.returncode == 0
        stages["running"] = objects()
        _require(release.run("settings", "set", "max-wals=6", *words, "--override=p"))
        _require(release.run("stop-all", *words, "--override=p"))
        write("kubernetes.json", {**stages, "stopped": objects()})


def record_state(release, folder, write) -> None:
    """Record the small files that the other recordings have left in the state directory."""
    (root,) = (file.parent for file in release.state("audit.jsonl"))
    for pattern in ("members/*.json", "clusters/*.json", "processes/*.json", "own-errors"):
        for file in root.glob(pattern):
            name = "state" / file.relative_to(root)
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            # A percent sign is from an address, which is only another name of a cluster.
            if "%" not in file.name:
                write(name, file.read_text())
