"""Logs in with the operator's ssh, as a master connection that lives no longer than etcdtui."""

import contextlib
import math
import os
import re
import shlex
import threading
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.etcd.sockets import delete_directory, make_directory
from etcdtui.model.text import sanitize
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection import proxy_login
from etcdtui.providers.ssh.connection.attempts import NOLOGIN, LoginFailed, LoginUnknown, RetryLater
from etcdtui.providers.ssh.connection.choice import NeedsParamiko
from etcdtui.providers.ssh.connection.hop import INTERACTIVE_LOGIN_TIMEOUT, NO_BANNER_MESSAGE, Hop
from etcdtui.providers.ssh.connection.host_keys import append_known_hosts, confirm_unknown
from etcdtui.providers.ssh.connection.openssh.key_files import repaired_copy
from etcdtui.providers.ssh.connection.openssh.master import Master
from etcdtui.providers.ssh.connection.secrets import Secrets
from etcdtui.providers.ssh.connection.ssh_config import quoted, run_detached, sudo_caller
from etcdtui.providers.ssh.connection.tunnel import ProxyCommandSocket
from etcdtui.tasks import Tasks

_OPTIONS = (
    "ControlMaster=yes", "ControlPersist=no", "ClearAllForwardings=yes", "PermitLocalCommand=no", "Tunnel=no",
    "UpdateHostKeys=no", "LogLevel=INFO", "ProxyUseFdpass=no", "BatchMode=no",
)  # fmt: skip
"""They override the operator's configuration, which is meant for interactive logins.

With BatchMode, ssh would not ask us about a new host key. `Hop.password_attempts` has its other effect.
"""
_FINGERPRINT = re.compile(r"^(\S+) key fingerprint is:? (\S+?)\.?$", re.MULTILINE)
_HOST_KEY_REFUSED = re.compile(r"Host key verification failed|revoked by file|in revoked keys file")
_OFFENDING_ENTRY = re.compile(r"^Offending \S+ key in [^\r\n]+", re.MULTILINE)
_WRONG_PIN = re.compile(r"login failed|PIN incorrect", re.IGNORECASE)
_UNREADABLE_KEY = re.compile(r'^Load key "(?!.*\.pub").*": (?!incorrect passphrase)', re.MULTILINE)
_NETWORK_ERROR = re.compile(
    r"connect to host|resolve hostname|timed out|Connection |exchange_identification|Broken pipe"
)
_CHECK_INTERVAL = 0.01
_CHUNK = 65536
_RELAY = Script('cat <"$1" & exec cat >"$2"', needs="cat")


def find_master(hop: Hop, abort_on_close: Callable[[Callable[[], None]], None]) -> Master | None:
    """Return the operator's master for a hop, if one is open and its server responds."""
    with suppress(OSError, EOFError):
        # Another account could have made the socket, and would receive the sudo password.
        if hop.control_path and Path(hop.control_path).stat().st_uid in _own_accounts():
            master = Master(hop, hop.control_path)
            abort_on_close(master.close)
            master.ping(hop.connect_timeout)
            return master if master.is_active() else None
    return None


def _own_accounts() -> tuple[int, ...]:
    return (os.getuid(), caller.pw_uid) if (caller := sudo_caller()) else (os.getuid(),)


