"""Resolves etcd's effective settings from flags, variables and a configuration file, and validates them."""

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from etcdtui.model.durations import go_nanoseconds
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER, parse_flags
from etcdtui.model.settings.config_file import load, load_or_empty, of_file, settings_of
from etcdtui.model.settings.environment import parse_variables
from etcdtui.model.settings.member import Flaw, MemberSettings, SettingProblem
from etcdtui.model.settings.setting import Setting, describe, variable_of
from etcdtui.model.settings.urls import bracketed, split_urls, url_repair, valid_urls
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.text import sanitize

MAX_ELECTION_TIMEOUT_MS = 50_000
MIN_HEARTBEATS_PER_ELECTION = 5
_INTEGERS = (
    "quota-backend-bytes", "snapshot-count", "heartbeat-interval", "election-timeout", "max-request-bytes",
    "max-txn-ops", "max-snapshots", "max-wals",
)  # fmt: skip
_HOST_IN_URL = re.compile(r"(?<=://)(\[[^\]]*\]|[^:,/\s]+)")
_LISTENERS = ("listen-peer-urls", "listen-client-urls", "listen-client-http-urls", "listen-metrics-urls")
_CHOICES = {"auto-compaction-mode": ("periodic", "revision"), "initial-cluster-state": ("new", "existing")}
_INTEGER = re.compile(r"[+-]?(\d[\d_]*|0[xX][\da-fA-F]+)")
_UNRESOLVED = re.compile(r"[$`]")
ReadFile = Callable[[str], str]
"""Returns the text of a file on the node, or an empty string if it cannot be read."""


@dataclass(frozen=True, slots=True, repr=False)
class Launch:
    """The sources of the settings for a node's next start. They can contain passwords."""

    given: tuple[Setting, ...] = ()
    """The variables, followed by the flags."""
    argv: tuple[str, ...] = ()
    """The command line, if it is known exactly and its binary can be run."""
    config_path: str = ""
    config_text: str = ""
    is_complete: bool = True
    problems: tuple[str, ...] = ()

    def declared(self) -> tuple[Setting, ...]:
        """Return all settings that etcd parses. It parses its flags even if it has a configuration file."""
        given = {(s.name, s.is_flag): s for s in self.given if s.is_flag or not self.config_path}
        return (*given.values(), *of_file(load_or_empty(self.config_text), self.config_path))

    def has_values(self, values: Mapping[str, str]) -> bool:
        """Return whether the flags and variables are these, except for the ones of the first start."""
        given = {setting.name: setting.value for setting in self.given}
        return all(
            not value or name.startswith("initial-cluster") for name, value in given.items() ^ values.items()
        )

    def effective(self) -> MemberSettings:
        given = self.given
        path = sanitize(self.config_path, 200)
        problems = [SettingProblem(text) for text in self.problems]
        if path and not self.config_text and self.is_complete:
            text = f"the configuration file {path} is missing or empty"
            problems.append(SettingProblem(text, (), (path,), Flaw.EMPTY_FILE))
        try:
            given = of_file(load(self.config_text), self.config_path) if path else given
        except ValueError as error:
            given, reason = (), sanitize(str(error), 200)
            if self.is_complete:
                problems.append(SettingProblem(f"{path} is invalid: {reason}", (), (path, reason)))
        settings = resolve(given, is_complete=self.is_complete and bool(given or not path))
        return replace(settings, problems=(*problems, *settings.problems))


def resolve(given: Iterable[Setting], *, is_complete: bool = True) -> MemberSettings:
    """Return the effective settings. A later setting replaces an earlier one of the same kind.

    Args:
        given: flags and variables, or only the settings of the configuration file: with ``--config-file``
            etcd ignores the others.
        is_complete: whether these are certainly all settings.
    """
    flags: dict[str, Setting] = {}
    others: dict[str, Setting] = {}
    for setting in given:
        (flags if setting.is_flag else others)[setting.name] = setting
    conflicts = tuple(
        SettingProblem.of(
            flags[name],
            f"is also set as the variable {sanitize(variable_of(name), 60)} "
            f"({sanitize(others[name].where, 120)}), and etcd refuses to start with both",
            flaw=Flaw.SET_TWICE,
        )
        for name in flags
        if name in others and is_complete
    )
    # An empty variable sets nothing, but it does conflict with its flag.
    merged = {name: setting for name, setting in others.items() if setting.value} | flags
    values = {name: setting for name, setting in merged.items() if not _UNRESOLVED.search(setting.value)}
    return MemberSettings(values, is_complete and len(values) == len(merged), conflicts)


