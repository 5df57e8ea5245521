"""An etcdctl command line gives the same output and exit code when run with etcdtui.

The output formats are those of etcdctl 3.6, regardless of the cluster's version.
"""

import json
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import patch

import pytest

from etcdtui.cli.etcdctl.output import write
from etcdtui.etcd.access import Credentials
from etcdtui.etcd.api import EtcdWriter, Verbatim
from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import target
from tests.cli.command import Cli
from tests.cli.etcdctl.both import Both
from tests.support.etcd import EtcdCluster, etcdctl, joining, running
from tests.support.releases import USUAL
from tests.support.tools import etcd as etcd_binary
from tests.support.waiting import wait_until


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EtcdCluster]:
    with running(tmp_path_factory.mktemp("etcd"), 1, extra=("--bcrypt-cost=4",)) as found:
        yield found


@pytest.fixture
def both(cluster: EtcdCluster, cli: Cli) -> Both:
    return Both(cluster.urls, cli)


READS = r"""
get a
get a -w json
get a -w fields
get a --write-out=fields --hex
get a --hex
get a -w protobuf
get "" --prefix
get --prefix "" --keys-only
get "" --prefix --keys-only -w json
get b --prefix --limit 1 -w json
get "" --from-key --limit=2 --print-value-only
get c --from-key
get a c
get a c --order=descend
get "" --prefix --sort-by=MODIFY --order DESCEND
get "" --prefix --sort-by=value
get "" --prefix --count-only -w fields
get "" --prefix --count-only
get "" --prefix --rev 3
get "" --prefix --rev 100000
get "" --prefix --min-mod-rev 4 --keys-only
get "" --prefix --max-create-rev=3 --keys-only
get a --consistency=s
get a --consistency=x
get a b --prefix
get a --prefix --from-key
get a --order=up
get a --sort-by=size
get a -w table
get a -w yaml
get a --print-value-only -w json
get a --keys-only --count-only
get missing
get
get a --prefix=false
get a --prefix=perhaps
get a --unknown
get umlaut
get binary
get binary -w fields
get binary --hex
get a --endpoints
-w json get a
--command-timeout=10s get a
--hex --write-out fields get a
member list
member list -w table
member list -w json
member list -w json --hex
member list -w fields
member list -w fields --hex
member list -w protobuf
endpoint status
endpoint status -w table
endpoint status -w json
endpoint status -w fields
endpoint status --cluster -w table
endpoint hashkv
endpoint hashkv -w table
endpoint hashkv -w json --cluster
endpoint hashkv -w fields --rev 3
alarm list
alarm list -w json
alarm list -w fields
lease list
lease list -w json
lease timetolive 1234
lease timetolive
lease timetolive xyz
lease timetolive 1234 -w json
user list
user list -w json
user list -w fields
user get nobody
role list
role list -w fields
role get reader
role get reader -w json
role get reader -w fields
role get missing
role get root
auth status
auth status -w json
auth status -w table
"""


@pytest.fixture(scope="module")
def stocked(cluster: EtcdCluster) -> EtcdCluster:
    for line in (
        "put a 1", "put b two", "put bb 'with space'", "put a 3", "put c '<&>'", "put umlaut 'grün'",
        "put binary '\x01\x1b[31m\"'", "role add reader", "role grant-permission reader read a c",
        "role grant-permission reader readwrite --prefix bb", "role grant-permission reader write x",
        "role grant-permission reader read --from-key z",
    ):  # fmt: skip
        etcdctl(cluster.urls, *shlex.split(line))
    return cluster


@pytest.mark.slow
@pytest.mark.parametrize("line", [line for line in READS.splitlines() if line])
def test_read_commands_match_etcdctl(stocked: EtcdCluster, both: Both, line: str) -> None:
    expected = both.etcdctl(line)
    if "panic: " in both.errors:
        pytest.skip("etcdctl crashes on what this release answers")
    # Retry, because the database statistics keep changing briefly after the last write.
    while (actual := both.etcdtui(line)) != expected and (now := both.etcdctl(line)) != expected:
        expected = now
    assert actual == expected
    if expected[1]:
        assert both.errors.startswith("Error: ")


