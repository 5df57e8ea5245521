"""A scripted operator who answers prompts."""

WAIT = 30.0
"""A generous timeout for operations that take under a second on an idle machine."""


class Person:
    """A fake user who gives the same answer to every prompt and records the prompts."""

    def __init__(self, secret: str | None = None, accept: bool = False) -> None:
        self.secret, self.accept = secret, accept
        self.asked: list[str] = []

    def ask_secret(self, prompt: str) -> str | None:
        self.asked.append(prompt)
        return self.secret

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        self.asked.append(fingerprint)
        return self.accept
