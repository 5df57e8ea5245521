"""No worker imports, and the console and `record` need no installed file after their start."""

import ast
import json
import os
import re
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest

from bench.terminal import Terminal
from etcdtui import exit_codes, paths
from etcdtui.providers.local.demo import open_demo
from tests.cli.command import Cli
from tests.runtime.monitoring.receivers import webhook
from tests.support import import_guard
from tests.support.etcd import free_ports, running
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

PACKAGE = Path(__file__).parents[1] / "etcdtui"
MAY_BE_LAZY = {
    # Each command imports only its own code.
    "cli/__init__.py",
    "cli/commands/actions.py",
    "cli/commands/bootstrap.py",
    "cli/commands/keys.py",
    "cli/completion/__init__.py",
    "cli/entrypoint.py",
    "cli/etcdctl/arguments.py",
    "cli/etcdctl/consent.py",
    "cli/etcdctl/reading.py",
    "cli/output/printing.py",
    "cli/parsing/arguments.py",
    "cli/parsing/corrections.py",
    "cli/parsing/help.py",
    "cli/parsing/parser.py",
    "cli/target.py",
    "config/load.py",
    "config/parse.py",
    "ops/shared/keys/deleted_keys.py",
    "paths.py",
    "providers/factory.py",
    "ui/themes.py",
    # `status` imports no diagnosis and no action while the cluster is healthy.
    "cli/commands/status.py",
    "cli/output/verdict.py",
    "cli/session.py",
    "runtime/diagnosis/data_loss.py",
    "runtime/diagnosis/only_copy.py",
    "runtime/polling/unfinished.py",
    "runtime/session.py",
    # The first frame waits for no other screen, and for no client library.
    "cli/commands/launch.py",
    "providers/endpoints.py",
    "providers/kube/connection/api.py",
    "providers/kube/connection/kubeconfig.py",
    "providers/kube/connection/port_forward.py",
    "providers/kube/connection/proxy.py",
    "providers/kube/connection/transport.py",
    "providers/kube/connection/websocket.py",
    "providers/kube/provider.py",
    "providers/kube/statefulset/observe/state.py",
    "providers/kube/statefulset/pods/admission.py",
    "providers/ssh/capabilities.py",
    "providers/ssh/host/etcd_host.py",
    "providers/ssh/inventory.py",
    "providers/ssh/location.py",
    "providers/ssh/naming.py",
    "providers/ssh/provider.py",
    "providers/ssh/stopped/background.py",
    "providers/ssh/stopped/doubts.py",
    "runtime/preload.py",
    "ui/app.py",
    "ui/app_actions.py",
    "ui/flow.py",
    "ui/prompter.py",
    "ui/rendering/headline.py",
    "ui/vacancy.py",
    # Only some profiles need Apprise, requests or another encoding than UTF-8.
    "providers/http_client.py",
    "user_files.py",
    "runtime/monitoring/apprise_target.py",
    "runtime/monitoring/opsgenie.py",
}
MAY_IMPORT_BY_NAME = {
    "etcd/rpc/generated.py",  # an import loader
    "model/findings/rules.py",  # the detectors of released recipes, at import time
    "providers/script.py",  # searches packages for scripts
}


def files_with(pattern: str) -> dict[str, str]:
    sources = {str(file.relative_to(PACKAGE)): file.read_text() for file in PACKAGE.rglob("*.py")}
    return {name: text for name, text in sources.items() if re.search(pattern, text, re.MULTILINE)}


def test_only_the_listed_files_defer_an_import() -> None:
    assert files_with(r"^lazy (from|import) |__lazy_modules__").keys() <= MAY_BE_LAZY
    assert files_with(r"import_module|__import__").keys() <= MAY_IMPORT_BY_NAME


def test_data_files_are_read_at_import_time() -> None:
    reading = r"\b(script_file|get_data)\("
    late = {
        name
        for name, text in files_with(reading).items()
        for node in ast.walk(ast.parse(text))
        if isinstance(node, ast.FunctionDef | ast.Lambda) and re.search(reading, ast.unparse(node))
    }
    assert late == {"providers/script.py"}


@pytest.mark.parametrize(
    ("before", "work", "report"),
    [
        ("", "importlib.import_module('etcdtui.polling')", "imports etcdtui.polling"),
        ("import tempfile", "paths.replace_file(file, '')", "resolves tempfile for etcdtui.paths"),
        ("imports.resolve_lazy_imports('etcdtui')", "paths.replace_file(file, '')", ""),
    ],
)
def test_guard_reports_a_worker_in_another_process(tmp_path, before, work, report) -> None:
    script = f"""
import importlib, pathlib, threading
from etcdtui import paths
from etcdtui import imports
file = pathlib.Path({str(tmp_path / "file")!r})
{before}
threading.Thread(target=lambda: {work}).start()
"""
    (file := tmp_path / "report").touch()
    environ = {import_guard.VARIABLE: str(file), "PYTHONPATH": str(PACKAGE.parent)}
    subprocess.run([sys.executable, "-c", script], env=environ, check=True)
    assert report in file.read_text() if report else not file.read_text()


