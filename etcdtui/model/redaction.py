"""Removes secrets from text that is stored or shared: reports, evidence, plans and the audit log.

The value of one of etcd's settings or variables is shown only if it is known to be harmless. Other text has
no such list, so there a secret is recognized by its name or by its place in a URL.
"""

import re
from functools import cache
from urllib.parse import unquote

MASK = "***"

_HARMLESS = (
    r"(experimental-)?("
    r"name|(data|wal)-dir|config-file|initial-cluster(-state|-token)?|force-new-cluster|unsupported-arch"
    r"|(listen|advertise|initial-advertise)-(client|peer|metrics)(-http)?-urls|cors|host-whitelist"
    r"|(peer-)?(client-)?(cert|key|ca|trusted-ca|crl)-file|(peer-)?(auto-tls|client-cert-auth)"
    r"|(peer|client)-cert-allowed-(cn|hostname)|peer-skip-client-san-verification|cipher-suites"
    r"|tls-(min|max)-version|self-signed-cert-validity|auth-token(-ttl)?|bcrypt-cost"
    r"|heartbeat-interval|election-timeout|initial-election-tick-advance|pre-vote|strict-reconfig-check"
    r"|snapshot-(count|catch-?up-entries)|quota-backend-bytes|unsafe-no-fsync|memory-mlock"
    r"|max-(snapshots|wals|txn-ops|request-bytes|concurrent-streams|learners)"
    r"|backend-(batch-(limit|interval)|bbolt-freelist-type)|bootstrap-defrag-threshold-megabytes"
    r"|auto-compaction-(mode|retention)|compaction-(batch-limit|sleep-interval)"
    r"|(corrupt|compact-hash|downgrade)-check-(time|enabled)|initial-corrupt-check"
    r"|grpc-keepalive-(min-time|interval|timeout)|raft-(read|write)-timeout|socket-reuse-(address|port)"
    r"|warning-(apply|unary-request)-duration|watch-progress-notify-interval"
    r"|enable-(pprof|v2|v2v3|grpc-gateway|log-rotation|distributed-tracing|lease-checkpoint(-persist)?)"
    r"|logger|debug|metrics|log-(level|format|outputs?|package-levels|rotation-config-json)"
    r"|distributed-tracing-(address|service-name|instance-id|sampling-rate)"
    r"|feature-gates|v2-deprecation|next-cluster-version-compatible|stop-grpc-service-on-defrag"
    r"|txn-mode-write-with-shared-buffer|proxy(-(dial|read|write)-timeout|-failure-wait|-refresh-interval)?"
    r"|discovery-(srv(-name)?|fallback|proxy|endpoints|cacert|cert|key|user|keepalive-time"
    r"|(dial|request|keepalive)-timeout|insecure-(transport|skip-tls-verify))"
    r")"
)
"""All of etcd's flags, except the URL, the token and the password for discovery."""

_IN_QUOTES = r'(?:[^"\\]|\\.)*+'
_LOGGED_VARIABLES = (
    re.compile(rf'variable\\*": ?\\*"(?P<name>\w+)=(?P<value>{_IN_QUOTES})'),
    re.compile(rf'variable-name": ?"(?P<name>\w+)", ?"variable-value": ?"(?P<value>{_IN_QUOTES})'),
    # etcd 3.4 does not quote the value.
    re.compile(r"environment variable:? (?P<name>\w+)=(?P<value>.*)"),
)
"""etcd logs every ``ETCD_`` variable, also those of the scripts that share its environment file."""

_DISCOVERY_URL = re.compile(
    r"""(?P<name>--discovery|ETCD_DISCOVERY|discovery-url)["'=:,\s]++(?P<value>https?://[^\s"'\\]+)"""
)
"""Its path is a token."""

_SECRET_WORD = re.compile(
    "pass|pwd|token|secret|credential|(?:access|api|encryption).?key|authorization|bearer|basic|--user"
)
"""Most lines of a log have none, and skip the slower patterns."""
_SENSITIVE_NAME = (
    r"[\w-]{0,80}?(?:pass(?:word|wd|phrase)|[-_](?:pass|pwd|credentials?)|token|secret"
    r"|(?:access|api|secret|encryption)[-_]?key)(?:\d{1,9}|_(?!file|path|dir)\w{1,80})?"
)
_SHELL_WORD = rf"""(?:"{_IN_QUOTES}"|'[^'\n]*+'|\S)++"""
_WORD_IN_JSON = rf"""\\"{_IN_QUOTES}|"(?![,}}\]]){_IN_QUOTES}"|(?:'[^'"\n]*+'|\\.|[^\s"\\])++"""
"""It ends with the string that contains it."""
_URL_LOGIN = re.compile(
    r'(?<=://)(?:[^\s"/:\[]{0,200}:(?!\d+[/,])[^\s"]{0,2000}|[^\s"/]{1,2000})@(?!sha256:)'
)
"""A password can have ``/`` and ``@``."""
_HOST_PASSWORD = re.compile(r":(?!//)\S*@")
"""As in ``user:password@host``. Such a host is not refused, because some SSH gateways need the colon."""
_CREDENTIAL_NAME = re.compile(r"(?i)pass|pwd|secret|token|credential|auth|key|[-_]user$")
_PATH_NAME = re.compile(r"(?i)(file|path|dir)$")


