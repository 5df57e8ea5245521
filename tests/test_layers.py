"""Tests the source layout: imports, the location of operation parts, and their documentation."""

import inspect
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

import grimp
import pytest

from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.purposes import PURPOSES
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.engine.verifications import VERIFICATIONS
from etcdtui.ops.preconditions import PRECONDITIONS
from etcdtui.ops.registry import ACTIONS

ROOT = Path(__file__).parents[1]
HEAVY = (
    "textual", "rich.console", "etcd3", "grpc", "google.protobuf", "paramiko", "kubernetes", "cryptography",
)  # fmt: skip

SCRIPT = """
import json, sys
{body}
print(json.dumps([name for name in {heavy!r} if name in sys.modules]), file=sys.stderr)
"""


def loaded(tmp_path: Path, body: str) -> set[str]:
    """Return the heavy packages that are imported after running `body`."""
    env = {k: v for k, v in os.environ.items() if not k.startswith("ETCDCTL_")}
    env |= {f"XDG_{name}_HOME": str(tmp_path) for name in ("DATA", "STATE", "CONFIG")}
    done = subprocess.run(
        [sys.executable, "-c", SCRIPT.format(body=body, heavy=HEAVY)],
        capture_output=True,
        text=True,
        timeout=60,
        env=env,
        check=True,
    )
    return set(json.loads(done.stderr.splitlines()[-1]))


def main(*args: str) -> str:
    return f"from etcdtui.cli import main\nmain({list(args)!r})"


def test_cli_package_imports_no_heavy_library(tmp_path: Path) -> None:
    assert loaded(tmp_path, "import etcdtui.cli") == set()


@pytest.mark.slow
def test_offline_commands_import_no_heavy_library(tmp_path: Path) -> None:
    assert loaded(tmp_path, main("config", "check")) == set()
    assert loaded(tmp_path, main("themes")) == set()
    assert loaded(tmp_path, main("audit")) == set()


def test_headless_command_loads_no_terminal_ui(tmp_path: Path) -> None:
    modules = loaded(tmp_path, main("get", "key", "--endpoints", "127.0.0.1:1", "--command-timeout", "100ms"))
    assert "etcd3" in modules
    assert modules.isdisjoint({"textual", "rich.console", "paramiko", "kubernetes"})


@pytest.mark.slow
def test_first_frame_waits_for_no_client_library_and_no_planner(tmp_path: Path) -> None:
    body = "import etcdtui.cli.entrypoint, etcdtui.cli.commands.launch, etcdtui.ui.app"
    checked = f"{body}\nassert 'etcdtui.ops.engine.plan' not in sys.modules"
    assert loaded(tmp_path, checked) == {"textual", "rich.console"}


@pytest.mark.slow
def test_status_does_not_import_the_actions(tmp_path: Path) -> None:
    body = main("status", "--endpoints", "127.0.0.1:1", "--timeout", "100ms")
    # `status` stores the members' revisions.
    records = {
        "etcdtui.ops",
        "etcdtui.ops.engine",
        *(f"etcdtui.ops.engine.records{m}" for m in ("", ".last_seen")),
    }
    checked = f"{body}\nassert {{m for m in sys.modules if m.startswith('etcdtui.ops')}} == {records}"
    assert loaded(tmp_path, checked) == {"etcd3", "grpc", "google.protobuf"}


@pytest.mark.slow
def test_there_are_no_import_cycles() -> None:
    """Late imports and imports for type checking count too, because a cycle makes the code harder to read."""
    graph = grimp.build_graph("etcdtui", cache_dir=None)
    circles = (
        (module, *back)
        for module in sorted(graph.modules)
        for imported in graph.find_modules_directly_imported_by(module)
        if (back := graph.find_shortest_chain(importer=imported, imported=module))
    )
    assert not (smallest := min(circles, key=len, default=())), " -> ".join(smallest)


def test_nothing_imports_a_test_module() -> None:
    pattern = re.compile(r"^ *(from|import) tests\b.*\btest_\w+", re.MULTILINE)
    files = (file for folder in ("tests", "bench", "docs") for file in (ROOT / folder).rglob("*.py"))
    assert not [file for file in files if pattern.search(file.read_text())]


def test_quick_tests_exist() -> None:
    assert not [path for path in (ROOT / "tests/quick.txt").read_text().split() if not (ROOT / path).exists()]


