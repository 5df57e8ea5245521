"""Runs an operator's shell command as root on a host, so that it outlasts the connection."""

from collections.abc import Callable
from dataclasses import dataclass

from etcdtui.errors import NodeError, OutcomeUnknown, ProviderError
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.shell import HostCommand, Shell, checked

COMMAND_TIMEOUT = 1800.0
"""Seconds to wait for the command. It is never killed, because that would leave a package half installed."""
POLL_INTERVAL = 1.0
_RUNNING = "running"
_NO_STATUS = "none"

# The command has its own session, so it survives a lost connection and has no terminal to prompt on.
# dd limits the log: /run is in memory, and a prompt may repeat forever at the end of its input.
# The script returns when the job closes its output. Until then the job may look dead: during an exec,
# a process has no command line.
_START = Script(
    r"""
set -e
mkdir -p -m 700 "$1"
rm -f "$1/status" "$1/log"
export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l PATH="$PATH:/usr/sbin:/sbin"
# shellcheck disable=SC2046
pid=$(nohup $(command -v setsid) sh -c 'echo $$; exec >/dev/null
    { sh -c "$2"; code=$?; sleep 1; echo $code > "$1/status"; } 2>&1 |
    dd bs=1 count=4000000 of="$1/log"' sh "$1" "$2" </dev/null 2>/dev/null &)
echo "$pid" > "$1/pid"
""",
    needs="dd mkdir nohup rm sleep",
    optional="setsid",
)
_STATUS = Script(
    rf"""
state={_NO_STATUS}
! grep -qsF -- "$1" "/proc/$(cat "$1/pid")/cmdline" || state={_RUNNING}
[ ! -s "$1/status" ] || state=$(cat "$1/status")
echo "$state"
tail -c 2000 "$1/log" || :
""",
    needs="cat grep tail",
)


@dataclass(frozen=True, slots=True)
class Job:
    """The last command in a directory of the host, which has its PID, its output and its exit code."""

    shell: Shell
    directory: str
    waiting: Callable[[str], None]
    """Receives the progress. If it raises, the command keeps running."""

    @property
    def hint(self) -> str:
        return f"its output is in {self.directory}/log on {self.shell.name}"

    def starter(self, command: str) -> HostCommand:
        return HostCommand(self.shell, script(_START, self.directory, command))

    def has_succeeded(self) -> bool:
        """Wait for a command that an interrupted plan has left running, and return whether it has worked."""
        status, _ = self._status()
        if status == _RUNNING:
            status, _ = self._wait()
        return status == "0"

    def run(self, command: str) -> None:
        """Raise NodeError if the command fails, and OutcomeUnknown if it does not finish."""
        self.starter(command).run()
        status, lines = self._wait()
        if status != "0":
            ending = "was killed" if status == _NO_STATUS else f"exited with {sanitize(status, 10)}"
            output = " | ".join(lines[-5:]) or "no output"
            problem = f"{self.shell.name}: the command {ending}: {output}"
            raise NodeError(problem, f"it must not prompt; {self.hint}")

    def _status(self) -> tuple[str, list[str]]:
        """Return the state or exit code of the last command, and its last lines."""
        result = checked(self.shell.sudo(script(_STATUS, self.directory)), self.shell.name)
        status, _, output = result.text.partition("\n")
        return status, [sanitize(line.strip(), 160) for line in output.splitlines() if line.strip()]

    def _wait(self) -> tuple[str, list[str]]:
        name = self.shell.name
        for _ in attempts(COMMAND_TIMEOUT, POLL_INTERVAL):
            try:
                status, lines = self._status()
            except (ProviderError, OutcomeUnknown) as error:
                # The command may restart sshd or the network.
                status, lines = _RUNNING, [sanitize(error.message)]
            if status != _RUNNING:
                return status, lines
            self.waiting(f"{name}: {lines[-1] if lines else 'the command is running'}")
        raise OutcomeUnknown(
            f"{name}: the command has not finished after {COMMAND_TIMEOUT / 60:g} minutes",
            f"see {self.directory}/log there; resuming the plan waits for it again",
        )
