"""Checks the shell scripts that run on hosts and in pods: their syntax, headers and declared tools.

Usage: python -m tests.lint.scripts [PART OF A SCRIPT'S QUALIFIED NAME...]
"""

import ast
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from pathlib import Path

from etcdtui.providers.script import HEADER, Script, scripts_in
from tests.lint.generated_scripts import GENERATED
from tests.lint.shell_words import calls, programs

ACCEPTED = {
    "SC3043": "`local` is not POSIX, but dash, ash and bash have it",
    "SC3013": "so do they have `-ef`, which POSIX added in 2024",
    "SC3067": "and `-O`",
    "SC2174": "`mkdir -p -m` is meant to restrict only the last directory",
    "SC2013": "`for` reads the paths in /proc that grep prints, which have no spaces",
    "SC2030": "a subshell is there to keep its variables to itself",
    "SC2031": "the same",
    "SC2034": "a prelude sets variables for the scripts that use it",
    "SC2016": "single quotes hold programs for awk and for other shells",
    "SC2015": "`A && B || C` is meant to run C if B fails",
    "SC2317": "a script need not call every function of its preludes",
    "SC2329": "the same, in later versions of shellcheck",
    "SC2012": "BusyBox's find has no -printf, so ls lists the names that we know",
}
MAX_LITERAL_LINES = 9
ROOT = Path(__file__).parents[2]
OWN_COMMAND_LINES = {
    "etcdtui.providers.script",
    "etcdtui.providers.ssh.connection.route",  # the operator's ProxyCommand
    "etcdtui.providers.kube.statefulset.bitnami.join_command",  # the commands of containers
    "etcdtui.providers.kube.statefulset.data.helper_pod",
}
NOT_PORTABLE = re.compile(
    r"readlink -\w*[me]|ch(own|mod) .*--reference|flock -w|find .*-printf|grep -\w*P|sed -\w*z|df .*--output"
    r"|env -C|systemctl .*--(value|now)"
)
"""Options that BusyBox 1.35, coreutils 8.22 or systemd 219 reject."""
_MAY_START_AT_ROOT = re.compile(r'"?\$(\w+|\{\w+(%[^}]*)?\})"?/')
"""A path that starts with a variable and a slash. If the variable is empty, it leads somewhere else."""
_HEADER_PARTS = re.compile(r"# (?!Inputs:)\S.*\n# Inputs:.*\n# Output: \S", re.DOTALL)


def all_scripts() -> dict[str, Script]:
    """Return every script once, including an example of each generated one."""
    found = {**scripts_in("etcdtui.providers"), **GENERATED}
    return {name: text for text, name in {text: name for name, text in reversed(found.items())}.items()}


def wrong_tools(scripts: Mapping[str, Script]) -> Iterator[str]:
    for name, text in scripts.items():
        declared = text.needs | text.optional
        if missing := programs(text) - declared:
            yield f"{name}: runs {' '.join(sorted(missing))}, but does not declare it"
        if unused := [tool for tool in sorted(declared) if tool not in text]:
            yield f"{name}: declares {' '.join(unused)}, but does not run it"


def unsafe_commands(scripts: Mapping[str, Script]) -> Iterator[str]:
    for name, text in scripts.items():
        for program, *words in calls(text):
            line, paths = " ".join((program, *words)), [word for word in words if not word.startswith("-")]
            is_recursive = any(re.fullmatch(r"-\w*[rR]\w*", word) for word in words)
            if NOT_PORTABLE.match(line):
                yield f"{name}: not portable: {line}"
            if program in ("rm", "mv") and any("$(" in path for path in paths):
                yield f"{name}: a failed substitution would go unnoticed: {line}"
            if program in ("rm", "chown", "chmod") and is_recursive and _MAY_START_AT_ROOT.match(paths[-1]):
                yield f"{name}: needs ${{NAME:?}}: {line}"


