"""Records a release: ``python -m tests.released CHECKOUT``.

It runs the release itself. The files that it writes go to ``tests/released/COMMIT``. Its parser, and the
part of its output that its manual shows, replace the recording in ``tests/released/interface``.
"""

import argparse
import json
import os
import re
import shutil
import sqlite3
import subprocess
import tempfile
import zlib
from pathlib import Path
from typing import Any

from etcdtui.paths import cache_dir
from tests.released import hosts, stored
from tests.released.json_paths import documented, fields, types_of, words_of_manual
from tests.released.records import INTERFACE
from tests.released.release import Release

HERE = Path(__file__).parent
PARSER = r"""
import argparse, json
from etcdtui.cli.parsing.parser import build_parser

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
from etcdtui.model.bootstrap import plan as bootstrap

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
        for name, value in list(vars(importlib.import_module(each.name)).items()):
            is_loaded = isinstance(value, type)  # not a lazy import
            if name in ("State", "RunState", "Severity", "Outcome") and is_loaded and issubclass(value, str):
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
PRINTED = re.compile(
    r"cli\.(?!commands\.actions\.save)|.*\.(audit|save_snapshot|review|payload|alert_targets)\."
)
"""The places whose JSON documents are meant for the user's scripts."""


def neutral(text: str, home: str = hosts.HOME) -> str:
    """Replace this machine's paths and host name in a text."""
    text = text.replace(home, hosts.HOME).replace(str(cache_dir().parent), f"{hosts.HOME}/.cache")
    text = re.sub(rf"\b{re.escape(os.uname().nodename)}\b", "host", text)
    text = re.sub(r'(?<="machine": ")[^"]+', "a machine", text)
    return re.sub(r'(?<="place": ")[^"]+', "a boot", text)


def write_lines(file: Path, values: list[Any]) -> None:
    file.write_text(neutral("".join(json.dumps(value) + "\n" for value in values)))


def record_hosts(checkout: Path, folder: Path) -> None:
    records = hosts.isolated(hosts.record, str(checkout))
    write_lines(INTERFACE / "hosts.jsonl", [record for record in records if "output" in record])
    write_lines(folder / "hosts.jsonl", [record for record in records if "output" not in record])


def record_schema(checkout: Path, folder: Path) -> None:
    with tempfile.TemporaryDirectory(prefix="etcdtui-") as home:
        lines = Release(checkout, Path(home)).ask((HERE / "schema.py").read_text()).splitlines(True)
    (folder / "schema.jsonl").write_text(
        "".join(line for line in lines if not line.startswith('["documents"'))
    )

    schemas = [json.loads(line) for line in lines]
    classes = {name: kind for section, name, kind in schemas if section == "classes"}
    words = words_of_manual(checkout)
    printed = []
    for section, place, kind in schemas:
        if section == "documents" and PRINTED.match(place):
            types = documented(types_of(kind, classes), words)
            printed.append([place, {path: sorted(own) for path, own in types.items()}])
    write_lines(INTERFACE / "printed.jsonl", printed)


def record(checkout: Path, folder: Path, home: Path) -> None:
    """Record everything that needs no SSH hosts."""
    release = Release(checkout, home)

    def packed(data: bytes) -> bytes:
        return zlib.compress(neutral(zlib.decompress(data).decode(), str(home)).encode())

    def write(name: str, value: Any, into: Path = folder) -> None:
        text = value if isinstance(value, str) else json.dumps(value, indent=1) + "\n"
        (into / name).write_text(neutral(text, str(home)), encoding="utf-8")

    commands = json.loads(release.ask(PARSER))
    target = set.intersection(*(set(c["flags"]) for c in commands.values() if "--endpoints=" in c["flags"]))
    lines = {"*": " ".join(sorted(target))}
    for name, command in commands.items():
        own = [flag for flag in command["flags"] if not target <= set(command["flags"]) or flag not in target]
        shared = ["*"] if target <= set(command["flags"]) else []
        lines[name] = " ".join([*command["places"], *shared, *own])
    write("commands.json", lines, INTERFACE)
    write(
        "released.txt",
        subprocess.check_output(["git", "-C", checkout, "log", "-1", "--format=%cI"], text=True),
    )
    write("exit_codes.json", {line: release.run(*line.split())[0] for line in CODES}, INTERFACE)
    write("keymap.json", json.loads(release.ask(KEYMAP)))
    write("words.json", json.loads(release.ask(WORDS)), INTERFACE)
    write("wizard.yaml", release.ask(WIZARD))
    shutil.copy(checkout / "config.example.yaml", folder)
    shutil.copy(checkout / "themes/dark.yaml", folder / "theme.yaml")

    release.start_cluster()
    try:
        result = {}
        for name, words in OUTPUTS.items():
            text = release.cluster(*words, "-o", "json")[1]
            result[name] = fields(json.loads(text[min(text.index(c) for c in "[{" if c in text) :]))
        audit = release.state("audit.jsonl")[0].read_text().splitlines()
        result["audit"] = fields([json.loads(line) for line in audit])
        shown = words_of_manual(checkout)
        write("json.json", {name: documented(types, shown) for name, types in result.items()}, INTERFACE)
        for name, words in PLANS.items():
            release.cluster(*words, "--save", str(home / f"{name}.json"))
            write(f"plan-{name}.json", (home / f"{name}.json").read_text())
        release.cluster("snapshot", "save")
        stored.record_deletions(release, folder, write)
        # The step before has added a member.
        write("interrupted.json", release.interrupt(2, "scale", "5", "--local", "--dir", str(release.data)))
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
    stored.record_v2_keys(release, write)
    stored.record_held(release, write)
    stored.record_rotation(release, folder)
    stored.record_annotations(release, write)
    stored.record_state(release, folder, write)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Record what a release offers.")
    parser.add_argument("checkout", type=Path, help="clean checkout of the release")
    parser.add_argument("--only-hosts", action="store_true", help="record only the behavior on SSH hosts")
    parser.add_argument("--only-schema", action="store_true", help="record only the schemas")
    args = parser.parse_args()
    checkout = args.checkout.resolve()
    commit = subprocess.check_output(["git", "-C", checkout, "rev-parse", "--short=8", "HEAD"], text=True)
    folder = next(HERE.glob(f"{commit[:7]}*"), HERE / commit.strip())
    folder.mkdir(exist_ok=True)
    if not args.only_hosts:
        record_schema(checkout, folder)
    if not args.only_schema:
        record_hosts(checkout, folder)
    if not args.only_hosts and not args.only_schema:
        with tempfile.TemporaryDirectory(prefix="etcdtui-") as home:
            record(checkout, folder, Path(home))
    print(*sorted(folder.iterdir()), sep="\n")
