"""Finds the command line that was meant. It is only shown, because a guess must not change a cluster."""

import argparse
import os
import shlex
from collections.abc import Collection, Iterator, Sequence
from itertools import pairwise

from etcdtui.cli.output.results import Output
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.cli.target import all_profiles, has_selector, profile_names
from etcdtui.config.load import find_file, load
from etcdtui.config.profiles import Config
from etcdtui.errors import ConfigError, EtcdtuiError, UsageError
from etcdtui.model.redaction import MASK
from etcdtui.model.text import sanitize
from etcdtui.user_files import user_path
lazy from etcdtui.ops.shared.backups.snapshots import listed_locations

_YES = ("-y", "--yes")
_PASSWORD_FLAGS = ("--password", "--new-user-password")
_NOUNS = {"profile", "profiles", "cluster", "clusters", "context", "contexts", "connection", "connections"}
_ADDING = {"add", "create", "new", "save", "import", "register", "init"}
_EDITING = {"edit", "set", "rename", "remove", "rm", "delete"}
_OPENING = {"use", "open", "switch", "connect"}
_PROFILE_WORDS = {*_NOUNS, *_ADDING, *_EDITING, *_OPENING, "config", "list", "ls", "show", "get"}
"""The words of a guessed command for profiles."""


def correction(words: Sequence[str]) -> UsageError | None:
    """Return an error that shows the right line, if these arguments have a known mistake."""
    if {"-h", "--help"} & set(words):
        return None
    config = _config(words)
    names = profile_names(config).union(*(profile.groups for profile in config.profiles.values()))
    typed = _parse(words)
    if typed is not None and _profile_of(typed) in names:
        return None

    if typed is None and words[0] not in names and (error := _profile_command(words)):
        return error

    unconfirmed = [word for word in words if word not in _YES]
    if typed is None and (parsed := _parse(unconfirmed)):
        return UsageError(f"{parsed.command} asks for no confirmation", f"run {shown(unconfirmed)}")

    for name, rest in _without_cluster(words, names):
        for problem, line in _candidates(name, rest, names):
            if (parsed := _parse(line)) and _profile_of(parsed) == name:
                return UsageError(problem, f"run {shown(line)}")
    return None


def _profile_command(words: Sequence[str]) -> UsageError | None:
    """Return the right command for a guess such as `profile add prod` or `list-clusters`."""
    count = 1 if "-" in words[0] or not _PROFILE_WORDS.intersection(words[1:2]) else 2
    guess = {part for word in words[:count] for part in word.split("-")}
    is_about_profiles = guess & _NOUNS or ("config" in guess and guess & (_ADDING | _EDITING))
    # `cluster health` is about etcd.
    if not is_about_profiles or not guess <= _PROFILE_WORDS or guess == {"cluster"}:
        return None

    problem = f"unknown command {sanitize(' '.join(words[:count]))!r}"
    if guess & {"cluster", "clusters"} and guess & {"create", "new", "init"}:
        return UsageError(
            problem, "`etcdtui bootstrap` creates a cluster, and `etcdtui adopt` saves a profile"
        )
    if guess & _EDITING:
        return UsageError(problem, "edit the profiles in the file that `etcdtui config path` prints")
    if guess & _OPENING:
        return UsageError(problem, "`etcdtui launch NAME` opens a profile")
    if not guess & _ADDING:
        return UsageError(problem, "`etcdtui status --all` lists the profiles, and `etcdtui adopt` saves one")

    line = ["adopt", *words[count:]]
    if (parsed := _parse(line)) and has_selector(parsed):
        return UsageError(problem, f"run {shown(line)}")
    name = sanitize(parsed.name) if parsed else "NAME"
    return UsageError(
        problem, f"run {shown(['adopt', name, '--ssh', 'HOST'])}, or use --endpoints or --context"
    )


