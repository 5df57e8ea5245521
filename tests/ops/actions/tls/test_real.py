"""`certs enable` on SSH hosts with real etcd, which is started by hand with a configuration file."""

import json
import os
import re
import subprocess
import sys
from contextlib import contextmanager

import pytest

from etcdtui.exit_codes import FAILED, REFUSED
from tests.released.hosts import ADDRESSES, isolated
from tests.support.authority import CLIENT, Authority
from tests.support.tools import etcd
from tests.support.waiting import wait_until
from tests.support.writer import Writer

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

PLAIN = [f"http://{address}:2379" for address in ADDRESSES]
TLS_PORTS = {"3.4": 2389, "3.6": 2379}


def start(hosts, version):
    """Return the URLs at which round 2 serves TLS."""
    (hosts.root / "bin").unlink()
    (hosts.root / "bin").symlink_to(etcd(version).parent)
    hosts.start()
    return [f"https://{address}:{TLS_PORTS[version]}" for address in ADDRESSES]


def launch(hosts, *words, account="ops"):
    """Start etcdtui. Each account has its own state and its own CA."""
    home = hosts.root / account
    environ = {**os.environ, "XDG_STATE_HOME": f"{home}/state", "XDG_DATA_HOME": f"{home}/data"}
    argv = [sys.executable, "-m", "etcdtui", *words, *hosts.target("addresses")]
    pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    return subprocess.Popen(argv, env=environ, text=True, **pipes)


def run(hosts, *words, code=0, account="ops"):
    with launch(hosts, *words, account=account) as process:
        output = process.stdout.read()
    print(" ".join(words), output, sep="\n", flush=True)
    assert process.returncode == code
    return " ".join(output.split())


def interrupt(hosts, moment, *words):
    with launch(hosts, *words) as process:
        has_come = any(moment in line for line in process.stdout)
        process.kill()
    assert has_come


def client(hosts, url, *words, files=None):
    tls = [f"--cacert={files}/ca.pem", f"--cert={files}/client.pem", f"--key={files}/client-key.pem"]
    return [f"{hosts.root}/bin/etcdctl", f"--endpoints={url}", *(tls if files else ()), *words]


def succeeds(argv):
    return subprocess.run(argv, capture_output=True, check=False).returncode == 0


@contextmanager
def watching(hosts, url, files=None):
    """Keep a connection that has received an event, and then sends nothing by itself."""
    argv = client(hosts, url, "--keepalive-time=1h", "watch", "--rev=1", "/kept", files=files)
    with subprocess.Popen(argv, stdout=subprocess.PIPE) as process:
        try:
            process.stdout.readline()
            yield process
        finally:
            process.kill()


def three_rounds(hosts):
    secure_urls = start(hosts, "3.6")
    assert succeeds(client(hosts, PLAIN[0], "put", "/kept", "yes"))
    assert "certs enable" in run(hosts, "diagnose")
    files = hosts.root / "ops/data/etcdtui/pki/prod"
    with Writer(PLAIN, pause=0.2) as writer:
        assert "round 1 of 3" in run(hosts, "certs", "enable", "--yes")
        members = json.loads(subprocess.check_output(client(hosts, PLAIN[0], "member", "list", "-w=json")))
        peers = sorted(member["peerURLs"] for member in members["members"])
        assert peers == [[f"https://{address}:2380"] for address in ADDRESSES]
        assert ",".join(secure_urls) in run(hosts, "certs", "enable", "--yes", account="colleague")
        writer.wait_for(1)
    assert not writer.verify().lost
    assert (hosts.root / "etcdtui-certs/n1/server-key.pem").stat().st_mode & 0o777 == 0o600
    assert not list(hosts.root.glob("etcdtui-certs/*/ca-key.pem"))

    assert "--clients-use-tls" in run(hosts, "certs", "enable", "--yes", code=REFUSED)
    last_round = ("certs", "enable", "--clients-use-tls", "--yes")
    with watching(hosts, secure_urls[0], files) as secure:
        with watching(hosts, PLAIN[1]) as plain:
            refusal = run(hosts, *last_round, code=REFUSED)
        assert f"(etcdctl, PID {plain.pid})" in refusal and f"PID {secure.pid})" not in refusal
        run(hosts, *last_round)

    for plain, secure in zip(PLAIN, secure_urls, strict=True):
        assert succeeds(client(hosts, secure, "get", "/kept", files=files))
        assert not succeeds(client(hosts, plain, "--command-timeout=1s", "get", "/kept"))
    anonymous = client(
        hosts, secure_urls[0], f"--cacert={files}/ca.pem", "--command-timeout=1s", "get", "/kept"
    )
    assert not succeeds(anonymous)
    assert "keepalive" not in (hosts.root / "n1.yaml").read_text()
    assert "only TLS" in run(hosts, "certs", "enable")
    assert "anyone who can reach" not in run(hosts, "diagnose")
    run(hosts, "certs", "renew", "--yes")


