"""Runs a command and converts its errors to messages and exit codes."""

import argparse
import contextlib
import errno
import os
import re
import sys
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from etcdtui import exit_codes
from etcdtui.cli import command_signals, log_file
from etcdtui.cli.etcdctl.lines import LINES, command_at
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.output.results import OUTCOMES, Output, print_outcome, wants_json
from etcdtui.cli.parsing.corrections import correction, snapshot_correction
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.debug_log import log_error, suppress
from etcdtui.errors import EtcdtuiError, UsageError
from etcdtui.imports import resolve_lazy_imports, resume_collecting
from etcdtui.model.cluster_names import with_short_name
from etcdtui.model.text import sanitize
from etcdtui.paths import discard_unwritable, save_crash
from etcdtui.suggestions import Invocation
lazy from etcdtui.cli.commands import (
    actions,
    alerts,
    audit,
    bootstrap,
    certs,
    cleanup,
    diagnose,
    drill,
    keys,
    launch,
    manual,
    offline,
    record,
    report,
    rights,
    salvage,
    settings,
    snapshots,
    status,
    undelete,
    waiting,
)
lazy from etcdtui.cli.etcdctl import endpoints, leases, members, transactions, users, watching
lazy from etcdtui.cli.etcdctl import keys as etcdctl_keys
lazy from etcdtui.cli.etcdctl import snapshots as etcdctl_snapshots
lazy from etcdtui.cli.etcdctl.surplus import take_profile

Handler = Callable[[argparse.Namespace], int]

COMMANDS: dict[str, Callable[[], Handler]] = {
    "launch": lambda: launch.launch,
    "demo": lambda: launch.demo,
    "status": lambda: status.status,
    "members": lambda: status.members,
    "health": lambda: status.health,
    "wait": lambda: waiting.wait,
    "diagnose": lambda: diagnose.diagnose,
    "certs list": lambda: certs.list_certificates,
    "record": lambda: record.record,
    "alerts test": lambda: alerts.send_test,
    "alerts rules": lambda: alerts.print_rules,
    "report": lambda: report.report,
    "doctor": lambda: status.doctor,
    "rights": lambda: rights.rights,
    "render": lambda: bootstrap.render_command,
    "adopt": lambda: bootstrap.adopt,
    "plans": lambda: actions.plans,
    "resume": lambda: actions.resume,
    "undo": lambda: actions.resume,
    "forget": lambda: actions.resume,
    "run": lambda: actions.run,
    "snapshot save": lambda: snapshots.save,
    "snapshot list": lambda: snapshots.list_snapshots,
    "snapshot verify": lambda: snapshots.verify,
    "snapshot delete": lambda: snapshots.delete,
    "snapshot status": lambda: etcdctl_snapshots.delegate,
    "snapshot restore": lambda: etcdctl_snapshots.delegate,
    "cleanup": lambda: cleanup.cleanup,
    "salvage": lambda: salvage.salvage,
    "undelete": lambda: undelete.undelete,
    "diff": lambda: undelete.diff,
    "settings show": lambda: settings.show,
    "space": lambda: keys.space,
    "browse": lambda: keys.browse,
    "config check": lambda: offline.config_check,
    "config path": lambda: offline.config_path,
    "config example": lambda: offline.config_example,
    "themes": lambda: offline.themes,
    "audit": lambda: audit.audit,
    "completion": lambda: manual.completion,
    "man": lambda: manual.man,
    "get": lambda: etcdctl_keys.get,
    "put": lambda: etcdctl_keys.put,
    "del": lambda: etcdctl_keys.delete,
    "txn": lambda: transactions.txn,
    "watch": lambda: watching.watch,
    "compaction": lambda: etcdctl_keys.compaction,
    "lease": lambda: leases.lease,
    "endpoint": lambda: endpoints.endpoint,
    "member": lambda: members.member,
    "alarm": lambda: members.alarm,
    "auth": lambda: users.auth,
    "user": lambda: users.user,
    "role": lambda: users.role,
    "version": lambda: endpoints.version,
    "ctl": lambda: members.ctl,
}
"""For each command, a function that imports and returns its handler. All other commands are actions."""
_SHARED = {"defrag": "", "move-leader": "[0-9a-f]{10,16}", "compact": r"\d+"}
"""Commands that exist in both etcdtui and etcdctl, with a regex for etcdctl's argument."""


def main(argv: Sequence[str] | None = None) -> int:
    """Run the command and return its exit code. See ``docs/exit-codes.md``."""
    resolve_lazy_imports("etcdtui.paths")  # only the shell's completion does without them
    _open_closed_streams()
    _clean_variables()
    try:
        with contextlib.ExitStack() as log:
            code = _run_and_report(argv, log)
            log_file.LOG.debug("exit code %d", code)
            return code
    finally:
        # The caller's later suggestions must not name this command's cluster.
        Invocation.program = ("etcdtui",)
        Invocation.target = ()
        # The interpreter flushes both streams on exit, and changes the exit code to 120 if that fails.
        for stream in (sys.stdout, sys.stderr):
            discard_unwritable(stream)


def _open_closed_streams() -> None:
    """Reopen closed standard streams (``<&-``) on /dev/null, so that no socket gets their descriptors."""
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            setattr(sys, name, open(os.devnull, mode, encoding="utf-8"))  # noqa: SIM115, PTH123


def _clean_variables() -> None:
    """Strip trailing carriage returns, which remain when a shell sources a file with Windows line endings."""
    for name, value in os.environ.items():
        if value.endswith("\r") and name.startswith(("ETCDCTL_", "ETCDTUI_")):
            os.environ[name] = value.rstrip("\r")


