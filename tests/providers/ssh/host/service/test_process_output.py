"""The output of a process that was started by hand: where it went, and where it goes after a restart."""

import contextlib
import json
import os
import socket
import subprocess
from pathlib import Path
from unittest import mock

import psutil
import pytest

from etcdtui.config.remote import SshHost
from etcdtui.providers.script import script
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager, as_process
from etcdtui.providers.ssh.host.detect.probe import parse_probe, probe_arguments
from etcdtui.providers.ssh.host.detect.survey import FULL_PROBE
from etcdtui.providers.ssh.host.service.process_log import log_command
from tests.cli.command import Cli
from tests.support.etcd import EtcdCluster, Proc, free_ports
from tests.support.tools import etcd


def detect(tmp_path, stdout, stderr) -> DetectedService:
    """Probe a process named etcd that has these streams. An earlier process had another log."""
    (tmp_path / "etcd").symlink_to("/bin/cat")
    with subprocess.Popen(
        [tmp_path / "etcd"], stdin=subprocess.PIPE, stdout=stdout, stderr=stderr
    ) as process:
        argv = script(FULL_PROBE, *probe_arguments("", "", "", "", "", full=True))
        probe = parse_probe(subprocess.run(argv, input="", capture_output=True, text=True, check=True).stdout)

    probe.processes = [found for found in probe.processes if found.pid == process.pid]
    return as_process(probe, SshHost(), DetectedService(log_file="/earlier.log"), lambda _: "")


def named_pipe(folder):
    os.mkfifo(folder / "pipe")
    return [os.open(folder / "pipe", os.O_RDWR)]


STREAMS = {
    "terminal": lambda _: os.openpty(),
    "pipe": lambda _: os.pipe(),
    "named pipe": named_pipe,
    "socket": lambda _: [end.detach() for end in socket.socketpair()],
    "null": lambda _: [os.open(os.devnull, os.O_WRONLY)],
}


@pytest.mark.parametrize("kind", STREAMS)
def test_stream_that_is_no_file_is_no_log(tmp_path, kind):
    ends = STREAMS[kind](tmp_path)
    try:
        assert detect(tmp_path, ends[-1], ends[-1]).log_file == ""
    finally:
        for end in ends:
            os.close(end)


@pytest.mark.parametrize("is_deleted", [False, True])
def test_log_is_the_file_of_stderr(tmp_path, is_deleted):
    with (tmp_path / "out").open("w") as out, (tmp_path / "err").open("w") as err:
        if is_deleted:
            (tmp_path / "err").unlink()
        detected = detect(tmp_path, out, err)

    assert detected.log_file == str(tmp_path / "err")
    assert detected.groups == (os.getgid(), *os.getgroups())


def test_log_that_was_written_last_is_read(tmp_path):
    log, spare = tmp_path / "log", tmp_path / "etcd.log"
    detected = DetectedService(
        ServiceManager.PROCESS, log_file=str(log), settings={"data-dir": str(tmp_path)}
    )
    host = mock.Mock(etcd=detected)
    host.detection.pid.return_value = host.detection.probe = None
    host.shell.uid = os.getuid()

    def read(*args, **options):
        return subprocess.check_output(log_command(host, *args, **options), text=True).splitlines()

    lines = [f"2027-01-02 03:04:0{second}.000000 I | etcdmain: {second}" for second in range(3)]
    log.write_text("\n".join([*lines, "panic: no time\n"]))
    os.utime(log, (2e9, 2e9))
    assert read(2) == read(since="2027-01-02 03:04:02") == [lines[2], "panic: no time"]

    spare.write_text("spare\n")
    os.utime(spare, (1e9, 1e9))
    assert read(1) == ["panic: no time"]
    os.utime(spare, (2.1e9, 2.1e9))
    assert read(1) == ["spare"]


def test_member_in_a_terminal_is_restarted_with_a_log_file(tmp_path):
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    proc = Proc("n1", etcd(), tmp_path / "n1", client, peer)
    argv = [
        str(etcd()), "--name=n1", f"--data-dir={proc.data_dir}", f"--listen-peer-urls={peer}",
        f"--listen-client-urls={client}", f"--advertise-client-urls={client}", "--log-level=fatal",
    ]  # fmt: skip
    pid_file, cli = tmp_path / "pid", Cli(tmp_path / "cli", {"HOME": str(tmp_path)})
    profile = {"kind": "ssh", "this_host": True, "sudo": False, "pid_file": str(pid_file)}
    cli.config(json.dumps({"profiles": {"db": profile}}))

    with contextlib.ExitStack() as stack:
        cluster = stack.enter_context(contextlib.closing(EtcdCluster(tmp_path, [proc])))
        _, terminal = (stack.enter_context(os.fdopen(end, "wb")) for end in os.openpty())
        proc.process = subprocess.Popen(argv, stdout=terminal, stderr=terminal, env={}, cwd=tmp_path)
        pid_file.write_text(f"{proc.pid}\n")
        cluster.wait_healthy()

        done = cli("restart", "n1", "db", "--yes", "--override", "db")
        assert done.returncode == 0, done.stderr
        restarted = psutil.Process(int(pid_file.read_text()))
        stack.callback(restarted.kill)

        log = proc.data_dir / "etcd.log"
        assert f"with its output in {log}" in done.stdout + done.stderr
        assert Path(f"/proc/{restarted.pid}/fd/2").readlink() == log
        cluster.etcdctl("put", "still", "serving")
