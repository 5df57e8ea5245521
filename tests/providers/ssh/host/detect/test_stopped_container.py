"""The data directory of a stopped container. The probe's output is written here, so no engine is proven."""

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.providers.ssh.host.detect.detection import DetectedService, detect
from etcdtui.providers.ssh.host.detect.probe import parse_probe


@pytest.mark.parametrize(
    ("lines", "on_host"),
    [
        ("argument --data-dir=/data/etcd\nvolume /data|/srv/my disk", "/srv/my disk/etcd"),
        ("variable ETCD_DATA_DIR=/data\nvolume /data|/srv", "/srv"),
        ("argument --name=n1\nworkdir /data\nvolume /data|/srv", "/srv/n1.etcd"),
        ("argument --config-file=/data/etcd.yaml\nvolume /data|/srv", "/srv/configured"),
        ("argument --data-dir=/var/lib/etcd", ""),
        ("argument --data-dir=/data/nfs/etcd\nvolume /data|/srv\nvolume /data/nfs|", ""),
        ("argument --data-dir=/data\nargument --wal-dir=/wal\nvolume /data|/srv", ""),
    ],
)
def test_data_directory_is_found_through_the_mounts(lines, on_host):
    probe = parse_probe(f"stopped docker {'a' * 64} etcd\nargument /usr/local/bin/etcd\n{lines}\n")
    files = {"/srv/etcd.yaml": "data-dir: /data/configured"}
    assert detect(probe, SshHost(), DetectedService(), lambda path: files.get(path, "")).data_dir == on_host
