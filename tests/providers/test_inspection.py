"""Runs the probe scripts against real etcd with each set of tools that a node may have."""

import os
import random
import shutil
import socket
import socketserver
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from etcdtui.etcd.starts import RELEVANT_LINES, read_starts
from etcdtui.model.observed.evidence import Address, NodeEvidence, parse_address
from etcdtui.model.observed.network import Layer
from etcdtui.model.observed.surroundings import Resource, public_variables
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.setting import Setting
from etcdtui.providers.inspection import NodeAccess
from etcdtui.providers.inspection.node import parse_node, read_node
from etcdtui.providers.inspection.peers import parse_probe, probe_urls
from tests.support.etcd import free_ports, make_cluster
from tests.support.pki import make_pki


@pytest.fixture(scope="module")
def member(tmp_path_factory):
    """Yield a member, its TLS files, and a second peer URL with TLS."""
    root = tmp_path_factory.mktemp("inspection")
    pki, cluster = make_pki(root / "pki"), make_cluster(root / "c", 1)
    (process,) = cluster.procs
    url = f"https://127.0.0.1:{free_ports(1)[0]}"
    process.argv += [f"--{name}={path}" for name, path in peer_files(pki).items()]
    process.argv += [f"--listen-peer-urls={process.peer_url},{url}", "--peer-client-cert-auth"]
    try:
        cluster.start()
        cluster.wait_healthy()
        yield process, pki, url
    finally:
        cluster.close()


def peer_files(pki, ca=None):
    files = pki.server_cert, pki.server_key, ca or pki.ca
    return dict(zip(("peer-cert-file", "peer-key-file", "peer-trusted-ca-file"), files, strict=True))


def access_with(path, **fields):
    def run(argv, timeout):
        try:
            done = subprocess.run(argv, env={"PATH": str(path)}, capture_output=True, timeout=timeout)
        except FileNotFoundError as error:
            raise NodeError(str(error)) from None
        return (done.stdout + done.stderr).decode()

    return NodeAccess(run, lambda _: (), **fields)


def only(directory, *tools):
    for tool in ("sh", "timeout", "cat", "grep", *tools):
        (directory / tool).symlink_to(shutil.which(tool) or pytest.skip(f"{tool} is not installed"))
    return access_with(directory)


def probe(access, url, files=None):
    settings = resolve(Setting(name, str(path), "") for name, path in (files or {}).items())
    return probe_urls(access, settings, {url: True}, time_factor=10)[url]


@pytest.mark.slow
@pytest.mark.parametrize("tools", [("curl",), ("bash", "openssl")])
def test_first_failing_layer_is_found(member, tmp_path, tools):
    (process, pki, tls_url), access = member, only(tmp_path, *tools)
    for url in (process.peer_url, tls_url):
        result = probe(access, url, peer_files(pki))
        assert (result.failed, [own.name for own in result.members]) == (None, ["n1"]), result
    closed = probe(access, f"http://127.0.0.1:{free_ports(1)[0]}")
    assert (closed.passed, closed.failed) == (Layer.DNS, Layer.TCP)
    other = make_pki(tmp_path / "other")
    assert probe(access, tls_url, peer_files(pki, other.ca)).failed is Layer.TLS
    assert probe(access, tls_url, peer_files(other, pki.ca)).failed is Layer.TLS
    assert probe(access, tls_url)[:2] == (Layer.TCP, None)
    assert probe(access, process.client_url).failed is Layer.IDENTITY


OLD_CURL = """#!/bin/sh
[ "$1" != -V ] || { echo 'curl 7.29.0 libcurl/7.29.0 NSS/3.53.1'; exit; }
echo 'curl: (58) unable to load client key: -8178 (SEC_ERROR_BAD_KEY)' >&2; exit 58
"""
OLD_OPENSSL = "#!/bin/sh\necho 'unknown option -partial_chain' >&2; exit 1\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("real", "old", "passed"),
    [
        ((), {"curl": OLD_CURL}, Layer.TCP),
        ((), {"openssl": OLD_OPENSSL}, Layer.TCP),
        (("openssl",), {"curl": OLD_CURL}, Layer.IDENTITY),
    ],
)
def test_tool_that_cannot_use_the_key_is_no_tls_failure(member, tmp_path, real, old, passed):
    """The old tools are stand-ins that only print an error."""
    access = only(tmp_path, "bash", *real)
    for name, text in old.items():
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o755)
    assert probe(access, member[2], peer_files(member[1]))[:2] == (passed, None)


