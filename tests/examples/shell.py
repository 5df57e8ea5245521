"""Types command lines into a terminal of 80x24, and answers their prompts."""

import ast
import contextlib
import inspect
import itertools
import os
import re
import shlex
import sys
import tempfile
from pathlib import Path

import pytest
import yaml

from tests.cli.command import Cli
from tests.examples.documented import lines_in
from tests.support.releases import FOLDER
from tests.support.tmux import Console
from tests.support.waiting import wait_until

SIZE = (80, 24)
HEALTHY = "3 of 3 voters healthy"
OUTAGE_PROMPT = r"To confirm the outage, type the cluster name \(prod\):"
_EXIT = re.compile(r"\[exit (\d+)\]$")
_ERROR = re.compile(r"(?:etcdtui|Error): .*(?:\n {4}\S.*)*")


def _unwrapped(error):
    """Join the lines of an error, and remove the spaces that make the terminal wrap its command."""
    return re.sub(r"\n? {4,}", " ", error[0])


class Shell:
    """An operator's shell, with a home directory of its own."""

    def __init__(self, root):
        self.home = root / "home"
        self.home.mkdir(exist_ok=True)
        self.cli = Cli(root, apart=False)
        self.cli.env = {
            "HOME": str(self.home),
            "KUBECONFIG": "",
            "LC_ALL": "C.UTF-8",
            "XDG_CACHE_HOME": str(FOLDER.parents[1]),
        }
        self.replacements = {}
        """Maps the manual's hosts, versions and IDs to the lab's."""
        self.answers = {r"\[y/N\]": "y", OUTAGE_PROMPT: "prod"}
        """By a pattern for the end of the prompt."""
        self.enter = lambda line: line
        """Returns the command that runs a line on the operator's machine."""
        self.typed = set()

    def configure(self, default=None, **profiles):
        # A generous timeout keeps a member from counting as down on a busy machine.
        config = {"default": default, "profiles": profiles, "ui": {"timeout": 10}}
        self.cli.config(yaml.safe_dump(config))

    @contextlib.contextmanager
    def started(self, line, size=SIZE):
        self.typed.add(line)
        for documented, own in self.replacements.items():
            line = line.replace(documented, str(own))
        print("$", line, flush=True)

        environ = self.cli.environ()
        environ["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{environ['PATH']}"
        for name in ("COLUMNS", "LINES", "TMUX"):
            environ.pop(name, None)
        script = f'trap : INT; cd; {self.enter(line)}; echo "[exit $?]"; exec sleep 3600'
        command = shlex.join(("bash", "--norc", "-o", "pipefail", "-c", script))

        # pytest's own directories can be too long for a socket's path.
        with (
            tempfile.TemporaryDirectory() as sockets,
            contextlib.closing(Console(Path(sockets), "shell", command, environ, size)) as terminal,
        ):
            yield terminal

    def finish(self, terminal, code=0):
        """Answer the prompts until the command exits with this code or one of these. Return its output."""
        answered = set()

        def ended():
            text = terminal.transcript
            for prompt, answer in self.answers.items():
                if re.search(f"{prompt}$", text) and text not in answered:
                    answered.add(text)
                    terminal.press(answer, "Enter")
            return _EXIT.search(text)

        end = wait_until(ended, lambda: f"{terminal.transcript}\nthe command ends", 400, 0.1)
        print(end.string, flush=True)
        assert int(end[1]) in (code if isinstance(code, tuple) else (code,))
        assert "Traceback" not in end.string
        return _ERROR.sub(_unwrapped, end.string[: end.start()].strip())

    def run(self, line, code=0, size=SIZE):
        with self.started(line, size) as terminal:
            return self.finish(terminal, code)

    def table(self, line, code=0):
        """Like `run`. Only a path, a suggested command or an error may be wider than the terminal."""
        output = self.run(line, code)
        wide = [row for row in output.splitlines() if len(row) > SIZE[0]]
        assert not list(itertools.filterfalse(re.compile(r"\S{60}|etcdtui:? |kubectl ").search, wide))
        assert "+--" not in output
        return output

    def console(self, line, shows=HEALTHY, code=0, on_quit=""):
        """Open a console, wait for a pattern and quit. `on_quit` answers whether to stop a demo."""
        with self.started(line) as terminal:
            terminal.wait_for(f"{shows}|\\[exit", 120)
            print(terminal.picture)
            assert "[exit" not in terminal.picture

            terminal.press("q")
            if on_quit:
                terminal.wait_for("y: stop")
                terminal.press(on_quit)
            return self.finish(terminal, code)


@pytest.fixture
def shell(tmp_path, request):
    """`test_complete.py` reads the lines from the source of the tests, so each of them must really run."""
    failures = request.session.testsfailed
    shell = Shell(tmp_path)
    yield shell

    if shell.typed and request.session.testsfailed == failures:
        assert lines_in(ast.parse(inspect.getsource(request.function))) <= shell.typed
