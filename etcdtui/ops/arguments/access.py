"""Steps and checks for users, roles and the access of API servers.

Passwords are not stored. The field ``secret_id`` is the ID of one in memory, from `executors.put_secret`.
"""

from msgspec import field

from etcdtui.ops.arguments.base import CheckArgs, Lock, StepArgs


class CreateRoot(StepArgs, frozen=True):
    verb = "auth.root"
    lock = Lock.CLUSTER
    secret_id: str = field(name="kept")


class CreateUser(StepArgs, frozen=True):
    """Create a user with a role of the same name."""

    verb = "auth.user"
    lock = Lock.CLUSTER
    user: str
    secret_id: str = field(name="kept")
    access: str
    prefix: str


class EnableAuth(StepArgs, frozen=True):
    """Enable authentication and log in as root."""

    verb = "auth.enable"
    lock = Lock.CLUSTER
    secret_id: str = field(name="kept")
    own: bool = True
    """See `Step.own_undo`."""


class DisableAuth(StepArgs, frozen=True):
    verb = "auth.disable"
    lock = Lock.CLUSTER
    own: bool = True
    """See `Step.own_undo`."""


class GrantRoot(StepArgs, frozen=True):
    """Create users without a password, with the role root."""

    verb = "auth.grant-root"
    lock = Lock.CLUSTER
    users: tuple[str, ...]
    secret_id: str = field(default="", name="kept")
    """Set if etcdtui logs in with root's password."""
    ca_key: tuple[str, ...] = ()
    """The node and path of the CA's key, if etcdtui logs in at `node` with a temporary certificate."""
    node: str | None = None


class CanChangeUsers(CheckArgs, frozen=True):
    name = "voters-decide"


class ClientsKeepAccess(CheckArgs, frozen=True):
    name = "clients-keep-access"
    reason: str
    """The possible lockout that was found at planning time."""
