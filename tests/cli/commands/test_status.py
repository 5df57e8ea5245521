"""Runs `status`, `members` and `health` on a real cluster and checks output, JSON and exit codes."""

import json
import os
import signal
from pathlib import Path
from unittest.mock import Mock

import pytest

from etcdtui.providers.local.provider import LocalProvider
from etcdtui.runtime.diagnosis import health
from etcdtui.runtime.session import Session
from tests.cli.command import Cli, one_line
from tests.cli.processes import ended, started
from tests.support.consoles import console, cut_off, prepare, ready
from tests.support.etcd import EtcdCluster, running
from tests.support.pki import make_pki

COLUMNS = {
    "state", "name", "endpoint", "id", "version", "db_size", "is_leader", "is_learner", "raft_term",
    "raft_index", "raft_applied_index", "errors", "pid", "node", "run_state", "reason",
}  # fmt: skip


@pytest.mark.slow
def test_healthy_demo_is_reported_by_status_members_and_health(demo: Cli) -> None:
    done = demo.process("status", "demo", "-o", "json")
    assert (done.returncode, done.stderr) == (0, "")
    rows = demo.json("status", "demo", "-o", "json")
    assert [r["node"] for r in rows] == ["n1", "n2", "n3"]
    assert all(set(r) >= COLUMNS for r in rows)
    assert sorted(r["state"] for r in rows) == ["follower", "follower", "leader"]
    for row in rows:
        os.kill(row["pid"], 0)

    table = demo("status", "demo")
    assert "| RAFT APPLIED INDEX |" in table.stdout
    assert "3 of 3 voters healthy, quorum 2, failure tolerance 1" in table.stdout

    members = demo.json("members", "demo", "-o", "json")
    assert {m["id"] for m in members} == {r["id"] for r in rows}
    assert {m["status"] for m in members} == {"started"}
    assert "| PEER ADDRS " in demo("members", "demo").stdout

    health = demo.json("health", "demo", "-o", "json")
    assert [h["health"] for h in health] == [True] * 3
    report = demo.json("health", "demo", "-o", "report")
    assert report["healthy"] is True
    assert {f["check"] for f in report["findings"]} >= {"quorum"}
    assert demo("health", "demo").returncode == 0


def test_demo_is_selected_by_default_profile_or_local_flag(demo: Cli) -> None:
    assert demo("status", "--local", "--dir", str(demo.demo)).returncode == 0
    demo.config("default: demo\n")
    assert demo("status").returncode == 0


@pytest.mark.slow
def test_exit_codes_for_one_member_down_and_for_lost_quorum(demo: Cli) -> None:
    # Kill the leader first: the election that follows must not be reported as a lost quorum.
    lost, other, _ = sorted(demo.json("status", "demo", "-o", "json"), key=lambda row: not row["is_leader"])
    os.kill(lost["pid"], signal.SIGKILL)
    done = demo("status", "demo", "-o", "json")
    assert done.returncode == 1
    assert f"{lost['name']} is down" in one_line(done)
    assert [row["name"] for row in json.loads(done.stdout) if row["state"] == "down"] == [lost["name"]]
    os.kill(other["pid"], signal.SIGKILL)
    done = demo("status", "demo")
    assert done.returncode == 5
    assert "quorum lost" in one_line(done)
    assert demo("health", "demo", "-o", "json").returncode == 5


def test_endpoints_from_the_flag_and_from_etcdctls_variable(tmp_path: Path, cli: Cli) -> None:
    with running(tmp_path, 1) as cluster:
        url = cluster.urls[0]
        for done in (
            cli("status", "--endpoints", url.removeprefix("http://"), "-o", "json"),
            cli("status", "-o", "json", ETCDCTL_ENDPOINTS=url),
        ):
            assert done.returncode == 0, done.stderr
        done = cli("stop", "n1", "--endpoints", url, "--yes")
        assert done.returncode == 2
        assert "not supported for kind" in one_line(done)


def test_unresponsive_endpoint_is_reported_within_the_timeout(tmp_path: Path, cli: Cli) -> None:
    with running(tmp_path, 1) as cluster:
        cluster.procs[0].freeze()
        try:
            done = cli("status", "--endpoints", cluster.urls[0], "--timeout", "300ms", "-o", "json")
        finally:
            cluster.procs[0].thaw()
    assert done.returncode == 5
    assert "is down" in one_line(done)


