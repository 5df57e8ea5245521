"""An etcd StatefulSet with one pod on each node of `Workers`. kubectl and etcdctl judge it."""

import json
from pathlib import Path

import yaml

from etcdtui.exit_codes import INVALID, REFUSED
from tests.labs.hosts.machines import sh
from tests.labs.kube.helm.client import ServiceClient
from tests.labs.kubeadm.commands import Operator
from tests.labs.kubeadm.workers import HELPER_IMAGE, OLD_IMAGE, Workers
from tests.support.kube import Place
from tests.support.releases import BUILT, FOLDER
from tests.support.waiting import wait_until

OURS, SELF_MANAGED = "ours", "self-managed"


class Etcd:
    """The StatefulSet, an etcdtui with the default profile ``prod`` for it, and a writer."""

    def __init__(self, workers: Workers, place: Place, folder: Path) -> None:
        self.workers, self.place, self.folder = workers, place, folder
        self.cli = Operator(folder, timeout=900)
        self.client = ServiceClient(place.name, "etcd", "", workers.api)

    def install(self, manifests: str, *, spares: int = 2, **bootstrap: object) -> None:
        self.workers.add_volumes(self.place, "data" if manifests == OURS else "datadir", spares)
        self.use(self.place.kube.kubeconfig, bootstrap={"image": OLD_IMAGE, "tls": "none", **bootstrap})
        if manifests == OURS:
            self.do("bootstrap")
        else:
            self.place.self_managed(3)
        self.assert_intact()
        with self.client.writing():
            pass

    def use(self, kubeconfig: object, **more: object) -> None:
        place = {
            "kubeconfig": str(kubeconfig),
            "context": self.place.kube.context,
            "namespace": self.place.name,
        }
        profile = {"kind": "kube", **place, "helper_image": HELPER_IMAGE, "timeout": 4, **more}
        self.cli.config(yaml.safe_dump({"default": "prod", "profiles": {"prod": profile}}))

    def do(self, *words: str) -> str:
        return self.cli.done(*words, "--yes")

    def refused(self, *words: str) -> str:
        """Assert that an action fails although it is overridden, and changes nothing."""
        before = self._objects()
        result = self.cli(*words, "--yes", "--override", "prod")
        output = result.stdout + result.stderr
        print("$ etcdtui", *words, f"# {result.returncode}\n{output}", flush=True)
        assert result.returncode and "Traceback" not in output
        assert self._objects() == before
        return output

    def finishes_or_is_refused(self, *words: str) -> None:
        before = self._objects()
        result = self.cli(*words, "--yes")
        print("$ etcdtui", *words, f"# {result.returncode}\n{result.stdout}{result.stderr}", flush=True)
        assert result.returncode in (0, INVALID, REFUSED)
        assert not result.returncode or self._objects() == before

    def _objects(self) -> dict[str, object]:
        """Return the spec of each object, and whether a client is deleting it."""

        def is_deleted(item) -> bool:
            # Kubernetes evicts the pods of a lost node after five minutes.
            reasons = {own.get("reason") for own in item["status"].get("conditions", ())}
            return "deletionTimestamp" in item["metadata"] and "DeletionByTaintManager" not in reasons

        return {
            item["metadata"]["uid"]: (item["spec"], is_deleted(item))
            for item in self.place.get("statefulset,pvc,pods")["items"]
            if "etcdtui/helper" not in item["metadata"].get("labels", {})
        }

    def wait_until_lost(self, *pods: str) -> None:
        wait_until(lambda: not {*pods} & {*self.place.ready()}, f"Kubernetes marks {pods}", 180, 1)

    def machines(self) -> dict[str, str]:
        return {name: pod["spec"].get("nodeName", "") for name, pod in self.place.pods().items()}

    def etcdctl(self, address: str, *words: str) -> str:
        return sh(str(FOLDER / BUILT["3.5"] / "etcdctl"), f"--endpoints={address}:2379", *words)

    def leader(self) -> str:
        for pod, address in self.client.ready().items():
            status = json.loads(self.etcdctl(address, "endpoint", "status", "-w", "json"))[0]["Status"]
            if status["leader"] == status["header"]["member_id"]:
                return str(pod)
        return ""

    def assert_intact(self, count: int = 3) -> None:
        """Assert that `count` ready pods are the voters of one cluster, with all acknowledged writes."""
        pods = [f"etcd-{ordinal}" for ordinal in range(count)]
        wait_until(lambda: sorted(self.place.ready()) == pods, f"{pods} are ready", 180, 0.5)
        cluster_ids = set()
        for name in pods:
            address = self.place.get("pod", name)["status"]["podIP"]
            assert not self.client.acknowledged - self.client.keys(address), name
            listed = json.loads(self.etcdctl(address, "member", "list", "-w", "json"))
            cluster_ids.add(listed["header"]["cluster_id"])
            assert sorted(m.get("name", "") for m in listed["members"] if "isLearner" not in m) == pods
            assert len(listed["members"]) == count
        assert len(cluster_ids) == 1
