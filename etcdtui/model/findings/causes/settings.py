"""Finds the setting that breaks a member. A setting is blamed only if it is unusual and fits the failure."""

import re
from collections.abc import Sequence
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow, State
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.differences import (
    DATA_SETTINGS,
    Difference,
    differences,
    peer_ip,
    since_good_start,
)
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running, mentions, peer_urls
from etcdtui.model.findings.causes.links import covers, own_link
from etcdtui.model.findings.causes.reported import missing_mount
from etcdtui.model.findings.causes.unknown import frequent_error
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.startup_errors import recognize
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.observed.network import Layer
from etcdtui.model.redaction import is_harmless, public_value
from etcdtui.model.settings.effective import is_enabled, moved_peer_urls
from etcdtui.model.settings.member import REMOVE_ONE, Flaw
from etcdtui.model.settings.urls import split_urls, url_repair
from etcdtui.model.settings.values import QUOTA, TYPES, WORKING_RANGES, is_per_member, parse_value
from etcdtui.model.state.advertised import advertises_loopback, is_loopback
from etcdtui.model.state.space import is_unusable_quota

_REQUEST_LIMITS = ("max-request-bytes", "max-txn-ops", "max-concurrent-streams")
_HARMLESS_WHILE_RUNNING = re.compile(r"initial-.*|name|log.*|.*compact.*|.*metrics.*|.*snapshot.*|quota-.*")
_SECURITY = re.compile(r".*(allowed-.*|crl-file|cert-auth|auto-tls)|tls-.*|cipher-suites")


