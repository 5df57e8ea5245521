"""The settings of each round, and telling plain clients from TLS clients. test_real.py has real etcd."""

import os
import subprocess
from types import SimpleNamespace

import pytest

from etcdtui.errors import AlreadyDone, CannotPlan, ManagedElsewhere, NodeError
from etcdtui.model.settings.config_file import changed_file, load
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Setting
from etcdtui.model.settings.urls import has_tls_only_host, preferring_tls
from etcdtui.model.settings.values import file_values
from etcdtui.ops.actions.tls import enable
from etcdtui.ops.actions.tls.enable import plan_enable
from etcdtui.ops.actions.tls.members import TlsMember
from etcdtui.ops.engine.action import Request
from etcdtui.providers.script import script
from etcdtui.providers.ssh.host.tls import own_directory
from etcdtui.providers.ssh.host.tls.connections import parse_connections
from tests.model import build

BOTH = "http://10.0.0.1:2379,https://10.0.0.1:2379"


def member(version="3.6.17", **settings):
    named = {name.replace("_", "-"): value for name, value in settings.items()}
    values = {name: Setting(name, value, "flag") for name, value in named.items()}
    row = SimpleNamespace(reading=SimpleNamespace(answer=SimpleNamespace(version=version)))
    return TlsMember("n1", row, None, MemberSettings(values), "/etc/etcdtui-certs/n1")


def test_default_urls_get_tls_too():
    assert member().peers_with_tls()["listen-peer-urls"] == "https://localhost:2380"
    both = member().clients_with_both(has_users=False)
    assert both["listen-client-urls"] == "http://localhost:2379,https://localhost:2379"
    assert "listen-client-http-urls" not in both


@pytest.mark.parametrize(("version", "port"), [("3.4.23", 2389), ("3.5.7", 2389), ("3.5.8", 2379)])
def test_version_that_may_reject_plain_clients_on_a_shared_port_gets_a_second_one(version, port):
    both = member(version).clients_with_both(has_users=False)
    assert both["advertise-client-urls"] == f"http://localhost:2379,https://localhost:{port}"


def test_last_round_closes_loopback_and_keeps_other_listeners():
    one = member(
        listen_client_urls=f"{BOTH},http://127.0.0.1:2379,unix://etcd.sock:0",
        advertise_client_urls=BOTH,
        listen_metrics_urls="http://0.0.0.0:2381",
        grpc_keepalive_interval="1h",
    )
    assert one.clients_with_tls() == {
        "listen-client-urls": "https://10.0.0.1:2379,https://127.0.0.1:2379,unix://etcd.sock:0",
        "advertise-client-urls": "https://10.0.0.1:2379",
    }


@pytest.mark.parametrize("has_users", [False, True])
def test_certificate_is_always_demanded_but_logs_no_existing_user_in(has_users):
    changes = member().clients_with_both(has_users=has_users)
    assert changes["trusted-ca-file"] == "/etc/etcdtui-certs/n1/ca.pem"
    assert ("client-cert-auth" in changes) is not has_users


def test_tls_that_lets_anyone_in_is_refused():
    member().require_verification("peer-")
    member(peer_cert_file="a", peer_trusted_ca_file="b").require_verification("peer-")
    for settings in ({"peer_cert_file": "a"}, {"peer_auto_tls": "true"}):
        with pytest.raises(CannotPlan, match="demands no certificate"):
            member(**settings).require_verification("peer-")


def in_statefulset(scheme):
    urls = [(f"{scheme}://10.0.0.{n}:2380",) for n in (1, 2, 3)]
    members = [build.member(n, peer_urls=url, client_urls=url) for n, url in enumerate(urls, 1)]
    state = build.snapshot([build.up(n) for n in (1, 2, 3)], members, [build.node(n) for n in (1, 2, 3)])
    return plan_enable(Request(state, SimpleNamespace(host_access=None)))


def test_statefulset_is_refused_with_the_steps_unless_it_has_tls():
    with pytest.raises(ManagedElsewhere, match="StatefulSet") as refusal:
        in_statefulset("http")
    assert "member update" in refusal.value.steps[2]
    with pytest.raises(AlreadyDone):
        in_statefulset("https")


def test_configuration_file_gets_a_section_and_keeps_its_comments():
    text = changed_file("# ours\nname: n1\n", file_values(member().peer_certificate(), ()))
    assert text.startswith("# ours\n") and load(text)["peer-transport-security"]["client-cert-auth"] is True


def test_shared_port_is_dialed_with_tls_and_withholds_no_password_from_the_other_members():
    urls = [*BOTH.split(","), "http://10.0.0.2:2379"]
    assert preferring_tls(urls) == tuple(urls[1:])
    assert not has_tls_only_host(urls) and has_tls_only_host(urls[1:])


LISTING = """\
Recv-Q Send-Q Local Address:Port Peer Address:Port Process
0      0      [::ffff:10.0.0.1]:2379 [::ffff:10.0.0.9]:40000 users:(("etcd",pid=7,fd=27))
\t cubic wscale:7,7 rto:204 mss:1448 rcvmss:{size} advmss:1448 lastsnd:9 lastrcv:{idle} lastack:9
"""
PACKET = "0a000009 40000 0a000001 2379"


@pytest.mark.parametrize(
    ("packets", "size", "idle", "is_pinged", "uses_tls"),
    [
        (f"{PACKET} 0", 1448, 10, True, False),
        (f"{PACKET} 1\n{PACKET} 0", 1448, 10, False, True),
        ("", 700, 9000, True, True),
        ("", 700, 9000, False, None),  # a plain gRPC client could be silent too
        ("", 536, 9000, True, None),  # such as Prometheus between two scrapes
        ("", 700, 2000, True, None),  # the watch has missed its packets
    ],
)
def test_connection_counts_as_tls_only_with_evidence(packets, size, idle, is_pinged, uses_tls):
    listing = LISTING.format(size=size, idle=idle)
    (connection,) = parse_connections(f"{listing}@\n{packets}\n@\n{listing}", [2379])
    assert (connection.label, connection.uses_tls(is_pinged=is_pinged)) == ("10.0.0.9", uses_tls)


def test_client_that_connects_only_briefly_is_seen():
    (connection,) = parse_connections(f"@\n{PACKET} 0\n@\n", [2379])
    assert connection.uses_tls(is_pinged=True) is False


@pytest.mark.parametrize(("members", "is_done"), [(3, False), (1, True)])
def test_unread_connections_do_not_show_that_a_member_accepts_its_peers(monkeypatch, members, is_done):
    def without_ss(*_args):
        raise NodeError("ss: not found")

    monkeypatch.setattr(enable, "read_settings", lambda *_args: MemberSettings({}))
    monkeypatch.setattr(enable, "on_hosts", lambda _provider: SimpleNamespace(client_connections=without_ss))
    context = SimpleNamespace(provider=None, state=lambda: SimpleNamespace(members=range(members)))
    assert enable._accepts_peers("n1", None, context).done is is_done


def test_directory_is_not_handed_to_etcd_through_a_link(tmp_path):
    def create(parent):
        argv = script(own_directory._CREATE, f"{tmp_path}/{parent}/etcdtui-certs/n1", str(os.getpid()))
        return subprocess.run(argv, capture_output=True, check=False).returncode

    (tmp_path / "etc").mkdir()
    (tmp_path / "etc/etcdtui-certs").symlink_to(tmp_path / "etc")
    assert create("etc") and not (tmp_path / "etc/n1").exists()
    assert not create("home") and (tmp_path / "home/etcdtui-certs/n1").is_dir()
