"""Derives the settings with which a stopped member could start again. Pure; `proposal` asks the host."""

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple
from urllib.parse import urlsplit

from etcdtui.model.cluster import Member
from etcdtui.model.redaction import MASK, is_harmless
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER, changed_flags
from etcdtui.model.settings.secret_values import is_credential, is_secret
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.state.membership import hardening_changes
from etcdtui.model.text import si_bytes
from etcdtui.providers.ssh.host.settings.addresses import with_host
from etcdtui.providers.ssh.stopped.copies import FoundCopy
from etcdtui.providers.ssh.stopped.traces import TracedLaunch, Traces

DEFAULT_QUOTA = 2 << 30
_LEFT_OUT = re.compile(
    rf"initial-cluster.*|discovery.*|proxy.*|{FORCE_NEW_CLUSTER}|config-file|unsupported-arch"
)
"""These apply only to a first start, or are no flags."""
_STREAMS = ("default", "stdout", "stderr", "systemd/journal")
_TRUE = ("true", "t", "1")


class StartDraft(NamedTuple):
    """The settings of one possible start, with absolute paths."""

    source: str
    """For the review, such as ``the command of n2``."""
    settings: Mapping[str, str]
    program: str = ""
    """The binary that the source names, if any."""
    files: tuple[str, ...] = ()
    """The files on this host that the settings come from."""
    config_file: str = ""
    """Set if etcd can read the settings from this file."""
    is_complete: bool = True
    """False if etcd's defaults stand in for unknown settings."""
    has_served: bool = False
    """Whether the member is known to have served with these settings."""
    left_out: tuple[str, ...] = ()
    """The names of the source's secret settings, which are not in `settings`."""

    @property
    def tls_files(self) -> list[str]:
        return [self.settings[name] for name in FILE_KINDS if self.settings.get(name)]

    def argv(self, binary: str) -> tuple[str, ...]:
        if self.config_file:
            return binary, f"--config-file={self.config_file}"

        # With these, etcd exits if the data is gone, and never founds a cluster.
        return tuple(changed_flags([binary], {**self.settings, **hardening_changes(self.settings)}))


def own_drafts(copy: FoundCopy, traces: Traces, addresses: Mapping[str, str]) -> Iterator[StartDraft]:
    """Yield the drafts from the host's files that name this data. A log goes before other files.

    Args:
        addresses: the host's IP address for each host in the member's URLs.
    """
    for launch in sorted(traces.launches, key=lambda launch: launch.start is None):
        for cwd in _working_directories(launch, copy):
            settings = traces.settings(launch, cwd)
            is_named = settings.get("name", "default") == copy.member.name
            if is_named and traces.real(settings.get("data-dir", "")) == copy.path:
                draft = _from_launch(launch, settings, cwd, copy, addresses)
                # A profile has no working directory, so relative paths in a file have to become flags.
                moved = launch._replace(argv=draft.argv("etcd"), env={})
                is_portable = _as_flags(traces.settings(moved, "/"), "/") == draft.settings
                yield draft if is_portable else draft._replace(config_file="")
                break


def other_directory(copy: FoundCopy, traces: Traces) -> str:
    """Describe a file in which this member has another data directory, unless one names this copy.

    Its disk may not be mounted, and the copy is then only a backup.
    """
    if any(own_drafts(copy, traces, {})):
        return ""

    for launch in traces.launches:
        settings = traces.settings(launch, posixpath.dirname(launch.path))
        urls = split_urls(settings.get("initial-advertise-peer-urls", ""))
        if settings.get("data-dir") and not set(urls).isdisjoint(copy.member.peer_urls):
            return f"{launch.path} names {settings['data-dir']}"
    return ""


def _working_directories(launch: TracedLaunch, copy: FoundCopy) -> Iterator[str]:
    """Nothing records the directory of a manual start. It is usually above the data, or has the file."""
    yield posixpath.dirname(launch.path)

    directory = copy.path
    while directory != "/":
        directory = posixpath.dirname(directory)
        yield directory


def _from_launch(
    launch: TracedLaunch, settings: Mapping[str, str], cwd: str, copy: FoundCopy, addresses: Mapping[str, str]
) -> StartDraft:
    start = launch.start
    flags = _as_flags(settings, cwd)
    if not launch.is_complete:
        flags = _required(copy, addresses) | flags

    config_file = launch.config_file and posixpath.join(cwd, launch.config_file)
    program = launch.argv[0]
    return StartDraft(
        source=launch.path if start is None else f"its last start in {launch.path}",
        settings=flags,
        program=_absolute(program, cwd) if "/" in program else "",
        files=tuple(filter(None, (launch.path, config_file))),
        config_file=config_file,
        is_complete=launch.is_complete,
        has_served=start is not None and start.logs_flags and start.ready_at is not None,
        left_out=tuple(
            name for name, value in settings.items() if value == MASK or is_credential(name, value)
        ),
    )


def sibling_draft(
    name: str, settings: Mapping[str, str], program: str, cwd: str, copy: FoundCopy
) -> StartDraft:
    """Return the draft from another member's settings, which are already adapted to this host."""
    shared = {key: value for key, value in settings.items() if key not in ("wal-dir", "log-outputs")}
    return StartDraft(f"the command of {name}", _as_flags(shared, cwd or "/") | _identity(copy), program)


