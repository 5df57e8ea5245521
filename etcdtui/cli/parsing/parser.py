"""The commands and their arguments. The arguments of actions are in `action_arguments`."""

from collections.abc import Callable
from functools import partial

from etcdtui.cli.etcdctl import arguments as etcdctl_arguments
from etcdtui.cli.etcdctl.lines import LINES
from etcdtui.cli.parsing.arguments import (
    Parser,
    Subparsers,
    add_all,
    add_command,
    add_config,
    add_deadline,
    add_decision,
    add_output,
    add_several,
    add_table_output,
    add_target,
    add_timeout,
    checked,
    listen_address,
    number,
    span,
)
from etcdtui.cli.parsing.help import AllCommands
from etcdtui.cli.version import version_line
from etcdtui.config import profiles
lazy from etcdtui.cli.commands.undelete import add_commands
lazy from etcdtui.cli.parsing.action_arguments import add_action, add_actions
lazy from etcdtui.ops.actions.certs.actions import RENEW, RENEW_KUBEADM, ROTATE_CA
lazy from etcdtui.ops.actions.settings.set_unset import SET, UNSET
lazy from etcdtui.ops.actions.tls.enable import ENABLE

EPILOG = """\
Exit codes: 0 healthy or done, 1 unhealthy or failed, 2 invalid usage or configuration,
3 refused by a safety check, 4 outcome unknown, 5 no quorum, 6 warnings, 130 interrupted. PROFILE defaults to
`default` in the configuration file, then to ETCDCTL_ENDPOINTS. The profile `demo` always exists.
Every command writes a debug log with --log-file FILE.
"""
DRILLS = ("full-database", "lost-disk", "lost-quorum", "deleted-prefix", "restore")
"""The keys of `etcdtui.runtime.demo.drills.DRILLS`, which is too slow to import here."""


def build_parser(asked: str = "") -> Parser:
    """Return the parser for the whole command line.

    Args:
        asked: the first argument. If it is a command, only that command's parser is built, because building
            all of them imports every action, which takes longer than polling a cluster.
    """
    parser = Parser(prog="etcdtui", description="Operations console for etcd clusters.", epilog=EPILOG)
    parser.add_argument("--version", action="version", version=version_line())
    parser.add_argument("--help-all", action=AllCommands, nargs=0, help="list all commands")
    commands = parser.add_subparsers(dest="command", metavar="COMMAND", required=True)
    known = any(asked in names for names, _ in _COMMANDS)
    if not known and _actions(commands, asked):
        return parser
    for names, add in _COMMANDS:
        if asked in names or not known:
            add(commands)
    return parser


def _add_console_options(command: Parser) -> None:
    command.add_argument("--read-only", action="store_true", help="disable all changes")
    command.add_argument(
        "--refresh",
        type=checked(profiles.seconds),
        metavar="TIME",
        help="poll the members at this interval (default: 1s)",
    )
    command.add_argument("--theme", metavar="NAME", help="use this color theme; `etcdtui themes` lists them")


def _launch(commands: Subparsers) -> None:
    command = add_command(commands, "launch", "open the console on a cluster")
    command.examples = (
        "launch prod --read-only",
        "launch --endpoints https://10.0.0.1:2379 --cacert ca.pem",
        "launch --this-host",
        "launch --ssh etcd-a,etcd-b,etcd-c -J ops@bastion",
        "launch --context prod -n etcd",
    )
    add_target(command)
    add_all(command)
    _add_console_options(command)


def _demo(commands: Subparsers) -> None:
    command = add_command(commands, "demo", "start a local cluster and open the console")
    command.examples = (
        "demo --sample-data",
        "demo --drill lost-quorum",
        "demo --nodes 5 --dir lab",
        "demo --stop",
    )
    command.add_argument(
        "--sample-data",
        action="store_true",
        help="add sample keys below /demo/ and a snapshot; hold a lock and write until the console exits",
    )
    command.add_argument(
        "--drill",
        choices=DRILLS,
        metavar="NAME",
        help=f"break a new, temporary cluster for you to repair. NAME is one of {', '.join(DRILLS)}",
    )
    command.add_argument(
        "--nodes",
        type=number(1, profiles.MAX_NODES),
        metavar="N",
        help=f"give a new cluster N members, 1 to {profiles.MAX_NODES} (default: 3)",
    )
    command.add_argument("--keep-running", action="store_true", help="keep the members running on exit")
    command.add_argument(
        "--dir", metavar="DIR", help="keep the cluster in DIR (default: ~/.local/share/etcdtui/demo)"
    )
    command.add_argument("--stop", action="store_true", help="stop a running demo cluster and exit")
    add_timeout(command, "--timeout")
    add_config(command)
    _add_console_options(command)


