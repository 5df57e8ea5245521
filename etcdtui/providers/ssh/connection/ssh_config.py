"""Reads a host's effective ssh configuration with ``ssh -G``, and expands ssh's %-tokens."""

import contextlib
import os
import pwd
import re
import shutil
import signal
import subprocess
import threading
import time
from collections.abc import Mapping, Sequence
from concurrent.futures import Future
from functools import partial
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import ConfigError, ProviderError, UsageError
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.hop import CLOSE_CHECK_INTERVAL
from etcdtui.tasks import Tasks

SSH_CONFIG_TIMEOUT = 10.0
"""Timeout in seconds for ``ssh -G``. The configuration may run commands and resolve hostnames."""
_HOST = re.compile(r"(?!-)[^\s\x00-\x1f\x7f'`\"$\\;&<>|(){}]+")
_USER = re.compile(r"(?!-)(?!.*\s-)[^\x00-\x1f\x7f'`\";&<>|(){}]+(?<!\\)")
"""Host and user names that OpenSSH 9.6+ accepts. Older versions pass any name to the shell of ``Match exec``.
"""


def account() -> tuple[str, str]:
    """Return our user name and home directory from the passwd entry, as ssh does.

    Without a passwd entry (a container with an arbitrary UID), ssh refuses to run, and we use the
    environment.
    """
    try:
        entry = pwd.getpwuid(os.getuid())
    except KeyError:
        return os.environ.get("LOGNAME") or str(os.getuid()), str(Path.home())
    return entry.pw_name, entry.pw_dir


def sudo_caller() -> pwd.struct_passwd | None:
    """Return the account that started etcdtui with sudo, if any."""
    with suppress(KeyError):
        if os.getuid() == 0 and (entry := pwd.getpwnam(os.environ["SUDO_USER"])).pw_uid:
            return entry
    return None


class SshOptions:
    """The ssh options for one host, by lower-case keyword. Empty if ssh is unavailable."""

    def __init__(self, text: str = "", arguments: Sequence[str] = ()) -> None:
        self.arguments = tuple(arguments)
        """The arguments for which ssh has printed them."""
        self._values: dict[str, list[str]] = {}
        for line in text.split("\n"):
            key, _, value = line.partition(" ")
            self._values.setdefault(key, []).append(value)

    def __contains__(self, key: str) -> bool:
        return key in self._values

    def all(self, key: str) -> list[str]:
        """Return all values of a repeatable option."""
        return self._values.get(key, [])

    def text(self, key: str) -> str:
        """Return an option's value, or an empty string."""
        return self._values.get(key, [""])[0]

    def number(self, key: str) -> int:
        """Return a numeric option (times are in seconds), or 0 if it is unset."""
        value = self.text(key)
        return int(value) if value.isdecimal() else 0

    def is_on(self, key: str) -> bool:
        """Return whether an option is enabled. ssh prints "yes" or "true", depending on its version."""
        return self.text(key).lower() in ("yes", "true")

    def is_set(self, key: str) -> bool:
        """Return whether an option has a value that does not disable it."""
        return self.text(key).lower() not in ("", "no", "false", "none")

    def is_off(self, key: str) -> bool:
        """Return whether an option is explicitly disabled."""
        return self.text(key).lower() in ("no", "false", "off")

    def paths(self, key: str) -> list[str]:
        """Return the paths of an option that lists several files on one line.

        ssh prints them unquoted, so a space can either separate two paths or be part of one.
        """
        files: list[str] = []
        for word in self.text(key).split(" "):
            whole = f"{files[-1]} {word}" if files else ""
            if not files or word[:1] in ("/", "~") or (_exists(files[-1]) and not _exists(whole)):
                files.append(word)
            else:
                files[-1] = whole
        return [path for path in files if path and path.lower() != "none"]


def _exists(path: str) -> bool:
    return os.path.exists(expand(path, {}))  # noqa: PTH110  # Path would normalize strings that are not paths


