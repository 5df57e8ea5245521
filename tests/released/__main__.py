"""Records a release's interfaces in ``tests/released/COMMIT``: ``python -m tests.released CHECKOUT``.

It runs the release itself and records its parser, its output on a demo cluster, and the files that it writes.
"""

from __future__ import annotations

import argparse
import json
import os
import pty
import re
import shutil
import signal
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from etcdtui.paths import cache_dir
from tests.released import stored

HERE = Path(__file__).parent
PARSER = r"""
import argparse, json
from etcdtui.cli.parser import build_parser

def walk(name, parser):
    flags, places = {}, []
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for verb, command in action.choices.items():
                yield from walk(f"{name} {verb}".strip(), command)
        elif action.help != argparse.SUPPRESS and action.dest != "help":
            value = "" if action.nargs == 0 else "=" + "|".join(map(str, action.choices or ()))
            flags |= {flag: flag + value for flag in action.option_strings}
            word = str(action.metavar or action.dest) + ("?" if action.nargs == "?" else "")
            places += [] if action.option_strings else [word]
    if not parser._subparsers:
        yield name, {"places": places, "flags": list(flags.values())}

print(json.dumps(dict(walk("", build_parser()))))
"""
"""A script that prints the commands with their arguments and flags. Choices follow an equals sign."""
KEYMAP = r"""
import json
from etcdtui.ops.registry import ACTIONS
from etcdtui.ui.keymap import KEYS
print(json.dumps({key.id: key.keys for key in KEYS} | {f"action.{each.id}": each.key for each in ACTIONS}))
"""
WIZARD = r"""
from pathlib import Path
from etcdtui.config.draft import Draft
from etcdtui.config.writer import with_profile
from etcdtui.model import bootstrap

own = next(word for word in bootstrap.Tls if word in ("given", "provided"))
common = {"tls": own, "auth": "yes", "data_dir": "/data", "unit": "db.service"}
named = {"account": "db", "run_as_user": "db", "run": "process", "pod_user": "7"}
named |= {"binary": "/bin/etcd", "where": "/bin/etcd", "release.installed": "/bin/etcd"}
files = {key: f"/{key}.pem" for key in ("ca", "cert", "key", "client_cert", "client_key")}
files |= {f"provided.{key}": f"/{key}.pem" for key in ("ca", "cert", "key")}
files |= {f"tls.{key}": f"/client_{key}.pem" for key in ("cert", "key")}
files |= {"tls_secret": "client", "secrets": "server, peer"}
spread = {"spread": "required", "pod_anti_affinity": "required", "run_as_user": "7"}
hosts = Draft({**common, **named, **files, "name": "hosts"}, [{"host": name} for name in ("a", "b", "c")])
kube = Draft({**common, **named, **files, **spread, "name": "kube", "kind": "kubernetes"})
text = ""
for draft in (hosts, kube):
    file = Path("wizard.yaml")
    file.write_text(text)
    text = with_profile(file, draft.name, draft.mapping()).after
print(text, end="")
"""
"""A script that prints the configuration that the wizard saves."""
WORDS = r"""
import enum, importlib, json, pkgutil
import etcdtui

found = {}
for each in pkgutil.walk_packages(etcdtui.__path__, "etcdtui."):
    if not each.name.endswith("__main__"):
        for name, value in vars(importlib.import_module(each.name)).items():
            if name in ("State", "RunState", "Severity", "Outcome"):
                found[name] = sorted(value)
print(json.dumps(found))
"""
"""A script that prints the JSON values of states, severities and outcomes."""
OUTPUTS = {
    "status": ["status"], "members": ["members"], "health": ["health"], "plans": ["plans"],
    "dry run": ["stop", "n1", "--dry-run"], "action": ["restart", "n2", "--yes"],
}  # fmt: skip
"""The commands whose JSON output scripts depend on."""
PLANS = {"stop": ["stop", "n2"], "scale": ["scale", "5"], "compact": ["compact", "--keep", "2"]}
"""The plans to save."""
CODES = {
    "config check /nowhere.yaml": 2, "status nowhere": 2, "launch": 2, "status --no-such-flag": 2,
    "status --endpoints 127.0.0.1:1 --timeout 100ms": 5, "health --endpoints 127.0.0.1:1 --timeout 100ms": 5,
    "themes": 0, "config path": 0, "audit": 0,
}  # fmt: skip
"""Commands that need no cluster, for recording their exit codes."""


