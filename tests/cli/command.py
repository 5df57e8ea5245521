"""Runs etcdtui with isolated directories, either as a subprocess or in the test process."""

import contextlib
import io
import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from unittest.mock import patch

from etcdtui.cli import main


class _Process(subprocess.Popen[Any]):
    """A Popen that defaults to `os.environ` instead of the C library's environment."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        if kwargs.get("env") is None:
            kwargs["env"] = dict(os.environ)
        super().__init__(*args, **kwargs)


@contextlib.contextmanager
def environment(variables: dict[str, str]) -> Iterator[None]:
    """Replace the environment for Python and its child processes only.

    gRPC's threads can read the C library's environment at any time, and changing it would crash the process.
    """
    with (
        patch.object(os, "putenv", lambda *_: None),
        patch.object(os, "unsetenv", lambda *_: None),
        patch.object(os, "_clearenv", lambda: None, create=True),
        patch.object(subprocess, "Popen", _Process),
        patch.dict(os.environ, variables, clear=True),
    ):
        yield


@dataclass
class Cli:
    """The etcdtui command, with all XDG directories under one root."""

    root: Path
    env: dict[str, str] = field(default_factory=dict)
    timeout: float = 120
    """Timeout in seconds for a subprocess."""
    apart: bool = True
    """Whether to run commands in a subprocess. That takes ten times as long as most commands."""

    @property
    def demo(self) -> Path:
        return self.root / "data" / "etcdtui" / "demo"

    @property
    def audit(self) -> Path:
        return self.root / "state" / "etcdtui" / "audit.jsonl"

    def environ(self, **more: str) -> dict[str, str]:
        foreign = ("ETCD_", "ETCDCTL_", "ETCDTUI_CONFIG", "XDG_", "PYTEST")
        own = {k: v for k, v in os.environ.items() if not k.startswith(foreign)}
        xdg = {f"XDG_{n.upper()}_HOME": str(self.root / n) for n in ("data", "state", "config")}
        return {**own, **xdg, **self.env, **more}

    def __call__(self, *args: str, **env: str) -> subprocess.CompletedProcess[str]:
        return self.process(*args, **env) if self.apart else self.here(*args, **env)

    def process(self, *args: str, **env: str) -> subprocess.CompletedProcess[str]:
        """Run the command as ``python -m etcdtui``."""
        done = subprocess.run(
            [sys.executable, "-m", "etcdtui", *args],
            capture_output=True,
            text=True,
            stdin=subprocess.DEVNULL,
            timeout=self.timeout,
            env=self.environ(**env),
            check=False,
        )
        assert "Traceback" not in done.stderr + done.stdout, done.stderr
        return done

    def here(self, *args: str, **env: str) -> subprocess.CompletedProcess[str]:
        """Run the command in this process."""
        out, err = io.StringIO(), io.StringIO()
        # --deadline uses the only interval timer, which pytest-timeout also needs, so save and restore it.
        timer = signal.getitimer(signal.ITIMER_REAL)
        try:
            with (
                environment(self.environ(**env)),
                patch.object(sys, "argv", ["etcdtui", *args]),
                patch.object(sys, "stdin", io.StringIO()),
                contextlib.redirect_stdout(out),
                contextlib.redirect_stderr(err),
            ):
                code = main()
        finally:
            if not signal.getitimer(signal.ITIMER_REAL)[0]:
                signal.setitimer(signal.ITIMER_REAL, *timer)
        return subprocess.CompletedProcess(args, code, out.getvalue(), err.getvalue())

    def rows(self) -> list[dict[str, Any]]:
        """Return the rows of ``etcdtui status demo``."""
        parsed: list[dict[str, Any]] = json.loads(self.here("status", "demo", "-o", "json").stdout)
        return parsed

    def json(self, *args: str, **env: str) -> Any:
        return json.loads(self(*args, **env).stdout)

    def config(self, text: str) -> Path:
        file = self.root / "config" / "etcdtui" / "config.yaml"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(0o600)
        return file


def one_line(done: subprocess.CompletedProcess[str]) -> str:
    """Assert that stderr has exactly one line, and return it without the "etcdtui: " prefix."""
    lines = done.stderr.splitlines()
    assert len(lines) == 1, done.stderr
    assert lines[0].startswith("etcdtui: ")
    return lines[0].removeprefix("etcdtui: ")
