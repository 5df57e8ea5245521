"""Incidents with certificates, settings and members that do not start, staged on real etcd."""

import contextlib
import json
import os
from dataclasses import replace

import pytest

from etcdtui.exit_codes import REFUSED
from etcdtui.model.findings import findings, metrics
from etcdtui.model.findings.rules import ranked
from etcdtui.providers.certs.client import load_tls
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.providers.local.cluster_file import bootstrap_spec, save_spec
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.runtime.diagnosis import facts
from etcdtui.runtime.session import Session
from tests.cli.incidents import problems, resolve_incident
from tests.providers.local.support import QUICK
from tests.support.authority import SERVER, Authority
from tests.support.etcd import (
    FLUSH_EVERY_WRITE,
    TlsFiles,
    change_members,
    etcdctl,
    free_ports,
    make_cluster,
    running,
)
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd
from tests.support.waiting import wait_until

pytestmark = pytest.mark.usefixtures("patched_etcd")
PEER_TLS = ("--peer-cert-file=peer.pem", "--peer-key-file=peer-key.pem", "--peer-trusted-ca-file=ca.pem")


@pytest.fixture(autouse=True)
def no_grace_period(monkeypatch):
    monkeypatch.setattr(metrics, "PEER_CONNECT_GRACE", 0.0)


class Stage:
    """Runs commands on one cluster."""

    def __init__(self, cli, *target):
        self.cli, self.target = cli, target

    def __call__(self, *words):
        return self.cli(*words, *self.target)

    @property
    def args(self):
        return self.cli, *self.target

    def problems(self):
        return problems(*self.args)

    def assert_restart_is_refused(self, text, *command):
        result = self(*command, "--yes")
        assert (result.returncode, text in result.stderr) == (REFUSED, True), result


class Local(Stage):
    """A local cluster whose cluster.json and files a test edits."""

    def __init__(self, cli, directory):
        super().__init__(cli, "--local", "--dir", str(directory))
        self.directory = directory

    @contextlib.contextmanager
    def edit(self):
        file = self.directory / "cluster.json"
        spec = json.loads(file.read_text())
        yield spec
        file.write_text(json.dumps(spec))

    def urls(self):
        return [
            node["client_url"] for node in json.loads((self.directory / "cluster.json").read_text())["nodes"]
        ]

    def start(self, node):
        result = self("start", node, "--yes")
        assert result.returncode == 0, result

    def stop(self, node):
        assert self("stop", node, "--yes").returncode == 0

    def fail_to_start(self, node):
        assert self("start", node, "--yes", f"--deadline={scaled_timeout(3):.1f}s").returncode != 0


@pytest.fixture
def local(cli, tmp_path):
    """Return a function that starts a local cluster. With a CA, the peers use TLS."""
    directory, providers = tmp_path / "lab", []
    directory.mkdir(mode=0o700)

    def start(size=3, ca=None):
        spec = bootstrap_spec("lab", "token", free_ports(2 * size), (*QUICK, *(PEER_TLS if ca else ())))
        if ca:
            ca.write(directory, "peer")
            nodes = (
                replace(
                    node,
                    peer_url=node.peer_url.replace("http:", "https:"),
                    initial_cluster=node.initial_cluster.replace("http:", "https:"),
                )
                for node in spec.nodes
            )
            spec = replace(spec, nodes=tuple(nodes))
        save_spec(directory, spec)
        providers.append(LocalProvider(directory, binary=etcd()))
        providers[0].launch(0)
        stage = Local(cli, directory)
        wait_until(lambda: stage("status").returncode == 0, "the cluster is healthy", 30)
        return stage

    yield start
    for provider in providers:
        provider.shutdown(everything=True)


def tls_files(directory):
    return TlsFiles(
        *(directory / f"{name}.pem" for name in ("ca", "server", "server-key", "client", "client-key"))
    )


