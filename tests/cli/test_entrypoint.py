"""The CLI entry point: crashes, broken pipes, interrupts, argument parsing and untrusted text in output."""

import os
import pty
import signal
import subprocess
import sys
import time
from collections.abc import Mapping
from pathlib import Path

import psutil
import pytest

from etcdtui.cli import main
from etcdtui.cli.output.printing import framed
from etcdtui.cli.parsing.action_arguments import options
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.cli.target import choose
from etcdtui.config.profiles import Config, EndpointsProfile, LocalProfile, UiSettings
from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.errors import UsageError
from tests.cli.command import Cli, one_line
from tests.support.etcd import running
from tests.support.timeouts import scaled_timeout


def test_table_borders_match_etcdctl() -> None:
    assert framed(("id", "is learner"), [("a", "字"), ("ab", "")]).splitlines() == [
        "+----+------------+",
        "| ID | IS LEARNER |",
        "+----+------------+",
        "| a  | 字         |",
        "| ab |            |",
        "+----+------------+",
    ]
    assert framed(("a",), []).count("\n") == 2


def test_internal_error_prints_one_line_and_writes_a_crash_report(cli: Cli) -> None:
    """This must also work if the locale's encoding cannot represent the error message."""
    script = (
        "import etcdtui.cli.entrypoint as e; e.COMMANDS['themes'] = lambda: __import__('\\u2192');"
        "exit(e.main(['themes']))"
    )
    env = cli.environ(LC_ALL="C", PYTHONUTF8="0", PYTHONCOERCECLOCALE="0")
    done = subprocess.run(
        [sys.executable, "-c", script], capture_output=True, text=True, env=env, timeout=60, check=False
    )
    assert done.returncode == 70
    (file,) = (cli.root / "state").rglob("crash-*.log")
    hint = "--log-file FILE writes a log for a bug report"
    assert one_line(done) == f"internal error: ModuleNotFoundError ({hint}); traceback: {file}"
    assert "→" in file.read_text(encoding="utf-8")
    assert file.stat().st_mode & 0o077 == 0


def test_crash_report_contains_no_local_variables(cli: Cli) -> None:
    script = """
import etcdtui.cli.entrypoint as entrypoint
def crash(argv):
    password = "s3" + "cret"
    raise ValueError(len(password))
entrypoint._run = crash
exit(entrypoint.main(["themes"]))
"""
    result = subprocess.run(
        [sys.executable, "-c", script], capture_output=True, text=True, env=cli.environ(), timeout=60
    )
    (report,) = (cli.root / "state").rglob("crash-*.log")
    assert (result.returncode, "in crash" in report.read_text()) == (70, True)
    assert "s3cret" not in result.stdout + result.stderr + report.read_text()


def test_full_disk_on_stdout_prints_a_one_line_error(cli: Cli) -> None:
    with Path("/dev/full").open("w") as full:
        done = subprocess.run(
            [sys.executable, "-m", "etcdtui", "themes"],
            stdout=full, stderr=subprocess.PIPE, text=True, env=cli.environ(), timeout=60, check=False,
        )  # fmt: skip
    assert done.returncode == 1
    assert one_line(done) == "cannot write to standard output: No space left on device"


def test_broken_pipe_exits_silently_with_141(tmp_path: Path, cli: Cli) -> None:
    with running(tmp_path, 1) as cluster:
        reader, writer = os.pipe()
        os.close(reader)
        done = subprocess.run(
            [sys.executable, "-m", "etcdtui", "status", "--endpoints", cluster.urls[0]],
            stdout=writer,
            stderr=subprocess.PIPE,
            text=True,
            env=cli.environ(),
            timeout=60,
            check=False,
        )
        os.close(writer)
    assert (done.returncode, done.stderr) == (141, "")


