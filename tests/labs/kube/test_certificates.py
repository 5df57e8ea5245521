"""TLS to real pods: hostname verification, and loading the client certificate from a Secret."""

from pathlib import Path

import pytest

from etcdtui.model.cluster import ClusterState, State
from tests.labs.kube.support import as_somebody, console_on, documented_rules
from tests.support.kube import Kube, Place
from tests.support.pki import make_pki
from tests.support.waiting import wait_until

BAD = "is for another name"

pytestmark = [pytest.mark.kube, pytest.mark.timeout(240)]


def make_secret(place: Place, root: Path) -> None:
    """Create the Secret with a new CA and a server certificate that is valid only for the first pod."""
    pki = make_pki(root, dns=(place.host("etcd-0"), "localhost"))
    parts = {
        "ca.pem": pki.ca,
        "server.pem": pki.server_cert,
        "server-key.pem": pki.server_key,
        "client.pem": pki.client_cert,
        "client-key.pem": pki.client_key,
    }
    files = [f"--from-file={name}={path}" for name, path in parts.items()]
    place.run("create", "secret", "generic", "etcd-tls", *files)


def renewed(place: Place, uid: str) -> bool:
    """Return whether etcd-0 has been replaced by a new pod that is ready."""
    pod = place.pods().get("etcd-0") or {"metadata": {"uid": uid}}
    states = pod.get("status", {}).get("containerStatuses") or [{}]
    return pod["metadata"]["uid"] != uid and bool(states[0].get("ready"))


def test_tls_from_a_secret_verifies_each_pods_hostname(kube: Kube, place: Place, tmp_path: Path) -> None:
    make_secret(place, tmp_path / "pki")
    place.config_files(2, tls=True)
    place.wait_ready(2)
    with console_on(place, tmp_path, tls_secret="etcd-tls") as console:

        def told(shot: ClusterState) -> bool:
            rows = {row.endpoint.split("//")[1].split(".")[0]: row for row in shot.rows}
            first, other = rows.get("etcd-0"), rows.get("etcd-1")
            return bool(first and first.reading.answered and other and BAD in other.reading.reason)

        shot = console.until(told)
        assert len(shot.rows) == 2 and all(row.endpoint.startswith("https://") for row in shot.rows)
        # Replace all certificates and the CA. etcd reloads them on restart, and the console after a TLS
        # error.
        before = place.pods()["etcd-0"]["metadata"]["uid"]
        place.run("delete", "secret", "etcd-tls")
        make_secret(place, tmp_path / "renewed")
        place.delete_pods("etcd-0")
        wait_until(lambda: renewed(place, before), "another pod runs", 60)
        console.from_now()
        console.until(told)
    # A user who cannot read the Secret gets a clear error and can still see the pods.
    file = as_somebody(place, tmp_path / "kubeconfig", documented_rules()[0])
    with console_on(place, tmp_path, tls_secret="etcd-tls", kubeconfig=file) as console:
        wanted = 'secrets "etcd-tls"'
        shot = console.until(lambda s: len(s.rows) == 2 and all(wanted in r.reading.reason for r in s.rows))
        assert "may not get secrets" in shot.provider_note and [n.brief for n in shot.nodes] == ["ready"] * 2
        assert all(row.state is State.UNKNOWN for row in shot.rows)
        examined = console.session.provider.check_permissions(True)  # type: ignore[attr-defined]
        assert any("may not get secrets etcd-tls" in finding.message for finding in examined)
