"""`etcdtui certs` on real etcd processes that were started by hand, behind a real sshd on this machine."""

import json
import re

import pytest

from etcdtui.ops.actions.certs import issuing
from etcdtui.providers.base import Provider, Timeouts
from etcdtui.providers.certs.parse import describe, load
from etcdtui.providers.ssh.host.host import Host
from tests.ops.actions.certs.clusters import NAMES, running, write_pair
from tests.ops.actions.certs.support import DAY, Authority, run
from tests.providers.certs.support import crl
from tests.support.delays import delayed
from tests.support.tools import release
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(200)]


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("certs"), 2, Authority(kind="rsa")) as cluster:
        yield cluster


@pytest.fixture
def cluster(shared):
    shared.lay()
    return shared


def supply(cluster, directory):
    for name in cluster.ports:
        for role in ("server", "peer"):
            write_pair(directory / f"{name}-{role}", cluster.ca.issue(f"{name}-{role}", NAMES, 90 * DAY))


def test_renewal_replaces_all_certificates_without_a_restart(cluster):
    (cluster.root / "n2/peer-key.pem").chmod(0o440)
    before, pids = cluster.files(), cluster.pids()
    old = json.loads(cluster.certs("-o", "json", code=1).rpartition("]")[0] + "]")
    diagnosis = run(cluster.cli, "diagnose", "p", "--watch", "0.1s", code=6)
    assert "certs renew p" in diagnosis, diagnosis
    assert "not renewed: n1:" + str(cluster.root / "n1/backup-job.pem") in cluster.certs("renew", "--dry-run")
    assert cluster.certs("renew", "--yes").count("a new handshake gets the new certificate") >= 2

    new = json.loads(cluster.certs("-o", "json"))
    kept = ("member", "role", "file", "subject", "issuer", "names", "usages")
    assert [[entry[key] for key in kept] for entry in new] == [[entry[key] for key in kept] for entry in old]
    changed = {file for file, text in cluster.files().items() if text != before[file]}
    assert changed == {file for file in before if not file.name.startswith(("ca", "backup"))}
    for file in changed:
        assert before[file] in [copy.read_text() for copy in file.parent.glob(f"{file.name}.before-*")]
    assert (cluster.root / "n2/peer-key.pem").stat().st_mode & 0o777 == 0o440
    copies = [file for file in cluster.root.rglob("*.pem*") if cluster.ca.key in file.read_text()]
    assert copies == [cluster.root / "n1/ca-key.pem"]
    assert cluster.pids() == pids and cluster.etcdctl("endpoint", "health")


@pytest.mark.long
def test_one_renewed_node_is_seen_through_plain_endpoints(cluster):
    cluster.certs("renew", "--yes", "--only=n2")
    listed = json.loads(run(cluster.cli, "certs", "plain", "-o", "json", code=1).rpartition("]")[0] + "]")
    expiring = {(entry["member"], entry["role"].split()[0]): bool(entry["problems"]) for entry in listed}
    assert expiring == {
        ("", "client"): True, ("", "CA"): False,
        ("n1", "server"): True, ("n1", "peer"): True, ("n2", "server"): False, ("n2", "peer"): False,
    }  # fmt: skip
    lines = run(cluster.cli, "certs", "--all", code=1).splitlines()
    assert {line.partition(":")[0] for line in lines if "expires in" in line} >= {"p", "plain"}


def test_renewal_works_after_expiry_with_a_given_key(cluster, tmp_path):
    (cluster.root / "n1/ca-key.pem").rename(tmp_path / "ca.key")
    (tmp_path / "wrong.key").write_text(Authority().key)
    assert "found no key of CN=etcd-ca" in cluster.certs("renew", "--yes", code=3)
    assert "wrong.key is not the key of" in cluster.certs(
        "renew", "--yes", f"--ca-key={tmp_path}/wrong.key", code=3
    )
    cluster.lay(-DAY)
    (cluster.root / "n1/ca-key.pem").unlink()
    cluster.certs("renew", "--yes", f"--ca-key={tmp_path}/ca.key")
    assert cluster.etcdctl("endpoint", "health")
    assert "the nodes are locked until the plan ends" in cluster.cli.audit.read_text()