class Release:
    """Runs a checkout with its own home directory."""

    def __init__(self, checkout: Path, home: Path) -> None:
        self.home = home
        self.data = home / "cluster"
        self._environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(home),
            "TERM": "xterm",
            "PYTHONPATH": str(checkout),
            "XDG_CACHE_HOME": str(cache_dir().parent),
        }

    def start(self, *words: str, **kwargs: Any) -> subprocess.Popen[str]:
        """Start a command of the release."""
        argv = [sys.executable, *words] if words[0] == "-c" else [sys.executable, "-m", "etcdtui", *words]
        return subprocess.Popen(argv, env=self._environment, cwd=self.home, text=True, **kwargs)

    def run(self, *words: str) -> tuple[int, str]:
        """Run a command and return its exit code and output."""
        with self.start(*words, stdin=-3, stdout=-1, stderr=-2 if words[0] != "-c" else None) as process:
            text, _ = process.communicate(timeout=300)
        return process.returncode, text

    def ask(self, program: str) -> str:
        """Run a script that imports the release and return its output."""
        code, text = self.run("-c", program)
        if code:
            raise SystemExit(f"the release does not answer:\n{program}")
        return text

    def cluster(self, *words: str) -> tuple[int, str]:
        """Run a command on the demo cluster."""
        return self.run(*words, "--local", "--dir", str(self.data))

    def start_cluster(self) -> None:
        """Start a cluster that outlives its console."""
        keep = "--keep-running" if "--keep-running" in self.run("demo", "--help")[1] else "--keep"
        master, slave = pty.openpty()
        with self.start(
            "demo", keep, "--dir", str(self.data), stdin=slave, stdout=slave, stderr=slave
        ) as console:
            threading.Thread(target=lambda: list(_chunks(master)), daemon=True).start()
            while self.cluster("status")[0]:
                time.sleep(1)
            console.send_signal(signal.SIGTERM)
        os.close(slave)

    def interrupt(self) -> None:
        """Kill a console right after it has added a member."""
        argv = ("scale", "5", "--yes", "--local", "--dir", str(self.data))
        with self.start(*argv, stdout=subprocess.DEVNULL) as console:
            while console.poll() is None:
                plans = [json.loads(file.read_text()) for file in self.state("plans/*.json")]
                if any(state["mark"] == "begun" for plan in plans for state in plan["states"][2:]):
                    console.kill()
                time.sleep(0.01)

    def state(self, pattern: str) -> list[Path]:
        """Return files that the release has stored."""
        return sorted((self.home / ".local").glob(f"*/etcdtui/{pattern}"))


def _chunks(master: int) -> Iterator[bytes]:
    while True:
        try:
            yield os.read(master, 65536)
        except OSError:
            return


KINDS = {
    "bool": "boolean",
    "int": "number",
    "float": "number",
    "str": "text",
    "list": "list",
    "dict": "object",
}


def fields(value: Any, path: str = "") -> dict[str, str]:
    """Return the type of each value in a JSON document by path; empty if it is always `null`."""
    types = {path: KINDS.get(type(value).__name__, "")} if path else {}
    inner = [(f"{path}[]", item) for item in value] if isinstance(value, list) else []
    if isinstance(value, dict) and not path.endswith(".args"):
        inner = [(f"{path}.{key}", item) for key, item in value.items()]
    for name, item in inner:
        for item_path, kind in fields(item, name).items():
            types[item_path] = types.get(item_path) or kind
    return types


