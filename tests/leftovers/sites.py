"""What the owner of a cluster sees and does without etcdtui: with find and systemctl, or with kubectl."""

import json

from tests.support.waiting import wait_until

_FOLDERS = ("/etc", "/home", "/opt", "/root", "/srv", "/tmp", "/usr/local", "/var")
_KINDS = "statefulset,pod,pvc,configmap,secret,service,pdb,lease"


class Hosts:
    ALWAYS_CHANGES = r"n\d:(/var/(log|lib/systemd)/.*|/(var/)?tmp/systemd-private.*|/root/\.ssh/.*)"
    """The files of the system itself."""
    CONFIGURATION = (
        r"n\d:/etc/systemd/system/(multi-user\.target\.wants/)?kvstore\.service(\.d/etcdtui\.conf)?"
    )
    CHANGES = (
        ("upgrade", r"n\d:/opt/etcd"),
        ("certificates", r"n\d:/etc/.*\.(pem|crt|key)"),
    )
    """Further changes, by a word in the name of their operation."""

    def __init__(self, stage):
        self.stage = stage
        self.data_dir = stage.cluster.data_of(stage.lab["n1"])

    def contents(self):
        """Return the size and the time of each file, except for the members' data."""
        contents = {}
        for host in self.stage.lab.hosts:
            listing = host.run(
                "find", *_FOLDERS, "!", "-type", "d", "-printf", "%p\t%s %T@ %l\n", check=False
            )
            assert listing
            for path, _, stamp in (line.partition("\t") for line in listing.splitlines()):
                if not path.startswith(f"{self.data_dir}/member/"):
                    contents[f"{host.name}:{path}"] = stamp
        return contents

    def use(self):
        """Restart each member with systemctl."""
        for node in self.stage.provider.nodes():
            if node.pid:
                self.stage.lab[node.name].run("systemctl", "restart", "kvstore")


class StatefulSet:
    ALWAYS_CHANGES = r"(pod/|pvc/data-)etcd-\d( .*kubernetes\.io/.*)?"
    CONFIGURATION = (
        r"configmap/etcd-config etcd-\d\.yaml|statefulset/etcd replicas|poddisruptionbudget/\S+ minAvailable"
    )
    CHANGES = (("upgrade", r"statefulset/etcd containers"),)

    def __init__(self, stage):
        self.stage = stage
        self.place = stage.place

    def contents(self):
        """Return the parts of all objects, and the files on the volumes except for the members' data."""
        contents = {}
        for item in json.loads(self.place.run("get", _KINDS, "-o", "json", "--show-managed-fields"))["items"]:
            if "deletionTimestamp" not in item["metadata"]:
                kind = item["kind"].lower().replace("persistentvolumeclaim", "pvc")
                name = f"{kind}/{item['metadata']['name']}"
                contents[name] = "exists"
                contents |= {f"{name} {key}": value for key, value in _parts(item).items()}
                if kind == "pvc" and "volumeName" in item["spec"]:
                    contents |= self._files(item)
        return contents

    def _files(self, claim):
        root = self.place.volume(claim["metadata"]["name"])
        pod = claim["metadata"]["name"].removeprefix("data-")
        files = (
            path for path in root.rglob("*") if root / "data/member" not in path.parents and path.is_file()
        )
        return {f"{pod}:/var/lib/etcd/{path.relative_to(root)}": path.stat().st_size for path in files}

    def use(self):
        """Let Kubernetes replace every pod."""
        old = {pod["metadata"]["uid"] for pod in self.place.pods().values()}
        self.place.run("rollout", "restart", "statefulset/etcd")

        def is_replaced():
            return old.isdisjoint(pod["metadata"]["uid"] for pod in self.place.pods().values())

        wait_until(is_replaced, "the rollout has replaced all pods", 240, 1)
        self.place.wait_ready(self.place.get("statefulset", "etcd")["spec"]["replicas"])


def _parts(item):
    parts = {**item["metadata"].get("annotations", {}), **item.get("data", {})}
    if item["kind"] in ("Pod", "PersistentVolumeClaim", "Lease"):
        return parts

    parts |= item.get("spec", {})
    template = parts.pop("template", {})
    parts |= template.get("spec", {}) | template.get("metadata", {})
    parts["managedFields"] = any(entry["manager"] == "etcdtui" for entry in item["metadata"]["managedFields"])
    return parts
