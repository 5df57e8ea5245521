"""Runs a trial start on a host; see `etcdtui.providers.settings.trial_start`."""

from etcdtui.errors import NodeError
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.effective import Launch
from etcdtui.model.settings.environment import parse_variables
from etcdtui.model.settings.setting import Changes
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.settings.trial_start import TIMEOUT, run_trial
from etcdtui.providers.ssh.host.detect.detection import running_process
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess
from etcdtui.providers.ssh.host.detect.tools import PROGRAM_FROM_IMAGE
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.image import pod_image
from etcdtui.providers.ssh.host.settings.node_config import read_launch

# Root runs the trial as `nobody`, who has no access to the member's data and keys. That account gets the
# binary as an open file, because it cannot reach into a container.
_SCRIPT = Script(PROGRAM_FROM_IMAGE, script_file(__name__, "trial_start.sh"), needs="env", optional="setpriv")
_IS_OLDER = Script(
    """
started=$(($(awk '$1 == "btime" { print $2 }' /proc/stat) + $(cut -d ' ' -f 22 "/proc/$1/stat") / 100))
[ "$(stat -L -c %Z -- "$2")" -lt $started ] && [ "$(stat -c %Z -- "$2")" -lt $started ]
""",
    needs="awk cut stat",
)


def _read_start(host: Host) -> tuple[ProbedProcess | None, Launch]:
    probe = host.probe(full=True)
    process = running_process(probe, host.configured, host.etcd)
    return process, read_launch(host, probe, {}, host.detection.files)


def runs_as_configured(host: Host) -> bool:
    """Return whether the running etcd shows that its next start accepts the settings."""
    process, launch = _read_start(host)
    return process is not None and _runs_with(host, process, launch)


def try_settings(host: Host, changes: Changes) -> str:
    """See `Inspector.try_settings`."""
    process, launch = _read_start(host)
    if not changes and process and _runs_with(host, process, launch):
        return ""
    if launch.config_path and not launch.config_text:
        raise NodeError(f"{launch.config_path} is not readable")
    binary = "".join(launch.argv[:1])
    if process and not binary.startswith("/"):
        binary = f"/proc/{process.pid}/exe"

    def run(stdin: bytes) -> str:
        argv = script(_SCRIPT, binary, process.cwd if process else "/", pod_image(host))
        result = host.shell.run_privileged(argv, stdin=stdin, timeout=TIMEOUT)
        return result.text or result.err

    reason = run_trial("/proc/self/fd/9", launch, changes, run)
    if "no such file" in reason and host.etcd.has_image:
        raise NodeError(f"the files of its container are not available: {reason}")
    return reason


def _runs_with(host: Host, process: ProbedProcess, launch: Launch) -> bool:
    """Return whether neither the settings nor the binary have changed since the process started."""
    if process.exe.endswith(" (deleted)"):
        return False
    if not launch.has_values(parse_variables(process.env) | parse_flags(process.argv)):
        return False
    argv = script(_IS_OLDER, str(process.pid), launch.config_path)
    return not launch.config_path or host.shell.run_privileged(argv).code == 0
