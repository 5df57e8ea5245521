"""Validation of user-provided certificates. Each problem is one sentence that names the file."""

from __future__ import annotations

import base64
import datetime
from dataclasses import replace
from pathlib import Path

from etcdtui.model.bootstrap import Discovery, DiscoveryConfig, HostsBootstrap, MemberPlan, ProvidedTls, Tls
from etcdtui.providers.certs.client import host_client_faults, host_faults
from etcdtui.providers.certs.store import Names, Pair, issue, make_ca, utc_now
from etcdtui.providers.kube.bootstrap.preflight import secret_faults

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
            f"{'✖' if bad else '▲'} {text}"
            for bad, text in host_faults(replace(by, provided=given), member, at)
        ]

    good = ProvidedTls(trusted, str(tmp_path / "{name}.pem"), str(tmp_path / "{name}-key.pem"))
    assert said(good) == []
    assert said(good, replace(MEMBER, address="b.example.net")) == []
    has = "its subjectAltName has *.example.net, 10.0.0.1"
    for address in ("10.0.0.2", "a.b.example.net", "example.net"):
        there = said(good, replace(MEMBER, address=address))
        assert there == [f"✖ {cert}: it is not valid for {address}: {has}"]
    srv = replace(plan, discovery=DiscoveryConfig(Discovery.SRV, domain="example.org."))
    assert said(good, by=srv) == [f"✖ {cert}: it is not valid for example.org: {has}"]
    assert said(replace(good, key=wrong_key)) == [
        f"✖ {wrong_key}: this key does not belong to the certificate {cert}"
    ]
    assert said(replace(good, ca=strange)) == [f"✖ {cert}: it was not issued by the CA in {strange}"]
    assert said(replace(good, cert=client, key=client_key)) == [
        f"✖ {client}: it is not valid for servers (extendedKeyUsage serverAuth)"
    ]
    ends = now + datetime.timedelta(days=1825)
    assert said(good, days=1800) == [f"▲ {cert}: it expires on {ends:%Y-%m-%d}"]
    assert said(good, days=1826) == [f"✖ {cert}: it expired on {ends:%Y-%m-%d %H:%M} UTC"]
    begins = now - datetime.timedelta(minutes=5)
    assert said(good, days=-1) == [f"✖ {cert}: it is not valid before {begins:%Y-%m-%d %H:%M} UTC"]
    (words,) = said(replace(good, peer_ca=str(tmp_path / "none.pem")))
    assert words.startswith(f"✖ {tmp_path}/none.pem: cannot read CA certificates")
    mine = issue(ca, Names("op"), now).cert
    assert host_client_faults(replace(plan, provided=good), mine, now) == ()
    assert host_client_faults(plan, issue(other, Names("op"), now).cert, now) == ()
    assert host_client_faults(replace(plan, provided=good), issue(other, Names("op"), now).cert, now) == (
        f"tls: your own certificate: it was not issued by the CA in {trusted}, which the members trust",
    )
    (tmp_path / "m1.pem").write_text("-----BEGIN CERTIFICATE-----\nx\n-----END CERTIFICATE-----\n")
    assert "damaged certificate or key" in said(good)[0]


def test_certificate_problems_in_a_secret_are_reported() -> None:
    ca = make_ca("one", utc_now())
    pair = issue(ca, Names("etcd", ("*.etcd.kv.svc.cluster.local",), server=True), utc_now())
    files = {"ca.crt": ca.cert, "tls.crt": pair.cert, "tls.key": pair.key}

    def said(host: str = "etcd-0.etcd.kv.svc.cluster.local", name: str = "", text: bytes = b"") -> list[str]:
        result = {**files, name: text}
        data = {key: base64.b64encode(value).decode() for key, value in result.items() if value}
        return list(secret_faults("Secret kv/mine", {"data": data}, [host], peer=True))

    assert said() == []
    assert said(name="tls.key") == ["Secret kv/mine: expected ca.crt, tls.crt, tls.key"]
    assert said(name="tls.key", text=ca.key) == [
        "Secret kv/mine: tls.key: this key does not belong to the certificate Secret kv/mine: tls.crt"
    ]
    assert said(name="tls.crt", text=b"x")[0].startswith("Secret kv/mine: tls.crt, Secret kv/mine: tls.key")
    assert "it is not valid for etcd-0.other: its subjectAltName has *.etcd." in said("etcd-0.other")[0]