def _add_report(commands: Subparsers, name: str, text: str, *forms: str) -> Parser:
    """Add a read-only command that prints a table about one cluster."""
    command = add_command(commands, name, text)
    add_target(command)
    add_table_output(command, *forms)
    return command


def _status(commands: Subparsers) -> None:
    command = _add_report(commands, "status", "print the endpoint status table")
    command.examples = ("status prod", "status --endpoints 10.0.0.1:2379 -o json", "status --all")
    add_all(command)


def _members(commands: Subparsers) -> None:
    _add_report(commands, "members", "print the member list").examples = ("members prod",)


def _health(commands: Subparsers) -> None:
    command = _add_report(
        commands, "health", "check the health of all endpoints and of the cluster", "report"
    )
    command.examples = ("health prod", "health --all -o json")
    add_several(command)
    command.add_argument(
        "--verbose",
        action="store_true",
        help="in a terminal, also print consequences and the checks that passed",
    )


def _wait(commands: Subparsers) -> None:
    command = add_command(commands, "wait", "wait until a cluster is healthy, has quorum or has a leader")
    command.examples = ("wait prod --deadline 5m", "wait prod --for quorum")
    add_target(command)
    add_all(command)
    command.add_argument(
        "--for",
        dest="condition",
        choices=("healthy", "quorum", "leader"),
        default="healthy",
        help="wait for this condition (default: healthy)",
    )
    add_deadline(command, "give up after this time, such as 5m (default: never)")
    add_output(command, "text", "json")


def _record(commands: Subparsers) -> None:
    command = add_command(commands, "record", "record the history of a cluster while no console is open")
    command.examples = ("record prod",)
    add_target(command)
    add_all(command)
    add_deadline(command, "exit after this time (default: never)")
    text = "at this interval, such as 24h, defragment members that have enough free pages (default: never)"
    command.add_argument("--defrag-every", type=span, metavar="TIME", help=text)
    text = "serve metrics for Prometheus on this port, by default only on 127.0.0.1"
    command.add_argument("--listen", type=listen_address, metavar="[HOST:]PORT", help=text)


def _alerts(commands: Subparsers) -> None:
    alerts = add_command(commands, "alerts", "test the alert targets, or print rules for Prometheus")
    verbs = alerts.add_subparsers(dest="verb", metavar="test|rules", required=True)

    test = add_command(verbs, "test", "send a test alert to each target, and print its answer")
    test.examples = ("alerts test prod",)
    test.set_defaults(command="alerts test")
    add_target(test)
    add_output(test, "table", "json")

    rules = add_command(verbs, "rules", "print Prometheus alert rules for the metrics of record")
    rules.examples = ("alerts rules > etcdtui-rules.yaml",)
    rules.set_defaults(command="alerts rules")


def _report(commands: Subparsers) -> None:
    command = add_command(commands, "report", "write a report of recent events and findings, for a ticket")
    command.examples = ("report prod --since 6h > prod.md",)
    add_target(command)
    command.add_argument(
        "--since",
        type=span,
        default=7200.0,
        metavar="TIME",
        help="look back this far, at most 24h (default: 2h)",
    )
    add_output(command, "markdown", "json")


def _diagnose(commands: Subparsers) -> None:
    command = add_command(commands, "diagnose", "report problems, their causes and how to fix them")
    command.examples = ("diagnose prod", "diagnose prod --writes 10s")
    add_target(command)
    add_several(command)
    command.add_argument(
        "--data",
        action="store_true",
        help="also compare the members' data; reads every database in full",
    )
    command.add_argument(
        "--watch",
        type=span,
        default=2.0,
        metavar="TIME",
        help="watch the members for this long (default: 2s)",
    )
    command.add_argument(
        "--network", action="store_true", help="show the first failing layer from each member to each other"
    )
    command.add_argument(
        "--clients", action="store_true", help="list slow requests in the logs by client and key range"
    )
    command.add_argument(
        "--writes",
        type=span,
        default=0.0,
        metavar="TIME",
        help="count writes by prefix for this duration",
    )
    command.add_argument(
        "--verbose",
        action="store_true",
        help="also print consequences, advice and all evidence",
    )
    add_output(command, "table", "json")


