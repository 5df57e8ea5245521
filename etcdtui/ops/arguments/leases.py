"""The step and the check for revoking a lease."""

from etcdtui.ops.arguments.base import CheckArgs, Lock, StepArgs, Trait


class RevokeLease(StepArgs, frozen=True):
    """Saves the keys of a lease and revokes it. This is one step, so that little time passes in between."""

    verb = "lease.revoke"
    lock = Lock.CLUSTER
    traits = Trait.EDITS_KEYS | Trait.DELETES_DATA
    lease: int
    file: str
    revision: int
    """The cluster's revision at the review."""
    digest: str
    """The SHA-256 of the reviewed key names."""
    purposes: tuple[str, ...]
    """The `Purpose` values of the reviewed keys."""
    lock_key: str
    recipient: str = ""
    """The public key for which the file is encrypted after the revoke."""


class RevokeIsSafe(CheckArgs, frozen=True):
    name = "revoke-is-safe"
    risks: tuple[str, ...]
    """A sentence for each risk that was found at planning time."""
