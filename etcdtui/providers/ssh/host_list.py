"""Adds the hosts that the operator names to an open profile, and takes a replaced member's host out of it."""

import time
from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from etcdtui.config import writer
from etcdtui.config.remote import SshProfile
from etcdtui.debug_log import suppress
from etcdtui.errors import ConfigError, OptionNeeded, ProviderError, UsageError
from etcdtui.model.notes import StepResult, task
from etcdtui.model.text import sanitize
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import report_progress
from etcdtui.providers.ssh.connection.hop import CONNECT_TIMEOUT, Status, parse_host
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.join.new_host_install import PACKAGE_HINT
from etcdtui.providers.ssh.host.settings.addresses import host_addresses
from etcdtui.providers.ssh.inventory import HostInventory

# -- logging in --------------------------------------------------------------------------------


def take_hosts(inventory: HostInventory, texts: Sequence[str], peer_urls: Collection[str]) -> list[str]:
    """See `HostAccess.take_hosts`."""
    for host in inventory.hosts().values():
        # The plan for this host was not run. The operator may now name it with another account.
        entry = inventory.unlisted.get(host.id)
        if entry and entry not in texts and host.available:
            inventory.remove(host)
            inventory.disconnect(host.connection)
    return [(_known_host(inventory, text) or _take(inventory, text, peer_urls)).name for text in texts]


def _known_host(inventory: HostInventory, text: str) -> EtcdHost | None:
    """Return the session's host with this name. Raises UsageError if it is reached in another way."""
    spec = parse_host(text)
    for host in inventory.hosts().values():
        if spec.host not in (host.name, host.given_name):
            continue
        hop = host.connection.hop
        if spec.user not in ("", hop.user) or spec.port not in (None, hop.port):
            raise UsageError(
                f"the profile already reaches {host.name} as {hop.label}", f"name it as {host.name}"
            )
        return host
    return None


def _take(inventory: HostInventory, text: str, peer_urls: Collection[str]) -> EtcdHost:
    """The host is checked before the polls get it, because they would take another etcd for a member."""
    host = inventory.connect(text)
    try:
        _log_in(host)
        twin = _same_machine(inventory, host)
        # If a plan was interrupted, its new member may have led to the same host under another name.
        if twin is not None and not (peer_urls and twin.id in inventory.discovered_at):
            return twin
        if not host.available and set(peer_urls).isdisjoint(host.etcd.peer_urls):
            raise _occupied(host)
        if twin is not None:
            inventory.remove(twin)
        inventory.add_unlisted(host, text)
        return host
    finally:
        inventory.disconnect(host.connection)


def _log_in(host: EtcdHost) -> None:
    """Wait for the login with its prompts, and probe the host. Raises ProviderError."""
    connection = host.connection
    report_progress(f"logging in to {connection.hop.label}")
    while connection.status is Status.CONNECTING:
        with suppress(ProviderError):
            connection.wait(CONNECT_TIMEOUT)
    if connection.status is not Status.UP:
        if error := connection.login_error:
            raise OptionNeeded(f"cannot log in: {error.message}", error.hint)
        hint = "" if connection.status is Status.REFUSED else "check the name, and that ssh can reach it"
        raise OptionNeeded(f"cannot log in: {connection.why()}", hint)

    host.probe(full=True)
    # Only root may be able to see that a packaged unit has no data.
    if not host.available and not host.shell.has_passwordless_root() and host.shell.unlock():
        host.refresh()
    host.wait(CONNECT_TIMEOUT, time.monotonic())


def _same_machine(inventory: HostInventory, host: EtcdHost) -> EtcdHost | None:
    """Return the session's host that is this one under another name."""
    if not isinstance(host.configured, SshProfile):
        # Its `host_settings` select an etcd of its own, so it may share a machine.
        return None
    for other in inventory.hosts().values():
        # Clones have the same name and machine ID, but not the same addresses.
        is_alike = other.detection.machine == host.detection.machine and not other.probe_failed
        if is_alike and host_addresses(other) == host_addresses(host):
            return other
    return None


