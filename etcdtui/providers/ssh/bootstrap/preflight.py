"""Preflight checks of all hosts before a bootstrap: ports, disk latency, clocks and etcd versions."""

import re
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from etcdtui.errors import EtcdtuiError, OutcomeUnknown, ProviderError
from etcdtui.model.bootstrap.fields import setting_name
from etcdtui.model.bootstrap.plan import (
    BinarySource,
    HostsBootstrap,
    MemberPlan,
    Runner,
    Tls,
    problems,
    sentence,
)
from etcdtui.model.settings import etcd_config
from etcdtui.model.settings.config_file import load_or_empty
from etcdtui.model.settings.etcd_config import Settings
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.text import name_list, sanitize, si_bytes
from etcdtui.providers.certs import provided
from etcdtui.providers.certs.issue import BACKDATE_PERIOD, utc_now
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import NAMED_INPUTS, Script, named, script, script_file
from etcdtui.providers.setup.bootstrap import PreflightResult, changes, is_bootstrapped
from etcdtui.providers.ssh.bootstrap import member_setup
from etcdtui.providers.ssh.bootstrap.steps import MAX_PARALLEL_HOSTS
from etcdtui.providers.ssh.connection.commands.shell import SAFELY, checked
from etcdtui.providers.ssh.host.detect.mounts import require_mounted
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.releases import versions as releases
from etcdtui.providers.ssh.host.settings.source import ADMIN_UNIT_DIR
from etcdtui.suggestions import Command
from etcdtui.tasks import parallel

MAX_CLOCK_SKEW = 1.0
"""Maximum allowed clock difference between hosts, in seconds."""
MAX_FSYNC_P99 = 0.010
"""Highest p99 WAL fsync latency that the etcd FAQ recommends, in seconds."""
MIN_FREE_BYTES, RECOMMENDED_FREE_BYTES = 300_000_000, 4_000_000_000
"""Free bytes on disk: the minimum for a new member, and enough for a full 2 GiB database and its WAL."""
FSYNC_SAMPLES = 100

# Arguments: data directory, configuration file, unit file, etcd binary, other directories that must be
# writable, required tools, member host names (each list is one argument), a separate WAL directory, then the
# ports. The script leaves no files behind.
PROBE = Script(
    SAFELY,
    EXISTS,
    NAMED_INPUTS,
    script_file(__name__, "preflight_probe.sh"),
    needs="awk cat date dd df dirname grep ls rm uname",
    optional="getent timeout",
)

MACHINES = {
    "x86_64": "amd64", "aarch64": "arm64", "ppc64le": "ppc64le", "s390x": "s390x", "riscv64": "riscv64",
}  # fmt: skip
"""Architectures that etcd is built for. Maps the `uname -m` name to the name used in release tarballs."""


@dataclass(slots=True)
class HostReport:
    clock: float | None = None
    """Offset of the host's clock from the local clock, in seconds. Positive if the host is ahead."""
    uncertainty: float = 0.0
    """Maximum error of `clock` in seconds, which is the round-trip time of the query."""
    system: str = ""
    machine: str = ""
    etcd: str | None = None
    """Version of the installed etcd. Empty if etcd is missing; None if the bootstrap installs etcd itself."""
    taken: tuple[int, ...] = ()
    """Ports that are already in use."""
    data: str = ""
    """State of the data directory: ``absent``, ``empty``, ``full``, ``hidden`` (unreadable) or ``file``."""
    is_wal_dir_used: bool = False
    """Whether a separate WAL directory has files, or cannot be read."""
    config: str = ""
    """Origin of the configuration file: ``ours`` (etcdtui), ``foreign``, or empty if there is no file."""
    settings: dict[str, Any] = field(default_factory=dict)
    """Settings in the configuration file, if etcdtui wrote it."""
    unit: str = ""
    """Origin of the systemd unit file, with the same values as `config`."""
    lacks: tuple[str, ...] = ()
    """Required tools that are missing on the host."""
    unknown: tuple[str, ...] = ()
    """Member host names that this host cannot resolve."""
    closed: tuple[str, ...] = ()
    """Required directories that are not writable."""
    space: int | None = None
    """Free disk space in bytes."""
    fsyncs: list[float] = field(default_factory=list)
    """Duration of each synchronous test write, in seconds."""

    @property
    def token(self) -> str:
        """The cluster token in the configuration file; empty if unknown."""
        return str(self.settings.get("initial-cluster-token", ""))

    def is_of(self, token: str) -> bool:
        """Return whether the configuration file was written by a bootstrap with this cluster token."""
        return self.config == "ours" and etcd_config.is_token_of(self.token, token)

    @property
    def fsync_p99(self) -> float | None:
        """The p99 fsync latency in seconds, or None if there are too few samples."""
        order = sorted(self.fsyncs)
        return (
            order[min(len(order) - 1, int(len(order) * 0.99))] if len(order) >= FSYNC_SAMPLES // 2 else None
        )