def moved_data(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a member that looks for its data in the wrong place. Replacing it would discard the data."""
    good = incident.good_start(row)
    is_empty = incident.started_empty(row)
    others_have_data = not all(map(incident.started_empty, incident.references(row)))
    if not incident.is_member(row) or missing_mount(incident, row):
        return None
    if good is None:
        return _wal_where_others_have_it(incident, row)
    if incident.serves(row) and (others_have_data or not is_empty):
        return None
    old = [good.settings.get(name, "") for name in DATA_SETTINGS]
    moved = [difference for difference in since_good_start(incident, row) if difference.name in DATA_SETTINGS]
    new = [incident.settings(row).get(name) for name in DATA_SETTINGS]
    # A WAL directory that has stayed says nothing about the database.
    has_database = incident.node(row).files.get(f"{new[0].rstrip('/')}/member/snap/db", True) is not None
    was_copied = incident.has_wal(row, *new) and not is_empty and has_database
    if not moved or was_copied or not incident.has_wal(row, *old):
        return None
    if old[1] and old[1] == new[1]:
        return _data_left_behind(incident, row, moved, f"database is still in {old[0]}")
    return _data_left_behind(incident, row, moved, f"WAL is still in {old[1] or old[0]}")


def _wal_where_others_have_it(incident: Incident, row: EndpointRow) -> Cause | None:
    """Without a log, compare with the members that have the same data-dir, and so another host."""
    data_dir, wal_dir = map(incident.settings(row).get, DATA_SETTINGS)
    if is_running(row) or not data_dir or incident.has_wal(row, data_dir, wal_dir):
        return None

    for other in incident.references(row):
        theirs = incident.settings(other)
        usual = theirs.get("wal-dir")
        is_comparable = theirs.is_complete and theirs.get("data-dir") == data_dir
        if is_comparable and incident.has_wal(row, data_dir, usual):
            moved = Difference(
                "wal-dir", wal_dir or None, usual or None, f"{other.name} has {usual or 'none'}"
            )
            return _data_left_behind(incident, row, [moved], f"WAL is still in {usual or data_dir}")
    return None


def _data_left_behind(
    incident: Incident, row: EndpointRow, moved: Sequence[Difference], left_behind: str
) -> Cause:
    cause = blame(incident, row, moved, "does not use its data")
    return replace(
        cause,
        code=Code.DATA_DIR_CHANGED,
        reason=f"Its {left_behind}. Do not replace the member or restore a snapshot.",
        explains=(*cause.explains, *incident.problems("data loss", "restored data", "cluster ID", "data")),
    )


def set_twice(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a setting that is both a flag and a variable. Its value is not at fault."""
    twice = [problem.text for problem in incident.settings(row).problems if problem.flaw is Flaw.SET_TWICE]
    if not twice or is_running(row):
        return None
    text = f"{row.name} does not start: {'; '.join(twice)}"
    step = on_node(row.name, REMOVE_ONE)
    return Cause(Code.SETTING_BLOCKS_START, "twice", (row,), text, "", (step,), needs_restart=True)


def rejected_setting(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report an unusual setting that an error names."""
    if incident.serves(row):
        return None
    settings = incident.settings(row)
    unusual = differences(incident, row)
    # Each error to show comes with the text that may name a setting.
    errors = {} if is_running(row) else _errors(incident, row)
    invalid = (
        finding
        for finding in incident.problems("certificates")
        if finding.code is not Code.CERTIFICATE_EXPIRING
    )
    errors |= {finding.message: _terms(finding) for finding in invalid}
    causes: list[Cause] = []
    for error, terms in errors.items():
        if named := [
            difference
            for difference in unusual.values()
            if is_named(terms, difference.name, difference.value)
        ]:
            causes.append(blame(incident, row, named, "" if causes else _failure(row), error))
            unusual = {name: difference for name, difference in unusual.items() if difference not in named}
    if causes:
        # etcd exits at the first wrong setting, but all of them have to be corrected.
        return replace(
            causes[0],
            message="; also, ".join(cause.message for cause in causes),
            steps=tuple(step for cause in causes for step in cause.steps),
            explains=tuple(finding for cause in causes for finding in cause.explains),
        )
    # If all members have a new restriction, none is unusual. The certificates have worked before.
    if is_running(row) and is_edited(incident, row):
        for error, terms in errors.items():
            rules = [name for name in filter(_SECURITY.fullmatch, settings.values) if mentions(terms, name)]
            if rules:
                return _to_check(incident, row, rules, error)
    return None


def wrong_listener(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report listen URLs that do not cover the advertised URLs, if those do not work."""
    settings = incident.settings(row)
    node = incident.node(row)
    listed = peer_urls(row, incident.members)
    unusual = differences(incident, row)
    # A member that has moved on purpose needs a new entry in the member list, which needs a quorum.
    can_move = incident.state.leader_id is not None or bool(settings.moved)
    if not settings.is_complete or (can_move and moved_peer_urls(settings, listed)):
        return None
    for side, urls in (("peer", listed), ("client", split_urls(settings.get("advertise-client-urls")))):
        name = f"listen-{side}-urls"
        wanted = list(filter(None, map(parse_address, urls)))
        default = f"http://localhost:{2380 if side == 'peer' else 2379}"
        listeners = list(filter(None, map(parse_address, split_urls(settings.get(name, default)))))
        if any(map(url_repair, split_urls(settings.get(name)))):
            continue
        if not wanted or any(
            listener.scheme == address.scheme and covers(listener, address, node.addresses)
            for listener in listeners
            for address in wanted
        ):
            continue
        if not _is_broken(incident, row, wanted[0].url) and not is_named(incident.exit_error(row), name, ""):
            continue
        address, host = wanted[0], peer_ip(incident, row) or "0.0.0.0"  # noqa: S104
        expected = address.url if is_loopback(address.url) else address._replace(host=host).url
        derived = Difference(name, settings.get(name) or None, expected, f"needs {expected}")
        suspect = unusual.get(name) or unusual.get(f"advertise-{side}-urls") or derived
        return blame(incident, row, [suspect], f"does not listen at its {side} URL {address.url}")
    return None


def wrong_advertised_url(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report an unusual client URL that does not lead to the member."""
    difference = differences(incident, row).get("advertise-client-urls")
    urls = list(filter(parse_address, split_urls(difference.value or ""))) if difference else []
    if difference is None or not urls or not is_running(row):
        return None
    others = [incident.settings(other).get(difference.name) for other in incident.rows if other is not row]
    schemes = {url.partition(":")[0] for url in split_urls(incident.settings(row).get("listen-client-urls"))}
    probes = list(filter(None, (node.probes.get(urls[0]) for node in incident.evidence.values())))
    if (
        (probes and all(probe.failed for probe in probes))
        or difference.value in others
        or (schemes and urls[0].partition(":")[0] not in schemes)
        or (all(map(is_loopback, urls)) and not all(map(is_loopback, peer_urls(row, incident.members))))
    ):
        return blame(incident, row, [difference], "advertises a client URL that does not lead to it")
    return None


def loopback_client_url(incident: Incident, row: EndpointRow) -> Cause | None:
    """Advise an only member that accepts remote clients, and tells them to connect to themselves."""
    listeners = split_urls(incident.settings(row).get("listen-client-urls"))
    is_open = not all(map(is_loopback, filter(parse_address, listeners)))
    if len(incident.members) != 1 or not is_open or not advertises_loopback(row.member):
        return None
    return Cause(
        Code.LOOPBACK_ADVERTISED,
        "",
        (),
        f"{row.name} accepts remote clients, but advertises only a loopback address",
        "Clients that follow the member list, such as Patroni, then connect to their own machine.",
        ("for such clients, set advertise-client-urls to an address that they can reach",),
        is_warning=True,
        is_advice=True,
    )


def forced_new_cluster(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report nodes that have split from each other. Removing the flag does not undo that."""
    settings = incident.settings(row)
    split = incident.problems("membership")
    removed = incident.problems("removed member") if len(incident.members) == 1 else []
    if not is_enabled(settings, "force-new-cluster") or not (split or removed) or not is_running(row):
        return None
    where = settings.values["force-new-cluster"].where
    text = f"{row.name} runs with force-new-cluster ({where}), so it has removed all other members"
    rejoin = "keep the data of the other nodes, and add them as new members if this member has all writes"
    steps = split[0].manual if split else (rejoin,)
    return Cause(
        Code.FORCED_NEW_CLUSTER,
        "force-new-cluster",
        (row,),
        f"split brain: {text}" if split else text,
        ""
        if split
        else "It does that at every start, so members that are added again would be removed again.",
        (on_node(row.name, f"remove `force-new-cluster` from {where}"), *steps),
        explains=(*removed, *incident.problems("membership", "nodes", "data", "number of voters")),
    )


def low_limit(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a quota or a request limit that makes a running member reject ordinary requests."""
    if not is_running(row):
        return None

    unusual = differences(incident, row)
    alarms = incident.with_code(Code.ALARM_NOSPACE)
    size_findings = incident.problems("database size") if alarms else []
    limits = (*_REQUEST_LIMITS, QUOTA) if alarms else _REQUEST_LIMITS
    for name in limits:
        value = incident.settings(row).get(name)
        difference = unusual.get(name)
        if not value.isdecimal():
            continue
        # A small quota with which the member has worked is no fault: freeing space helps.
        if name == QUOTA and not (difference or is_edited(incident, row) or is_unusable_quota(int(value))):
            continue

        lowest, if_lower, *_ = WORKING_RANGES[name]
        is_low = 0 < int(value) < int(parse_value(name, lowest))
        status = row.reading.answer
        if is_low or (name == QUOTA and difference and status and 0 < int(value) < status.db_size * 1.1):
            difference = difference or Difference(
                name, value, None, f"it needs at least {lowest}" if alarms else if_lower
            )
            cause = blame(incident, row, [difference], "has a limit that is too low")
            return replace(
                cause,
                code=Code.LIMIT_TOO_LOW,
                remedies=(_remedy(difference, override=len(incident.members) == 1),),
                explains=(*cause.explains, *alarms, *size_findings),
                is_warning=incident.serves(row) and not alarms,
            )
    return None


def _has_clearer_error(incident: Incident, row: EndpointRow) -> bool:
    """Some errors say more than a guess at a setting."""
    if is_running(row):
        return incident.lacks_client_certificate(row)
    specific = (
        Code.VERSION_INCOMPATIBLE,
        Code.DISK_FULL,
        Code.DISK_FAILING,
        Code.DATA_DIR_LOCKED,
        Code.PORT_IN_USE,
    )
    return any(finding.row == row.key for finding in incident.with_code(*specific))


def unusual_setting(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report the unusual settings of a member whose failure nothing else explains."""
    error = frequent_error(incident, row) if is_running(row) else incident.exit_error(row)
    has_changed = is_edited(incident, row)
    if row.state is State.NOT_PERMITTED or _has_clearer_error(incident, row):
        return None
    if incident.serves(row) or has_changed is False or not (error or is_running(row)):
        return None
    is_accepted = incident.node(row).trial == "" and not incident.lacked_peers(row)
    # The URLs for clients play no part in a handshake between peers.
    fails_handshake = any(link.failed is Layer.TLS and row.name in link[:2] for link in incident.links)
    suspects = [
        difference
        for difference in differences(incident, row).values()
        if not (is_running(row) and _HARMLESS_WHILE_RUNNING.fullmatch(difference.name))
        if not (fails_handshake and is_running(row) and difference.name.endswith("-client-urls"))
        if has_changed or not is_per_member(difference.name)
        if not (is_accepted and not is_per_member(difference.name))
    ]
    if not suspects:
        return None
    cause = blame(incident, row, suspects, _failure(row), error or own_link(incident, row).detail)
    return replace(cause, reason="", verify=incident.read_log(row))


def tls_restriction(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report the settings that restrict TLS, if handshakes fail since the configuration has changed."""
    error = frequent_error(incident, row)
    if "tls:" not in error or not is_edited(incident, row) or _has_clearer_error(incident, row):
        return None
    names = filter(_SECURITY.fullmatch, incident.settings(row).values)
    return _to_check(incident, row, [name for name in names if not name.endswith("cert-auth")], error)


def _to_check(incident: Incident, row: EndpointRow, names: Sequence[str], error: str) -> Cause | None:
    if not names:
        return None
    values = incident.settings(row).values
    suspects = [Difference(name, values[name].value, None, "") for name in names]
    removal = f"remove {' and '.join(names)} from {values[names[0]].where}"
    step = on_node(row.name, f"{removal}, or use values that all members and their certificates support")
    cause = blame(incident, row, suspects, _failure(row), error)
    return replace(cause, steps=(step,), reason="", verify=incident.read_log(row))


def _is_broken(incident: Incident, row: EndpointRow, url: str) -> bool:
    """Return whether a URL fails. It may work although etcd listens elsewhere, through a proxy or NAT."""
    probes = list(filter(None, (node.probes.get(url) for node in incident.evidence.values())))
    if not is_running(row):
        error = incident.exit_error(row)
        node_addresses = incident.node(row).addresses
        has_moved = "cannot assign" in error and not any(
            mentions(url.partition("//")[2], ip) for ip in node_addresses
        )
        return "listen tcp" in error and not has_moved
    is_silent = url.rstrip("/") == row.endpoint.rstrip("/") and not row.reading.answered
    return is_silent or (bool(probes) and all(probe.failed for probe in probes))


def is_edited(incident: Incident, row: EndpointRow) -> bool | None:
    return incident.has_changed(row, *incident.node(row).sources)


def _errors(incident: Incident, row: EndpointRow) -> dict[str, str]:
    """Return the reasons why a member does not start, each with the terms that may name a setting."""
    error = incident.exit_error(row)
    failure = recognize(error)
    # The other members' values for a first start are older than the member list.
    implied = failure.settings if failure and not failure.is_of_first_start else ()
    terms = " ".join((error, *(implied or ())))
    return {error: terms} | {problem.text: problem.terms for problem in incident.settings(row).problems}


def _terms(finding: Finding) -> str:
    return " ".join((*finding.members, *finding.terms))


def is_named(error: str, name: str, value: str | None) -> bool:
    """Return whether an error has the name of a setting, also as a Go field, or a distinctive value."""
    words = [re.sub(r"^\w+://", "", part) for part in split_urls(value or "") if is_harmless(name)]
    text = error.replace("://", " ")
    if any(len(word) > 3 and word not in ("true", "false") and mentions(text, word) for word in words):
        return True
    pattern = rf"(?i)(?<![\w/])(?<!\w-){re.escape(name).replace(re.escape('-'), '[-_ ]?')}(?![\w-])"
    return re.search(pattern, error) is not None


def _failure(row: EndpointRow) -> str:
    return "does not serve" if is_running(row) else "does not start"


def _remedy(difference: Difference, *, override: bool) -> Remedy:
    """Return the change of a setting. The only member can restart only with an override."""
    if difference.expected is None or difference.name not in TYPES:
        return Remedy("settings-unset", options=(("names", difference.name),), override=override)
    return Remedy(
        "settings-set", options=(("settings", f"{difference.name}={difference.expected}"),), override=override
    )


def blame(
    incident: Incident, row: EndpointRow, suspects: Sequence[Difference], failure: str, error: str = ""
) -> Cause:
    """Return a cause with the error, the value of each suspect, and the edit in its file."""
    values = incident.settings(row).values
    texts: list[str] = []
    steps = []
    for name, value, expected, source in suspects:
        where = (values.get(name) or [*values.values()][-1]).where if values else "its configuration"
        text = f"{name} is not set" if value is None else f"it has {name}={public_value(name, value)}"
        if f"{name}={value}" in error:
            # The comparison has to follow the error, which already shows the value.
            texts.insert(0, source)
        else:
            texts.append(f"{text}, but {source}" if source else text)

        edit = f"remove `{name}` from" if expected is None else f"set `{name}={expected}` in"
        steps.append(on_node(row.name, f"{edit} {where}"))
    related = incident.problems("settings", "certificates", "peer URLs", "advertised addresses", "compaction")
    return Cause(
        Code.SETTING_BREAKS_MEMBER,
        suspects[0].name,
        (row,),
        (failure and f"{row.name} {failure}: ") + "; ".join(filter(None, (error, *texts))),
        "",
        tuple(steps),
        needs_restart=True,
        edits_settings=True,
        explains=tuple(
            finding
            for finding in related
            for suspect in suspects
            if is_named(_terms(finding), suspect.name, suspect.value)
            or (finding.check == "peer URLs" and suspect.name.endswith("-urls"))
        ),
    )
