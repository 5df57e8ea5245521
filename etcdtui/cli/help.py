"""The `--help` text: the commands grouped by subject, and examples for each command."""

from __future__ import annotations

import argparse
from collections.abc import Mapping
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from etcdtui.ops.engine.action import Action

SUBJECTS: Mapping[str, str] = {
    "console": "launch demo browse",
    "watch": "status members health diagnose wait report record space",
    "nodes": "",
    "members": "",
    "maintenance": "settings certs",
    "backup and recovery": "snapshot undelete diff",
    "interrupted and saved changes": "plans resume undo forget run audit",
    "new clusters": "render",
    "settings": "config adopt doctor rights themes completion man",
    "commands of etcdctl": "get put del txn watch compaction lease endpoint member alarm auth user role "
    "version ctl",
}
"""The sections of `etcdtui --help`, with the commands that are not actions."""
ACTION_SUBJECTS = {
    "node": "nodes",
    "rolling": "nodes",
    "members": "members",
    "maintenance": "maintenance",
    "recovery": "backup and recovery",
    "bootstrap": "new clusters",
}

_EXAMPLES = """
launch prod --read-only
launch --endpoints https://10.0.0.1:2379 --cacert ca.pem
launch --ssh etcd-a,etcd-b,etcd-c -J ops@bastion
launch --context prod -n etcd
demo --nodes 5 --dir lab
demo --stop
status prod
status --endpoints 10.0.0.1:2379 -o json
status --all
members prod
health prod
health --all -o json
wait prod --deadline 5m
wait prod --for quorum
diagnose prod
diagnose prod --writes 10s
record prod
report prod --since 6h > prod.md
settings prod
settings show prod -o json
settings set quota-backend-bytes=8GiB auto-compaction-retention=1h prod
settings unset snapshot-count prod
certs prod
certs list --all -o json
certs renew prod --ca-key ca-key.pem
certs renew prod --from new-certs/
certs rotate-ca prod
certs rotate-ca prod --clients-have-bundle
plans prod
resume prod
resume 3f9c prod
undo 3f9c prod
forget 3f9c prod
run plan.json prod
snapshot save prod --keep 14
snapshot save prod --to s3://bucket/prod/
snapshot list prod
snapshot verify snapshot.db
snapshot delete s3://bucket/prod/old.db
undelete /registry/ prod --only shop --dry-run
undelete /registry/ prod --from snapshot.db --only shop
diff /registry/ prod --from snapshot.db
diff /registry/ prod --by namespace
space /registry/ prod
browse snapshot.db
doctor prod
rights prod --read-only
render prod
render cronjob prod --image registry.example/etcdtui:1
adopt prod --ssh etcd-a -J ops@bastion
config check
config path
config example > config.yaml
themes
audit --last 5
completion bash
man | man -l -
get /config --prefix --profile prod
put /config/mode on --profile prod
del /config/mode --profile prod
txn --interactive --profile prod
watch /config --prefix --profile prod
compaction 12345 --profile prod
lease list --profile prod
endpoint status --cluster -w table --profile prod
member list -w table --profile prod
alarm list --profile prod
auth status --profile prod
user list --profile prod
role get app --profile prod
version
ctl --profile prod endpoint health
"""


def _actions() -> dict[str, Action]:
    """Return the actions by command name. They are imported here because that is slow."""
    from etcdtui.ops.registry import ACTIONS

    return {action.id.removesuffix("-node"): action for action in ACTIONS if action.examples}


def sections() -> dict[str, list[str]]:
    actions: dict[str, list[str]] = {subject: [] for subject in SUBJECTS}
    for name, action in _actions().items():
        actions[ACTION_SUBJECTS[action.group]].append(name)
    return {subject: [*actions[subject], *names.split()] for subject, names in SUBJECTS.items()}


def examples(command: str) -> list[str]:
    """Return the example command lines for a command. The tests parse and run them."""
    lines = [*_EXAMPLES.split("\n"), *(line for action in _actions().values() for line in action.examples)]
    return [f"etcdtui {line}" for line in lines if f"{line} ".startswith(f"{command} ")]


def usage(parser: argparse.ArgumentParser) -> str:
    """Return a short usage line with only the positional arguments."""
    places = ["COMMAND [PROFILE]"] if parser.prog == "etcdtui" else []
    for action in () if places else parser._actions:
        if not action.option_strings:
            word = str(action.metavar or action.dest)
            places.append({"?": f"[{word}]", "+": f"{word} ..."}.get(str(action.nargs), word))
    return " ".join((parser.prog, *places, "[options]"))


def help_text(parser: argparse.ArgumentParser) -> str:
    command = parser.prog.partition(" ")[2]
    if command:
        text = argparse.ArgumentParser.format_help(parser)
        return "\n  ".join((f"{text}\nexamples:", *examples(command))) + "\n"
    (commands,) = (action for action in parser._actions if isinstance(action, argparse._SubParsersAction))
    ungrouped = {action.dest: action for action in commands._choices_actions}
    formatter = parser._get_formatter()
    formatter.add_usage(usage(parser), (), ())
    formatter.add_text(parser.description)
    subjects = {
        subject: [ungrouped.pop(name) for name in names if name in ungrouped]
        for subject, names in sections().items()
    }
    for subject, listed in {**subjects, "more": list(ungrouped.values())}.items():
        formatter.start_section(subject)
        formatter.add_arguments(listed)
        formatter.end_section()
    formatter.add_text(parser.epilog)
    return formatter.format_help()
