"""SSH authentication with an agent, keys, certificates, passwords and one-time codes."""

import re
import threading

import paramiko
from paramiko.ssh_exception import AuthenticationException, BadAuthenticationType, SSHException

from etcdtui.errors import ProviderError
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection import choice
from etcdtui.providers.ssh.connection.builtin import public_keys
from etcdtui.providers.ssh.connection.builtin.transport import Transport
from etcdtui.providers.ssh.connection.hints import Hints
from etcdtui.providers.ssh.connection.hop import INTERACTIVE_LOGIN_TIMEOUT, Hop
from etcdtui.providers.ssh.connection.secrets import Secrets, prompt_text


def login(transport: Transport, hop: Hop, secrets: Secrets, hints: Hints) -> None:
    """Authenticate with the methods that the server allows.

    Raises:
        ProviderError: if the server refuses all methods. The message lists the attempts.
        SSHException: if the connection breaks.
        NeedsOpenSsh: if the server wants a method that only ssh has.
    """
    tried: list[str] = []
    # Clear the hint first, so that it is gone if the server disconnects because of it.
    allowed = None
    hint = hints.keys
    hints.keys = ""
    if hint and "publickey" in hop.methods:
        allowed = public_keys.log_in_as_before(transport, hop, secrets, tried, hint)
    is_first = allowed is None
    if allowed is None:
        allowed = transport.allowed_methods or _allowed_methods(transport, hop)
    else:
        hints.keys = hint
    if transport.is_authenticated():
        return
    choice.check_methods(hop, allowed)
    for _ in range(4):  # a server may require several methods in sequence
        usable = set(hop.methods) & set(allowed)
        remaining = None
        transport.needs_person |= "publickey" not in usable
        if "publickey" in usable:
            remaining, keys = public_keys.log_in(transport, hop, secrets, tried, hint if is_first else "")
            hints.keys = keys if is_first else hints.keys
        if remaining is None and usable - {"publickey"} and hop.may_send_password:
            remaining = _password(transport, hop, secrets, usable, tried)
        if remaining is None:
            break
        if not remaining:
            return
        allowed = remaining
        is_first = False
        choice.check_methods(hop, allowed)
    raise ProviderError(
        f"{hop.label}: login refused: {', '.join(dict.fromkeys(tried)) or 'no key to try'}; "
        f"the server accepts {sanitize(', '.join(allowed))}",
        "check user and key, or load the key into an agent",
    )


def _allowed_methods(transport: paramiko.Transport, hop: Hop) -> list[str]:
    """Return the methods that the server allows; none if it has let us in without any."""
    try:
        return list(transport.auth_none(hop.account) or [])
    except BadAuthenticationType as answer:
        return list(answer.allowed_types)


def _password(
    transport: Transport, hop: Hop, secrets: Secrets, allowed: set[str], tried: list[str]
) -> list[str] | None:
    """Try a password or code. Return the methods still required, or None if it was not accepted.

    Like ssh, prefer keyboard-interactive, which one-time codes need.
    """
    purpose = f"login {hop.label}"
    answer = None
    if "keyboard-interactive" in allowed:
        conversation = _Conversation(transport, hop, secrets)
        for _ in range(hop.password_attempts):
            if (remaining := conversation.hold()) is not None:
                return remaining
            if not conversation.asked:
                break
            tried.append("password")
            if not transport.is_active():
                return None
        else:
            secrets.refused(purpose, "", often=True)
            return None
    if "password" not in allowed:
        return None
    for _ in range(hop.password_attempts):
        again = "wrong password; " if answer is not None else ""
        answer = secrets.get(purpose, f"{again}password of {hop.label}: ", answer)
        if answer is None:
            tried.append("no password was given")
            return None
        if not transport.is_active():
            raise SSHException("the server timed out waiting for the answer")
        tried.append("password")
        transport.needs_person = True
        try:
            with hop.logged("login with password"):
                return list(transport.auth_password(hop.account, answer, fallback=False) or [])
        except AuthenticationException:
            if not transport.is_active():
                secrets.refused(purpose, answer)
                return None
        except SSHException, EOFError, OSError:
            secrets.refused(purpose, answer)
            raise
    secrets.refused(purpose, answer or "", often=True)
    return None


_CODE = re.compile(r"code|token|otp|factor|one.time|\bpin\b|\bduo\b", re.IGNORECASE)
"""Matches prompts for one-time codes, whose answers must not be cached."""


class _Conversation:
    """Answers keyboard-interactive prompts.

    The first hidden prompt is treated as the password, which is cached. The user answers all other prompts
    each time.
    """

    def __init__(self, transport: Transport, hop: Hop, secrets: Secrets) -> None:
        self.asked = False
        """Whether the server has sent any prompt."""
        self._transport = transport
        self._hop = hop
        self._secrets = secrets
        self._purpose = f"login {hop.label}"
        self._password: str | None = None
        """The password that was sent last."""
        self._instructions = ""
        """The server's text since the last prompt, such as a menu or a URL."""
        self._first = self._declined = self._late = False
        self._answered = threading.Event()
        self._answered.set()

    def hold(self) -> list[str] | None:
        """Log in. Return the methods still required, or None if the answers were refused.

        Raises:
            ProviderError: if the user gave no answer.
            SSHException: if the answer came too late or the connection broke.
        """
        self.asked = False
        self._first = True
        usual = self._transport.auth_timeout
        self._transport.auth_timeout = INTERACTIVE_LOGIN_TIMEOUT
        try:
            with self._hop.logged("login with keyboard-interactive"):
                return list(self._transport.auth_interactive(self._hop.account, self._answer) or [])
        except (SSHException, EOFError, OSError) as error:
            # A prompt stays open after a timeout. Wait for it, or the next attempt would open a second one.
            self._answered.wait()
            if self._declined:
                raise ProviderError(f"{self._hop.label}: login refused: no password was given") from None
            if self._password is not None and not self._late:
                self._secrets.refused(self._purpose, self._password)
            if self._late or "timeout" in str(error).lower():  # text of paramiko
                raise SSHException("the server timed out waiting for the answer") from None
            if not isinstance(error, AuthenticationException):
                raise
            return None
        finally:
            self._transport.auth_timeout = usual

    def _answer(self, title: str, text: str, questions: list[tuple[str, bool]]) -> list[str]:
        self._instructions += f"{title}\n{text}\n"
        self._answered.clear()
        try:
            answers = [self._answer_prompt(question.strip(), echo=echo) for question, echo in questions]
            self._late = not self._transport.is_active()
            given = [answer for answer in answers if answer is not None]
            self._declined = len(given) < len(answers)
        finally:
            self._answered.set()
        if self._declined:
            # Send nothing: an empty answer would count as a wrong password.
            raise SSHException("declined")
        self._transport.needs_person |= bool(given)
        return given

    def _answer_prompt(self, question: str, *, echo: bool) -> str | None:
        self.asked = True
        above = self._instructions
        self._instructions = ""
        shown = f"{question} ({self._hop.label})"
        if echo or not self._first or _CODE.search(question):
            return self._secrets.ask_once(f"{self._purpose} {question}", prompt_text(above, shown))
        self._first = False
        if question.lower() == "password:":  # text of PAM
            shown = f"password of {self._hop.label}:"
        again = "wrong password; " if self._password is not None else ""
        self._password = self._secrets.get(self._purpose, prompt_text(above, again + shown), self._password)
        return self._password
