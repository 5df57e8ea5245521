"""Adds the values to a finding that blames settings without showing them."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.causes.incident import Incident
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.redaction import is_harmless, public_value
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.text import name_list, sanitize

_FAILED_STARTS = (
    Code.SETTING_BLOCKS_START,
    Code.INITIAL_CLUSTER_WRONG,
    Code.PEER_URL_MISMATCH,
    Code.START_FAILED,
)
_SEPARATE_CLUSTERS = (Code.CLUSTER_NEVER_FORMED, Code.OTHER_CLUSTER, Code.DUPLICATE_MEMBER_ID)
_ABOUT_INITIAL_CLUSTER = "find local name|member count is unequal"
"""Errors of etcd that do not name the flag."""


def with_values(incident: Incident, finding: Finding) -> Finding:
    if finding.follows:
        return finding

    facts: list[str] = []
    if finding.code in _SEPARATE_CLUSTERS:
        facts += _bootstrap_differences(incident)
    elif finding.code in _FAILED_STARTS:
        rows = [row for row in incident.rows if row.name in finding.members]
        # A problem of the settings already has its value.
        if rows and not incident.settings(rows[0]).problems:
            facts += _named_by_error(incident, rows[0])

    if not facts:
        return finding
    return replace(finding, message=f"{finding.message}; {sanitize('; '.join(facts), 400)}")


def _named_by_error(incident: Incident, row: EndpointRow) -> Iterator[str]:
    error = incident.exit_error(row)
    # A flag with an equals sign has its value in the error.
    names = re.findall(r"--([a-z][a-z-]+)(?![\w=-])", error)
    if re.search(_ABOUT_INITIAL_CLUSTER, error):
        names.append("initial-cluster")

    for name in dict.fromkeys(filter(is_harmless, names)):
        value = incident.value_of(row, name)
        if value:
            yield f"{row.name} has {name}={public_value(name, value)}"
        elif value is not None:
            yield f"{name} is not set on {row.name}"


def _bootstrap_differences(incident: Incident) -> Iterator[str]:
    """Compare the settings from which etcd derives the cluster ID. A member that joins ignores them."""
    founders = []
    added = []
    for row in incident.rows:
        initial_state = incident.value_of(row, "initial-cluster-state")
        if initial_state != "existing":
            founders.append(row)
        if initial_state in ("", "new") and row.member and not row.member.started:
            added.append(row.name)

    if added:
        yield f"initial-cluster-state is new on {name_list(added)}, but joining needs existing"
        return

    for name, default in (("initial-cluster", ""), ("initial-cluster-token", "etcd-cluster")):
        holders: dict[frozenset[str], list[str]] = {}
        for row in founders:
            value = incident.value_of(row, name)
            if value is not None:
                entries = frozenset(split_urls(public_value(name, value or default)))
                holders.setdefault(entries, []).append(row.name)

        if len(holders) > 1:
            yield f"{name} {', and '.join(_describe_sides(holders))}"
        elif frozenset() in holders:
            yield f"{name} is not set on {name_list(holders[frozenset()])}"


def _describe_sides(holders: Mapping[frozenset[str], list[str]]) -> Iterator[str]:
    """Leave out the entries that all members have, so that a typo stands out."""
    common = frozenset.intersection(*holders)
    disputed = frozenset.union(*holders) - common

    for entries, members in holders.items():
        if not entries:
            yield f"is not set on {name_list(members)}"
        elif entries == common:
            yield f'lacks "{",".join(sorted(disputed))}" on {name_list(members)}'
        else:
            verb = "has" if common else "is"
            yield f'{verb} "{",".join(sorted(entries - common))}" on {name_list(members)}'
