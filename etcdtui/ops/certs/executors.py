"""Registers the steps. `files` implements them, and is imported late because cryptography loads slowly."""

from __future__ import annotations

from collections.abc import Mapping

from etcdtui.ops.certs import neighbors
from etcdtui.ops.engine.executors import Context, Lock, executor
from etcdtui.ops.engine.plan import Args
from etcdtui.ops.reconfigure import producer
from etcdtui.providers.certs.kubeadm import kubeadm_on


@producer("certs.files")
def _files(node: str, args: Args, context: Context) -> Mapping[str, bytes]:
    from etcdtui.ops.certs import files

    if "kubeadm" in args:
        return files.renew_with_kubeadm(node, args, context)
    return (files.new_leaves if "leaves" in args else files.new_bundles)(node, args, context)


@executor("certs.local", Lock.CLUSTER)
def _local(args: Args, context: Context) -> str:
    """Replace files on this machine. Args: ``paths``, ``backup``, and ``args`` unless it restores them."""
    from etcdtui.ops.certs.files import change_here

    return change_here(_files("", args["args"], context) if "args" in args else None, args, context)


@executor("certs.round", Lock.CLUSTER)
def _round(args: Args, context: Context) -> str:
    from etcdtui.ops.certs.files import record_round

    return record_round(args, context)


@executor("kubeadm.restart-kubelet")
def _restart_kubelet(args: Args, context: Context) -> str:
    return kubeadm_on(context.provider, args["node"]).restart_kubelet()


@executor("kubeadm.start-etcd")
def _start_etcd(args: Args, context: Context) -> str:
    return kubeadm_on(context.provider, args["node"]).start_etcd()


@executor("kubeadm.restart-pods")
def _restart_pods(args: Args, context: Context) -> str:
    return kubeadm_on(context.provider, args["node"]).restart(args["pods"])


@executor("kubeadm.kubectl")
def _kubectl(args: Args, context: Context) -> str:
    return kubeadm_on(context.provider, args["node"]).check_kubectl()


@executor("certs.restart-neighbor")
def _restart_neighbor(args: Args, context: Context) -> str:
    return neighbors.restart(args, context)
