"""Real etcd judges the validator, which must object exactly when members, etcdctl or HTTP clients fail."""

import contextlib
import ipaddress
import json
import re
import subprocess
import time
from typing import NamedTuple

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding

from etcdtui.model.observed.facts import shared_problems
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.config_file import of_file
from etcdtui.model.settings.environment import of_environment
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import variable_of
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.providers.certs.client import client_context, load_tls
from etcdtui.providers.certs.member import CA_SETTINGS, LEAF_SETTINGS, MemberTls
from etcdtui.providers.certs.parse import public_key_of
from etcdtui.providers.certs.validate import inspect
from etcdtui.providers.settings.node_config import NodeConfig, TlsFile, tls_paths
from tests.ops.actions.certs.support import key_pem
from tests.providers.certs.support import crl, http_status
from tests.support.authority import CLIENT, SERVER, Authority
from tests.support.etcd import free_ports
from tests.support.tools import binaries, etcd, release
from tests.support.waiting import wait_until

HOST = ("127.0.0.1",)
CA, EXPIRED = Authority(), Authority("expired", days=-1)
NESTED_OPTIONS = {
    "client-cert-auth", "peer-client-cert-auth", "auto-tls", "peer-auto-tls", "client-cert-allowed-hostname",
    "peer-cert-allowed-cn", "peer-cert-allowed-hostname", "peer-skip-client-san-verification",
    "experimental-peer-skip-client-san-verification",
}  # fmt: skip
OTHER_OPTIONS = {
    "cipher-suites", "tls-min-version", "tls-max-version", "self-signed-cert-validity",
    "discovery-insecure-transport", "discovery-insecure-skip-tls-verify",
}  # fmt: skip


@pytest.mark.parametrize("version", binaries())
def test_every_tls_flag_in_the_help_is_known(version):
    result = subprocess.run([etcd(version), "--help"], capture_output=True, text=True, check=False)
    flags = set(re.findall(r"(?m)^\s+--([\w-]+)", result.stdout + result.stderr))
    tls = {flag for flag in flags if re.search(r"cert|tls|cipher|secure|\b(key|ca|crl|san)\b", flag)}
    assert "peer-crl-file" in tls
    assert tls - NESTED_OPTIONS - OTHER_OPTIONS <= set(FILE_KINDS)
    assert set(FILE_KINDS) <= tls or parse_version(version) < (3, 6)


def test_every_certificate_setting_has_a_role():
    certificates = {name for name, kind in FILE_KINDS.items() if kind == "certificate"}
    assert certificates == {*LEAF_SETTINGS.values(), *CA_SETTINGS.values()}


def pair(prefix, ca=CA, chain=b"", **options):
    certificate, key = ca.issue(**options)
    return {f"{prefix}cert-file": certificate + chain, f"{prefix}key-file": key}


def peer_under(*extensions, is_ca=True):
    """Return a peer certificate of an intermediate CA with these extensions."""
    ca = Authority("issuing", parent=CA, extensions=[x509.BasicConstraints(is_ca, None), *extensions])
    return pair("peer-", ca, ca.pem)


def peer_at_depth_two(limit):
    upper = Authority("upper", parent=CA, extensions=[x509.BasicConstraints(True, limit)])
    lower = Authority("lower", parent=upper)
    return pair("peer-", lower, lower.pem + upper.pem)


def peer_with_sha1(signer):
    """Use openssl, because cryptography does not sign with SHA-1. The peer shares the key of the CA."""
    signer.write_bytes(CA.pem + (key := key_pem(CA.key).encode()))
    argv = ["openssl", "req", "-sha1", "-days", "400", "-subj", "/CN=etcd", "-key", signer, "-CA", signer]
    certificate = subprocess.check_output(
        [*argv, "-config=/dev/null", "-addext", "subjectAltName=IP:127.0.0.1"]
    )
    return {"peer-cert-file": certificate, "peer-key-file": key}


def within(network):
    return x509.NameConstraints([x509.IPAddress(ipaddress.ip_network(network))], None)


