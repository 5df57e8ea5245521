"""The commands and options that messages suggest."""

import re
import shlex
from collections.abc import Callable, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, field, replace

_FIRST_ARGUMENTS = {
    "replace-member": "NODE", "restore": "SNAPSHOT", "salvage": "NODE", "scale": "N", "undelete": "PREFIX",
    "upgrade": "VERSION",
}  # fmt: skip
"""Placeholders for commands that are suggested by name. Without one, the profile would take its place."""


class Invocation:
    """The words that started this process."""

    program: Sequence[str] = ("etcdtui",)
    target: Sequence[str] = ()
    """The arguments that select the command's cluster. Without them, a suggestion would use the default."""


@dataclass(frozen=True, slots=True)
class Command:
    """A command for the current cluster. The arguments that select the cluster are added for display."""

    name: str
    """For example ``start`` or ``snapshot save``."""
    arguments: tuple[str, ...] = ()
    flags: tuple[str, ...] = ()
    """The words after the cluster's arguments."""
    node: str = field(default="", compare=False)
    """The target of an action on a node."""
    options: tuple[tuple[str, str], ...] | None = field(default=None, compare=False)
    """An action's options, with a pair for each word. None if there are only words, as in older plans."""

    @classmethod
    def action(cls, name: str, node: str = "", /, **required: str | int | tuple[str, ...]) -> Command:
        """Return the command of an action, with its target and required options."""
        options = tuple(
            (option, str(word))
            for option, value in required.items()
            for word in (value if isinstance(value, tuple) else (value,))
        )
        return cls(name, (*([node] if node else ()), *(word for _, word in options)), (), node, options)

    def with_option(self, name: str, value: str | None = None) -> Command:
        """Add an option of an action. Without a value, it is a switch."""
        flags = (f"--{name.replace('_', '-')}", *(() if value is None else (value,)))
        option = (name, "yes" if value is None else value)
        return replace(self, flags=(*self.flags, *flags), options=(*(self.options or ()), option))

    def line(self, target: Sequence[str] = ()) -> str:
        """Return the command line, quoted for a shell. It may have control characters."""
        target = target or Invocation.target
        arguments = self.arguments
        if target and not arguments and self.name in _FIRST_ARGUMENTS:
            arguments = (_FIRST_ARGUMENTS[self.name],)

        words = (*self.name.split(), *arguments, *target, *self.flags)
        return shlex.join((*Invocation.program, *words))

    def shown(self, target: Sequence[str] = (), *, as_step: bool = False) -> str:
        """Return the command for a message: the console's way to run it, or else the command line.

        Args:
            as_step: whether it follows its purpose and a colon, so that it may be ``press s``.
        """
        wording = WORDING.get()
        return (wording(self, as_step) if wording else "") or f"`{self.line(target)}`"

    def __str__(self) -> str:
        return self.shown()


@dataclass(frozen=True, slots=True)
class Option:
    """An option that a message names. It is a flag in the shell, and a field or a command in the console.

    Format it when the message is made. A constant would keep the wording of the code that imported it.
    """

    name: str
    """As in `Field.name`, or the name of a flag of `command`."""
    value: str | int = ""
    placeholder: str = ""
    """Stands for a value that the operator chooses, such as ``FILE``."""
    command: str = ""
    """The command that has the option, if that is not the action which makes the message."""

    @property
    def flag(self) -> str:
        return f"--{self.name.replace('_', '-')}"

    @property
    def words(self) -> tuple[str, ...]:
        value = str(self.value) or self.placeholder
        return (self.flag, value) if value else (self.flag,)

    def __str__(self) -> str:
        wording = OPTION_WORDING.get()
        return wording(self) if wording else " ".join(self.words)


OPTION_WORDING: ContextVar[Callable[[Option], str] | None] = ContextVar("option_wording", default=None)
"""Set for the console, and for the work that it starts."""
WORDING: ContextVar[Callable[[Command, bool], str] | None] = ContextVar("wording", default=None)
"""Set for the console, for each of several clusters, and for the work that they start.

Alerts run in other threads, and keep command lines.
"""


@dataclass(frozen=True, slots=True)
class Kubectl:
    """Writes commands for one Kubernetes cluster, so that they do not act on the current context."""

    context: str = ""
    kubeconfigs: tuple[str, ...] = ()
    """Empty for ``~/.kube/config``."""

    def line(self, *words: str, namespace: str = "", program: str = "kubectl") -> str:
        """Return a command line of kubectl, helm or flux, quoted for a shell."""
        start = [program]
        if len(self.kubeconfigs) == 1:
            start += ["--kubeconfig", *self.kubeconfigs]
        elif self.kubeconfigs:
            # The flag takes only one file.
            start = ["env", f"KUBECONFIG={':'.join(self.kubeconfigs)}", program]

        if self.context:
            start += ["--kube-context" if program == "helm" else "--context", self.context]
        if namespace:
            start += ["-n", namespace]
        return shlex.join((*start, *words))


CURRENT_CONTEXT = Kubectl()
KUBEADM_ADMIN = Kubectl(kubeconfigs=("/etc/kubernetes/admin.conf",))
"""Works as root on a control plane. Over SSH, the operator's own context for the cluster is unknown."""


def is_plain_word(name: str) -> bool:
    """Return whether an untrusted name is safe to suggest: neither a shell nor argparse interprets it."""
    return bool(re.fullmatch(r"\w[\w.-]*", name, re.ASCII))
