"""The `snapshot status` and `snapshot restore` commands, which run etcdutl."""

import argparse
import contextlib
import os
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path

from etcdtui.cli.etcdctl.lines import ERROR, LineError
from etcdtui.cli.output.results import Output
from etcdtui.cli.parsing.corrections import shown
from etcdtui.config.etcdctl_environment import tool_environment
from etcdtui.errors import UsageError
from etcdtui.ops.shared.backups.address import CLOUDS
from etcdtui.ops.shared.backups.local_copies import readable
from etcdtui.ops.shared.backups.snapshots import find


def delegate(args: argparse.Namespace) -> int:
    """Run the local etcdutl (or an old etcdctl) with the same arguments, and return its exit code."""
    if args.command == "snapshot restore" and not Output.as_etcdctl:
        _refuse_profile(args.rest)

    tool = find()
    if tool is None:
        raise LineError(f"{args.command}: no etcdutl found; it is part of every etcd release", ERROR)
    form = os.environ.get("ETCDCTL_WRITE_OUT")
    if form and not any(word.startswith(("-w", "--write-out")) for word in args.rest):
        args.rest = [f"--write-out={form}", *args.rest]
    with _with_local_files(args.rest) as rest:
        line = [str(tool[0]), *args.command.split(), *rest]
        return subprocess.run(line, env=tool_environment(), check=False).returncode


def _refuse_profile(words: Sequence[str]) -> None:
    """etcdutl takes one file, so a second argument is meant as the cluster."""
    if len(words) > 1 and not any(word.startswith("-") for word in words[:2]):
        hint = f"to restore a cluster, run {shown(('restore', *words))}"
        raise UsageError("snapshot restore only writes a local data directory", hint)


@contextlib.contextmanager
def _with_local_files(words: Sequence[str]) -> Iterator[list[str]]:
    """Yield the arguments with object storage URLs and encrypted files replaced by readable local files."""
    rest = list(words)
    identity = None
    if "--identity" in rest[:-1]:
        at = rest.index("--identity")
        identity = Path(rest[at + 1])
        del rest[at : at + 2]
    with contextlib.ExitStack() as stack:
        for at, word in enumerate(rest):
            if word.partition("://")[0] in CLOUDS or (identity is not None and word.endswith(".age")):
                rest[at] = str(stack.enter_context(readable(word, identity)))
        yield rest