CHANGES = r"""
put a 1
put a 2 --prev-kv
put a 2 --prev-kv -w json
put a 2 --prev-kv -w fields
put a 2 -w table
put a -- -5
put -- a -5
put a < from stdin
put a
put
put a --ignore-value --prev-kv
put a x --ignore-value
put missing --ignore-value
put a 1 --lease=77
put a 1 --lease=zz
del a
del a -w json
del a --prev-kv
del a --prev-kv -w fields
del missing
del a c --range
del a --prefix
del b --from-key
del a c --prefix
del
del a b c
lease grant 60 -w fields
lease grant
lease grant soon
lease revoke 77
lease revoke
lease keep-alive 77 --once
txn < value("a") = "1"\n\nput a "new value"\nget a\n\nput b 1\n\n
txn < mod("a") = "0"\n\nput a new\n\nget a\ndel a --prev-kv\n\n
txn -w json < ver("a") > "0"\ncreate("zz") = "0"\n\nput a 'in quotes'\nget "" --prefix --limit=1\n\n\n
txn -w fields < val("a") != "1"\n\n\ndel a\n\n
txn < nonsense\n\n\n\n
txn < mod("a") = "0"\n\nwipe a\n\n\n
txn extra
compaction NOW
compaction 100000
compaction
compaction all
role add one
role add one -w json
role add reader
role delete reader
role delete missing
role grant-permission reader read k
role grant-permission reader read k l
role grant-permission reader READ --prefix k -w fields
role grant-permission reader look k
role grant-permission reader read
role revoke-permission reader a c
role revoke-permission reader missing
role revoke-permission reader --from-key z
user add one:secret
user add one --new-user-password=secret
user add one --no-password
user add one --interactive=false < secret
user add
user delete known
user delete missing
user passwd known --interactive=false < other
user grant-role known reader
user grant-role known missing
user revoke-role known reader
user get known
user get known --detail
auth enable
auth enable now
version now
"""


def start_again(api: EtcdWriter) -> None:
    """Reset the keys, users and roles to the same initial state."""
    assert isinstance(api, Verbatim)
    api.change("DeleteRange", 5, key=b"\0", range_end=b"\0")
    for name in api.ask("AuthUserList", 5).users:
        api.change("AuthUserDelete", 5, name=name)
    for name in api.ask("AuthRoleList", 5).roles:
        api.change("AuthRoleDelete", 5, role=name)
    for key, value in ((b"a", b"1"), (b"b", b"2"), (b"bb", b"3")):
        api.put(key, value, 20)
    api.change("AuthRoleAdd", 5, name="reader")
    for key, end in ((b"a", b"c"), (b"z", b"\0")):
        api.change("AuthRoleGrantPermission", 5, name="reader", perm={"key": key, "range_end": end})
    api.user_add(Credentials("known", "secret"), 5)


def without_revisions(text: str) -> str:
    """Mask revisions, versions and IDs, which differ between runs."""
    text = re.sub(r'("\w*(?:revision|raft_term|version)":)\d+', r"\1N", text)
    text = re.sub(r'("\w*(?:Revision|Version|ID)" : )-?\d+', r"\1N", text)
    return re.sub(r"(lease|compacted revision) [0-9a-f]+", r"\1 N", text)


@pytest.mark.slow
@pytest.mark.parametrize("line", [line for line in CHANGES.splitlines() if line])
def test_write_commands_match_etcdctl(cluster: EtcdCluster, both: Both, line: str) -> None:
    line, _, stdin = line.partition(" < ")
    results, api = [], dial(target(cluster.urls[0]))
    assert isinstance(api, Verbatim)
    for run in (both.etcdctl, both.etcdtui):
        start_again(api)
        now = api.ask("Range", 5, key=b"a").header.revision
        output, code = run(line.replace("NOW", str(now)), stdin.replace(r"\n", "\n"))
        results.append((without_revisions(output) if "version" not in line else "", code))
    api.close()
    assert results[1] == results[0]