class Case(NamedTuple):
    settings: dict
    """Changes to the first member. Bytes are the content of a file."""
    breaks: str = ""
    """``start``, ``peers``, ``etcdctl``, ``http``, or nothing."""
    logged: str = ""
    reported: str = ""
    since: tuple = ()
    """The first version that has these settings."""
    peer: dict | None = None
    """Changes to the second member."""


OPERATOR, REVOKED = CA.issue(usages=[CLIENT]), pair("peer-")
OLD = Authority("old", days=-1, parent=CA)
SERVER_ONLY, NO_SIGNING = pair("", usages=[SERVER]), x509.KeyUsage(True, *[False] * 8)
USAGE, DENIED, UNKNOWN = "incompatible key usage", "authentication failed", "unknown authority"
BUNDLE = {"peer-trusted-ca-file": EXPIRED.pem + CA.pem}
V35, V358 = (3, 5), (3, 5, 8)
TLS12, RSA_ONLY = {"tls-max-version": "TLS1.2"}, {"cipher-suites": ["TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"]}
CASES = {
    "valid": Case({}),
    "expired server": Case(pair("", days=-1), "etcdctl", "bad certificate", "expired"),
    "server name": Case(pair("", names=["10.0.0.9"]), "etcdctl", "bad certificate", "not valid for 127"),
    "address as DNS name": Case(pair("", names=["*.0.0.1"]), "etcdctl", "bad certificate", "not valid for"),
    "server usage": Case(pair("", usages=[CLIENT]), "etcdctl", "bad certificate", "serverAuth"),
    "wrong key": Case({"key-file": OPERATOR[1]}, "start", "does not match", "does not match"),
    "gateway usage": Case(SERVER_ONLY, "http", USAGE, "clientAuth"),
    "no gateway": Case(SERVER_ONLY | {"enable-grpc-gateway": False}),
    "no client authentication": Case(SERVER_ONLY | {"trusted-ca-file": None}),
    "gateway certificate": Case(SERVER_ONLY | pair("client-", usages=[CLIENT]), since=V35),
    "expired gateway": Case(pair("client-", days=-1), "http", "has expired", "gateway certificate", V35),
    "foreign gateway": Case(pair("client-", Authority("other")), "http", UNKNOWN, "CN=other", V35),
    "gateway without key": Case({"client-cert-file": OPERATOR[0]}, "start", "both be", "is not set", V35),
    "future peer": Case(pair("peer-", starts=1), "peers", "not yet valid", "not valid for another"),
    "peer usage": Case(pair("peer-", usages=[SERVER]), "peers", USAGE, "clientAuth"),
    "peer client": Case(pair("peer-", usages=[SERVER]) | pair("peer-client-", usages=[CLIENT]), since=V35),
    "source address": Case(pair("peer-client-", names=["10.0.0.9"]), "peers", "not 127", "peers reject", V35),
    "unchecked source address": Case(
        pair("peer-client-", names=["10.0.0.9"]), since=(3, 6),
        peer={"peer-skip-client-san-verification": True},
    ),
    "unused expired CA": Case(BUNDLE),
    "expired CA in a bundle": Case(pair("peer-", EXPIRED), "peers", "has expired", "expired", peer=BUNDLE),
    "expired intermediate": Case(pair("peer-", OLD, OLD.pem), "peers", "has expired", "intermediate"),
    "unused expired intermediate": Case(pair("peer-", CA, OLD.pem)),
    "missing intermediate": Case(pair("peer-", Authority("i", parent=CA)), "peers", UNKNOWN, "is not in"),
    "issuer is no CA": Case(peer_under(is_ca=False), "peers", "cannot sign", "may not sign"),
    "issuer key usage": Case(peer_under(NO_SIGNING), "peers", "cannot sign", "may not sign"),
    "issuer usage": Case(peer_under(x509.ExtendedKeyUsage([SERVER])), "peers", USAGE, "clientAuth"),
    "permitted name": Case(peer_under(within("127.0.0.0/8"))),
    "forbidden name": Case(peer_under(within("10.0.0.0/8")), "peers", "not permitted", "may not certify"),
    "path within limit": Case(peer_at_depth_two(1)),
    "path too long": Case(peer_at_depth_two(0), "peers", "too many intermediates", "allows only 0"),
    "SHA-1": Case({}, "peers", "insecure algorithm", "SHA-1", V358),
    "TLS 1.2": Case(TLS12 | {"cipher-suites": ["TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"]}, since=V358),
    "TLS versions": Case(TLS12, "peers", "versions", "tls-min", V358, peer={"tls-min-version": "TLS1.3"}),
    "cipher of another key": Case(TLS12 | RSA_ONLY, "peers", "no cipher suite", "ECDSA cipher", V358),
    "ciphers with TLS 1.3": Case(RSA_ONLY, since=V358),
    "no names": Case(pair("", names=[]), "etcdctl", "bad certificate", "names: none"),
    "allowed CN": Case({"peer-cert-allowed-cn": ["etcd"]}),
    "other CN": Case({"peer-cert-allowed-cn": ["x"]}, "peers", DENIED, "allowed-cn"),
    "other CN as server": Case(
        pair("peer-", common="x") | pair("peer-client-"), "peers", "bad certificate", "allowed-cn", V35,
        peer={"peer-cert-allowed-cn": ["etcd"]},
    ),
    "allowed hostname": Case({"peer-cert-allowed-hostname": [*HOST]}),
    "other hostname": Case({"peer-cert-allowed-hostname": ["x"]}, "peers", DENIED, "allowed-hostname"),
    "other client hostname": Case({"client-cert-allowed-hostname": ["x"]}, "etcdctl", DENIED, "your client"),
    "not revoked": Case({"client-crl-file": crl(EXPIRED.pem), "peer-crl-file": crl(EXPIRED.pem)}),
    "revoked client": Case({"client-crl-file": crl(OPERATOR[0])}, "etcdctl", "revoked", "is revoked"),
    "revoked peer": Case(
        REVOKED, "peers", "revoked", "is revoked", peer={"peer-crl-file": crl(REVOKED["peer-cert-file"])}
    ),
    "damaged CRL": Case({"peer-crl-file": b"junk"}, "peers", "asn1|malformed", "rejects every peer"),
    "PEM CRL": Case({"client-crl-file": crl(EXPIRED.pem, Encoding.PEM)}, "etcdctl", "malformed", "PEM"),
}  # fmt: skip


