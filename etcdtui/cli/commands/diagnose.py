"""The command `diagnose`: lists the problems of a cluster, the most urgent first, and how to fix them."""

import argparse
import sys
import time
from collections.abc import Callable
from functools import partial

from etcdtui.cli.fleet import Reply, run_on_each
from etcdtui.cli.output.diagnosis import Diagnosis, objects_of, one_line, print_diagnosis, summarize
from etcdtui.cli.output.diagnosis_page import print_page
from etcdtui.cli.output.printing import progress_line
from etcdtui.cli.session import opened
from etcdtui.cli.target import choose_several, read_config, target_arguments
from etcdtui.runtime.diagnosis.sources import find_slow_clients
from etcdtui.runtime.diagnosis.writers import find_most_written
from etcdtui.runtime.session import Session

METRICS_INTERVAL = 0.5
"""Seconds between two scrapes of the metrics. Disk latency is computed from their difference."""


def diagnose(args: argparse.Namespace) -> int:
    config = read_config(args)
    if profiles := choose_several(args, config):
        return run_on_each(profiles, args, partial(_reply, args), judging=True)
    with opened(args, config, judging=True) as session, progress_line() as show:
        result = _diagnose(args, session, show)

    as_json = args.output == "json"
    if sys.stdout.isatty() and not as_json:
        print_page(result, target_arguments(args), verbose=args.verbose)
    else:
        print_diagnosis(result, target_arguments(args), as_json=as_json, verbose=args.verbose)
    return result.exit_code


def _diagnose(args: argparse.Namespace, session: Session, show: Callable[[str], object] = bool) -> Diagnosis:
    show("polling the members")
    session.read_metrics(METRICS_INTERVAL)
    session.settled()
    until = time.monotonic() + args.watch
    show(f"watching the members for {args.watch:g} s, and checking the nodes")
    report = session.diagnosis.run(
        lambda _: show("checking health and logs"), compare_data=args.data, watch_until=until
    )
    findings = []
    state = report.state or session.state()
    if args.writes:
        show("counting writes")
        findings.append(find_most_written(session, args.writes))
    if args.clients:
        show("reading slow requests")
        findings += find_slow_clients(session)
    return summarize(report, findings, state, network=args.network, has_logs=session.logs is not None)


def _reply(args: argparse.Namespace, session: Session) -> Reply:
    result = _diagnose(args, session)
    target = target_arguments(args, session.profile)
    return Reply(result.exit_code, one_line(result), {"findings": objects_of(result, target)})
