"""Stages the incident table of tests/cli/incidents.md on real etcd; see `tests.cli.incidents`."""

import ast
import contextlib
import json
import os
import re
import resource
import shutil
import signal
import socket
import subprocess
from pathlib import Path

import pytest

from etcdtui.model.findings import metrics
from etcdtui.providers.local.demo import open_demo
from tests.cli.incidents import incident_table, problems, resolve_incident, run_in_terminal
from tests.support.etcd import (
    FLUSH_EVERY_WRITE,
    change_members,
    etcdctl,
    free_ports,
    freeze,
    make_cluster,
    raise_alarm,
    running,
)
from tests.support.links import linked
from tests.support.tools import etcd, missing
from tests.support.waiting import wait_until
from tests.support.writer import Writer

pytestmark = pytest.mark.usefixtures("patched_etcd")


@pytest.fixture(autouse=True)
def no_settling_time(monkeypatch):
    """The members are known to be connected, although they have only just started."""
    monkeypatch.setattr(metrics, "PEER_CONNECT_GRACE", 0.0)


def test_every_row_of_the_table_has_a_scenario():
    staged = {
        node.args[0].value
        for file in Path(__file__).parents[2].rglob("test_*.py")
        if "resolve_incident(" in (source := file.read_text(encoding="utf-8"))
        for node in ast.walk(ast.parse(source))
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "resolve_incident"
    }
    assert staged and staged == incident_table().keys()


def endpoints(cluster):
    return "--endpoints", ",".join(cluster.urls)


def row_of(demo, name):
    return next(row for row in demo.rows() if row["name"] == name)


def leader_and_followers(demo):
    return sorted(demo.rows(), key=lambda row: not row["is_leader"])


def succeed(cli, *args):
    done = cli(*args, "--yes")
    assert done.returncode == 0, done


def add_member(demo, *flags):
    """Add a member whose process never starts."""
    urls = [row["endpoint"] for row in demo.rows() if row["endpoint"]]
    peer_url = f"--peer-urls=http://127.0.0.1:{free_ports(1)[0]}"
    change_members(lambda *args: etcdctl(urls, *args), "add", "n9", peer_url, *flags)


@contextlib.contextmanager
def faulty_disk(pid, fault, files=()):
    """Inject a fault into every fdatasync of a process, or only into those of some files."""
    strace = shutil.which("strace") or missing("strace", "apt-get install strace")
    argv = [strace, "-f", "-q", "-o", os.devnull, "-p", str(pid), "-e", f"inject=fdatasync:{fault}"]
    with subprocess.Popen([*argv, *(f"--trace-path={file}" for file in files)]) as tracer:
        try:
            yield tracer
        finally:
            tracer.kill()


# -- members and quorum --------------------------------------------------------------------


@pytest.mark.slow
def test_crashed_member(demo):
    os.kill(row_of(demo, "n2")["pid"], signal.SIGKILL)
    resolve_incident("A member has crashed.", demo, "demo", message="n2 is down")


@pytest.mark.slow
def test_frozen_member(demo):
    pid = row_of(demo, "n2")["pid"]
    freeze(pid)
    try:
        resolve_incident(
            "A member is frozen.", demo, "demo",
            message="n2 is frozen", manual=lambda finding: run_in_terminal(demo, finding["manual"]),
        )  # fmt: skip
    finally:
        os.kill(pid, signal.SIGCONT)


@pytest.mark.slow
def test_majority_is_down(demo):
    for row in demo.rows()[1:]:
        os.kill(row["pid"], signal.SIGKILL)
    resolve_incident(
        "Most members are down.", demo, "--local", "--dir", str(demo.demo), message="quorum lost"
    )


@pytest.mark.slow
def test_majority_is_down_on_plain_endpoints(cli, tmp_path):
    with running(tmp_path / "c") as cluster:
        for proc in cluster.procs[1:]:
            proc.kill()
        done = cli("diagnose", "--watch", "0.6s", *endpoints(cluster))
    assert done.returncode == 5
    assert (
        done.stdout.startswith("critical: quorum: ") and "  manual: start or repair n2 or n3," in done.stdout
    )
    assert "fix:" not in done.stdout