class SshProcess:
    """One ssh process. It ends with etcdtui, even if that is killed.

    Args:
        sock: the stream to the server, from a jump host or a ProxyCommand. None if ssh connects itself.
        has_fallback: whether paramiko can take over.

    Raises OSError.
    """

    def __init__(self, hop: Hop, secrets: Secrets, sock: Any, *, has_fallback: bool) -> None:
        self._has_fallback = has_fallback
        self._originals: dict[str, str] = {}
        """The key files, by the paths of the copies that ssh gets instead."""
        self._hop = hop
        self._secrets = secrets
        self._sock = sock
        self._tasks = Tasks("ssh")
        self._has_greeting = False
        self._relay_ended = threading.Event()
        self._greeting_or_end = threading.Event()
        self._resources = contextlib.ExitStack()
        self._closing = threading.Lock()
        with self._resources as resources:
            if sock is not None:
                resources.callback(sock.close)
            directory = make_directory(is_for_others=True)
            resources.callback(delete_directory, directory)
            self._path = directory / "m"
            proxy = "none" if sock is None else self._relay(directory)
            options = [
                *_OPTIONS, f"ProxyCommand={proxy.replace('%', '%%')}",
                *self._key_options(directory),
                *(() if hop.may_send_password else proxy_login.WITHOUT_PASSWORDS),
                # With `no`, ssh would continue after a changed key, and we would send passwords next.
                f"StrictHostKeyChecking={'yes' if hop.strict else 'ask'}",
                # As with paramiko, each keepalive has one more interval for its reply.
                f"ServerAliveInterval={math.ceil(hop.alive_interval)}",
                f"ServerAliveCountMax={2 * hop.alive_count - 1}",
                *([] if hop.proxy_command else [f"ConnectTimeout={math.ceil(hop.connect_timeout)}"]),
            ]  # fmt: skip
            control = str(self._path).replace("%", "%%")
            argv = ["ssh", "-NTax", "-S", control, *(f"-o{option}" for option in options), *hop.ssh]
            self._process = ProxyCommandSocket(shlex.join(argv), "/bin/sh", is_master=True)
            resources.callback(self._process.close)
            self._resources = resources.pop_all()

    @property
    def needs_person(self) -> bool:
        """See `LoginError`."""
        return proxy_login.needs_person(self._process)

    def close(self) -> None:
        self._tasks.close()
        with self._closing:
            resources = self._resources.pop_all()
        with suppress(OSError, EOFError):
            resources.close()

    def wait_for_greeting(self) -> None:
        """Let the hop's ProxyCommand log in, if it has one. Raises ProviderError."""
        if not isinstance(proxy := self._sock, ProxyCommandSocket):
            return
        has_greeting = lambda: self._has_greeting  # noqa: E731
        proxy_login.attend(proxy, self._hop, self._secrets, self._greeting_or_end, self._runs, has_greeting)
        if not self._has_greeting and (self._relay_ended.is_set() or self._runs()):
            raise ProviderError(f"{self._hop.label}: {proxy.ended() or NO_BANNER_MESSAGE}")

    def log_in(self) -> Master:
        """Pass ssh's prompts to the operator until it has logged in.

        Raises:
            ProviderError: its type decides whether the login is retried automatically.
            EOFError: the server hung up during the login.
            NeedsParamiko: only with `has_fallback`.
        """
        ssh = self._process
        secrets = self._secrets
        sent = dict[str, str]()
        pins = set[str]()
        deadline = time.monotonic() + INTERACTIVE_LOGIN_TIMEOUT
        with contextlib.ExitStack() as turn:
            while self._runs() and time.monotonic() < deadline:
                is_logged_in = self._path.exists()
                if not (prompt := "" if is_logged_in else ssh.prompt()) and not is_logged_in:
                    self._tasks.closed.wait(_CHECK_INTERVAL)
                    continue
                self._forget_wrong_pins(pins, sent)
                if is_logged_in:
                    return Master(self._hop, str(self._path), self._last_words, self.close)
                for copy, file in self._originals.items():
                    prompt = prompt.replace(f"'{copy}'", f"'{file}'")  # text of ssh
                if proxy_login.HOST_KEY_QUESTION in prompt and (
                    key := _FINGERPRINT.search(prompt)
                ):  # text of ssh
                    confirm_unknown(self._hop, f"{key[1]} {key[2]}", secrets)
                    append_known_hosts(self._hop, "")  # ssh does not create its directory
                    ssh.answer("yes")
                elif (secret := self._run_askpass(prompt)) is not None:
                    proxy_login.send(ssh, prompt, secret)
                else:
                    if prompt.startswith(proxy_login.PIN):  # text of ssh
                        # A token locks after three wrong PINs, so other hosts wait for the verdict.
                        if not pins:
                            turn.enter_context(secrets.one_at_a_time("PIN"))
                        pins.add(prompt)
                    proxy_login.answer(ssh, secrets, f"login {self._hop.label}", prompt, sent)
                deadline = time.monotonic() + INTERACTIVE_LOGIN_TIMEOUT
            failure = self._failure(any(p.startswith(proxy_login.PASSPHRASE) for p in sent))  # text of ssh
            proxy_login.forget_answers(secrets, sent, failure)
            raise failure

    def _key_options(self, directory: Path) -> list[str]:
        """Return the options with which ssh can use the same key files as paramiko."""
        files = []
        for number, file in enumerate(self._hop.identity_files):
            link = directory / f"key{number}"
            if repaired_copy(file, link, self._resources):
                self._originals[str(link)] = file
                files.append(str(link))
            elif os.access(file, os.R_OK):
                files.append(file)
        # Any IdentityFile replaces the default files, so the intact ones are listed too.
        return [f"IdentityFile={quoted(file.replace('%', '%%'))}" for file in files if self._originals]

    def _run_askpass(self, prompt: str) -> str | None:
        """Return the answer of the operator's SSH_ASKPASS program, if one applies and succeeds.

        ssh would also ask it about host keys, and without end if it only knows a passphrase.
        """
        program = os.environ.get("SSH_ASKPASS")
        required = os.environ.get("SSH_ASKPASS_REQUIRE")
        has_display = os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY")
        is_wanted = required == "force" or (has_display and required != "never")
        is_secret = proxy_login.HOST_KEY_QUESTION not in prompt  # text of ssh
        if not (program and is_wanted and is_secret and self._hop.password_attempts):
            return None
        with suppress(OSError):
            result = run_detached([program, f"{prompt} "], self._tasks.closed, INTERACTIVE_LOGIN_TIMEOUT)
            if result is not None and result[0] == 0:
                return next(iter(result[1].splitlines()), "")
        return None

    def _last_words(self) -> str:
        """Return the exit of the ProxyCommand if it has ended the connection, else ssh's errors."""
        proxy = self._sock
        return (isinstance(proxy, ProxyCommandSocket) and proxy.ended()) or self._process.errors()

    def _runs(self) -> bool:
        return self._process.exit_code is None and not self._tasks.closed.is_set()

    def _forget_wrong_pins(self, pins: set[str], sent: dict[str, str]) -> None:
        """ssh does not ask for a PIN again, and may then log in with another method."""
        if _WRONG_PIN.search(self._process.errors()):
            for purpose in pins:
                self._secrets.refused(purpose, sent[purpose], often=True)

    def _failure(self, has_locked_key: bool) -> Exception:
        label = self._hop.label
        errors = self._process.errors()
        lines = [line.strip() for line in errors.splitlines() if line.strip()]
        reason = sanitize(" ".join(lines[-2:]), 300) or "ssh has exited"
        if self._tasks.closed.is_set():
            return ProviderError(f"{label}: closed")
        if self._runs():
            return LoginUnknown(f"{label}: the login has timed out", needs_person=self.needs_person)
        if NOLOGIN.search(errors.encode()):
            return RetryLater(f"{label}: the host is booting or shutting down")
        if _HOST_KEY_REFUSED.search(errors):
            entry = "".join(f" {sanitize(line, 300)}" for line in _OFFENDING_ENTRY.findall(errors))
            return RetryLater(
                f"{label}: {reason}{entry}", f"`ssh {sanitize(self._hop.name)}` shows the details"
            )
        is_refused = proxy_login.REJECTED.search(errors) or "Received disconnect" in errors  # text of ssh
        is_own_fault = _UNREADABLE_KEY.search(errors) or not (is_refused or _NETWORK_ERROR.search(errors))
        if is_own_fault and self._has_fallback and not self.needs_person:
            return NeedsParamiko(reason)
        if is_refused:
            last = "its passphrase" if has_locked_key else "Kerberos ticket"
            return LoginFailed(
                f"{label}: login refused: {reason}",
                f"check user, key and {last}",
                needs_person=self.needs_person,
            )
        return EOFError(reason) if proxy_login.is_cut_off(errors) else ProviderError(f"{label}: {reason}")

    def _relay(self, directory: Path) -> str:
        """Start copying between the stream and two named pipes. Return the ProxyCommand that uses them."""
        up = directory / "up"
        down = directory / "down"
        for pipe, copy in ((up, self._send), (down, self._receive)):
            os.mkfifo(pipe, 0o600)
            self._resources.callback(_remove_pipe, pipe)
            self._tasks.spawn("relay", partial(copy, pipe))
        self._sock.settimeout(None)
        return shlex.join(script(_RELAY, str(down), str(up)))

    def _send(self, path: Path) -> None:
        with suppress(OSError, EOFError), path.open("rb", 0) as pipe:
            while data := pipe.read(_CHUNK):
                self._sock.sendall(data)

    def _receive(self, path: Path) -> None:
        with suppress(OSError, EOFError), os.fdopen(os.open(path, os.O_WRONLY), "wb") as pipe:
            while data := self._sock.recv(_CHUNK):
                self._has_greeting = True
                self._greeting_or_end.set()
                pipe.write(data)
                pipe.flush()
            self._relay_ended.set()
        self._greeting_or_end.set()


def _remove_pipe(path: Path) -> None:
    """Delete a named pipe, and wake a task that waits for its other end to be opened."""
    with suppress(OSError), os.fdopen(os.open(path, os.O_RDWR | os.O_NONBLOCK), "rb"):
        path.unlink()