def unchecked_scripts() -> Iterator[str]:
    """Yield the places where source code starts a shell with a text that `all_scripts` does not have."""
    for path in sorted((ROOT / "etcdtui").rglob("*.py")):
        module, source = ".".join(path.relative_to(ROOT).with_suffix("").parts), path.read_text()
        if re.search(r'"sh",\s+"-c"', source) and module not in OWN_COMMAND_LINES:
            yield f"{module}: starts sh without script()"
        functions = ast.walk(ast.parse(source)) if "Script(" in source and module != Script.__module__ else ()
        for function in (node for node in functions if isinstance(node, ast.FunctionDef)):
            if (
                re.search(r"\bScript\(", ast.unparse(function))
                and f"{module}.{function.name}" not in GENERATED
            ):
                yield f"{module}.{function.name}: needs an example in tests/lint/generated_scripts.py"


def long_literals(source: str) -> Iterator[int]:
    """Yield the line of each long string that is part of a script, directly or through a variable."""
    nodes = list(ast.walk(ast.parse(source))) if "Script(" in source else []
    scripts = [node for node in nodes if isinstance(node, ast.Call) and ast.unparse(node.func) == "Script"]
    parts = [part for call in scripts for part in ast.walk(call)]
    names = {part.id for part in parts if isinstance(part, ast.Name)}
    for node in nodes:
        if isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) in names:
            parts += ast.walk(node.value)
    for part in dict.fromkeys(parts):
        pieces = part.values if isinstance(part, ast.JoinedStr) else [part]
        text = "".join(str(piece.value) if isinstance(piece, ast.Constant) else "x" for piece in pieces)
        if len(text.strip().splitlines()) > MAX_LITERAL_LINES:
            yield part.lineno


def misplaced_scripts(scripts: Mapping[str, Script], folder: Path = ROOT / "etcdtui") -> Iterator[str]:
    for path in sorted(folder.rglob("*.py")):
        for line in sorted(set(long_literals(path.read_text()))):
            yield f"{path.relative_to(folder)}:{line}: move this script to a .sh file, and use script_file()"
    for path in sorted(folder.rglob("*.sh")):
        text = HEADER.sub("", path.read_text()).strip()
        if not any(text in whole for whole in scripts.values()):
            yield f"{path.relative_to(folder)}: is not part of any script"


def missing_headers(folder: Path = ROOT / "etcdtui") -> Iterator[str]:
    for path in sorted(folder.rglob("*.sh")):
        header = HEADER.match(path.read_text())
        if not header or not _HEADER_PARTS.match(header[0]):
            wanted = 'a comment with its purpose, "# Inputs:" and "# Output:", and then a blank line'
            yield f"{path.relative_to(folder)}: must start with {wanted}"


def shellcheck(scripts: Mapping[str, Script]) -> Iterator[str]:
    if not (program := shutil.which("shellcheck")):
        if os.environ.get("CI") == "true":
            yield "shellcheck is not installed"
        else:
            print("shellcheck is not installed: skipped")
        return
    with tempfile.TemporaryDirectory() as folder:
        for name, text in scripts.items():
            Path(folder, name).write_text(text)
        argv = [program, "--norc", "-s", "sh", "-f", "gcc", "-e", ",".join(ACCEPTED), *scripts]
        done = subprocess.run(argv, cwd=folder, capture_output=True, text=True, check=False)
    # A fault in a prelude is reported once.
    faults = {}
    for line in done.stdout.splitlines():
        name, number, _, message = line.split(":", 3)
        faults[scripts[name].splitlines()[int(number) - 1].strip(), message] = f"{name}:{number}:{message}"
    yield from (f"{place}\n    {code}" for (code, _), place in faults.items())
    if done.returncode and not done.stdout:
        yield f"shellcheck failed: {done.stderr}"


def main(parts: list[str]) -> int:
    scripts = {name: text for name, text in all_scripts().items() if any(p in name for p in parts or [""])}
    problems = [*wrong_tools(scripts), *unsafe_commands(scripts), *shellcheck(scripts)]
    problems += [] if parts else [*unchecked_scripts(), *misplaced_scripts(scripts), *missing_headers()]
    print(*problems, f"{len(scripts)} scripts, {len(problems)} problems", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