def test_operation_parts_are_in_their_designated_files() -> None:
    parts: dict[str, list[Any]] = {
        "actions": [action.plan for action in ACTIONS],
        "steps": [],
        "checks": [*(entry.check for entry in PRECONDITIONS), *VERIFICATIONS.values()],
        "executors": [*EXECUTORS.values()],
    }
    strangers = [
        f"{function.__module__}.{function.__name__}"
        for part, functions in parts.items()
        for function in functions
        if function.__module__.rpartition(".")[2] in parts.keys() - {part}
    ]
    assert not strangers


def test_all_rows_of_the_table_have_one_form() -> None:
    """Each takes the facts and yields answers. A listed check is waived by the name of its arguments."""
    for row in PRECONDITIONS:
        assert inspect.isgeneratorfunction(row.check) and "<locals>" not in row.check.__qualname__, row.name
        assert all(kind.name == row.name for kind in row.needed_by if issubclass(kind, CheckArgs))


def test_only_the_named_places_in_ops_refuse_outside_the_table() -> None:
    """See decision 21. A planner raises CannotPlan, and a precondition yields its refusal."""
    refusal = re.compile(r"raise GuardRefused\b|raise \w+\.as_error\(\)|= GuardRefused\(")
    ops = ROOT / "etcdtui/ops"
    places = {str(file.relative_to(ops)) for file in ops.rglob("*.py") if refusal.search(file.read_text())}
    assert places == {
        "engine/preconditions.py",  # the refusals of the table that take the place of a review
        "engine/runner.py",  # one plan at a time
        "shared/nodes/proposed.py",  # a prompt that was not answered
        "shared/nodes/executors.py",
        "shared/rolling/executors.py",
        "shared/saving/first_snapshot.py",
        "actions/members/executors.py",
        "actions/reboot/executors.py",
    }


def test_test_files_that_need_etcd_or_kubernetes_are_named_accordingly() -> None:
    def having(pattern: str, folder: str) -> list[Path]:
        return [file for file in (ROOT / folder).rglob("test_*.py") if re.search(pattern, file.read_text())]

    on_etcd = having(r"from tests\.support\.(consoles|etcd) ", "tests/ops")
    assert on_etcd and not [file for file in on_etcd if not file.stem.endswith("_real")]
    assert {file.parent for file in having(r"pytest\.mark\.kube", "tests")} == {ROOT / "tests/labs/kube"}


def test_every_file_is_described_in_the_architecture_or_its_package_docstring() -> None:
    text, package = (ROOT / "docs/architecture.md").read_text(), ROOT / "etcdtui"
    folders = {file.parent for file in package.rglob("__init__.py") if file.read_text().startswith('"""')}
    files = [file for file in package.rglob("*.py") if not file.name.startswith("__")]
    others = [str(file.relative_to(ROOT)) for file in files if file.parent not in folders - {package}]
    assert not [name for name in others if name not in text]


def test_only_the_findings_package_makes_verdicts() -> None:
    """Other code collects facts. It may only report that it failed to."""
    allowed, strangers = {"not_checked", "failed_check", "names"}, []
    for file in set((ROOT / "etcdtui").rglob("*.py")) - set((ROOT / "etcdtui/model/findings").rglob("*")):
        text = file.read_text()
        imported = re.findall(r"findings\.base import (\([^)]*|.*)", text)
        constructors = set(re.findall(r"\w+", " ".join(imported))) - allowed
        if constructors or re.search(r"\bFinding\(|findings import .*\b(base|_ok|_warning)\b", text):
            strangers.append(str(file.relative_to(ROOT)))
    assert not strangers


def test_every_action_with_a_key_has_its_shortcut() -> None:
    from etcdtui.ops.shortcuts import SHORTCUTS

    assert [action.id for action in ACTIONS if action.key] == [entry.id for entry in SHORTCUTS]


def test_every_purpose_belongs_to_an_action() -> None:
    assert PURPOSES.keys() <= {action.id for action in ACTIONS}


def test_engine_and_shared_code_name_no_action() -> None:
    """They ask the `Action`, or the `Purpose` of a plan."""
    ids = {action.id for action in ACTIONS}
    files = [*(ROOT / "etcdtui/ops/engine").rglob("*.py"), *(ROOT / "etcdtui/ops/shared").rglob("*.py")]
    comparison = re.compile(r"(?:action(?:_id|\.id)? (?:==|!=|in|not in) |performs)\(?\"([a-z-]+)\"")
    naming = [file.name for file in files if ids & set(comparison.findall(file.read_text()))]
    assert not naming
