"""The command `demo --drill`: opens the console on a temporary cluster that was broken on purpose."""

import argparse
import shlex
import shutil
import tempfile
from functools import partial
from pathlib import Path

from etcdtui import exit_codes, paths
from etcdtui.cli.commands.launch import Cleanup, in_terminal
from etcdtui.cli.target import local, read_config, settings_for
from etcdtui.config.profiles import UiSettings
from etcdtui.errors import ProviderError, UsageError, os_errors
from etcdtui.providers.local.cluster_file import CLUSTER_FILE
from etcdtui.providers.local.demo import attach_demo
from etcdtui.runtime.demo.drills import DRILLS, Attempt, stage
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp, run_console

NAME = "drill"
"""The name of the cluster."""
_OTHER_FLAGS = ("dir", "nodes", "keep_running", "stop", "read_only", "sample_data")


def drill(args: argparse.Namespace) -> int:
    """Return 0 if the operator has repaired the cluster."""
    for flag in _OTHER_FLAGS:
        if getattr(args, flag):
            text = f"--drill cannot be combined with --{flag.replace('_', '-')}"
            raise UsageError(text, "a drill creates its own cluster, and deletes it on exit")
    settings = settings_for(args, read_config(args, check_keymap=True), local(None))
    # The operator's own commands could reach other clusters.
    settings = settings._replace(read_only=False, commands=())
    return in_terminal("run the drill in a terminal", partial(_run, args.drill, settings))


def _run(name: str, settings: UiSettings) -> int:
    attempt = Attempt(DRILLS[name])
    with os_errors(ProviderError, "cannot create a temporary directory"):
        root = Path(tempfile.mkdtemp(prefix="etcdtui-drill-")).resolve()
    directory = root / NAME
    with paths.relocated(root), Cleanup() as cleanup:
        cleanup.finish(partial(_remove, root))
        print(f"Preparing the drill in {root} ...", flush=True)
        stage(attempt.drill, directory, NAME)
        session = Session.of(attach_demo(directory), local(str(directory)), settings)
        cleanup.close(session.close)
        session.target = shlex.join(("--local", "--dir", str(directory)))
        # Without a fleet, the console cannot open another cluster.
        run_console(EtcdtuiApp(session, settings, demo=True, drill=attempt))
    print(f"Drill {name}: {'repaired' if attempt.is_repaired else 'not repaired'}. Its cluster was deleted.")
    return exit_codes.DONE if attempt.is_repaired else exit_codes.FAILED


def _remove(root: Path) -> str:
    if (root / NAME / CLUSTER_FILE).exists():
        attach_demo(root / NAME).shutdown(everything=True)
    shutil.rmtree(root, ignore_errors=True)
    return f"could not delete {root}" if root.exists() else ""