def parse(text: str, asked: float, answered: float) -> HostReport:
    """Parse the output of the preflight script.

    Args:
        asked, answered: local Unix time before and after the host's clock was read.
    """
    report = HostReport()
    config = []
    for line in text.splitlines():
        word, _, rest = line.partition(" ")
        if word == "clock" and (clock := re.fullmatch(r"(\d+)(?:(\.\d+)|\.%?N?)?", rest)):
            # Only the clock query is timed, so the run time of the other checks adds no error.
            report.clock = float(clock[1] + (clock[2] or "")) - asked
            report.uncertainty = answered - asked
            # The date of BusyBox prints whole seconds.
            report.uncertainty += 0 if clock[2] else 1
        elif word == "machine":
            report.system, _, report.machine = rest.partition(" ")
        elif word == "etcd":
            report.etcd = rest.strip()
        elif word == "taken" and rest.isdecimal():
            report.taken += (int(rest),)
        elif word == "data":
            report.data = rest
        elif word == "wal":
            report.is_wal_dir_used = True
        elif word in ("config", "unit"):
            setattr(report, word, "ours" if rest.strip() not in ("0", "") else "foreign")
        elif word == "set":
            config.append(rest)
        elif word in ("lacks", "unknown", "closed"):
            setattr(report, word, (*getattr(report, word), rest))
        elif word == "space" and rest.isdecimal():
            report.space = int(rest) * 1024
        elif word == "fsync":
            report.fsyncs.append(float(rest))
    report.settings = load_or_empty("\n".join(config))
    return report


def evaluate_host_reports(
    reports: Mapping[str, HostReport], token: str, tarball: str
) -> tuple[PreflightResult, ...]:
    """Return one result per host, plus one for problems that involve several hosts.

    Args:
        reports: preflight reports by host name.
        token: token of the planned cluster. Files that contain it were created by this plan.
        tarball: file name of the release, which may include the architecture; empty if there is none.
    """
    out = [
        PreflightResult(
            host,
            tuple(_host_problems(report, token, tarball)),
            tuple(_advice(report)),
            _host_summary(report),
            lacks_etcd=report.etcd == "",
        )
        for host, report in reports.items()
    ]
    wrong = tuple(_clock_differences(reports))
    advice = tuple(_version_differences(reports))
    return (*out, *((PreflightResult("", wrong, advice),) if wrong or advice else ()))


def _clock_differences(reports: Mapping[str, HostReport]) -> Iterator[str]:
    """Yield a problem if the hosts' clocks differ too much."""
    clocks = {host: report.clock for host, report in reports.items() if report.clock is not None}
    if len(clocks) < 2:
        return
    late = min(clocks, key=clocks.__getitem__)
    early = max(clocks, key=clocks.__getitem__)
    difference = clocks[early] - clocks[late]
    if difference - max(reports[late].uncertainty, reports[early].uncertainty) > MAX_CLOCK_SKEW:
        pair = f"{early} is {difference:.1f} s ahead of {late}"
        yield f"the clocks differ: {pair}; leases and certificates need synchronized clocks"


def _version_differences(reports: Mapping[str, HostReport]) -> Iterator[str]:
    """Yield a warning if the hosts have different etcd versions installed."""
    installed: dict[str, list[str]] = {}
    for host, report in reports.items():
        if report.etcd:
            installed.setdefault(sanitize(report.etcd), []).append(host)
    if len(installed) > 1:
        listed = ", ".join(
            f"{version} on {' and '.join(hosts)}" for version, hosts in sorted(installed.items())
        )
        yield f"the versions differ: etcd {listed}; the cluster is limited to the features of the oldest"


