"""The argument parser class, and arguments that several commands share."""

import argparse
import re
from collections.abc import Callable
from typing import Any, NoReturn, override
lazy import difflib

from etcdtui.cli import log_file
from etcdtui.cli.parsing.help import (
    CLUSTER_OPTIONS,
    GENERAL_OPTIONS,
    KUBERNETES_OPTIONS,
    PLAN_OPTIONS,
    AllCommands,
    help_text,
    leaf_commands,
    usage,
)
from etcdtui.config import profiles
from etcdtui.errors import UsageError
from etcdtui.model.durations import parse_duration
from etcdtui.model.text import as_sentence
lazy from etcdtui.cli.consent import parse_checks
lazy from etcdtui.config.yaml_tree import did_you_mean

Subparsers = Any
"""Alias for argparse's subparsers type, which is private."""


class Parser(argparse.ArgumentParser):
    """An argument parser that reports errors in one line.

    Args:
        read: a custom function that parses the arguments in place of argparse.
    """

    def __init__(
        self, *, read: Callable[[Parser, Any], argparse.Namespace] | None = None, **kwargs: Any
    ) -> None:
        super().__init__(**{"allow_abbrev": False, "add_help": False, **kwargs})
        self.general = self.add_argument_group(GENERAL_OPTIONS)
        self.general.add_argument("-h", "--help", action="help", help="show this help and exit")
        # Only for the help and the completion: `log_file.split` removes this flag before parsing.
        text = f"append a debug log to this file (default: ${log_file.VARIABLE})"
        self.general.add_argument(log_file.FLAG, metavar="FILE", default=argparse.SUPPRESS, help=text)
        self.read = read
        self.default_verb = ""
        """The subcommand to use if the first argument is none, as in ``settings prod``."""
        self.examples: tuple[str, ...] = ()
        """Command lines for `--help` and the manual page, without ``etcdtui``. A test parses them."""
        self.takes_flag: Callable[[str], bool] = lambda _: False
        """Whether an unknown flag is a positional argument, such as a pasted flag of etcd."""
        self._intermixing = False

    def _parse_optional(self, word: str) -> Any:
        is_own = word.partition("=")[0] in self._option_string_actions
        return None if not is_own and self.takes_flag(word) else super()._parse_optional(word)

    def parse_args(self, args: Any = None, namespace: Any = None) -> Any:
        """Parse a full command line."""
        parsed, rest = self.parse_known_args(list(args or ()), namespace)
        if rest:
            command = f"{self.prog} {parsed.command.removesuffix('-node')}"
            near = self._similar_flag(command, rest)
            raise UsageError(f"unrecognized arguments: {' '.join(rest)}{near}", f"{command} --help")
        return parsed

    def _similar_flag(self, command: str, words: list[str]) -> str:
        """Return a suggestion for the first unknown flag, or an empty string."""
        # With their dashes, all short flags would look similar.
        typed = next((word.partition("=")[0].lstrip("-") for word in words if word.startswith("-")), "")
        leaves = (leaf for leaf in leaf_commands(self) if leaf.prog == command)
        flags = {flag.lstrip("-"): flag for leaf in leaves for flag in leaf._option_string_actions}
        near = difflib.get_close_matches(typed, flags, n=1, cutoff=0.65)
        return f"; did you mean {flags[near[0]]}?" if near else ""

    def parse_known_args(self, args: Any = None, namespace: Any = None) -> Any:
        """Allow options between positional arguments, as in ``scale 5 --yes prod``.

        By default, argparse treats the optional PROFILE as omitted as soon as it sees a flag.
        """
        if self.read is not None:
            return self.read(self, args), []
        if self.default_verb:
            (verbs,) = (action for action in self._actions if isinstance(action, argparse._SubParsersAction))
            if not args or args[0] not in (*verbs.choices, "-h", "--help"):
                args = [self.default_verb, *args]
        if self._subparsers is not None or self._intermixing:
            return super().parse_known_args(args, namespace)
        self._intermixing = True
        try:
            return self.parse_known_intermixed_args(args, namespace)
        finally:
            self._intermixing = False

    @override
    def format_usage(self, formatter: argparse.HelpFormatter | None = None) -> str:
        """Return the usage in one line."""
        return f"usage: {self.usage or usage(self)}\n"

    @override
    def format_help(self, formatter: argparse.HelpFormatter | None = None) -> str:
        return help_text(self)

    def _check_value(self, action: argparse.Action, value: Any) -> None:
        """For an unknown command, suggest a similar one instead of listing all commands."""
        if isinstance(action, argparse._SubParsersAction) and value not in action.choices:
            near = did_you_mean(value, action.choices, lists_all=False)
            flag = "--help-all" if self.prog == "etcdtui" else "--help"
            raise UsageError(f"unknown command {value!r}{near}", f"{self.prog} {flag}")
        super()._check_value(action, value)

    def error(self, message: str) -> NoReturn:
        """Raise UsageError instead of printing the usage."""
        raise UsageError(message, f"{self.prog} --help")


