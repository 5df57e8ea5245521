"""Salvages the only member of a cluster from the PVC of a pod in CrashLoopBackOff."""

import json

import pytest

from tests.cli.command import Cli
from tests.labs.kube.scenes import no_helper_is_left
from tests.support.kube import image
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.long, pytest.mark.timeout(600)]
DAMAGE = "dd if=/dev/zero of=/var/lib/etcd/data/member/snap/db bs=4096 seek=2 count=40 conv=notrunc"


def test_member_in_a_crash_loop_is_salvaged(place, tmp_path):
    place.config_files(1, image=image())
    place.wait_ready(1)
    for number in range(5):
        place.etcdctl("put", f"/app/{number}", f"value {number}")
    before = place.etcdctl("get", "--prefix", "/")
    place.run("exec", "etcd-0", "--", "sh", "-c", DAMAGE)
    place.delete_pods("etcd-0")

    def crashes():
        pods = place.get("pods")["items"]
        return any(s["restartCount"] for pod in pods for s in pod["status"].get("containerStatuses", ()))

    wait_until(crashes, "the pod is restarted", 120, 0.5)
    cli = Cli(tmp_path, {**place.kube.environ(), "XDG_CACHE_HOME": str(tmp_path / "cache")}, timeout=400)
    context = place.kube.run("config", "current-context").strip()
    result = cli("salvage", "etcd-0", "--context", context, "-n", place.name, "--yes", "-o", "json")
    assert "replayed by etcd 3" in result.stderr
    outcome = json.loads(result.stdout)
    assert (outcome["outcome"], outcome["title"]) == ("done", "salvage 5 keys from etcd-0 (complete)")
    assert place.etcdctl("get", "--prefix", "/") == before
    assert place.run("exec", "etcd-0", "--", "sh", "-c", "ls /var/lib/etcd/*shelf-*/member/snap/db").strip()
    no_helper_is_left(place)
