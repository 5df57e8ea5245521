"""Reads the settings and TLS files with which a host would start etcd now. Private keys stay on the host."""

import contextlib
import posixpath
import re
from collections.abc import Mapping
from dataclasses import replace
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, NotReadable
from etcdtui.model.observed.data_use import DataUse
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER, of_argv
from etcdtui.model.settings.effective import Launch, listen_addresses, resolve
from etcdtui.model.settings.member import Flaw, MemberSettings, SettingProblem
from etcdtui.model.settings.setting import Setting
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.text import sanitize
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.settings.node_config import (
    NodeConfig,
    flag_problems,
    missing_address,
    tls_paths,
    without_tolerated,
)
from etcdtui.providers.ssh.connection.commands.shell import SAFELY, checked
from etcdtui.providers.ssh.host.detect import detection as detect
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, ProbeResult
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.kubeadm.pki_survey import KUBEADM_FILES, parse_pki
from etcdtui.providers.ssh.host.service.managers import manager_of
from etcdtui.providers.ssh.host.settings import data_use
from etcdtui.providers.ssh.host.settings.addresses import closest_address, host_addresses
from etcdtui.providers.ssh.host.tls.content import tls_file

# Arguments: etcd's pid (may be empty), its working directory, then pairs of a kind and a value. The output
# has a section for each pair, which starts with the line "@ STATUS". etcd's flags come on standard input.
_INSPECT = Script(
    SAFELY, KUBEADM_FILES, data_use.DATA_USE, script_file(__name__, "node_config_inspect.sh"), optional="ip"
)


class _NextStart(NamedTuple):
    probe: ProbeResult
    launch: Launch
    texts: Mapping[str, str]
    """The configuration files by path."""
    settings: MemberSettings


def read_next_settings(host: Host) -> MemberSettings:
    """Return the settings of `read_config`, without the problems that only its inspection finds."""
    return _read_next_start(host).settings


def _read_next_start(host: Host, given_probe: ProbeResult | None = None) -> _NextStart:
    probe = given_probe or host.probe(full=True)
    texts: dict[str, str] = {}
    launch = read_launch(host, probe, texts, {} if given_probe else host.detection.files)
    settings = launch.effective()
    if not launch.is_complete:
        # A script, a supervisor or a container runtime starts etcd: only the result can be observed.
        settings = _observed(host.etcd.settings, settings)
    return _NextStart(probe, launch, texts, settings)


def read_config(host: Host, probe: ProbeResult | None = None) -> NodeConfig:
    """Read the configuration without prompting. Raises ProviderError if the settings cannot be read.

    Args:
        probe: the result of a full probe that has just run.
    """
    probe, launch, texts, settings = _read_next_start(host, probe)

    service = host.etcd
    process, cwd = _process_and_directory(host, probe)
    argv = launch.argv
    is_contained = service.has_image
    paths = tls_paths(settings)
    items = [(FILE_KINDS[name], path) for name, path in paths.items()]
    # A static pod that listens on a fixed address uses the host's network.
    addresses = {} if is_contained and not service.manifest else listen_addresses(settings)
    items += [("address", address) for address in addresses]
    if argv and argv[0].startswith("/"):
        items.append(("binary", argv[0]))
    # Without a process, the paths of a container cannot be resolved on the host.
    paths_are_known = not is_contained or (process is not None and host.shell.has_passwordless_root())
    if (
        paths_are_known
        and not service.contained
        and process is not None
        and (data_dir := settings.get("data-dir"))
    ):
        items.append(("data", posixpath.join(data_dir, "member")))
    sources = [*texts, *manager_of(host).definition_files(probe), *paths.values()]
    items += [("mode", path) for path in dict.fromkeys(sources) if path]

    running = process and data_use.Running(
        service, process, launch, cwd, probe, {**host.detection.files, **probe.texts, **texts}
    )
    use = data_use.next_place(running) if running else DataUse(unread="its service has no etcd process")
    items += data_use.requests(use, service.unit)
    if ca := paths.get("trusted-ca-file"):
        items.append(("kubeadm", ca))
    if not items:
        return NodeConfig(settings, data_use=use)
    arguments = [str(process.pid) if process else "", cwd, *(word for item in items for word in item)]
    flags = "".join(f"{word}\n" for word in argv[1:]).encode()
    result = host.shell.run_privileged(script(_INSPECT, *arguments), stdin=flags)
    sections = [text.partition("\n") for text in f"\n{checked(result, host.name).text}".split("\n@ ")[1:]]
    if len(sections) != len(items):
        raise NodeError(f"{host.name}: unexpected output while reading etcd's files")
    files = {
        name: tls_file(path, status, text, paths_are_known)
        for (name, path), (status, _, text) in zip(paths.items(), sections, strict=False)
    }
    problems = list(settings.problems)
    writable: dict[str, str] = {}
    of_data: list[data_use.Section] = []
    for (kind, value), (status, _, text) in zip(items, sections, strict=True):
        if kind == "address" and status == "missing":
            problems.append(missing_address(value, addresses[value], Flaw.LOST_ADDRESS))
            settings = replace(settings, moved=settings.moved or _moved(host, value))
        elif kind == "binary" and status == "missing":
            problems.append(SettingProblem(f"the binary {sanitize(value, 200)} does not exist", (), (value,)))
        elif kind == "binary":
            problems = without_tolerated(problems, text)
            problems += flag_problems(text, service.unit or "command line")
        elif kind == "mode":
            writable |= {path: mode for mode, path in re.findall(r"^(\d+) (.+)", text, re.MULTILINE)}
        elif kind == "data" and status in ("missing", "denied"):
            reason = "has no member data" if status == "missing" else "is not writable for etcd's account"
            flaw = Flaw.NO_DATA if status == "missing" else None
            problems.append(SettingProblem.of(settings.values["data-dir"], reason, flaw=flaw))
        elif kind in ("open", "unit"):
            of_data.append((status, text))
    is_verified = any(kind == "binary" for kind, _ in items) and all(
        status != "hidden"
        for (kind, _), (status, *_) in zip(items, sections, strict=True)
        if kind not in ("open", "unit")
    )
    settings = replace(settings, problems=tuple(problems), is_verified=is_verified, writable=writable)
    use = data_use.with_results(use, running, of_data) if running else use
    return NodeConfig(settings, files, parse_pki(sections[-1][2]) if ca else None, use)


