"""The endpoints provider against a real etcd, both without TLS and with TLS and a user."""

from pathlib import Path

import pytest

from etcdtui.errors import EtcdError, ProviderError, UsageError
from etcdtui.etcd.access import Credentials
from etcdtui.providers.base import Provider
from etcdtui.providers.certs.client import load_tls
from etcdtui.providers.endpoints import EndpointsProvider
from tests.support.etcd import running
from tests.support.pki import make_pki
from tests.support.tools import OLD_TOO


def test_provider_has_no_node_capabilities() -> None:
    provider = EndpointsProvider("prod", ["a:2379", "http://a:2379", "https://b:2379"])
    assert isinstance(provider, Provider)
    assert provider.observer.nodes is None
    assert provider.lifecycle is None and provider.inspector.logs is None
    assert (provider.name, provider.kind) == ("prod", "endpoints")
    assert provider.seeds() == ("http://a:2379", "https://b:2379")
    provider.close()


def test_invalid_endpoints_are_refused() -> None:
    with pytest.raises(UsageError, match="prod: no endpoint is given"):
        EndpointsProvider("prod", [])
    with pytest.raises(UsageError, match="endpoint 'b': the port is missing"):
        EndpointsProvider("prod", ["a:1", "b"])
    # A member can advertise any URL, so an invalid one is a provider error, not a usage error.
    with pytest.raises(ProviderError, match="unknown scheme"):
        EndpointsProvider("prod", ["a:1"]).dial("gopher://x:70")


@pytest.mark.parametrize("version", OLD_TOO)
def test_reads_with_tls_and_user(tmp_path: Path, version: str) -> None:
    with running(tmp_path, 1, version) as plain:
        endpoint = plain.urls[0].removeprefix("http://")
        api = EndpointsProvider("plain", [endpoint]).dial(plain.urls[0])
        assert api.status(20).version.startswith(version)
        api.close()
    tls = make_pki(tmp_path / "pki")
    stranger = make_pki(tmp_path / "stranger")
    material = load_tls(str(tls.ca), str(tls.client_cert), str(tls.client_key))
    foreign = load_tls(str(stranger.ca))
    with running(tmp_path / "pki", 1, version, tls=tls) as cluster:
        for command in (
            ("user", "add", "root:pw"),
            ("user", "grant-role", "root", "root"),
            ("auth", "enable"),
        ):
            cluster.etcdctl(*command)
        endpoint = cluster.urls[0].removeprefix("https://")
        provider = EndpointsProvider("tls", [endpoint], tls=material, credentials=Credentials("root", "pw"))
        assert provider.seeds() == (cluster.urls[0],)
        api = provider.dial(provider.seeds()[0])
        # The same TLS settings and user also apply to the client URLs that members advertise.
        (member,) = api.member_list(20)
        again = provider.dial(member.client_urls[0])
        again.put(b"k", b"v", 20)
        assert again.get(b"k", 20) is not None
        api.close()
        again.close()
        wrong = EndpointsProvider("tls", [endpoint], tls=foreign).dial(cluster.urls[0])
        with pytest.raises(EtcdError):
            wrong.status(20)
        wrong.close()
