"""Causes that the logged starts of the members show."""

from collections.abc import Iterator

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.causes.differences import DATA_SETTINGS, since_good_start
from etcdtui.model.findings.causes.incident import Cause, Incident
from etcdtui.model.findings.causes.search import Search
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Remedy
from etcdtui.model.observed.facts import DAY
from etcdtui.model.settings.values import is_same
from etcdtui.model.text import duration


def restored_snapshot(search: Search) -> Iterator[Cause]:
    """Report a restore that has lowered the revision, unless an earlier diagnosis has recorded more."""
    incident = search.incident
    state = incident.state
    leader = state.leader_row.reading.answer if state.leader_row else None
    if leader is None or not leader.revision or incident.with_code(Code.REVISION_WENT_BACK):
        return
    for row in filter(incident.serves, incident.rows):
        node = incident.node(row)
        # The start that began with the member's current data.
        origins = [start for start in node.starts if start.is_restored or not start.had_data]
        if not origins or not (start := origins[-1]).is_restored:
            continue
        age = state.wall_time - node.our_time(start.began_at)
        if age < DAY and leader.revision < start.earlier_revision:
            yield Cause(
                Code.REVISION_WENT_BACK,
                "",
                (),
                f"an older snapshot was restored {duration(age)} ago: "
                f"the revision fell from at least {start.earlier_revision} to {leader.revision}",
                is_warning=True,
            )
            return


def outdated_settings(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a failing process whose settings have been corrected since it started."""
    node = incident.node(row)
    if incident.serves(row) or not node.starts or any(since_good_start(incident, row)):
        return None
    start = node.starts[-1]
    outdated = [
        setting
        for name, setting in incident.settings(row).values.items()
        if name in start.settings and not is_same(name, setting.value, start.settings[name])
        if (file := node.files.get(setting.where)) and 0 < start.began_at < file.changed
    ]
    if not outdated or any(setting.name in DATA_SETTINGS for setting in outdated):
        return None
    first = outdated[0]
    return Cause(
        Code.SETTING_BREAKS_MEMBER,
        f"outdated {row.name}",
        (row,),
        f"{row.name} runs with outdated settings: it started with {first.name}={start.settings[first.name]}, "
        f"and {first.where} now has {first.value}",
        steps=(f"restart etcd on {row.name}",),
        remedies=(Remedy("restart-node", row.key),),
    )
