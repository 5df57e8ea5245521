"""A manually started etcd that exits between two commands. Canned probes prove nothing about SSH."""

import json
import time
from dataclasses import replace
from unittest import mock

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.model.formats import newer
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.host import host as host_module
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, ProbeResult
from etcdtui.providers.ssh.host.last_process import LastProcess

ARGV = ("./etcd", "--name=n1", "--initial-cluster=n1=http://10.0.0.1:2380")
PROCESS = ProbedProcess(
    pid=7,
    uid=0,
    groups=(0, 4),
    argv=ARGV,
    exe="/tmp/etcd/etcd",
    cwd="/tmp/etcd",
    out="/tmp/etcd/log",
    env={"ETCD_DATA_DIR": "/d"},
)


@pytest.fixture
def look(tmp_path):
    """Return a function that detects the service as a new command would."""

    def look(
        *processes, records=None, has_binary=True, config="", probes=1, known=None, **probe
    ) -> DetectedService:
        host = host_module.Host("n1", mock.Mock(), mock.MagicMock(), SshHost())
        host.connection.tasks.submit.return_value = None
        host.last_process = LastProcess(tmp_path / "n1.json")
        host.kept = lambda what="": (records or {}).get(what, {})
        host.exists = lambda _: has_binary
        host.usual_files = mock.Mock(read=lambda _: config.encode())

        host.forget(known)

        result = ProbeResult(processes=list(processes), **{"machine_id": "first", **probe})
        with mock.patch.object(host_module._Detector, "_run_probe", return_value=result):
            for _ in range(probes):
                host.probe(full=True)
        return host.etcd

    return look


def test_exited_process_keeps_its_command_log_and_settings(look):
    assert look().manager is ServiceManager.UNKNOWN
    running = look(PROCESS)

    exited = look()
    assert exited.manager is ServiceManager.PROCESS
    assert (exited.argv, exited.cwd, exited.uid, exited.log_file) == (ARGV, "/tmp/etcd", 0, "/tmp/etcd/log")
    assert (exited.env, exited.data_dir, exited.groups) == (running.env, "/d", (0, 4))


@pytest.mark.parametrize(
    ("stored", "log"),
    [
        ("/dev/pts/0", ""),
        ("/dev/pts/3 (deleted)", ""),
        ("/dev/tty1", ""),
        ("/var/log/etcd.log (deleted)", "/var/log/etcd.log"),
        ("/dev/shm/etcd.log", "/dev/shm/etcd.log"),
    ],
)
def test_record_of_an_earlier_release_names_no_terminal_as_the_log(look, stored, log):
    detected = look(records={"": {"argv": list(ARGV), "log": stored, "uid": 0}})
    assert (detected.argv, detected.log_file) == (ARGV, log)


def test_bare_etcd_is_started_again_from_the_path_in_which_it_was_found(look):
    look(replace(PROCESS, argv=("etcd", *ARGV[1:]), on_path="/opt/current/etcd"))
    assert look().program == "/opt/current/etcd"


def test_process_is_remembered_on_a_host_that_was_removed_from_a_cluster_earlier(look):
    before = time.time() - 60
    look(PROCESS)
    assert look(records={host_module.RETIRED: {"retired_at": before}}).argv == ARGV
    assert look(records={host_module.RETIRED: {"retired_at": time.time() + 60}}).argv == ()


@pytest.mark.parametrize(
    "change",
    [
        {"has_binary": False},
        {"machine_id": "reinstalled"},
        {"records": {host_module.RETIRED: {"runs": True}}},
        {"candidates": {"etcd.service": True}},
        {"strangers": [replace(PROCESS, uid=1000)]},
    ],
    ids=lambda change: next(iter(change)),
)
def test_process_is_not_assumed_on_a_host_that_has_changed(look, change):
    look(PROCESS)
    assert look(**change).manager is not ServiceManager.PROCESS


def test_command_that_is_saved_on_the_host_goes_first(look):
    look(PROCESS)
    saved = {"argv": ["etcd", "--name=new"], "log": "", "uid": 0, "saved_at": time.time()}
    assert look(records={"": saved}).member_name == "new"


def test_process_that_was_seen_after_the_command_was_saved_goes_first(look):
    """The operator has restored a snapshot into another directory, and has started etcd by hand."""
    records = {"": {"argv": list(ARGV), "log": "", "uid": 0, "env": {"ETCD_DATA_DIR": "/old"}}}
    look(PROCESS, records=records)
    assert look(records=records).data_dir == "/d"
    assert look(records=records, probes=2).data_dir == "/d"


def test_process_that_is_seen_without_root_neither_is_saved_nor_erases_the_saved_one(look):
    hidden = replace(PROCESS, exe="", cwd="", out="", env={})
    look(hidden)
    assert look().manager is ServiceManager.UNKNOWN

    look(PROCESS)
    look(hidden)
    assert look().data_dir == "/d"

    look(replace(hidden, argv=("./etcd", "--name=other")))
    assert look().manager is ServiceManager.UNKNOWN


CONFIGURED = ProbedProcess(pid=7, uid=0, argv=("/tmp/etcd/etcd", "--config-file", "/etc/etcd.yml"))
"""As another account sees it."""


