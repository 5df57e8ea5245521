"""Finds the command in a command line, and distinguishes etcdctl syntax from etcdtui syntax."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping, Sequence

from etcdtui.cli.etcdctl.lines import command_at
from etcdtui.cli.parser import build_parser
from etcdtui.cli.results import Output
from etcdtui.errors import EtcdtuiError

_SHARED = {"defrag": "", "move-leader": "[0-9a-f]{10,16}", "compact": r"\d+"}
"""Commands that exist in both etcdtui and etcdctl, with a regex for etcdctl's argument."""


def command_first(argv: Sequence[str], environ: Mapping[str, str] = os.environ) -> list[str]:
    """Move the command before its flags, because etcdctl accepts them in any order.

    Without a command, the console opens. A command that both tools have is routed to `ctl` if it specifies
    endpoints the etcdctl way and uses nothing specific to etcdtui.
    """
    at = command_at(argv)
    flags, words = argv[:at], list(argv[at:]) or ["launch"]
    if {"-h", "--help", "--version"} & set(flags):
        return list(argv)
    if words[0] == "help":
        return [*words[1:], "--help"]
    if words[0] == "ctl":
        return ["ctl", *flags, *words[1:]]
    end = words.index("--") if "--" in words else len(words)
    words[end:end] = flags
    return ["ctl", *words] if words[0] in _SHARED and _is_etcdctl_syntax(words, environ) else words


def _is_etcdctl_syntax(line: Sequence[str], environ: Mapping[str, str]) -> bool:
    if {"-h", "--help"} & set(line):
        return False
    try:
        parsed = build_parser("ctl").parse_args(["ctl", *line])
    except EtcdtuiError:
        return False
    finally:
        Output.as_etcdctl = False
    has_endpoints = parsed.endpoints or getattr(parsed, "cluster", False) or environ.get("ETCDCTL_ENDPOINTS")
    words = parsed.words[parsed.command == "ctl" :]
    return bool(has_endpoints) and re.fullmatch(_SHARED[line[0]], " ".join(words)) is not None
