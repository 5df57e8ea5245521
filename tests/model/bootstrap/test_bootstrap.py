"""Bootstrap plans: validation, and the etcd settings that are generated from them."""

from dataclasses import replace
from typing import Any

import pytest

from etcdtui.model.bootstrap.plan import (
    BinarySource,
    Bootstrap,
    Discovery,
    DiscoveryConfig,
    HostsBootstrap,
    KubeBootstrap,
    MemberPlan,
    ProvidedTls,
    ReleasePlan,
    Tls,
    bare_host,
    first,
    for_existing,
    other_settings,
    planned_version,
    problems,
    sentence,
)
from etcdtui.model.settings import etcd_config

THREE = HostsBootstrap(
    members=tuple(MemberPlan(f"root@n{i}:22", f"m{i}", f"10.0.0.{i}") for i in (1, 2, 3)),
    release=ReleasePlan("3.5.36", BinarySource.TARBALL, "/tmp/etcd.tar.gz"),
    tls=Tls.NONE,
)


def line(number: int, **changes: Any) -> HostsBootstrap:
    """Return the three-member plan with one member changed."""
    members = list(THREE.members)
    members[number] = replace(members[number], **changes)
    return replace(THREE, members=tuple(members))


def test_default_plans_have_no_problems() -> None:
    assert problems(THREE) == ()
    assert problems(KubeBootstrap()) == ()


@pytest.mark.parametrize(
    ("plan", "said"),
    [
        (replace(THREE, members=()), "members: a cluster has at least one member"),
        (line(1, name="m1"), "members[0].name: m1 is listed 2 times"),
        (
            line(1, name="m 1"),
            "members[1].name: 'm 1': expected letters and digits, optionally with . _ - inside",
        ),
        (line(1, name=""), "members[1].name: '': expected letters and digits, optionally with . _ - inside"),
        (line(1, host=""), "members[1].host: expected a host"),
        (line(2, client_port=0), "members[2].client_port: 0: expected 1 to 65535"),
        (line(2, peer_port=2379), "members[2].peer_port: 2379 on root@n3:22 is taken by m3's client port"),
        (
            line(1, host="root@n1:22", address="10.0.0.7"),
            "members[1].client_port: 2379 on root@n1:22 is taken by m1's client port",
        ),
        (
            line(1, host="root@n1:22", client_port=3379, peer_port=3380),
            "members: 2 members on n1 would fail together: expected one member per host",
        ),
        (
            line(1, address="10.0.0.1"),
            "members[1].client_port: 10.0.0.1:2379 is already the URL of another member",
        ),
        (
            replace(THREE, data_dir="var/etcd"),
            "data_dir: 'var/etcd': expected an absolute path that only etcd uses",
        ),
        (replace(THREE, data_dir="/"), "data_dir: '/': expected an absolute path that only etcd uses"),
        (
            replace(THREE, data_dir="/a/../etc"),
            "data_dir: '/a/../etc': expected an absolute path that only etcd uses",
        ),
        (replace(THREE, data_dir="/a b"), "data_dir: '/a b': expected an absolute path that only etcd uses"),
        (replace(THREE, unit="a b"), "unit: 'a b': expected the name of a systemd unit"),
        (replace(THREE, run_as_user="Me"), "run_as_user: 'Me': expected a user name"),
        (replace(THREE, settings={"name": "x"}), "settings.name: set by the member table; remove it here"),
        (replace(THREE, tls=Tls.PROVIDED), "provided.ca: expected a path, required by tls: provided"),
        (
            replace(THREE, tls=Tls.PROVIDED, provided=ProvidedTls("a", "b", "c", peer_cert="d")),
            "provided.peer_cert: expected peer_cert and peer_key together",
        ),
        (
            replace(THREE, discovery=DiscoveryConfig(Discovery.SRV)),
            "srv_domain: expected the domain with the SRV records, such as example.net",
        ),
        (
            replace(line(0, address="a.net"), discovery=DiscoveryConfig(Discovery.SRV, "example.net")),
            "members[1].address: 10.0.0.2: an SRV record requires a DNS name, not an IP address",
        ),
        (
            replace(THREE, discovery=DiscoveryConfig(Discovery.SERVICE)),
            "discovery_url: expected one of discovery_url and discovery_endpoints",
        ),
        (
            replace(THREE, discovery=DiscoveryConfig(Discovery.SERVICE, endpoints=("http://a:2379",))),
            "discovery_endpoints: etcd 3.5.36 does not support it yet: use discovery_url",
        ),
        (
            replace(
                THREE,
                discovery=DiscoveryConfig(Discovery.SERVICE, url="http://a/x"),
                release=ReleasePlan("3.7.0", BinarySource.TARBALL, "/t"),
            ),
            "discovery_url: etcd 3.7 no longer supports it: use discovery_endpoints",
        ),
        (
            replace(THREE, release=ReleasePlan("", BinarySource.TARBALL, "/t")),
            "release.version: expected the version of the tarball, such as 3.6.17",
        ),
        (
            replace(THREE, release=ReleasePlan("3.5.36", BinarySource.TARBALL, "/t", "abc")),
            "release.sha256: expected 64 hexadecimal digits in lower case",
        ),
        (
            replace(THREE, release=ReleasePlan("3.5.36", BinarySource.URL, "https://x")),
            "release.sha256: expected the checksum of the tarball, see SHA256SUMS of the release",
        ),
        (
            replace(THREE, release=ReleasePlan("3.3.1", BinarySource.TARBALL, "/t")),
            "release.version: etcd 3.3.1: expected 3.4 or newer",
        ),
        (
            KubeBootstrap(image="etcd:latest"),
            "version: etcd:latest: its tag is not a version of etcd: set version",
        ),
        (KubeBootstrap(storage="8 GB"), "storage: '8 GB': expected a quantity such as 8Gi or 100m"),
        (
            KubeBootstrap(tls=Tls.PROVIDED),
            "secrets: expected the Secrets for clients and for peers, required by tls: provided",
        ),
        (
            KubeBootstrap(tls=Tls.AUTO),
            "tls: auto: certificates of --auto-tls cannot be verified outside the pod: use generated",
        ),
    ],
)
def test_invalid_plan_error_names_the_key(plan: Bootstrap, said: str) -> None:
    problem = first(problems(plan))
    assert problem is not None
    assert sentence(problem) == said


