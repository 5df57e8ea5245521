"""Prints leftovers."""

from __future__ import annotations

import argparse
from collections.abc import Iterator, Sequence
from itertools import groupby

from etcdtui.cli.output.table import Heading, print_table, print_text
from etcdtui.model.leftovers import BOOKKEEPING, Leftover, Survey
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.cleanup.action import UNNEEDED, describe_amount, describe_unproven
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
    }


def print_listing(args: argparse.Namespace, found: Survey, target: Sequence[str]) -> None:
    """Print a table for each kind, and the commands that remove leftovers."""
    shown = [leftover for leftover in found.leftovers if args.verbose or leftover.kind is not BOOKKEEPING]
    if not shown:
        print("no leftovers in the places that could be searched" if found.unread else "no leftovers")
        return

    for number, (_, group) in enumerate(groupby(shown, key=lambda leftover: leftover.kind)):
        if number:
            print()
        _print_section(args, list(group))

    if steps := list(_next_steps(shown, target)):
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
    for reason in dict.fromkeys(leftover.needed for leftover in leftovers if leftover.needed):
        print_text(args, sanitize(f"needed: {reason}"))
    if unproven := [leftover for leftover in leftovers if not (leftover.is_ours or leftover.needed)]:
        print_text(args, describe_unproven(unproven))


def _next_steps(leftovers: Sequence[Leftover], target: Sequence[str]) -> Iterator[str]:
    command = Command.action("cleanup")
    if unneeded := [leftover for leftover in leftovers if leftover.is_unneeded]:
        amount = describe_amount(unneeded, "unneeded leftover")
        yield f"Remove {amount} with {command.with_option('remove', UNNEEDED).shown(target)}"
    if optional := [leftover for leftover in leftovers if not (leftover.needed or leftover.is_unneeded)]:
        example = next((leftover for leftover in optional if leftover.is_ours), optional[0])
        yield f"Select by ID or kind, as in {command.with_option('remove', example.id).shown(target)}"
