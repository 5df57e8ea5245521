"""Steps and checks for certificates."""

from msgspec import UNSET, Struct, UnsetType, field

from etcdtui.ops.arguments.base import Arguments, CheckArgs, Lock, StepArgs, Trait


class NewLeaf(Struct, omit_defaults=True):
    """A certificate file and its origin, which is one of `original`, `source` and `ca`."""

    cert: str
    key: str
    """Empty to keep the current key."""
    original: str | None = None
    """The node that has the files to copy, at the same paths."""
    source: tuple[str, str] | None = None
    """The supplied certificate and key on this machine."""
    fingerprint: str = ""
    """Identifies the supplied certificate that was reviewed."""
    replaces: str = ""
    """The fingerprint of the certificate that the supplied one replaces, if it is known."""
    ca: str = ""
    """The issuer in PEM format."""
    ca_key: tuple[str, str] = ("", "")
    """The node and the path."""
    same_ca: bool = False
    """Whether this CA must also have issued the current certificate."""
    names: list[str] = field(default_factory=list)
    usages: list[str] = field(default_factory=list)
    days: int | None = None


Port = tuple[str, str, str]
"""A node, a URL, and the path of the certificate that it presents."""


class NewFiles(Arguments, frozen=True, omit_defaults=True):
    """Tells the producer how to make new files: with kubeadm, else as leaves, else as CA bundles."""

    kubeadm: tuple[str, ...] = ()
    """The names for ``kubeadm certs renew``. The `paths` are first saved with the ID `backup`."""
    paths: tuple[str, ...] = ()
    backup: str = ""

    leaves: tuple[NewLeaf, ...] = ()
    days: int = 0

    bundles: tuple[str, ...] = ()
    """The CA files that get the new CAs."""
    drop: bool = False
    """Whether to remove the old CAs."""
    keys: tuple[tuple[str, str], ...] = ()
    """For each CA to create: the old certificate, and the path for the new key."""
    old: tuple[str, ...] = ()
    """With `keys`: all CAs that are replaced."""
    copies: tuple[tuple[str, str], ...] = ()
    """The node and path of each new key that this node gets at the same path."""

    ports: tuple[Port, ...] = ()
    """For the verifier."""


class ReplaceLocalFiles(StepArgs, frozen=True):
    """Replace files on this machine."""

    verb = "certs.local"
    lock = Lock.CLUSTER
    traits = Trait.REPORTED
    paths: tuple[str, ...]
    backup: str
    args: NewFiles | UnsetType = UNSET
    """Without it, the step restores the backup."""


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
    name = "certs-differ"
    reason: str
    """The reason why other clients may reject a supplied certificate."""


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