def is_enabled(settings: MemberSettings, name: str) -> bool:
    return name in settings.values and settings.get(name).lower() in ("", "true", "t", "1")


def with_hosts(urls: str, hosts: Mapping[str, str]) -> str:
    """Replace hosts in a list of URLs, or in an ``initial-cluster``. Duplicates are dropped."""

    def new_host(match: re.Match[str]) -> str:
        host = hosts.get(match[0].strip("[]").lower())
        return match[0] if host is None else bracketed(host)

    return ",".join(dict.fromkeys(_HOST_IN_URL.sub(new_host, urls).split(",")))


def hosts_of(urls: Sequence[str]) -> list[str]:
    return list(dict.fromkeys(host.strip("[]").lower() for host in _HOST_IN_URL.findall(",".join(urls))))


def listen_addresses(settings: MemberSettings) -> dict[str, Setting]:
    """Return the IP addresses that etcd must be able to bind, each with its setting. Omits loopback."""
    addresses = {}
    for name in _LISTENERS:
        for _, host, _ in _split(settings.get(name)):
            address = parse_ip(host)
            if address is not None and not address.is_loopback and not address.is_unspecified:
                addresses[host] = settings.values[name]
    return addresses


def startup_problems(settings: MemberSettings) -> Iterator[SettingProblem]:
    """Yield the values with which etcd exits at startup (``embed.Config.Validate``)."""
    values = settings.values
    for name in _INTEGERS:
        if name in values and not _INTEGER.fullmatch(values[name].value):
            yield SettingProblem.of(values[name], "is not an integer")
    retention = values.get("auto-compaction-retention")
    if retention and not retention.value.isdecimal() and go_nanoseconds(retention.value or "0") is None:
        yield SettingProblem.of(retention, "is neither a number nor a duration such as 72h")
    for name, choices in _CHOICES.items():
        if settings.get(name) not in ("", *choices):
            yield SettingProblem.of(values[name], f"must be {' or '.join(choices)}")
    if not all(re.fullmatch(r"(TLS_[A-Z0-9_]+)?", name) for name in settings.get("cipher-suites").split(",")):
        yield SettingProblem.of(values["cipher-suites"], "must be cipher names, without quotes or spaces")
    for name in _LISTENERS:
        for scheme, host, _ in _split(settings.get(name)):
            if scheme.startswith("http") and host not in ("", "localhost") and parse_ip(host) is None:
                yield SettingProblem.of(values[name], "must use an IP address, not a host name")
    if settings.is_complete:
        yield from _url_problems(settings)
        yield from _timeout_problems(settings)
        yield from _missing_tls_files(settings)


def _url_problems(settings: MemberSettings) -> Iterator[SettingProblem]:
    """Yield one problem for all settings whose URLs have the same flaw."""
    flawed: dict[str, list[Setting]] = {}
    for name in (*_LISTENERS, "advertise-client-urls", "initial-advertise-peer-urls"):
        for repair in dict.fromkeys(filter(None, map(url_repair, split_urls(settings.get(name))))):
            flawed.setdefault(repair, []).append(settings.values[name])

    # etcd parses initial-cluster only if it has no data, so a flaw in it alone may be harmless.
    peers = [entry.partition("=")[2] for entry in split_urls(settings.get("initial-cluster"))]
    for repair, given in flawed.items():
        if repair in map(url_repair, peers):
            given.append(settings.values["initial-cluster"])
        yield SettingProblem(f"{describe(given[0])} has an invalid URL", tuple(given), repair=repair)


def _timeout_problems(settings: MemberSettings) -> Iterator[SettingProblem]:
    heartbeat = settings.get("heartbeat-interval", "100")
    election = settings.get("election-timeout", "1000")
    if not heartbeat.isdecimal() or not election.isdecimal():
        return
    names = ("election-timeout", "heartbeat-interval")
    given = tuple(filter(None, map(settings.values.get, names)))
    if not 0 < MIN_HEARTBEATS_PER_ELECTION * int(heartbeat) <= int(election) <= MAX_ELECTION_TIMEOUT_MS:
        text = (
            f"{', '.join(map(describe, given))}: the election timeout must be at least "
            f"{MIN_HEARTBEATS_PER_ELECTION} heartbeat intervals and at most {MAX_ELECTION_TIMEOUT_MS} ms"
        )
        yield SettingProblem(text, given, names)