def test_empty_variable_does_not_delete_everything(cluster: EtcdCluster, both: Both, cli: Cli) -> None:
    both.etcdctl("del --prefix ''")
    both.etcdctl("put keep 1")
    assert both.etcdtui("del --prefix ''")[1] == 3
    assert "deletes every key; override with --override=" in both.errors
    both.etcdctl("put /registry/pods/a 1")
    for line in ("del --prefix /registry/", "del / 0 --range", "auth enable"):
        assert both.etcdtui(line)[1] == 3
        assert "Kubernetes" in both.errors
    assert both.etcdctl("get --prefix '' --print-value-only")[0] == "1\n1\n"
    name = cluster.urls[0].removeprefix("http://")
    assert both.etcdtui(f"del --prefix /registry/ --override={name}") == ("1\n", 0)
    assert both.etcdtui(f"del --prefix '' --override={name}") == ("1\n", 0)


def test_changes_are_audited_without_values(both: Both, cli: Cli) -> None:
    both.etcdtui("put /app/mode secret-value")
    both.etcdtui("user add anna:secret-password")
    both.etcdctl("user delete anna")
    records = [json.loads(line) for line in cli.audit.read_text().splitlines()]
    assert [(r["action"], r["phase"], r["outcome"], r["call"]) for r in records] == [
        ("Put", "begin", None, "Put /app/mode"),
        ("Put", "end", "done", "Put /app/mode"),
        ("AuthUserAdd", "begin", None, "UserAdd anna"),
        ("AuthUserAdd", "end", "done", "UserAdd anna"),
    ]
    assert "secret" not in cli.audit.read_text()


def test_cluster_comes_from_a_profile(cluster: EtcdCluster, both: Both, cli: Cli) -> None:
    both.etcdctl("put a 1")
    profile = f"{{kind: endpoints, endpoints: [{cluster.urls[0]}], read_only: true}}"
    cli.config(f"default: prod\nprofiles:\n  prod: {profile}\n")
    nowhere = "127.0.0.1:1"
    assert both.etcdtui("get a --profile prod", ETCDCTL_ENDPOINTS=nowhere) == ("a\n1\n", 0)
    assert both.etcdtui("get a", ETCDCTL_ENDPOINTS="") == ("a\n1\n", 0)
    # ETCDCTL_ENDPOINTS takes precedence over the default profile.
    assert both.etcdtui("get a", ETCDCTL_ENDPOINTS=nowhere)[1] == 1
    for line in ("put a 2", "del a", "lease grant 5", "user add x:y", "member remove 1", "ctl defrag"):
        assert both.etcdtui(f"{line} --profile prod") == ("", 3)
        assert "prod is read-only" in both.errors


def test_dead_endpoint_is_skipped(cluster: EtcdCluster, both: Both) -> None:
    both.urls = ["127.0.0.1:1", cluster.urls[0]]
    assert both.etcdtui("put a 1") == ("OK\n", 0)
    assert both.etcdtui("get a") == ("a\n1\n", 0)


def test_terminal_gets_no_control_characters(capsys: pytest.CaptureFixture[str]) -> None:
    with patch.object(sys.stdout, "isatty", return_value=True):
        write([b"a\x1b[31mb\tc"])
    assert capsys.readouterr().out == "a\N{REPLACEMENT CHARACTER}[31mb\tc\n"


@pytest.mark.slow
@pytest.mark.parametrize("flags", ["", "-w json", "-w fields", "--prev-kv --prefix", "--hex"])
def test_watch_output_matches_etcdctl(cluster: EtcdCluster, both: Both, cli: Cli, flags: str) -> None:
    """Both watches start at the same revision, so they see the same events."""
    revision = json.loads(both.etcdctl("put wa 0 -w json")[0])["header"]["revision"] + 1
    line = [*shlex.split(f"watch wa {flags}"), f"--rev={revision}", f"--endpoints={cluster.urls[0]}"]
    both.etcdctl("put wa 1")
    both.etcdctl("del wa")
    items = []
    for command in ([str(etcd_binary(USUAL, "etcdctl"))], [sys.executable, "-m", "etcdtui"]):
        with subprocess.Popen([*command, *line], stdout=subprocess.PIPE, env=cli.environ()) as watching:
            assert watching.stdout is not None
            text = b""
            # Read until the deletion, which is the last event.
            while b"DELETE" not in text and b'"type":1' not in text:
                text += watching.stdout.readline()
            watching.terminate()
            items.append(text)
    assert items[0] == items[1]