@pytest.fixture
def secured(cli, tmp_path):
    """One member with TLS for clients: its CA, the directory of its files, its URL and its stage."""
    ca, directory = Authority(), tmp_path / "pki"
    ca.write(directory, "server")
    ca.write(directory, "client")
    files = tls_files(directory)
    with running(tmp_path / "c", 1, tls=files) as cluster:
        flags = (f"--cacert={files.ca}", f"--cert={files.client_cert}", f"--key={files.client_key}")
        yield ca, directory, cluster.urls[0], Stage(cli, f"--endpoints={cluster.urls[0]}", *flags)


# -- certificates ----------------------------------------------------------------------------------


@pytest.mark.slow
def test_expired_client_certificate(secured):
    ca, directory, _, stage = secured
    ca.write(directory, "client", days=-1)
    resolve_incident(
        "Your client certificate has expired.", *stage.args,
        message=rf"your client certificate \({directory}/client.pem\) expired",
        manual=lambda _: ca.write(directory, "client"),
    )  # fmt: skip


@pytest.mark.slow
def test_server_key_that_does_not_match(secured):
    ca, directory, _, stage = secured
    (directory / "server-key.pem").write_bytes(ca.issue()[1])
    resolve_incident(
        "The key of a running member does not match its certificate.", *stage.args,
        message="cannot be loaded by etcd", manual=lambda _: ca.write(directory, "server"),
    )  # fmt: skip


def test_open_session_notices_a_certificate_that_its_connection_never_sees(secured, monkeypatch):
    ca, directory, url, _ = secured
    monkeypatch.setattr(facts, "HANDSHAKE_INTERVAL", 0.1)
    monkeypatch.setattr(facts, "MIN_READ_INTERVAL", 0.1)
    monkeypatch.setattr(facts, "FIRST_READ_DELAY", 0.0)
    tls = load_tls(*(str(directory / name) for name in ("ca.pem", "client.pem", "client-key.pem")))
    with contextlib.closing(
        Session(EndpointsProvider("c", [url], tls=tls), profile="c", refresh=0.1)
    ) as session:

        def messages():
            return " ".join(finding.message for finding in findings(session.state()))

        session.start_background_tasks()
        session.start()
        wait_until(lambda: "3 certificates valid" in messages() and session.state().answers, "a first read")
        ca.write(directory, "server", days=-1)
        wait_until(lambda: "expired" in messages(), "the expiry is reported")
        assert ranked(findings(session.state()))[0].severity.value == "critical"
        assert session.state().answers
        ca.write(directory, "server")
        wait_until(lambda: "3 certificates valid" in messages(), "the finding is resolved")


@pytest.mark.long
def test_invalid_peer_certificates_while_the_members_stay_connected(local):
    ca = Authority()
    stage = local(ca=ca)

    def renew(finding):
        for command in (["rolling-restart"], ["restart", "n2"]):
            stage.assert_restart_is_refused(finding["message"], *command)
        ca.write(stage.directory, "peer")

    ca.write(stage.directory, "peer", days=-1)
    message = r"peer certificate of n1, n2, n3 \(peer.pem\) expired"
    resolve_incident(
        "The peer certificates expire while connected.", *stage.args, message=message, manual=renew
    )
    ca.write(stage.directory, "peer", usages=[SERVER])
    resolve_incident("A peer certificate lacks clientAuth.", *stage.args, message="clientAuth", manual=renew)
    # https://github.com/etcd-io/etcd/issues/15949
    ca.write(stage.directory, "peer", names=["10.0.0.9"])
    message = "is not valid for 127.0.0.1"
    resolve_incident(
        "A certificate was copied from another host.", *stage.args, message=message, manual=renew
    )


@pytest.mark.long
def test_logged_errors_do_not_count_after_the_renewal(local):
    ca = Authority()
    stage = local(ca=ca)
    stage.stop("n3")
    ca.write(stage.directory, "peer", days=-1)
    stage.fail_to_start("n3")
    wait_until(lambda: (stage.directory / "n3.log").read_text().count("has expired") > 3, "n3 logs errors")
    resolve_incident(
        "A member restarts after the certificates have expired.", *stage.args,
        message="expired", manual=lambda _: ca.write(stage.directory, "peer"),
    )  # fmt: skip