def as_file(settings):
    """Return the content of a configuration file."""
    config = {}
    for name, value in settings.items():
        side, key = "peer" if name.startswith("peer-") else "client", name.removeprefix("peer-")
        if "crl" in name:
            config[f"{side.title()}TLSInfo"] = {"CRLFile": value}
        elif name in FILE_KINDS or name in NESTED_OPTIONS:
            config.setdefault(f"{side}-transport-security", {})[re.sub(".*-allowed", "allowed", key)] = value
        else:
            config[name] = value
    return config


@contextlib.contextmanager
def started(directory, settings, source):
    """Start etcd with a ``file`` or its ``environment``. Yield the process and the validator's input."""
    directory.mkdir()
    contents = {name: value for name, value in settings.items() if isinstance(value, bytes)}
    for name, content in contents.items():
        (directory / name).write_bytes(content)
    settings = {name: name if name in contents else value for name, value in settings.items()}
    config = as_file({name: value for name, value in settings.items() if value is not None})
    (directory / "etcd.json").write_text(json.dumps(config))
    given, env = of_file(config, source), {"ETCD_CONFIG_FILE": "etcd.json"}
    if source == "environment":
        env = {variable_of(setting.name): setting.value for setting in given}
        given = of_environment(env, source)
    parsed = MemberSettings({setting.name: setting for setting in given})
    files = {
        name: (public_key_of if "key" in name else TlsFile)(contents[name]) for name in tls_paths(parsed)
    }
    with (directory / "log").open("w") as log:
        process = subprocess.Popen([etcd()], cwd=directory, env=env, stdout=log, stderr=log)
    try:
        yield process, NodeConfig(parsed, files)
    finally:
        process.kill()
        process.wait()


