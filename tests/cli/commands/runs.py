"""Runs commands, and reads their results."""

import argparse
import json
import subprocess
import sys
from typing import Any

import yaml

from etcdtui.cli.commands import undelete
from etcdtui.cli.parsing.arguments import Parser
from tests.cli.command import Cli


def rendered(cli: Cli, name: str) -> dict[str, Any]:
    done = cli("render", "cronjob", name)
    assert done.returncode == 0, done.stderr
    return {resource["kind"]: resource for resource in yaml.safe_load_all(done.stdout)}


def secret(name, **metadata):
    metadata = {"uid": f"uid-{name}", "creationTimestamp": "2020-01-01T00:00:00Z", **metadata}
    return json.dumps({"apiVersion": "v1", "kind": "Secret", "metadata": metadata}).encode()


def put_all(api, values):
    puts = [{"request_put": {"key": key.encode(), "value": value}} for key, value in values.items()]
    for start in range(0, len(puts), 10):
        api.change("Txn", 20, success=puts[start : start + 10])


def stored(api):
    return {kv.key.decode(): kv.value for kv in api.read_range(b"\0", b"\0", 20).keys}


def saved_files(cli):
    return list(cli.audit.parent.glob("deleted/*"))


def interrupt_after_one_batch(cli, prefix, signal="SIGINT"):
    script = f"""
import signal, sys
from etcdtui.cli import main
from etcdtui.ops.actions.purge.executors import _Deleter
delete = _Deleter.delete_paced
_Deleter.delete_paced = lambda *args: (delete(*args), signal.raise_signal(signal.{signal}))
sys.exit(main())
"""
    line = [sys.executable, "-c", script, "purge", prefix, "prod", "--yes"]
    assert subprocess.run(line, env=cli.environ(), capture_output=True, check=False).returncode


def parsed(*words: str) -> argparse.Namespace:
    parser = Parser(prog="etcdtui")
    undelete.add_commands(parser.add_subparsers(dest="command"))
    args: argparse.Namespace = parser.parse_args(words)
    return args


def run(*words: str) -> int:
    args = parsed(*words)
    code: int = getattr(undelete, args.command)(args)
    return code