@pytest.mark.slow
def test_member_whose_key_does_not_match(local):
    ca = Authority()
    stage = local(ca=ca)
    stage.stop("n3")
    (stage.directory / "peer-key.pem").write_bytes(ca.issue()[1])
    stage.fail_to_start("n3")

    def repair(_):
        ca.write(stage.directory, "peer")
        assert stage.problems()[0]["remedy"] == "start-node"
        stage.start("n3")

    message = "does not match its key peer-key.pem"
    resolve_incident(
        "A member does not start with the wrong key.", *stage.args, message=message, manual=repair
    )


# -- settings --------------------------------------------------------------------------------------


@pytest.mark.slow
def test_members_with_different_quotas(cli, tmp_path):
    cluster = make_cluster(tmp_path / "c")
    odd = cluster.procs[2]
    odd.argv.append("--quota-backend-bytes=64000000")
    with contextlib.closing(cluster):
        cluster.start()
        cluster.wait_healthy()
        stage = Stage(cli, f"--endpoints={cluster.urls[0]}")

        def restart(_):
            odd.kill()
            odd.argv.pop()
            odd.start()

        message = r"different quotas: 64 MB \(n3\), 2.1 GB \("
        resolve_incident("One member has a smaller quota.", *stage.args, message=message, manual=restart)


def overwrite(cluster, times, size):
    value = "x" * size
    for number in range(times):
        cluster.etcdctl("put", f"key{number % 2}", value)


@pytest.mark.slow
@pytest.mark.parametrize("version", ["3.4", "3.5"])
def test_quota_of_old_versions_comes_from_the_metrics(cli, tmp_path, version):
    extra = ["--quota-backend-bytes=4000000", FLUSH_EVERY_WRITE]
    with running(tmp_path / "c", 1, version, extra=extra) as cluster:
        stage = Stage(cli, f"--endpoints={cluster.urls[0]}")

        def size():
            return json.loads(cluster.etcdctl("endpoint", "status", "-w", "json"))[0]["Status"]["dbSize"]

        while size() < 3_300_000:
            overwrite(cluster, 1, 100_000)
        (message,) = (
            finding["message"] for finding in stage.problems() if finding["check"] == "database size"
        )
        assert "% of its quota" in message and "of 4.0 MB" in message


@pytest.mark.slow
def test_store_that_nothing_compacts(cli, tmp_path):
    """A few keys are updated all the time: github.com/etcd-io/etcd/issues/11352"""
    with running(tmp_path / "c", 1, extra=["--quota-backend-bytes=16000000"]) as cluster:
        stage = Stage(cli, f"--endpoints={cluster.urls[0]}")
        overwrite(cluster, 20, 10)
        assert stage.problems() == []
        overwrite(cluster, 20, 100_000)
        cluster.etcdctl("put", "compact_rev_key", "1")
        assert stage.problems() == []
        cluster.etcdctl("del", "compact_rev_key")
        resolve_incident("Nothing compacts the store.", *stage.args, message=r"keeps \d+ old revisions")


@pytest.mark.slow
def test_setting_that_prevents_the_next_start(local):
    stage = local(1)

    def correct(finding):
        stage.assert_restart_is_refused(finding["message"].partition(": ")[2], "restart", "n1")
        with stage.edit() as spec:
            spec["options"].pop()

    for option, text in (
        ("--quota-backend-byte=1", "flag provided but not defined: -quota-backend-byte"),
        ("--election-timeout=100", "must be at least 5 heartbeat intervals"),
    ):
        with stage.edit() as spec:
            spec["options"].append(option)
        resolve_incident(
            "An edited setting would prevent the next start.", *stage.args, message=text, manual=correct
        )


# -- members that do not start ---------------------------------------------------------------------