@pytest.mark.long
def test_second_member_never_started(cli, tmp_path):

    provider = open_demo(cli.demo, nodes=1, binary=etcd())
    try:
        etcdctl(provider.seeds(), "put", "kept", "yes")
        add_member(cli)
        resolve_incident(
            "A second member was added with a wrong address.", cli, "demo", message="quorum lost"
        )
        assert etcdctl(provider.seeds(), "get", "kept", "--print-value-only") == "yes\n"
    finally:
        provider.shutdown(everything=True)


@pytest.mark.long
def test_member_is_down_and_an_added_one_never_started(demo):
    """https://github.com/etcd-io/etcd/issues/6103: two of four voters are no quorum."""
    add_member(demo)
    os.kill(row_of(demo, "n2")["pid"], signal.SIGKILL)
    wait_until(lambda: problems(demo, "demo")[0]["check"] == "quorum", "the quorum is lost")
    first = problems(demo, "demo")[0]
    assert first["fix"] == "etcdtui start n2 demo"
    run_in_terminal(demo, first["fix"])
    resolve_incident("A voter was added and never started.", demo, "demo", message="never started")


@pytest.mark.long
def test_learner_never_started(demo):
    add_member(demo, "--learner")
    target = "--endpoints", demo.rows()[0]["endpoint"]
    resolve_incident("A learner was added and never started.", demo, *target, message="never started")


@pytest.mark.slow
def test_removed_member(demo):
    leader, follower, _ = leader_and_followers(demo)
    change_members(lambda *args: etcdctl([leader["endpoint"]], *args), "remove", follower["id"])
    resolve_incident("A node runs a member that was removed.", demo, "demo", message=follower["name"])


@pytest.mark.long
def test_changed_peer_address(demo):
    succeed(demo, "stop", "n2", "demo")
    file = demo.demo / "cluster.json"
    cluster = json.loads(file.read_text())
    cluster["nodes"][1]["peer_url"] = new = f"http://127.0.0.1:{free_ports(1)[0]}"
    file.write_text(json.dumps(cluster))
    demo("start", "n2", "demo", "--yes")
    resolve_incident("The address of a member has changed.", demo, "demo", message=f"n2 has moved to {new}")


@pytest.mark.long
def test_client_uses_up_all_file_descriptors(demo):
    """https://github.com/etcd-io/etcd/issues/2928"""
    _, follower, _ = leader_and_followers(demo)
    limit = len(list(Path(f"/proc/{follower['pid']}/fd").iterdir())) + 60
    resource.prlimit(follower["pid"], resource.RLIMIT_NOFILE, (limit, limit))
    address = "127.0.0.1", int(follower["endpoint"].rpartition(":")[2])
    with contextlib.ExitStack() as clients:
        for _ in range(100):
            clients.enter_context(socket.create_connection(address))

        def stop_the_client(_finding):
            clients.close()
            # etcd exits if its periodic cleanup of WAL files finds no file descriptor.
            succeed(demo, "start-all", "demo")

        resolve_incident(
            "A client leaks connections until a member has no file descriptors left.", demo, "demo",
            message=follower["name"], manual=stop_the_client,
        )  # fmt: skip


# -- network -------------------------------------------------------------------------------


def cut_link(cli, links, *, leading):
    """Cut a link to the leader or between the followers, again if that causes an election."""
    cluster, ends = links.cluster, []

    def is_cut():
        leader = cluster.leader()
        if ends and (leader in ends) is leading:
            return bool(problems(cli, *endpoints(cluster)))
        links.mend()
        one, other = (proc for proc in cluster.procs if proc is not leader)
        ends[:] = leader if leading else one, other
        links.cut(*ends)
        return False

    wait_until(is_cut, "the link is cut", 30)


