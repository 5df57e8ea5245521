"""No way of restoring volumes with reclaim policy Delete makes Kubernetes erase their disks."""

import json
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from etcdtui.etcd.values import prefix_end
from etcdtui.paths import state_dir
from tests.cli.commands.runs import run
from tests.labs.kube import settings
from tests.labs.kube.own_store import etcd
from tests.support.waiting import wait_until

__all__ = ["etcd"]
pytestmark = [pytest.mark.kube, pytest.mark.timeout(1200), pytest.mark.usefixtures("in_the_lab")]

KILLED_AFTER_THE_FIRST_VOLUME = """
import os, signal, sys
from etcdtui.cli import main
from etcdtui.ops.actions.undelete import chosen, writer
chosen.MAX_KEYS = int(sys.argv[1])
write = writer.Writer.write
def write_and_die(self, batch):
    write(self, batch)
    if any(b"/persistentvolumes/" in key.key for key in batch):
        os.kill(os.getpid(), signal.SIGKILL)
writer.Writer.write = write_and_die
main(sys.argv[2:])
"""


class Shop:
    """A namespace with bound claims, a file on each disk, and many ConfigMaps."""

    def __init__(self, place, etcd, volumes, others):
        self.place, self.etcd, self.size, self.others = place, etcd, volumes, others
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}
        claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "spec": spec}
        place.apply([{**claim, "metadata": {"name": f"data-{number}"}} for number in range(volumes)])
        for first in range(0, others, 100):
            puts = [{"request_put": self._config_map(number)} for number in range(first, first + 100)]
            etcd.change("Txn", 30, success=puts)
        self.wait_until_bound()
        self.disks = {}
        for name, volume in self.volumes().items():
            assert volume["spec"]["persistentVolumeReclaimPolicy"] == "Delete"
            directory = Path(volume["spec"]["hostPath"]["path"]).name
            self.disks[name] = settings.from_environment().state_dir / "volumes" / directory / "data"
            self.disks[name].write_text(name)

    def _config_map(self, number):
        metadata = {"name": f"c{number}", "namespace": self.place.name, "uid": f"{self.place.name}-{number}"}
        value = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})
        return {"key": f"/registry/configmaps/{self.place.name}/c{number}".encode(), "value": value.encode()}

    def volumes(self):
        return {
            volume["metadata"]["name"]: volume
            for volume in self.place.get("persistentvolumes")["items"]
            if volume["spec"].get("claimRef", {}).get("namespace") == self.place.name
        }

    def wait_until_bound(self):
        def is_bound():
            objects = [*self.place.get("persistentvolumeclaims")["items"], *self.volumes().values()]
            return [item["status"].get("phase") for item in objects] == ["Bound"] * 2 * self.size

        wait_until(is_bound, "all claims and volumes are Bound", 240, 1)

    def lose(self):
        """Delete the keys behind the API server, the volumes first, so that the disks stay intact."""
        keys = [f"/registry/persistentvolumes/{name}" for name in self.disks]
        for key in (f"/registry/namespaces/{self.place.name}", *keys):
            assert self.etcd.delete(key.encode(), 30) == 1
        for kind in ("persistentvolumeclaims", "configmaps", "serviceaccounts"):
            prefix = f"/registry/{kind}/{self.place.name}/".encode()
            self.etcd.delete(prefix, 30, end=prefix_end(prefix))
        wait_until(lambda: not self.volumes(), "the API server has seen the deletion", 60)

    def check(self, how):
        self.wait_until_bound()
        assert [name for name, file in self.disks.items() if not file.exists()] == [], how
        prefix = f"/registry/configmaps/{self.place.name}/c".encode()
        assert self.etcd.read_range(prefix, prefix_end(prefix), 30, count_only=True).count == self.others


@pytest.mark.parametrize(("volumes", "others"), [(4, 200), pytest.param(120, 5000, marks=pytest.mark.long)])
def test_no_disk_loses_data(place, etcd, tmp_path, volumes, others):
    shop, snapshot = Shop(place, etcd, volumes, others), tmp_path / "backup.db"
    snapshot.write_bytes(b"".join(etcd.snapshot(60)))
    endpoint = ("--endpoints", etcd.target.url)
    undelete = ("undelete", "/registry/", "--in-namespace", place.name)

    shop.lose()
    assert run(*undelete, *endpoint, "--yes") == 0
    shop.check("from the history")

    shop.lose()
    assert run(*undelete, *endpoint, "--from", str(snapshot), "--yes") == 0
    shop.check("from a snapshot")

    shop.lose()
    argv = [sys.executable, "-c", KILLED_AFTER_THE_FIRST_VOLUME, str(min(100, volumes))]
    killed = subprocess.run([*argv, *undelete, *endpoint, "--yes"], check=False, timeout=300)
    assert killed.returncode == -signal.SIGKILL
    wait_until(lambda: 0 < len(shop.volumes()) < volumes, "only some volumes are back")
    wait_until(lambda: etcd.get(b"/etcdtui/lock", 30) is None, "the lock of the killed process expires", 60)
    (plan,) = (state_dir() / "plans").glob("*.json")
    subprocess.run([sys.executable, "-m", "etcdtui", "resume", plan.stem, *endpoint, "--yes"], check=True)
    shop.check("killed and resumed")

    shop.lose()
    assert run(*undelete, "--from", str(snapshot), "--to-files", str(tmp_path / "files")) == 0
    place.run("apply", "-R", "-f", str(tmp_path / "files"), timeout=900)
    shop.check("from files")

    # The control: this cluster does erase a volume with policy Delete that has lost its claim.
    policy = json.dumps({"spec": {"persistentVolumeReclaimPolicy": "Delete"}})
    place.run("patch", "persistentvolume", *shop.disks, "-p", policy)
    shop.check("with the original policy")
    for kind in ("persistentvolumeclaims", "configmaps"):
        prefix = f"/registry/{kind}/{place.name}/".encode()
        etcd.delete(prefix, 30, end=prefix_end(prefix))
    wait_until(lambda: not any(file.exists() for file in shop.disks.values()), "the disks are erased", 240, 1)