def add_command(commands: Subparsers, name: str, text: str) -> Parser:
    command: Parser = commands.add_parser(name, help=text, description=as_sentence(text))
    return command


def checked(check: Callable[[str], Any]) -> Callable[[str], Any]:
    """Wrap a parser function from `profiles` as an argparse type."""

    def convert(text: str) -> Any:
        try:
            return check(text)
        except ValueError as error:
            raise argparse.ArgumentTypeError(str(error)) from None

    return convert


def number(low: int, high: int) -> Callable[[str], int]:
    """Return an argparse type that accepts integers from `low` to `high`."""

    def convert(text: str) -> int:
        if not text.isdecimal() or not low <= int(text) <= high:
            raise argparse.ArgumentTypeError(f"expected an integer from {low} to {high}, got {text!r}")
        return int(text)

    return convert


def _comma_list(text: str) -> tuple[str, ...]:
    items = tuple(word.strip() for word in text.split(",") if word.strip())
    if not items:
        raise argparse.ArgumentTypeError("expected a comma-separated list")
    return items


class _ChooseOutput(argparse.Action):
    """Stores a format, and that it was given. Such output does not depend on the terminal."""

    def __call__(
        self, parser: object, namespace: argparse.Namespace, values: object, option_string: object = None
    ) -> None:
        del parser, option_string
        namespace.output = values
        namespace.has_chosen_output = True


def add_output(command: argparse._ActionsContainer, *forms: str) -> None:
    """Add the output format option. The first format is the default."""
    flags = ("-o", "--output", "-w", "--write-out")
    text = f"print the result as {' or '.join(forms)} (default: {forms[0]})"
    command.add_argument(
        *flags,
        dest="output",
        action=_ChooseOutput,
        choices=forms,
        default=forms[0],
        metavar="FORMAT",
        help=text,
    )
    command.set_defaults(has_chosen_output=False)


def add_table_output(command: Parser, *forms: str) -> None:
    """Add the options of a command that prints a table, JSON or one of these formats."""
    add_output(command, "table", "json", *forms)
    add_wide(command)


def add_wide(command: Parser) -> None:
    command.add_argument(
        "--wide", action="store_true", help="print all columns, even if they do not fit the terminal"
    )


def add_deadline(command: argparse._ActionsContainer, help_text: str) -> None:
    """Add --deadline, which limits the duration of the whole command."""
    command.add_argument("--deadline", type=span, metavar="TIME", help=help_text)


def span(text: str) -> float:
    """Parse a duration of any length, such as 90, 5m or 2h, for argparse."""
    seconds = parse_duration(text)
    if not seconds:
        raise argparse.ArgumentTypeError(f"expected a duration such as 90, 5m or 2h, got {text!r}")
    return seconds


def _checks(text: str) -> list[str]:
    return parse_checks(text)


def listen_address(text: str) -> tuple[str, int]:
    """Parse ``[HOST:]PORT`` for argparse. Without a host, only this machine can connect."""
    host, _, port = text.rpartition(":")
    if not re.fullmatch(r"[0-9]{1,5}", port) or not 0 < int(port) < 65536:
        raise argparse.ArgumentTypeError(f"expected PORT or HOST:PORT, such as 9479, got {text!r}")
    return host.strip("[]") or "127.0.0.1", int(port)


def add_decision(command: argparse.ArgumentParser) -> argparse._ArgumentGroup:
    """Add the options for running a plan, and return their group."""
    group = command.add_argument_group(PLAN_OPTIONS)
    group.add_argument("-y", "--yes", action="store_true", help="skip the confirmation prompt")
    add_deadline(group, "stop after this time, once the current step is finished")
    group.add_argument(
        "--dry-run", action="store_true", help="show the plan and its safety checks, then exit"
    )
    group.add_argument(
        "--waive",
        action="extend",
        type=_checks,
        metavar="CHECK",
        help="run although this safety check refuses; its refusal has the name. Can be repeated",
    )
    group.add_argument(
        "--override",
        metavar="CLUSTER",
        help="waive all safety checks that can be waived; type the cluster's name to confirm",
    )
    group.add_argument(
        "--accept-data-loss", action="store_true", help="run even if the only copy of some data is lost"
    )
    group.add_argument(
        "--verbose", action="store_true", help="print the exact commands and every check of each step"
    )
    add_output(group, "text", "json")
    return group