@pytest.mark.long
def test_supplied_files_are_checked_before_the_first_step(cluster, tmp_path):
    before, issue = cluster.files(), cluster.ca.issue
    for pair, message in (
        ((issue("n2", NAMES)[0], issue("n2", NAMES)[1]), "matches none of the unencrypted keys"),
        (issue("n2", ["localhost"]), "is not valid for 127.0.0.1"),
        (issue("n2", ["127.0.0.1"]), "lacks localhost"),
        (issue("n2", NAMES, usages=["server"]), "lacks the extended key usage clientAuth"),
        (issue("n2", NAMES, -DAY), "it expired 1d"),
        (Authority("other").issue("n2", NAMES), f"CN=other, which is not in {cluster.root}/n1/ca.pem on n1"),
    ):
        supply(cluster, tmp_path)
        write_pair(tmp_path / "n2-peer", pair)
        output = cluster.certs("renew", "--yes", f"--from={tmp_path}", code=3)
        assert message in output and "n2-peer.pem" in output
    assert cluster.files() == before
    supply(cluster, tmp_path)
    cluster.certs("renew", "--yes", f"--from={tmp_path}")
    for file in tmp_path.glob("*.pem"):
        assert cluster.root.joinpath(*file.name.split("-", 1)).read_text() == file.read_text()


def test_ports_are_checked_if_the_hosts_are_probed_late(cluster):
    with delayed(Host, "probe", seconds=4):
        output = cluster.certs("renew", "--yes")
    served = " ".join(re.findall("a new handshake gets the new certificate at (.*)", output))
    assert all(f":{port}" in served for ports in cluster.ports.values() for port in ports), output


def fail_renewal_on_n2(cluster, monkeypatch):
    real = issuing.handshake
    stuck = f":{cluster.ports['n2'][1]}"
    monkeypatch.setattr(Provider, "timeouts", Timeouts(new_certificate=0.0))
    monkeypatch.setattr(
        issuing, "handshake", lambda provider, url: b"" if stuck in url else real(provider, url)
    )
    assert "rolled back" in cluster.certs("renew", "--yes", code=1)


def test_member_that_does_not_serve_its_new_certificate_is_rolled_back(cluster, monkeypatch):
    before = cluster.files()
    fail_renewal_on_n2(cluster, monkeypatch)
    assert {file.parent.name for file, text in cluster.files().items() if text != before[file]} == {"n1"}

    renewed = cluster.files()
    write_pair(cluster.root / "n1/server", cluster.ca.issue("n1-server", NAMES, 900 * DAY))
    refused = run(cluster.cli, "undo", "p", "--yes", code=3)
    assert "has been replaced since" in refused and "n1/server.pem" in refused and "as-expected" in refused

    for file, text in renewed.items():
        file.write_text(text)
    run(cluster.cli, "undo", "p", "--yes")
    assert cluster.files() == before


def test_undo_puts_back_an_expired_certificate_only_with_a_waiver(cluster, monkeypatch):
    write_pair(cluster.root / "n1/peer", cluster.ca.issue("n1-peer", NAMES, -DAY))
    before = cluster.files()
    fail_renewal_on_n2(cluster, monkeypatch)
    assert "with expired ones" in run(cluster.cli, "undo", "p", "--yes", code=3)
    assert cluster.files() != before
    cluster.cli("undo", "p", "--yes", "--waive=certs-valid")
    assert cluster.files() == before


