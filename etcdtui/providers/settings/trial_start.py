"""Asks a node's own etcd binary whether it starts with the node's settings.

The trial gets none of the member's directories, URLs or certificates. On a host it runs as ``nobody``, or as
the login account without passwordless sudo. In a pod without a shell, etcd only validates the settings, which
misses a wrong ``auth-token`` or ``cipher-suites``.
"""

import re
import secrets
import shlex
from collections.abc import Callable

from etcdtui.errors import NodeError
from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.model.settings.effective import Launch
from etcdtui.model.settings.setting import Changes
from etcdtui.model.settings.trial import isolated
from etcdtui.providers.script import Script, script_file

TIMEOUT = 60.0
SHELL = Script('env -i "PATH=$PATH" sh', needs="env")
"""Runs a script from standard input, so that no setting appears in the arguments of ssh or sudo."""
_SERVING = "serving (insecure )?client (traffic|requests)"
LOW_MEMORY = "the container is too close to its memory limit for a second etcd"
# The trial must not fill the member's disk or get its container killed; page cache can be reclaimed.
# With another name, no console mistakes the process for a member.
_SCRIPT = Script(
    f"low_memory='{LOW_MEMORY}' serving='{_SERVING}'",
    script_file(__name__, "trial_start.sh"),
    needs="cat grep head ln mkdir rm sed sleep stat",
)
_LIMIT_OF_TRIAL = re.compile(
    r"permission denied|not permitted|no space left|quota exceeded|read-only file|allocate memory"
    r"|out of memory|temporarily unavailable|new OS thread|listen tcp|(create|preallocate).* WAL",
    re.IGNORECASE,
)
"""Failures that come from the account or the directory of the trial, and not from the settings."""


def run_trial(etcd: str, launch: Launch, changes: Changes, run: Callable[[bytes], str]) -> str:
    """See `Inspector.try_settings`. `run` passes a script to `SHELL` on the node, and returns all output."""
    work = f"/tmp/etcdtui-trial-{secrets.token_hex(8)}"  # noqa: S108  # mkdir is exclusive
    try:
        flags, env, config = isolated(launch, changes, work)
    except ValueError, TypeError:
        raise NodeError(f"{launch.config_path} is invalid") from None
    variables = {"work": work, "etcd": etcd, "config": config, **env}
    lines = []
    for name, value in variables.items():
        assignment = f"{name}={shlex.quote(value)}"
        lines.append(f"export {assignment}" if name in env else assignment)
    lines.append(shlex.join(["set", "--", *([f"--config-file={work}/config"] if config else flags)]))
    # The braces keep a truncated script from running.
    log = run("\n".join(("{", *lines, _SCRIPT, "exit; }\n")).encode())
    # etcd labels every error of its startup as a failed discovery.
    reason = exit_reason(log.splitlines()).replace(work, "TRIAL").removeprefix("discovery failed: ")
    if re.search(r"(?m)^exit status [12]$", log) and not _LIMIT_OF_TRIAL.search(reason):
        if not launch.is_complete and not config:
            # We may have misread the script. Blame a change only if etcd starts without it.
            if not changes:
                raise NodeError(f"its settings are only partly known, and etcd rejects those: {reason}")
            run_trial(etcd, launch, {}, run)
        return reason
    if "request is too large" in reason:  # text of etcd
        # Since 3.6, etcd retries this forever instead of serving.
        return f"max-request-bytes is too small: {reason}"
    if not re.search(_SERVING, log):
        reason = reason or log.strip().rpartition("\n")[2]
        raise NodeError("etcd did not become ready in time" if log.startswith("running") else reason)
    return ""
