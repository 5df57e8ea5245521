"""The content of an alert, and a target's answer to it."""

import re
import time
from typing import NamedTuple

from etcdtui.model.redaction import without_secrets
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize

Payload = dict[str, str]

_BREAK = "\N{ZERO WIDTH SPACE}"
_CHAT_MARKUP = (
    # Slack's <!channel> and <URL|text>, the <at> of Teams, and HTML.
    (re.compile(r"<(?=\S)"), "&lt;"),
    (re.compile(r"@(?=\S)"), f"@{_BREAK}"),
    # Markdown's [text](URL) and [text][reference].
    (re.compile(r"\](?=\s*[(\[])"), f"]{_BREAK}"),
)


class TargetAnswer(NamedTuple):
    is_ok: bool
    text: str
    """It names only the host or the service of a URL, because the rest may be a token."""
    unresolved: str = ""
    """The reason why a resolution was not sent. A retry would not help."""
    is_second_message: bool = False
    """Whether a resolution went to a service that cannot connect it with its alert."""


def payload_of(profile: str, key: str, message: str, is_active: bool, wall_time: float) -> Payload:
    cluster = sanitize(profile, 100)
    message = without_secrets(message)
    return {
        "text": f"{cluster}: {message}" if is_active else f"{cluster}: resolved: {message}",
        "cluster": cluster,
        "finding": key,
        "state": "appeared" if is_active else "ended",
        "severity": Severity.CRITICAL.value,
        "message": message,
        "time": timestamp(wall_time),
    }


def timestamp(wall_time: float) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(wall_time))


def for_chat(payload: Payload) -> Payload:
    """Disarm the untrusted text that a chat displays. The other fields are compared, so they stay exact."""
    cluster = payload["cluster"]
    text = cluster + disarmed(payload["text"].removeprefix(cluster))
    return payload | {"text": text, "message": disarmed(payload["message"])}


def disarmed(text: str) -> str:
    """Keep a member's name from notifying a user in a chat, or from hiding the target of a link."""
    for markup, replacement in _CHAT_MARKUP:
        text = markup.sub(replacement, text)
    return text