@pytest.mark.parametrize(
    ("plan", "advice"),
    [
        (
            replace(
                THREE,
                release=ReleasePlan("3.5.36", BinarySource.TARBALL, "/t/etcd-v3.5.12-linux-amd64.tar.gz"),
            ),
            "3.5.36, but the tarball's file name has 3.5.12",
        ),
        (KubeBootstrap(members=1), "one voter"),
        (KubeBootstrap(members=2), "2 voters tolerate no more failures than 1"),
        (KubeBootstrap(members=4), "4 voters tolerate no more failures than 3"),
        (KubeBootstrap(members=9), "use at most 7"),
        (KubeBootstrap(tls=Tls.NONE, auth=True), "plain text"),
        (KubeBootstrap(storage=""), "no PVCs"),
        (KubeBootstrap(version="3.5.1"), "etcd 3.5.1 can corrupt its data"),
        (replace(THREE, tls=Tls.AUTO), "for testing only"),
        (replace(THREE, run_as_user="root"), "etcd does not need root"),
        (line(1, peer_port=1000), "only root may listen on ports below 1024"),
    ],
)
def test_recommendations_do_not_block_the_bootstrap(plan: Bootstrap, advice: str) -> None:
    errors = problems(plan)
    assert first(errors) is None
    assert any(advice in problem.text for problem in errors)


def test_version_is_taken_from_the_image_tag() -> None:
    assert planned_version(KubeBootstrap(image="reg:5000/etcd:v3.4.29")) == (3, 4, 29)
    assert planned_version(KubeBootstrap(image="reg:5000/etcd")) is None


def test_bare_host_strips_user_and_port() -> None:
    words = ("a", "u@a", "u@a:22", "10.0.0.1:22", "[::1]:22", "fe80::1")
    assert [bare_host(w) for w in words] == ["a", "a", "a", "10.0.0.1", "::1", "fe80::1"]