def check_installed_version(
    report: HostReport, boot: HostsBootstrap, token: str
) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Check the installed etcd version against the plan. Return the problems and the warnings.

    Args:
        token: token of the planned cluster. Its existing members are not checked, because they may have been
            upgraded since the bootstrap.
    """
    if not report.etcd or report.is_of(token):
        return (), ()
    planned = boot.release.version
    installed = sanitize(report.etcd, 40)
    mismatch = (
        (f"etcd {installed} is installed, but the plan specifies {planned}",)
        if planned and installed != planned
        else ()
    )
    with_installed = replace(boot, release=replace(boot.release, version=installed))
    known_problems = set(problems(boot))
    new_problems = [problem for problem in problems(with_installed) if problem not in known_problems]
    hard = [sentence(problem) for problem in new_problems if problem.hard]
    return (*mismatch, *hard), tuple(sentence(problem) for problem in new_problems if not problem.hard)


def _host_problems(report: HostReport, token: str, tarball: str) -> list[str]:
    out = []
    ours = report.is_of(token)
    if report.system != "Linux" or report.machine not in MACHINES:
        out.append(f"etcd is not built for {sanitize(report.system)} on {sanitize(report.machine)}")
    elif (built := _tarball_architecture(tarball)) and built != MACHINES[report.machine]:
        out.append(f"{tarball} is for {built}, but this host is {MACHINES[report.machine]}")
    if report.taken and not ours:
        ports = ", ".join(map(str, report.taken))
        out.append(f"port {ports} is in use")
    if report.data == "file":
        out.append("the data directory is a file")
    if report.data in ("full", "hidden") and not ours:
        what = "is not empty" if report.data == "full" else "cannot be read"
        remedy = f"archive it, or set another {setting_name('data_dir')}"
        out.append(f"the data directory {what}: it is not overwritten; {remedy}")
    if report.is_wal_dir_used and not ours:
        out.append("the wal-dir is not known to be empty: etcd would delete or use its files")
    if report.config == "foreign":
        out.append("the configuration file was not written by etcdtui: it is not overwritten")
    elif report.config == "ours" and not ours and report.data in ("full", "hidden"):
        out.append(f"a member of another cluster ({sanitize(report.token, 60)}) already exists on this host")
    hints = {"systemd": f": set {setting_name('run')} to process"}
    out += [f"{tool} is not installed" + hints.get(tool, "") for tool in report.lacks]
    if report.unknown:
        out.append(
            f"{name_list(report.unknown)} cannot be resolved on this host: set {setting_name('address')}"
        )
    if report.closed and not ours:
        out.append(f"{', '.join(dict.fromkeys(report.closed))} cannot be written to: set other directories")
    if report.unit == "foreign":
        out.append(f"the unit was not written by etcdtui: set another {setting_name('unit')}")
    if report.space is not None and report.space < MIN_FREE_BYTES and not ours:
        out.append(f"only {si_bytes(report.space)} free for the data, {si_bytes(MIN_FREE_BYTES)} needed")
    return out


def _tarball_architecture(tarball: str) -> str:
    match = re.search(r"linux-([a-z0-9]+)", tarball)
    return match[1] if match and match[1] in MACHINES.values() else ""


def _advice(report: HostReport) -> list[str]:
    out = []
    if report.space is not None and MIN_FREE_BYTES <= report.space < RECOMMENDED_FREE_BYTES:
        out.append(
            f"{si_bytes(report.space)} free: a full database and its WAL may need "
            f"{si_bytes(RECOMMENDED_FREE_BYTES)}"
        )
    p99 = report.fsync_p99
    if p99 is not None and p99 > MAX_FSYNC_P99:
        text = (
            f"p99 fsync latency is {p99 * 1000:.0f} ms, etcd recommends at most {MAX_FSYNC_P99 * 1000:.0f} ms"
        )
        out.append(f"{text}: a slow disk causes leader elections")
    return out


def _host_summary(report: HostReport) -> str:
    parts = [MACHINES.get(report.machine, report.machine)]
    if report.etcd:
        parts.append(f"etcd {report.etcd}")
    if report.space is not None:
        parts.append(f"{si_bytes(report.space)} free")
    p99 = report.fsync_p99
    parts.append(f"fsync p99 {p99 * 1000:.1f} ms" if p99 is not None else "fsync not measured")
    return ", ".join(sanitize(part) for part in parts)


def check_existing_member(report: HostReport, planned: Settings, token: str) -> tuple[str, ...]:
    """Return a problem if the member already exists with settings that differ from the plan.

    Args:
        planned: the member's settings according to the plan.
        token: token of the planned cluster.
    """
    ours = report.is_of(token)
    bootstrapped = is_bootstrapped(report.settings)
    if not ours or not (bootstrapped or report.taken):
        return ()
    changed = changes(report.settings, {**planned, "initial-cluster-token": report.token})
    if not changed:
        return ()
    remedy = "restore its settings in the profile"
    if not bootstrapped:
        remedy += f", or undo the bootstrap first ({Command('plans')})"
    return (f"the existing member was set up with {changed}, which a bootstrap cannot change; {remedy}",)


def check_clock_offset(report: HostReport, boot: HostsBootstrap) -> Iterator[tuple[bool, str]]:
    """Yield (blocks the bootstrap, message) if the host's clock differs from the local clock."""
    if report.clock is None or abs(report.clock) - report.uncertainty <= MAX_CLOCK_SKEW:
        return
    way = "ahead of" if report.clock > 0 else "behind"
    text = f"its clock is {abs(report.clock):.1f} s {way} this machine's"
    if boot.tls is Tls.GENERATED and -report.clock - report.uncertainty > BACKDATE_PERIOD.total_seconds():
        yield True, f"{text}: a certificate generated here would not be valid there yet"
    else:
        yield False, text


