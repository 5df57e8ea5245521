"""Reissued certificates, judged by openssl."""

import subprocess
from functools import partial

import pytest

from etcdtui.errors import ProviderError
from etcdtui.providers.certs.issue import reissue, sign_with
from etcdtui.providers.certs.parse import describe, load, public_key_of, public_pem
from tests.ops.actions.certs.support import DAY, Authority, has_private_key


@pytest.mark.parametrize(
    ("ca_kind", "kind"), [("rsa", "p384"), ("p256", "rsa"), ("p521", "p256"), ("ed25519",) * 2]
)
def test_reissue_keeps_subject_names_usages_and_key_type(tmp_path, ca_kind, kind):
    ca = Authority(kind=ca_kind)
    (old,) = load(ca.issue("n1", ["n1", "10.0.0.1"], -DAY, ["server"], kind)[0].encode())
    pair = reissue(old, load(ca.cert.encode())[0], partial(sign_with, ca.key.encode()), names=["::1", "n1"])
    (tmp_path / "ca.pem").write_text(ca.cert)
    argv = [
        "openssl",
        "verify",
        "-CAfile",
        tmp_path / "ca.pem",
        "-purpose",
        "sslserver",
        "-verify_ip",
        "10.0.0.1",
    ]
    subprocess.run(argv, input=pair.cert, check=True)
    (new,) = load(pair.cert)
    facts = describe(new)
    assert (facts.subject, facts.names, facts.usages) == (
        "CN=n1,O=shop",
        ("n1", "10.0.0.1", "::1"),
        ("serverAuth",),
    )
    assert round((facts.not_after - facts.not_before) / DAY) == 365
    assert public_key_of(pair.key).pem == public_pem(new) != public_pem(old)
    assert type(new.public_key()) is type(old.public_key())


def test_signature_of_another_key_is_refused():
    ca = Authority()
    with pytest.raises(ProviderError, match="does not belong"):
        reissue(*load((ca.issue("n1")[0] + ca.cert).encode()), partial(sign_with, Authority().key.encode()))


@pytest.mark.parametrize("kind", ["p256", "rsa"])
def test_leak_check_recognizes_keys_but_not_certificates(kind):
    ca = Authority(kind=kind)
    assert (
        has_private_key(ca.key) and has_private_key(ca.key.splitlines()[1]) and not has_private_key(ca.cert)
    )
