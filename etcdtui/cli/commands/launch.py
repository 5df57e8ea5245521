"""The `launch` and `demo` commands."""

import argparse
import contextlib
import dataclasses
import shlex
import sys
import termios
from collections.abc import Callable, Sequence
from functools import partial

from etcdtui import exit_codes
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.target import (
    all_profiles,
    ask_password,
    by_name,
    choose,
    choose_several,
    local,
    read_config,
    settings_for,
    target_arguments,
)
from etcdtui.config.profiles import Config, LocalProfile, Profile, UiSettings
from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError
from etcdtui.model.text import plural
from etcdtui.providers.factory import connect_and_import, open_for_console, stop_local
from etcdtui.runtime import console_signals
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp, run_console
from etcdtui.ui.prompter import ConsolePrompter
lazy from etcdtui.cli.commands.bootstrap import wizard, wizard_from
lazy from etcdtui.config.remote import KubeProfile, SshProfile
lazy from etcdtui.providers.discovery import search, with_this_host
lazy from etcdtui.runtime import startup
lazy from etcdtui.runtime.demo.samples import run_client
lazy from etcdtui.runtime.fleet import Fleet, NoCluster


def launch(args: argparse.Namespace) -> int:
    config = read_config(args, check_keymap=True)
    several = choose_several(args, config, by_default=True)
    if several is None:
        return console(args, config, choose(args, config))
    instead = "`etcdtui status --all` prints the cluster status"
    return _with_wizard(args, partial(in_terminal, instead, partial(_list, args, config, several)))


def demo(args: argparse.Namespace) -> int:
    config = read_config(args, check_keymap=not args.stop)
    profile = local(args.dir)
    if args.dir is None and isinstance(named := by_name(profile.name, config), LocalProfile):
        profile = named
    if args.stop:
        stopped = stop_local(profile)
        print(
            f"stopped {plural(len(stopped), 'node')}: {', '.join(stopped)}"
            if stopped
            else "no demo cluster is running"
        )
        return 0
    profile = dataclasses.replace(
        profile, nodes=args.nodes or profile.nodes, keep_running=args.keep_running or profile.keep_running
    )
    return console(args, config, profile)


def console(args: argparse.Namespace, config: Config, profile: Profile, *, begin: str = "") -> int:
    """Open the console for a profile and return the exit code.

    Args:
        begin: ID of an action whose review is opened immediately.
    """
    settings = settings_for(args, config, profile)
    named = args.command == "demo" or args.profile
    target = f"--local --dir {args.dir}" if getattr(args, "dir", None) else profile.name
    instead = f"`etcdtui status {target}`" if named else "`etcdtui status` with the same arguments"

    def opened() -> int:
        code, other = _open(args, config, profile, settings, begin)
        if other is not None and not console_signals.received():
            code, _ = _open(args, config, other, settings, begin)
        return code

    return _with_wizard(args, partial(in_terminal, f"{instead} prints the cluster status", opened))


class _WizardWanted(Exception):
    """The operator has left the console to bootstrap a cluster on this profile's hosts or namespace."""

    def __init__(self, profile: SshProfile | KubeProfile) -> None:
        self.profile = profile


def _run(app: EtcdtuiApp) -> int:
    code = run_console(app)
    if app.wizard_for is not None and not console_signals.received():
        raise _WizardWanted(app.wizard_for)
    return code


def _with_wizard(args: argparse.Namespace, run: Callable[[], int]) -> int:
    """Run a console. If it opens the wizard and that is cancelled, run the console again."""
    while True:
        try:
            return run()
        except _WizardWanted as wanted:
            origin = wanted.profile

        if (code := _after_wizard(args, wizard_from(args, origin))) is not None:
            return code


def bootstrap_wizard(args: argparse.Namespace) -> int:
    """Run `etcdtui bootstrap` without a profile."""
    if (code := _after_wizard(args, wizard(args))) is None:
        print("Cancelled")
    return code or 0


def _after_wizard(args: argparse.Namespace, saved: Profile | None) -> int | None:
    """Open the review of the bootstrap, and return the exit code. None if the wizard was cancelled."""
    if saved is not None:
        return console(args, read_config(args, required=False), saved, begin="bootstrap")
    return exit_codes.after_signal(console_signals.received()) if console_signals.received() else None


def in_terminal(instead: str, run: Callable[[], int]) -> int:
    """Run a console with signal handling and return the exit code.

    Raises UsageError if there is no terminal.

    Args:
        instead: the hint for that error, which names an alternative command.
    """
    if not (sys.stdin.isatty() and sys.stdout.isatty()):
        raise UsageError("the console needs a terminal", instead)
    with console_signals.handle_signals():
        try:
            code = run()
        except console_signals.Quit:
            code = 0
        except OSError, termios.error:
            # The terminal was closed along with the signal. Everything else is already cleaned up.
            if not console_signals.received():
                raise
            code = 0
        return exit_codes.after_signal(console_signals.received()) if console_signals.received() else code


