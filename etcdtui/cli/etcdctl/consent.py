"""Applies ``--override`` and ``--accept-data-loss`` to the refusals of etcdctl's commands."""

import argparse
from collections.abc import Iterable

from etcdtui.cli.etcdctl.cluster import SelectedCluster
from etcdtui.cli.etcdctl.lines import LineError
from etcdtui.exit_codes import OF_OUTCOME, REFUSED
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.consent import NO_CONSENT, Consent
lazy from etcdtui.ops.engine.plan import Result


def consent_of(args: argparse.Namespace) -> Consent:
    return Consent(args.override, bool(args.accept_data_loss))


def require_consent(cluster: SelectedCluster, args: argparse.Namespace, refusals: Iterable[Refusal]) -> None:
    """Raise LineError for the first refusal that the flags do not lift.

    Args:
        refusals: may raise LineError if its reads fail. An override also passes that.
    """
    name = cluster.profile.short_name
    consent = consent_of(args)
    if consent.names_other_cluster((cluster.provider.name, name)):
        consent = NO_CONSENT

    try:
        left = consent.refusals_left(refusals)
    except LineError:
        if consent.override is None:
            raise
        return
    if left:
        raise LineError(left[0].reason + _hint(left[0], name), REFUSED)


def error_of(result: Result) -> LineError:
    """Return the error for a plan that is not done."""
    return LineError(result.message + _hint(result, result.plan.short_name), OF_OUTCOME[result.outcome])


def _hint(refused: Refusal | Result, cluster: str) -> str:
    if refused.loses_data:
        return "; or give the data up with --accept-data-loss"
    return f"; override with --override={cluster}" if refused.overridable else ""
