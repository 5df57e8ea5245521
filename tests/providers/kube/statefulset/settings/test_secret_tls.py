"""Finding certificates in Secrets under the key names that various tools and charts use."""

import base64
from pathlib import Path

import pytest

from etcdtui.errors import ProviderError
from etcdtui.providers.kube.statefulset.settings.secret_tls import tls_in_secret
from tests.support.pki import make_pki


@pytest.fixture(scope="module")
def parts(tmp_path_factory: pytest.TempPathFactory) -> dict[str, str]:
    """Base64-encoded PEM files of two PKIs: one for etcd and an unrelated one."""
    root = tmp_path_factory.mktemp("pki")
    result: dict[str, str] = {}
    for name in ("etcd", "other"):
        pki = make_pki(root / name)
        files: dict[str, Path] = {
            "ca": pki.ca, "client": pki.client_cert, "client-key": pki.client_key,
            "server": pki.server_cert, "server-key": pki.server_key,
        }  # fmt: skip
        result |= {f"{name}/{part}": base64.b64encode(p.read_bytes()).decode() for part, p in files.items()}
    return result


@pytest.mark.parametrize(
    "keys",
    [
        "ca.crt=ca tls.crt=client tls.key=client-key",
        "ca.crt=ca cert.pem=client key.pem=client-key",
        "etcd-ca=ca etcd-client=client etcd-client-key=client-key",
        "trust.pem=ca jane.pem=client jane-key.pem=client-key",
        # Like vcluster's Secret, which contains the certificates of a whole control plane.
        "etcd-ca.crt=ca etcd-healthcheck-client.crt=client etcd-healthcheck-client.key=client-key "
        "ca.crt=other/ca front-proxy-client.crt=other/client front-proxy-client.key=other/client-key "
        "etcd-peer.crt=server etcd-peer.key=server-key",
    ],
)
def test_certificates_are_identified_by_content(parts: dict[str, str], keys: str) -> None:
    pairs = (pair.split("=") for pair in keys.split())
    tls = tls_in_secret({key: parts[p if "/" in p else f"etcd/{p}"] for key, p in pairs}, "Secret a/b")
    ca, cert, key = (base64.b64decode(parts[f"etcd/{part}"]) for part in ("ca", "client", "client-key"))
    assert ca in tls.ca
    assert (tls.cert, tls.key) == (cert, key)


def test_error_for_secret_without_certificates_lists_its_keys(parts: dict[str, str]) -> None:
    with pytest.raises(ProviderError, match="Secret a/b holds password, user"):
        tls_in_secret({"user": "eA==", "password": "eA=="}, "Secret a/b")
    with pytest.raises(ProviderError, match="a client certificate but no key"):
        tls_in_secret({"tls.crt": parts["etcd/client"]}, "Secret a/b")