PROBE_TIMEOUT = 60.0
RECONNECT_TIMEOUT = 10.0
"""Timeout in seconds for reconnecting if the connection drops during the probe."""


def preflight_hosts(
    pairs: Sequence[tuple[Host, MemberPlan]], boot: HostsBootstrap, cluster: str, *, check_ports: bool = True
) -> tuple[PreflightResult, ...]:
    """Check all hosts in parallel. If a host cannot be checked, its result contains the error.

    Args:
        cluster: the profile name.
        check_ports: whether a port that is in use on any address of a host is a problem.
    """

    def one(pair: tuple[Host, MemberPlan]) -> HostReport | EtcdtuiError:
        host, member = pair
        before = host.connection.reconnects
        try:
            try:
                return _probe(host, member, boot, check_ports)
            except ProviderError, OutcomeUnknown:
                # The probe changes nothing, so it is safe to retry after a lost connection.
                if not host.connection.wait_for_reconnect(before, RECONNECT_TIMEOUT):
                    raise
                return _probe(host, member, boot, check_ports)
        except EtcdtuiError as error:
            return error

    answers = parallel("preflight", one, pairs, MAX_PARALLEL_HOSTS)
    reports = dict(zip([host.name for host, _ in pairs], answers, strict=True))
    tarball = releases.tarball_name(boot.release) if boot.release.source is not BinarySource.INSTALLED else ""
    reachable = {host: report for host, report in reports.items() if isinstance(report, HostReport)}
    token = etcd_config.token_of(boot, cluster)
    results = {result.place: result for result in evaluate_host_reports(reachable, token, tarball)}
    for member_host, member in pairs:
        if member_host.name in reachable:
            results[member_host.name] = _with_member_checks(
                results[member_host.name], reachable[member_host.name], member, boot, cluster
            )
    for host, report in reports.items():
        if isinstance(report, EtcdtuiError):
            results[host] = PreflightResult(host, (report.message,), is_unchecked=True)
    order = [*reports, *([""] if "" in results else [])]
    return tuple(results[host] for host in order)


def _with_member_checks(
    result: PreflightResult, report: HostReport, member: MemberPlan, boot: HostsBootstrap, cluster: str
) -> PreflightResult:
    """Add the checks that depend on the plan: etcd version, existing settings, clock and certificates."""
    token = etcd_config.token_of(boot, cluster)
    wrong, advice = map(list, check_installed_version(report, boot, token))
    planned = etcd_config.host_settings(boot, member, cluster, bootstrapped=True)
    wrong += check_existing_member(report, planned, token)
    for forbids, text in check_clock_offset(report, boot):
        (wrong if forbids else advice).append(text)
    if boot.tls is Tls.PROVIDED:
        for problem in provided.host_problems(boot, member, utc_now()):
            (wrong if problem.is_fatal else advice).append(problem.text)
    return replace(result, wrong=(*result.wrong, *wrong), advice=(*result.advice, *advice))


def _probe(host: Host, member: MemberPlan, boot: HostsBootstrap, check_ports: bool) -> HostReport:
    """Run the preflight script with the same privileges as the bootstrap."""
    run = member_setup.command_runner_for(host, boot)
    unit = f"{ADMIN_UNIT_DIR}/{member_setup.unit_name(boot, member)}" if boot.runner is Runner.SYSTEMD else ""
    binary = member_setup.etcd_binary_path(boot)
    directories = boot.config_dir
    tools = ""
    if boot.release.source is not BinarySource.INSTALLED:
        binary = ""
        directories = f"{boot.config_dir} {boot.install_dir}"
        tools = "tar gzip sha256sum" + (" fetcher" if boot.release.source is BinarySource.HOST_URL else "")
    names = [m.dialed for m in boot.members if not m.dialed.startswith("[") and not parse_ip(m.dialed)]
    data_dir = etcd_config.data_dir(boot, member)
    config = etcd_config.config_file(boot, member)
    ports = [str(member.client_port), str(member.peer_port)] if check_ports else []
    # Log in first, so that the login time does not distort the clock measurement.
    checked(run(["true"]), host.name)
    require_mounted(host, data_dir)
    asked = time.time()
    clock = checked(run(["date", "+clock %s.%N"]), host.name).text
    answered = time.time()
    inputs = named(
        data=data_dir,
        wal=member_setup.separate_wal_dir(boot, data_dir),
        config=config,
        unit=unit,
        program=binary,
        folders=directories,
        tools=tools,
        names=" ".join(names),
    )
    argv = script(PROBE, *inputs, *ports)
    text = checked(run(argv, timeout=PROBE_TIMEOUT), host.name).text
    return parse(text + clock, asked, answered)
