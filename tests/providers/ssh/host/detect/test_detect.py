"""Tests which of the processes named etcd is the host's member, and that impostors are ignored."""

import os
import subprocess
from pathlib import Path

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.providers.ssh.connection.commands.shell import SAFELY
from etcdtui.providers.ssh.host.detect import detection as detect
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ARGUMENTS, parse_probe
from etcdtui.providers.ssh.host.detect.shell_command import runs_member
from tests.providers.ssh.host.detect.canned import listed

UNIT = "cgroup 0::/system.slice/etcd.service\nmain 20"
SESSION = "cgroup 0::/system.slice/ssh.service\nmain 3"
OWN_SERVICE = "cgroup 0::/user.slice/user-1000.slice/user@1000.service/app.slice/etcd.service\nmain 20"
OWN_POD = f"cgroup 0::/user.slice/user-1000.slice/kubepods/pod{'1' * 32}"
ANY_POD = "cgroup 0::/kubepods/besteffort/pod1da0b6b2-ea25-411d-9d84-8d3cf4b9f8a9/5e"
STATIC_POD = f"cgroup 0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod{'1a' * 16}.slice/x"
CONTAINER = "cgroup 0::/system.slice/web.service/system.slice/etcd.service"
WEB = "cgroup 0::/system.slice/web.service\nmain 9"
UNKNOWN = DetectedService()


def process(pid: int, uid: int, more: str = "") -> str:
    more = more.replace("cgroup ", f"/proc/{pid}/cgroup:")
    about = f"/proc/{pid}/status:"
    return f"proc {pid}\n/proc/{pid}/cmdline:etcd\n{about}Uid:\t{uid}\t{uid}\n{about}PPid:\t1\n{more}\n"


@pytest.mark.parametrize(
    ("text", "known", "expected"),
    [
        (process(9, 1000) + process(20, 0), UNKNOWN, [20]),
        (process(9, 1000, OWN_SERVICE) + process(20, 105, UNIT), UNKNOWN, [20]),
        (process(9, 1000, OWN_POD) + process(20, 0), UNKNOWN, [20]),
        (process(9, 1000, SESSION) + process(20, 105, UNIT), UNKNOWN, [20]),
        (process(9, 1000, WEB) + process(20, 105, UNIT) + listed("etcd", "enabled"), UNKNOWN, [20]),
        (process(9, 1000, CONTAINER) + listed("etcd", "enabled"), UNKNOWN, []),
        (process(9, 0, ANY_POD) + process(20, 0, STATIC_POD), UNKNOWN, [20]),
        # The SSH user and the owner of the data are trusted.
        (process(9, 1000) + process(20, 77), UNKNOWN, [20]),
        (process(9, 1000) + process(20, 105) + "data present\nowner 105\n", UNKNOWN, [20]),
        # The real member is down.
        (process(9, 1000) + listed("etcd", "enabled"), UNKNOWN, []),
        (process(9, 1000), DetectedService(manager=ServiceManager.SYSTEMD, unit="etcd.service"), []),
        (process(9, 1000) + "manifest present\n", UNKNOWN, []),
        (process(9, 1000), DetectedService(manager=ServiceManager.PROCESS, uid=105), []),
        (process(9, 1000) + process(20, 105), DetectedService(manager=ServiceManager.PROCESS, uid=105), [20]),
        # Nothing else is known to run etcd, so a user's own process is accepted.
        (process(9, 1000) + listed("etcd", "disabled"), UNKNOWN, [9]),
        (process(9, 1000) + process(20, 105), UNKNOWN, []),
    ],
)
def test_process_of_an_untrusted_user_is_not_the_member(
    text: str, known: DetectedService, expected: list[int]
) -> None:
    probe = detect.exclude_unrelated_processes(parse_probe(text), SshHost(), known, login=77)
    assert [p.pid for p in probe.processes] == expected


def test_check_of_the_flags_is_not_the_member() -> None:
    flags = ["--name", "n1", "--data-dir", "/var/lib/etcd"]
    assert runs_member(["/usr/bin/etcd", *flags])
    assert not runs_member(["/usr/bin/etcd", "--version", *flags])


def test_argument_may_be_empty() -> None:
    """For example, a unit has `--discovery-srv "${SRV}"` and the variable is empty."""
    text = "/proc/9/cmdline:--discovery-srv\n/proc/9/cmdline:\n/proc/9/cmdline:--name\n/proc/9/cmdline:a\n"
    (member,) = parse_probe(process(9, 0) + text).processes
    assert parse_flags(member.argv) == {"discovery-srv": "", "name": "a"}