def test_sigint_exits_with_130(tmp_path: Path, cli: Cli) -> None:
    with running(tmp_path, 1) as cluster:
        cluster.procs[0].freeze()
        process = subprocess.Popen(
            [sys.executable, "-m", "etcdtui", "status", "--endpoints", cluster.urls[0], "--timeout", "30s"],
            stderr=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            env=cli.environ(PYTHONVERBOSE=""),
            text=True,
        )
        try:
            wait_connected(process.pid, int(cluster.urls[0].rsplit(":", 1)[1]))
            process.send_signal(signal.SIGINT)
            _, err = process.communicate(timeout=scaled_timeout(30))
        finally:
            process.kill()
            cluster.procs[0].thaw()
    assert (process.returncode, err) == (130, "etcdtui: interrupted\n")


def wait_connected(pid: int, port: int) -> None:
    """Wait until the process has a TCP connection to the port."""
    process = psutil.Process(pid)
    deadline = time.monotonic() + scaled_timeout(20)
    while time.monotonic() < deadline:
        if any(c.raddr and c.raddr.port == port for c in process.net_connections("tcp")):
            return
    raise TimeoutError(f"no connection to port {port}")


def test_escape_sequences_in_a_member_name_are_sanitized(tmp_path: Path, cli: Cli) -> None:
    with running(tmp_path, 1, names=["n\x1b[31m[red]x"]) as cluster:
        for command in ("status", "members", "health"):
            done = cli(command, "--endpoints", cluster.urls[0])
            assert done.returncode == 0
            assert "\x1b" not in done.stdout
            assert "[red]x" in done.stdout


@pytest.mark.slow
def test_confirmation_prompt_defaults_to_no(demo: Cli) -> None:
    master, slave = pty.openpty()
    process = subprocess.Popen(
        [sys.executable, "-m", "etcdtui", "stop", "n1", "demo"],
        stdin=slave,
        stdout=slave,
        stderr=slave,
        env=demo.environ(),
    )
    os.close(slave)
    seen = b""
    while b"[y/N]" not in seen:
        seen += os.read(master, 4096)
    os.write(master, b"\n")
    assert process.wait(scaled_timeout(30)) == 2
    os.close(master)
    assert demo("status", "demo").returncode == 0


def parsed(*args: str, config: Config | None = None, environ: Mapping[str, str] | None = None) -> object:
    return choose(build_parser().parse_args(args), config or Config(), environ or {})


def test_arguments_select_the_expected_profile() -> None:
    prod = EndpointsProfile(name="prod", endpoints=("p:1",))
    config = Config(UiSettings(), {"prod": prod}, "prod")
    assert parsed("status", config=config) is prod
    assert parsed("status", "prod", config=config) is prod
    assert parsed("status", "demo", config=config) == LocalProfile(name="demo")
    assert parsed("launch", "--local", "--dir", "/d") == LocalProfile(name="d", directory=Path("/d"))
    assert parsed("launch", "--ssh", "a,b", "-J", "x,y") == SshProfile(
        name="a,b", hosts=("a", "b"), jump=("x", "y")
    )
    assert parsed("launch", "--context", "c", "-n", "ns") == KubeProfile(
        name="c/ns", context="c", namespace="ns"
    )
    kube = KubeProfile(name="kube", helper_image="old")
    with_image = parsed(
        "status", "kube", "--helper-image", "new", config=Config(UiSettings(), {"kube": kube})
    )
    assert with_image == KubeProfile(name="kube", helper_image="new")
    demo = EndpointsProfile(name="demo", endpoints=("d:1",))
    assert parsed("status", "demo", config=Config(UiSettings(), {"demo": demo})) is demo


def test_flags_take_precedence_over_etcdctl_variables() -> None:
    env = {
        "ETCDCTL_ENDPOINTS": "e:1", "ETCDCTL_CACERT": "/ca", "ETCDCTL_USER": "u:pw",
        "ETCDCTL_COMMAND_TIMEOUT": "7s",
    }  # fmt: skip
    from_env = parsed("status", environ=env)
    assert isinstance(from_env, EndpointsProfile)
    assert (from_env.endpoints, from_env.user, from_env.password) == (("e:1",), "u", "pw")
    assert from_env.tls is not None
    assert (from_env.tls.ca, from_env.timeout) == (Path("/ca"), 7.0)
    given = parsed("status", "--endpoints", "f:1", "--cacert", "/cb", "--user", "v", environ=env)
    assert isinstance(given, EndpointsProfile)
    assert (given.endpoints, given.user, given.password) == (("f:1",), "v", None)
    assert given.tls is not None
    assert given.tls.ca == Path("/cb")
    # Connection flags take precedence over the default profile.
    config = Config(UiSettings(), {"prod": EndpointsProfile(name="prod", endpoints=("p:1",))}, "prod")
    with_flag = parsed("status", "--user", "v", config=config, environ=env)
    assert isinstance(with_flag, EndpointsProfile)
    assert with_flag.endpoints == ("e:1",)