def test_health_respects_its_timeout(tmp_path: Path, cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    """With two members frozen, the linearizable read on the third member cannot reach a quorum."""
    timeouts, waits, open_reader = [], [], Session.reader

    def spy(session, url):
        def get(key, timeout):
            timeouts.append((url, timeout))
            return open_reader(session, url).get(key, timeout)

        return Mock(wraps=open_reader(session, url), get=get)

    def run_to_the_end(reads, _name, seconds):
        waits.append(seconds)
        for read in reads:
            read()

    monkeypatch.setattr(health, "run_all", run_to_the_end)
    monkeypatch.setattr(Session, "reader", spy)
    with running(tmp_path, 3) as cluster:
        for process in cluster.procs[:2]:
            process.freeze()
        try:
            ends = ",".join(cluster.urls)
            done = cli.here("health", "--endpoints", ends, "--command-timeout", "300ms", "-o", "json")
        finally:
            for process in cluster.procs[:2]:
                process.thaw()
    assert done.returncode == 5
    report = json.loads(done.stdout)
    assert [endpoint["health"] for endpoint in report] == [False] * 3
    # The defaults would be etcdctl's: 2 s to connect and 5 s to read.
    assert {url for url, _ in timeouts} == set(cluster.urls)
    assert max(timeout for _, timeout in timeouts) <= 0.3
    assert max(waits) < 1.9
    assert None not in [endpoint["took"] for endpoint in report]


@pytest.mark.slow
def test_wait_exits_when_the_condition_holds_or_at_the_deadline(demo: Cli) -> None:
    """It prints the reason for waiting only once."""
    assert demo("wait", "demo").stdout.startswith("healthy: 3 of 3 voters healthy")
    rows = demo.rows()
    os.kill(rows[0]["pid"], signal.SIGKILL)
    assert demo("wait", "demo", "--for", "quorum").returncode == 0
    assert demo("wait", "demo", "--for", "leader", "-o", "json").returncode == 0
    late = demo.process("wait", "demo", "--deadline", "1s", "-o", "json")
    assert late.returncode == 124
    parsed = json.loads(late.stdout)
    # On a busy machine, the deadline can pass before the first poll.
    assert parsed["outcome"] == "cancelled" and "not healthy: " in parsed["message"]
    with started(demo, "wait", "demo") as process:
        assert process.stderr is not None
        assert "waiting: n1 is down" in process.stderr.readline()
        assert demo("start", "n1", "demo", "--yes").returncode == 0
        code, out, err = ended(process)
    assert (code, err) == (0, "")
    assert out.startswith("healthy: 3 of 3")


def test_tls_and_password_authentication(tmp_path: Path, cli: Cli) -> None:
    pki = make_pki(tmp_path / "pki")
    with running(tmp_path, 1, tls=pki) as cluster:
        # etcd uses the certificate's common name, root, as the user. A password takes precedence.
        enable_auth(cluster)
        flags = ("--cacert", str(pki.ca), "--cert", str(pki.client_cert), "--key", str(pki.client_key))
        address = cluster.urls[0].removeprefix("https://")
        good = cli("status", "--endpoints", address, *flags, "--user", "root", ETCDCTL_PASSWORD="s3cret-pw")
        assert good.returncode == 0, good.stderr
        again = cli("status", "--endpoints", address, *flags, "--user", "root:s3cret-pw")
        assert again.returncode == 0, again.stderr
        (tmp_path / "pw").write_text("s3cret-pw\n")
        cli.config(
            f"profiles:\n  p:\n    kind: endpoints\n    endpoints: ['{address}']\n    user: root\n"
            f"    password_file: {tmp_path}/pw\n"
            f"    tls: {{ca: {pki.ca}, cert: {pki.client_cert}, key: {pki.client_key},\n"
            "          server_name: localhost}\n"
        )
        assert cli("health", "p").returncode == 0
        wrong = cli("status", "--endpoints", address, *flags, "--user", "root:wrong-pw")
        assert wrong.returncode == 1
        assert "-pw" not in wrong.stderr + wrong.stdout
        missing = cli("status", "--endpoints", address, *flags, "--user", "root")
        assert missing.returncode == 2
        assert "ETCDCTL_PASSWORD" in one_line(missing)
        plain = cli("status", "--endpoints", address, "--timeout", "500ms")
        assert plain.returncode == 5


def test_insecure_skip_tls_verify_accepts_an_unknown_ca(tmp_path: Path, cli: Cli) -> None:
    """As in etcdctl, the flag is meant for certificates that are expired or from an unknown CA."""
    pki = make_pki(tmp_path / "pki")
    with running(tmp_path, 3, tls=pki) as cluster:
        ends = ",".join(url.removeprefix("https://") for url in cluster.urls)
        flags = ("--endpoints", ends, "--cert", str(pki.client_cert), "--key", str(pki.client_key))
        assert "signed by an unknown CA" in one_line(cli("status", *flags))
        skip = "--insecure-skip-tls-verify"
        done = cli("status", *flags, skip)
        assert done.returncode == 0, done.stderr
        assert cli("health", *flags, ETCDCTL_INSECURE_SKIP_TLS_VERIFY="true").returncode == 0
        saved = cli("snapshot", "save", *flags, skip, "--file", str(tmp_path / "s.db"))
        assert saved.returncode == 0, saved.stderr
        cluster.procs[0].kill()
        assert "connection refused" in one_line(cli("status", *flags, skip))
    assert "requires --endpoints" in one_line(cli("status", "--local", skip))


def enable_auth(cluster: EtcdCluster) -> None:
    cluster.etcdctl("user", "add", "root:s3cret-pw")
    cluster.etcdctl("user", "grant-role", "root", "root")
    cluster.etcdctl("auth", "enable")


@pytest.mark.parametrize(
    ("args", "code", "word"),
    [
        (["status", "demo"], 1, "run etcdtui demo"),
        (["status", "prd"], 2, "unknown profile 'prd'; did you mean prod?"),
        (["status"], 2, "no cluster specified: use a profile (demo, kube, prod)"),
        (["restore", "prod"], 2, "prod was read as the snapshot, which is the first argument"),
        (["status", "prod", "--endpoints", "a:1"], 2, "cannot be combined"),
        (["status", "prod", "--user", "u"], 2, "--user requires --endpoints"),
        (["status", "--dir", "x"], 2, "--dir requires --local"),
        (["status", "--endpoints", "a"], 2, "expected host:port"),
        (["status", "--endpoints", "a:1", "--cert", "x"], 2, "give both --cert and --key"),
        (["status", "--endpoints", "a:1", "--cacert", "/nowhere/ca"], 2, "/nowhere/ca: cannot read"),
        (["status", "--endpoints", "a:1", "--timeout", "5ms"], 2, "expected a duration of at least 100ms"),
        (["status", "kube"], 1, "no kubeconfig: /nowhere/config"),
        (["launch", "--ssh", "a,b", "-J", "ops@j"], 2, "needs a terminal"),
        (["launch", "-J", "ops@j"], 2, "-J requires --ssh"),
        (
            ["status", "prod", "--helper-image", "x"],
            2,
            "--helper-image requires --context or a profile of kind kube",
        ),
        (["demo"], 2, "the console needs a terminal"),
        (["demo", "--nodes", "10"], 2, "expected an integer from 1 to 9, got '10'"),
        (["demo", "--stop"], 1, "run etcdtui demo"),
        (["stauts"], 2, "unknown command"),
        (["config", "check", "/nowhere.yaml"], 2, "/nowhere.yaml: file not found"),
    ],
)
def test_usage_errors_give_one_line_and_an_exit_code(cli: Cli, args: list[str], code: int, word: str) -> None:
    cli.config(
        "profiles: {prod: {kind: endpoints, endpoints: ['a:1']}, "
        "kube: {kind: kube, kubeconfig: /nowhere/config}}"
    )
    done = cli(*args)
    assert word in one_line(done)
    assert done.returncode == code


def test_invalid_environment_variable_is_named_in_the_error(cli: Cli) -> None:
    assert "ETCDCTL_ENDPOINTS" in one_line(cli("status"))
    done = cli("status", ETCDCTL_ENDPOINTS="a:1", ETCDCTL_COMMAND_TIMEOUT="soon")
    assert (done.returncode, "ETCDCTL_COMMAND_TIMEOUT" in one_line(done)) == (2, True)


@pytest.mark.timeout(120)
def test_auth_is_enabled_and_disabled_from_the_command_line(cli: Cli, tmp_path: Path) -> None:
    """Root's password is read from a file. Without a terminal there is no prompt."""
    with running(tmp_path / "kv", 1) as cluster:
        end = ["--endpoints", cluster.urls[0]]
        alone = cli("auth-enable", *end, "--yes")
        assert alone.returncode == 2 and "Root's password: no terminal for the prompt" in one_line(alone)
        secret = tmp_path / "secret"
        secret.write_text("hidden of root\n")
        done = cli("auth-enable", *end, "--yes", "--password-file", str(secret))
        assert done.returncode == 0 and "logged in as root" in done.stdout, done.stderr
        assert (
            cli("status", *end, "--timeout=10", "--user=root", ETCDCTL_PASSWORD="hidden of root").returncode
            == 0
        )
        assert "hidden" not in done.stdout + done.stderr + cli.audit.read_text()
        off = cli("auth-disable", *end, "--yes", "--user", "root", ETCDCTL_PASSWORD="hidden of root")
        assert off.returncode == 0, off.stderr
        cluster.etcdctl("put", "a", "1")


@pytest.mark.slow
def test_interrupted_plan_is_mentioned_without_changing_the_exit_code(demo: Cli) -> None:
    assert "interrupted" not in demo.here("status", "demo").stdout
    with console(LocalProvider(demo.demo), demo.audit.parent) as session:
        ready(session)
        plan = prepare(session, "rolling-restart")
        cut_off(session, plan, 2)

    table, as_json = demo("status", "demo"), demo.here("status", "demo", "-o", "json")
    assert (table.returncode, as_json.returncode, len(json.loads(as_json.stdout))) == (0, 0, 3)
    for text in (table.stdout, as_json.stderr):
        assert "rolling-restart was interrupted" in text and f"etcdtui resume {plan.id} demo" in text

    demo.config(f"profiles: {{lab: {{kind: local, directory: {demo.demo}}}}}\n")
    for words in (("health", "demo"), ("diagnose", "demo"), ("status", "--all")):
        assert "rolling-restart was interrupted" in demo.here(*words).stdout, words

    assert demo.here("forget", "demo").returncode == 0
    assert "interrupted" not in demo.here("status", "demo").stdout