def _open(
    args: argparse.Namespace, config: Config, profile: Profile, settings: UiSettings, begin: str
) -> tuple[int, Profile | None]:
    """Open a console; return its exit code and the profile to open next, if any."""
    prompter = ConsolePrompter()
    ask = ask_password(new=begin == "bootstrap")
    cluster = open_for_console(profile, ask=ask, prompter=prompter, chooser=prompter)
    with Cleanup() as cleanup:
        cleanup.finish(cluster.finish)
        session = Session.of(cluster.provider, profile, settings, quick=True)
        cleanup.close(session.close)
        session.target = shlex.join(_target(args, config, profile, is_new=begin == "bootstrap"))
        launched = session.watch_plans().expect_launch() if cluster.starts else lambda: None

        def start_nodes() -> str:
            try:
                line = startup.prepare(cluster)
                if getattr(args, "sample_data", False):
                    session.tasks.spawn("sample client", partial(run_client, session))
                return line
            finally:
                launched()

        def fleet() -> Fleet:
            clusters = _fleet(args, config, [profile, *all_profiles(config)], prompter, cleanup)
            clusters.adopt(session)
            return clusters

        connect = partial(connect_and_import, cluster.provider, profile)
        app = EtcdtuiApp(
            session,
            settings,
            prepare=start_nodes if cluster.starts else cluster.prepare,
            prompter=prompter,
            begin=begin,
            fleet=fleet,
            demo=args.command == "demo",
            profiles=[profile, *config.profiles.values()],
            # Starting nodes needs the stored plans, and so the other imports.
            import_provider=None if cluster.starts else connect,
        )
        code = _run(app)
    return code, cluster.instead()


def _target(args: argparse.Namespace, config: Config, profile: Profile, *, is_new: bool = False) -> list[str]:
    """Return the arguments that select the open cluster. One that is given by flags has no profile."""
    if args.command == "demo":
        return ["--local", "--dir", str(args.dir)] if args.dir else [profile.name]
    # The wizard has saved its flags as a profile.
    if is_new or (profile.name in config.profiles and not target_arguments(args)):
        return [profile.name, *(["--config", str(args.config)] if args.config else [])]
    return target_arguments(args)


def _list(args: argparse.Namespace, config: Config, profiles: Sequence[Profile]) -> int:
    """Open a console with a list of clusters; return its exit code."""
    prompter = ConsolePrompter()
    with Cleanup() as cleanup:
        # A placeholder session behind the list, until a cluster is opened.
        placeholder = Session(NoCluster(), profile="", quick=True)
        cleanup.close(placeholder.close)

        def fleet() -> Fleet:
            listed = profiles if args.profile else with_this_host(profiles, is_first=not config.profiles)
            clusters = _fleet(args, config, listed, prompter, cleanup)
            if not args.profile:
                cleanup.close(search(listed, clusters.add, log_in=args.all).close)
            return clusters

        app = EtcdtuiApp(
            placeholder,
            config.ui,
            prompter=prompter,
            fleet=fleet,
            from_list=True,
            profiles=[*config.profiles.values()],
        )
        return _run(app)


def _fleet(
    args: argparse.Namespace,
    config: Config,
    profiles: Sequence[Profile],
    prompter: ConsolePrompter,
    cleanup: Cleanup,
) -> Fleet:
    fleet = Fleet(
        profiles,
        lambda profile: settings_for(args, config, profile),
        prompter,
        cleanup.finish,
        configured=bool(config.profiles),
        config=args.config,
    )
    cleanup.close(fleet.close)
    return fleet


class Cleanup:
    """Closes the sessions when a console exits, then stops local clusters."""

    def __init__(self) -> None:
        self._closes: list[Callable[[], object]] = []
        self._finishes: list[Callable[[], str]] = []

    def close(self, close: Callable[[], object]) -> None:
        """Register `close` to be called when the console exits."""
        self._closes.append(close)

    def finish(self, finish: Callable[[], str]) -> None:
        """Register `finish` to run after all `close` callbacks, or if the main thread hangs.

        The line that it returns is printed.
        """
        self._finishes.append(finish)
        console_signals.on_forced_exit(finish)

    def __enter__(self) -> Cleanup:
        return self

    def __exit__(self, *_: object) -> None:
        with contextlib.ExitStack() as stack:
            for finish in self._finishes:
                stack.callback(_finish, finish)
            for close in self._closes:
                stack.callback(close)
            console_signals.closing()


def _finish(finish: Callable[[], str]) -> None:
    if left := finish():
        # Continue the cleanup even if the terminal is gone.
        with suppress(OSError):
            print_error(left)
