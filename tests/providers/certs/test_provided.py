"""Validation of user-provided certificates. Each problem is one sentence that names the file."""

import base64
import datetime
from dataclasses import replace
from pathlib import Path

from etcdtui.etcd.access import ClientTls
from etcdtui.model.bootstrap.plan import (
    Discovery,
    DiscoveryConfig,
    HostsBootstrap,
    MemberPlan,
    ProvidedTls,
    Tls,
)
from etcdtui.model.observed.facts import Role
from etcdtui.providers.certs.issue import Names, Pair, issue, make_ca, utc_now
from etcdtui.providers.certs.provided import client_errors, host_problems
from etcdtui.providers.kube.bootstrap.preflight import secret_problems
from tests.support.authority import Authority

MEMBER = MemberPlan("a", "m1", "10.0.0.1")


def put(root: Path, name: str, pair: Pair) -> tuple[str, str]:
    cert, key = root / f"{name}.pem", root / f"{name}-key.pem"
    cert.write_bytes(pair.cert)
    key.write_bytes(pair.key)
    return str(cert), str(key)


def test_every_certificate_file_problem_is_reported(tmp_path: Path) -> None:
    now = utc_now()
    ca, other = make_ca("one", now), make_ca("two", now)
    trusted, _ = put(tmp_path, "ca", ca)
    strange, _ = put(tmp_path, "strange", other)
    names = Names("m1", ("10.0.0.1", "*.example.net"), server=True)
    cert, _ = put(tmp_path, "m1", issue(ca, names, now))
    _, wrong_key = put(tmp_path, "m2", issue(ca, names, now))
    client, client_key = put(tmp_path, "client", issue(ca, replace(names, server=False), now))
    plan = HostsBootstrap(members=(MEMBER,), tls=Tls.PROVIDED)

    def said(
        given: ProvidedTls, member: MemberPlan = MEMBER, days: float = 0, by: HostsBootstrap = plan
    ) -> list[str]:
        at = now + datetime.timedelta(days=days)
        return [
            f"{'✖' if problem.is_fatal else '▲'} {problem.text}"
            for problem in host_problems(replace(by, provided=given), member, at)
        ]

    good = ProvidedTls(trusted, str(tmp_path / "{name}.pem"), str(tmp_path / "{name}-key.pem"))
    assert said(good) == []
    assert said(good, replace(MEMBER, address="b.example.net")) == []
    has = "its subject alternative names: *.example.net, 10.0.0.1"
    for address in ("10.0.0.2", "a.b.example.net", "example.net"):
        there = said(good, replace(MEMBER, address=address))
        assert there == [f"✖ {cert} is not valid for {address} ({has})"]
    srv = replace(plan, discovery=DiscoveryConfig(Discovery.SRV, domain="example.org."))
    assert said(good, by=srv) == [f"✖ {cert} is not valid for example.org ({has})"]
    assert said(replace(good, key=wrong_key)) == [
        f"✖ {wrong_key}: this key does not belong to the certificate {cert}"
    ]
    assert said(replace(good, ca=strange)) == [f"✖ {cert} is issued by CN=one, which is not in {strange}"]
    assert said(replace(good, cert=client, key=client_key)) == [
        f"✖ {client} lacks the extended key usage serverAuth"
    ]
    assert said(good, days=1799.48) == [f"▲ {cert} expires in 25d12h"]
    assert said(good, days=1826.52) == [f"✖ {cert} expired 1d12h ago"]
    assert said(good, days=-1.52) == [
        f"✖ {cert} is not valid for another 1d12h",
        f"✖ {cert} depends on the CA CN=one, which is not valid for another 1d12h",
    ]
    (words,) = said(replace(good, peer_ca=str(tmp_path / "none.pem")))
    assert words.startswith(f"✖ {tmp_path}/none.pem: cannot read CA certificates")
    pairs = (issue(issuer, Names("op"), now) for issuer in (ca, other))
    mine, foreign = (ClientTls(b"", pair.cert, pair.key) for pair in pairs)
    assert client_errors(replace(plan, provided=good), mine, now) == []
    assert client_errors(plan, foreign, now) == []
    assert client_errors(replace(plan, provided=good), foreign, now) == [
        f"tls: your own certificate is issued by CN=two, which is not in {trusted}"
    ]
    (tmp_path / "m1.pem").write_text("-----BEGIN CERTIFICATE-----\nx\n-----END CERTIFICATE-----\n")
    assert "damaged certificate or key" in said(good)[0]


def test_certificate_problems_in_a_secret_are_reported() -> None:
    ca = make_ca("one", utc_now())
    pair = issue(ca, Names("etcd", ("*.etcd.kv.svc.cluster.local",), server=True), utc_now())
    files = {"ca.crt": ca.cert, "tls.crt": pair.cert, "tls.key": pair.key}

    def said(host: str = "etcd-0.etcd.kv.svc.cluster.local", name: str = "", text: bytes = b"") -> list[str]:
        result = {**files, name: text}
        data = {key: base64.b64encode(value).decode() for key, value in result.items() if value}
        return [own.text for own in secret_problems("Secret kv/mine", {"data": data}, [host], Role.PEER)]

    assert said() == []
    assert said(name="tls.key") == ["Secret kv/mine: expected ca.crt, tls.crt, tls.key"]
    assert said(name="tls.key", text=ca.key) == ["Secret kv/mine: tls.crt does not match its key tls.key"]
    assert said(name="tls.crt", text=b"x")[0].startswith("Secret kv/mine: tls.crt is damaged")
    assert "is not valid for etcd-0.other (its subject alternative names: *.etcd." in said("etcd-0.other")[0]


def test_issuer_is_judged_in_a_bundle_that_also_has_a_valid_ca(tmp_path: Path) -> None:
    for days, text, is_fatal in ((-1.52, "CN=old, which expired 1d12h ago", True), (300, "outlives", False)):
        issuer = Authority("old", days)
        (tmp_path / "ca.pem").write_bytes(Authority().pem + issuer.pem)
        given = ProvidedTls(str(tmp_path / "ca.pem"), *put(tmp_path, "m1", Pair(*issuer.issue(["10.0.0.1"]))))
        plan = HostsBootstrap(members=(MEMBER,), tls=Tls.PROVIDED, provided=given)
        (problem,) = host_problems(plan, MEMBER, utc_now())
        assert text in problem.text and problem.is_fatal is is_fatal