def test_node_without_tools_is_not_checked(member, tmp_path):
    assert probe(only(tmp_path), member[0].peer_url)[:2] == (None, None)


ANSWER = b"HTTP/1.0 200 OK\r\nX-Etcd-Cluster-Id: c1\r\n\r\n[]"


def read_request(connection):
    request = b""
    while not request.endswith(b"\r\n\r\n") and (more := connection.recv(1 << 16)):
        request += more
    return request


@pytest.mark.slow
@pytest.mark.parametrize(("largest", "failed"), [(1400, Layer.MTU), (0, Layer.IDENTITY)])
def test_lost_large_requests_are_told_from_a_silent_port(tmp_path, largest, failed):
    """The server ignores large requests. It does not prove how a network drops packets."""
    done = threading.Event()

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            if 0 < len(read_request(self.request)) <= largest:
                self.request.sendall(ANSWER)
            else:
                done.wait()

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        url = f"http://127.0.0.1:{server.server_address[1]}"
        try:
            assert probe_urls(only(tmp_path, "bash", "true"), resolve(()), {url: True})[url].failed is failed
        finally:
            done.set()
            server.shutdown()


@pytest.mark.skipif(not Path("/proc/net/tcp").exists(), reason="needs Linux")
def test_secrets_in_the_environment_do_not_leave_the_node(tmp_path):
    variables = {
        "HTTPS_PROXY": "http://user:s3cret@x/@proxy.example:3128/?token=s3cret",
        "http_proxy": "u:s3cret@p:80", "TOKEN": "s3cret\ns3cret=1", "NO_PROXY": ".local", "GOGC": "1",
    }  # fmt: skip
    source, outputs, evidence = tmp_path / "env", [], NodeEvidence()
    source.write_text(f"HTTPS_PROXY={variables['HTTPS_PROXY']}\n#GOGC=1\n")
    real = access_with(os.environ["PATH"])

    def run(argv, timeout):
        outputs.append(real.run(argv, timeout))
        return outputs[-1]

    with subprocess.Popen([shutil.which("cat")], stdin=subprocess.PIPE, env=variables) as process:
        read_node(replace(real, run=run, pid=process.pid, sources=(str(source),)), (), evidence)
    assert "s3cret" not in outputs[0]
    assert evidence.surroundings.variables == public_variables(variables) == {
        "HTTPS_PROXY": "proxy.example:3128", "http_proxy": "p:80", "TOKEN": "",
        "NO_PROXY": ".local", "GOGC": "1",
    }  # fmt: skip
    assert evidence.surroundings.defined_in == {"HTTPS_PROXY": str(source)}


def test_urls_are_probed_in_parallel(tmp_path):
    """Each server answers only after all five have a connection."""
    servers = [socket.create_server(("127.0.0.1", 0)) for _ in range(5)]
    urls = {f"http://127.0.0.1:{server.getsockname()[1]}": True for server in servers}
    with ThreadPoolExecutor() as pool:
        probes = pool.submit(probe_urls, only(tmp_path, "bash"), resolve(()), urls, 10)
        for server, (connection, _) in [(server, server.accept()) for server in servers]:
            with server, connection:
                read_request(connection)
                connection.sendall(ANSWER)
    assert [result.cluster_id for result in probes.result().values()] == ["c1"] * 5


@pytest.mark.parametrize(
    "url", ["http://-o:1", "http://a:1/x", "http://$(id):1", "file:///etc:1", "http://u@a:1", "http://a:1\n"]
)
def test_only_plain_urls_reach_a_command(url):
    assert parse_address(url) is None