def _actions(commands: Subparsers, only: str | None = None) -> list[Parser]:
    return add_actions(commands, only)


def _certs(commands: Subparsers) -> None:
    certs = add_command(commands, "certs", "turn on TLS, list or renew certificates, or rotate their CA")
    certs.examples = ("certs prod",)
    certs.default_verb = "list"
    names = "list|enable|renew|renew-kubeadm|rotate-ca"
    verbs = certs.add_subparsers(dest="verb", metavar=names, required=True)
    listed = add_command(verbs, "list", "list all certificates and their problems (the default)")
    listed.examples = ("certs list --all -o json",)
    listed.set_defaults(command="certs list")
    add_target(listed)
    add_several(listed)
    add_table_output(listed)
    enable = add_action(verbs, ENABLE, "enable")
    enable.examples = ("certs enable prod", "certs enable prod --clients-use-tls")
    renew = add_action(verbs, RENEW, "renew")
    renew.examples = ("certs renew prod --ca-key ca-key.pem", "certs renew prod --from new-certs/")
    add_action(verbs, RENEW_KUBEADM, "renew-kubeadm").examples = ("certs renew-kubeadm prod",)
    rotate = add_action(verbs, ROTATE_CA, "rotate-ca")
    rotate.examples = ("certs rotate-ca prod", "certs rotate-ca prod --clients-have-bundle")


def _plans(commands: Subparsers) -> None:
    _add_report(commands, "plans", "list interrupted operations").examples = ("plans prod",)
    for name, text, examples in (
        ("resume", "resume an interrupted operation", ("resume prod", "resume 3f9c prod")),
        ("undo", "undo an interrupted operation", ("undo 3f9c prod",)),
        ("forget", "dismiss an interrupted operation; changes nothing in the cluster", ("forget 3f9c prod",)),
    ):
        command = add_command(commands, name, text)
        command.examples = examples
        command.add_argument(
            "id",
            metavar="ID",
            # `forget` asks for no confirmation, so it needs at least the ID or the profile.
            nargs=None if name == "forget" else "?",
            default="",
            help="the plan's ID or its beginning. You can omit it if only one plan is interrupted",
        )
        add_target(command)
        if name != "forget":
            add_decision(command)
    run = add_command(commands, "run", "run a plan that was saved with --save")
    run.examples = ("run plan.json prod",)
    run.add_argument("file", metavar="FILE", help="the file that --save wrote")
    add_target(run)
    add_decision(run)