def member_settings(name, ports):
    client, peer = (f"https://127.0.0.1:{port}" for port in ports[name])
    return {
        "name": name, "logger": "zap", "heartbeat-interval": 30, "election-timeout": 300,
        "listen-client-urls": client, "advertise-client-urls": client, "enable-grpc-gateway": True,
        "listen-peer-urls": peer, "initial-advertise-peer-urls": peer,
        "initial-cluster": ",".join(f"{other}=https://127.0.0.1:{own[1]}" for other, own in ports.items()),
        "trusted-ca-file": CA.pem, "peer-trusted-ca-file": CA.pem, **pair(""), **pair("peer-"),
    }  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("source", ["environment", pytest.param("file", marks=pytest.mark.long)])
@pytest.mark.parametrize("name", CASES)
def test_validator_agrees_with_etcd(tmp_path, name, source):
    case, version = CASES[name], parse_version(release())
    has_list = any("allowed" in key for key in case.settings | (case.peer or {}))
    if version < case.since or (source == "file" and has_list and version < (3, 5, 15)):
        pytest.skip("this version does not have the setting")
    if name == "PEM CRL" and version < (3, 6):
        case = Case(case.settings)
    if name == "SHA-1":
        case = case._replace(settings=peer_with_sha1(tmp_path / "signer.pem"))
    paths = {flag: tmp_path / flag for flag in ("cacert", "cert", "key")}
    for path, content in zip(paths.values(), (CA.pem, *OPERATOR), strict=True):
        path.write_bytes(content)
    client, ports = load_tls(*map(str, paths.values())), {"n1": free_ports(2), "n2": free_ports(2)}
    context = client_context(data=CA.pem.decode())
    client.load_into(context)

    def logged(pattern):
        return [bool(re.search(pattern, (tmp_path / member / "log").read_text())) for member in ports]

    def etcdctl_works():
        flags = [
            f"--endpoints=https://127.0.0.1:{ports['n1'][0]}",
            "--command-timeout=1s",
            "--dial-timeout=1s",
        ]
        argv = [etcd(tool="etcdctl"), *flags, *(f"--{flag}={path}" for flag, path in paths.items())]
        return subprocess.run([*argv, "put", "a", "b"], capture_output=True, check=False).returncode == 0

    with (
        started(tmp_path / "n1", member_settings("n1", ports) | case.settings, source) as (process, first),
        started(tmp_path / "n2", member_settings("n2", ports) | (case.peer or {}), source) as (_, second),
    ):
        if case.breaks == "start":
            assert process.wait() != 0
        elif case.breaks != "peers":
            wait_until(lambda: all(logged("established TCP.*stream-reader")), "both directions")
            wait_until(lambda: all(logged("serving client traffic")), "the client ports")
        if case.breaks == "etcdctl":
            wait_until(lambda: not etcdctl_works() and any(logged(case.logged)), "a rejection")
        elif case.breaks in ("", "http"):
            wait_until(etcdctl_works, "a write")
            expected = 404 if name == "no gateway" else 503 if case.breaks else 200
            wait_until(lambda: http_status(ports["n1"][0], context) == expected, f"HTTP {expected}")
        wait_until(lambda: any(logged(case.logged)), "etcd's reason")

    members = [
        MemberTls(member, True, HOST, HOST, client, config, version=version)
        for member, config in zip(ports, (first, second), strict=True)
    ]
    problems = list(shared_problems(inspect(members), time.time()))
    assert any(case.reported in problem.message for problem in problems) == bool(case.breaks), problems
    # The validator cannot know from which address a member connects.
    is_certain = case.breaks not in ("", "http") and name != "source address"
    assert any(problem.is_fatal for problem in problems) == is_certain, problems