def test_process_with_a_configuration_file_is_remembered_without_root(look):
    look(CONFIGURED, config="data-dir: /d")

    exited = look(config="data-dir: /d")
    assert (exited.manager, exited.argv, exited.uid) == (ServiceManager.PROCESS, CONFIGURED.argv, 0)
    assert exited.data_dir == "/d"


@pytest.mark.parametrize(
    ("argv", "config"),
    [
        (("./etcd", "--config-file=/etc/etcd.yml"), "data-dir: /d"),
        (("/bin/etcd", "--config-file=etcd.yml"), "data-dir: /d"),
        (("/bin/etcd", "--data-dir=/d"), ""),
        (CONFIGURED.argv, "name: n1"),
        (CONFIGURED.argv, "data-dir: /d\nwal-dir: wal"),
    ],
    ids=["binary", "file", "variables", "default data-dir", "wal-dir"],
)
def test_process_that_depends_on_hidden_facts_is_not_remembered(look, argv, config):
    look(replace(CONFIGURED, argv=argv), config=config)
    assert look(config=config).manager is ServiceManager.UNKNOWN


def test_process_that_root_has_seen_keeps_its_log(look):
    look(replace(PROCESS, argv=CONFIGURED.argv), config="data-dir: /d")
    look(CONFIGURED, config="data-dir: /d")
    assert look(config="data-dir: /d").log_file == "/tmp/etcd/log"


def test_process_is_forgotten_once_a_unit_has_run_etcd(look):
    look(PROCESS)
    look(replace(PROCESS, cgroup="/system.slice/kv.service"), candidates={"kv.service": True})
    assert look().manager is ServiceManager.UNKNOWN


@pytest.mark.parametrize("text", ["", "[]", '{"machine": "first"}', '{"machine": "first", "argv": 1}'])
def test_damaged_file_is_ignored(look, tmp_path, text):
    (tmp_path / "n1.json").write_text(text)
    assert look().manager is ServiceManager.UNKNOWN


WITH_SECRETS = replace(
    PROCESS, argv=(*ARGV, "--discovery-password", "s3cret"), env={**PROCESS.env, "ETCD_S3_SK": "s3cret"}
)
ON_HOST = {"argv": list(WITH_SECRETS.argv), "env": WITH_SECRETS.env, "log": "", "uid": 0}


def test_only_the_names_of_secrets_are_remembered(look, tmp_path):
    look(WITH_SECRETS)
    text = (tmp_path / "n1.json").read_text()
    assert "s3cret" not in text
    assert newer(json.loads(text)), "an earlier release would start it without them"

    exited = look(probes=2)
    assert (exited.argv, exited.env) == (ARGV, PROCESS.env)
    assert exited.left_out == ("ETCD_S3_SK", "--discovery-password")

    look(PROCESS)
    assert look().left_out == ()


def test_secrets_come_from_the_host(look):
    look(WITH_SECRETS)
    exited = look(records={"": ON_HOST})
    assert (exited.argv, exited.env, exited.left_out) == (WITH_SECRETS.argv, WITH_SECRETS.env, ())


def test_older_command_on_the_host_does_not_hide_missing_secrets(look):
    running = look(WITH_SECRETS)
    records = {"": {**ON_HOST, "argv": list(ARGV)}}
    assert "--discovery-password" in look(records=records, probes=2).left_out

    watched = look(records=records, known=running, probes=2)
    assert (watched.argv, watched.left_out) == (WITH_SECRETS.argv, ())


@pytest.mark.parametrize("seen", [WITH_SECRETS, replace(WITH_SECRETS, exe="", env={})], ids=["root", "user"])
def test_record_of_0_4_0_works_and_loses_its_secrets_once_etcd_runs(look, tmp_path, seen):
    file = tmp_path / "n1.json"
    old = {**ON_HOST, "machine": "first", "binary": PROCESS.exe, "cwd": "/", "pids": [7], "seen_at": 1}
    file.write_text(json.dumps(old))
    file.chmod(0o600)
    exited = look()
    assert (exited.argv, exited.env, exited.left_out) == (WITH_SECRETS.argv, WITH_SECRETS.env, ())

    look(seen)
    assert "s3cret" not in file.read_text()
    assert look().left_out == ("ETCD_S3_SK", "--discovery-password")


SAVED = {"argv": ["etcd", "--name=saved"], "log": "", "uid": 0}


@pytest.mark.parametrize(
    ("section", "reads"),
    [
        (CommandResult(0, json.dumps(SAVED).encode(), ""), 0),
        (CommandResult(1, b"", ""), 2),
        (CommandResult(1, b"", "Input/output error"), 2),
    ],
    ids=["present", "saved during the probe", "failed"],
)
def test_saved_command_comes_with_the_probe_and_is_read_again_only_if_it_was_missing(section, reads):
    host = host_module.Host("n1", mock.Mock(), mock.MagicMock(), SshHost())
    host.kept = lambda what="": {} if what else {**SAVED, "argv": ["etcd", "--name=earlier"]}
    with mock.patch.object(host_module._Detector, "_run_probe", return_value=ProbeResult()):
        host.probe(full=True)
        read = mock.Mock(return_value=SAVED)
        host.kept = lambda what="": {} if what else read()
        host.accept_probe({host.probe_commands()[-1]: section}, time.monotonic())

    assert (host.etcd.member_name, read.call_count) == ("saved", reads)
