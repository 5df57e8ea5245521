"""Runs commands as root on a host: directly, or through sudo with or without a password."""

import re
import shlex
import threading
from collections.abc import Callable, Sequence
from dataclasses import replace
from enum import StrEnum
from functools import partial

import paramiko

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.base import UNATTENDED
from etcdtui.providers.script import Script, script
from etcdtui.providers.shared_calls import SharedCalls
from etcdtui.providers.ssh.connection.commands.launcher import RUN, OutputStream, launch
from etcdtui.providers.ssh.connection.commands.result import CommandResult, last_line
from etcdtui.providers.ssh.connection.hop import Hop
from etcdtui.providers.ssh.connection.secrets import Secrets


class Root(StrEnum):
    """The method by which the login user becomes root."""

    UNKNOWN = "unknown"
    IS = "is root"
    SUDO = "sudo without a password"
    PASSWORD = "sudo with a password"  # noqa: S105  # a description, not a password
    TERMINAL = "sudo with a terminal only"
    """The sudoers file sets ``requiretty``."""
    NEVER = "cannot become root"


_PROMPT = "etcdtui-asks-for-the-password"
"""Our custom sudo password prompt, which is recognizable in any locale."""
_PROMPT_PATTERN = re.compile(rf"(\[sudo: )?{_PROMPT}(\] Password: \n?)?")
"""Matches the prompt, including the text that sudo-rs adds around it."""
_STARTED = "etcdtui-has-become-root"
"""Marker that is printed on stderr after sudo succeeds and before the command runs.

We send stdin only after this marker. sudo-rs discards input that arrives together with the password, and any
sudo treats it as more password attempts if the first one is wrong.
"""
_ANNOUNCE = Script(f"printf %s {_STARTED} >&2; ", RUN)
_END = "etcdtui-end-of-output"
_FIRST = Script(
    f"end={_END}\n",
    r"""
may_sudo=$1 run=$2; (eval "$3") 2>/dev/null; shift 3
uid=$(id -u) code=127 why=''
# root skips sudo, which can hang while DNS is down.
[ "$uid" = 0 ] || [ -z "$may_sudo" ] || { why=$(sudo -k -n true 2>&1 </dev/null); code=$?; }
printf '%s%s' "$end" "$uid" "$end" "$code" "$end" "$why" "$end" ''
[ $# != 0 ] || exit 0
[ "$code" != 0 ] || exec sudo -n -- sh -c "$run" sh "$@"
exec "$@"
""",
    needs="id",
    optional="sudo",
)
"""Runs a command of the login user, detects the method, and runs a second command, as root if possible."""
_FORBIDDEN = ("may not run", "not allowed", "not in the sudoers", "can't do that")
"""Fragments of sudo and sudo-rs errors for a user who cannot become root even with a password."""
_PASSWORD_TIMEOUT = 15.0
"""Seconds for sudo to accept or reject a password."""
_COMMAND_NOT_FOUND = "127"
"""Shell exit code for "command not found"."""