def record(checkout: Path, folder: Path, home: Path) -> None:
    """Record all interfaces of a checkout."""
    release = Release(checkout, home)

    def neutral(text: str) -> str:
        """Replace this machine's paths and host name in a text."""
        caches = str(cache_dir().parent)
        for old, new in (
            (str(home), "/home/ops"),
            (os.uname().nodename, "host"),
            (caches, "/home/ops/.cache"),
        ):
            text = text.replace(old, new)
        return re.sub(r'(?<="place": ")[^"]+', "a boot", text)

    def packed(data: bytes) -> bytes:
        return zlib.compress(neutral(zlib.decompress(data).decode()).encode())

    def write(name: str, value: Any) -> None:
        text = value if isinstance(value, str) else json.dumps(value, indent=1) + "\n"
        (folder / name).write_text(neutral(text), encoding="utf-8")

    commands = json.loads(release.ask(PARSER))
    target = set.intersection(*(set(c["flags"]) for c in commands.values() if "--endpoints=" in c["flags"]))
    lines = {"*": " ".join(sorted(target))}
    for name, command in commands.items():
        own = [flag for flag in command["flags"] if not target <= set(command["flags"]) or flag not in target]
        shared = ["*"] if target <= set(command["flags"]) else []
        lines[name] = " ".join([*command["places"], *shared, *own])
    write("commands.json", lines)
    write(
        "released.txt",
        subprocess.check_output(["git", "-C", checkout, "log", "-1", "--format=%cI"], text=True),
    )
    write("exit_codes.json", {line: release.run(*line.split())[0] for line in CODES})
    write("keymap.json", json.loads(release.ask(KEYMAP)))
    write("words.json", json.loads(release.ask(WORDS)))
    write("wizard.yaml", release.ask(WIZARD))
    shutil.copy(checkout / "config.example.yaml", folder)
    shutil.copy(checkout / "themes/dark.yaml", folder / "theme.yaml")

    release.start_cluster()
    try:
        result = {}
        for name, words in OUTPUTS.items():
            text = release.cluster(*words, "-o", "json")[1]
            result[name] = fields(json.loads(text[min(text.index(c) for c in "[{" if c in text) :]))
        write("json.json", result)
        for name, words in PLANS.items():
            release.cluster(*words, "--save", str(home / f"{name}.json"))
            write(f"plan-{name}.json", (home / f"{name}.json").read_text())
        release.cluster("snapshot", "save")
        if "purge" in commands:
            stored.record_deletions(release, folder, write)
        release.interrupt()
        for file in release.state("plans/*.json"):
            write("interrupted.json", json.loads(file.read_text()))
        for file in release.state("snapshots/*/*.json"):
            write("snapshot.json", json.loads(file.read_text()))
        for file in release.state("history/*.sqlite"):
            database = sqlite3.connect(file)
            database.create_function("neutral", 1, packed)
            database.execute("UPDATE snapshots SET data = neutral(data)")
            write("history.sql", "\n".join(database.iterdump()))
        write("audit.jsonl", "".join(release.state("audit.jsonl")[0].read_text().splitlines(True)[-4:]))
        write("cluster.json", (release.data / "cluster.json").read_text())
    finally:
        release.run("demo", "--stop", "--dir", str(release.data))
    if "harden" in commands:
        stored.record_v2_keys(release, write)
        stored.record_held(release, write)
    if "certs rotate-ca" in commands:
        stored.record_rotation(release, folder)
        stored.record_annotations(release, write)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Record what a release offers.")
    parser.add_argument("checkout", type=Path, help="clean checkout of the release")
    checkout = parser.parse_args().checkout.resolve()
    commit = subprocess.check_output(["git", "-C", checkout, "rev-parse", "--short=8", "HEAD"], text=True)
    folder = HERE / commit.strip()
    folder.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="etcdtui-") as home:
        record(checkout, folder, Path(home))
    print(*sorted(folder.iterdir()), sep="\n")