class SshConfig:
    """The user's ssh configuration. Each lookup runs one ssh process, and the result is cached.

    Args:
        file: a config file to read instead of the user and system files.
        run_as: a command prefix that switches to the account whose configuration is read.
        tasks: closing them kills the lookups that are still running.

    Raises ConfigError if `file` does not exist.
    """

    def __init__(self, file: Path | None, run_as: Sequence[str], tasks: Tasks) -> None:
        if file is not None and not file.exists():
            raise ConfigError(str(file), None, "", "there is no such file")
        self._file = file
        self._tasks = tasks
        self._ssh = [*run_as, "ssh"] if run_as and shutil.which("ssh") else ["ssh"]
        self._answers: dict[tuple[str, ...], Future[SshOptions]] = {}
        self.note = ""
        """The reason why ssh_config is ignored. Set by the first lookup that cannot run ssh."""

    def ask(
        self, host: str, user: str = "", port: int | None = None, address: str = ""
    ) -> Future[SshOptions]:
        """Start looking up the options for a host in the background.

        Args:
            user: passed on the ssh command line, like `port` and `address`, so it affects ``Match user`` and
                ``%r``.
            address: the address to connect to instead of the hostname.

        Raises UsageError if a name is unsafe in a shell. Some names come from the cluster's member list.
        """
        for word, allowed in ((host, _HOST), (user, _USER), (address, _HOST)):
            if word and not allowed.fullmatch(word):
                raise UsageError(f"{sanitize(word, 80)!r} cannot be given to ssh")
        given = [
            *(["-F", str(self._file.absolute())] if self._file else []),
            *(["-l", user] if user else []),
            *(["-p", str(port)] if port else []),
            *(["-o", f"HostName={address.replace('%', '%%')}"] if address else []),
            *("--", host),
        ]
        key = tuple(given)
        if key not in self._answers:
            self._answers[key] = self._tasks.submit(f"ssh -G {host}", partial(self._look_up, given))
        if self._answers[key].cancelled():
            raise ProviderError(f"ssh -G {host}: closed")
        return self._answers[key]

    def _look_up(self, given: list[str]) -> SshOptions:
        try:
            pwd.getpwuid(os.getuid())
            return self._options(given)
        except KeyError:
            self.note = f"user ID {os.getuid()} has no passwd entry, so ssh cannot run{_PROFILE_ONLY_NOTE}"
        except FileNotFoundError:
            self.note = f"ssh is not installed{_PROFILE_ONLY_NOTE}"
        except OSError as error:
            raise ConfigError("ssh -G", None, "", f"cannot be run: {error.strerror}") from None
        return SshOptions()

    def _options(self, given: list[str]) -> SshOptions:
        code, out, err = _run([*self._ssh, "-G", *given], self._tasks.closed)
        if code:
            # A `Match exec` command may also write to stderr. Prefer the error that has a line number.
            errors = [line for line in err.split("\n") if line.strip()] or [f"exit code {code}"]
            why = next((line for line in errors if " line " in line), errors[-1])
            raise ConfigError(f"ssh -G {given[-1]}", None, "", sanitize(why.strip(), 200))
        if "addkeystoagent" not in SshOptions(out):
            # Before 7.8, `ssh -G` omits certificates. `ssh -v` lists them just before it logs in.
            _, _, err = _run(
                [*self._ssh, "-v", "-S", "none", "-o", "ProxyCommand=true", *given], self._tasks.closed
            )
            out += "".join(
                f"\ncertificatefile {path}" for path in re.findall(_CERTIFICATE, err, re.MULTILINE)
            )
        if "%C" in out:  # text of ssh
            # ControlPath is the only option that every ssh version prints expanded.
            _, text, _ = _run([*self._ssh, "-G", "-o", "ControlPath=%C", *given], self._tasks.closed)
            out += f"\n%C {SshOptions(text).text('controlpath')}"
        return SshOptions(out, given)


_PROFILE_ONLY_NOTE = ": connecting with the profile's settings only, without ssh's configuration"
_CERTIFICATE = r"^debug1: certificate file (.+) type -?\d+\r?$"


def _run(argv: list[str], closed: threading.Event) -> tuple[int, str, str]:
    """Run ssh and return its exit code, stdout and stderr. Raises OSError or ConfigError."""
    if result := run_detached(argv, closed, SSH_CONFIG_TIMEOUT):
        return result
    why = f"no answer within {SSH_CONFIG_TIMEOUT:g} s: check Match exec commands and DNS"
    raise ConfigError(f"ssh -G {argv[-1]}", None, "", "closed" if closed.is_set() else why)


def run_detached(argv: list[str], closed: threading.Event, timeout: float) -> tuple[int, str, str] | None:
    """Return a command's exit code, stdout and stderr, or None if it had to be killed. Raises OSError."""
    none = subprocess.DEVNULL
    pipe = subprocess.PIPE
    # Start a new session, so that `Match exec` commands cannot access the console's terminal.
    with subprocess.Popen(argv, stdin=none, stdout=pipe, stderr=pipe, start_new_session=True) as process:
        deadline = time.monotonic() + timeout
        while not closed.is_set() and time.monotonic() < deadline:
            with contextlib.suppress(subprocess.TimeoutExpired):
                out, err = process.communicate(timeout=CLOSE_CHECK_INTERVAL)
                return process.returncode, os.fsdecode(out), err.decode("utf-8", "replace")
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
    return None


def tokens_for(name: str, host: str, port: int, user: str) -> dict[str, str]:
    """Return the values of ssh's %-tokens.

    Args:
        name: the hostname as the user wrote it.
        host: the address to connect to.
    """
    local_user, home = account()
    node = os.uname().nodename
    return {
        "%": "%", "d": home, "h": host, "i": str(os.getuid()), "l": node, "L": node.partition(".")[0],
        "n": name, "p": str(port), "r": user, "u": local_user,
    }  # fmt: skip


def quoted(path: Path | str) -> str:
    """Quote a path as the value of an ssh option."""
    return '"{}"'.format(re.sub(r'["\\]', r"\\\g<0>", str(path)))


def replace_tokens(text: str, tokens: Mapping[str, str]) -> str:
    """Expand %-tokens in a command, as ssh does. Everything else is left to the shell."""
    return re.sub(r"%(.)", lambda match: tokens.get(match[1], match[0]), text)


def expand(path: str, tokens: Mapping[str, str]) -> str:
    """Expand a leading ``~`` or ``~USER``, ``${VARIABLES}`` and %-tokens in a path, as ssh does."""
    if path == "~" or path.startswith("~/"):
        path = (tokens.get("d") or account()[1]) + path[1:]
    path = os.path.expanduser(path)  # noqa: PTH111  # Path would normalize strings that are not paths
    known = {f"%{token}": value for token, value in tokens.items()}
    if "$" in path:
        known |= {f"${{{name}}}": value for name, value in os.environ.items()}
    return re.sub(r"%.|\$\{\w+\}", lambda match: known.get(match[0], match[0]), path)
