"""The `record` command, which runs a console's background tasks while no console is open.

It records a cluster's history, saves scheduled snapshots, sends alerts, and defragments if asked to.
"""

import argparse
import contextlib
import threading
from collections.abc import Mapping, Sequence
from functools import partial

from etcdtui.cli import command_signals
from etcdtui.cli.fleet import Reply, Stop, opened_among_several, run_on_profiles
from etcdtui.cli.session import opened
from etcdtui.cli.target import choose, choose_several, read_config, settings_for
from etcdtui.config.profiles import Config, Profile
from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError
from etcdtui.runtime.monitoring.exporter import exporting
from etcdtui.runtime.monitoring.recorder import Opener, Recorder
from etcdtui.runtime.preload import import_for_profiles


def record(args: argparse.Namespace) -> int:
    config = read_config(args)
    several = choose_several(args, config)
    profiles = several or (choose(args, config),)
    with command_signals.deferred_signals():
        import_for_profiles(profiles)
    recorders = {profile.name: Recorder(profile, _write, args.defrag_every) for profile in profiles}

    with contextlib.ExitStack() as stack:
        if args.listen:
            stack.enter_context(exporting(recorders, *args.listen))

        if several:
            return _record_several(args, config, several, recorders)
        return _record_one(args, config, profiles[0], recorders[profiles[0].name])


def _record_several(
    args: argparse.Namespace, config: Config, profiles: Sequence[Profile], recorders: Mapping[str, Recorder]
) -> int:
    stop = Stop()

    def keep(profile: Profile) -> Reply:
        _check_defrag(args, config, profile)
        read_only = args.defrag_every is None
        opener: Opener = partial(
            opened_among_several, args, config, profile, read_only=read_only, patient=True
        )

        recorder = recorders[profile.name]
        recorder.run(opener, stop)
        return Reply(0, recorder.summary())

    return run_on_profiles(profiles, args, keep, at_once=len(profiles), stop=stop)


def _record_one(args: argparse.Namespace, config: Config, profile: Profile, recorder: Recorder) -> int:
    _check_defrag(args, config, profile)
    opener: Opener = partial(opened, args, config, read_only=args.defrag_every is None, patient=True)

    try:
        recorder.run(opener, threading.Event())
    except command_signals.Stopped:
        if not recorder.has_result:
            raise
    print(recorder.summary())
    return 0


def _check_defrag(args: argparse.Namespace, config: Config, profile: Profile) -> None:
    if args.defrag_every is not None and settings_for(args, config, profile).read_only:
        raise UsageError(f"--defrag-every: {profile.name} is read-only")


def _write(line: str) -> None:
    # A closed output, or a log file on a full disk, must not stop any job.
    with suppress(OSError):
        # Print the line and its newline in one write, so that several clusters do not interleave.
        print(f"{line}\n", end="", flush=True)
