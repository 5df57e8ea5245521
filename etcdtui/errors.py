"""The errors that etcdtui raises deliberately, each with its exit code."""

import contextlib
from collections.abc import Iterator, Mapping, Sequence

from etcdtui import exit_codes
from etcdtui.suggestions import Command, Option


class EtcdtuiError(Exception):
    """An error that is shown to the user as one line.

    Args:
        message: the problem, naming the file, key, host or member.
        hint: the suggested fix; may be empty. With a command, it is the command's purpose.
        command: the etcdtui command that the hint suggests.
        final: whether repeating the step cannot help, so that its plan is not offered for resuming.
    """

    exit_code = exit_codes.FAILED
    final = False
    is_lasting = False
    """Whether the account or the setup never allows the request, as opposed to a failure of this attempt."""
    steps: Sequence[str] = ()
    """The lines of a manual procedure, which are shown below the error. They are safe to print."""

    def __init__(
        self, message: str, hint: str = "", *, command: Command | None = None, final: bool = False
    ) -> None:
        super().__init__(message)
        self.message = message
        self.hint = hint
        self.command = command
        self.final = final or self.final

    @property
    def advice(self) -> str:
        """The hint with its command, for display."""
        return ": ".join(str(part) for part in (self.hint, self.command) if part)

    def __str__(self) -> str:
        return f"{self.message} ({self.advice})" if self.advice else self.message


class UsageError(EtcdtuiError):
    """The command line is invalid or cannot be run as given."""

    exit_code = exit_codes.INVALID


class MembersUnknown(UsageError):
    """The member list could not be read. An election can cause this, so a retry may succeed."""


class CredentialsUnavailable(UsageError):
    """A certificate or password cannot be read from its file or command. It may be provided later."""


class AlreadyDone(UsageError):
    """The cluster is already in the requested state."""

    exit_code = exit_codes.DONE


class ConfigError(EtcdtuiError):
    """A configuration file is invalid.

    Args:
        file: path of the file.
        line: 1-based line number, or None for the whole file.
        key: dotted key, for example ``profiles.prod.hosts``; empty for the whole file.
        expected: the problem, or the value that was expected.
    """

    exit_code = exit_codes.INVALID

    def __init__(self, file: str, line: int | None, key: str, expected: str) -> None:
        position = f"{file}:{line}" if line is not None else file
        super().__init__(f"{position}: {key}: {expected}" if key else f"{position}: {expected}")
        self.file = file
        self.key = key


class ProviderError(EtcdtuiError):
    """An operation of the provider, which runs the members, failed."""


class NoHostAnswers(ProviderError):
    """All hosts are off or out of reach. None of them has refused a login."""


class NodeError(ProviderError):
    """An operation on one node was refused or failed. The message starts with the node's name."""


class NotReadable(NodeError):
    """The node's setup or the account does not allow a read, so a retry will not help."""

    is_lasting = True


class OptionNeeded(NodeError):
    """A node needs an option that was not given. The console opens the action's form."""

    option: Option | None = None
    """If set, a diagnosis suggests the action with this option."""

    def with_option(self, option: Option) -> OptionNeeded:
        self.option = option
        return self


class AccessDenied(ProviderError):
    """The provider's account lacks a permission, so a retry will not help."""

    is_lasting = True


class NodesLocked(ProviderError):
    """Another console holds the lock on the nodes.

    Args:
        holder: the text that the holder wrote into the lock; untrusted.
        forcible: whether the lock can be taken over.
    """

    def __init__(self, holder: str, *, forcible: bool) -> None:
        super().__init__("another console has locked the nodes")
        self.holder = holder
        self.forcible = forcible


class NotOffered(ProviderError):
    """The provider lacks the part that a request needs."""

    exit_code = exit_codes.INVALID
    is_lasting = True


class EtcdError(EtcdtuiError):
    """etcd returned an error or did not respond.

    Args:
        details: etcd's own message, verbatim and untrusted; may be empty.
    """

    def __init__(
        self, message: str, hint: str = "", details: str = "", *, command: Command | None = None
    ) -> None:
        super().__init__(message, hint, command=command)
        self.details = details