# The guard judges the following tests. They use processes, because this one has imported everything.


@pytest.mark.slow
@pytest.mark.parametrize("command", ["status", "health", "diagnose"])
def test_workers_of_several_clusters_import_nothing(tmp_path, command) -> None:
    cli = Cli(tmp_path, {"KUBECONFIG": str(tmp_path / "kubeconfig")})
    closed = f"127.0.0.1:{free_ports(1)[0]}"
    kubeconfig = {
        "current-context": "c",
        "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}],
        "clusters": [{"name": "c", "cluster": {"server": f"https://{closed}"}}],
        "users": [{"name": "c", "user": {"token": "t"}}],
    }
    (tmp_path / "kubeconfig").write_text(json.dumps(kubeconfig))
    profiles = {
        "a": {"kind": "endpoints", "endpoints": [closed]},
        "b": {"kind": "ssh", "hosts": [closed], "ssh_config": os.devnull},
        "c": {"kind": "kube", "namespace": "n"},
        "d": {"kind": "local", "directory": str(tmp_path / "missing")},
    }
    cli.config(json.dumps({"profiles": profiles}))

    done = cli(command, "--all", "-o", "json")
    assert sorted(entry["name"] for entry in json.loads(done.stdout)) == ["a", "b", "c", "d"]
    assert "internal error" not in done.stdout


@pytest.mark.slow
def test_workers_of_status_import_nothing_in_an_outage(tmp_path) -> None:
    cli = Cli(tmp_path)
    with closing(open_demo(cli.demo, nodes=3)) as provider:
        try:
            wait_until(lambda: cli.here("status", "demo").returncode == 0, "the cluster serves")
            for node in provider.nodes()[:2]:
                os.kill(node.pid, 9)
            for command in ("status", "members"):
                assert "internal error" not in cli(command, "demo").stderr
            assert cli("status", "demo").returncode == exit_codes.NO_QUORUM
        finally:
            provider.shutdown(everything=True)


AFTER_THE_START = """
import os, sys
from pathlib import Path
from etcdtui import cli
from etcdtui.runtime import preload

report = open(os.environ["LATE"], "a", buffering=1)
checkout = Path(cli.__file__).parents[2]
installed = (sys.prefix, sys.base_prefix, f"{checkout}/etcdtui", f"{checkout}/themes")

def on_event(event, args):
    if event in ("open", "os.listdir", "os.scandir") and str(args[0]).startswith(installed):
        print(args[0], file=report)

def import_and_watch(profiles, real=preload.import_for_profiles):
    real(profiles)
    sys.addaudithook(on_event)
    print("started", file=report)

preload.import_for_profiles = import_and_watch
cli.run()
"""
"""Runs etcdtui, and reports each installed file or directory that it opens after its imports."""


@pytest.fixture
def watched(tmp_path, monkeypatch):
    """Yield a cluster whose profile alerts through Apprise, the alerts, and the command without its words."""
    pytest.importorskip("apprise")
    monkeypatch.setenv("LATE", str(late := tmp_path / "late"))
    with running(tmp_path / "cluster", 1) as cluster, webhook() as (url, posted):
        cluster.etcdctl("put", "greeting", '{"text": "\N{HIRAGANA LETTER A}"}')
        on_finding = {"apprise": url.replace("http", "json")}
        profile = {"kind": "endpoints", "endpoints": cluster.urls, "on_finding": on_finding}
        config = Cli(tmp_path).config(json.dumps({"profiles": {"p": profile}}))
        yield cluster, posted, [sys.executable, "-c", AFTER_THE_START, "--config", str(config)]
    assert not [file.read_text() for file in paths.state_dir().glob("crash-*")]
    assert late.read_text() == "started\n"


@pytest.mark.slow
def test_record_opens_no_installed_file_after_its_start(watched) -> None:
    cluster, posted, etcdtui = watched
    with closing(Terminal([*etcdtui, "record", "p"])) as record:
        record.wait_for("recording", scaled_timeout(30))
        cluster.procs[0].kill()
        wait_until(lambda: any(body["type"] == "failure" for body in posted), "the outage alerts", 50)


@pytest.mark.slow
def test_console_opens_no_installed_file_after_its_start(watched) -> None:
    *_, etcdtui = watched
    with closing(Terminal([*etcdtui, "launch", "p"])) as console:
        console.wait_for("1 of 1 voters? healthy", scaled_timeout(30))
        for keys, text in (
            ("t", "Theme"),
            ("\x13", "Saved"),
            ("b", "greeting"),
            ("\r", "\N{HIRAGANA LETTER A}"),
            ("qqc", "(?i)health check"),
            ("qC", "(?i)compact"),
        ):
            console.wait_for(text, scaled_timeout(30), since=console.press(keys))
