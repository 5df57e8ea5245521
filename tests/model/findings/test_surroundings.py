"""Causes from the recorded output of the node's script. It does not prove what a kernel prints."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.findings import startup, startup_errors
from etcdtui.model.findings.base import warning
from etcdtui.model.findings.causes import explain
from etcdtui.model.findings.causes.certainty import with_certainty
from etcdtui.model.findings.causes.incident import Cause
from etcdtui.model.findings.causes.links import peer_links
from etcdtui.model.findings.causes.roots import with_roots
from etcdtui.model.findings.causes.search import Search
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import advice, certainty_of, manual_of
from etcdtui.model.health import Remedy
from etcdtui.model.observed.evidence import Address, DataSummary, Probe, Start
from etcdtui.model.observed.network import Layer
from etcdtui.model.observed.surroundings import proxy_variable
from etcdtui.model.redaction import without_secrets
from etcdtui.providers.inspection import NodeAccess
from etcdtui.providers.inspection.surroundings import parse_surroundings
from tests.model.build import member, up
from tests.model.findings.evidence import CONFIG, NOW, file, incident, problems

RUNNING, FAILED = RunState.RUNNING, RunState.FAILED
GROUP = "cgroup /sys/fs/cgroup/etcd"
NO_THREAD = "runtime: failed to create new OS thread"
KILL = """uptime 1000
namespace pid:[4026531836]
kernel [ 990.1] memory: usage 65536kB, limit 65536kB, failcnt 9
kernel [ 990.1] oom-kill:constraint=CONSTRAINT_MEMCG,oom_memcg=/etcd,task=etcd,pid=77
kernel [ 990.1] Memory cgroup out of memory: Killed process 77 (etcd) total-vm:9kB, anon-rss:60000kB
"""


def with_remote_peers(case):
    """Go never uses a proxy for a loopback address."""
    rows = [
        replace(row, member=replace(row.member, peer_urls=(f"http://{row.name}:2380",))) for row in case.rows
    ]
    for own in case.evidence.values():
        own.probes = {row.member.peer_urls[0]: Probe(Layer.IDENTITY, cluster_id="c1") for row in rows}
    return replace(case, state=replace(case.state, rows=tuple(rows)))


def diagnosed(output="", run_state=FAILED, error="", access=None, readings=None, **evidence):
    """Return the problems if n3 has these surroundings, and has logged this error."""
    surroundings = parse_surroundings(output, NodeAccess(None, None, **access or {}), NOW)
    case = incident(
        run_state, {"data-dir": "/data"}, readings, surroundings=surroundings, exit_error=error, **evidence
    )
    if "proxy" in f"{output} {access}".lower():
        case = with_remote_peers(case)
    if failure := startup_errors.recognize(error):
        case.findings.extend(startup.explain(case.state, case.rows[2], failure, error))
    return problems(case)


@pytest.mark.parametrize(
    ("output", "run_state", "error", "code", "text"),
    [
        ("Max open files  64  64  files\nopen 64\nunit LimitNOFILE=64\ndefines LimitNOFILE /u", RUNNING, "",
         "open-files-exhausted", "open files (64 of 64, set by LimitNOFILE in /u)"),
        ("Max open files  1024  1024  files\nopen 890", RUNNING, "", "open-files-exhausted",
         "(890 of 1024, "),
        ("filesystem /data rw 9 10 4096 0 0 /data", FAILED, "unlinkat /data: device or resource busy",
         "setting-breaks-member", "data-dir=/data is a mount point"),
        (f"{GROUP}/pids.max:9\n{GROUP}/pids.current:9", RUNNING, "", "resource-limit",
         "tasks (9 of 9, set by /sys/fs/cgroup/etcd/pids.max)"),
        ("unit TasksMax=4\nunit LimitNPROC=63000\ndefines TasksMax /u", FAILED, NO_THREAD, "resource-limit",
         "tasks (needs more than 4, set by TasksMax in /u)"),
        (f"{GROUP}/cpu.max:1000 100000\n{GROUP}/cpu.stat:nr_periods 50\n{GROUP}/cpu.stat:nr_throttled 45",
         RUNNING, "", "resource-limit", "CPU limit of 1 % (set by /sys/fs/cgroup/etcd/cpu.max) in 90 %"),
        ("net/netfilter/nf_conntrack_count:128\nnet/netfilter/nf_conntrack_max:128", RUNNING, "",
         "resource-limit", "tracked connections (128 of 128, set by sysctl"),
        (f"{GROUP}/cgroup.freeze:1", RUNNING, "", "member-frozen", "its cgroup is paused"),
        (KILL, FAILED, "", "oom-killed", "limit (67 MB of 67 MB, set by the cgroup /etcd)"),
        ("filesystem /data rw 900 1000 4096 0 50 /data", FAILED, "no space left on device", "disk-full",
         "no inodes left (50 of 50 used)"),
        ("filesystem /data rw,ro 900 1000 4096 0 0 /data", FAILED, "walpb: crc mismatch", "disk-failing",
         "/data is mounted read-only"),
        ("filesystem /data rw 9 10 4096 0 0 /data\ndefines ProtectSystem /u", FAILED, "read-only file system",
         "disk-failing", "ProtectSystem in /u makes /data read-only"),
        ("dangling /data\t/data -> /disk/etcd", FAILED, "has already been bootstrapped", "disk-not-mounted",
         "symlink /data -> /disk/etcd"),
        ("variable http_proxy=p:80", RUNNING, "", "proxy-in-path", "through the proxy p:80"),
    ],
)  # fmt: skip
def test_cause_is_confirmed_on_the_node(output, run_state, error, code, text):
    first, *others = diagnosed(output, run_state, error, {"last_pid": 77}, log=["dial: proxyconnect tcp"])
    assert (first.code, first.certainty, first.remedy) == (code, "confirmed", "") and text in first.message
    assert all(other.follows for other in others)


def test_each_memory_limit_is_attributed_to_its_own_directive():
    output = f"{GROUP}/memory.max:9000\n{GROUP}/memory.high:1000\ndefines MemoryMax /u\ndefines MemoryHigh /d"
    limits = parse_surroundings(output, NodeAccess(None, None), NOW).limits
    assert {own.value: own.where for own in limits} == {9000: "MemoryMax in /u", 1000: "MemoryHigh in /d"}


def test_limits_with_room_and_a_working_proxy_are_quiet():
    output = (
        f"Max open files  64  64  files\nopen 30\n{GROUP}/pids.max:90\n{GROUP}/pids.current:9\n"
        f"{GROUP}/memory.max:1000\n{GROUP}/memory.stat:anon 990\nvariable http_proxy=p:80\n{KILL}"
        "filesystem /data rw 900 1000 4096 0 0 /data"
    )
    assert not diagnosed(output, RUNNING, readings=[up(1), up(2), up(3)])


@pytest.mark.parametrize(
    ("kind", "path", "tips"),
    [("tmpfs", "/data", 1), ("ramfs", "/data", 1), ("ext4", "/data", 0), ("tmpfs", "/tmp/etcd-binary", 0)],
)
def test_data_in_memory_gets_a_tip_and_is_no_problem(kind, path, tips):
    output = f"filesystem {path} rw,type={kind} 900 1000 4096 0 0 {path}"
    surroundings = parse_surroundings(output, NodeAccess(None, None), NOW)
    case = incident(RUNNING, {"data-dir": "/data"}, [up(1), up(2), up(3)], surroundings=surroundings)

    assert [tip.code for tip in advice(explain(case, peer_links(case)))] == ["data-in-memory"] * tips
    assert not problems(case)


def test_limit_that_is_not_set_is_not_named():
    first = diagnosed("unit LimitAS=infinity\nunit LimitDATA=infinity", error="cannot allocate memory")[0]
    assert "limit" not in first.message + manual_of(first) and certainty_of(first) == "on n3, run `free -m`"


def test_limit_in_the_start_command_is_found_after_the_exit():
    command = ("prlimit", "--as=1000000000", "etcd")
    first = diagnosed(error="cannot allocate memory", access={"command": command})[0]
    assert "address space (needs more than 1.0 GB, set by prlimit --as in its start command)" in first.message


@pytest.mark.parametrize(
    ("last_pid", "last_logged", "expected"),
    [(78, NOW - 60, "member-down"), (None, NOW - 60, "oom-killed"), (None, NOW - 1, "member-down")],
)
def test_kill_of_an_unknown_pid_is_at_most_likely(last_pid, last_logged, expected):
    first = diagnosed(KILL, access={"last_pid": last_pid}, last_logged=last_logged)[0]
    assert (first.code, first.certainty) == (expected, "likely")


@pytest.mark.parametrize(
    ("evidence", "remedy", "certainty"),
    [
        ({}, "", "likely"),
        ({"has_crashed": True}, "start-node", "likely"),
        ({"failed_at": NOW - 9000, "files": {CONFIG: file(NOW - 8000)}}, "start-node", "likely"),
        ({"failed_at": NOW - 9000, "files": {CONFIG: file(NOW - 8000)}, "trial": "novel"}, "", "confirmed"),
    ],
)
def test_start_is_advised_only_if_it_can_end_differently(evidence, remedy, certainty):
    first, *others = diagnosed(error="novel error", **evidence)
    assert "novel error" in first.message and (first.remedy, first.certainty) == (remedy, certainty)
    assert not any(other.remedy for other in others)


@pytest.mark.parametrize(
    ("error", "data", "code", "remedy"),
    [
        ("tocommit(36) is out of range", (3, 11, 4, True), "member-data-lost", "replace-member"),
        ("tocommit(36) is out of range", (3, 11, 4, True, True), "wal-damaged", "replace-member"),
        ("tocommit(36) is out of range", (3, 40, 4, True), "start-failed", "start-node"),
        ("walpb: crc mismatch", None, "wal-damaged", ""),
        ("permanently removed from the cluster", (9, 9, 4, True), "member-removed", "replace-member"),
        ("permanently removed from the cluster", (3, 9, 4, True), "start-failed", "start-node"),
        ("permanently removed from the cluster", None, "member-removed", ""),
    ],
)
def test_only_a_confirmed_cause_gets_a_fix_that_replaces_data(error, data, code, remedy):
    first, *others = diagnosed(error=error, data=data and DataSummary(up(1).status.cluster_id, *data))
    assert (first.code, first.remedy) == (code, remedy) and certainty_of(first)
    assert (first.certainty == "confirmed") == (remedy == "replace-member")
    assert not any("member remove" in manual_of(own) or own.remedy == "replace-member" for own in others)
    assert "member remove" not in manual_of(first)


def test_removal_by_a_proxy_keeps_the_member():
    access = {"variables": {"HTTP_PROXY": "http://u:s3cret@p:80"}}
    results = diagnosed(error="permanently removed from the cluster", access=access)
    assert results[0].code == "proxy-in-path" and "s3cret" not in repr(results)
    assert not any(own.remedy for own in results)


@pytest.mark.parametrize(("proof", "remedy"), [("", ""), ("its files were read", "replace-member")])
def test_new_kind_of_cause_needs_a_proof_to_replace_data(proof, remedy):
    case = incident(FAILED)
    row = case.state.rows[2]
    fix = (Remedy("replace-member", row.key),)
    cause = Cause(Code.MEMBER_FROZEN, "", (row,), "a guess", remedies=fix, proof=proof)
    (finding,) = (
        own for own in with_certainty(case, with_roots(Search(case, [cause]))) if own.code == cause.code
    )
    assert (finding.remedy, finding.certainty) == (remedy, "confirmed" if proof else "likely")


def test_pod_that_was_oom_killed_has_its_limit():
    case = incident(FAILED)
    row = case.state.rows[2]
    row = replace(row, node=replace(row.node, was_oom_killed=True, memory_limit=50_000_000))
    first = problems(replace(case, state=replace(case.state, rows=(*case.state.rows[:2], row))))[0]
    assert "(50 MB, set by resources.limits.memory of its pod)" in first.message


@pytest.mark.parametrize(
    ("host", "exempt", "is_direct"),
    [
        ("10.0.0.1", "", False), ("127.0.0.1", "", True), ("10.0.0.1", "a, 10.0.0.0/24", True),
        ("10.0.0.1", "10.0.0.*", False), ("10.0.0.1", "10.0.0.1:2379", False),
        ("fd00::1", "[fd00::1]:2380", True),
        ("a.example", "example", True), ("example", ".example", False), ("a.example", "*.example", True),
        ("myexample", "example", False), ("a", "*", True),
    ],
)  # fmt: skip
def test_no_proxy_follows_the_rules_of_go(host, exempt, is_direct):
    variables = {"https_proxy": "p:80", "NO_PROXY": exempt}
    assert proxy_variable(variables, "https", host, 2380) == ("" if is_direct else "https_proxy")
    assert not proxy_variable(variables, "http", host, 2380)


def test_credentials_are_removed_from_a_log_line():
    assert without_secrets('bad proxy "http://u:p@ss@p:80"') == 'bad proxy "http://***@p:80"'


def test_blocked_path_explains_a_member_that_cannot_join():
    probes = {member(n).peer_urls[0]: Probe(Layer.DNS, Layer.TCP, "timeout") for n in (1, 2)}
    error, files = "cannot fetch cluster info from peer urls", {CONFIG: file(NOW)}
    case = incident(FAILED, {"pre-vote": "0"}, probes=probes, exit_error=error, files=files)
    first, *others = problems(case)
    assert first.code == "tcp-fails" and manual_of(first).endswith("then run `etcdtui start n3`")
    assert all(other.follows for other in others)


def test_joining_member_is_never_told_to_bootstrap():
    case = incident(
        FAILED, {"initial-cluster-state": "existing"}, exit_error="bad", files={CONFIG: file(NOW)}
    )
    assert "initial-cluster-state" not in "".join(map(manual_of, problems(case)))


@pytest.mark.parametrize(("port", "remedy"), [(2379, ""), (22, "start-node")])
def test_port_in_use_is_compared_with_the_sockets(port, remedy):
    output = f'listener LISTEN 0 9 *:{port} *:* users:(("nginx",pid=7,fd=3))'
    error = "10.0.0.1:2379: bind: address already in use"
    first = diagnosed(output, error=error, sockets=(Address("", "0.0.0.0", port),))[0]
    assert first.remedy == remedy and ("nginx (pid 7)" in certainty_of(first)) == (not remedy)


def test_member_that_serves_again_after_a_kill_in_its_cgroup_gets_a_warning():
    (finding,) = diagnosed(
        f"{KILL}group 0::/etcd", RUNNING, access={"pid": 80}, readings=[up(1), up(2), up(3)]
    )
    assert (finding.code, finding.severity.value, finding.certainty) == ("oom-killed", "warning", "confirmed")


@pytest.mark.parametrize(
    "output",
    [
        "variable http_proxy=p:80",
        f"{GROUP}/cpu.max:50000 100000\n{GROUP}/cpu.stat:nr_periods 50\n{GROUP}/cpu.stat:nr_throttled 20",
    ],
)
def test_suspicion_without_a_sign_of_harm_is_only_likely(output):
    first = diagnosed(output, RUNNING)[0]
    assert first.check in ("proxy", "limits") and first.certainty == "likely"


@pytest.mark.parametrize(
    ("loopbacks", "remedy"), [(("127.0.0.1",), ""), (("127.0.0.1", "::1"), "start-node")]
)
def test_start_is_advised_only_once_the_host_has_the_address(loopbacks, remedy):
    error = "listen tcp [::1]:2379: bind: cannot assign requested address"
    values = {"listen-metrics-urls": "http://[::1]:2379"}
    starts = [Start(values, NOW - 7200), Start()]
    case = incident(FAILED, values, exit_error=error, loopbacks=loopbacks, starts=starts)
    first = problems(case)[0]
    assert first.remedy == remedy and (first.code == "address-unavailable") == (not remedy)


@pytest.mark.parametrize(
    ("rule", "is_quoted"),
    [
        ("tcp dport 1000-65000 drop", True), ("tcp dport 80-90 drop", False),
        ("-A INPUT -s 127.0.0.0/8 -j DROP", True), ("ip saddr 10.0.0.0/8 drop", False),
        ("-A INPUT -s 127.0.0.0/8 -p tcp --dport 25 -j DROP", False),
        ("-P INPUT DROP", True), ("-P FORWARD DROP", False), ("blackhole 127.0.0.0/24", True),
    ],
)  # fmt: skip
def test_rule_or_route_that_blocks_a_link_is_quoted(rule, is_quoted):
    probes = {member(n).peer_urls[0]: Probe(Layer.DNS, Layer.TCP, "timeout") for n in (1, 2)}
    first = problems(incident(probes=probes, firewall=[rule]))[0]
    assert first.code == "tcp-fails" and (rule in first.cause) == is_quoted
    assert (rule in manual_of(first)) == rule.startswith("blackhole")


@pytest.mark.parametrize(("kills", "restarts", "is_reported"), [(1, 1, True), (0, 1, False), (1, 0, False)])
def test_kill_counter_of_the_cgroup_suggests_the_cause_of_a_restart(kills, restarts, is_reported):
    output = f"{GROUP}/memory.max:50000000\n{GROUP}/memory.events:oom_kill {kills}"
    surroundings = parse_surroundings(output, NodeAccess(None, None), NOW)
    case = incident(readings=[up(1), up(2), up(3)], surroundings=surroundings, started=NOW - 30)
    row = replace(case.rows[2], node=replace(case.rows[2].node, restarts=restarts))
    results = problems(replace(case, state=replace(case.state, rows=(*case.rows[:2], row))))
    assert [(own.code, own.certainty) for own in results] == [("oom-killed", "likely")] * is_reported


def test_file_size_limit_is_not_compared_with_smaller_files():
    access, files = {"command": ("prlimit", "--fsize=20000000", "etcd")}, {"/data/db": file(1)}
    first = diagnosed(error="file too large", access=access, files=files)[0]
    assert "file size (needs more than 20 MB, " in first.message


def test_member_that_ended_silently_on_a_full_disk_is_not_started():
    first, *others = diagnosed("filesystem /data rw 0 1000 4096 0 0 /data")
    assert first.code == "disk-full" and not any(own.remedy for own in (first, *others))


def test_missing_mount_is_critical_if_the_members_have_started_without_data():
    case = incident(readings=[up(1), up(2), up(3)])
    for own in case.evidence.values():
        own.starts, own.files = (
            [Start({}, NOW - 7200), Start({}, NOW - 60, had_data=False)],
            {CONFIG: file(1)},
        )
    case.findings.append(warning(Code.RUNNING_WITHOUT_MOUNT, "n3: /data is not mounted", row=case.rows[2]))
    first = problems(case)[0]
    assert (first.code, first.severity.value) == ("disk-not-mounted", "critical")
