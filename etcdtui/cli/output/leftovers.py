"""Prints leftovers."""

import argparse
from collections.abc import Iterator, Sequence
from itertools import groupby

from etcdtui.cli.output.table import Heading, print_table, print_text
from etcdtui.model.copies import describe_fetching
from etcdtui.model.leftovers import BOOKKEEPING, NOT_COMPARED, Leftover, Survey
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.actions.cleanup.action import UNNEEDED, describe_amount, describe_unproven
from etcdtui.suggestions import Command


def leftover_object(leftover: Leftover) -> dict[str, object]:
    return {
        "id": leftover.id,
        "kind": leftover.kind.name,
        "node": leftover.node,
        "path": leftover.path,
        "size": leftover.size,
        "age": leftover.age,
        "origin": leftover.kind.origin,
        "plan": leftover.plan,
        "blocks": leftover.kind.blocks,
        "status": leftover.status,
        "reason": leftover.needed,
        "only_by_id": not leftover.is_ours,
        "own_writes": None if leftover.is_harmless is None else not leftover.is_harmless,
        "comparison": leftover.writes,
    }


def print_listing(args: argparse.Namespace, found: Survey, target: Sequence[str], *, is_remote: bool) -> None:
    """Print a table for each kind, and the commands that remove leftovers."""
    shown = [leftover for leftover in found.leftovers if args.verbose or leftover.kind is not BOOKKEEPING]
    if not shown:
        print("no leftovers in the places that could be searched" if found.unread else "no leftovers")
        return

    for number, (_, group) in enumerate(groupby(shown, key=lambda leftover: leftover.kind)):
        if number:
            print()
        _print_section(args, list(group))

    if steps := list(_next_steps(shown, target, is_remote=is_remote)):
        print()
        for step in steps:
            print_text(args, step)


def _print_section(args: argparse.Namespace, leftovers: Sequence[Leftover]) -> None:
    kind = leftovers[0].kind
    print_text(args, f"{kind.name}: from {kind.origin}")
    if kind.blocks:
        print_text(args, f"blocks {kind.blocks}")

    rows = [
        (
            item.id,
            sanitize(item.node) or "-",
            item.age_text,
            si_bytes(item.size),
            item.status,
            sanitize(item.path),
        )
        for item in leftovers
    ]
    print_table(args, [*map(Heading, ("ID", "node", "age", "size", "status", "place"))], rows)
    for line in _describe_writes(leftovers):
        print_text(args, line)
    for reason in dict.fromkeys(leftover.needed for leftover in leftovers if leftover.needed):
        print_text(args, sanitize(f"needed: {reason}"))
    if unproven := [leftover for leftover in leftovers if not (leftover.is_ours or leftover.needed)]:
        print_text(args, describe_unproven(unproven))


def _describe_writes(leftovers: Sequence[Leftover]) -> Iterator[str]:
    """Yield a line for each answer of the archives, with their IDs."""
    ids: dict[str, list[str]] = {}
    for archive in (leftover for leftover in leftovers if leftover.data_dir):
        ids.setdefault(archive.writes or NOT_COMPARED, []).append(archive.id)
    for writes, group in ids.items():
        yield f"{','.join(group)}: {writes}"


def _next_steps(leftovers: Sequence[Leftover], target: Sequence[str], *, is_remote: bool) -> Iterator[str]:
    command = Command.action("cleanup")
    if unneeded := [leftover for leftover in leftovers if leftover.is_unneeded]:
        amount = describe_amount(unneeded, "unneeded leftover")
        yield f"Remove {amount} with {command.with_option('remove', UNNEEDED).shown(target)}"

    # The example must not be an archive whose removal may be refused.
    optional = [leftover for leftover in leftovers if not (leftover.needed or leftover.is_unneeded)]
    if safe := [leftover for leftover in optional if leftover.is_harmless or not leftover.data_dir]:
        example = next((leftover for leftover in safe if leftover.is_ours), safe[0])
        yield f"Select by ID or kind, as in {command.with_option('remove', example.id).shown(target)}"
    elif unknown := [leftover for leftover in optional if leftover.is_harmless is None]:
        compare = command.with_option("remove", unknown[0].id).with_option("dry_run")
        yield f"Compare an archive with the cluster, as in {compare.shown(target)}"

    if lossy := [leftover for leftover in optional if leftover.is_harmless is False]:
        advice = describe_fetching(lossy[0].node, lossy[0].data_dir, is_remote=is_remote)
        yield f"Archives with writes of their own need --accept-data-loss; {sanitize(advice)}"
