"""v2 keys survive a restore of a StatefulSet. The console has no etcd of its own."""

import pytest

from tests.cli.command import Cli
from tests.labs.kube.scenes import no_helper_is_left
from tests.support.kube import image
from tests.support.releases import DEBIAN

pytestmark = [pytest.mark.kube, pytest.mark.long, pytest.mark.timeout(600)]


def test_restore_keeps_the_current_v2_keys(place, tmp_path, monkeypatch):
    def v2(pod, *args):
        return place.run("exec", pod, "--", "env", "ETCDCTL_API=2", "etcdctl", *args).strip()

    etcd_file = type(place).etcd_file
    monkeypatch.setattr(type(place), "etcd_file", lambda *args: etcd_file(*args) + "enable-v2: true\n")
    place.config_files(2, image=image(DEBIAN))
    place.wait_ready(2)
    v2("etcd-0", "set", "/pg/status", "4711")
    cli = Cli(tmp_path, {**place.kube.environ(), "XDG_CACHE_HOME": str(tmp_path / "cache")}, timeout=400)
    context = place.kube.run("config", "current-context").strip()
    cli.config(f"profiles:\n  p:\n    kind: kube\n    context: {context}\n    namespace: {place.name}\n")
    assert "and 1 v2 key in s.db.v2" in cli("snapshot", "save", "p", "--file", str(tmp_path / "s.db")).stdout
    result = cli("restore", str(tmp_path / "s.db"), "p", "--override", "p", "--yes")
    assert result.returncode == 0, result.stdout + result.stderr
    assert [v2(pod, "get", "/pg/status") for pod in ("etcd-0", "etcd-1")] == ["4711"] * 2
    no_helper_is_left(place)
