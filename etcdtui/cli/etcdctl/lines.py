"""Definitions of the etcdctl commands: flags, exit codes and errors."""

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from etcdtui.cli.etcdctl.go_text import quoted
from etcdtui.errors import EtcdtuiError

ERROR, BAD_CONNECTION, INVALID_INPUT, BAD_FEATURE, INTERRUPTED, BAD_ARGUMENTS = 1, 2, 3, 4, 5, 128
"""etcdctl's exit codes (``pkg/cobrautl/error.go``). A change refused by a check uses etcdtui's exit code."""


class LineError(EtcdtuiError):
    """An error that uses etcdctl's message and exit code. `cause` is the error that it reports."""

    def __init__(self, message: str, exit_code: int = BAD_ARGUMENTS, cause: Exception | None = None) -> None:
        super().__init__(message)
        self.exit_code = exit_code
        self.cause = cause


def pick[T](verbs: Mapping[str, T], command: str, words: Sequence[str]) -> tuple[T, list[str]]:
    """Look up the subcommand in the first word.

    Return its entry and the remaining words. Raises LineError.
    """
    word, *others = words or [""]
    verb = abbreviated(word, verbs)
    if verb is None:
        raise LineError(f"unknown command {quoted(word)} for {command}: expected {', '.join(verbs)}", ERROR)
    return verbs[verb], others


def abbreviated(word: str, names: Collection[str]) -> str | None:
    """Resolve a full name or a unique prefix, like etcdctl. Return None if there is no unique match."""
    matches = [name for name in names if word and name.startswith(word)]
    return word if word in names else matches[0] if len(matches) == 1 else None


def expect(words: Sequence[str], count: int, message: str) -> None:
    """Raise LineError unless there are exactly `count` arguments."""
    if len(words) != count:
        raise LineError(message)


Flag = tuple[str, type, str]
"""A flag definition: comma-separated names, value type and help text."""


class Line(NamedTuple):
    """Definition of one etcdctl command."""

    usage: str
    help: str
    example: str
    flags: tuple[Flag, ...] = ()


_PREFIX = ("--prefix", bool, "match the keys with this prefix")
_FROM_KEY = ("--from-key", bool, "match this key and all after it")
_PREV_KV = ("--prev-kv", bool, "also print the previous key and value")
_CLUSTER = ("--cluster", bool, "use all endpoints in the member list")
_PEER_URLS = ("--peer-urls", str, "peer URLs, separated by commas")
_REV = ("--rev", int, "revision (default: the latest)")
_CONSISTENCY = ("--consistency", str, "l: linearizable (default), s: serializable")
_DELETION = (
    ("--dry-run", bool, "count the keys that would be deleted, and change nothing"),
    ("--yes,-y", bool, "do not ask before deleting a range"),
    ("--no-save", bool, "do not save a range to a file before deleting it"),
)

