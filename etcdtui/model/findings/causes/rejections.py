"""Names the host, file, setting and value behind an error with which etcd rejects its settings."""

import re
from collections.abc import Iterator
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow, Member
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.differences import Difference
from etcdtui.model.findings.causes.exits import may_start
from etcdtui.model.findings.causes.incident import Cause, Incident
from etcdtui.model.findings.causes.last_run import still_fails
from etcdtui.model.findings.causes.settings import blame, is_edited, is_named
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import Trait, has_trait
from etcdtui.model.findings.startup_errors import Failure, recognize
from etcdtui.model.health import Step
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import describe, flag_name
from etcdtui.model.settings.urls import cluster_entries, split_urls, valid_urls
from etcdtui.model.settings.values import is_per_member, is_setting
from etcdtui.model.text import sanitize

_NAME_IN_ERROR = re.compile(r"(?:(?<![\w-])--?|\bETCD_|configYAML\S*\.|setting up )([A-Za-z][\w-]+)")
_PEER_URLS = "initial-advertise-peer-urls"


def wrong_identity(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a name, peer URL or initial-cluster that keeps a new member from its first start."""
    settings = incident.settings(row)
    error = incident.exit_error(row)
    failure = recognize(error)
    is_rejected = failure is not None and failure.is_of_first_start
    if not settings.get("name") or not (is_rejected or _lists_no_peer(incident, row)):
        return None
    if _has_lost_data(incident, row):
        return None

    if row.member is not None and not row.member.started:
        suspects = list(_from_member_list(incident, row, row.member))
    elif not incident.state.members_known:
        suspects = list(_from_own_list(settings, incident.node(row).addresses))
    else:
        return None
    return blame(incident, row, suspects, "cannot join", error) if suspects else None


def _has_lost_data(incident: Incident, row: EndpointRow) -> bool:
    """A member that has run gets the errors of a first start only without its WAL. No edit helps then."""
    has_run = row.member is not None and row.member.started
    own = (finding for finding in incident.findings if finding.is_problem and finding.row == row.key)
    return has_run or any(has_trait(finding, Trait.DATA_GONE) for finding in own)


def _lists_no_peer(incident: Incident, row: EndpointRow) -> bool:
    others = {url for member in incident.members if member != row.member for url in member.peer_urls}
    listed = {url for _, url in _entries(incident.settings(row))}
    return incident.lacked_peers(row) and bool(others) and others.isdisjoint(listed)


def _entries(settings: MemberSettings) -> list[tuple[str, str]]:
    return cluster_entries(settings.get("initial-cluster"))


def _from_member_list(incident: Incident, row: EndpointRow, added: Member) -> Iterator[Difference]:
    settings = incident.settings(row)
    if set(split_urls(settings.get(_PEER_URLS))) != set(added.peer_urls):
        if settings.is_complete:
            urls = ",".join(added.peer_urls)
            yield Difference(_PEER_URLS, settings.get(_PEER_URLS) or None, urls, f"it was added with {urls}")
        return

    suspects = []
    names = {member: member.label for member in incident.members if member != added}
    name = settings.get("name")
    if name in names.values():
        # etcd reads all entries with one name as one member.
        free = row.name if row.name not in names.values() else f"{name}-{added.hex_id[:4]}"
        suspects.append(Difference("name", name, free, "another member has the same name"))
        name = free

    names[added] = name
    entries = sorted(f"{label}={url}" for member, label in names.items() for url in member.peer_urls)
    value = settings.get("initial-cluster")
    # etcd takes a blank after a comma for a part of the name.
    if entries != sorted(value.split(",")):
        expected = ",".join(entries)
        suspects.append(Difference("initial-cluster", value or None, expected, "that is not the member list"))

    if suspects and incident.value_of(row, "initial-cluster-state") in ("", "new"):
        state = settings.get("initial-cluster-state") or None
        suspects.append(Difference("initial-cluster-state", state, "existing", "joining needs existing"))
    yield from suspects


def _from_own_list(settings: MemberSettings, addresses: tuple[str, ...]) -> Iterator[Difference]:
    """Find the host's entry in initial-cluster. Only an entry with one of its addresses is certain."""
    entries = _entries(settings)
    local = [(name, url) for name, url in entries if (at := parse_address(url)) and at.host in addresses]
    if len(local) != 1 or not settings.is_complete:
        return

    name, url = local[0]
    if settings.get("name") not in dict(entries):
        yield Difference("name", settings.get("name"), name, f"initial-cluster calls this host {name}")
    if valid_urls(settings.get(_PEER_URLS)) != (url,):
        source = f"initial-cluster has {url} for this host"
        yield Difference(_PEER_URLS, settings.get(_PEER_URLS) or None, url, source)


def rejected(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a rejection for which no other member and no earlier start shows the right value."""
    settings = incident.settings(row)
    error = incident.exit_error(row)
    failure = recognize(error)
    if failure is None or failure.settings is None or incident.lacked_peers(row):
        return None
    if failure.is_of_first_start and _has_lost_data(incident, row):
        return None

    suspects = _suspects(settings, failure, error)
    related = tuple(finding for finding in incident.with_code(failure.code) if finding.row == row.key)
    if fact := _correction(incident, row, failure, suspects):
        return replace(may_start(incident, row, fact), explains=related)

    # etcd exits at the first wrong setting, but all of them have to be corrected.
    problems = settings.wrong_values
    facts = [problem.text for problem in problems] or [_value_of(incident, row, name) for name in suspects]
    subject = sanitize(" or ".join(suspects)) or "the settings"

    steps: list[Step]
    if pod := incident.node(row).pod:
        edit = failure.in_pod or f"correct {subject}: {failure.repair}"
        steps = [pod.manifest.change(edit, "extraEnvVars")]
    elif problems:
        steps = [on_node(row.name, problem.step) for problem in problems]
    else:
        steps = [on_node(row.name, f"correct {subject} in {_files(settings, suspects)}: {failure.repair}")]

    proof = still_fails(incident, row)
    return Cause(
        Code.SETTING_BREAKS_MEMBER if is_edited(incident, row) else failure.code,
        f"{failure.pattern} {suspects}",
        (row,),
        f"{row.name} does not start: {error}",
        steps=tuple(steps),
        needs_restart=True,
        explains=related,
        proof=proof,
        verify="" if proof or problems else incident.read_log(row),
        facts=tuple(filter(None, facts)),
    )


def _suspects(settings: MemberSettings, failure: Failure, error: str) -> list[str]:
    """Return the settings at fault. A setting whose value the error quotes is preferred."""
    named = [flag_name(word) for word in _NAME_IN_ERROR.findall(error)]  # text of etcd
    candidates = [name for name in named if is_setting(name) or name in settings.values]
    candidates += failure.settings or ()
    if not candidates:
        return [name for name, setting in settings.values.items() if is_named(error, name, setting.value)]

    present = [name for name in candidates if name in settings.values]
    quoted = [name for name in present if len(settings.get(name)) > 3 and settings.get(name) in error]
    if quoted and not failure.is_of_first_start:
        candidates = quoted
    elif present and settings.is_complete:
        candidates = present
    return list(dict.fromkeys(candidates))


def _correction(incident: Incident, row: EndpointRow, failure: Failure, suspects: list[str]) -> str:
    """Return the sign that the error is older than the settings. In a restart loop it is current."""
    node = incident.node(row)
    if node.trial or incident.settings(row).problems or node.is_pod:
        return ""
    if row.node is None or row.node.is_restarting or not row.node.run_state.has_ended:
        return ""

    # A trial start has its own name, URLs and directories.
    if node.trial == "" and not failure.is_of_first_start and not any(map(is_per_member, suspects)):
        return "a trial start with its current settings succeeds"
    for path in node.sources:
        if (file := node.files.get(path)) and 0 < node.last_logged < file.changed:
            return f"{path} has changed since then"
    return ""


def _value_of(incident: Incident, row: EndpointRow, name: str) -> str:
    setting = incident.settings(row).values.get(name)
    if setting is not None:
        return f"{row.name} has {describe(setting)}"
    # A start script hides the settings, but etcd has logged some of them.
    value = incident.value_of(row, name)
    if value is None:
        return ""
    return f"{row.name} has {name}={value}" if value else f"{name} is not set on {row.name}"


def _files(settings: MemberSettings, suspects: list[str]) -> str:
    """Return the files that have these settings, or else the file that has most of the others."""
    files = dict.fromkeys(settings.values[name].where for name in suspects if name in settings.values)
    places = [setting.where for setting in settings.values.values()]
    return sanitize(" and ".join(files) or max(places, key=places.count, default="its configuration"))
