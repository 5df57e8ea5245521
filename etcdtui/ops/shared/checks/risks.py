"""The preconditions for a risk that is part of a plan, such as its snapshot or the data that it accepts.

The planner has built the steps from these facts, so no later poll removes the risk. Only consent does.
"""

from __future__ import annotations

from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.access import ClientsKeepAccess
from etcdtui.ops.arguments.backups import SnapshotOfCluster
from etcdtui.ops.arguments.certs import CertificateDiffers
from etcdtui.ops.arguments.cluster import OnlyControlPlane
from etcdtui.ops.arguments.members import HaltIsCertain
from etcdtui.ops.arguments.nodes import DataIsOlder
from etcdtui.ops.engine.answers import Answer, refuse

Risk = CertificateDiffers | ClientsKeepAccess | DataIsOlder | HaltIsCertain | SnapshotOfCluster


def check_risk(risk: Risk, _state: ClusterState) -> Answer:
    loses_data = isinstance(risk, DataIsOlder) and risk.loses_data
    return refuse(risk.reason, overridable=not loses_data, loses_data=loses_data)


def check_only_control_plane(args: OnlyControlPlane, _state: ClusterState) -> Answer:
    text = (
        f"the Kubernetes API is at {sanitize(args.endpoint)}, so there may be other control planes, and "
        "restoring only this one would split the cluster: add --ssh with their hosts"
    )
    return refuse(text, loses_data=True)