def _observed(values: Mapping[str, str], declared: MemberSettings) -> MemberSettings:
    """Return the observed values. One that a file declares names that file, where it can be corrected."""
    settings = []
    for name, value in values.items():
        source = declared.values.get(name)
        where = source.where if source is not None and source.value == value else "running process"
        settings.append(Setting(name, value, where))
    if FORCE_NEW_CLUSTER in declared.values and FORCE_NEW_CLUSTER not in values:
        # The detection leaves it out, but a script or a container passes it again.
        settings.append(declared.values[FORCE_NEW_CLUSTER])
    return resolve(settings, is_complete=False)


def _moved(host: Host, old: str) -> tuple[str, ...]:
    """Return a lost address with the host's most similar or only address. Empty if that is ambiguous."""
    present = [address for address in host_addresses(host) if (":" in address) == (":" in old)]
    new = closest_address(old, present) or (present[0] if len(present) == 1 else "")
    return (old, new) if new else ()


def _process_and_directory(host: Host, probe: ProbeResult) -> tuple[ProbedProcess | None, str]:
    process = detect.running_process(probe, host.configured, host.etcd)
    cwd = manager_of(host).working_directory(probe)
    return process, cwd or (process.cwd if process else "")


def read_launch(
    host: Host, probe: ProbeResult, texts: dict[str, str], probed_files: Mapping[str, str] | None = None
) -> Launch:
    """Read the sources of the settings for the next start. Raises ProviderError.

    Args:
        texts: receives the configuration files by path, with their text if it was read.
        probed_files: the files that the probe has just read, so that they need no further command.
    """
    service, (process, cwd) = host.etcd, _process_and_directory(host, probe)
    if not service.is_known:
        raise NodeError(f"{host.name}: {service.why or 'etcd was not detected'}")

    def read(path: str) -> str:
        """Return the text of a file, or an empty string if it does not exist."""
        if probed_files and path in probed_files:
            texts[path] = probed_files[path]
        elif path not in texts:
            result = host.shell.run_privileged(["cat", "--", path])
            if result.code and (result.code != 1 or "No such file" not in result.err):
                error = NodeError if host.shell.has_passwordless_root() else NotReadable
                raise error(f"{host.name}: {sanitize(result.last_error, 200)}")
            texts[path] = result.text
        return texts[path]

    argv, where, variables, is_exact, problems = manager_of(host).next_start(probe, read)
    given = (*variables, *of_argv(argv, where))
    text = ""
    if path := resolve(given).get("config-file"):
        path = service.file_on_host(posixpath.join(cwd or "/", path))
        with contextlib.nullcontext() if is_exact else suppress(NodeError):
            if process and process.contained and not read(path):
                path = f"/proc/{process.pid}/root{path}"
            text = read(path)
    is_complete = is_exact or (bool(service.manifest) and len(argv) > 1 and not path)
    return Launch(given, argv if is_exact else (), path, text, is_complete, problems)