class Sudo:
    """Manages root privileges on one host.

    Only an explicit denial from sudo is final. After any other sudo error, a password is tried.

    Args:
        name: the node name, used in messages.
        run: runs a command as the login user, see `Shell.run`.
        allowed: whether sudo may be used.
    """

    def __init__(
        self,
        name: str,
        hop: Hop,
        secrets: Secrets,
        run: Callable[..., CommandResult],
        *,
        allowed: bool,
    ) -> None:
        self.root = Root.UNKNOWN
        self.uid = -1
        """The login user's UID, or -1 until it has been detected."""
        self.allowed = allowed
        self._name = name
        self._hop = hop
        self._secrets = secrets
        self._run = run
        self._purpose = f"sudo {hop.label}"
        self._password_accepted = False
        """Whether sudo has accepted the cached password, so that no further prompt is needed."""
        self._detection = SharedCalls[object]()
        self._sending = threading.Lock()
        """Held until sudo has judged a password, so that parallel commands do not repeat a wrong one."""

    def is_passwordless(self) -> bool:
        """Return whether commands can run as root without prompting the user."""
        root = self._detect()
        return root in (Root.IS, Root.SUDO) or (root is Root.PASSWORD and self._password_accepted)

    def unlock(self) -> bool:
        """Prompt for the sudo password if needed, and return whether commands can now run as root.

        Returns False if the login user cannot become root or no password was entered.
        """
        if not self.is_passwordless() and self.root is Root.PASSWORD:
            with suppress(NodeError):
                self._password()
        return self.is_passwordless()

    def command(self, argv: Sequence[str], *, ask: bool) -> tuple[list[str], bytes]:
        """Return the argv that runs a command as root, and the bytes to send to sudo's stdin.

        Args:
            ask: whether the user may be prompted for the password.

        Raises NodeError if sudo is not allowed, or if the password is wrong or missing.
        """
        root = self._detect()
        if root is Root.IS:
            return list(argv), b""
        # sudo resets the environment, and has a umask of its own.
        if root is Root.SUDO:
            return ["sudo", "-n", "--", *script(RUN, *argv)], b""
        if root is Root.PASSWORD and ((ask and not UNATTENDED.get()) or self._password_accepted):
            # Without -k, sudo could use cached credentials and pass the password on to the command's stdin.
            whole = ["sudo", "-k", "-S", "-p", _PROMPT, "--", *script(_ANNOUNCE, *argv)]
            return whole, f"{self._password()}\n".encode()
        account = self._hop.user
        hint = "log in as another user, or allow this user in sudoers"
        why = f"{account} may not use sudo there"
        if root is Root.PASSWORD:
            why = "sudo requires a password"
        elif root is Root.TERMINAL:
            why = "sudo requires a terminal (requiretty)"
            hint = f"sudoers: Defaults:{account} !requiretty"
        raise NodeError(f"{self._name}: root is needed, and {why}", hint)

    def launch(
        self, channel: paramiko.Channel, argv: Sequence[str], secret: bytes
    ) -> tuple[OutputStream, OutputStream]:
        """Start a command. With a password, wait until sudo has accepted it, and forget it otherwise.

        Raises NodeError if sudo rejects the password. The caller must set the channel's timeout again.
        """
        if not secret:
            return launch(channel, argv)
        problem = f"{self._name}: sudo no longer accepts the password"
        text = b""
        with self._sending:
            if not self._password_accepted:
                raise NodeError(problem, "try again")
            stdout, stderr = launch(channel, argv)
            channel.settimeout(_PASSWORD_TIMEOUT)
            try:
                channel.sendall(secret)
                # Read single bytes, because the text after the marker belongs to the command.
                while _STARTED.encode() not in text:
                    asks_again = text.count(_PROMPT.encode()) > 1
                    if asks_again or not (data := stderr(1)):
                        if not asks_again and channel.recv_exit_status() < 0:
                            # The command may have started before the connection broke.
                            raise ConnectionAbortedError("no answer from sudo")
                        why = last_line(without_prompts(text.decode("utf-8", "replace")))
                        raise NodeError(f"{problem}: {sanitize(why, 120)}", "try again")
                    text += data
            except Exception:
                self._password_accepted = False
                self._secrets.refused(self._purpose, secret.decode()[:-1])
                raise
        return stdout, stderr

    def forget(self) -> None:
        """Discard the detected sudo method so that it is detected again.

        Does nothing if we log in as root.
        """
        if self.root is not Root.IS:
            self.root = Root.UNKNOWN
            self._detection = SharedCalls()

    def detect_between(
        self, unprivileged: Sequence[str], privileged: Sequence[str], timeout: float
    ) -> tuple[str, CommandResult] | None:
        """Detect the method in one session with two commands; see `Shell.run_both`.

        Returns None, and runs nothing, if the method is known or a password may be used.
        """
        if self.root is not Root.UNKNOWN or self._password_accepted:
            return None
        return self._run_first(unprivileged, privileged, timeout=timeout)

    def _detect(self) -> Root:
        while (root := self.root) is Root.UNKNOWN:
            self._detection.get(None, partial(self._run_first, (), ()))
        return root

    def _run_first(
        self, unprivileged: Sequence[str], privileged: Sequence[str], **limits: float
    ) -> tuple[str, CommandResult]:
        argv = script(_FIRST, "yes" if self.allowed else "", RUN, shlex.join(unprivileged), *privileged)
        result = self._run(argv, **limits)
        *texts, out = result.out.split(_END.encode(), 4)
        if len(texts) < 4:
            raise NodeError(f"{self._name}: its shell has failed: {sanitize(result.last_error, 120)}")
        output, uid, code, why = (text.decode("utf-8", "replace") for text in texts)
        self.uid = int(uid) if uid.isdecimal() else -1
        self.root = Root.IS if self.uid == 0 else _method(code, why)
        return output, replace(result, out=out)

    def _password(self) -> str:
        """Return a password that sudo accepts, prompting if none is cached. Raises NodeError."""
        with self._secrets.one_at_a_time(f"try {self._purpose}"):
            return self._try_passwords()

    def _try_passwords(self) -> str:
        label = self._hop.label
        purpose = self._purpose
        if self._password_accepted and (cached := self._secrets.known(purpose)) is not None:
            return cached
        wrong: str | None = None
        for _ in range(3):
            again = "wrong password; " if wrong is not None else ""
            password = self._secrets.get(purpose, f"{again}sudo password of {label}: ", wrong)
            if password is None:
                raise NodeError(f"{self._name}: root is needed, and the sudo password was not given")
            try:
                argv = ["sudo", "-k", "-S", "-p", _PROMPT, "true"]
                result = self._run(argv, stdin=f"{password}\n".encode())
                self._password_accepted = result.code == 0
            finally:
                if not self._password_accepted:
                    self._secrets.refused(purpose, password)
            if self._password_accepted:
                return password
            if any(text in result.err for text in _FORBIDDEN):
                self.root = Root.NEVER
                raise NodeError(f"{self._name}: {self._hop.user} may not use sudo there")
            if _PROMPT not in result.err:
                raise NodeError(f"{self._name}: {sanitize(result.last_error or 'sudo failed', 160)}")
            wrong = password
        self._secrets.refused(purpose, "", often=True)
        raise NodeError(f"{self._name}: sudo refused the password of {label}")


