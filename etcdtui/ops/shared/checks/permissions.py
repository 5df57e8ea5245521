"""Checks before a plan's first change that etcd will permit the requests of its later steps."""

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NotPermitted
from etcdtui.ops.arguments.maintenance import Defragment
from etcdtui.ops.arguments.members import AddMember, PromoteMember, RemoveMember, UpdatePeerUrls
from etcdtui.ops.arguments.recovery import ForceNewCluster, RestoreNode
from etcdtui.ops.arguments.rolling import EnableDowngrade
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.ops.engine.preconditions import Answers, Facts

NEED_ROOT_ROLE = (Defragment, AddMember, PromoteMember, RemoveMember, UpdatePeerUrls, EnableDowngrade)
"""With authentication, all etcd versions refuse these to other users. Some let any client compact."""
_FUTURE_REVISION = 1 << 62


def check_root_role(facts: Facts) -> Answers:
    """Ask for the hash of a future revision: etcd checks the role first, and then has nothing to read.

    Any other error is left to the checks of the cluster's health.
    """
    leader = facts.state.leader_row
    reader = facts.request.reader
    # A rebuilt cluster has the users of the data that it is built from.
    rebuilds = any(isinstance(step.args, (ForceNewCluster, RestoreNode)) for step in facts.steps)
    if leader is None or reader is None or rebuilds:
        return

    with suppress(EtcdtuiError):
        try:
            reader(leader.endpoint).hash_kv(CALL_TIMEOUT, revision=_FUTURE_REVISION)
        except NotPermitted as error:
            step = next(step for step in facts.steps if isinstance(step.args, NEED_ROOT_ROLE))
            yield Refusal(f"only a user with etcd's root role may {step.title}: {error}")
