"""Sanitizes text and formats sizes, durations and plurals."""

import math
import re
import unicodedata
from collections.abc import Iterable, Sequence

QUOTED = re.compile(r"`([^`]+)`")
"""The markup of a command or a setting. Such text is highlighted and copied, and never wrapped."""
_UNITS = ("B", "kB", "MB", "GB", "TB", "PB", "EB")
_SYMBOLS = {"\n": "↵", "\r": "␍", "\t": "→"}
_PLAIN_WORD = re.compile(r"[A-Za-z][a-z'-]*[,:;.]?(\s|$)")
_PRODUCT = re.compile(
    r"(etcd\w*|kube\w*|systemd|sudo|ssh|Kubernetes|Kubespray|Helm|Bitnami|Patroni|Prometheus)\b"
)


def _harmless(ch: str) -> str:
    return " " if ch in "\n\r\t" else "�" if unicodedata.category(ch).startswith("C") else ch


def sanitize(text: str, limit: int = 0) -> str:
    """Return untrusted text without anything that a terminal would interpret.

    Control, format, surrogate and private-use characters (escape sequences, bidirectional overrides,
    newlines) become U+FFFD or a space. Markup is not escaped, so callers must draw the result as plain text.

    Args:
        limit: the maximum length in characters, including the ellipsis; 0 for no limit.
    """
    out = text if text.isprintable() else "".join(map(_harmless, text))
    return out if not limit or len(out) <= limit else out[: max(0, limit - 1)] + "…"


def visible(text: str) -> str:
    """Sanitize text so that each unprintable character can be identified, by a symbol or its code point."""
    if text.isprintable():
        return text
    hidden = (ch for ch in set(text) if not ch.isprintable())
    return text.translate({ord(ch): _SYMBOLS.get(ch) or code_point(ch) for ch in hidden})


def code_point(character: str) -> str:
    return f"<U+{ord(character):04X}>"


def si_bytes(size: int | None) -> str:
    """Return a size in SI units, exactly as etcdctl prints it (``20 kB``, ``1.1 GB``); a dash for None."""
    if size is None:
        return "-"
    if size < 10:
        return f"{size} B"
    exponent = min(int(math.log(size) / math.log(1000)), len(_UNITS) - 1)
    value = math.floor(size / 1000**exponent * 10 + 0.5) / 10
    return f"{value:.1f} {_UNITS[exponent]}" if value < 10 else f"{value:.0f} {_UNITS[exponent]}"


_RTT_STEPS = (0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, *(n / 2 for n in range(2, 41)))


def coarse_rtt(seconds: float | None) -> str:
    """Format a round-trip time as its bucket, for example ``≤5ms`` or ``≤0.5s``."""
    if seconds is None:
        return "-"
    step = rtt_step(None, seconds)
    return f"≤{step * 1000:g}ms" if step < 0.5 else f"≤{step:g}s"


def rtt_step(shown: float | None, seconds: float) -> float:
    """Return the upper bound, in seconds, of the bucket for a round-trip time.

    To avoid flicker, the bucket in `shown` is kept until the time is 25 % above it or 25 % below the next
    lower bucket.
    """
    if shown is not None:
        below = max((s for s in _RTT_STEPS if s < shown), default=0.0)
        if below * 0.75 < seconds <= shown * 1.25:
            return shown
    return next((s for s in _RTT_STEPS if seconds <= s), _RTT_STEPS[-1])


def duration(seconds: float) -> str:
    """Format a duration with one or two units: ``4s``, ``3m10s``, ``2h05m``, ``3d04h``."""
    total = max(0, int(seconds))
    if total < 60:
        return f"{total}s"
    if total < 3600:
        return f"{total // 60}m{total % 60:02d}s"
    if total < 86400:
        return f"{total // 3600}h{total % 3600 // 60:02d}m"
    return f"{total // 86400}d{total % 86400 // 3600:02d}h"


def has_words(text: str, words: str) -> bool:
    """Return whether a text contains all of the words, ignoring case. All filters use this."""
    low = text.lower()
    return all(word in low for word in words.lower().split())


def natural_order(text: str) -> tuple[tuple[str, int, str], ...]:
    """Return a sort key that compares numbers by value, so that n2 comes before n10."""
    # Not natsort: every command would wait for its import, and `make demo` runs this module before pip.
    parts = re.findall(r"(\D*)0*(\d*)", text, re.ASCII)
    return (*((word.casefold(), len(number), number) for word, number in parts), (text, 0, ""))


def name_list(names: Iterable[str]) -> str:
    """Return the names of members or nodes, sanitized and in natural order: ``n1, n2, n10``."""
    return ", ".join(map(sanitize, sorted(names, key=natural_order)))


def about(name: str, error: str) -> str:
    """Put a node's name before an error. The errors of a host already begin with it."""
    return f"{name}: {error.removeprefix(f'{name}: ')}"


def _starts_with_plain_word(text: str) -> bool:
    """Return False for an acronym, a product's name, or an identifier such as ``n1`` or ``etcd.conf``."""
    return bool(_PLAIN_WORD.match(text)) and not _PRODUCT.match(text)


def lower_first(text: str) -> str:
    """Return a text for the middle of a sentence. An acronym or a name keeps its case."""
    return text[0].lower() + text[1:] if _starts_with_plain_word(text) else text


def upper_first(text: str) -> str:
    """Return a text for the start of a sentence. Unlike `str.capitalize`, it changes no acronym or name."""
    return text[0].upper() + text[1:] if _starts_with_plain_word(text) else text


def as_sentence(text: str) -> str:
    """Capitalize a text and append a period. An empty text stays empty."""
    return f"{upper_first(text)}." if text else ""


def plural(count: int, noun: str) -> str:
    """Return a count with its noun, for example ``1 voter`` or ``2 voters``."""
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


def count_are(count: int, noun: str) -> str:
    """Return a count with its noun and verb, for example ``1 node is`` or ``2 nodes are``."""
    return f"{plural(count, noun)} {'is' if count == 1 else 'are'}"


def describe_v2_keys(keys: Sequence[str]) -> str:
    """Return the number of v2 keys and their first names, such as ``2 v2 keys (/a, /b)``."""
    names = [sanitize(key, 80) for key in keys[:5]]
    if len(keys) > 5:
        names.append("...")
    return plural(len(keys), "v2 key") + (f" ({', '.join(names)})" if keys else "")