def _run_and_report(argv: Sequence[str] | None, log: contextlib.ExitStack) -> int:
    words, log_path = log_file.split(sys.argv[1:] if argv is None else argv)
    args = command_first(words)
    Output.printed, Output.action, Output.cluster, Output.as_etcdctl = False, args[0], None, False
    # `ctl` prints only what etcdctl does. It may also have been added to a command that both tools have.
    Output.announces_cluster = args[0] != "ctl" or "ctl" not in words
    try:
        for stream in (sys.stdout, sys.stderr):
            # Print a question mark instead of crashing if the terminal cannot encode a character.
            if hasattr(stream, "reconfigure"):
                stream.reconfigure(errors="replace")
        parsed = build_parser(args[0]).parse_args(args)
        # Parse first, so that `run --log-file plan.json` does not append to the plan.
        if log_path is not None:
            log.enter_context(log_file.writing(log_path, parsed.command, getattr(parsed, "config", None)))
        if args[0] in LINES and args[0] != "ctl":
            take_profile(parsed, args)
        code = _run(parsed)
        sys.stdout.flush()
    except EtcdtuiError as error:
        log_error("the command stopped", error)
        return _report_exit(args, error.exit_code, str(_with_right_line(error, args)), error.steps)
    except command_signals.Stopped as stopped:
        return _report_exit(args, exit_codes.after_signal(stopped.number), str(stopped))
    except KeyboardInterrupt:
        return _report_exit(args, exit_codes.INTERRUPTED, "interrupted")
    except BrokenPipeError:
        return exit_codes.BROKEN_PIPE
    except OSError as error:
        # ENOSPC or EIO without a filename comes from print(): the disk is full or the terminal is gone.
        if error.filename is not None or error.errno not in (errno.ENOSPC, errno.EIO):
            return _report_exit(args, exit_codes.CRASHED, save_crash(error))
        print_error(f"cannot write to standard output: {error.strerror}")
        return exit_codes.FAILED
    except Exception as error:  # noqa: BLE001  # last resort: show one line and save the traceback to a file
        return _report_exit(args, exit_codes.CRASHED, save_crash(error))
    return code


def _with_right_line(error: EtcdtuiError, args: Sequence[str]) -> EtcdtuiError:
    """Return an error that shows the line that was meant, or else the original one."""
    if Output.as_etcdctl or not error.exit_code:
        return error
    # Once a cluster is open, the order of the arguments was right.
    if isinstance(error, UsageError) and not Output.cluster and (corrected := correction(args)):
        return corrected
    return snapshot_correction(args) or error


def _report_exit(args: Sequence[str], code: int, text: str, steps: Sequence[str] = ()) -> int:
    """Report the reason for an early exit as text or JSON, and return the exit code."""
    if Output.as_etcdctl:
        print_error(text, label="Error")
        return code

    shown = with_short_name(text, Output.cluster or "") if Output.shortens_cluster else text
    with suppress(OSError):
        if wants_json(args) and not Output.printed:
            procedure: dict[str, Any] = {"procedure": list(steps)} if steps else {}
            print_outcome(OUTCOMES.get(code, "failed"), text, **procedure)
        elif steps:
            print(*steps, sep="\n", flush=True)
        elif code == 0:
            print(f"unchanged: {sanitize(shown)}")
    if code:
        print_error(shown)
    return code


def _import_handler(args: argparse.Namespace) -> Handler:
    if getattr(args, "drill", None):
        return drill.drill
    if args.command in COMMANDS:
        return COMMANDS[args.command]()
    return actions.act


def _run(args: argparse.Namespace) -> int:
    Output.action = getattr(args, "action", args.command)
    run = _import_handler(args)
    # These have most of their imports ahead, and resume it afterwards.
    if args.command not in ("launch", "status", "members", "health"):
        resume_collecting()
    if args.command in ("launch", "demo", "browse"):
        return run(args)
    with command_signals.stopping_at_once(), command_signals.deadline(getattr(args, "deadline", None)):
        return run(args)


def command_first(argv: Sequence[str], environ: Mapping[str, str] = os.environ) -> list[str]:
    """Move the command before its flags, because etcdctl accepts them in any order.

    Without a command, the console opens. A command that both tools have is routed to `ctl` if it specifies
    endpoints the etcdctl way and uses nothing specific to etcdtui.
    """
    at = command_at(argv)
    flags = argv[:at]
    words = list(argv[at:]) or ["launch"]
    if {"-h", "--help", "--help-all", "--version"} & set(flags):
        return list(argv)
    if words[0] == "help":
        return ["--help-all"] if words[1:] in (["all"], ["--all"]) else [*words[1:], "--help"]
    if words[0] == "ctl":
        return ["ctl", *flags, *words[1:]]
    end = words.index("--") if "--" in words else len(words)
    words[end:end] = flags
    return ["ctl", *words] if words[0] in _SHARED and _is_etcdctl_syntax(words, environ) else words


def _is_etcdctl_syntax(line: Sequence[str], environ: Mapping[str, str]) -> bool:
    if {"-h", "--help"} & set(line):
        return False
    try:
        parsed = build_parser("ctl").parse_args(["ctl", *line])
    except EtcdtuiError:
        return False
    finally:
        Output.as_etcdctl = False
    has_endpoints = parsed.endpoints or getattr(parsed, "cluster", False) or environ.get("ETCDCTL_ENDPOINTS")
    words = parsed.words[parsed.command == "ctl" :]
    return bool(has_endpoints) and re.fullmatch(_SHARED[line[0]], " ".join(words)) is not None