def _snapshots(commands: Subparsers) -> None:
    snapshot = add_command(commands, "snapshot", "save, list, verify, restore or delete snapshots")
    verbs = snapshot.add_subparsers(
        dest="verb", metavar="save|list|verify|delete|status|restore", required=True
    )
    save = add_command(verbs, "save", "save a snapshot of a healthy follower and verify it")
    save.examples = ("snapshot save prod --keep 14", "snapshot save prod --to s3://bucket/prod/")
    add_target(save)
    add_several(save)
    place = save.add_mutually_exclusive_group()
    place.add_argument(
        "--directory",
        metavar="DIR",
        help="save into DIR (default: the profile's `snapshots.to`, or ~/.local/share/etcdtui/snapshots)",
    )
    place.add_argument(
        "--file",
        metavar="FILE",
        help="save as FILE. An existing file is replaced, but kept under another name if the new one may "
        "lack its data",
    )
    place.add_argument(
        "--to",
        metavar="ADDRESS",
        help="upload into this folder, such as s3://bucket/prod/; gs:// and az:// work too",
    )
    save.add_argument("--member", metavar="NAME", default="", help="save the data of this member")
    save.add_argument("--recipient", metavar="KEY", help="encrypt for this age or SSH public key")
    save.add_argument(
        "--accept-data-loss",
        action="store_true",
        help="save even if the cluster has lost its data, or the data may be wrong",
    )
    save.add_argument(
        "--allow-stale",
        action="store_true",
        help="save even without quorum; recent writes may be missing",
    )
    save.add_argument(
        "--keep",
        type=number(0, 10_000),
        metavar="N",
        help="keep the newest N snapshots of this cluster in that folder, whatever their names; 0 keeps all "
        "(default: the profile's snapshots.keep, or all)",
    )
    save.add_argument(
        "--days",
        type=number(0, 100_000),
        default=0,
        metavar="N",
        help="delete snapshots older than N days, except the newest of --keep",
    )
    save.add_argument("-y", "--yes", action="store_true", help="has no effect: saving needs no confirmation")
    add_deadline(save, "give up after this time, such as 10m (default: never)")
    add_output(save, "text", "json")
    save.set_defaults(command="snapshot save")
    listed = add_command(verbs, "list", "list the snapshots that etcdtui has saved")
    listed.examples = ("snapshot list prod",)
    listed.add_argument(
        "place",
        nargs="?",
        metavar="PROFILE|ADDRESS",
        help="a profile, a directory, or a folder in object storage",
    )
    add_target(listed, timeout=False, named=False)
    add_table_output(listed)
    listed.set_defaults(command="snapshot list")
    verify = add_command(verbs, "verify", "verify a snapshot")
    verify.examples = ("snapshot verify snapshot.db", "snapshot verify snapshot.db --boot")
    verify.add_argument("file", metavar="FILE", help="a file, or an address in object storage")
    text = "with --boot, use a host of this cluster if this machine has no etcd (default: the snapshot's)"
    verify.add_argument("profile", nargs="?", metavar="PROFILE", help=text)
    text = "also restore it into a temporary etcd, and compare its keys with the snapshot's record"
    verify.add_argument("--boot", action="store_true", help=text)
    add_target(verify, named=False)
    verify.add_argument("--identity", metavar="FILE", help="decrypt the snapshot with the secret key in FILE")
    add_output(verify, "text", "json")
    verify.set_defaults(command="snapshot verify")
    delete = add_command(verbs, "delete", "delete snapshots that etcdtui has saved")
    delete.examples = ("snapshot delete s3://bucket/prod/old.db",)
    delete.add_argument("files", nargs="+", metavar="FILE", help="a file, or an address in object storage")
    delete.add_argument("-y", "--yes", action="store_true", help="skip the confirmation prompt")
    delete.set_defaults(command="snapshot delete")
    etcdctl_arguments.add_snapshots(verbs)


def _settings(commands: Subparsers) -> None:
    settings = add_command(commands, "settings", "show or change etcd's settings on all members")
    settings.examples = ("settings prod",)
    verbs = settings.add_subparsers(dest="verb", metavar="show|set|unset", required=True)
    settings.default_verb = "show"
    show = _add_report(verbs, "show", "print the effective settings, their sources and their differences")
    show.examples = ("settings show prod -o json",)
    show.set_defaults(command="settings show")
    change = add_action(verbs, SET, "set")
    change.examples = ("settings set quota-backend-bytes=8GiB auto-compaction-retention=1h prod",)
    change.set_defaults(command="settings set")
    unset = add_action(verbs, UNSET, "unset")
    unset.examples = ("settings unset snapshot-count prod",)
    unset.set_defaults(command="settings unset")


def _undelete(commands: Subparsers) -> None:
    add_commands(commands)


def _keys(commands: Subparsers) -> None:
    command = add_command(commands, "space", "explain the size of the database, by prefix")
    command.examples = ("space /registry/ prod",)
    command.add_argument(
        "prefix",
        metavar="PREFIX",
        help="count the keys that start with this, such as /registry/; '' counts all",
    )
    add_target(command)
    add_table_output(command)
    command = add_command(commands, "browse", "browse the keys in a snapshot or data directory")
    command.examples = ("browse snapshot.db",)
    command.add_argument(
        "file", metavar="SNAPSHOT", help="a snapshot, or the data directory of a stopped member"
    )
    command.add_argument(
        "--identity", metavar="FILE", help="decrypt the snapshot with the secret key in FILE"
    )


def _doctor(commands: Subparsers) -> None:
    command = add_command(commands, "doctor", "check the permissions that a profile requires")
    command.examples = ("doctor prod",)
    add_target(command)
    command.add_argument(
        "--read-only", action="store_true", help="check only the permissions for read-only use"
    )
    add_output(command, "table", "json")


def _rights(commands: Subparsers) -> None:
    text = "print the permissions that a profile needs: sudoers lines, Kubernetes Role, etcd user"
    command = add_command(commands, "rights", text)
    command.examples = ("rights prod --read-only",)
    add_target(command, timeout=False)
    command.add_argument(
        "--read-only", action="store_true", help="print only the permissions for read-only use"
    )


