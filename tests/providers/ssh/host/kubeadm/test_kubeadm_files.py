"""Reads imitated kubeadm files with a local shell. Only tests/labs/kubeadm proves kubeadm's real layout."""

import base64
import random
import subprocess

import pytest

from etcdtui.providers.ssh.host.kubeadm.pki_survey import KUBEADM_FILES, parse_pki
from etcdtui.providers.ssh.host.tls.content import TLS_CONTENT
from tests.ops.actions.certs.support import Authority, has_private_key


@pytest.fixture
def etc(tmp_path):
    ca = Authority()
    cert, key = ca.issue("leaf")
    data = [base64.b64encode(text.encode()).decode() for text in (cert + key, key)]
    admin = f'    client-certificate-data: "{data[0]}"\n    client-key-data: {data[1]}\n'
    files = {
        "ssl/ca.crt": ca.cert,
        "ssl/ca.key": ca.key,
        "ssl/apiserver.crt": cert,
        "admin.conf": admin,
        ".kube/config": admin,
        "kubelet.pem": cert + key,
        "kubelet.conf": "".join(
            f"  client-{part}: {tmp_path}/kubelet.pem\n" for part in ("certificate", "key")
        ),
        "manifests/kube-apiserver.yaml": "- --etcd-cafile=/ca.pem\n"
        f"- --tls-cert-file={tmp_path}/ssl/apiserver.crt",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    return tmp_path


def listing(etc, ca):
    script = TLS_CONTENT + KUBEADM_FILES + 'etc=$1 HOME=$1 SUDO_USER=daemon; kubeadm_files "$2"'
    return subprocess.check_output(["sh", "-c", script, "sh", etc, ca], text=True)


def test_control_plane_is_found_through_its_manifest_without_reading_a_key(etc):
    output = listing(etc, "/ca.pem")
    pki, cert = parse_pki(output), (etc / "ssl/apiserver.crt").read_bytes().strip()
    assert not has_private_key(output)
    assert {name: file.pem for name, file in pki.leaves.items()} == dict.fromkeys(
        ("apiserver", "admin.conf", "kubelet"), cert
    )
    assert (list(pki.ca_keys), pki.pods, pki.admin_copies) == (
        ["ca"],
        ("kube-apiserver",),
        (f"{etc}/.kube/config",),
    )


def test_kubeconfig_of_another_user_is_not_a_copy(etc):
    (etc / ".kube/config").write_text("client-certificate-data: b3RoZXI=\n")
    assert parse_pki(listing(etc, "/ca.pem")).admin_copies == ()


def test_control_plane_of_another_etcd_is_ignored(etc):
    assert parse_pki(listing(etc, "/other/etcd/ca.crt")) is None


def test_truncated_output_names_no_other_files(etc):
    output, rng = listing(etc, "/ca.pem"), random.Random(1)
    names = parse_pki(output).files.keys()
    for _ in range(500):
        pki = parse_pki(output[: rng.randrange(len(output))])
        assert pki is None or pki.files.keys() <= names
