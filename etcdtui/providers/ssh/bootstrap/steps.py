"""Steps to bootstrap a cluster over SSH, to undo the bootstrap and to tear the cluster down."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace

from etcdtui.errors import EtcdtuiError
from etcdtui.model.bootstrap import HostsBootstrap, MemberPlan, Runner, Source
from etcdtui.model.settings import etcd_config
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.bootstrap import BootstrapStep
from etcdtui.providers.ssh.bootstrap import files
from etcdtui.providers.ssh.bootstrap.files import BOOTSTRAP_PROBE_TIMEOUT, MemberInstall
from etcdtui.providers.ssh.host import provisioning, releases
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.files import stamp
from etcdtui.providers.ssh.host.settings import read

Describe = Callable[[HostsBootstrap, MemberPlan], str]
Each = Callable[[Describe], str]
"""A function that calls a `Describe` for every host and joins the results."""


@dataclass(frozen=True, slots=True)
class HostStep:
    """A step that is the same on every member's host."""

    title: str
    describe: Describe
    """Returns the exact commands or files. Must not contact the host."""
    do: Callable[[MemberInstall], str]


def _describe_stop(boot: HostsBootstrap, member: MemberPlan) -> str:
    if boot.runner is Runner.SYSTEMD:
        unit = files.unit_name(boot, member)
        return f"systemctl disable {unit}; systemctl stop {unit}"
    return f"kill -TERM the etcd process in {etcd_config.data_dir(boot, member)}.pid"


def _describe_start(boot: HostsBootstrap, member: MemberPlan) -> str:
    if boot.runner is Runner.SYSTEMD:
        return f"systemctl start --no-block {files.unit_name(boot, member)}"
    return f"nohup {' '.join(files.command_line(boot, member))} &"


STEPS = {
    "places": HostStep(
        "create account and directories",
        lambda boot, member: (
            (f"useradd --system {boot.run_as_user}; " if boot.runner is Runner.SYSTEMD else "")
            + f"mkdir -m 700 {etcd_config.data_dir(boot, member)}"
        ),
        MemberInstall.create_directories,
    ),
    "files": HostStep(
        "write the configuration",
        lambda boot, member: ", ".join(
            f"{file.path} ({f'root:{file.group} ' if boot.runner is Runner.SYSTEMD else ''}{file.mode:04o})"
            for file in files.files_of(boot, member, "", bootstrapped=False)
        ),
        MemberInstall.install_files,
    ),
    "start": HostStep("start all members", _describe_start, lambda install: install.host.service.start()),
    "settle": HostStep(
        "prevent members from bootstrapping a second cluster",
        lambda boot, member: f"{etcd_config.config_file(boot, member)}: initial-cluster-state: existing",
        MemberInstall.finalize,
    ),
}
"""Bootstrap steps by the name used in stored plans."""
UNDO = "undo "
"""Prefix of undo step names. The rest of the name is the step to undo."""
UNDO_STEPS = {
    "release": HostStep(
        "point the link to the previous release",
        lambda boot, _: f"ln -sfn its previous target, or rm: {releases.link_of(boot)}",
        MemberInstall.undo_release,
    ),
    "places": HostStep(
        "archive the data and delete the directories",
        lambda boot, member: "mv, or rmdir if empty: {0} to {0}.undone.TIME".format(
            etcd_config.data_dir(boot, member)
        ),
        MemberInstall.undo_directories,
    ),
    "tls": HostStep(
        "delete the certificates on the hosts",
        lambda boot, member: f"rm {etcd_config.tls_dir(boot, member)}/*.pem",
        MemberInstall.undo_certificates,
    ),
    "files": HostStep(
        "delete the configuration",
        lambda boot, member: f"rm {' '.join(files.paths_of(boot, member))}",
        MemberInstall.undo_files,
    ),
    "start": HostStep("stop all members", _describe_stop, MemberInstall.undo_start),
}
_UNDO_SCOPE = "limited to files that the bootstrap created, according to each host's install record"


def host_step(name: str, per_member: Each, *, starts: bool = False, final: bool = False) -> BootstrapStep:
    return BootstrapStep(
        name, STEPS[name].title, per_member(STEPS[name].describe), starts=starts, final=final
    )


def with_undo(step: BootstrapStep, per_member: Each) -> BootstrapStep:
    """Attach the matching undo step, if the step creates anything."""
    if step.id == "announce":
        call = "delete the keys of that token"
        return replace(step, undo=BootstrapStep(f"{UNDO}{step.id}", "withdraw the announcement", call))
    if step.id not in UNDO_STEPS:
        return step
    undo = UNDO_STEPS[step.id]
    call = f"{per_member(undo.describe)}; {_UNDO_SCOPE}"
    return replace(step, undo=BootstrapStep(f"{UNDO}{step.id}", undo.title, call, ends=step.starts))


def release(boot: HostsBootstrap) -> str:
    """Describe where the release comes from and where it is installed."""
    plan, target = boot.release, releases.target_of(boot)
    how = {
        Source.TARBALL: f"copy {plan.where} over SFTP",
        Source.URL: f"download {plan.where} here and copy it over SFTP",
        Source.HOST_URL: f"have every host download {plan.where}",
    }[plan.source]
    checksum = f", SHA-256 {plan.sha256}" if plan.sha256 else ""
    upload = f"~/{releases.TARBALL_DIR}/{releases.tarball_name(boot.release)}"
    return f"{how} to {upload}{checksum}; tar -xzf into {target}; ln -sfn {target} {releases.link_of(boot)}"


ID_SEPARATOR = " of "
"""Separator between a teardown step's name and the cluster token. The token is needed because a later cluster
may reuse the name.
"""


