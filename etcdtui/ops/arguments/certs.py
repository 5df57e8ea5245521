"""Steps and checks for certificates."""

from __future__ import annotations

from msgspec import UNSET, UnsetType

from etcdtui.ops.arguments.base import Args, CheckArgs, Lock, StepArgs, Trait


class ReplaceLocalFiles(StepArgs, frozen=True):
    """Replace files on this machine."""

    verb = "certs.local"
    lock = Lock.CLUSTER
    traits = Trait.REPORTED
    paths: tuple[str, ...]
    backup: str
    args: Args | UnsetType = UNSET
    """Describes the new files. Without it, the step restores the backup."""


class RecordRound(StepArgs, frozen=True):
    """Store that a round of a CA rotation is complete. See `Rotation` for the fields."""

    verb = "certs.round"
    lock = Lock.CLUSTER
    round: int
    message: str
    needs_restart: bool = False
    has_restarted_neighbors: bool = False


class RestartNeighbor(StepArgs, frozen=True):
    """Restart the member of another cluster that shares the CA files."""

    verb = "certs.restart-neighbor"
    node: str
    unit: str
    neighbors: tuple[tuple[str, str], ...]
    """The node and unit of every neighbor. If it is empty, their health is not checked."""


class CertificateDiffers(CheckArgs, frozen=True):
    check = "certs-differ"
    reason: str
    """Why other clients may reject a supplied certificate."""


# -- kubeadm -------------------------------------------------------------------------------


class RestartKubelet(StepArgs, frozen=True):
    verb = "kubeadm.restart-kubelet"
    node: str


class StartEtcdPod(StepArgs, frozen=True):
    verb = "kubeadm.start-etcd"
    node: str


class RestartControlPlane(StepArgs, frozen=True):
    verb = "kubeadm.restart-pods"
    node: str
    pods: tuple[str, ...]


class TryKubectl(StepArgs, frozen=True):
    verb = "kubeadm.kubectl"
    node: str