LINES: Mapping[str, Line] = {
    "get": Line(
        "KEY [RANGE_END]", "print a key or a range of keys",
        "get /config --prefix --profile prod",
        (_PREFIX, _FROM_KEY, _REV, _CONSISTENCY,
         ("--keys-only", bool, "print no values"),
         ("--print-value-only", bool, "print no keys"),
         ("--count-only", bool, "with -w fields: print the number of keys"),
         ("--limit", int, "maximum number of keys to print"),
         ("--order", str, "ASCEND or DESCEND"),
         ("--sort-by", str, "CREATE, KEY, MODIFY, VALUE or VERSION"),
         ("--min-create-rev", int, "created at this revision or later"),
         ("--max-create-rev", int, "created at this revision or earlier"),
         ("--min-mod-rev", int, "changed at this revision or later"),
         ("--max-mod-rev", int, "changed at this revision or earlier"),
         ("--stream", bool, "accepted for compatibility; has no effect")),
    ),
    "put": Line(
        "KEY [VALUE]", "write a key; the value can be read from standard input",
        "put /config/mode on --profile prod",
        (_PREV_KV,
         ("--lease", str, "ID of the lease to attach the key to"),
         ("--ignore-value", bool, "keep the value"),
         ("--ignore-lease", bool, "keep the lease")),
    ),
    "del": Line(
        "KEY [RANGE_END]", "delete a key or a range of keys",
        "del /config/mode --profile prod",
        (_PREFIX, _FROM_KEY, _PREV_KV, ("--range", bool, "with RANGE_END: skip the 2 s delay"), *_DELETION),
    ),
    "txn": Line(
        "", "run a transaction from standard input", "txn --interactive --profile prod",
        (("--interactive,-i", bool, "prompt for each part"), *_DELETION),
    ),
    "watch": Line(
        "[KEY [RANGE_END]] [-- COMMAND ...]", "print changes of keys as they happen",
        "watch /config --prefix --profile prod",
        (_PREFIX, _PREV_KV, _REV,
         ("--progress-notify", bool, "print the revision periodically while nothing changes"),
         ("--interactive,-i", bool, "read `watch` lines from standard input")),
    ),
    "compaction": Line(
        "REVISION", "discard the history before a revision",
        "compaction 12345 --profile prod",
        (("--physical", bool, "wait until old revisions are deleted from the database"),),
    ),
    "lease": Line(
        "grant TTL | revoke ID | timetolive ID | list | keep-alive ID", "manage leases",
        "lease list --profile prod",
        (("--keys", bool, "timetolive: print the attached keys"),
         ("--once", bool, "keep-alive: renew the lease once and exit")),
    ),
    "endpoint": Line(
        "status | health | hashkv", "print the status, health or hash of endpoints",
        "endpoint status --cluster -w table --profile prod",
        (_CLUSTER, _REV),
    ),
    "member": Line(
        "list | add NAME | remove ID | update ID | promote ID", "change the member list only",
        "member list -w table --profile prod",
        (_PEER_URLS, _CONSISTENCY, ("--learner", bool, "add: as a learner")),
    ),
    "alarm": Line("list | disarm", "print or disarm alarms", "alarm list --profile prod"),
    "auth": Line(
        "enable | disable | status", "manage authentication", "auth status --profile prod",
    ),
    "user": Line(
        "list | get NAME | add NAME | delete NAME | passwd NAME | grant-role NAME ROLE | "
        "revoke-role NAME ROLE", "manage etcd's users", "user list --profile prod",
        (("--interactive", bool, "=false: read the password from standard input"),
         ("--new-user-password", str, "add: the password"),
         ("--no-password", bool, "add: allow only certificate authentication"),
         ("--detail", bool, "get: also print the permissions")),
    ),
    "role": Line(
        "list | get NAME | add NAME | delete NAME | grant-permission NAME TYPE KEY [END] | "
        "revoke-permission NAME KEY [END]",
        "manage etcd's roles", "role get app --profile prod", (_PREFIX, _FROM_KEY),
    ),
    "version": Line("", "print the version", "version"),
    "ctl": Line(
        "defrag | move-leader ID | compact REVISION | snapshot save FILE | COMMAND ...",
        "run an etcdctl command, even if etcdtui has one of that name",
        "ctl --profile prod endpoint health",
        (_CLUSTER, ("--allow-stale", bool, "snapshot save: allow saving without a quorum")),
    ),
}  # fmt: skip

GLOBAL: tuple[Flag, ...] = (
    ("--profile", str, "use this profile. Without ctl, it may also follow the last argument"),
    ("--write-out,-w", str, "simple (default), json, fields, table or protobuf"),
    ("--hex", bool, "print keys, values and IDs in hexadecimal"),
    ("--password", str, "password of --user; prefer ETCDCTL_PASSWORD"),
    ("--override", str, "override a safety check; requires the cluster name"),
    ("--accept-data-loss", bool, "run even if the only copy of some data is lost"),
)
IGNORED = ("--dial-timeout", "--keepalive-time", "--keepalive-timeout")
"""Duration flags that are accepted but ignored, because etcdtui monitors connections differently."""
IGNORED_SIZES = ("--max-request-bytes", "--max-recv-bytes")
IGNORED_SWITCHES = ("--debug", "--insecure-transport", "--insecure-discovery")


SWITCHES = frozenset(
    {"--insecure-skip-tls-verify", "--local", "--this-host", "--static-pods", "--read-only", "-h", "--help"}
    | set(IGNORED_SWITCHES)
    | {
        name
        for flags in (GLOBAL, *(line.flags for line in LINES.values()))
        for names, kind, _ in flags
        if kind is bool
        for name in names.split(",")
    }
)
"""Flags that take no value. They may appear before the command."""


def command_at(args: Sequence[str], start: int = 0) -> int:
    """Return the index of the first word that is neither a flag nor a flag's value."""
    at = start
    while at < len(args) and args[at].startswith("-") and args[at] != "--":
        attached = "=" in args[at] or (len(args[at]) > 2 and args[at][1] != "-")
        at += 1 if attached or args[at] in SWITCHES else 2
    return min(at, len(args))
