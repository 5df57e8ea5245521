"""Records the output in the runbooks on the drills' real clusters: `make runbooks`.

A page has the name of its drill. Its console blocks run in order, and their output is replaced.
"""

import contextlib
import os
import re
import shlex
import shutil
import subprocess
import sys
from itertools import takewhile
from pathlib import Path

from etcdtui.ops.shared.backups.snapshots import directory_for
from etcdtui.providers.local.demo import attach_demo
from etcdtui.runtime.demo.drills import DRILLS, stage

BLOCK = re.compile(r"^```console\n\$ (etcdtui .*)\n(?:.*\n)*?```$", re.M)
CHANGES = (
    "bootstrap", "certs renew", "free-space", "reboot", "recover-quorum", "replace-member", "restore",
    "scale", "start", "start-all", "stop", "stop-all", "undelete",
)  # fmt: skip
MAX_WIDTH = 170
MAX_LINES = 32
MAX_REVIEW_LINES = 12
MAX_TABLE_ROWS = 6
SHOWN_CHECKS = ("ok: quorum:", "ok: alarms:")


def review_head(lines: list[str]) -> list[str]:
    """Return the leading lines of a review, without its passed checks and its steps."""
    head = list(takewhile(lambda text: not text.startswith(("ok: ", "1. ")), lines))
    return [*head[:MAX_REVIEW_LINES], "..."]


def shortened(lines: list[str]) -> list[str]:
    """Replace the later rows of a table, and most passed health checks, with an ellipsis."""
    shown: list[str] = []
    rows = 0
    for text in lines:
        rows = rows + 1 if text.startswith("| ") else 0
        is_minor_check = text.startswith("ok: ") and not text.startswith(SHOWN_CHECKS)
        if rows <= MAX_TABLE_ROWS and not is_minor_check:
            shown.append(text)
        elif shown[-1:] != ["..."]:
            shown.append("...")
    return shown


def output(line: str) -> str:
    """Run a command. Of a plan that runs, only the summary is kept; a plan that fails ends the recording."""
    words = shlex.split(line)
    is_change = any(line.startswith(f"etcdtui {change} ") for change in CHANGES)
    runs_plan = is_change and "--dry-run" not in words
    argv = [sys.executable, "-m", *words, *(["--yes"] if runs_plan else [])]
    if runs_plan and words[1] == "restore":
        # An operator confirms the outage at the prompt.
        argv += ["--waive", "quorum-after-loss"]
    done = subprocess.run(argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    print(f"$ {line}\n{done.stdout}exit code {done.returncode}", flush=True)

    lines = done.stdout.replace(f"{Path.home()}/", "~/").splitlines()
    if runs_plan:
        if done.returncode:
            raise SystemExit(f"failed: {line}")
        lines = ["...", *(text for text in lines if text.startswith(("summary:", "warning:", "next:")))]
    elif is_change:
        lines = review_head(lines)
    else:
        lines = shortened(lines)
    if len(lines) > MAX_LINES:
        lines[MAX_LINES - 4 : -3] = ["..."]
    cut = (text if len(text) <= MAX_WIDTH else f"{text[: MAX_WIDTH - 3]}..." for text in lines)
    return "".join(f"{text.rstrip()}\n" for text in cut)


def with_output(text: str) -> str:
    """Run the console blocks of a text, and return it with their new output."""
    return BLOCK.sub(lambda block: f"```console\n$ {block[1]}\n{output(block[1])}```", text)


def record(name: str) -> None:
    page, root = Path(__file__).resolve().with_name(f"{name}.md"), Path("/tmp") / name  # noqa: S108  # it is shown
    root.mkdir(mode=0o700)
    os.environ.update({f"XDG_{kind.upper()}_HOME": str(root / kind) for kind in ("data", "state")})
    os.environ["ETCDTUI_CONFIG"] = str(config := root / "config.yaml")
    config.write_text(f"profiles: {{prod: {{kind: local, directory: {root}/prod}}}}\n")
    config.chmod(0o600)
    try:
        stage(DRILLS[name], root / "prod", "prod")
        shutil.copy(next(directory_for("prod").glob("*.db")), root / "snapshot.db")
        with contextlib.chdir(root):
            page.write_text(with_output(page.read_text()))
    finally:
        attach_demo(root / "prod").shutdown(everything=True)
        shutil.rmtree(root)


if __name__ == "__main__":
    if len(sys.argv) == 2:
        record(sys.argv[1])
    else:
        # The environment must not change once gRPC has started its threads.
        for drill in DRILLS:
            subprocess.run([sys.executable, "-m", "docs.runbooks.record", drill], check=True)