def default_draft(copy: FoundCopy, addresses: Mapping[str, str]) -> StartDraft:
    return StartDraft("its data", _required(copy, addresses), is_complete=False)


def _as_flags(settings: Mapping[str, str], cwd: str) -> dict[str, str]:
    """A file of variables also has some that are not etcd's, and they would be unknown flags."""
    flags = {}
    for name, value in settings.items():
        if not value or not is_harmless(name) or is_secret(name, value) or _LEFT_OUT.fullmatch(name):
            continue
        if name in FILE_KINDS:
            flags[name] = _absolute(value, cwd)
        elif name == "log-outputs":
            flags[name] = ",".join(
                out if out in _STREAMS else _absolute(out, cwd) for out in value.split(",")
            )
        else:
            flags[name] = value
    return flags


def _absolute(path: str, cwd: str) -> str:
    return posixpath.normpath(posixpath.join(cwd, path))


def _identity(copy: FoundCopy) -> dict[str, str]:
    member = copy.member
    settings = {
        "name": member.name,
        "data-dir": copy.path,
        "wal-dir": copy.wal_dir,
        "initial-advertise-peer-urls": ",".join(member.peer_urls),
        "advertise-client-urls": ",".join(member.client_urls),
    }
    return {name: value for name, value in settings.items() if value}


def _required(copy: FoundCopy, addresses: Mapping[str, str]) -> dict[str, str]:
    """Return the settings that follow from the member list. etcd then listens only where it advertises."""
    settings = _identity(copy)
    for side, urls in _sides(copy.member):
        hosts = [urlsplit(url).hostname or "" for url in urls]
        if urls and all(host in addresses for host in hosts):
            listeners = (with_host(url, addresses[host]) for url, host in zip(urls, hosts, strict=True))
            settings[f"listen-{side}-urls"] = ",".join(dict.fromkeys(listeners))
    return settings


def _sides(member: Member) -> tuple[tuple[str, tuple[str, ...]], ...]:
    return ("peer", member.peer_urls), ("client", member.client_urls)


def missing_fact(
    draft: StartDraft, copy: FoundCopy, siblings: Sequence[Mapping[str, str]], real_wal: str
) -> str:
    """Return the fact without which a draft must not be proposed; empty if there is none.

    Args:
        siblings: the settings of the other members.
        real_wal: the draft's ``wal-dir`` without symlinks.
    """
    settings = draft.settings
    if any(MASK in value or re.search(r"[$`]", value) for value in settings.values()):
        return f"a value in {draft.source} is unknown"
    if (real_wal or f"{copy.path}/member/wal") != copy.wal.path:
        return f"{draft.source} does not name its WAL in {copy.wal.path}"
    if not copy.member.client_urls and not draft.is_complete:
        return "its client URLs are unknown"

    if unserved := unserved_urls(settings, copy.member):
        return f"the address at which it listens for {unserved[0]} is unknown"
    for side, urls in _sides(copy.member):
        if problem := _tls_problem(draft, side, urls, siblings):
            return problem

    size = copy.stored.data.size
    if not draft.is_complete and "quota-backend-bytes" not in settings and size > 0.8 * DEFAULT_QUOTA:
        return f"its quota is unknown, and its database of {si_bytes(size)} would fill the default"
    return ""


def unserved_urls(settings: Mapping[str, str], member: Member) -> list[str]:
    """Return the member's URLs for whose scheme and port these settings have no listener."""
    unserved = []
    for side, urls in _sides(member):
        default = "http://localhost:2380" if side == "peer" else "http://localhost:2379"
        listeners = split_urls(settings.get(f"listen-{side}-urls", default))
        for url in urls:
            # A listener on loopback serves no other host.
            reachable = (own for own in listeners if is_loopback(url) or not is_loopback(own))
            if _scheme_and_port(url) not in map(_scheme_and_port, reachable):
                unserved.append(url)
    return unserved


def _scheme_and_port(url: str) -> tuple[str, str]:
    return url.partition(":")[0], url.rstrip("/").rpartition(":")[2]


def _tls_problem(
    draft: StartDraft, side: str, urls: Sequence[str], siblings: Sequence[Mapping[str, str]]
) -> str:
    if not any(url.startswith("https:") for url in urls):
        return ""

    prefix = "peer-" if side == "peer" else ""
    settings = draft.settings
    has_files = settings.get(f"{prefix}cert-file") and settings.get(f"{prefix}key-file")
    if not has_files and settings.get(f"{prefix}auto-tls", "").lower() not in _TRUE:
        return f"it serves its {side}s with TLS, and its certificate and key are unknown"

    if not draft.is_complete and f"{prefix}client-cert-auth" not in settings:
        return f"whether it requires {side} certificates is unknown"

    is_usual = siblings and all(_checks_certificates(other, prefix) for other in siblings)
    if is_usual and not draft.has_served and not _checks_certificates(settings, prefix):
        return f"the other members require {side} certificates, and its CA file is unknown"
    return ""


def _checks_certificates(settings: Mapping[str, str], prefix: str) -> bool:
    is_required = settings.get(f"{prefix}client-cert-auth", "").lower() in _TRUE
    return is_required or bool(settings.get(f"{prefix}trusted-ca-file"))
