"""Trial starts of the real etcd, with settings as flags, as variables and in a file."""

import contextlib
import re
import socket
import subprocess
from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.settings.config_file import changed_file
from etcdtui.model.settings.effective import Launch
from etcdtui.model.settings.setting import Setting
from etcdtui.model.settings.values import file_values
from etcdtui.providers.settings.trial_start import LOW_MEMORY, SHELL, run_trial
from tests.support.tools import etcd

pytestmark = pytest.mark.slow
FORMS = ("flags", "variables", "file")


def run(script):
    result = subprocess.run(["sh", "-c", SHELL], input=script, capture_output=True, check=False)
    assert not Path(re.search(r"work=(\S+)", script.decode())[1]).exists()
    return (result.stdout or result.stderr).decode()


def launch(form, values):
    if form == "file":
        return Launch(config_path="f", config_text=changed_file("name: n1", file_values(values, ())))
    return Launch(tuple(Setting(name, value, "", form == "flags") for name, value in values.items()))


@pytest.mark.parametrize("minor", ["3.4", "3.5", "3.6", "3.7"])
@pytest.mark.parametrize("form", FORMS)
def test_trial_touches_nothing_of_the_member(form, minor, tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as server:
        url = f"https://127.0.0.1:{server.getsockname()[1]}"
        urls = ("listen-client-urls", "listen-peer-urls", "listen-metrics-urls", "discovery")
        paths = ("data-dir", "wal-dir", "log-outputs", "cert-file", "peer-key-file")
        values = {
            **dict.fromkeys(urls, url),
            **{name: str(tmp_path / name) for name in paths},
            "initial-cluster": f"n2={url}",
            "initial-cluster-state": "existing",
            "logger": "zap",
            "log-level": "error",
        }
        before = set(tmp_path.iterdir())
        assert run_trial(str(etcd(minor)), launch(form, values), {"max-wals": "6"}, run) == ""
        server.setblocking(False)
        with pytest.raises(BlockingIOError):
            server.accept()
    assert set(tmp_path.iterdir()) == before


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"cipher-suites": "TLS_NOPE"}, "TLS_NOPE"),
        ({"tls-min-version": "TLS1.3", "tls-max-version": "TLS1.2"}, "greater than max"),
        ({"enable-log-rotation": "true"}, "log-outputs"),
        ({"max-request-bytes": "10"}, "too small"),
        ({"feature-gates": "Nope=true"}, "Nope"),
        ({"auth-token": "jwt,priv-key=missing"}, "auth"),
        ({"compaction-batch-limit": "5", "experimental-compaction-batch-limit": "5"}, "at the same time"),
        ({"cipher-suites": "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"}, "HTTP/2"),
    ],
)
def test_rejection_is_quoted(form, changes, words):
    own = launch(form, {"listen-client-urls": "https://127.0.0.1:1"})
    assert words in run_trial(str(etcd("3.6")), own, changes, run)


@pytest.mark.parametrize(
    "line",
    [
        "grpc-keepalive-min-time: 5s",
        "log-outputs: stderr",
        "max-wals: '5'",
        "listen-client-urls: [http://127.0.0.1:1]",
    ],
)
def test_wrong_type_in_a_file_is_rejected(line):
    assert "unmarshal" in run_trial(str(etcd()), Launch(config_path="f", config_text=line), {}, run)


def test_binary_that_cannot_run_is_not_a_rejection(tmp_path):
    with pytest.raises(NodeError):
        run_trial(str(tmp_path / "missing"), Launch(), {}, run)


def test_settings_from_a_script_are_rejected_only_because_of_a_change():
    misread = Launch((Setting("max-wals", "$((2 + 3))", ""),), is_complete=False)
    for changes in ({}, {"max-snapshots": "3"}):
        with pytest.raises(NodeError, match="partly known"):
            run_trial(str(etcd()), misread, changes, run)
    assert "NOPE" in run_trial(str(etcd()), Launch(is_complete=False), {"cipher-suites": "NOPE"}, run)


@pytest.mark.parametrize(("limit", "runs"), [("max", True), ("536870912", True), ("268435456", False)])
def test_trial_leaves_memory_for_the_member(tmp_path, limit, runs):
    """The control group's files are imitated, so this does not prove that a runtime mounts them."""
    (tmp_path / "memory.max").write_text(f"{limit}\n")
    (tmp_path / "memory.stat").write_text("anon 250000000\nfile 280000000\nanon_thp 0\n")

    def run_limited(script):
        return run(script.replace(b"/sys/fs/cgroup", bytes(tmp_path)))

    with contextlib.nullcontext() if runs else pytest.raises(NodeError, match=f"^{LOW_MEMORY}$"):
        assert run_trial(str(etcd()), launch("flags", {}), {"max-wals": "6"}, run_limited) == ""