@pytest.mark.skipif(not Path("/proc/net/tcp").exists(), reason="needs Linux")
def test_sockets_files_and_limits_are_read(member, tmp_path):
    process, evidence, file = member[0], NodeEvidence(), tmp_path / "a $(b) c"
    file.write_text("four")
    file.chmod(0o640)
    paths = str(file), f"{tmp_path}/gone", f"{process.data_dir}/member/wal/*"
    read_node(access_with(os.environ["PATH"], pid=process.pid), paths, evidence, paths[1:2])
    assert parse_address(process.peer_url)._replace(scheme="") in evidence.sockets
    assert evidence.files[str(file)][:4] == (False, 4, 0o640, evidence.account)
    assert evidence.files[str(file)].changed == pytest.approx(file.stat().st_ctime, abs=0.001)
    assert evidence.files[paths[1]] is None and any(path.endswith(".wal") for path in evidence.files)
    (limit,) = (own for own in evidence.surroundings.limits if own.resource is Resource.OPEN_FILES)
    assert 3 < limit.used < limit.value and evidence.started == pytest.approx(time.time(), abs=600)
    disk = evidence.surroundings.file_systems[paths[1]]
    assert "rw" in disk.options and 0 < disk.free <= disk.size
    assert evidence.clock[0] <= 0 <= evidence.clock[1] and 0 < evidence.booted < time.time()


def test_start_is_read_from_the_filtered_log(member):
    process = member[0]
    lines = subprocess.check_output(["grep", "-E", RELEVANT_LINES, process.log], text=True).splitlines()
    (start,) = read_starts(lines)
    assert start.ready_at and start.member_id and not start.had_data
    assert start.settings["data-dir"] == str(process.data_dir)
    assert start.settings["peer-cert-file"] == str(member[1].server_cert)
    assert read_starts(process.log.read_text().splitlines()) == [start]


@pytest.mark.parametrize("seed", range(3))
def test_parsers_accept_damaged_output(seed):
    rng = random.Random(seed)
    samples = [
        "192.0.2.1 STREAM a", "@ resolve 0", "@ request 28", "@ connect 1", "X-Etcd-Cluster-Id: c1",
        '[{"id":1,"peerURLs":["http://a:1"]}]', "@ request 0", "clock 1700000000 +0100", "btime 5",
        "socket 0100007F:094C", "file 81a4 5 root 0 root 0 2026-01-02 03:04:05.5 +0000 /a", "address ::1/128",
        "Max open files  1024 ", '{"msg":"starting an etcd server","name":"a","listen-peer-urls":["b"]}',
        "2026-01-02 03:04:05.6 I | embed: ready to serve client requests", "etcd Version: 3",
        "peerTLS: cert = a, key = b, trusted-ca = c", "restarting member a1 in cluster b2",
    ]  # fmt: skip
    for _ in range(300):
        lines = [
            "".join(rng.choice('9"[{ :é\0') if rng.random() < 0.03 else char for char in line)
            for line in rng.choices(samples, k=12)
        ]
        result = parse_probe(Address("https", "a", 1), lines)
        assert not (result.failed and result.cluster_id)
        zone = parse_node("\n".join(lines), evidence := NodeEvidence(), 0, 1)
        assert all(0 <= own.port < 1 << 16 for own in evidence.sockets or ())
        assert len(read_starts(lines, zone)) <= 1 + sum("etcd Version: " in line for line in lines)


def test_probe_does_not_depend_on_the_accounts_bashrc(tmp_path):
    (tmp_path / ".bashrc").write_text("exit 124\n")
    variables = {"PATH": os.environ["PATH"], "HOME": str(tmp_path), "SSH_CLIENT": "192.0.2.1 1 22"}

    def run(argv, timeout):
        return subprocess.run(argv, env=variables, capture_output=True, text=True, timeout=timeout).stdout

    with socket.create_server(("127.0.0.1", 0)) as listener:
        url = f"http://127.0.0.1:{listener.getsockname()[1]}"
        probes = probe_urls(NodeAccess(run, lambda _: ()), resolve(()), {url: False}, time_factor=10)
    assert probes[url].passed is Layer.TCP
