"""`etcdtui cleanup`: lists the leftovers, or runs the plan that removes some."""

import argparse

from etcdtui.cli.commands.actions import act
from etcdtui.cli.output.leftovers import leftover_object, print_listing
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.output.results import print_json
from etcdtui.cli.parsing.action_arguments import options
from etcdtui.cli.session import opened
from etcdtui.cli.target import target_arguments
from etcdtui.model.text import sanitize
from etcdtui.ops.shared.cleanup.survey import survey


def cleanup(args: argparse.Namespace) -> int:
    """The exit code of the list is 1 if a place could not be searched."""
    if options(args) or args.yes or args.dry_run or args.save:
        return act(args)

    # Some volumes can only be read through a helper pod.
    with opened(args, read_only=False) as session:
        found = survey(session.provider, session.check_data(session.settled()))
        if args.output == "json":
            print_json({"leftovers": [*map(leftover_object, found.leftovers)], "unread": list(found.unread)})
        else:
            print_listing(args, found, target_arguments(args), is_remote=session.provider.observer.is_remote)

    for reason in found.unread:
        print_error(sanitize(f"not searched: {reason}"))
    return 1 if found.unread else 0
