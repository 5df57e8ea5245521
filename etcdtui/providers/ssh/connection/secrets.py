"""Prompts for and caches passwords, passphrases, one-time codes and host key confirmations."""

import contextlib
import threading
from collections.abc import Iterator

from etcdtui.model.text import sanitize
from etcdtui.providers.base import Prompter

_MAX_PROMPT_LINES = 60


def prompt_text(instructions: str, question: str) -> str:
    """Return a server's instructions and question as a sanitized prompt of several lines."""
    lines = [line.rstrip() for line in f"{instructions}\n{question}".splitlines() if line.strip()]
    return "\n".join(sanitize(line, 4000) for line in lines[-_MAX_PROMPT_LINES:]) + " "


class Secrets:
    """A thread-safe cache of the user's answers, keyed by purpose. An open prompt does not block other
    purposes.

    A prompt that was cancelled, or answered wrongly too often, is not shown again until `ask_again` is
    called.
    """

    def __init__(self, prompter: Prompter, profile: str = "") -> None:
        self.profile = profile
        self._prompter = prompter
        self._known: dict[str, str] = {}
        self._declined: set[str] = set()
        self._accepted: set[str] = set()
        self._asking: dict[str, threading.Lock] = {}
        self._lock = threading.Lock()
        self.open = 0
        """Number of prompts that are waiting for an answer."""

    def __repr__(self) -> str:
        return "Secrets(...)"

    @property
    def has_answers(self) -> bool:
        return bool(self._known)

    def known(self, purpose: str) -> str | None:
        """Return the cached secret for a purpose, or None. Never prompts."""
        with self._lock:
            return self._known.get(purpose)

    def get(self, purpose: str, prompt: str, wrong: str | None = None) -> str | None:
        """Return the secret for a purpose, prompting if needed. Return None if the user cancelled the prompt.

        Args:
            purpose: the cache key, such as the path of a private key.
            prompt: the text shown to the user.
            wrong: a previous answer that was rejected. Prompt again unless the cache already has a different
                one.
        """
        with self.one_at_a_time(purpose):
            with self._lock:
                cached = self._known.get(purpose)
                if cached is not None and cached != wrong:
                    return cached
                self._known.pop(purpose, None)
                if purpose in self._declined:
                    return None
            answer = self._ask(prompt)
            with self._lock:
                if answer is None:
                    self._declined.add(purpose)
                else:
                    self._known[purpose] = answer
            return answer

    def refused(self, purpose: str, secret: str, *, often: bool = False) -> None:
        """Forget a rejected secret so that it is never sent again, because servers lock accounts after
        failures.

        Args:
            often: the user has used up all attempts, so do not prompt again.
        """
        with self._lock:
            if self._known.get(purpose) == secret:
                del self._known[purpose]
            if often:
                self._declined.add(purpose)

    def accepts(self, host: str, fingerprint: str) -> bool:
        """Ask whether to trust an unknown host key. The answer is cached, because saving the key may fail."""
        purpose = f"host key {host} {fingerprint}"
        with self.one_at_a_time(purpose):
            if purpose in self._declined | self._accepted:
                return purpose in self._accepted
            with self._counted():
                accepted = self._prompter.confirm_host_key(host, fingerprint)
            with self._lock:
                (self._accepted if accepted else self._declined).add(purpose)
            return accepted

    def ask_once(self, purpose: str, prompt: str) -> str | None:
        """Prompt for a one-time code, which is not cached. Return None if the user cancelled the prompt."""
        if purpose in self._declined:
            return None
        answer = self._ask(prompt)
        if answer is None:
            self.refused(purpose, "", often=True)
        return answer

    def _ask(self, prompt: str) -> str | None:
        with self._counted():
            return self._prompter.ask_secret(prompt)

    def ask_again(self) -> None:
        """Allow cancelled prompts to be shown again."""
        with self._lock:
            self._declined.clear()

    def one_at_a_time(self, purpose: str) -> threading.Lock:
        """Return the lock for a purpose, so that threads that need the same secret share one prompt."""
        with self._lock:
            return self._asking.setdefault(purpose, threading.Lock())

    @contextlib.contextmanager
    def _counted(self) -> Iterator[None]:
        with self._lock:
            self.open += 1
        try:
            yield
        finally:
            with self._lock:
                self.open -= 1
