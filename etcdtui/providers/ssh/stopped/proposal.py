"""Proposes the command that starts a found member, or names the fact that is missing."""

import posixpath
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.effective import read_settings
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import SAFELY, checked
from etcdtui.providers.ssh.host.detect.detection import DetectedService, Found, ServiceManager
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.process_log import spare_log
from etcdtui.providers.ssh.stopped.copies import FoundCopy
from etcdtui.providers.ssh.stopped.drafts import StartDraft, default_draft, missing_fact, own_drafts
from etcdtui.providers.ssh.stopped.traces import Traces

_CHECK = Script(SAFELY, script_file(__name__, "proposal_check.sh"))
_MAX_BINARIES = 8
_TIMEOUT = 20.0


class Checked(NamedTuple):
    """A file on the host."""

    path: str
    exists: bool = False
    is_trusted: bool = False
    """Whether only root, the login account and the account of etcd can have written it."""
    version: str = ""
    owner: str = ""


class ProposalFacts(NamedTuple):
    """The facts beside a member's data from which its command is derived."""

    traces: Traces
    addresses: Mapping[str, str]
    """The host's IP address for each host in the member's URLs."""
    sibling_drafts: Sequence[StartDraft] = ()
    sibling_settings: Sequence[Mapping[str, str]] = ()


def without_command(copy: FoundCopy, found: Found) -> DetectedService:
    """Return a service that is enough to show the member and to read its data."""
    settings = default_draft(copy, {}).settings
    return DetectedService(ServiceManager.PROCESS, settings=settings, uid=copy.wal.owner, found=found)


def propose(host: Host, copy: FoundCopy, found: Found, around: ProposalFacts) -> DetectedService:
    """Return the service with a command, or else with `Found.missing`. Raises ProviderError.

    The first draft that fits is used: from the last start in a log of etcd 3.5 or newer, from a file that
    names the data, or from another member. Incomplete drafts go last, because they use the defaults of etcd.
    """
    traces = around.traces
    own = list(own_drafts(copy, traces, around.addresses))
    drafts = [*own, *around.sibling_drafts, default_draft(copy, around.addresses)]
    drafts.sort(key=lambda draft: not draft.is_complete)

    logs = [launch.path for launch in traces.launches if launch.start and _is_in(launch.path, own)]
    named = [draft.program for draft in drafts if draft.program]
    others = sorted(traces.binaries, key=lambda path: -len(posixpath.commonpath([path, copy.path])))
    paths = (path for draft in drafts for path in (*draft.files, *draft.tls_files))
    files, binaries = _check(host, copy.wal.owner, paths, [*named, *others[:_MAX_BINARIES], "etcd"])

    log_file = host.configured.log_file or _writable_log([files[path] for path in logs], copy.wal.owner)
    found = replace(found, has_log=bool(log_file))
    service = without_command(copy, found)
    service = replace(service, log_file=log_file or spare_log(service))

    problems = [_problem(draft, copy, around, files) for draft in drafts]
    if all(problems):
        return replace(service, found=replace(found, missing=problems[0]))

    draft = drafts[problems.index("")]
    binary = choose_binary(binaries, named, copy.stored.version)
    if binary is None:
        return replace(service, found=replace(found, missing=_binary_problem(binaries, copy.stored.version)))

    warnings = found.warnings
    if not draft.is_complete:
        warnings += ("its other settings are unknown, so etcd's defaults apply",)
    if draft.left_out and not draft.config_file:
        warnings += (f"the command leaves out these secret settings: {', '.join(draft.left_out)}",)
    if draft.program not in ("", binary.path) and (rejected := list(_rejections([binaries[draft.program]]))):
        warnings += (f"another binary is used, because {rejected[0]}",)
    argv = draft.argv(binary.path)
    return replace(
        service,
        argv=argv,
        binary=binary.path,
        settings={"name": copy.member.name}
        | read_settings(argv, {}, lambda path: traces.texts.get(path, "")),
        found=replace(found, source=draft.source, warnings=warnings),
    )


def _writable_log(logs: Iterable[Checked], account: int) -> str:
    usable = (log for log in logs if log.is_trusted and (account == 0 or log.owner == str(account)))
    return next((log.path for log in usable), "")


def _is_in(path: str, drafts: Iterable[StartDraft]) -> bool:
    return any(path in draft.files for draft in drafts)


def _problem(draft: StartDraft, copy: FoundCopy, around: ProposalFacts, files: Mapping[str, Checked]) -> str:
    for path in (*draft.files, *draft.tls_files):
        if files[path].exists and not files[path].is_trusted:
            return f"another account could have written {path}"

    real_wal = around.traces.real(draft.settings.get("wal-dir", ""))
    if problem := missing_fact(draft, copy, around.sibling_settings, real_wal):
        return problem

    lacking = [path for path in (*draft.files, *draft.tls_files) if not files[path].exists]
    return f"{lacking[0]} does not exist" if lacking else ""


def _check(
    host: Host, account: int, paths: Iterable[str], programs: Iterable[str]
) -> tuple[dict[str, Checked], dict[str, Checked]]:
    """Return the files and the binaries, each by the name under which it was asked for."""
    items = [("file", path) for path in dict.fromkeys(paths)]
    items += [("binary", program) for program in dict.fromkeys(programs)]
    argv = script(_CHECK, str(account), str(host.shell.uid), *(word for item in items for word in item))
    lines = checked(host.shell.run_privileged(argv, timeout=_TIMEOUT), host.name).text.split("\n")

    results: dict[str, dict[str, Checked]] = {"file": {}, "binary": {}}
    for (kind, name), line in zip(items, [*lines, *[""] * len(items)], strict=False):
        state, owner, version, path = [*line.split("\t", 3), "", "", ""][:4]
        exists = state in ("trusted", "untrusted")
        results[kind][name] = Checked(path, exists, state == "trusted", version, owner)
    return results["file"], results["binary"]


def check_binary(host: Host, account: int, path: str) -> Checked:
    return _check(host, account, (), [path])[1][path]


def choose_binary(
    binaries: Mapping[str, Checked], named: Sequence[str], cluster_version: str
) -> Checked | None:
    """Return the first binary that fits the data. A start with another version would be an upgrade.

    Args:
        named: the binaries that this member or the others have used. One may be ahead during an upgrade.
    """
    cluster = parse_version(cluster_version)
    for name, binary in binaries.items():
        version = parse_version(binary.version)
        if not binary.is_trusted or version is None:
            continue

        # A new cluster has the version 3.0 until all of its members have run.
        if cluster is None or cluster.minor == (3, 0):
            fits = name in named
        else:
            fits = version.minor == cluster.minor or (name in named and version[1] == cluster[1] + 1)
        if fits:
            return binary
    return None


def _binary_problem(binaries: Mapping[str, Checked], cluster_version: str) -> str:
    version = ".".join(cluster_version.split(".")[:2])
    wanted = f"no binary of etcd {version} was found" if version else "its version of etcd is unknown"
    return "; ".join(dict.fromkeys([wanted, *_rejections(binaries.values())][:3]))


def _rejections(binaries: Iterable[Checked]) -> Iterator[str]:
    for binary in binaries:
        if binary.exists and not binary.is_trusted:
            yield f"another account could have written {binary.path}"
        elif binary.version:
            yield f"{binary.path} is {binary.version}"