def test_server_certificate_does_not_become_a_login(cluster, tmp_path):
    def usages():
        return describe(load((cluster.root / "n1/server.pem").read_bytes())[0]).usages

    write_pair(cluster.root / "n1/server", cluster.ca.issue("root", NAMES, 90 * DAY, ["server"]))
    assert "keeps its usages" in cluster.certs("renew", "--yes", "--only=n1")
    assert usages() == ("serverAuth",)

    supply(cluster, tmp_path)
    assert "access-kept" in cluster.certs("renew", "--yes", f"--from={tmp_path}", code=3)
    assert usages() == ("serverAuth",)


def test_rotation_waits_for_the_operator_before_rounds_two_and_three(tmp_path):
    with running(tmp_path, 1, Authority()) as cluster:
        write_pair(tmp_path / "app/client", cluster.ca.issue("app"))
        assert "would leave 0 of 1 voters" in cluster.certs("rotate-ca", "--yes", code=3)
        assert "a new rotation" in cluster.certs("rotate-ca", "--dry-run", "--clients-have-bundle", code=3)
        cluster.certs("rotate-ca", "--yes", "--override=p")
        assert "runs round 2 next" in cluster.certs(code=1)
        assert "--clients-have-bundle" in cluster.certs("rotate-ca", "--yes", "--clients-have-certs", code=3)
        (tmp_path / "app/ca.pem").write_text((cluster.cli.root / "data/etcdtui/pki/p/bundle.pem").read_text())
        cluster.certs("rotate-ca", "--yes", "--clients-have-bundle")
        assert "--clients-have-certs" in cluster.certs("rotate-ca", "--yes", "--clients-have-bundle", code=3)
        assert cluster.etcdctl("get", "kept", files="app")
        assert "is replaced" in cluster.certs("rotate-ca", "--yes", "--clients-have-certs", "--override=p")
        assert cluster.etcdctl("get", "kept") and not cluster.etcdctl("get", "kept", files="app")
        assert not any(cluster.ca.cert in text for text in cluster.files().values())
        assert f"signed with n1:{tmp_path}/n1/ca-key.pem" in cluster.certs("renew", "--dry-run")


@pytest.mark.long
def test_renewal_repairs_missing_names_and_usages(cluster):
    write_pair(cluster.root / "n1/server", cluster.ca.issue("n1", ["localhost"], 90 * DAY))
    write_pair(cluster.root / "n1/peer", cluster.ca.issue("n1", ["localhost"], 90 * DAY, ["server"]))
    write_pair(cluster.root / "n2/peer", cluster.ca.issue("n2", ["old"], 90 * DAY, ["client"]))
    review = cluster.certs("renew", "--dry-run")
    for file, usage in (("n1/peer", "clientAuth"), ("n2/peer", "serverAuth")):
        start = f"repairs {file[:2]}:{cluster.root}/{file}.pem, which"
        assert f"{start} lacks the extended key usage {usage}" in review
        assert f"{start} is not valid for 127.0.0.1" in review
    cluster.certs("renew", "--yes")
    assert "old,127.0.0.1" in cluster.certs() and cluster.etcdctl("endpoint", "health")
    wait_until(cluster.has_http_api, "the JSON gateway")


@pytest.mark.long
def test_review_warns_about_a_certificate_that_outlives_its_ca(cluster, tmp_path):
    assert "outlives" not in cluster.certs("renew", "--dry-run")
    review = cluster.certs("renew", "--dry-run", "--days=4000")
    assert "warning: each of 5 new certificates outlives the CA CN=etcd-ca by 350 days" in review
    supply(cluster, tmp_path)
    write_pair(tmp_path / "n2-peer", cluster.ca.issue("n2-peer", NAMES, 4000 * DAY))
    assert "n2-peer.pem outlives the CA" in cluster.certs("renew", "--dry-run", f"--from={tmp_path}")


