"""Handles the login that a ProxyCommand such as ``ssh -W`` makes on its own."""

from __future__ import annotations

import contextlib
import re
import threading
import time

from etcdtui.providers.ssh.connection.attempts import LoginFailed, LoginUnknown
from etcdtui.providers.ssh.connection.hop import Hop
from etcdtui.providers.ssh.connection.secrets import Secrets
from etcdtui.providers.ssh.connection.transport import Transport
from etcdtui.providers.ssh.connection.tunnel import ProxyCommandSocket

_SSH = re.compile(r"""((?:\S*/)?ssh)(\s.*?)(\s['"]?(?:\S*/)?(?:nc|ncat|netcat|socat)\s.*)?""", re.DOTALL)
"""Splits a command into ssh, its arguments, and the relay that runs on the jump host."""
_PASSPHRASE = "Enter passphrase for key"  # noqa: S105  # ssh's prompt
_REUSABLE = re.compile(rf"(\S+'s password|\(\S+\) Password|{_PASSPHRASE} .*):")
"""ssh's prompts that name their account or key. Any other answer may be a one-time code."""
_REJECTED = re.compile(
    r"permission denied( \(|, )|access denied|authentication fail|unable to authenticate", re.IGNORECASE
)
_CLOSED_BY_SERVER = re.compile(r"^(Connection closed by|Received disconnect from) \S+ port", re.MULTILINE)
_SSH_FAILED = 255
_PROMPT_CHECK_INTERVAL = 0.05


def with_errors(command: str) -> str:
    """Undo ssh's ``-q``, with which a rejected login looks the same as a host that is down."""
    if not (match := _SSH.fullmatch(command)) or not (match[3] or re.search(r"\s-\w*W", match[2])):
        return command
    arguments = re.sub(r"(\s-[46AaCNTxX]*)q+", r"\1T", match[2])
    return f"{match[1]} -o LogLevel=INFO{arguments}{match[3] or ''}"


def without_target(command: str) -> str:
    """Return the part of a command that is equal for all hosts behind one jump host."""
    match = _SSH.fullmatch(command)
    return re.sub(r"(\s-[46AaCNqTxX]*W)\s*\S+", r"\1", match[2]) if match else command


def start_client(transport: Transport, proxy: ProxyCommandSocket, hop: Hop, secrets: Secrets) -> None:
    """Run the key exchange, and pass the command's prompts to the operator meanwhile.

    Raises LoginFailed or LoginUnknown. After any other failure, the key exchange is left incomplete.
    """
    finished, sent = threading.Event(), dict[str, str]()
    # The deadline below replaces paramiko's, because time at a prompt must not count.
    transport.banner_timeout = transport.handshake_timeout = 86400
    transport.start_client(finished)
    deadline = time.monotonic() + hop.connect_timeout
    with contextlib.ExitStack() as turn:
        while not finished.wait(_PROMPT_CHECK_INTERVAL) and transport.active and time.monotonic() < deadline:
            if not (prompt := proxy.prompt()):
                continue
            if "(yes/no" in prompt:  # text of ssh
                hint = "connect once with ssh to verify it"
                raise LoginFailed("login refused: the ProxyCommand found an unknown host key", hint)
            if not sent:
                # Otherwise, the commands of all hosts would send the same wrong password.
                turn.enter_context(secrets.one_at_a_time("ProxyCommand"))
            purpose = f"{without_target(hop.proxy_command)} {prompt}"
            sent[purpose] = _answer(secrets, purpose, prompt, sent.get(purpose))
            proxy.answer(sent[purpose])
            deadline = time.monotonic() + hop.connect_timeout
        if transport.remote_version:
            return
        has_sent_password = any(_PASSPHRASE not in purpose for purpose in sent)  # text of ssh
        if failure := _failure(proxy, hop, has_sent_password=has_sent_password):
            for purpose, answer in sent.items():
                secrets.refused(purpose, answer, often=isinstance(failure, LoginFailed))
            raise failure


def _answer(secrets: Secrets, purpose: str, prompt: str, wrong: str | None) -> str:
    if _REUSABLE.fullmatch(prompt):
        answer = secrets.get(purpose, f"{'' if wrong is None else 'wrong password; '}{prompt} ", wrong)
    else:
        answer = secrets.ask_once(purpose, f"{prompt} ")
    # After an empty passphrase, ssh tries its next key. It would send an empty password to the server.
    if answer is None and _PASSPHRASE not in prompt:  # text of ssh
        raise LoginFailed(f'login refused: no answer to the ProxyCommand\'s prompt "{prompt}"')
    return answer or ""


def _failure(
    proxy: ProxyCommandSocket, hop: Hop, *, has_sent_password: bool
) -> LoginFailed | LoginUnknown | None:
    """Return the error of a command that has not reached its host, unless it is safe to run it again."""
    reason, errors = proxy.ended() or "its ProxyCommand timed out", proxy.errors()
    if "open failed" in errors:  # text of ssh
        # The login has succeeded, and the host behind the jump host is down.
        return None
    if _REJECTED.search(errors):
        return LoginFailed(f"{hop.label}: login refused: {reason}")
    is_cut_off = _CLOSED_BY_SERVER.search(errors) and "exchange_identification" not in errors  # text of ssh
    is_unexplained = proxy.exit_code == _SSH_FAILED and (is_cut_off or not errors.strip())
    if is_unexplained or (has_sent_password and proxy.exit_code in (None, _SSH_FAILED)):
        return LoginUnknown(f"{hop.label}: {reason}, possibly after a failed login")
    return None