def teardown(per_member: Each, token: str, *, delete: bool) -> tuple[BootstrapStep, ...]:
    """Return the steps that stop all members and remove their data and the files the bootstrap wrote.

    Args:
        token: token of the cluster to tear down.
    """
    data = per_member(etcd_config.data_dir)
    written = per_member(lambda b, m: f"{etcd_config.config_file(b, m)}, unit and certificates")
    remove = BootstrapStep("data aside", "archive the data", f"mv to NAME.destroyed.TIME: {data}")
    if delete:
        remove = BootstrapStep("data delete", "delete the data", f"rm -rf: {data}")
    steps = (
        BootstrapStep("stop", "stop all members permanently", per_member(_describe_stop), ends=True),
        remove,
        BootstrapStep(
            "files away", "delete the files that the bootstrap wrote", f"rm, if written by etcdtui: {written}"
        ),
    )
    return tuple(replace(step, id=f"{step.id}{ID_SEPARATOR}{token}") for step in steps)


# -- all hosts at once --------------------------------------------------------------------------


MAX_PARALLEL_HOSTS = 8
"""Maximum number of hosts to work on in parallel."""


def run_on_all(jobs: Sequence[Callable[[], str]]) -> str:
    """Run all jobs, up to `MAX_PARALLEL_HOSTS` at a time, and return their results in order.

    If jobs fail, waits for the others and raises one error that combines all messages.
    """

    def one(job: Callable[[], str]) -> str | EtcdtuiError:
        try:
            return job()
        except EtcdtuiError as error:
            return error

    with ThreadPoolExecutor(MAX_PARALLEL_HOSTS, thread_name_prefix="etcdtui-found") as pool:
        results = list(pool.map(one, jobs))
    failed = [result for result in results if isinstance(result, EtcdtuiError)]
    if failed:
        # Keep the type of the first error, so that OutcomeUnknown is not reported as a plain failure.
        text = "; ".join(dict.fromkeys(error.message for error in failed))
        raise type(failed[0])(text, failed[0].hint)
    return "; ".join(str(result) for result in results)


# -- additional hosts ---------------------------------------------------------------------------

HOSTS_SEPARATOR = " also "
"""Separator between a step's name and its additional hosts. Only hosts that were listed in the reviewed plan
are changed.
"""


def additional_hosts(
    all_hosts: Mapping[str, EtcdHost], planned: Collection[str], peer_urls: Sequence[str]
) -> tuple[EtcdHost, ...]:
    """Return the hosts that joined the cluster but are not in the member table.

    Args:
        planned: names of the hosts in the member table.
        peer_urls: peer URLs of the members in the table.
    """
    own = {url.rstrip("/") for url in peer_urls}
    tokens = {files.token_in(all_hosts[name].etcd.settings) for name in planned if name in all_hosts} - {""}
    candidates = [host for name, host in all_hosts.items() if name not in planned and not host.available]
    return tuple(
        host
        for host in candidates
        if own & _initial_peer_urls(host) or files.token_in(host.etcd.settings) in tokens
    )


def _initial_peer_urls(host: EtcdHost) -> set[str]:
    pairs = host.etcd.settings.get("initial-cluster", "").split(",")
    return {pair.partition("=")[2].strip().rstrip("/") for pair in pairs}


def with_additional_hosts(
    steps: tuple[BootstrapStep, ...], additional: Sequence[EtcdHost], describe_stop: Callable[[str], str]
) -> tuple[BootstrapStep, ...]:
    """Extend teardown steps to the additional hosts. Raises NodeError if a data directory is unknown."""
    if not additional:
        return steps
    names = ",".join(host.name for host in additional)

    def describe(step: BootstrapStep, host: EtcdHost) -> str:
        if step.ends:
            return describe_stop(host.name)
        if step.id.startswith("data"):
            return host.data_dir.path()
        return "decommission the host: mv the file that starts etcd to FILE.retired-TIME"

    return tuple(
        replace(
            step,
            id=f"{step.id}{HOSTS_SEPARATOR}{names}",
            call="; ".join([step.call, *(f"{host.name}: {describe(step, host)}" for host in additional)]),
        )
        for step in steps
    )


def split(step: str) -> tuple[str, str, list[str]]:
    """Split a step ID into the step name, the cluster token and the additional hosts."""
    name, _, also = step.partition(HOSTS_SEPARATOR)
    name, _, token = name.partition(ID_SEPARATOR)
    return name, token, also.split(",") if also else []


def probe(host: EtcdHost) -> str:
    """Detect the host's etcd setup again. Raises ProviderError if the host is unreachable."""
    host.probe(BOOTSTRAP_PROBE_TIMEOUT, full=True)
    return host.name


def stop(host: EtcdHost) -> str:
    """Stop etcd on the host. Raises NodeError on failure."""
    return host.service.stop(STOP_TIMEOUT)


def remove_additional_data(host: EtcdHost, *, delete: bool) -> str:
    """Archive or delete the host's data directory. Raises NodeError on failure."""
    host.require_stopped("removed")
    return files.remove_data(host, host.data_dir.path(), host.files.run, delete=delete)


def decommission(host: EtcdHost, boot: HostsBootstrap, cluster: str) -> str:
    """Prevent etcd from starting on the host and delete the bootstrap's files.

    Raises NodeError on failure.
    """
    if host.configured.command and not host.configured_file:
        return f"{host.name}: the profile defines the etcd start command: remove the host from the profile"
    install = MemberInstall(host, boot, MemberPlan(host.name, host.etcd.member_name), cluster)
    if read(host).config_file != install.config:
        return provisioning.decommission(host)
    host.require_stopped("decommissioned")
    if install.unit:
        install.stop()
    result = install.remove_files()
    if not install.unit:
        host.drop_command(stamp())
    host.refresh()
    return result
