"""The script compares real open files. Units and containers are only described, so they prove nothing."""

import contextlib
import os
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.effective import Launch
from etcdtui.model.state.host_comeback import STAYS, data_comeback
from etcdtui.model.unknown import Unknown
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.host.detect.containers import Container
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, ProbeResult
from etcdtui.providers.ssh.host.settings import data_use

pytestmark = pytest.mark.skipif(not Path("/proc/self/fd").is_dir(), reason="hosts run Linux")
UNIT = DetectedService(ServiceManager.SYSTEMD, "etcd.service")
PROCESS = DetectedService(ServiceManager.PROCESS)
INSIDE = "/etcd-data"


@pytest.fixture
def data(tmp_path):
    """A data directory whose files this process has open, like etcd."""
    with contextlib.ExitStack() as stack:
        for name in ("snap/db", "wal/0000000000000000-0000000000000000.wal"):
            path = tmp_path / "my data" / "member" / name
            path.parent.mkdir(parents=True)
            stack.enter_context(path.open("w"))
        yield tmp_path / "my data"


def judged(data_dir, service=PROCESS, *, shown="", flags=(), unit=None, mounts=None):
    argv = ("/usr/bin/etcd", f"--data-dir={data_dir}", *flags)
    is_exact = not service.has_image
    launch = Launch(of_argv(argv, "unit"), argv if is_exact else (), is_complete=not service.contained)
    process = ProbedProcess(os.getpid(), argv, mounts=mounts or {})
    running = data_use.Running(service, process, launch, "/", ProbeResult(unit=unit or {}), {})
    place = data_use.next_place(running)

    def inspect(kind, value):
        if kind == "unit":
            return "ok", shown
        command = script(Script(data_use.DATA_USE, '\nopen_files "$@"'), str(process.pid), value)
        status, _, text = subprocess.check_output(command, text=True).removeprefix("@ ").partition("\n")
        return status, text

    sections = [inspect(*request) for request in data_use.requests(place, service.unit)]
    return data_comeback(data_use.with_results(place, running, sections))


def reason(comeback):
    (obstacle,) = comeback.obstacles
    assert isinstance(comeback.keeps_data, Unknown)
    return obstacle.reason


def test_data_stays_also_behind_a_symlink(data, tmp_path):
    (tmp_path / "link").symlink_to(data)
    assert judged(data) == judged(tmp_path / "link") == (STAYS, (), ())


def test_relative_path_is_below_the_working_directory(data):
    assert judged(data.relative_to("/")).keeps_data == STAYS


def test_deleted_data(data):
    shutil.rmtree(data / "member" / "wal")
    assert "the WAL that etcd has open was deleted" in reason(judged(data))
    shutil.rmtree(data)
    assert "the database that etcd has open was deleted" in reason(judged(data))


def test_copy_in_the_place_of_the_data_is_other_data(data, tmp_path):
    shutil.copytree(data.rename(tmp_path / "moved"), data)
    assert f"is in {tmp_path}/moved/member/snap, and its next start uses {data}" in reason(judged(data))
    assert judged(tmp_path / "moved").keeps_data == STAYS


def test_changed_wal_dir(data):
    assert "its next start uses /elsewhere" in reason(judged(data, flags=["--wal-dir=/elsewhere"]))


def hook(name, command):
    return f"property {name}={{ path={command.split()[0]} ; argv[]={command} ; ignore_errors=no }}\n"


def test_unit_that_removes_the_data(data):
    script_text = f'script /opt/pre\nline rm -rf "{data}"/*\n'
    assert "ExecStartPre of" in reason(
        judged(data, UNIT, shown=hook("ExecStartPre", "/opt/pre") + script_text)
    )
    in_run = judged("/run/etcd/data", UNIT, shown="property RuntimeDirectory=etcd\n")
    assert "RuntimeDirectory of etcd.service removes /run/etcd" in reason(in_run)
    assert "PrivateTmp of" in reason(judged("/var/tmp/etcd", UNIT, shown="property PrivateTmp=yes\n"))


def test_unit_that_removes_other_files(data):
    shown = hook("ExecStopPost", f"/bin/rm -f {data.parent}/*.lock") + "property RuntimeDirectory=etcd\n"
    assert judged(data, UNIT, shown=shown).keeps_data == STAYS


def test_edit_that_systemd_has_not_loaded_promises_nothing(data):
    comeback = judged(data, UNIT, shown="edited /srv/etcd\n")
    assert "has not loaded" in comeback.keeps_data.reason and not comeback.obstacles


def in_container(inner, **fields):
    container = Container(tool="docker", id="c", name="etcd", **fields)
    return DetectedService(
        ServiceManager.SUPERVISED, contained=True, container=container, inner_dirs=(inner,)
    )


def test_container_keeps_a_volume_and_its_own_files(data):
    mounts = {INSIDE: str(data)}
    assert judged(INSIDE, in_container(INSIDE, mounts=mounts, volumes=mounts)).keeps_data == STAYS
    assert judged(data, in_container(str(data))).keeps_data == STAYS


def test_container_loses_a_tmpfs_and_with_rm_its_own_files(data):
    assert "tmpfs" in reason(judged(data, in_container(str(data), mounts={str(data): ""})))
    assert "--rm" in reason(judged(data, in_container(str(data), is_temporary=True)))


def test_unit_creates_a_container_with_the_volumes_that_it_names_now(data, tmp_path):
    (tmp_path / "volume").symlink_to(data)

    def with_options(options, mounts, inner=INSIDE):
        service = replace(UNIT, contained=True, next_settings={"data-dir": inner})
        start = f"{{ path=/usr/bin/docker ; argv[]=/usr/bin/docker run {options} etcd ; ignore_errors=no }}"
        return judged(inner, service, unit={"ExecStart": start}, mounts=mounts)

    mounts = {INSIDE: str(data)}
    assert with_options(f"-v {tmp_path}/volume:{INSIDE}", mounts).keeps_data == STAYS
    assert "its next start uses /other" in reason(with_options(f"-v /other:{INSIDE}", mounts))
    assert "no lasting volume" in reason(with_options("--rm", {}, str(data)))


def test_static_pod_needs_the_host_path_of_its_data(data):
    pod = DetectedService(ServiceManager.STATIC_POD, mounts={INSIDE: str(data)})
    assert judged(INSIDE, pod).keeps_data == STAYS
    assert "its next start uses /restored" in reason(
        judged(INSIDE, replace(pod, mounts={INSIDE: "/restored"}))
    )
    assert "no hostPath" in reason(judged(INSIDE, replace(pod, mounts={"/pki": "/pki"})))