def test_watch_runs_a_command(both: Both, tmp_path: Path) -> None:
    revision = json.loads(both.etcdctl("put we 'a b' -w json")[0])["header"]["revision"]
    file = tmp_path / "seen"
    script = (
        f"echo $ETCD_WATCH_REVISION $ETCD_WATCH_EVENT_TYPE $ETCD_WATCH_KEY $ETCD_WATCH_VALUE >>{file}; exit 7"
    )
    for run in (both.etcdctl, both.etcdtui):
        assert run(f"watch we --rev={revision} -- sh -c '{script}'")[1] == 1
    first, second = file.read_text().splitlines()
    assert first == second


def test_watch_of_a_compacted_revision_fails_like_etcdctl(both: Both) -> None:
    revision = json.loads(both.etcdctl("put wc 1 -w json")[0])["header"]["revision"]
    both.etcdctl("put wc 2")
    both.etcdctl(f"compaction {revision + 1}")
    line = f"watch wc --rev={revision}"
    assert both.etcdtui(line) == both.etcdctl(line)
    assert both.errors


@pytest.mark.slow
def test_lease_commands_match_etcdctl(both: Both) -> None:
    lease = both.etcdctl("lease grant 600")[0].split()[1]
    both.etcdctl(f"put leased 1 --lease={lease}")
    for line in (
        f"lease timetolive {lease} --keys", f"lease timetolive {lease} --keys -w json",
        f"lease timetolive {lease} -w fields --hex", f"lease keep-alive {lease} --once",
        f"lease keep-alive {lease} --once -w json", "lease list -w fields", "lease list --hex -w fields",
        "get leased -w fields --hex",
    ):  # fmt: skip
        expected, code = both.etcdctl(line)
        remaining = re.compile(r"(remaining\(|ttl\":|\"TTL\" : )\d+")
        output, ours = both.etcdtui(line)
        assert (remaining.sub(r"\1", output), ours) == (remaining.sub(r"\1", expected), code)
    assert both.etcdtui(f"lease revoke {lease}") == (f"lease {lease} revoked\n", 0)
    assert both.etcdtui("get leased") == ("", 0)


@pytest.mark.slow
def test_runbook_changes_members(tmp_path: Path, cli: Cli) -> None:
    """Runs a typical member replacement runbook, plus a removal that would break the quorum."""
    with running(tmp_path / "etcd", 3) as cluster:
        both = Both(cluster.urls, cli)
        leader = cluster.leader()
        followers = [proc for proc in cluster.procs if proc is not leader]
        ids = {
            m["name"]: f"{m['ID']:x}" for m in json.loads(both.etcdctl("member list -w json")[0])["members"]
        }
        output, code = both.etcdtui(f"move-leader {ids[followers[0].name]}")
        assert (output, code) == (
            f"Leadership transferred from {ids[leader.name]} to {ids[followers[0].name]}\n", 0,
        )  # fmt: skip
        followers[1].kill()
        assert both.etcdtui(f"member remove {ids[leader.name]}")[1] == 3
        assert "--override=" in both.errors
        output, code = both.etcdtui(f"member remove {ids[followers[1].name]}")
        assert code == 0, both.errors
        assert re.fullmatch(rf"Member +{ids[followers[1].name]} removed from cluster +[0-9a-f]+\n", output)
        both.urls = [proc.client_url for proc in cluster.procs if proc.alive()]
        new = "http://127.0.0.1:9"
        output, code = both.etcdtui(f"member add n9 --learner --peer-urls={new}")
        assert code == 0, both.errors
        assert "added as learner to cluster" in output.splitlines()[0]
        assert output.splitlines()[2:] == [
            'ETCD_NAME="n9"',
            next(line for line in output.splitlines() if line.startswith("ETCD_INITIAL_CLUSTER=")),
            f'ETCD_INITIAL_ADVERTISE_PEER_URLS="{new}"',
            'ETCD_INITIAL_CLUSTER_STATE="existing"',
        ]
        assert both.etcdtui("member list") == both.etcdctl("member list")
        learner = next(
            line.split(",")[0] for line in both.etcdctl("member list")[0].splitlines() if ":9," in line
        )
        assert both.etcdtui("defrag --cluster")[1] == 3  # refused, because the learner has not started
        assert both.etcdtui(f"member remove {learner}")[1] == 0
        output, code = both.etcdtui("defrag --cluster")
        assert code == 0, both.errors
        assert output.count("Finished defragmenting etcd member[") == 2


