"""The settings of real pods are checked before a restart."""

import json

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.findings.rules import ranked
from tests.labs.kube.support import console_on
from tests.support.notes import note_lines
from tests.support.pki import make_pki

pytestmark = [pytest.mark.kube, pytest.mark.timeout(300)]


def test_restart_is_refused_while_the_config_map_has_a_fatal_setting(kube, place, tmp_path):
    pki = make_pki(tmp_path / "pki", dns=(*(place.host(f"etcd-{n}") for n in range(2)), "localhost"), days=20)
    files = (pki.ca, pki.server_cert, pki.server_key, pki.client_cert, pki.client_key)
    place.run("create", "secret", "generic", "etcd-tls", *(f"--from-file={path}" for path in files))
    place.config_files(2, tls=True)
    place.wait_ready(2)
    with console_on(place, tmp_path, tls_secret="etcd-tls") as console:
        session = console.session
        console.until(lambda shot: len(shot.answers) == 2 and shot.members_known and shot.leader_id)
        messages = [finding.message for finding in ranked(session.diagnosis.run().findings)]
        assert any(
            "server certificate of etcd-0, etcd-1" in text and "expires in 19d" in text for text in messages
        )
        review = " ".join(note_lines(session.prepare("rolling-restart")))
        assert "not checked: certificates of etcd-0, etcd-1: the TLS files of a pod are not read" in review

        name = session.provider.state().etcd.config_map
        data = json.loads(place.run("get", "configmap", name, "-o", "json"))["data"]
        (key,) = (key for key in data if "etcd-1" in key)
        patch = {"data": {key: data[key] + "\nquota-backend-bytes: 8GB\n"}}
        place.run("patch", "configmap", name, "-p", json.dumps(patch))
        with pytest.raises(GuardRefused, match=rf"etcd-1: quota-backend-bytes=8GB \(ConfigMap {name}\)"):
            session.prepare("rolling-restart")