def zero_a_page(data):
    file = data / "member/snap/db"
    content = file.read_bytes()
    pages = (content[at : at + 4096] for at in range(0, len(content), 4096))
    file.write_bytes(b"".join(bytes(4096) if b"value-12-" in page else page for page in pages))


def truncate_the_database(data):
    """The file system was rolled back: github.com/etcd-io/etcd/issues/13406"""
    os.truncate(data / "member/snap/db", 5 * 4096)


@pytest.mark.slow
@pytest.mark.parametrize("damage", [zero_a_page, truncate_the_database])
def test_damaged_database(local, damage):
    stage = local()
    for number in range(30):
        etcdctl(stage.urls()[2:], "put", f"/k/{number}", f"value-{number}-{'0' * 600}")
    stage.stop("n3")
    damage(stage.directory / "n3")
    stage.fail_to_start("n3")
    message = "n3: its database is damaged"
    assert (
        ".go:"
        not in resolve_incident("The database of a member is damaged.", *stage.args, message=message)[
            "message"
        ]
    )


def add_third_member(stage, name_in_initial_cluster="n3"):
    """Add a node that starts with --initial-cluster-state new."""
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    change_members(lambda *words: etcdctl(stage.urls()[:1], *words), "add", "n3", f"--peer-urls={peer}")
    with stage.edit() as spec:
        first = spec["nodes"][0]
        initial = f"{first['initial_cluster']},{name_in_initial_cluster}={peer}"
        own = {"name": "n3", "client_url": client, "peer_url": peer, "data_dir": "n3", "log_file": "n3.log"}
        spec["nodes"].append(first | own | {"initial_cluster": initial, "initial_state": "new"})
    # On a slow machine, the deadline can end the plan before it has started etcd.
    log = stage.directory / "n3.log"
    wait_until(lambda: stage.fail_to_start("n3") or (log.exists() and log.stat().st_size), "n3 has run")


@pytest.mark.long
def test_member_that_was_started_as_a_new_cluster(local):
    stage = local(2)
    add_third_member(stage)
    resolve_incident("A new member was started as a new cluster.", *stage.args, message="n3: it belongs to")


@pytest.mark.long
def test_name_that_is_not_in_the_initial_cluster(local):
    """github.com/kelseyhightower/kubernetes-the-hard-way/issues/899"""
    stage = local(2)
    add_third_member(stage, "controller")

    def correct(_):
        with stage.edit() as spec:
            node = spec["nodes"][2]
            node.update(
                initial_cluster=node["initial_cluster"].replace("controller", "n3"), initial_state="existing"
            )
        stage.start("n3")

    resolve_incident(
        "A member's name is not in `--initial-cluster`.",
        *stage.args,
        message="find local name",
        manual=correct,
    )


@pytest.mark.long
def test_address_that_the_host_no_longer_has(local):
    stage = local()
    stage.stop("n3")
    with stage.edit() as spec:
        url, spec["nodes"][2]["peer_url"] = spec["nodes"][2]["peer_url"], "http://192.0.2.1:2380"
    stage.fail_to_start("n3")

    def correct(_):
        with stage.edit() as spec:
            spec["nodes"][2]["peer_url"] = url
        stage.start("n3")

    message = "the host does not have the address 192.0.2.1"
    resolve_incident(
        "A host no longer has the address that etcd listens on.", *stage.args, message=message, manual=correct
    )


@pytest.mark.long
def test_cipher_suites_in_quotes(local):
    """No shell removes the quotes in a pod's arguments: github.com/kubernetes/kubernetes/issues/85392"""
    stage = local(ca=Authority())
    with stage.edit() as spec:
        spec["options"].append('--cipher-suites="TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"')
    stage.stop("n3")
    stage.fail_to_start("n3")

    def correct(_):
        with stage.edit() as spec:
            spec["options"].pop()
        stage.start("n3")

    resolve_incident("The list of cipher suites is invalid.", *stage.args, message="cipher", manual=correct)
