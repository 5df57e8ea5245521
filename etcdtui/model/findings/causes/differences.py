"""Compares the settings of a node with its last good start and with the members that serve."""

import contextlib
import re
from collections.abc import Iterator
from typing import NamedTuple

from etcdtui.errors import UsageError
from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import names
from etcdtui.model.findings.causes.incident import Incident, is_running, peer_urls
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.redaction import is_harmless
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.settings.values import TYPES, is_per_member, is_same, parse_value

DATA_SETTINGS = ("data-dir", "wal-dir")
"""Another value is safe only if the data is known to be there, so `differences` leaves them out."""
_REPLACED_DEFAULTS = {
    ("advertise-client-urls", "http://localhost:2379"): "listen-client-urls",
    ("initial-advertise-peer-urls", "http://localhost:2380"): "listen-peer-urls",
}
"""If etcd listens on 0.0.0.0, it advertises and logs its host's address instead of these values."""


class Difference(NamedTuple):
    name: str
    value: str | None
    """None if the setting is absent. That also applies to `expected`."""
    expected: str | None
    source: str
    """Says where `expected` comes from, such as ``n1, n2 have 1000``."""


def differences(incident: Incident, row: EndpointRow) -> dict[str, Difference]:
    """Return the unusual settings by name. A value with which the node has served before is not unusual."""
    changed = {difference.name: difference for difference in since_good_start(incident, row)}
    good = incident.good_start(row)
    starts = incident.node(row).starts
    proven = good.settings.keys() - changed.keys() if good and good is not starts[-1] else ()
    odd = {
        difference.name: difference
        for difference in from_references(incident, row)
        if difference.name not in proven
    }
    if not incident.has_changed(row, *incident.node(row).sources):
        # Hosts may have different layouts, and every error about a file has its path.
        odd = {
            name: difference
            for name, difference in odd.items()
            if not (name.endswith("-file") and difference.value)
        }
    if incident.settings(row).get("initial-cluster-state") == "existing":
        # Every member that was added has it. With ``new``, it could found a second cluster.
        odd.pop("initial-cluster-state", None)
    for name in DATA_SETTINGS:
        odd.pop(name, None)
        changed.pop(name, None)
    # The node's own earlier path or URL is more certain than one derived from other members.
    return changed | odd | {name: difference for name, difference in changed.items() if is_per_member(name)}


def since_good_start(incident: Incident, row: EndpointRow) -> Iterator[Difference]:
    settings = incident.settings(row)
    good = incident.good_start(row)
    if good is None or not settings.values:
        return
    last = incident.node(row).starts[-1].settings
    for name, old in good.settings.items():
        value = settings.get(name) or None
        listener = _REPLACED_DEFAULTS.get((name, value or ""))
        if listener and "//0.0.0.0:" in settings.get(listener):
            has_changed = old != last.get(name, old)
        elif value is not None:
            has_changed = not _are_equal(name, value, old)
        else:
            # etcd logs its defaults, so an absent setting has changed only if the logged value has.
            has_changed = settings.is_complete and old != ("" if "-file" in name else last.get(name, old))
        if has_changed and name != "etcd-version":
            with contextlib.suppress(UsageError):
                expected = parse_value(name, old) if old and name in TYPES else old
                source = f"its last good start had {expected or 'none'}"
                yield Difference(name, value, expected or None, source)


def from_references(incident: Incident, row: EndpointRow) -> Iterator[Difference]:
    """Yield the settings on which all references agree, apart from their own names and addresses."""
    member_settings = incident.settings(row)
    references = incident.references(row)
    if not references and not is_running(row):
        # Without a quorum no member serves, but etcd has accepted the settings of a member that runs.
        references = [other for other in incident.rows if is_running(other) and incident.is_member(other)]
    others = [other for other in references if _is_model(incident.settings(other))]
    if not others or not member_settings.values or (len(others) < 2 and incident.serves(row)):
        return
    for name in sorted({*member_settings.values, *incident.settings(others[0]).values}):
        values = [_value(incident, other, name) for other in others]
        if len(set(values)) > 1:
            values = [_translated(incident, _value(incident, other, name), other, row) for other in others]
        value = _value(incident, row, name)
        expected = values[0]
        is_agreed = len(set(values)) == 1 and (len(others) > 1 or not is_per_member(name))
        is_known = (value is not None or member_settings.is_complete) and "password" not in name
        can_be_shown = expected is None or is_harmless(name)
        if is_agreed and is_known and can_be_shown and not _are_equal(name, value, expected):
            source = f"it is not set on {names(others)}"
            if expected is not None:
                source = f"it needs {expected} to match {names(others)}"
            yield Difference(name, value, expected, source)


def _is_model(settings: MemberSettings) -> bool:
    """A member that runs may have been given the same wrong edit for its next start."""
    return settings.is_complete and not settings.wrong_values


def _value(incident: Incident, row: EndpointRow, name: str) -> str | None:
    setting = incident.settings(row).values.get(name)
    return setting.value if setting else None


def _translated(incident: Incident, value: str | None, source: EndpointRow, row: EndpointRow) -> str | None:
    """Replace the source's name and addresses in a value with the row's."""
    pairs = zip(_identity(incident, source), _identity(incident, row), strict=True)
    words = {old: new for old, new in pairs if old and new}
    pattern = "|".join(map(re.escape, sorted(words, key=len, reverse=True)))
    return value and re.sub(rf"(?<![^\W_])({pattern})(?![^\W_])", lambda match: words[match[0]], value)


def _identity(incident: Incident, row: EndpointRow) -> tuple[str, str, str]:
    address = next(map(parse_address, peer_urls(row, incident.members)), None)
    return row.name, address.host if address else "", peer_ip(incident, row)


def peer_ip(incident: Incident, row: EndpointRow) -> str:
    """Return the node's own address to which its peer URL leads; empty if that is unknown."""
    node_addresses = incident.node(row).addresses
    for url in peer_urls(row, incident.members):
        probes = filter(None, (node.probes.get(url) for node in incident.evidence.values()))
        known = {address for probe in probes for address in probe.addresses}
        if (address := parse_address(url)) and (common := set(node_addresses) & {address.host, *known}):
            return min(common)
    return node_addresses[0] if len(node_addresses) == 1 else ""


def _are_equal(name: str, first: str | None, second: str | None) -> bool:
    if first is None or second is None or not is_per_member(name):
        return is_same(name, first, second)
    return {url.rstrip("/") for url in split_urls(first)} == {url.rstrip("/") for url in split_urls(second)}