def _method(code: str, error: str) -> Root:
    """Return the method of a user who is not root, from the exit code and the message of ``sudo -n``."""
    if code == "0":
        return Root.SUDO
    if "must have a tty" in error:  # text of sudo
        return Root.TERMINAL
    is_denied = code == _COMMAND_NOT_FOUND or any(text in error for text in _FORBIDDEN)
    return Root.NEVER if is_denied else Root.PASSWORD


def without_wrapper(argv: Sequence[str]) -> Sequence[str]:
    """Return a command as a review shows it: without the options and the script that `Sudo.command` adds."""
    at = next((at for at, word in enumerate(argv) if word in (RUN, _ANNOUNCE)), None)
    return argv if at is None else ["sudo", *argv[at + 2 :]]


def logged_name(argv: Sequence[str]) -> str:
    """Return the name of a command's script or binary, without the arguments, which may be secret."""
    if _FIRST in argv:
        _, *inner = without_wrapper(argv)
        return "sudo detection" + (f", then as root if possible: {logged_name(inner)}" if inner else "")
    if argv[0] == "sudo" and (inner := list(without_wrapper(argv))) != list(argv):
        return f"sudo {logged_name(inner[1:])}"
    return next((word.name for word in reversed(argv) if isinstance(word, Script)), argv[0])


def without_prompts(err: str) -> str:
    """Remove sudo's prompts from stderr."""
    return _PROMPT_PATTERN.sub("", err)
