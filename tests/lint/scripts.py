"""Checks the shell scripts that run on hosts and in pods: their syntax, and the tools that they declare.

Usage: python -m tests.lint.scripts [PART OF A SCRIPT'S QUALIFIED NAME...]
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from pathlib import Path

from etcdtui.providers.script import Script, scripts_in
from tests.lint.generated_scripts import GENERATED
from tests.lint.shell_words import programs

ACCEPTED = {
    "SC3043": "`local` is not POSIX, but dash, ash and bash have it",
    "SC2034": "a prelude sets variables for the scripts that use it",
    "SC2016": "single quotes hold programs for awk and for other shells",
    "SC2015": "`A && B || C` is meant to run C if B fails",
    "SC2317": "a script need not call every function of its preludes",
    "SC2329": "the same, in later versions of shellcheck",
    "SC2012": "BusyBox's find has no -printf, so ls lists the names that we know",
}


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
    for line in done.stdout.splitlines():
        name, number, _ = line.split(":", 2)
        yield f"{line}\n    {scripts[name].splitlines()[int(number) - 1].strip()}"
    if done.returncode and not done.stdout:
        yield f"shellcheck failed: {done.stderr}"


def main(parts: list[str]) -> int:
    scripts = {name: text for name, text in all_scripts().items() if any(p in name for p in parts or [""])}
    problems = [*wrong_tools(scripts), *shellcheck(scripts)]
    print(*problems, f"{len(scripts)} scripts, {len(problems)} problems", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
