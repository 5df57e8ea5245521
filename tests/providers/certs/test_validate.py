"""The checks of certificates, on files that were read already. Real handshakes are in the incident tests."""

import random
import time

import pytest

from etcdtui.etcd.access import ClientTls
from etcdtui.model.observed.facts import Role, shared_problems
from etcdtui.model.settings.config_file import of_file
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.setting import Setting
from etcdtui.providers.certs.member import MemberTls
from etcdtui.providers.certs.parse import public_key_of
from etcdtui.providers.certs.validate import inspect
from etcdtui.providers.settings.node_config import NodeConfig, TlsFile
from tests.support.authority import CLIENT, SERVER, Authority

CA = Authority()


def member(name, pair=None, trusted=CA.pem, **settings):
    certificate, key = pair or CA.issue()
    files = {
        "peer-cert-file": TlsFile(certificate),
        "peer-key-file": public_key_of(key),
        "peer-trusted-ca-file": TlsFile(trusted),
    }
    given = [Setting(setting, f"/{setting}", "unit") for setting in files]
    given += [Setting(setting.replace("_", "-"), value, "unit") for setting, value in settings.items()]
    return MemberTls(name, True, peer_hosts=("127.0.0.1",), config=NodeConfig(resolve(given), files))


def problems(*members):
    return [(errors.message, errors.is_fatal) for errors in shared_problems(inspect(members), time.time())]


@pytest.mark.parametrize(
    ("pair", "text", "is_fatal"),
    [
        (CA.issue(days=-1.5), "expired 1d12h ago", True),
        (CA.issue(days=29.52), "expires in 29d12h", False),
        (CA.issue(starts=2.52), "is not valid for another 2d12h", True),
        (CA.issue(names=["10.0.0.9"]), "is not valid for 127.0.0.1", True),
        (CA.issue(usages=[SERVER]), "lacks the extended key usage clientAuth", True),
        (CA.issue(usages=[CLIENT]), "lacks the extended key usage serverAuth", True),
        ((CA.issue()[0], CA.issue()[1]), "does not match its key /peer-key-file", True),
        ((CA.issue()[0], b"junk"), "has no usable key", True),
        ((b"junk", CA.issue()[1]), "is damaged", True),
        (
            Authority("other").issue(),
            "is issued by CN=other, which is not in /peer-trusted-ca-file on n2",
            True,
        ),
        (Authority("test-ca").issue(), "is issued by CN=test-ca, which is not in", True),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_defect_is_reported_with_member_and_file(pair, text, is_fatal):
    ((message, fatal),) = problems(member("n1", pair), member("n2"))
    assert message.startswith(f"the peer certificate of n1 (/peer-cert-file) {text}")
    assert fatal is is_fatal


def test_warning_periods_are_30_days_for_a_leaf_and_180_for_a_ca():
    for days, count in ((181, 0), (179, 1)):
        ca = Authority(days=days)
        members = [member(name, ca.issue(days=31), ca.pem) for name in ("n1", "n2")]
        assert [text.partition(" (")[0] for text, _ in problems(*members)] == [
            "the trusted peer CA of n1, n2"
        ][:count]


def test_unused_expired_ca_in_a_bundle_is_harmless():
    bundle = Authority("old", days=-1).pem + CA.pem
    assert problems(member("n1", trusted=bundle), member("n2", trusted=bundle)) == []


def test_chain_is_followed_through_an_intermediate_whose_expiry_counts():
    for days, expected in ((400, []), (-1, ["an intermediate CA in the peer certificate of n1"])):
        intermediate = Authority("intermediate", days, CA)
        certificate, key = intermediate.issue()
        errors = problems(member("n1", (certificate + intermediate.pem, key)), member("n2"))
        assert [text.partition(" (")[0] for text, _ in errors] == expected


def test_common_name_must_be_allowed_by_the_other_members():
    ((message, _),) = problems(member("n1"), member("n2", peer_cert_allowed_cn="peer"))
    assert "n1" in message and "peer-cert-allowed-cn is peer" in message


def test_own_certificate_is_reported_once_for_all_members():
    client = ClientTls(CA.pem, *CA.issue(days=-1.5), cert_file="old.crt")
    errors = problems(MemberTls("n1", False, client=client), MemberTls("n2", False, client=client))
    assert errors == [("your client certificate (old.crt) expired 1d12h ago", True)]


@pytest.mark.slow
def test_damaged_certificates_never_raise():
    import ssl

    generator, der = random.Random(7), ssl.PEM_cert_to_DER_cert(CA.issue()[0].decode())
    for _ in range(400):
        damaged = bytearray(der)
        damaged[generator.randrange(len(der))] = generator.randrange(256)
        own = member("n1", (ssl.DER_cert_to_PEM_cert(bytes(damaged)).encode(), CA.issue()[1]))
        own.served[Role.PEER] = ("https://127.0.0.1:2380", bytes(damaged))
        assert problems(own, member("n2"))


def test_discovery_files_never_prevent_a_restart():
    settings = resolve(of_file({"discovery-config": {"secure": {"cert": "/c", "key": "/k"}}}, "file"))
    config = NodeConfig(settings, {"discovery-cert": TlsFile(error="does not exist")})
    assert problems(MemberTls("n1", True, config=config)) == [
        ("the discovery certificate of n1 (/c) does not exist", False)
    ]
