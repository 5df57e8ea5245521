"""The `--help` text: the commands grouped by subject, and examples for each command."""

from __future__ import annotations

import argparse
from collections.abc import Mapping

SUBJECTS: Mapping[str, str] = {
    "console": "launch demo browse",
    "watch": "status members health diagnose wait report record space",
    "nodes": "start stop restart kill start-all stop-all rolling-restart upgrade downgrade",
    "members": "move-leader add-member promote remove-member replace-member scale update-peer-urls "
    "change-address",
    "maintenance": "settings free-space compact defrag defrag-member disarm-alarm certs purge",
    "backup and recovery": "snapshot restore recover-quorum salvage undelete diff",
    "interrupted and saved changes": "plans resume undo forget run audit",
    "new clusters": "bootstrap render destroy auth-enable auth-disable",
    "settings": "config adopt doctor rights themes completion man",
    "commands of etcdctl": "get put del txn watch compaction lease endpoint member alarm auth user role "
    "version ctl",
}
"""The commands in the order and groups that `etcdtui --help` shows."""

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
start n2 prod
stop n2 prod --dry-run
stop n2 prod
restart n2 prod --yes
kill n2 prod
start-all prod
stop-all prod --override prod
bootstrap
bootstrap prod --dry-run
destroy prod --dry-run
destroy prod --override prod
auth-enable prod --password-file root.pw
auth-disable prod
move-leader n2 prod
add-member prod
add-member prod --node etcd-e --name m5
promote m5 prod
remove-member n3 prod
replace-member n3 prod
update-peer-urls n3 https://10.0.0.3:2380 prod
change-address n2=10.0.1.12 prod
scale 5 prod
rolling-restart prod
upgrade 3.6.17 prod --dry-run
upgrade 3.6.17 prod --release etcd-v3.6.17-linux-amd64.tar.gz
downgrade 3.5.32 prod
settings prod
settings show prod -o json
settings set quota-backend-bytes=8GiB auto-compaction-retention=1h prod
settings unset snapshot-count prod
compact prod --keep 1000
defrag prod
defrag-member n2 prod
free-space prod
disarm-alarm prod
certs prod
certs list --all -o json
certs renew prod --ca-key ca-key.pem
certs renew prod --from new-certs/
certs rotate-ca prod
certs rotate-ca prod --clients-have-bundle
purge /registry/events/ prod --older-than 1h
purge /registry/secrets/ prod --in-namespace ci --label app=runner --dry-run
restore snapshot.db prod --dry-run
restore snapshot.db prod --override prod
recover-quorum prod --node n2 --override prod
salvage n1 prod
salvage /var/lib/etcd --to rescued.db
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


def examples(command: str) -> list[str]:
    """Return the example command lines for a command. The tests parse and run them."""
    return [f"etcdtui {line}" for line in _EXAMPLES.split("\n") if f"{line} ".startswith(f"{command} ")]


def usage(parser: argparse.ArgumentParser) -> str:
    """Return a short usage line with only the positional arguments."""
    places = ["COMMAND [PROFILE]"] if parser.prog == "etcdtui" else []
    for action in () if places else parser._actions:
        if not action.option_strings:
            word = str(action.metavar or action.dest)
            places.append({"?": f"[{word}]", "+": f"{word} ..."}.get(str(action.nargs), word))
    return " ".join((parser.prog, *places, "[options]"))


def help_text(parser: argparse.ArgumentParser) -> str:
    """Return the output of `--help`."""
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
        subject: [ungrouped.pop(name) for name in names.split() if name in ungrouped]
        for subject, names in SUBJECTS.items()
    }
    for subject, listed in {**subjects, "more": list(ungrouped.values())}.items():
        formatter.start_section(subject)
        formatter.add_arguments(listed)
        formatter.end_section()
    formatter.add_text(parser.epilog)
    return formatter.format_help()
