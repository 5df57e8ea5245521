"""The preconditions for a risk that is part of a plan, such as its snapshot or the data that it accepts.

The planner has built the steps from these facts, so no later poll removes the risk. Only consent does.
"""

from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.access import ClientsKeepAccess
from etcdtui.ops.arguments.backups import SnapshotOfCluster
from etcdtui.ops.arguments.certs import CertificateDiffers
from etcdtui.ops.arguments.cluster import OnlyControlPlane
from etcdtui.ops.arguments.members import HaltIsCertain
from etcdtui.ops.arguments.nodes import DataIsOlder
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts


def check_data_is_older(facts: Facts) -> Answers:
    risk = facts.arguments(DataIsOlder)
    yield Refusal(risk.reason, Lift.DATA_LOSS if risk.loses_data else Lift.WAIVER)


def check_halt_is_certain(facts: Facts) -> Answers:
    yield Refusal(facts.arguments(HaltIsCertain).reason, Lift.WAIVER)


def check_snapshot_of_cluster(facts: Facts) -> Answers:
    yield Refusal(facts.arguments(SnapshotOfCluster).reason, Lift.WAIVER)


def check_clients_keep_access(facts: Facts) -> Answers:
    yield Refusal(facts.arguments(ClientsKeepAccess).reason, Lift.WAIVER)


def check_certificate_differs(facts: Facts) -> Answers:
    yield Refusal(facts.arguments(CertificateDiffers).reason, Lift.WAIVER)


def check_only_control_plane(facts: Facts) -> Answers:
    endpoint = sanitize(facts.arguments(OnlyControlPlane).endpoint)
    text = (
        f"the Kubernetes API is at {endpoint}, so there may be other control planes, and "
        "restoring only this one would split the cluster: add --ssh with their hosts"
    )
    yield Refusal(text, Lift.DATA_LOSS)
