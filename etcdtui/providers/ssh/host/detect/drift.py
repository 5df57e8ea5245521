"""Collects the facts about a host that the drift check and `etcdtui doctor` judge."""

from etcdtui.errors import ProviderError
from etcdtui.model.findings.hosts import HostFacts, failed_login, missing_tool, root_access
from etcdtui.model.health import Finding
from etcdtui.model.state.membership import hardening_changes
from etcdtui.model.unknown import ABSENT, PRESENT, Presence, Unknown
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.providers.ssh.host.detect.mounts import host_storage
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.required_tools import missing_tools, tools_by_work
from etcdtui.providers.tools import Work


def host_facts(host: EtcdHost, *, has_etcd: bool, is_suspect: bool = False) -> HostFacts:
    """With `is_suspect`, the mounts of a host without etcd are read. Raises ProviderError then."""
    address = host.connection.hop.host
    needs_password = host.shell.root is Root.PASSWORD
    lost_file = "" if has_etcd or host.etcd.settings else host.etcd.config_file
    unmounted = host_storage(host).missing() if is_suspect and not has_etcd else ()
    etcd: Presence = PRESENT if has_etcd else ABSENT
    if (unlisted := host.detection.unlisted) and not has_etcd:
        etcd = Unknown(f"{unlisted} has failed, so a stopped etcd cannot be found")
    starts_empty = _starts_empty(host)
    report = host.report
    probe = host.detection.probe
    others = tuple(other.sentence() for other in probe.others) if probe else ()
    return HostFacts(
        host.name, address, etcd, report.mismatches, starts_empty, needs_password, lost_file, unmounted,
        report.silence, host.unsearched, others,
    )  # fmt: skip


def _starts_empty(host: EtcdHost) -> bool:
    kept = (host.configured.command and not host.configured_file) or host.etcd.refusal(HostAction.CONFIGURE)[
        0
    ]
    if not host.etcd.data_dir or host.available or kept:
        return False
    settings = {**host.etcd.settings, **host.etcd.next_settings}
    state = settings.get("initial-cluster-state", "")
    if state == "existing":
        return "initial-cluster" in hardening_changes(settings)
    # Without root, a missing setting may just be in a file that we cannot read.
    return state == "new" or (not state and host.shell.root in (Root.IS, Root.SUDO))


def check_host(host: EtcdHost, *, read_only: bool) -> tuple[Finding, ...]:
    """Check the login, the root access and the tools."""
    work = [Work.WATCH] if read_only else list(Work)
    try:
        host.probe()
        is_enough = host.shell.has_passwordless_root() or read_only or not host.files.need_root
        missing = missing_tools(host.files, work)
    except ProviderError as error:
        return (failed_login(host.name, error.message),)
    access = f"user {host.connection.hop.user}: {host.shell.root}"
    return (
        root_access(host.name, access, is_enough=is_enough, can_ask=host.shell.root is Root.PASSWORD),
        *(missing_tool(host.name, tool, [w for w in work if tool in tools_by_work()[w]]) for tool in missing),
    )