def add_config(command: Parser) -> None:
    text = "read the profiles from FILE (default: $ETCDTUI_CONFIG, or ~/.config/etcdtui/config.yaml)"
    command.general.add_argument("--config", metavar="FILE", help=text)


def add_timeout(command: Parser, *flags: str) -> None:
    text = "wait this long for each request (default: the profile's timeout, or 1.5s; in Kubernetes 3s)"
    command.general.add_argument(*flags, type=checked(profiles.seconds), metavar="TIME", help=text)


def add_target(command: Parser, *, timeout: bool = True, named: bool = True) -> None:
    """Add the arguments that select a cluster.

    Args:
        named: whether to add the positional PROFILE argument.
    """
    if named:
        text = "the cluster's profile, or demo (default: the configured `default`, or $ETCDCTL_ENDPOINTS)"
        command.add_argument("profile", nargs="?", metavar="PROFILE", help=text)
    else:
        command.set_defaults(profile=None)
    add_config(command)
    if timeout:
        add_timeout(command, "--timeout", "--command-timeout")
    if "--help-all" not in command._option_string_actions:
        command.add_argument("--help-all", action=AllCommands, nargs=0, help=argparse.SUPPRESS)

    group = command.add_argument_group(CLUSTER_OPTIONS)
    group.add_argument("--local", action="store_true", help="use the local cluster of `etcdtui demo`")
    group.add_argument("--dir", metavar="DIR", help="with --local, use the cluster in DIR")
    group.add_argument("--this-host", action="store_true", help="use the etcd on this host, without SSH")
    group.add_argument("--ssh", type=_comma_list, metavar="HOST,HOST", help="log in to these hosts with SSH")
    group.add_argument(
        "-J",
        dest="jump",
        type=_comma_list,
        metavar="JUMP",
        help="with --ssh, log in through these jump hosts",
    )
    group.add_argument(
        "--ssh-transport",
        choices=profiles.SSH_TRANSPORTS,
        metavar="NAME",
        help="connect with paramiko or openssh (default: auto, which uses openssh where it is needed)",
    )
    group.add_argument(
        "--container",
        type=_comma_list,
        metavar="NAME",
        help="with --ssh or --this-host, use the cluster of this container or Compose project",
    )
    group.add_argument(
        "--endpoints",
        type=checked(profiles.endpoints),
        metavar="URL,URL",
        help="connect to these client URLs",
    )
    group.add_argument("--cacert", metavar="FILE", help="verify the members with the CA certificates in FILE")
    group.add_argument("--cert", metavar="FILE", help="present this client certificate")
    group.add_argument("--key", metavar="FILE", help="read the key of --cert from FILE")
    group.add_argument("--server-name", metavar="NAME", help="expect this name in the members' certificates")
    group.add_argument(
        "--insecure-skip-tls-verify",
        action="store_true",
        help="do not verify the members' certificates (insecure)",
    )
    group.add_argument(
        "--user",
        metavar="NAME[:PASSWORD]",
        help="log in to etcd as this user. Prefer ETCDCTL_PASSWORD or the prompt for the password",
    )
    group = command.add_argument_group(KUBERNETES_OPTIONS)
    group.add_argument(
        "--kubeconfig", metavar="FILE", help="use this kubeconfig (default: $KUBECONFIG, or ~/.kube/config)"
    )
    group.add_argument("--context", metavar="CTX", help="use this context of the kubeconfig")
    group.add_argument(
        "-n", "--namespace", metavar="NS", help="with --context, look for etcd in this namespace"
    )
    group.add_argument("--statefulset", metavar="NAME", help="with --context, use this StatefulSet")
    group.add_argument(
        "-l", "--selector", metavar="LABELS", help="with --context, watch the etcd pods with these labels"
    )
    group.add_argument(
        "--static-pods",
        action="store_true",
        help="with --context, use the static pods of a kubeadm control plane",
    )
    group.add_argument(
        "--tls-secret",
        metavar="NAME",
        help="with --context, read the CA and client certificate from this Secret",
    )
    group.add_argument(
        "--password-secret",
        metavar="NAME[/KEY]",
        help="with --context, read the password of --user, or of root, from this Secret",
    )
    group.add_argument(
        "--helper-image",
        metavar="IMAGE",
        help="work on volumes with this image, if the etcd image has no shell",
    )


def add_all(command: Parser) -> None:
    """Add --all, for commands that also accept a group or a pattern as PROFILE."""
    text = "use all profiles. PROFILE may also be a group or a pattern such as 'prod-*'"
    command.add_argument("--all", action="store_true", help=text)


def add_several(command: Parser) -> None:
    add_all(command)
    command.add_argument(
        "--parallel",
        type=number(1, 1000),
        metavar="N",
        help="with several clusters, process N at a time (default: 8)",
    )
