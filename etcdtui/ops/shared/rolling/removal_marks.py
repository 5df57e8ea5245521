"""The precondition of an upgrade to etcd 3.6, the first version that reads the membership from the database.

etcd 3.5.36 marks current members as removed if it replays their joins on a database of 3.4. A member that
starts 3.6 on such a database tells the others that they were removed, and they exit.
"""

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.storage.database import DAMAGED, Database, read_database
from etcdtui.model.cluster import ClusterState
from etcdtui.model.releases.upgrade import lowest
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.rolling import VersionChange
from etcdtui.ops.engine.answers import Refusal, refusal_of
from etcdtui.ops.engine.node_data import read_data
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.rolling.version_change import target_version
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.download import snapshot_of
from etcdtui.suggestions import Command


def check_removal_marks(facts: Facts) -> Answers:
    """Refuse to give 3.6 to a node whose database marks a current member as removed."""
    target = target_version(facts)
    if target is None or target.minor != (3, 6) or facts.is_diagnosis:
        return
    oldest = lowest(facts.state)
    all_respond = all(row.reading.answered for row in facts.state.rows)
    if all_respond and oldest is not None and oldest.minor >= target.minor:
        return

    nodes = [step.node for step in facts.steps if isinstance(step.args, VersionChange)]
    on_disk = {} if facts.provider.inspector.needs_helper_pod else read_data(facts.provider, nodes)
    affected = []
    for node in nodes:
        data: StoredData | Database | Unknown | None = on_disk.get(node)
        if not isinstance(data, StoredData):
            data = _streamed_database(facts, node)
        if isinstance(data, Unknown):
            if _has_run_36(facts.state, node):
                continue
            problem = f"the data of {node} may mark current members as removed, and etcd 3.6 would evict them"
            text = f"{problem}: first make its database readable ({data.reason})"
            yield refusal_of(Risk.DEFECTIVE_VERSION, sanitize(text, 500))
        elif _marks_current_member(data, facts.state):
            affected.append(sanitize(node))

    if affected:
        problem = f"the data of {name_list(affected)} marks current members as removed"
        advice = f"stop the clients, and clear the marks with {Command('snapshot save')} and a restore"
        yield Refusal(f"{problem}, so etcd 3.6 would evict them", hint=advice)


def _has_run_36(state: ClusterState, node: str) -> bool:
    """Return whether a node is past the upgrade, so that its marks would have had their effect."""
    if (row := state.row_of_node(node)) is None or row.node is None:
        return False
    status = row.reading.status
    return minor_version(status.version if status else row.node.etcd_version) >= (3, 6)


def _streamed_database(facts: Facts, node: str) -> Database | Unknown:
    row = facts.state.row_of_node(node)
    reader = facts.request.reader
    if row is None or (status := row.reading.answer) is None or reader is None:
        return Unknown("its member does not respond")

    try:
        with snapshot_of(reader(row.endpoint), status.db_size) as file:
            return read_database(file)
    except EtcdtuiError as error:
        return Unknown(error.message)
    except DAMAGED as error:
        return Unknown(f"it is damaged: {error}")


def _marks_current_member(data: StoredData | Database, state: ClusterState) -> bool:
    if state.members_known and not state.members_error:
        current = {member.id for member in state.members}
    else:
        current = {member for member, _ in data.peers}
    return not current.isdisjoint(data.removed)