def _missing_tls_files(settings: MemberSettings) -> Iterator[SettingProblem]:
    for prefix, listen in (("", "listen-client-urls"), ("peer-", "listen-peer-urls")):
        missing = [prefix + name for name in ("cert-file", "key-file") if not settings.get(prefix + name)]
        if missing and "https://" in settings.get(listen) and not is_enabled(settings, f"{prefix}auto-tls"):
            yield SettingProblem.of(settings.values[listen], f"needs {' and '.join(missing)}", *missing)


def moved_peer_urls(settings: MemberSettings, listed: Sequence[str]) -> tuple[str, ...]:
    """Return the peer URLs that a node advertises, if it no longer listens at those in the member list.

    etcd reads ``--initial-advertise-peer-urls`` only at its first start, so the flag alone may be outdated.
    """
    advertised = valid_urls(settings.get("initial-advertise-peer-urls"))
    listeners = list(_split(settings.get("listen-peer-urls")))
    if not listed or not listeners or set(advertised) & set(listed):
        return ()
    for scheme, host, port in _split(",".join(listed)):
        for own_scheme, own_host, own_port in listeners:
            address = parse_ip(own_host)
            may_match = own_host == host or address is None or address.is_unspecified or not parse_ip(host)
            if (scheme, port) == (own_scheme, own_port) and may_match:
                return ()
    return advertised


def forced_new_cluster(settings: MemberSettings) -> Setting | None:
    """Return the setting with which each start drops all other members."""
    return settings.values[FORCE_NEW_CLUSTER] if is_enabled(settings, FORCE_NEW_CLUSTER) else None


def with_rejoin_problems(settings: MemberSettings, peer_urls: Sequence[str], members: int) -> MemberSettings:
    """Add the settings with which etcd starts, but not as a member of its cluster.

    Args:
        peer_urls: of this member, in the member list.
        members: the size of the member list.
    """
    if members < 2:
        return settings
    if forced := forced_new_cluster(settings):
        settings = settings.with_problems(SettingProblem.of(forced, "would split it from the cluster"))
    if moved_peer_urls(settings, peer_urls):
        text = f"does not match the member list ({sanitize(', '.join(peer_urls), 120)})"
        moved = SettingProblem.of(
            settings.values["listen-peer-urls"], text, *peer_urls, flaw=Flaw.MOVED_PEER_URL
        )
        settings = settings.with_problems(moved)
    return settings


def differences(members: Mapping[str, MemberSettings], name: str, default: str) -> dict[str, list[str]]:
    """Return the members by their value of a setting. Members whose value is unknown are left out."""
    by_value: dict[str, list[str]] = {}
    for member, settings in members.items():
        if name in settings.values or settings.is_complete:
            by_value.setdefault(settings.get(name, default), []).append(member)
    return by_value


def _split(urls: str) -> Iterator[tuple[str, str, int | None]]:
    """Yield scheme, host and port of each URL in a comma-separated list that etcd accepts."""
    for url in valid_urls(urls):
        try:
            parts = urlsplit(url)
            yield parts.scheme, parts.hostname or "", parts.port
        except ValueError:
            continue


def read_settings(
    argv: Sequence[str], env: Mapping[str, str], read: ReadFile, cwd: str = ""
) -> dict[str, str]:
    """Return etcd's effective settings, following ``server/etcdmain/config.go``.

    A configuration file replaces all other settings. Without one, flags override environment variables.

    Args:
        cwd: etcd's working directory, used to resolve relative paths. Empty if unknown.
    """
    out = parse_variables(env) | parse_flags(argv)
    out.pop(FORCE_NEW_CLUSTER, None)
    if file := out.get("config-file"):
        out = dict(settings_of(read(posixpath.join(cwd, file))))
    if cwd and (out or (argv and not file)):
        out.setdefault("data-dir", f"{out.get('name') or 'default'}.etcd")
        for key in ("data-dir", "wal-dir"):
            if out.get(key):
                out[key] = posixpath.normpath(posixpath.join(cwd, out[key]))
    return out
