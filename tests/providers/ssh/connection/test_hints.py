"""Hints save requests to a real sshd, and a wrong one changes no result."""

import json
import os
import random
import subprocess
import time
from contextlib import closing, contextmanager
from dataclasses import replace

import pytest
import yaml

from etcdtui import paths
from etcdtui.errors import ProviderError
from etcdtui.providers.ssh.connection.commands.batch import run_together
from etcdtui.providers.ssh.connection.hints import HintFile, Hints
from etcdtui.providers.ssh.connection.hop import Hop
from etcdtui.providers.ssh.host.usual_files import file_command, files_in
from etcdtui.providers.ssh.provider import SshProvider
from tests.support.etcd import free_ports
from tests.support.sshd import keygen, profile_of, sshds
from tests.support.tools import etcd
from tests.support.waiting import wait_until

HOP = Hop("n1", "10.0.0.1", user="root")


@pytest.fixture
def server(tmp_path):
    with sshds(tmp_path, more="MaxAuthTries 2\nLogLevel DEBUG") as (server,):
        yield server


@contextmanager
def logged_in(profile):
    with closing(SshProvider(profile)) as provider:
        (host,) = provider.hosts().values()
        host.connection.wait(30)
        yield provider, host


@contextmanager
def etcd_with_file(root, name):
    """Run an etcd whose name and ports are only in its configuration file. Yields its client URL."""
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    settings = {
        "name": name, "data-dir": str(root / name), "initial-cluster": f"{name}={peer}",
        "listen-client-urls": client, "advertise-client-urls": client,
        "listen-peer-urls": peer, "initial-advertise-peer-urls": peer,
    }  # fmt: skip
    (root / "etcd.yaml").write_text(yaml.safe_dump(settings))
    with (root / "log").open("w") as log:
        process = subprocess.Popen([etcd(), "--config-file", root / "etcd.yaml"], stdout=log, stderr=log)
    try:
        (root / "pid").write_text(str(process.pid))
        wait_until(lambda: "serving" in (root / "log").read_text(), "etcd serves")
        yield client
    finally:
        process.kill()
        process.wait()


def look(profile, server):
    """Return the member's name on the host and in etcd, its URL, and the sessions that the probe took."""
    before = server.log.count("Starting session")
    with logged_in(profile) as (provider, host):
        host.probe()
        sessions = server.log.count("Starting session") - before
        (url,) = provider.seeds()
        (member,) = provider.dial(url).member_list(30)
        return host.etcd.member_name, member.name, url, sessions


def test_later_probe_takes_one_session_and_sees_what_has_changed(server, tmp_path):
    profile = profile_of(server, server.root, pid_file=str(tmp_path / "pid"))
    with etcd_with_file(tmp_path, "old") as url:
        assert look(profile, server) == ("old", "old", url, 2)
        assert look(profile, server) == ("old", "old", url, 1)
    with etcd_with_file(tmp_path, "new") as url:
        assert look(profile, server) == ("new", "new", url, 1)
        with logged_in(profile) as (_, host):
            host.probe()
            file = tmp_path / "etcd.yaml"
            file.write_text(file.read_text().replace("name: new", "name: edited"))
            host.refresh()
            assert host.etcd.member_name == "edited"


def first_poll(profile):
    """Return the detection behind a command's first poll."""
    with logged_in(profile) as (provider, host):
        provider.use_timeout(60)
        began = time.monotonic()
        provider.connect(30)
        (node,) = provider.nodes_since(began)
        assert node.disks and host.detection.probe.data == "present"
        return host.detection


def test_first_poll_has_the_disks_of_the_data_directory(server, tmp_path):
    """It shares the full probe of `connect` only if a hint has named the right directory."""
    profile = profile_of(server, server.root, pid_file=str(tmp_path / "pid"))
    with etcd_with_file(tmp_path, "old"):
        assert not first_poll(profile).is_full
        assert first_poll(profile).is_full
    (tmp_path / "old").rename(tmp_path / "archived")
    with etcd_with_file(tmp_path, "new"):
        assert not first_poll(profile).is_full
        assert first_poll(profile).is_full


def keys_profile(server, *keys):
    """Return a profile that offers these keys in order. None of them is authorized."""
    config = server.root / "ssh_config"
    config.write_text("".join(f"IdentityFile {key}\n" for key in keys) + "IdentityAgent none\n")
    profile = replace(profile_of(server, server.root), identity_file=None, ssh_config=config)
    server.authorized_keys.write_text("")
    return profile


def test_later_login_offers_only_the_key_that_worked(server, tmp_path):
    first, second = keygen(tmp_path / "first"), keygen(tmp_path / "second")
    profile = keys_profile(server, first, second)
    server.authorize(second)
    for logins in (1, 2):
        with logged_in(profile):
            assert server.has_logged("Accepted publickey", logins)
            assert server.has_logged("Failed publickey", 1)


def test_revoked_key_does_not_use_up_the_attempts_of_the_login(server, tmp_path):
    first, second = keygen(tmp_path / "first"), keygen(tmp_path / "second")
    profile = keys_profile(server, first, second)
    for logins, key in enumerate((first, second), 1):
        server.authorized_keys.write_text("")
        server.authorize(key)
        with logged_in(profile):
            assert server.has_logged("Accepted publickey", logins)


def test_host_key_is_verified_despite_the_hints(server):
    profile = profile_of(server, server.root)
    with logged_in(profile):
        assert server.has_logged("Accepted publickey", 1)
    server.stop()
    server.new_host_key()
    server.start()
    with pytest.raises(ProviderError, match="host key"), logged_in(profile):
        pass
    assert "publickey" not in server.log


def test_files_arrive_whole_or_not_at_all(server, tmp_path):
    draw = random.Random(70)
    contents = {f"file {n}'\"$x": draw.randbytes(draw.choice((0, 1, 100, 70_000))) for n in range(12)}
    for name, content in {**contents, "huge": bytes(300_000)}.items():
        (tmp_path / name).write_bytes(content)
    os.mkfifo(tmp_path / "pipe")
    (tmp_path / "loop").symlink_to("loop")
    names = [*contents, "huge", "pipe", ".", "missing", "no/folder", "loop"]
    draw.shuffle(names)
    wanted = [f"{tmp_path}/{name}" for name in names]
    with logged_in(profile_of(server, server.root)) as (_, host):
        files = files_in(run_together(host.shell, list(map(file_command, wanted)), 60), wanted)
    expected = {**contents, "missing": None, "no/folder": None}
    assert files == {f"{tmp_path}/{name}": content for name, content in expected.items()}


def test_damaged_or_shared_hint_file_counts_as_empty():
    hints = HintFile("prod")
    hints.of(HOP).add_file("/etc/etcd.yaml")
    hints.save()
    assert HintFile("prod").of(HOP) == Hints(files=["/etc/etcd.yaml"])
    path = paths.of_profile("hints", "prod", ".json")
    ((name, good),) = json.loads(path.read_text()).items()
    path.chmod(0o666)
    assert HintFile("prod").of(HOP) == Hints()
    path.chmod(0o600)
    wrong = [{"port": 1 << 40}, {"port": "22"}, {"files": "/etc"}, {"host": "\udc80"}, {"files": ["\0"]}]
    wrong += [{"files": [], "subjects": subjects} for subjects in ("abc", ["", "\0", ""], [1, 2, 3], [])]
    texts = ["", "[]", "[" * 100_000, *(json.dumps({name: good | change}) for change in wrong)]
    for content in (b"\xff", *(text.encode() for text in texts)):
        path.write_bytes(content)
        assert HintFile("prod").of(HOP) == Hints()
