"""Certificates for an additional host. The hosts are fakes, so this proves nothing about SSH or etcd."""

from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError, OptionNeeded
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.setting import Setting
from etcdtui.providers.certs.layout import PublicFile, TlsLayout
from etcdtui.providers.certs.parse import describe, load, public_key_of
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.settings.node_config import NodeConfig, TlsFile
from etcdtui.providers.ssh.host.join import new_host_certs
from etcdtui.providers.ssh.host.join.new_host_files import adapt_path
from tests.ops.actions.certs.support import Authority

CA = Authority()
PATHS = {
    "peer-trusted-ca-file": "/pki/ca.pem",
    "peer-cert-file": "/pki/peer.pem",
    "peer-key-file": "/pki/peer.key",
}
ADDRESS = "10.0.0.4"


def files_of(*texts):
    files = (PublicFile(text.encode(), public_key_of(text.encode()).pem) for text in texts)
    return dict(zip(PATHS.values(), files, strict=False))


def sibling(number):
    names = ["localhost", f"n{number}.example.net", f"10.0.0.{number}", f"192.0.2.{number}"]
    settings = resolve(Setting(name, path, "unit") for name, path in PATHS.items())
    config = NodeConfig(settings, {"peer-trusted-ca-file": TlsFile(CA.cert.encode())})
    layout = TlsLayout(config, PATHS, files_of(CA.cert, *CA.issue(f"peer-n{number}", names)))
    return new_host_certs.Sibling(SimpleNamespace(name=f"n{number}"), layout, PATHS)


@pytest.fixture
def host_with(monkeypatch, tmp_path):
    def make(*texts, ca_key=CA.key, paths=PATHS):
        monkeypatch.setattr(new_host_certs, "survey", lambda *_: ("", files_of(*texts)))
        (tmp_path / "key").write_text(ca_key)
        node = NewNode("n4", f"https://{ADDRESS}:2380", f"http://{ADDRESS}:2379")
        return new_host_certs.NewHostCerts(
            node, node, paths, [sibling(1), sibling(2)], {"n1": "n4"}, [tmp_path / "key"]
        )

    return make


def test_new_certificate_has_own_and_shared_names_but_not_the_siblings(host_with):
    files = host_with().create()
    certificate = describe(load(files["/pki/peer.pem"])[0])
    assert set(certificate.names) == {"localhost", "n4.example.net", ADDRESS}
    assert certificate.subject == "CN=peer-n4,O=shop"
    complete = host_with(*(files[path].decode() for path in PATHS.values()))
    assert (complete.check(), complete.create()) == ([], {})


UNUSABLE = {
    f"is not valid for {ADDRESS}": (CA.cert, *CA.issue("n4", ["10.0.0.1"])),
    "usage clientAuth": (CA.cert, *CA.issue("n4", [ADDRESS], usages=["server"])),
    "expired": (CA.cert, *CA.issue("n4", [ADDRESS], seconds=-5)),
    "issued by CN=other": (CA.cert, *Authority("other").issue("n4", [ADDRESS])),
    "does not match its key": (CA.cert, CA.issue("n4", [ADDRESS])[0], CA.key),
    "lacks /pki/peer.key": (CA.cert, CA.issue("n4", [ADDRESS])[0]),
    "not a PEM certificate": (CA.cert, "", CA.key),
    "ca.pem lacks the CA of n1": (Authority().cert,),
}


@pytest.mark.parametrize("problem", UNUSABLE)
def test_unusable_file_is_refused(host_with, problem):
    with pytest.raises(NodeError, match=problem):
        host_with(*UNUSABLE[problem]).check()


def test_missing_files_are_named_without_the_ca_key(host_with):
    with pytest.raises(
        OptionNeeded, match=r"n4 lacks /pki/peer.pem, /pki/peer.key, and the CA key.*/key is not the key"
    ):
        host_with(CA.cert, ca_key=Authority().key).check()


@pytest.mark.parametrize("path", ["/etc/nologin", "/pki/../x.pem", "/usr/local/share/ca-certificates/x.crt"])
def test_system_files_are_not_created(host_with, path):
    with pytest.raises(NodeError, match="yourself"):
        host_with(paths=PATHS | {"peer-trusted-ca-file": path}).check()


@pytest.mark.parametrize(
    ("theirs", "own"),
    [
        ("/a/member-n1-key.pem", "/a/member-n4-key.pem"),
        ("/n1/n1_peer.crt", "/n4/n4_peer.crt"),
        ("/a/n11.pem", "/a/n11.pem"),
    ],
)
def test_file_names_follow_the_host(theirs, own):
    assert adapt_path(theirs, {"n1": "n4"}) == own