def _occupied(host: EtcdHost) -> OptionNeeded:
    if host.configured.command:
        problem = f"{host.name} cannot be set up, because the profile has a `command` for it"
        return OptionNeeded(problem, "move `command` to the `host_settings` of the other hosts")
    etcd = host.etcd
    facts = filter(None, (etcd.unit, etcd.member_name and f"member {etcd.member_name}", etcd.data_dir))
    problem = f"{host.name} already has an etcd: {sanitize(', '.join(facts), 300) or host.latest.detail}"
    if etcd.unit and not etcd.peer_urls:
        return OptionNeeded(problem, PACKAGE_HINT)
    return OptionNeeded(problem, "choose another host, or remove that etcd's process, settings and data")


# -- the profile -------------------------------------------------------------------------------


def plan_add_host(inventory: HostInventory, text: str) -> Operation:
    """See `HostAccess.plan_add_host`."""
    name = parse_host(text).host
    profile = inventory.profile
    # A second host would otherwise end the discovery of the others.
    discover = profile.discover or len(profile.hosts) == 1

    def add() -> StepResult:
        inventory.unlisted = {host: entry for host, entry in inventory.unlisted.items() if host != name}
        hosts = (*_without(inventory.profile.hosts, name), text)
        inventory.profile = replace(inventory.profile, hosts=hosts, discover=discover)
        if profile.config_file is not None:
            return _save(profile.config_file, profile.name, name, text)
        tasks = () if discover else (task(f"add {sanitize(text)} to --ssh from now on"),)
        return StepResult(f"this session now watches {name}", tasks)

    if profile.config_file is None:
        return Operation(f"use {sanitize(text)} in this session; the cluster has no profile", add)
    return Operation(f"{profile.config_file}: add {sanitize(text)} to `hosts`", add)


def plan_drop_host(inventory: HostInventory, node: str) -> Operation | None:
    """See `HostAccess.plan_drop_host`."""
    profile = inventory.profile
    host = inventory.hosts().get(node)
    if host is None or host.connection.is_local or host.container:
        return None
    name = host.given_name
    founders = profile.bootstrap.members if profile.bootstrap else ()
    if any(parse_host(member.host).host == name for member in founders):
        return None
    others = _without(profile.hosts, name)
    if not (others or inventory.unlisted or profile.this_host):
        return None

    file = profile.config_file if others != profile.hosts else None
    drop = partial(_drop, inventory, host, file)
    return Operation(f"{file}: remove {name} from `hosts`" if file else f"stop watching {name}", drop)


def _drop(inventory: HostInventory, host: EtcdHost, file: Path | None) -> StepResult:
    """The connection stays open, because the running plan holds its lock through it."""
    profile = inventory.profile
    hosts = _without(profile.hosts, host.given_name)
    inventory.remove(host)
    inventory.profile = replace(profile, hosts=hosts)
    if file is not None:
        return _save(file, profile.name, host.given_name, "")
    tasks = () if hosts == profile.hosts else (task(f"do not name {host.given_name} in --ssh any more"),)
    return StepResult(f"this session no longer watches {host.name}", tasks)


def _save(file: Path, profile: str, name: str, text: str) -> StepResult:
    """Give a host the entry `text`, or none if that is empty. The plan goes on if the file is read-only."""
    try:
        keys = writer.saved_keys(file, profile)
        saved = keys.get("hosts") or []
        listed = [saved] if isinstance(saved, str) else [str(entry) for entry in saved]
        hosts = [*_without(listed, name), *([text] if text else [])]
        values: dict[tuple[str, ...], object] = {("hosts",): hosts}
        if len(listed) == 1 and len(hosts) > 1:
            values[("discover",)] = True
        if not (keys and (hosts or keys.get("this_host"))):
            raise ConfigError(str(file), None, f"profiles.{profile}", "has changed since it was read")
        writer.save(writer.with_values(file, profile, values)[0])
    except ConfigError as error:
        edit = f"add {sanitize(text)} to" if text else f"remove {name} from"
        advice = task(f"{edit} `hosts` of the profile yourself: {error.message}")
        return StepResult(f"{file} was not changed", (advice,))
    return StepResult(f"added {sanitize(text)} to {file}" if text else f"removed {name} from {file}")


def _without(texts: Sequence[str], name: str) -> tuple[str, ...]:
    return tuple(text for text in texts if parse_host(text).host != name)