def snapshot_correction(words: Sequence[str]) -> UsageError | None:
    """Return an error with the path of a snapshot that was given only by its name, as it is listed."""
    names = [word for word in words if word.endswith((".db", ".age")) and "/" not in word]
    missing = [name for name in names if not os.path.lexists(name)]
    if not missing or "save" in words[:2]:
        return None
    config = _config(words)
    for profile in all_profiles(config):
        candidates = (user_path(location) / missing[0] for location in listed_locations(profile))
        if path := next(filter(os.path.lexists, candidates), None):
            line = [str(path) if word == path.name else word for word in words]
            # `snapshot verify` and `delete` take no profile.
            if line[:2] in (["snapshot", "verify"], ["snapshot", "delete"]) and profile.name in line:
                line.remove(profile.name)
            problem = f"{path.name} is not in this directory, but among the snapshots of {profile.name}"
            return UsageError(problem, f"run {shown(line)}")
    return None


def shown(words: Sequence[str]) -> str:
    """Return a command line for a message, without passwords."""
    public = []
    for previous, word in pairwise(("", *words)):
        flag, equals, value = word.partition("=")
        if equals and flag.startswith("--"):
            public.append(f"{flag}={_without_password(flag, value)}")
        else:
            public.append(_without_password(previous, word))
    return f"`{shlex.join(('etcdtui', *public))}`"


def _without_password(before: str, value: str) -> str:
    if before in _PASSWORD_FLAGS:
        return MASK
    if before in ("--user", "add"):
        # Without its password, the command prompts for it.
        return value.partition(":")[0]
    return value


def _config(words: Sequence[str]) -> Config:
    """The words may not parse, so --config is searched for."""
    file = None
    for previous, word in pairwise(("", *words)):
        if previous == "--config" or word.startswith("--config="):
            file = word.removeprefix("--config=")

    try:
        return load(find_file(file)[0], required=False)
    except ConfigError:
        return Config()


def _without_cluster(words: Sequence[str], names: Collection[str]) -> Iterator[tuple[str, list[str]]]:
    """Yield each word that names a cluster, with the other words."""
    for at, word in enumerate(words):
        name = word.removeprefix("--profile=")
        if name in names:
            start = at - 1 if at and words[at - 1] == "--profile" else at
            yield name, [*words[:start], *words[at + 1 :]]


def _candidates(name: str, rest: list[str], names: Collection[str]) -> Iterator[tuple[str, list[str]]]:
    """Yield lines that may select a cluster, each with the mistake that it corrects."""
    first_flag = next((at for at, word in enumerate(rest) if word.startswith("-")), len(rest))
    command, flags = rest[:first_flag], rest[first_flag:]
    if not command:
        # A profile can have the name of a command, as demo does.
        if _parse([name]) is None:
            yield f"{name} names a cluster, not a command", ["launch", name, *flags]
        return

    problem = f"{name} names a cluster, so it goes after the command's arguments"
    yield problem, [*command, name, *flags]
    yield problem, [*rest, name]
    yield problem, [*command, "--profile", name, *flags]

    match command:
        case ["snapshot", "save", place] if place not in names:
            is_folder = place.endswith("/") or "://" in place or os.path.isdir(place)  # noqa: PTH112
            flag = "--to" if is_folder else "--file"
            yield f"with a profile, {place} needs {flag}", ["snapshot", "save", name, flag, place, *flags]


def _parse(words: Sequence[str]) -> argparse.Namespace | None:
    as_etcdctl = Output.as_etcdctl
    try:
        parsed: argparse.Namespace = build_parser(words[0]).parse_args(words)
        return parsed
    except EtcdtuiError:
        return None
    finally:
        Output.as_etcdctl = as_etcdctl


def _profile_of(args: argparse.Namespace) -> str | None:
    """After a list of words, as in `settings set`, argparse takes the profile for the last of them."""
    if "word_list" in args:
        return str(getattr(args, args.word_list)[-1])
    if "optional_word" in args and not args.profile:
        return str(getattr(args, args.optional_word))
    return getattr(args, "profile", None)
