"""Finds etcd's binaries in an image of a real containerd, which runs in namespaces of its own."""

import os
import shutil
import subprocess
import tarfile
from pathlib import Path

import pytest

from etcdtui.providers.ssh.host.detect.tools import FIND_TOOL
from etcdtui.providers.ssh.host.service.image import full_reference
from tests.labs.kube.images import Archive, etcd_files
from tests.support import tools

IMAGE = "example.test/etcd:9.9.9"
HOST = f"""
for place in /run /var/lib /var/cache /opt /dev/shm; do mount -t tmpfs -o mode=755 none $place; done
mkdir /var/lib/kubelet
echo 'containerRuntimeEndpoint: "unix:///run/own.sock"' >/var/lib/kubelet/config.yaml
printf 'version = 2\\ndisabled_plugins = ["io.containerd.grpc.v1.cri"]\\n' >config.toml
containerd -c config.toml --root /var/lib/elsewhere -a /run/own.sock >log 2>&1 &
ctr() {{ command ctr -a /run/own.sock -n k8s.io "$@"; }}
until [ -S /run/own.sock ]; do kill -0 $!; sleep 0.1; done
ctr images import --snapshotter native images.tar >>log
ctr containers create --snapshotter native {IMAGE} some-pod
"""


@pytest.fixture
def on_host(tmp_path):
    """Run a script, in which ``sh find IMAGE`` prints etcd's version and the tool, or the reason."""
    if os.geteuid() or not shutil.which("containerd") or subprocess.call(["unshare", "-mn", "true"]):
        pytest.skip("needs root, namespaces and containerd")
    files = etcd_files(tools.etcd().parent)
    files |= {"opt/etcd-3": files["usr/local/bin/etcd"], "usr/local/bin/etcd": Path("../../../opt/etcd-3")}
    (tmp_path / "decoy").write_text(f"#!/bin/sh\ntouch {tmp_path}/ran; echo --data-dir\n")
    with tarfile.open(tmp_path / "images.tar", "w") as tar:
        archive = Archive(tar)
        etcd, decoy = archive.layer(files), archive.layer({"usr/local/bin/etcdutl": tmp_path / "decoy"})
        archive.image([f"a.{IMAGE}", f"{IMAGE}9"], [etcd, decoy], "etcd")
        archive.image([IMAGE], [etcd], "etcd")
        archive.end()
    report = 'echo "${why:-$(version "$program") $tool}"'
    (tmp_path / "find").write_text(f'set -- /missing/etcd "$1"\n{FIND_TOOL}\n{report}')

    def run(script):
        argv = ["unshare", "-mnpf", "--kill-child", "--mount-proc", "sh", "-ec", HOST + script]
        return subprocess.check_output(argv, cwd=tmp_path, text=True).splitlines()

    return run


@pytest.mark.slow
def test_tools_come_from_the_named_image_only(on_host, tmp_path):
    by_tag, by_digest, absent, noexec, cached = on_host(f"""
        state() {{ cat /proc/mounts; ls /run; ctr c ls
            ctr snapshots ls; ctr snapshots --snapshotter native ls; }}
        state >before
        sh find {IMAGE}
        sh find example.test/etcd@$(ctr images ls name=={IMAGE} | grep -o 'sha256:[0-9a-f]*')
        sh find example.test/etcd:9.9
        state | diff before - >&2
        mount -t tmpfs -o noexec none /var/cache; sh find {IMAGE}; umount /var/cache
        kill $!; wait
        sh find {IMAGE}
    """)
    assert by_tag.startswith(f"{tools.release()} /var/cache/etcdtui/") and cached == by_tag
    assert by_digest.startswith(f"{tools.release()} /var/cache/etcdtui/")
    assert noexec.startswith(f"{tools.release()} /opt/etcdtui-cache/")
    assert absent == "cannot read the image example.test/etcd:9.9: no running container runtime has it"
    assert not (tmp_path / "ran").exists()


@pytest.mark.slow
def test_copy_is_not_used_if_the_tag_has_moved_or_another_account_owns_it(on_host):
    first, moved, foreign = on_host(f"""
        sh find {IMAGE}
        ctr images tag --force a.{IMAGE} {IMAGE} >>log; sh find {IMAGE}
        chown nobody /var/cache/etcdtui; sh find {IMAGE}
    """)
    assert first != moved and "/var/cache/" in moved and "/opt/etcdtui-cache/" in foreign


@pytest.mark.parametrize(
    ("image", "stored"),
    [
        ("registry.k8s.io/etcd:3.6.4-0", "registry.k8s.io/etcd:3.6.4-0"),
        ("mirror:5000/k8s/etcd:3.6@sha256:ab", "mirror:5000/k8s/etcd@sha256:ab"),
        ("localhost/etcd", "localhost/etcd:latest"),
        ("rancher/etcd:v3", "docker.io/rancher/etcd:v3"),
        ("etcd:3.5", "docker.io/library/etcd:3.5"),
        ("sha256:ab", "sha256:ab"),
    ],
)
def test_full_reference(image, stored):
    assert full_reference(image) == stored
