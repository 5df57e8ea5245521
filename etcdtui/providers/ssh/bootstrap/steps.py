"""Steps to bootstrap a cluster over SSH, to undo the bootstrap and to tear the cluster down."""

from collections.abc import Callable, Iterable, Sequence
from functools import reduce

from etcdtui.errors import EtcdtuiError
from etcdtui.model.bootstrap.plan import BinarySource, HostsBootstrap, MemberPlan, ReleasePlan
from etcdtui.model.notes import StepResult
from etcdtui.providers.operation import Operation
from etcdtui.providers.ssh.bootstrap import member_setup
from etcdtui.providers.ssh.bootstrap.member_setup import MemberInstall
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.files import stamp
from etcdtui.providers.ssh.host.join import provisioning
from etcdtui.providers.ssh.host.settings.sources import read
from etcdtui.tasks import parallel

TITLES = {
    "places": "create account and directories",
    "files": "write the configuration",
    "records": "check the DNS records",
    "service": "check the discovery service",
    "announce": "register the cluster size with the discovery service",
    "start": "start all members",
    "settle": "prevent members from bootstrapping a second cluster",
    "undo release": "point the link to the previous release",
    "undo places": "archive the data and delete the directories",
    "undo tls": "delete the certificates on the hosts",
    "undo files": "delete the configuration",
    "undo announce": "withdraw the announcement",
    "undo start": "stop all members",
    "stop": "stop all members permanently",
    "data aside": "archive the data",
    "data delete": "delete the data",
    "files away": "delete the files that the bootstrap wrote",
}
"""The titles that do not depend on the profile, by the step name that stored plans use."""
ON_MEMBERS: dict[str, Callable[[MemberInstall], Operation]] = {
    "places": MemberInstall.plan_directories,
    "start": MemberInstall.plan_start,
    "settle": MemberInstall.plan_finalize,
}
UNDO_ON_MEMBERS: dict[str, Callable[[MemberInstall], Operation]] = {
    "undo release": MemberInstall.plan_undo_release,
    "undo places": MemberInstall.plan_undo_directories,
    "undo tls": MemberInstall.plan_undo_certificates,
    "undo files": MemberInstall.plan_undo_files,
    "undo start": MemberInstall.plan_undo_start,
}
UNDO_SCOPE = "limited to files that the bootstrap created, according to each host's install record"
_TOKEN_SEPARATOR = " of "  # noqa: S105
_HOSTS_SEPARATOR = " also "


def teardown_id(name: str, token: str, additional: Sequence[EtcdHost]) -> str:
    """Return the ID of a teardown step.

    It has the cluster token because a later cluster may reuse the name. It has the additional hosts so that
    only the reviewed hosts are changed.
    """
    also = _HOSTS_SEPARATOR + ",".join(host.name for host in additional) if additional else ""
    return f"{name}{_TOKEN_SEPARATOR}{token}{also}"


def split(step: str) -> tuple[str, str, list[str]]:
    """Split a step ID into the step name, the cluster token and the additional hosts."""
    name, _, also = step.partition(_HOSTS_SEPARATOR)
    name, _, token = name.partition(_TOKEN_SEPARATOR)
    return name, token, also.split(",") if also else []


def release_source(release: ReleasePlan) -> str:
    """Describe how the tarball gets to the hosts."""
    how = {
        BinarySource.TARBALL: f"copy {release.where} over SSH",
        BinarySource.URL: f"download {release.where} here and copy it over SSH",
        BinarySource.HOST_URL: f"have every host download {release.where}",
    }.get(release.source, "")
    return how + (f", SHA-256 {release.sha256}" if release.sha256 else "")


# -- all hosts at once --------------------------------------------------------------------------


MAX_PARALLEL_HOSTS = 8


def run_on_all[T](jobs: Iterable[Callable[[], T]]) -> list[T]:
    """Run all jobs, up to `MAX_PARALLEL_HOSTS` at a time, and return their results in order.

    If jobs fail, waits for the others and raises one error that combines all messages.
    """

    def run(job: Callable[[], T]) -> T | EtcdtuiError:
        try:
            return job()
        except EtcdtuiError as error:
            return error

    results = parallel("bootstrap", run, jobs, MAX_PARALLEL_HOSTS)
    if failed := [result for result in results if isinstance(result, EtcdtuiError)]:
        # Keep the first error, so that OutcomeUnknown is not reported as a plain failure.
        failed[0].message = "; ".join(dict.fromkeys(error.message for error in failed))
        raise failed[0]
    return [result for result in results if not isinstance(result, EtcdtuiError)]


def together(
    operations: Sequence[Operation], before: Callable[[], object] = lambda: None, remark: str = ""
) -> Operation:
    """Return one operation that runs the operations of several hosts in parallel.

    Args:
        before: runs once, before any host is changed.
        remark: the end of the summary.
    """

    def perform() -> StepResult:
        before()
        return reduce(StepResult.then, run_on_all(part.perform for part in operations), StepResult(""))

    summary = "; ".join(filter(None, (*(part.summary for part in operations), remark)))
    commands = dict.fromkeys(command for part in operations for command in part.commands)
    return Operation(summary, perform, tuple(commands))


# -- additional hosts ---------------------------------------------------------------------------


def initial_peer_urls(host: EtcdHost) -> set[str]:
    pairs = host.etcd.settings.get("initial-cluster", "").split(",")
    return {pair.partition("=")[2].strip().rstrip("/") for pair in pairs}


def plan_remove_additional_data(host: EtcdHost, *, delete: bool) -> Operation:
    """Archive or delete the host's data directory. Raises NodeError if the directory is unknown."""
    summary, argv = member_setup.data_removal(host.data_dir.path(), host.data_dir.wal_path(), delete=delete)
    command = host.files.command(argv, member_setup.REMOVAL_TIMEOUT)

    def perform() -> str:
        host.require_stopped("removed")
        return f"{host.name}: {command.run()}"

    return host.shell.operation(summary, perform, command)


def plan_decommission(host: EtcdHost, boot: HostsBootstrap, cluster: str) -> Operation:
    """Prevent etcd from starting on the host. The commands depend on who wrote its files."""

    def perform() -> StepResult | str:
        if host.configured.command and not host.configured_file:
            hint = "remove the host from the profile"
            return f"{host.name}: the profile defines the etcd start command: {hint}"
        member = MemberPlan(host.name, host.etcd.member_name)
        install = MemberInstall(host.name, lambda _: host, boot, member, cluster)
        if read(host).config_file != install.config:
            return provisioning.plan_decommission(host).perform()
        host.require_stopped("decommissioned")
        if install.unit:
            install.plan_stop().perform()
        result = install.plan_remove_files().perform()
        if not install.unit:
            host.drop_command(stamp())
        host.refresh()
        return result

    summary = (
        "decommission the host: delete the files that start etcd if etcdtui wrote them, else rename them"
    )
    return host.shell.operation(summary, perform)