def test_snapshot_is_saved_as_by_etcdctl(both: Both, tmp_path: Path) -> None:
    def has_storage_version() -> bool:
        status = json.loads(both.etcdctl("endpoint status -w json")[0])[0]["Status"]
        minor = status["version"].rpartition(".")[0]
        return minor in ("3.4", "3.5") or status.get("storageVersion") == f"{minor}.0"

    # A new member can take seconds to store it. Until then its status says 3.5.0, and etcdctl prints none.
    wait_until(has_storage_version)
    line = f"snapshot save {tmp_path}/a.db"
    assert both.etcdtui(line) == both.etcdctl(line)


def test_lone_member_is_defragmented(both: Both) -> None:
    output, code = both.etcdtui("defrag")
    assert (output.split(". took")[0], code) == (f"Finished defragmenting etcd member[{both.urls[0]}]", 0)


def test_discovery_srv_variable_is_refused_instead_of_using_the_default_endpoint(cli: Cli) -> None:
    done = cli("get", "x", ETCDCTL_DISCOVERY_SRV="example.com")
    assert (done.returncode, "set ETCDCTL_ENDPOINTS" in done.stderr) == (128, True), done.stderr


@pytest.mark.parametrize("form", ["json", "fields", "table"])
def test_formats_of_endpoint_health(both, form):
    def without_time(answer):
        return re.sub(r"[\d.]+[mµ]?s|[ -]", "", answer[0]), answer[1]

    line = f"endpoint health -w {form}"
    assert without_time(both.etcdtui(line)) == without_time(both.etcdctl(line))


@pytest.mark.parametrize(
    "text", [r"\n\t\\\"\x80\101\u00e9\U0001F600", r"C:\data", r"\777", r"\UFFFFFFFF", r"\x1"]
)
def test_escapes_in_a_transaction(both, text):
    script = f'\nput escaped "{text}"\nget escaped\n\n\n'
    assert both.etcdtui("txn", script) == both.etcdctl("txn", script)
    both.etcdctl("del escaped")


@pytest.mark.slow
def test_offline_snapshot_command_ignores_the_client_flags(both, cli, tmp_path):
    both.etcdctl(f"snapshot save {tmp_path}/s.db")
    flags = ("--endpoints", "127.0.0.1:1", "--cacert=ca.pem", "--debug", "-w", "json")
    status = json.loads(cli.process("ctl", *flags, "snapshot", "status", f"{tmp_path}/s.db").stdout)
    assert status["totalSize"] == (tmp_path / "s.db").stat().st_size - 32


@pytest.mark.slow
def test_learner_is_updated_and_promoted(cli, tmp_path):
    with running(tmp_path / "etcd", 1, USUAL) as cluster:
        both = Both(cluster.urls, cli)
        learner = joining(cluster, "new")
        added, _ = both.etcdctl("member add new --learner --peer-urls=http://127.0.0.1:1")
        member = added.split()[1]

        assert (
            f"{member} updated in"
            in both.etcdtui(f"member update {member} --peer-urls={learner.peer_url}")[0]
        ), both.errors
        learner.start()
        wait_until(lambda: learner.client_url in both.etcdctl("member list")[0])
        assert f"{member} promoted in" in both.etcdtui(f"member promote {member}")[0], both.errors
        assert f"{learner.peer_url}, {learner.client_url}, false" in both.etcdctl("member list")[0]
        assert both.etcdtui(f"member promote {member}") == both.etcdctl(f"member promote {member}")
