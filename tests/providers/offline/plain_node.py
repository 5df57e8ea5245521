"""A node for the shared archive operations. It proves nothing about a provider's settings."""

import contextlib
import shlex
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from etcdtui.providers.offline.archive import CommandOutput, NodeData, RestoreTool


def call(argv: Sequence[str], stdin: bytes = b"") -> CommandOutput:
    done = subprocess.run(argv, input=stdin, capture_output=True, check=False)
    return CommandOutput(done.returncode, done.stdout.decode(), done.stderr.decode())


class Plain(NodeData):
    """A node whose only setting is its token."""

    node = member_name = "n1"

    def __init__(self, data: Path, *, is_mount: bool = False) -> None:
        self.data_dir, self.is_mount, self.token = str(data), is_mount, "first"
        self.sent: list[str] = []

    def call(self, argv: Sequence[str], timeout: float, stdin: bytes = b"") -> CommandOutput:
        self.sent.append(shlex.join(argv))
        return call(argv, stdin)

    def stopped(self, what: str) -> contextlib.nullcontext[None]:
        return contextlib.nullcontext()

    def find_tool(self) -> RestoreTool:
        return RestoreTool("etcdutl", "etcdutl 9")

    def make_note(self) -> bytes:
        return self.token.encode()

    def parse_note(self, note: str, path: str) -> Mapping[str, Any]:
        return {"token": note}

    def block_bootstrap(self) -> None:
        self.token = "blocked"

    def revert_settings(self, settings: Mapping[str, Any], *, has_data: bool) -> None:
        self.token = settings["token"]

    def configure_restored(self, initial_cluster: str, token: str) -> None:
        self.token = token

    def stored_token(self) -> str:
        return self.token