def is_harmless(setting: str) -> bool:
    """Return whether the value of this flag or variable of etcd may be shown."""
    name = setting.lstrip("-").removeprefix("ETCD_").lower().replace("_", "-")
    return re.fullmatch(_HARMLESS, name) is not None


def public_value(setting: str, value: str, mask: str = MASK) -> str:
    if value and not is_harmless(setting):
        return mask
    return without_secrets(value, mask)


def may_be_secret(name: str, value: str) -> bool:
    """Return whether a printed command must leave out the value of a flag or variable of any tool.

    The operator has to fill in each such value, so an unknown name alone does not hide it.
    """
    assignment = f"{name}={value}"
    if without_secrets(assignment) != assignment:
        return True

    # A value can have further settings, as in ``--etcd-arg=NAME=VALUE``.
    for setting in re.findall(r"(?<![\w-])([\w-]++)=", assignment):
        if _CREDENTIAL_NAME.search(setting) and not _PATH_NAME.search(setting) and not is_harmless(setting):
            return True
    return False


def without_logins(text: str) -> str:
    """Like `without_secrets`, for text that can also have SSH destinations."""
    return without_secrets(_HOST_PASSWORD.sub(f":{MASK}@", text))


def without_variables(text: str, mask: str = MASK) -> str:
    """Like `without_secrets`, for a command or a file that starts etcd. Unknown variables are masked too."""

    def hide(match: re.Match[str]) -> str:
        return match[0] if is_harmless(match["name"]) else f"{match['name']}={mask}"

    # The quotes are around the whole assignment, or around its value.
    for before, value in (('(?<=")', _IN_QUOTES), ("(?<=')", "[^']*"), (r"""(?<![\w"'])""", _SHELL_WORD)):
        text = re.sub(rf"{before}(?P<name>ETCD_\w+)={value}", hide, text)
    return without_secrets(text, mask)


def without_parts_of(url: str, text: str) -> str:
    """Mask each longer part of a URL. A chat service can have its token in any part, even in the host."""
    for part in re.findall(r"[^/:@?&=]{6,}", url):
        text = text.replace(part, MASK).replace(unquote(part), MASK)
    return text


def without_secrets(text: str, mask: str = MASK) -> str:
    """Mask the secrets in a log line, a command or an error. A line of JSON stays valid."""

    def hide(match: re.Match[str]) -> str:
        value = match["value"]
        if not value or value.rstrip(").,;") == mask or _is_public(match["name"], value):
            return match[0]
        return match[0].removesuffix(value) + mask

    if "variable" in text:  # text of etcd
        for pattern in _LOGGED_VARIABLES:
            text = pattern.sub(hide, text)

    if "discovery" in text.lower():  # text of etcd
        text = _DISCOVERY_URL.sub(hide, text)

    if "@" in text:
        text = _URL_LOGIN.sub(f"{mask}@", text)

    if _SECRET_WORD.search(text.lower()):
        for pattern in _named_secrets(_WORD_IN_JSON if '{"' in text else _SHELL_WORD):
            text = pattern.sub(hide, text)
    return text


def _is_public(name: str, value: str) -> bool:
    # For etcd, this setting is the type of its tokens. For other tools, it is a token.
    if re.search(r"(?i)auth.token$", name):
        return re.match(r"""["']?(simple|jwt)\b""", value) is not None
    return is_harmless(name)


@cache
def _named_secrets(word: str) -> list[re.Pattern[str]]:
    patterns = (
        # "NAME=VALUE", "NAME": "VALUE" and "--NAME", "VALUE"
        rf'"(?P<name>{_SENSITIVE_NAME})(?:=|\\*"\s*+:\s*+\\*")(?P<value>{_IN_QUOTES})',
        rf'"(?P<name>--{_SENSITIVE_NAME})", ?"(?P<value>{_IN_QUOTES})',
        rf'(?<![\w"-])(?P<name>{_SENSITIVE_NAME})=(?P<value>{word})',
        # After a path, a colon starts the rest of an error.
        rf"(?<![\w/-])(?P<name>{_SENSITIVE_NAME}): *+(?P<value>{word})",
        # In YAML, the value of a flag can be the next item of a list.
        rf'(?<![\w-])(?P<name>--{_SENSITIVE_NAME})"?\s++(?:- )?+(?!--)(?P<value>{word})',
        rf"(?P<name>--user)[= ][^:\s]{{1,200}}:(?P<value>{word})",
        r"\b(?P<name>bearer|basic) +(?!-)(?P<value>[\w.~+/=-]{6,})",
        r"""\b(?P<name>authorization)["']?[:=][ "']*+(?!bearer|basic)(?P<value>[^\s"'\\]+)""",
    )
    return [re.compile(pattern, re.IGNORECASE) for pattern in patterns]
