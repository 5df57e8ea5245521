"""The `audit` command: this account's audit log, and for a cluster also the plans of other accounts."""

import argparse
from collections import deque
from collections.abc import Mapping
from itertools import compress
from typing import Any

from etcdtui import exit_codes, paths
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.output.results import print_json
from etcdtui.cli.output.table import Heading, is_for_terminal, print_table
from etcdtui.cli.session import opened
from etcdtui.cli.target import choose, has_selector, read_config
from etcdtui.errors import CredentialsUnavailable, ProviderError
from etcdtui.model.cluster_names import shorten_stored
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.runtime.monitoring.audited_work import Line, with_team_plans
from etcdtui.runtime.team_history import TeamPlans

_CLUSTER = Heading("cluster")
_HEADINGS = (
    Heading("time"),
    Heading("user", 1),
    _CLUSTER,
    Heading("action"),
    Heading("step", 1),
    Heading("phase"),
    Heading("what", 2, is_needed=True),
)
_MAX_CALL = 100
"""A call can be the whole command line of etcd. Its result is never cut."""


def audit(args: argparse.Namespace) -> int:
    log = AuditLog(paths.audit_file())
    team = TeamPlans()
    if has_selector(args):
        lines, team = _of_cluster(args, log)
        records = lines[-args.last :]
        nothing = "no records of this cluster"
    else:
        records = list(deque(log.read(), maxlen=args.last))
        nothing = f"{log.path}: no records; `etcdtui audit PROFILE` also shows the plans of other accounts"

    for problem in filter(None, (log.problem and f"{log.path}: {log.problem}", *team.problems)):
        print_error(f"warning: {problem}")
    if args.output == "json":
        print_json(records)
    elif records:
        max_call = _MAX_CALL if is_for_terminal(args) and not args.wide else 0
        # A selected cluster may be named after one of its hosts, which would read as the target of each plan.
        shown = [heading is not _CLUSTER or not has_selector(args) for heading in _HEADINGS]
        rows = (list(compress(_cells(record, max_call), shown)) for record in records)
        print_table(args, list(compress(_HEADINGS, shown)), rows)
    else:
        print(nothing)
    return exit_codes.WARNINGS if team.is_unread else exit_codes.DONE


def _of_cluster(args: argparse.Namespace, log: AuditLog) -> tuple[list[Line], TeamPlans]:
    """Return the records of one cluster. If it cannot be reached, they are only this account's."""
    config = read_config(args)
    profile = choose(args, config)
    try:
        with opened(args, config) as session:
            team = session.team.read_with_password(session.settled())
    except (ProviderError, CredentialsUnavailable) as error:
        team = TeamPlans((), (f"the plans of other accounts are missing: {error}",), is_unread=True)

    names = (profile.name, *profile.former_names)
    shared = {plan.plan for plan in team.plans}
    own = [line for line in log.read() if line.get("profile") in names or str(line.get("plan")) in shared]
    return with_team_plans(own, team.plans, profile.name), team


def _cells(record: Mapping[str, Any], max_call: int) -> list[str]:
    """Return a record as sanitized cells."""
    who = record.get("who")
    details = [sanitize(str(record.get("call") or ""), max_call), record.get("outcome"), record.get("result")]
    cells = [
        record.get("time"),
        who.get("user") if isinstance(who, dict) else "",
        shorten_stored(str(record.get("cluster") or "")),
        record.get("action"),
        f"{record.get('step')}/{record.get('total')}",
        record.get("phase"),
        ": ".join(str(part) for part in details if part),
    ]
    return [sanitize("" if cell is None else str(cell)) for cell in cells]