def _render(commands: Subparsers) -> None:
    text = "print the files or manifests that bootstrapping creates, or a CronJob for snapshots"
    command = add_command(commands, "render", text)
    command.examples = ("render prod", "render cronjob prod --image registry.example/etcdtui:1")
    command.add_argument(
        "profile", metavar="PROFILE", help="a profile with a `bootstrap` section, or the word cronjob"
    )
    command.add_argument(
        "name", nargs="?", metavar="PROFILE", help="after cronjob, the profile whose snapshots the job saves"
    )
    add_config(command)
    command.add_argument(
        "--image", metavar="IMAGE", default="", help="with cronjob, run this container image of etcdtui"
    )
    command.add_argument(
        "--existing", action="store_true", help="print the files in their state after bootstrapping"
    )
    command.add_argument(
        "--only",
        metavar="KIND/NAME",
        default="",
        help="print only this Kubernetes object, such as service/etcd-client",
    )


def _adopt(commands: Subparsers) -> None:
    command = add_command(commands, "adopt", "save a running cluster as a profile")
    command.examples = ("adopt prod --ssh etcd-a -J ops@bastion",)
    command.add_argument("name", metavar="NAME", help="the name of the new profile")
    add_target(command, named=False)
    command.add_argument("--overwrite", action="store_true", help="overwrite an existing profile")
    command.add_argument("--dry-run", action="store_true", help="print the profile without saving it")


def _offline(commands: Subparsers) -> None:
    config = add_command(commands, "config", "check the configuration file, or print an example")
    verbs = config.add_subparsers(dest="verb", metavar="check|path|example", required=True)
    check = add_command(verbs, "check", "validate the configuration file")
    check.examples = ("config check",)
    check.add_argument(
        "file", nargs="?", metavar="FILE", help="the file to validate (default: the active one)"
    )
    add_config(check)
    check.set_defaults(command="config check")
    path = add_command(verbs, "path", "print the path of the configuration file")
    path.examples = ("config path",)
    add_config(path)
    path.set_defaults(command="config path")
    example = add_command(verbs, "example", "print a configuration file with all keys and comments")
    example.examples = ("config example > config.yaml",)
    example.set_defaults(command="config example")
    add_command(commands, "themes", "list the themes").examples = ("themes",)
    audit = add_command(commands, "audit", "show the audit log, and the plans of other accounts")
    audit.examples = ("audit --last 5", "audit prod")
    text = "show only this cluster, with the plans of other accounts (default: all clusters, without them)"
    audit.add_argument("profile", nargs="?", metavar="PROFILE", help=text)
    add_target(audit, named=False)
    audit.add_argument(
        "--last",
        type=number(1, 1_000_000),
        default=20,
        metavar="N",
        help="show the last N records (default: 20)",
    )
    add_table_output(audit)


SHELLS = ("bash", "zsh", "fish")


def _manual(commands: Subparsers) -> None:
    completion = add_command(commands, "completion", "print the completion script for a shell")
    completion.description = (
        "Print the completion script for a shell. For bash, save it as"
        " ~/.local/share/bash-completion/completions/etcdtui, for zsh as _etcdtui in a folder of $fpath, and"
        " for fish as ~/.config/fish/completions/etcdtui.fish."
    )
    completion.examples = ("completion bash",)
    completion.add_argument("shell", choices=SHELLS, metavar="SHELL", help="one of " + ", ".join(SHELLS))
    add_command(commands, "man", "print the manual page, for `man -l -`").examples = ("man | man -l -",)


_COMMANDS: tuple[tuple[tuple[str, ...], Callable[[Subparsers], object]], ...] = (
    (("launch",), _launch),
    (("demo",), _demo),
    (("status",), _status),
    (("members",), _members),
    (("health",), _health),
    (("wait",), _wait),
    (("diagnose",), _diagnose),
    (("record",), _record),
    (("alerts",), _alerts),
    (("report",), _report),
    ((), _actions),
    (("certs",), _certs),
    (("plans", "resume", "undo", "forget", "run"), _plans),
    (("snapshot",), _snapshots),
    (("settings",), _settings),
    (("undelete", "diff"), _undelete),
    (("space", "browse"), _keys),
    (("doctor",), _doctor),
    (("rights",), _rights),
    (("render",), _render),
    (("adopt",), _adopt),
    (("config", "themes", "audit"), _offline),
    (("completion", "man"), _manual),
    *(((name,), partial(etcdctl_arguments.add, name=name, build=build_parser)) for name in LINES),
)
"""The command names in help order, each with the function that adds them. Actions are in the registry."""
