"""Keeps the WAL of a stopped etcd of another cluster from being archived with a member's data."""

from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.members import ArchiveOldData, DecommissionNode
from etcdtui.ops.arguments.recovery import ArchiveData
from etcdtui.ops.engine.answers import Answer, Lift, Pass, Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts, required
from etcdtui.providers.capabilities import data_of
from etcdtui.providers.offline.data_dir import DataDamaged, inspect, stored_cluster_id

ARCHIVE_WAL = (ArchiveOldData, DecommissionNode, ArchiveData)


def check_wal_of_member(facts: Facts) -> Answers:
    """Refuse to move a separate WAL that belongs neither to the cluster nor to the node's database.

    Two etcds on a host can have the same ``wal-dir``. The move itself notices only a running etcd.
    """
    if (hosts := facts.provider.host_access) is None:
        return

    nodes = {step.node for step in facts.steps if isinstance(step.args, ARCHIVE_WAL)}
    answering = {row.node.name for row, _ in facts.state.answering if row.node is not None}
    for node in sorted(nodes - answering):
        if wal_dir := attempt(partial(hosts.separate_wal_dir, node)):
            answer = (
                wal_dir if isinstance(wal_dir, Unknown) else attempt(partial(_judge, facts, node, wal_dir))
            )
            yield required(answer) if isinstance(answer, Unknown) else answer


def _judge(facts: Facts, node: str, wal_dir: str) -> Answer | Unknown:
    files = data_of(facts.provider).data_files(node)
    cluster_id = stored_cluster_id(files)
    if cluster_id in (0, facts.state.cluster_id, facts.plan.new_cluster_id):
        return Pass()

    # A member that has founded a cluster by mistake has a database that lists the WAL's member.
    with suppress(DataDamaged):
        data = inspect(node, files)
        if data.member_id in (*dict(data.peers), *data.removed):
            return Pass()

    wal = f"the WAL in {sanitize(wal_dir)} on {sanitize(node)}"
    if facts.state.cluster_id is None:
        return Unknown(f"whether {wal} belongs to this cluster, and not to another etcd with that wal-dir")
    text = f"{wal} belongs to another cluster ({cluster_id:x}), and would be archived with this member"
    return Refusal(f"{text}: if another etcd uses it, give this member its own wal-dir", Lift.WAIVER)