def test_ambiguous_member_processes_are_listed() -> None:
    probe = parse_probe(process(9, 1000) + process(20, 105))
    probe = detect.exclude_unrelated_processes(probe, SshHost(), UNKNOWN, login=77)
    detected = detect.detect(probe, SshHost(), UNKNOWN, lambda _: "")
    assert detected.manager is ServiceManager.UNKNOWN
    assert "pid 9 of uid 1000, pid 20 of uid 105" in detected.why


def test_member_of_another_cluster_is_not_mistaken_for_the_stopped_member() -> None:
    """The other cluster's unit runs on the same host."""
    other = "cgroup 0::/system.slice/events.service\nmain 20\nenv ETCD_DATA_DIR=/var/lib/events"
    probe = parse_probe(process(20, 0, other) + "unit Id=etcd.service\nunit LoadState=loaded\n")
    ours = DetectedService(
        manager=ServiceManager.SYSTEMD, unit="etcd.service", settings={"data-dir": "/var/lib/etcd"}
    )
    assert detect.detect(probe, SshHost(), ours, lambda _: "").unit == "etcd.service"
    moved = parse_probe(process(20, 0, other) + "unit Id=etcd.service\nunit LoadState=not-found\n")
    assert detect.detect(moved, SshHost(), ours, lambda _: "").unit == "events.service"


def test_unit_on_another_port_is_not_mistaken_for_the_stopped_unit() -> None:
    """Both units are enabled at boot, and the profile names neither."""
    candidates = f"{listed('a', 'enabled')}{listed('b', 'enabled')}"

    def found(port: int) -> DetectedService:
        text = f"cgroup 0::/system.slice/b.service\nenv ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:{port}"
        return detect.detect(parse_probe(process(20, 0, text) + candidates), SshHost(), UNKNOWN, lambda _: "")

    assert (found(2379).unit, found(2381).manager) == ("b.service", ServiceManager.UNKNOWN)
    assert "a.service, b.service" in found(2381).why


def test_cluster_on_the_default_port_is_preferred() -> None:
    pods = "".join(
        f"proc {pid}\n/proc/{pid}/status:Uid:\t0\t0\n"
        f"/proc/{pid}/cmdline:etcd\n/proc/{pid}/cmdline:--listen-client-urls=https://10.0.0.1:{port}\n"
        f"/proc/{pid}/cgroup:{STATIC_POD.partition(' ')[2]}\n"
        for pid, port in ((7, 2381), (8, 2379))
    )
    process = detect.member_process(parse_probe(pods), SshHost())
    assert process is not None and process.pid == 8


def test_binary_is_trusted_only_if_other_users_cannot_replace_it(tmp_path: Path) -> None:
    """Runs the real script. A user who can write to a file or any parent directory can replace the file."""

    def ours(path: str) -> bool:
        return subprocess.run(["sh", "-c", f'{SAFELY}ours "$1"', "sh", path], check=False).returncode == 0

    assert ours("/bin/sh")
    own = tmp_path / "open" / "etcd"
    own.parent.mkdir()
    own.touch(mode=0o755)
    own.parent.chmod(0o777)
    assert not ours(str(own)), "everybody may write to its folder"
    if os.geteuid() == 0:
        own.parent.chmod(0o1777)
        assert ours(str(own)), "as in /tmp, nobody else can replace it"
        assert not ours(str(own.parent)), "everybody may put something beside it"
        os.chown(own, 65534, 0)
        assert not ours(str(own)), "it belongs to a user"
    assert not ours(str(tmp_path / "missing"))


@pytest.mark.parametrize("character", ["\x0b", "\x0c", "\x1c", "\x85", "\u2028", "\r"])
def test_argument_cannot_forge_a_line_of_probe_output(character: str) -> None:
    forged = f"--name=x{character}unit MainPID=7{character}proc 8"
    probe = parse_probe(process(7, 1000) + f"/proc/7/cmdline:{forged}\n")
    assert (len(probe.processes), probe.unit) == (1, {})
    assert probe.processes[0].argv == ("etcd", forged)


@pytest.mark.parametrize("prelude", ["", "grep() { return 2; }"], ids=["gnu", "grep without -z"])
def test_arguments_keep_their_boundaries(tmp_path: Path, prelude: str) -> None:
    file = tmp_path / "cmdline"
    file.write_bytes(b"etcd\0--name=a b\0\0x\nproc 1\0")
    argv = ["sh", "-c", f'{prelude}{ARGUMENTS}arguments "$@"', "sh", str(file), str(tmp_path / "gone")]
    lines = subprocess.check_output(argv, text=True).splitlines()
    assert lines == [f"{file}:{word}" for word in ("etcd", "--name=a b", "", "x proc 1")]