@pytest.mark.long
def test_three_rounds_lose_no_write_and_close_the_cluster():
    isolated(three_rounds)


def own_files_and_users(hosts):
    secure_urls = start(hosts, "3.4")
    for words in ("user add root:secret", "user grant-role root root", "auth enable"):
        wait_until(lambda words=words: succeeds(client(hosts, PLAIN[0], *words.split())), words)
    config = hosts.root / "addresses.yaml"
    content = json.loads(config.read_text())
    (password := hosts.root / "password").write_text("secret")
    password.chmod(0o600)
    content["profiles"]["prod"] |= {"etcd_user": "root", "etcd_password_file": str(password)}
    config.write_text(json.dumps(content))

    files = hosts.root / "own"
    authority = Authority()
    authority.write(files, "client", names=(), usages=(CLIENT,))
    # On one machine, a connection comes from the address that it goes to.
    authority.write(files / "n1", "member", names=ADDRESSES[:2])
    first_round = ("certs", "enable", f"--from={files}", "--yes")
    assert "has no peer certificate for n3" in run(hosts, *first_round, code=REFUSED)
    assert not (hosts.root / "etcdtui-certs").exists()

    for name in ("n1", "n2", "n3"):
        authority.write(files / name, "member", names=ADDRESSES)
    # The first member has both peer URLs, and is about to restart with TLS.
    interrupt(hosts, "[7/15] run", *first_round)
    assert "round 1 of 3" in run(hosts, "resume", "--yes")
    run(hosts, "certs", "enable", "--yes")
    assert all(succeeds(client(hosts, url, "--user=root:secret", "put", "a", "b")) for url in PLAIN)
    run(hosts, "certs", "enable", "--clients-use-tls", "--yes")
    assert succeeds(client(hosts, secure_urls[0], "--user=root:secret", "put", "a", "b", files=files))
    assert not succeeds(client(hosts, secure_urls[0], "put", "a", "b", files=files))


@pytest.mark.long
def test_own_files_work_on_a_cluster_with_users():
    isolated(own_files_and_users)


def certificates_without_the_source_address(hosts):
    hosts.start()
    files = hosts.root / "own"
    authority = Authority()
    authority.write(files, "client", names=(), usages=(CLIENT,))
    for number, address in enumerate(ADDRESSES, 1):
        authority.write(files / f"n{number}", "member", names=(address,))

    output = run(hosts, "certs", "enable", f"--from={files}", "--yes", code=FAILED)
    assert "the peers cannot connect to n1" in output and "rolled back" in output
    assert all(succeeds(client(hosts, url, "put", "a", "b")) for url in PLAIN)


@pytest.mark.long
def test_member_that_rejects_its_peers_is_rolled_back():
    isolated(certificates_without_the_source_address)


def one_member(hosts):
    config = hosts.root / "n1.yaml"
    config.write_text(re.sub(",n2=.*", "", config.read_text()))
    hosts.configure("addresses", ADDRESSES[:1])
    profile = hosts.root / "addresses.yaml"
    content = json.loads(profile.read_text())
    del content["profiles"]["prod"]["host_settings"]
    profile.write_text(json.dumps(content))

    flags = [f"--{line.replace(': ', '=')}" for line in config.read_text().splitlines()]
    with (hosts.root / "n1.log").open("w") as log:
        argv = ["setsid", "--fork", str(etcd("3.6")), *flags]
        subprocess.run(argv, env={"PATH": os.defpath}, cwd=hosts.root, stdout=log, stderr=log, check=True)
    wait_until(lambda: succeeds(client(hosts, PLAIN[0], "put", "/kept", "yes")), "it serves")

    assert "quorum" in run(hosts, "certs", "enable", "--yes", code=REFUSED)
    enable = ("certs", "enable", "--yes", "--waive=quorum-after-loss")
    run(hosts, *enable)
    run(hosts, *enable)
    with watching(hosts, PLAIN[0]) as plain:
        assert f"PID {plain.pid})" in run(hosts, *enable, "--clients-use-tls", code=REFUSED)
    run(hosts, *enable, "--clients-use-tls")
    files = hosts.root / "ops/data/etcdtui/pki/prod"
    assert succeeds(client(hosts, f"https://{ADDRESSES[0]}:2379", "get", "/kept", files=files))


def test_single_member_with_flags_needs_consent_to_its_outages():
    isolated(one_member)
