"""Registers the steps and their verifiers. `issuing` is imported late, because cryptography loads slowly."""

from collections.abc import Mapping

from etcdtui.ops.actions.certs import neighbors
from etcdtui.ops.actions.certs.issuing import (
    are_kubeadm_files_valid,
    change_here,
    is_served,
    new_files,
    record_round,
)
from etcdtui.ops.arguments.base import Args
from etcdtui.ops.arguments.certs import (
    NewFiles,
    RecordRound,
    ReplaceLocalFiles,
    RestartControlPlane,
    RestartKubelet,
    RestartNeighbor,
    StartEtcdPod,
    TryKubectl,
)
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.verifications import CheckResult
from etcdtui.ops.shared.reconfigure import producer, verifier
from etcdtui.providers.capabilities import control_planes
from etcdtui.providers.operation import Operation


@producer("certs.files")
def _files(node: str, args: Args, context: Context) -> Mapping[str, bytes]:
    return new_files(node, NewFiles.read(args), context)


@executor(ReplaceLocalFiles)
def _local(args: ReplaceLocalFiles, context: Context) -> str:
    return change_here(args, context)


@executor(RecordRound)
def _round(args: RecordRound, context: Context) -> str:
    return record_round(args, context)


@executor(RestartKubelet)
def _restart_kubelet(args: RestartKubelet, context: Context) -> str:
    return control_planes(context.provider).kubeadm(args.node).restart_kubelet()


@executor(StartEtcdPod)
def _start_etcd(args: StartEtcdPod, context: Context) -> str:
    return control_planes(context.provider).kubeadm(args.node).start_etcd()


@executor(RestartControlPlane)
def _restart_pods(args: RestartControlPlane, context: Context) -> Operation:
    return control_planes(context.provider).kubeadm(args.node).plan_restart(args.pods)


@executor(TryKubectl)
def _kubectl(args: TryKubectl, context: Context) -> str:
    return control_planes(context.provider).kubeadm(args.node).check_kubectl()


@executor(RestartNeighbor)
def _restart_neighbor(args: RestartNeighbor, context: Context) -> str:
    return neighbors.restart(args, context)


@verifier("certs.served")
def _served(node: str, args: Args, context: Context) -> CheckResult:
    return is_served(node, NewFiles.read(args), context)


@verifier("kubeadm.valid")
def _kubeadm_valid(node: str, args: Args, context: Context) -> CheckResult:
    return are_kubeadm_files_valid(node, NewFiles.read(args), context)