@pytest.mark.slow
def test_link_between_followers(cli, tmp_path):
    with linked(tmp_path / "c") as links:
        cut_link(cli, links, leading=False)
        resolve_incident(
            "Two followers cannot reach each other.", cli, *endpoints(links.cluster),
            message="is not connected to", manual=lambda _: links.mend(),
        )  # fmt: skip


@pytest.mark.long
def test_link_to_the_leader(cli, tmp_path):
    with linked(tmp_path / "c") as links:
        cut_link(cli, links, leading=True)
        resolve_incident(
            "A follower cannot reach the leader.", cli, *endpoints(links.cluster),
            message="cut off from the leader", manual=lambda _: links.mend(),
        )  # fmt: skip


# -- disks and alarms ----------------------------------------------------------------------


@pytest.mark.long
def test_slow_disk(cli, tmp_path):
    with running(tmp_path / "c") as cluster:
        # The leader's disk would slow down the writer.
        follower = next(proc for proc in cluster.procs if proc is not cluster.leader())
        with Writer(cluster.urls) as writer, faulty_disk(follower.pid, "delay_exit=700000") as tracer:
            writer.wait_for(100)
            resolve_incident(
                "A disk takes 0.7 s for each write.", cli, *endpoints(cluster), "--watch", "4s",
                message=f"{follower.name} has a slow disk", manual=lambda _: tracer.kill(),
            )  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("blocked", ["snap/db", "wal/*.wal"])
def test_hanging_disk_of_the_leader(cli, tmp_path, blocked):
    """The symptoms depend on the file that is synced first: https://github.com/etcd-io/etcd/issues/15247"""
    with running(tmp_path / "c") as cluster:
        leader = cluster.leader()
        others = [url for url in cluster.urls if url != leader.client_url]
        files = list(leader.data_dir.glob(f"member/{blocked}"))
        assert files
        with Writer(others), faulty_disk(leader.pid, "delay_exit=600000000", files) as tracer:
            resolve_incident(
                "The disk of the leader hangs.", cli, *endpoints(cluster),
                message=f"^{leader.name} is stuck", manual=lambda _: tracer.kill(),
            )  # fmt: skip


@pytest.mark.slow
def test_full_disk(demo):
    leader, follower, _ = leader_and_followers(demo)
    with faulty_disk(follower["pid"], "error=ENOSPC") as tracer:

        def has_exited():
            # strace may not be attached yet at the first write.
            etcdctl([leader["endpoint"]], "put", "key", "value")
            return tracer.poll() is not None

        wait_until(has_exited, "the follower exits", 30)
    resolve_incident("A disk had no space left, and has again.", demo, "demo", message=follower["name"])


@pytest.mark.slow
def test_full_database(cli, tmp_path):
    with running(tmp_path / "c", 1, extra=["--quota-backend-bytes=1000000"]) as cluster:
        with pytest.raises(subprocess.CalledProcessError) as refusal:
            for _ in range(60):
                cluster.etcdctl("put", "key", "x" * 100_000)
        assert "space exceeded" in refusal.value.stderr
        resolve_incident("The database reaches its quota.", cli, *endpoints(cluster), message="NOSPACE")


@pytest.mark.long
def test_database_near_its_quota(cli, tmp_path):
    with running(tmp_path / "c", extra=["--quota-backend-bytes=4000000", FLUSH_EVERY_WRITE]) as cluster:

        def is_near_the_quota():
            cluster.etcdctl("put", "key", "x" * 100_000)
            statuses = json.loads(cluster.etcdctl("endpoint", "status", "-w", "json"))
            return max(status["Status"]["dbSize"] for status in statuses) > 3_250_000

        wait_until(is_near_the_quota, "81 % of the quota are used", 60)
        resolve_incident("Old revisions fill most of the quota.", cli, *endpoints(cluster))


@pytest.mark.long
def test_alarm_outlives_its_member(demo):
    """https://github.com/etcd-io/etcd/issues/14379"""
    url = demo.rows()[0]["endpoint"]
    raise_alarm(url, 0xDEAD, "NOSPACE")
    resolve_incident("A NOSPACE alarm remains for a member that was removed.", demo, "demo", message="dead")
    etcdctl([url], "put", "key", "value")


