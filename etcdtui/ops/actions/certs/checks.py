"""Registers the checks of new certificates."""

from __future__ import annotations

from etcdtui.ops.arguments.certs import NewFiles
from etcdtui.ops.engine.executors import Context
from etcdtui.ops.engine.plan import Args
from etcdtui.ops.engine.verifications import CheckResult
from etcdtui.ops.shared.reconfigure import verifier


@verifier("certs.served")
def _served(node: str, args: Args, context: Context) -> CheckResult:
    from etcdtui.ops.actions.certs.issuing import is_served

    return is_served(node, NewFiles.read(args), context)


@verifier("kubeadm.valid")
def _kubeadm_valid(node: str, args: Args, context: Context) -> CheckResult:
    from etcdtui.ops.actions.certs.issuing import are_kubeadm_files_valid

    return are_kubeadm_files_valid(node, NewFiles.read(args), context)
