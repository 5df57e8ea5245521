"""The fence on local directories with real etcd. It proves nothing about pods."""

import contextlib
import shutil
import subprocess
from types import SimpleNamespace

from etcdtui.providers.kube.statefulset.data.fence import _fence_if_blank
from etcdtui.providers.script import script
from tests.support.etcd import EtcdCluster, Proc, free_ports
from tests.support.tools import etcd

PODS = SimpleNamespace(
    stream=lambda _helper, argv: [subprocess.check_output(argv)],
    script=lambda _helper, *call: subprocess.check_call(script(*call)),
)


def test_only_a_volume_without_anything_to_salvage_is_blocked(tmp_path):
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    proc = Proc("n1", etcd(), tmp_path / "n1", client, peer)
    proc.argv = [
        str(etcd()), f"--data-dir={proc.data_dir}", f"--listen-peer-urls={peer}",
        f"--listen-client-urls={client}", f"--advertise-client-urls={client}",
    ]  # fmt: skip
    helper = SimpleNamespace(node="n1", place=SimpleNamespace(data_dir=str(proc.data_dir), wal_dir=""))
    member = proc.data_dir / "member"
    with contextlib.closing(EtcdCluster(tmp_path, [proc])) as cluster:
        proc.start()
        cluster.wait_healthy()
        cluster.etcdctl("put", "color", "blue")
        cluster.etcdctl("defrag")  # flushes the database
    assert not _fence_if_blank(PODS, helper)
    shutil.rmtree(member / "wal")
    assert not _fence_if_blank(PODS, helper) and (member / "snap/db").exists()

    shutil.rmtree(member)
    subprocess.run([*proc.argv, "--initial-cluster-state=existing"], capture_output=True, check=False)
    assert (member / "snap/db").exists(), "the failed start has left nothing"
    for _ in range(2):
        assert _fence_if_blank(PODS, helper) and member.is_file()
    assert b"not a directory" in subprocess.run(proc.argv, capture_output=True, check=False).stderr