@pytest.mark.slow
def test_flood_of_writes(cli, tmp_path, monkeypatch):
    # The write rate depends on the machine.
    monkeypatch.setattr("etcdtui.model.findings.floods.HIGH_WRITE_RATE", 1)
    with running(tmp_path / "c", 1) as cluster, contextlib.ExitStack() as writer:
        writer.enter_context(Writer(cluster.urls, pause=0))
        resolve_incident(
            "One client floods the store.", cli, *endpoints(cluster), "--writes", "0.5s",
            message="100 % are below writer/", manual=lambda _: writer.close(),
        )  # fmt: skip


# -- data ----------------------------------------------------------------------------------


def edit_database(demo, name, edit):
    """Stop a member, replace the content of its database by `edit(content)`, and start it again."""
    succeed(demo, "stop", name, "demo")
    database = demo.demo / name / "member" / "snap" / "db"
    database.write_bytes(edit(database.read_bytes()))
    succeed(demo, "start", name, "demo")


def change_a_value(demo):
    """etcd's database has no checksums for values."""
    etcdctl([row_of(demo, "n2")["endpoint"]], "put", "key", "a value that every member has")
    edit_database(demo, "n2", lambda data: data.replace(b"a value that every", b"a value that never"))


@pytest.mark.slow
def test_changed_byte(demo):
    change_a_value(demo)
    resolve_incident("A byte in a database has changed.", demo, "demo", "--data", message="^n2 has different")


@pytest.mark.slow
def test_corrupt_alarm_that_names_the_wrong_member(demo):
    change_a_value(demo)
    first = row_of(demo, "n1")
    raise_alarm(first["endpoint"], int(first["id"], 16), "CORRUPT")
    refused = demo("replace-member", "n1", "demo", "--diverged", "--yes")
    assert refused.returncode and "differs" in refused.stdout + refused.stderr, refused
    assert row_of(demo, "n1")["id"] == first["id"]
    resolve_incident("etcd raises the alarm CORRUPT.", demo, "demo", message="^n2 has different")


@pytest.mark.slow
def test_skipped_writes(demo):
    """The old keys with the new consistent index, as etcd 3.5.0 to 3.5.2 left them after a crash."""
    url, copies = row_of(demo, "n2")["endpoint"], []
    edit_database(demo, "n2", lambda data: copies.append(data) or data)
    for key in "abcde":
        etcdctl([url], "put", key, "x")
    index = re.compile(rb"(?<=consistent_index)\0{4}.{4}", re.DOTALL)
    edit_database(demo, "n2", lambda data: index.sub(lambda _: max(index.findall(data)), copies[0]))
    assert not etcdctl([url], "get", "e")
    for command in (["status"], ["health"], ["diagnose", "--data"], ["report"]):
        done = demo(*command, "demo")
        assert "n2 has lost writes" in done.stdout + done.stderr and "the same data" not in done.stdout, done
    with Writer([row_of(demo, "n1")["endpoint"]], pause=0.05):
        assert problems(demo, "demo")[0]["check"] == "data"
    resolve_incident("A member has skipped writes.", demo, "demo", message="^n2 has lost writes")
    assert etcdctl([url], "get", "e")


@pytest.mark.slow
def test_damaged_log(demo):
    succeed(demo, "stop", "n2", "demo")
    log = next((demo.demo / "n2" / "member" / "wal").glob("*.wal"))
    data = bytearray(log.read_bytes())
    data[200:500] = b"\xff" * 300
    log.write_bytes(data)
    started = demo("start", "n2", "demo", "--yes", "--override", "demo")
    assert started.returncode == 1 and "its WAL cannot be read" in started.stderr
    resolve_incident("The WAL of a member is damaged.", demo, "demo", message="n2")


@pytest.mark.slow
def test_emptied_disk(demo):
    succeed(demo, "stop", "n2", "demo")
    shutil.rmtree(demo.demo / "n2")
    assert "start-node" not in [finding["remedy"] for finding in problems(demo, "demo")]
    resolve_incident("The data directory of a member is gone.", demo, "demo", message="n2")