class Unreachable(EtcdError):
    """The endpoint is unreachable: connection refused or reset, no route, or a TLS failure."""


class ConnectionRefused(Unreachable):
    """The endpoint's machine has answered that nothing listens on the port."""


class TlsFailed(Unreachable):
    """The endpoint was reached, but the TLS handshake failed."""


class CertificateRefused(TlsFailed):
    """The server or client certificate was rejected, so the state of etcd is unknown."""


class ConnectionLost(ProviderError, Unreachable):
    """The tunnel or route to an endpoint is down, so the state of etcd is unknown. Nothing was sent."""


class NotYet(ConnectionLost):
    """No result is available yet, because a host is being probed or this machine is overloaded."""


class DeadlineExceeded(EtcdError):
    """There was no response before the deadline. A write may or may not have been applied."""


class ExecTimedOut(DeadlineExceeded):
    """A command in a pod did not finish in time. The API server or the kubelet may be slow, not etcd."""


class NoToken(DeadlineExceeded):
    """The member requires an auth token but issued none before the deadline. Nothing else was sent."""


class NotPermitted(EtcdError):
    """The request failed authentication or authorization."""

    is_lasting = True


class LoginRefused(NotPermitted):
    """The endpoint does not accept the user's password."""


class Refused(EtcdError):
    """etcd received the request and rejected it."""


class AuditError(EtcdtuiError):
    """The audit log cannot be written or read; the message names the file."""


class StoreError(AuditError):
    """The plan store cannot be written or read; the message names the file."""


class GuardRefused(EtcdtuiError):
    """The action was refused, for example by a precondition or the change lock. Nothing was changed."""

    exit_code = exit_codes.REFUSED
    overridable = False
    """Whether the refusal can be overridden by typing the cluster's name."""


class CannotPlan(GuardRefused):
    """The action has no valid steps in this cluster, for example because a host is missing.

    A risk is no such reason. It needs a precondition, because `resume` and `undo` do not call the planner.
    """


class ManagedElsewhere(CannotPlan):
    """Another tool manages a node's etcd.

    Args:
        procedures: that tool's way to reach the goal of an action, by `Action.id`. It replaces the hint.
        is_distribution: whether the tool also manages the membership, so that etcd's own procedures fail.
    """

    def __init__(
        self,
        message: str,
        hint: str,
        procedures: Mapping[str, str],
        is_distribution: bool,
        steps: Sequence[str] = (),
    ) -> None:
        super().__init__(message, hint)
        self.procedures = procedures
        self.is_distribution = is_distribution
        self.steps = steps


class PlanStale(EtcdtuiError):
    """The cluster has changed since the plan was created. No further steps were run."""

    exit_code = exit_codes.REFUSED
    final = True


class FactsChanged(EtcdtuiError):
    """A node has changed since its checks, so an operation was not run. The runner checks its step again."""

    exit_code = exit_codes.REFUSED


class StepCancelled(EtcdtuiError):
    """The operator cancelled a long step, which stopped at a safe point."""


class OutcomeUnknown(EtcdtuiError):
    """A change was sent, but its result was not received; check the cluster before repeating it."""

    exit_code = exit_codes.UNKNOWN


@contextlib.contextmanager
def os_errors(kind: type[EtcdtuiError], subject: object, hint: str = "") -> Iterator[None]:
    """Convert an OSError to `kind`, with the message ``SUBJECT: REASON``."""
    try:
        yield
    except OSError as error:
        raise kind(f"{subject}: {error.strerror or error}", hint) from None


@contextlib.contextmanager
def file_errors(kind: type[EtcdtuiError], problem: str = "", *, default: object = None) -> Iterator[None]:
    """Like `os_errors`, for work on several files. The message names the file that failed, or `default`."""
    try:
        yield
    except OSError as error:
        parts = (error.filename or default, problem, error.strerror or error)
        raise kind(": ".join(str(part) for part in parts if part)) from None