def test_insecure_transport_false_enables_tls_without_files() -> None:
    profile = parsed("status", environ={"ETCDCTL_ENDPOINTS": "e:1", "ETCDCTL_INSECURE_TRANSPORT": "false"})
    assert isinstance(profile, EndpointsProfile)
    assert profile.tls is not None


def test_abbreviated_flags_are_not_guessed() -> None:
    with pytest.raises(UsageError, match="unrecognized arguments: --over"):
        build_parser().parse_args(["stop", "n1", "--over", "x"])


def test_help_and_version_exit_with_0(capsys: pytest.CaptureFixture[str]) -> None:
    for flag in ("--help", "--version"):
        with pytest.raises(SystemExit) as end:
            main([flag])
        assert end.value.code == 0
    assert "etcdtui" in capsys.readouterr().out


def test_escape_sequences_in_error_messages_are_sanitized(cli: Cli) -> None:
    done = cli("status", "--dir=\x1b[31m")
    assert "\x1b" not in done.stderr
    done = cli("start\x1b[31m")
    assert (done.returncode, "\x1b" in done.stderr) == (2, False)
    done = cli("status", "--endpoints", "a:1", "--cacert", "/\x1b[31m")
    assert (done.returncode, "\x1b" in one_line(done)) == (2, False)


@pytest.mark.parametrize(
    "words",
    [
        ["n1", "prod", "--yes"],
        ["n1", "--yes", "prod"],
        ["--yes", "n1", "prod"],
        ["n1", "--override", "x", "prod"],
    ],
)
def test_flags_can_appear_between_positional_arguments(words: list[str]) -> None:
    args = build_parser().parse_args(["stop", *words])
    assert (args.node, args.profile) == ("n1", "prod")
    assert build_parser().parse_args(["status", "-o", "json", "prod"]).profile == "prod"


def test_action_fields_become_command_arguments() -> None:
    args = build_parser().parse_args(["upgrade", "3.5.9", "prod", "--pause", "7s"])
    assert (args.action, args.profile, options(args)) == (
        "upgrade",
        "prod",
        {"version": "3.5.9", "pause": 7.0},
    )
    with pytest.raises(UsageError, match=r"Minimum healthy time between nodes: expected a time such as"):
        options(build_parser().parse_args(["rolling-restart", "--pause", "soon"]))
    with pytest.raises(UsageError, match="VERSION"):
        build_parser().parse_args(["upgrade"])


THREADS_AT_EXIT = """
import _thread, atexit, os, sys, threading
from etcdtui.cli import run
from etcdtui.cli.commands import offline

def command(args):
    import grpc  # a longer teardown
    # New threads wait until the main thread has used up its time slice.
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
    os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))
    atexit.register(lambda: [_thread.start_new_thread(int, ()) for _ in range(20)])
    atexit.register(print, "exit handler")
    threading.Thread(target=lambda: (threading.main_thread().join(), print("thread"))).start()
    return 3

offline.themes = command
run()
"""


@pytest.mark.skipif(sys.platform != "linux", reason="needs Linux's scheduler")
def test_threads_that_start_at_exit_do_not_crash_the_process(tmp_path: Path) -> None:
    """The debug allocator overwrites freed memory, so that any use of it crashes."""
    done = subprocess.run(
        [sys.executable, "-c", THREADS_AT_EXIT, "themes"],
        capture_output=True,
        text=True,
        env=Cli(tmp_path).environ(PYTHONMALLOC="debug"),
        check=False,
    )
    assert (done.returncode, done.stdout, done.stderr) == (3, "thread\nexit handler\n", "")
