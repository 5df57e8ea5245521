"""Reads the flags that waive safety checks, and suggests them after a refusal."""

import argparse
from collections.abc import Sequence

from etcdtui.config.yaml_tree import did_you_mean
from etcdtui.model.text import sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.base import CHECKS
from etcdtui.ops.arguments.bootstrap import NameTyped
from etcdtui.ops.engine.answers import KEEPS_DATA
from etcdtui.ops.engine.consent import CHANGE_LOCK, Consent
from etcdtui.ops.preconditions import PRECONDITIONS


def parse_checks(text: str) -> list[str]:
    """Return the names in a value of --waive. Raises ArgumentTypeError."""
    names = [name.strip() for name in text.split(",")]
    known = {*CHECKS, *(entry.name for entry in PRECONDITIONS), *Risk, CHANGE_LOCK, KEEPS_DATA} - {
        NameTyped.name
    }

    for name in names:
        if name == NameTyped.name:
            raise argparse.ArgumentTypeError(f"{name} needs the cluster's name; use --override CLUSTER")
        if name not in known:
            hint = did_you_mean(name, known, lists_all=False) or "; --dry-run names the checks that refuse"
            raise argparse.ArgumentTypeError(f"unknown check {sanitize(name, 60)!r}{hint}")
    return names


def consent_of(args: argparse.Namespace) -> Consent:
    return Consent(args.override, args.accept_data_loss, frozenset(args.waive or ()))


def how_to_waive(checks: Sequence[str], cluster: str) -> str:
    """Return the advice for a plan that these checks have refused."""
    override = f"--override {sanitize(cluster)}"
    if not checks or NameTyped.name in checks:
        return f"override with {override}"

    return (
        f"to accept the risk, add --waive {sanitize(','.join(checks))}; {override} also waives other checks"
    )
