"""The actions. Their planners are imported late, because cryptography loads slowly."""

from etcdtui.ops.actions.certs import executors  # noqa: F401  # it registers the steps
from etcdtui.ops.actions.certs.kubeadm import plan_kubeadm_renewal
from etcdtui.ops.actions.certs.options import RenewOptions, RotateOptions
from etcdtui.ops.actions.certs.renew import plan_renewal
from etcdtui.ops.actions.certs.rotate import plan_rotation
from etcdtui.ops.engine.action import Action, Reach, Request, Scope
from etcdtui.ops.engine.plan import Plan
from etcdtui.providers.base import Provider


def _plan_renewal(request: Request) -> Plan:
    return plan_renewal(request)


def _plan_rotation(request: Request) -> Plan:
    return plan_rotation(request)


def _plan_kubeadm_renewal(request: Request) -> Plan:
    return plan_kubeadm_renewal(request)


def _is_offered(provider: Provider) -> bool:
    return provider.inspector.tls_layout is not None


RENEW = Action(
    id="certs-renew",
    title="Renew certificates",
    help="Renew the members' certificates and the profile's own, without a restart",
    scope=Scope.CLUSTER,
    offered=_is_offered,
    plan=_plan_renewal,
    fields=RenewOptions.fields,
    group="maintenance",
    resumable=True,
    subcommand="certs renew",
    reach=Reach.ALL_HOSTS,
)

RENEW_KUBEADM = Action(
    id="certs-renew-kubeadm",
    title="Renew kubeadm's certificates",
    help="Run `kubeadm certs renew all` on the members' hosts and restart the control plane",
    scope=Scope.CLUSTER,
    offered=lambda provider: provider.control_planes is not None,
    plan=_plan_kubeadm_renewal,
    group="maintenance",
    resumable=True,
    subcommand="certs renew-kubeadm",
)

ROTATE_CA = Action(
    id="certs-rotate-ca",
    title="Rotate the CA",
    help="Replace the CA in three rounds; each call runs the next round",
    scope=Scope.CLUSTER,
    offered=_is_offered,
    plan=_plan_rotation,
    fields=RotateOptions.fields,
    group="maintenance",
    resumable=True,
    subcommand="certs rotate-ca",
    reach=Reach.ALL_HOSTS,
)
