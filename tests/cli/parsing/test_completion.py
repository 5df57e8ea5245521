"""Shell completion and the man page."""

import json
import os
import pty
import shutil
import subprocess
import sys
import time
from pathlib import Path

import pytest

from etcdtui.cli.parsing.parser import SHELLS, build_parser
from tests.cli.command import Cli
from tests.support.timeouts import scaled_timeout
from tests.support.tools import missing


@pytest.fixture
def home(cli: Cli, tmp_path: Path) -> Cli:
    """A home directory with profiles, SSH hosts, kube contexts and cached member names."""
    (tmp_path / ".ssh").mkdir()
    (tmp_path / ".ssh/config").write_text("Host etcd-a etcd-b\n  User ops\nHost *.example\nhost bastion\n")
    (tmp_path / ".kube").mkdir()
    (tmp_path / ".kube/config").write_text(
        "apiVersion: v1\nclusters:\n- cluster: {}\n  name: no\ncontexts:\n- context:\n    cluster: c\n"
        "  name: prod-eu\n- name: lab\n  context: {}\ncurrent-context: lab\n"
    )
    (tmp_path / "state/etcdtui/members").mkdir(parents=True)
    (tmp_path / "state/etcdtui/members/1.json").write_text(
        json.dumps({"a": {"name": "n1"}, "b": {"name": "n2"}})
    )
    cli.config('# mine\nprofiles:\n  # first\n  prod:\n    kind: local\n  "staging": {kind: local}\nui: {}\n')
    cli.env = {"HOME": str(tmp_path), "XDG_CACHE_HOME": str(tmp_path / "cache"), "KUBECONFIG": ""}
    return cli


def candidates(cli: Cli, line: str) -> list[str]:
    return [item.split("\t")[0] for item in cli.process("--complete", *line.split(" ")).stdout.splitlines()]


@pytest.mark.slow
def test_completion_candidates_depend_on_the_position(home: Cli) -> None:
    """The first completion builds the command table, and the later ones read it from the cache."""
    expected = {
        "stat": ["status"],
        "status ": ["prod", "staging", "demo"],
        "status --timeout 5s p": ["prod"],
        "stop n": ["n1", "n2"],
        "stop n1 st": ["staging"],
        "status --ssh e": ["etcd-a", "etcd-b"],
        "status --ssh etcd-a,b": ["etcd-a,bastion"],
        "status --context ": ["prod-eu", "lab"],
        "status --cac": ["--cacert"],
        "status --cacert ": [],
        "snapshot ": ["save", "list", "verify", "delete", "status", "restore"],
        "lease ": ["grant", "revoke", "timetolive", "list", "keep-alive"],
        "member list -w t": ["table"],
        "get --key": ["--keys-only", "--key"],
        "-n etcd status p": ["prod"],
        "status --context=p": ["--context=prod-eu"],
    }
    assert {line: candidates(home, line) for line in expected} == expected


@pytest.mark.slow
def test_completion_imports_few_modules(home: Cli) -> None:
    """No command module is imported once the table is cached."""
    candidates(home, "")
    code = "import sys; sys.argv[1:] = ['--complete', 'status', '']; from etcdtui.cli import main; main()"
    done = subprocess.run(
        [sys.executable, "-c", f"{code}; print(len([m for m in sys.modules if m.startswith('etcdtui')]))"],
        env=home.environ(), capture_output=True, text=True, check=True,
    )  # fmt: skip
    assert int(done.stdout.splitlines()[-1]) <= 5


ASK = {
    "bash": "source <({me} completion bash); COMP_LINE='etcdtui status p' COMP_POINT=16; "
    "_python_argcomplete etcdtui; echo ${{COMPREPLY[@]}}",
    "fish": "{me} completion fish | source; complete -C 'etcdtui status p'",
}


@pytest.mark.slow
@pytest.mark.parametrize("shell", SHELLS)
def test_completion_script_works_in_each_shell(home: Cli, shell: str, tmp_path: Path) -> None:
    program = shutil.which(shell)
    if program is None:
        missing(shell, f"install {shell}")
    (tmp_path / "bin").mkdir()
    me = tmp_path / "bin/etcdtui"
    me.write_text(f'#!/bin/sh\nexec {sys.executable} -m etcdtui "$@"\n')
    me.chmod(0o755)
    environ = home.environ(PATH=f"{me.parent}:{os.environ['PATH']}", TERM="dumb")
    if shell == "zsh":
        assert "prod" in in_zsh(program, environ)
        return
    done = subprocess.run(
        [program, "-c", ASK[shell].format(me=me)], env=environ, capture_output=True, text=True, check=True
    )
    assert done.stdout.split() == ["prod"], done.stderr


def in_zsh(program: str, environ: dict[str, str]) -> str:
    """Press Tab in a zsh on a pty, because zsh completion only works in a terminal."""
    # Avoid pty.fork: this process has threads, and the child could deadlock on one of their locks.
    terminal, slave = pty.openpty()
    argv = ["setsid", "--ctty", "--wait", program, "-f"]
    process = subprocess.Popen(argv, stdin=slave, stdout=slave, stderr=slave, env=environ)
    os.close(slave)
    shown, deadline = b"", time.monotonic() + scaled_timeout(20)
    os.write(terminal, b"autoload -U compinit; compinit -D; source <(etcdtui completion zsh); echo re''ady\n")
    while b"ready" not in shown and time.monotonic() < deadline:
        shown += os.read(terminal, 4096)
    os.write(terminal, b"etcdtui status p\t")
    shown = b""
    while b"prod" not in shown and time.monotonic() < deadline:
        shown += os.read(terminal, 4096)
    os.close(terminal)
    process.wait(scaled_timeout(20))
    return shown.decode(errors="replace")


@pytest.mark.slow
def test_kubectl_completes_the_plugin(home: Cli) -> None:
    code = "from etcdtui.cli.completion import kubectl; kubectl()"
    argv = [sys.executable, "-c", code, "status", "p"]
    done = subprocess.run(argv, env=home.environ(), capture_output=True, text=True, check=True)
    assert done.stdout == "prod\n:0\n"


def test_manual_page_has_every_command(cli: Cli) -> None:
    page = cli.here("man").stdout
    commands = next(a for a in build_parser()._actions if a.dest == "command").choices or ()
    lacking = [name for name in commands if f"\\fBetcdtui {name}".replace("-", r"\-") not in page]
    assert not lacking
    if shutil.which("man"):
        done = subprocess.run(
            ["man", "--warnings", "-l", "-"], input=page, capture_output=True, text=True, check=True,
            env={**os.environ, "MANPAGER": "cat", "LC_ALL": "C.UTF-8"},
        )  # fmt: skip
        assert not done.stderr
        assert "EXIT" in done.stdout.upper()
        assert "etcdtui launch --this-host" in done.stdout
        assert done.stdout.count("--tls-secret NAME") == 1