@pytest.mark.slow
def test_older_snapshot_restored(cli, tmp_path):
    saved = tmp_path / "saved.db"
    with running(tmp_path / "c", 1) as cluster:
        (member,) = cluster.procs
        cluster.etcdctl("put", "key", "value")
        cluster.etcdctl("snapshot", "save", str(saved))
        for number in range(20):
            cluster.etcdctl("put", "key", f"{number}")
        assert problems(cli, *endpoints(cluster)) == []

        def restore(*more):
            member.kill()
            shutil.rmtree(member.data_dir)
            flags = "--name", "--initial-cluster", "--initial-cluster-token", "--initial-advertise-peer-urls"
            given = [word for flag in flags for word in (flag, member.argv[member.argv.index(flag) + 1])]
            command = [str(etcd(tool="etcdutl")), "snapshot", "restore", str(saved), *given, *more]
            subprocess.run([*command, "--data-dir", str(member.data_dir)], check=True, capture_output=True)
            member.start()
            cluster.wait_healthy()

        restore()
        resolve_incident(
            "An older snapshot was restored.", cli, *endpoints(cluster), message="fell from 22 ",
            manual=lambda _: restore("--bump-revision", "1000", "--mark-compacted"),
        )  # fmt: skip


@pytest.mark.slow
def test_split_brain(cli, tmp_path):
    """https://github.com/gardener/etcd-druid/issues/1022: two leaders, and member lists that differ."""
    with running(tmp_path / "c") as cluster:
        odd = cluster.procs[2]
        odd.kill()
        # The others would stop once it tells them that they were removed.
        odd.argv[odd.argv.index("--listen-peer-urls") + 1] = f"http://127.0.0.1:{free_ports(1)[0]}"
        odd.argv.append("--force-new-cluster")
        odd.start()
        cluster.wait_healthy()

        def rejoin(_finding):
            odd.kill()
            members = json.loads(cluster.etcdctl("member", "list", "-w", "json", endpoints=cluster.urls[:1]))
            cluster.change(
                "remove", next(f"{m['ID']:x}" for m in members["members"] if m["name"] == odd.name)
            )
            cluster.change("add", odd.name, f"--peer-urls={odd.peer_url}")
            shutil.rmtree(odd.data_dir)
            odd.argv[-1:] = "--initial-cluster-state=existing", f"--listen-peer-urls={odd.peer_url}"
            odd.start()

        resolve_incident(
            "One member was restarted with `--force-new-cluster`.", cli, *endpoints(cluster),
            message="n3", manual=rejoin,
        )  # fmt: skip


@pytest.mark.slow
def test_separate_processes_with_the_same_identity(cli, tmp_path):
    """Members that are started with the default peer URL all get the same cluster ID and member ID."""
    first, second = (make_cluster(tmp_path / side / "c", 1) for side in "ab")
    (original,), (clone,) = first.procs, second.procs
    clone.argv += [
        f"--initial-advertise-peer-urls={original.peer_url}",
        f"--initial-cluster=n1={original.peer_url}",
    ]
    target = ["--endpoints", f"{original.client_url},{clone.client_url}"]
    try:
        for cluster in (first, second):
            cluster.start()
            cluster.wait_healthy()
        status = cli("status", *target, "-o", "json")
        assert (status.returncode, len(json.loads(status.stdout))) == (1, 2), status

        def keep_one(_finding):
            # The address now leads to the member that is kept.
            clone.kill()
            original.kill()
            original.argv.append(f"--listen-client-urls={original.client_url},{clone.client_url}")
            original.start()
            first.wait_healthy()

        resolve_incident(
            "Two machines run separate clusters with the same IDs.", cli, *target,
            message="different etcd processes with the same member ID", manual=keep_one,
        )  # fmt: skip
        assert len(cli.json("status", *target, "-o", "json")) == 1
    finally:
        first.close()
        second.close()
