"""Handles the login that a ProxyCommand such as ``ssh -W`` makes on its own."""

import contextlib
import re
import threading
import time
from collections.abc import Callable, Mapping

from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.attempts import LoginError, LoginFailed, LoginUnknown
from etcdtui.providers.ssh.connection.builtin.transport import Transport
from etcdtui.providers.ssh.connection.commands.result import last_line
from etcdtui.providers.ssh.connection.hop import INTERACTIVE_LOGIN_TIMEOUT, Hop
from etcdtui.providers.ssh.connection.secrets import Secrets, prompt_text
from etcdtui.providers.ssh.connection.tunnel import ProxyCommandSocket

_SSH = re.compile(r"""((?:\S*/)?ssh)(\s.*?)(\s['"]?(?:\S*/)?(?:nc|ncat|netcat|socat)\s.*)?""", re.DOTALL)
"""Splits a command into ssh, its arguments, and the relay that runs on the jump host."""
PASSPHRASE = "Enter passphrase for key"  # noqa: S105  # ssh's prompt
PIN = "Enter PIN for"
HOST_KEY_QUESTION = "(yes/no"
_REUSABLE = re.compile(rf"(\S+'s password|\(\S+\) Password|({PASSPHRASE}|{PIN}) .*):")
"""ssh's prompts that name their account or key. Any other answer may be a one-time code."""
REJECTED = re.compile(
    r"permission denied( \(|, )|access denied|authentication fail|unable to authenticate", re.IGNORECASE
)
_CLOSED_BY_SERVER = re.compile(r"^(Connection closed by|Received disconnect from) \S+ port", re.MULTILINE)
_ALLOWED_METHODS = re.compile(r"Permission denied \(([^)]+)\)")
_PERSONAL_METHODS = frozenset({"password", "keyboard-interactive"})
_PERSONAL_FAILURE = re.compile(r"please try again|signing failed|login failed|PIN incorrect", re.IGNORECASE)
WITHOUT_PASSWORDS = (
    "PasswordAuthentication=no",
    "KbdInteractiveAuthentication=no",
    "ChallengeResponseAuthentication=no",
)
"""Before OpenSSH 8.7, the third option switches the second one on again."""
_SSH_FAILED = 255
_PROMPT_CHECK_INTERVAL = 0.05


def with_errors(command: str, *, is_retry: bool = False) -> str:
    """Undo ssh's ``-q``, with which a rejected login looks the same as a host that is down.

    Args:
        is_retry: see `Hop.is_retry`.
    """
    if not (match := _split_ssh(command)):
        return command
    arguments = re.sub(r"(\s-[46AaCNTxX]*)q+", r"\1T", match[2])
    options = " -o ".join(("LogLevel=INFO", *(WITHOUT_PASSWORDS if is_retry else ())))
    return f"{match[1]} -o {options}{arguments}{match[3] or ''}"


def _split_ssh(command: str) -> re.Match[str] | None:
    match = _SSH.fullmatch(command)
    return match if match and (match[3] or re.search(r"\s-\w*W", match[2])) else None


def without_target(command: str) -> str:
    """Return the part of a command that is equal for all hosts behind one jump host."""
    match = _SSH.fullmatch(command)
    return re.sub(r"(\s-[46AaCNqTxX]*W)\s*\S+", r"\1", match[2]) if match else command


def start_client(transport: Transport, proxy: ProxyCommandSocket, hop: Hop, secrets: Secrets) -> None:
    """Run the key exchange. Raises like `attend`. After any other failure, it is left incomplete."""
    finished = threading.Event()
    # The deadline of `attend` replaces paramiko's, because time at a prompt must not count.
    transport.banner_timeout = transport.handshake_timeout = 86400
    transport.start_client(finished)
    attend(proxy, hop, secrets, finished, lambda: transport.active, lambda: bool(transport.remote_version))


def attend(
    proxy: ProxyCommandSocket,
    hop: Hop,
    secrets: Secrets,
    finished: threading.Event,
    is_running: Callable[[], bool],
    has_greeting: Callable[[], bool],
) -> None:
    """Pass the command's prompts to the operator while its client is running and has not finished.

    Raises LoginFailed or LoginUnknown, unless the host has sent its greeting or the command may be run again.
    """
    sent = dict[str, str]()
    deadline = time.monotonic() + hop.connect_timeout
    with contextlib.ExitStack() as turn:
        while not finished.wait(_PROMPT_CHECK_INTERVAL) and is_running() and time.monotonic() < deadline:
            if not (prompt := proxy.prompt()):
                continue
            if HOST_KEY_QUESTION in prompt:  # text of ssh
                hint = "connect once with ssh to verify it"
                raise LoginFailed(
                    "login refused: the ProxyCommand found an unknown host key", hint, needs_person=False
                )
            if hop.is_retry and not prompt.startswith(PASSPHRASE):  # text of ssh
                raise _unanswered(prompt, needs_person=True)
            if not sent:
                # Otherwise, the commands of all hosts would send the same wrong password.
                turn.enter_context(secrets.one_at_a_time("ProxyCommand"))
            answer(proxy, secrets, without_target(hop.proxy_command), prompt, sent)
            # The next step may be an approval on a phone.
            deadline = time.monotonic() + INTERACTIVE_LOGIN_TIMEOUT
        if has_greeting():
            return
        if failure := _failure(proxy, hop):
            forget_answers(secrets, sent, failure)
            raise failure


