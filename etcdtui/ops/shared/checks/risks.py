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
from etcdtui.ops.engine.answers import refuse
from etcdtui.ops.engine.preconditions import Answers, Facts


def check_data_is_older(facts: Facts) -> Answers:
    risk = facts.arguments(DataIsOlder)
    yield refuse(risk.reason, overridable=not risk.loses_data, loses_data=risk.loses_data)


def check_halt_is_certain(facts: Facts) -> Answers:
    yield refuse(facts.arguments(HaltIsCertain).reason, overridable=True)


def check_snapshot_of_cluster(facts: Facts) -> Answers:
    yield refuse(facts.arguments(SnapshotOfCluster).reason, overridable=True)


def check_clients_keep_access(facts: Facts) -> Answers:
    yield refuse(facts.arguments(ClientsKeepAccess).reason, overridable=True)


def check_certificate_differs(facts: Facts) -> Answers:
    yield refuse(facts.arguments(CertificateDiffers).reason, overridable=True)


def check_only_control_plane(facts: Facts) -> Answers:
    endpoint = sanitize(facts.arguments(OnlyControlPlane).endpoint)
    text = (
        f"the Kubernetes API is at {endpoint}, so there may be other control planes, and "
        "restoring only this one would split the cluster: add --ssh with their hosts"
    )
    yield refuse(text, loses_data=True)
