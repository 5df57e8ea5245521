"""The precondition of an upgrade to etcd 3.6, the first version that reads the membership from the database.

etcd 3.5.36 marks current members as removed if it replays their joins on a database of 3.4. A member that
starts 3.6 on such a database tells the others that they were removed, and they exit.
"""

from etcdtui.model.cluster import ClusterState
from etcdtui.model.releases.upgrade import lowest
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.rolling import RestartWithVersion, SwitchVersion
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.node_data import read_data
from etcdtui.ops.engine.preconditions import Answers, Facts, optional
from etcdtui.ops.shared.rolling.version_change import target_version
from etcdtui.providers.offline.data_dir import StoredData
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
    inspector = facts.provider.inspector
    if inspector.inspect_data is None:
        return
    if inspector.needs_helper_pod:
        yield optional(
            Unknown("the member list in the pods' databases, which matters if etcd 3.4 created them")
        )
        return

    nodes = [step.node for step in facts.steps if step.is_a(SwitchVersion, RestartWithVersion)]
    affected = []
    for node, data in read_data(facts.provider, nodes).items():
        if isinstance(data, Unknown):
            yield optional(data.about(f"the member list in the database of {node}"))
        elif _marks_current_member(data, facts.state):
            affected.append(sanitize(node))

    if affected:
        problem = f"the data of {name_list(affected)} marks current members as removed"
        advice = f"stop the clients, and clear the marks with {Command('snapshot save')} and a restore"
        yield Refusal(f"{problem}, so etcd 3.6 would evict them: {advice}")


def _marks_current_member(data: StoredData, state: ClusterState) -> bool:
    if state.members_known and not state.members_error:
        current = {member.id for member in state.members}
    else:
        current = {member for member, _ in data.peers}
    return not current.isdisjoint(data.removed)