def forget_answers(secrets: Secrets, sent: Mapping[str, str], failure: Exception) -> None:
    """Forget the answers that may have caused a failed login."""
    is_refused = isinstance(failure, LoginFailed) and failure.needs_person
    for purpose, text in sent.items():
        # No server sees a passphrase, and an automatic retry needs it.
        if is_refused or not purpose.startswith(PASSPHRASE):  # text of ssh
            secrets.refused(purpose, text, often=is_refused)


def answer(ssh: ProxyCommandSocket, secrets: Secrets, owner: str, prompt: str, sent: dict[str, str]) -> None:
    """Answer a prompt of ssh. Raises LoginFailed if the operator does not.

    Args:
        owner: the login for which a password is cached.
        sent: the answers so far, by purpose. A prompt that recurs has rejected its answer.
    """
    is_local = prompt.startswith((PASSPHRASE, PIN))  # text of ssh
    purpose = prompt if is_local else f"{owner} {prompt}"
    if _REUSABLE.fullmatch(prompt):
        again = "wrong password; " if purpose in sent else ""
        text = secrets.get(purpose, prompt_text(ssh.errors(), again + prompt), sent.get(purpose))
    else:
        text = secrets.ask_once(purpose, prompt_text(ssh.errors(), prompt))
    # After an empty passphrase, ssh tries its next key. It would send an empty password to the server.
    if text is None and not prompt.startswith(PASSPHRASE):  # text of ssh
        # A server also asks for a password after it has refused a key that it may accept later.
        raise _unanswered(prompt, needs_person=ssh.needs_person or is_local)
    sent[purpose] = text or ""
    send(ssh, prompt, sent[purpose])


def send(ssh: ProxyCommandSocket, prompt: str, secret: str) -> None:
    ssh.needs_person |= not prompt.startswith(PASSPHRASE)  # text of ssh
    ssh.answer(secret)


def _unanswered(prompt: str, *, needs_person: bool) -> LoginFailed:
    question = sanitize(last_line(prompt), 200)
    return LoginFailed(f'login refused: no answer to the prompt "{question}"', needs_person=needs_person)


def needs_person(ssh: ProxyCommandSocket, *, takes_options: bool = True) -> bool:
    """Return whether only the operator may repeat a command's failed login.

    Args:
        takes_options: whether a retry can get `WITHOUT_PASSWORDS`. A wrapper such as sshpass cannot.
    """
    errors = ssh.errors()
    if ssh.needs_person or _PERSONAL_FAILURE.search(errors):
        return True
    if not (listed := _ALLOWED_METHODS.search(errors)):
        return not takes_options
    methods = set(listed[1].split(","))
    return methods <= _PERSONAL_METHODS if takes_options else bool(methods & _PERSONAL_METHODS)


def is_cut_off(errors: str) -> bool:
    """Return whether ssh's errors show that a server hung up after its greeting."""
    return bool(_CLOSED_BY_SERVER.search(errors)) and "exchange_identification" not in errors  # text of ssh


def _failure(proxy: ProxyCommandSocket, hop: Hop) -> LoginError | None:
    """Return the error of a command that has not reached its host, unless it is safe to run it again."""
    reason = proxy.ended() or "its ProxyCommand timed out"
    errors = proxy.errors()
    if "open failed" in errors:  # text of ssh
        # The login has succeeded, and the host behind the jump host is down.
        return None
    is_personal = needs_person(proxy, takes_options=bool(_split_ssh(hop.proxy_command)))
    if REJECTED.search(errors):
        return LoginFailed(f"{hop.label}: login refused: {reason}", needs_person=is_personal)
    is_unexplained = proxy.exit_code == _SSH_FAILED and (is_cut_off(errors) or not errors.strip())
    if is_unexplained or (proxy.needs_person and proxy.exit_code in (None, _SSH_FAILED)):
        return LoginUnknown(f"{hop.label}: {reason}, possibly after a failed login", needs_person=is_personal)
    return None