def test_settings_before_and_after_bootstrap() -> None:
    member = THREE.members[0]
    new = etcd_config.host_settings(THREE, member, "prod", bootstrapped=False)
    whole = "m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380,m3=http://10.0.0.3:2380"
    assert new["initial-cluster"] == whole
    assert (new["initial-cluster-state"], new["name"], new["data-dir"]) == ("new", "m1", "/var/lib/etcd/m1")
    assert new["listen-client-urls"] == "http://10.0.0.1:2379,http://127.0.0.1:2379"
    srv = replace(THREE, discovery=DiscoveryConfig(Discovery.SRV, "example.net."))
    assert (
        etcd_config.host_settings(srv, member, "prod", bootstrapped=False)["discovery-srv"] == "example.net"
    )
    after = etcd_config.host_settings(srv, member, "prod", bootstrapped=True)
    # Without its data, this member finds no peers and exits.
    assert after["initial-cluster"] == "m1=http://10.0.0.1:2380"
    assert after["initial-cluster-state"] == "existing"
    assert "discovery-srv" not in after


def test_hostname_address_listens_on_all_interfaces() -> None:
    plan = line(0, address="etcd-1.example.net")
    settings = etcd_config.host_settings(plan, plan.members[0], "prod", bootstrapped=False)
    assert settings["listen-peer-urls"] == "http://0.0.0.0:2380"
    assert settings["advertise-client-urls"] == "http://etcd-1.example.net:2379"
    six = line(0, address="fd00::1")
    settings = etcd_config.host_settings(six, six.members[0], "prod", bootstrapped=False)
    assert settings["listen-client-urls"] == "http://[fd00::1]:2379,http://127.0.0.1:2379"


def test_cluster_token_depends_on_the_member_table() -> None:
    tokens = {
        etcd_config.token_of(plan, "prod") for plan in (THREE, line(1, peer_port=3380), line(1, name="x"))
    }
    assert len(tokens) == 3
    assert etcd_config.token_of(replace(THREE, token="t"), "prod") == "t"


def test_flags_match_the_config_file_settings() -> None:
    plan = replace(THREE, tls=Tls.GENERATED, settings={"quota-backend-bytes": 8, "pre-vote": True})
    flags = etcd_config.as_flags(etcd_config.host_settings(plan, plan.members[0], "prod", bootstrapped=False))
    assert {
        "--cert-file=/etc/etcd/tls/m1/server.pem",
        "--client-cert-auth=true",
        "--peer-trusted-ca-file=/etc/etcd/tls/m1/peer-ca.pem",
        "--quota-backend-bytes=8",
        "--pre-vote=true",
    } <= set(flags)
    service = replace(
        THREE, discovery=DiscoveryConfig(Discovery.SERVICE, endpoints=("http://a:1", "http://b:1"))
    )
    flags = etcd_config.as_flags(
        etcd_config.host_settings(service, THREE.members[0], "prod", bootstrapped=False)
    )
    token = etcd_config.token_of(service, "prod")
    assert {"--discovery-endpoints=http://a:1,http://b:1", f"--discovery-token={token}"} <= set(flags)


def test_srv_records_include_two_per_member() -> None:
    plan = replace(
        line(0, address="e1.example.net"),
        tls=Tls.GENERATED,
        discovery=DiscoveryConfig(Discovery.SRV, "example.net"),
    )
    records = etcd_config.srv_records(plan)
    assert len(records) == 6
    assert records[0] == "_etcd-server-ssl._tcp.example.net. 300 IN SRV 0 0 2380 e1.example.net."


@pytest.mark.parametrize(
    ("is_implied", "peer_url", "expected"),
    [
        (True, "", Tls.GENERATED),
        (True, "http://a:2380", Tls.NONE),
        (True, "https://a:2380", Tls.GENERATED),
        (False, "http://a:2380", Tls.GENERATED),
    ],
)
def test_default_of_tls_is_only_for_new_clusters(is_implied: bool, peer_url: str, expected: Tls) -> None:
    member = {"initial-advertise-peer-urls": peer_url} if peer_url else {}
    assert for_existing(KubeBootstrap(is_tls_implied=is_implied), member).tls is expected


def test_only_new_clusters_get_auto_compaction() -> None:
    mode, retention = "auto-compaction-mode", "auto-compaction-retention"
    new = etcd_config.host_settings(THREE, THREE.members[0], "prod", bootstrapped=True)
    assert (new[mode], new[retention]) == ("periodic", "8h")
    assert for_existing(THREE, new) == THREE
    assert other_settings(for_existing(THREE, {"name": "m1"})) == {}
    assert other_settings(replace(THREE, settings={retention: "0"}))[retention] == "0"
    assert other_settings(replace(THREE, settings={mode: "revision"})) == {mode: "revision"}