@pytest.mark.long
def test_rotation_repairs_the_gateway_certificate_and_keeps_the_lifetime_of_the_ca(tmp_path):
    if release().startswith("3.4"):
        pytest.skip("etcd 3.4 has no client-cert-file")
    ca = Authority(seconds=36_500 * DAY)
    gateway = ca.issue("gateway", usages=["server"])
    write_pair(tmp_path / "n1/gateway", gateway)
    (tmp_path / "n1/crl").write_bytes(crl(gateway[0].encode()))
    flags = ["--client-cert-file={own}/gateway.pem", "--client-key-file={own}/gateway-key.pem"]
    with running(tmp_path, 1, ca, flags=[*flags, "--client-crl-file={own}/crl"]) as cluster:
        listing = cluster.certs("-o", "json", code=1)
        assert f"is revoked by {tmp_path}/n1/crl" in listing and not cluster.has_http_api()
        rotate(cluster, "--override=p")
        review = cluster.certs("rotate-ca", "--dry-run", "--clients-have-bundle")
        assert f"repairs n1:{tmp_path}/n1/gateway.pem, which lacks" in review
        rotate(cluster, "--clients-have-bundle", "--clients-have-certs --override=p")
        wait_until(cluster.has_http_api, "the JSON gateway")
        new, old = load((tmp_path / "n1/ca.pem").read_bytes() + ca.cert.encode())
        assert new != old and new.not_valid_after_utc == old.not_valid_after_utc


def rotate(cluster, *confirmations):
    """Run rounds of a rotation, and return their output."""
    return "".join(cluster.certs("rotate-ca", "--yes", *flag.split()) for flag in confirmations)


@pytest.mark.long
def test_separate_intermediate_cas_are_renewed_and_rotated(tmp_path):
    ca, peer_ca = (Authority(name, parent=Authority(f"{name} root")) for name in ("clients", "peers"))
    with running(tmp_path, 3, ca, peer_ca) as cluster:
        print(cluster.certs("renew", "--yes"), cluster.certs())
        assert peer_ca.cert in (tmp_path / "n2/peer.pem").read_text()
        assert cluster.etcdctl("endpoint", "health")
        print(rotate(cluster, "", "--clients-have-bundle", "--clients-have-certs"), cluster.certs())
        issuers = {entry["role"]: entry["issuer"] for entry in json.loads(cluster.certs("-o", "json"))}
        assert issuers["server certificate"] == issuers["client certificate"] != issuers["peer certificate"]
        assert (tmp_path / "n2/ca.pem").read_text().count("BEGIN") == 1
        assert cluster.etcdctl("endpoint", "health")


@pytest.mark.long
def test_round_3_is_refused_if_the_old_ca_stays_trusted_through_its_root(tmp_path):
    root = Authority("root")
    ca = Authority("issuing", parent=root)
    ca.root = ca.cert + root.cert
    with running(tmp_path, 1, ca) as cluster:
        rotate(cluster, "--override=p", "--clients-have-bundle")
        refused = cluster.certs(
            "rotate-ca", "--yes", "--clients-have-certs", "--waive=quorum-after-loss", code=3
        )
        assert "CN=root stays trusted" in refused and "access-kept" in refused


@pytest.mark.long
@pytest.mark.parametrize("cause", ["lost key", "expired intermediate"])
def test_rotation_recovers_from_an_expiry_that_renewal_cannot_fix(tmp_path, cause):
    root = Authority()
    with running(tmp_path, 3, root) as cluster:
        write_pair(tmp_path / "app/client", root.issue("app"))
        if cause == "lost key":
            cluster.lay(-DAY)
            (tmp_path / "n1/ca-key.pem").unlink()
        else:
            cluster.ca = Authority("issuing", seconds=-DAY, parent=root)
            cluster.lay()
        assert "certs rotate-ca" in cluster.certs("renew", "--yes", code=3)
        print(rotate(cluster, "", "--clients-have-bundle"))
        (tmp_path / "app/ca.pem").write_text((cluster.cli.root / "data/etcdtui/pki/p/bundle.pem").read_text())
        assert cluster.etcdctl("endpoint", "health", files="app")
        print(rotate(cluster, "--clients-have-certs"), cluster.certs())
        assert cluster.etcdctl("get", "kept") and not cluster.etcdctl("get", "kept", files="app")
