"""`etcdtui ctl` parses command lines like etcdctl. The real etcdctl is the reference."""

import json
import os
import random
import re
import shlex
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.cli.etcdctl.go_text import go_integer
from etcdtui.cli.etcdctl.lines import LineError
from etcdtui.cli.parsing.parser import build_parser
from tests.cli.command import Cli
from tests.cli.etcdctl.both import Both
from tests.support.etcd import EtcdCluster, etcdctl, running
from tests.support.releases import BUILT
from tests.support.tools import etcd as etcd_binary

SEED = int(os.environ.get("ETCDCTL_LINES_SEED", "7"))
COUNT = int(os.environ.get("ETCDCTL_LINES", "60"))


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EtcdCluster]:
    with running(tmp_path_factory.mktemp("etcd"), 1) as found:
        for line in ("put a 1", "put ab two", "put b '<&>'", "role add reader"):
            etcdctl(found.urls, *shlex.split(line))
        yield found


@pytest.fixture
def both(cluster: EtcdCluster, cli: Cli) -> Both:
    return Both(cluster.urls, cli)


FORMS = ("simple", "json", "fields", "table", "protobuf", "yaml")
GLOBAL = {
    "-w": FORMS, "--write-out": FORMS, "--hex": (), "--debug": ("false",), "--insecure-transport": (),
    "--command-timeout": ("9s", "1m", "5"), "--dial-timeout": ("3s", "2"), "--keepalive-time": ("2s",),
    "--unknown": ("1",),
}  # fmt: skip
"""Global flags with sample values. Boolean flags have no values."""
RANGE = {
    "--prefix": (), "--from-key": (), "--limit": ("1", "0x1", "x"), "--keys-only": (), "--rev": ("0", "2"),
    "--order": ("descend", "up"), "--sort-by": ("key", "VALUE"), "--consistency": ("l", "s", "x"),
    "--print-value-only": (), "--count-only": (),
}  # fmt: skip
COMMANDS: tuple[tuple[str, dict[str, tuple[str, ...]]], ...] = (
    ("get a", RANGE), ("get a b", RANGE), ("get", RANGE), ("member list", {}),
    ("endpoint hashkv", {"--cluster": ()}),
    ("lease list", {}), ("lease timetolive 12", {"--keys": ()}), ("role get reader", {}), ("role list", {}),
    ("user list", {}), ("alarm list", {}), ("auth status", {}),
)  # fmt: skip
SWITCH = ("", "", "=true", "=false", "=F", "=1", "=no")


def generated(random: random.Random) -> tuple[str, dict[str, str]]:
    """Return a random command line, and environment variables for some flags that it omits."""
    command, own = random.choice(COMMANDS)
    words = command.split()
    last = len(words) if len(words) == 1 or words[0] == "get" else 2
    # Command names can be abbreviated to a unique prefix.
    words = [word[:4] if i < min(last, 2) and word != words[-1] and random.random() < 0.2 else word
             for i, word in enumerate(words)]  # fmt: skip
    given = [
        (_written(random, flag, values), flag in own)
        for flag, values in (GLOBAL | own).items()
        if random.random() < (0.3 if flag in own else 0.12)
    ]
    for flag, is_own in given:
        # etcdctl accepts a command's own flags only after the command.
        first = 0 if not is_own else 1 if words[-1] == "get" or command.startswith("get") else 2
        after = [at for at in range(len(words) + 1) if at >= _position(words, first)]
        words.insert(random.choice(after), flag)
    line, variables = " ".join(words), {}
    if random.random() < 0.3 and "--write-out" not in line and "-w" not in line:
        variables["ETCDCTL_WRITE_OUT"] = random.choice(FORMS)
    if random.random() < 0.2 and "--hex" not in line:
        variables["ETCDCTL_HEX"] = random.choice(("true", "0"))
    return line, variables


def _position(words: list[str], count: int) -> int:
    """Return the index just after the first `count` words that are not flags."""
    seen = 0
    for at, word in enumerate(words):
        if seen == count:
            return at
        seen += not word.startswith("-")
    return len(words)


def _written(random: random.Random, flag: str, values: tuple[str, ...]) -> str:
    if not values:
        return flag + random.choice(SWITCH)
    value = random.choice(values)
    between = ("=", " ", "") if len(flag) == 2 else ("=", " ") if flag != "--debug" else ("=",)
    return f"{flag}{random.choice(between)}{value}"


@pytest.mark.slow
@pytest.mark.timeout(600)
def test_random_command_lines_are_parsed_like_etcdctl(cluster: EtcdCluster, both: Both) -> None:
    chance, wrong = random.Random(SEED), []
    for _ in range(COUNT):
        line, variables = generated(chance)
        expected = both.etcdctl(line, **variables)
        if "panic: " in both.errors:
            continue
        output = both.etcdtui(f"ctl {line}", **variables)
        if output != expected:
            wrong.append(f"{variables} {line}\n  etcdctl: {expected}\n  etcdtui: {output} {both.errors}")
    assert not wrong, "\n".join(wrong)


HELP = re.compile(r"^ +(?:(-\w), )?(--[a-z][\w-]+)", re.M)

COMMANDS_WITH_FLAGS = (
    "get, put, del, txn, watch, compaction, lease timetolive, lease keep-alive, endpoint hashkv, member add, "
    "member update, member list, user add, user get, user passwd, role grant-permission, defrag, "
    "snapshot save, role revoke-permission"
)


def flags_of(binary: Path, *words: str) -> set[str]:
    """Return the flags that an etcdctl binary's help lists for a command."""
    done = subprocess.run(
        [binary, *words], capture_output=True, text=True, env={"ETCDCTL_API": "3"}, check=False
    )
    return {flag for item in HELP.findall(done.stdout) for flag in item if flag}


@pytest.mark.slow
@pytest.mark.parametrize("release", ["3.4", *BUILT])
def test_every_flag_of_every_release_is_known(release: str) -> None:
    binary = etcd_binary(release, "etcdctl")
    shared = flags_of(binary, "get", "--help") | flags_of(binary, "options")
    assert {"--endpoints", "--cacert", "-w"} <= shared
    parser = build_parser("ctl")
    for command in COMMANDS_WITH_FLAGS.split(", "):
        own = flags_of(binary, *command.split(), "--help") - {"-h", "--help"}
        for flag in own | (shared - {"-h", "--help"} if command == "get" else set()):
            try:
                parser.parse_args(["ctl", *command.split(), f"{flag}=?"])
            except LineError as error:
                assert "unknown flag" not in str(error), command


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("lock job ./run.sh", "lock is not available: use etcdctl itself, with `command etcdctl lock`"),
        ("--endpoints=x:1 check perf --load=s", "check is not available: `etcdtui diagnose`"),
        ("ls /", "that is etcd's API v2, use get KEY --prefix --keys-only"),
        ("gte a", 'unknown command "gte" for "etcdctl"; did you mean get?'),
        ("-d example.org get a", "-d is not available: specify the endpoints with --endpoints"),
        ("defrag --data-dir=x", "--data-dir is not available: stop the member and run `etcdutl defrag"),
        ("nowhere get a", "unknown profile 'nowhere'"),
        ("prod get a --profile=test", "profile prod and --profile test cannot be combined"),
    ],
)
def test_unsupported_commands_get_a_one_line_error(cli: Cli, line: str, words: str) -> None:
    done = cli("ctl", *shlex.split(line))
    assert done.returncode in (1, 2)
    assert done.stderr.startswith("Error: ")
    assert done.stderr.count("\n") == 1
    assert words in done.stderr


def test_profile_can_precede_the_command(cluster: EtcdCluster, both: Both, cli: Cli) -> None:
    cli.config(f"profiles:\n  us: {{kind: endpoints, endpoints: [{cluster.urls[0]}]}}\n")
    for line in ("us get a", "-w simple us get a", "--profile us get a"):
        assert both.etcdtui(f"ctl {line}", ETCDCTL_ENDPOINTS="127.0.0.1:1") == ("a\n1\n", 0)


@pytest.mark.parametrize(
    ("text", "number"), [("12", 12), ("-3", -3), ("0x1f", 31), ("010", 8), ("0", 0), ("1_000", 1000)]
)
def test_integers_are_parsed_like_go(text: str, number: int) -> None:
    assert go_integer(text) == number


@pytest.mark.parametrize("text", ["", " 1", "08", "1.5", "x"])
def test_other_integers_are_refused(text: str) -> None:
    with pytest.raises(ValueError, match=r"."):
        go_integer(text)


@pytest.mark.parametrize(
    "line", ["snapshot save backup", "--dial-timeout=9s snap save sub/a.db --command-timeout 50s"]
)
def test_snapshots_are_saved_and_read(
    both: Both, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, line: str
) -> None:
    monkeypatch.chdir(tmp_path)
    file = next(word for word in line.split() if word in ("backup", "sub/a.db"))
    output, code = both.etcdtui(f"ctl {line}")
    # Compare only the first line, because a freshly started server does not report its version yet.
    assert (output.splitlines()[0], code) == (f"Snapshot saved at {file}", 0)
    assert both.etcdctl(f"snapshot save {tmp_path}/other")[1] == 0
    assert both.etcdtui("ctl snapshot save")[1] == both.etcdctl("snapshot save")[1] == 128
    assert (tmp_path / file).stat().st_size == (tmp_path / "other").stat().st_size


@pytest.mark.parametrize(
    ("line", "words"), [("del gone", "the keys may be gone"), ("put gone 2", "the key may have been written")]
)
def test_write_without_a_response_is_reported_as_unknown(
    cluster: EtcdCluster, both: Both, cli: Cli, line: str, words: str
) -> None:
    both.etcdctl("put gone 1")
    cluster.procs[0].freeze()
    try:
        assert both.etcdtui(f"ctl --command-timeout=1s {line}") == ("", 1)
    finally:
        cluster.procs[0].thaw()
    assert both.errors.startswith(f"Error: {words}: no answer within 1 s")
    assert "failed" not in both.errors
    assert json.loads(cli.audit.read_text().splitlines()[-1])["outcome"] == "unknown"


def test_endpoints_given_with_a_profile_must_belong_to_it(cluster: EtcdCluster, both: Both, cli: Cli) -> None:
    """A command meant for one cluster must not change another cluster or send it the credentials."""
    cli.config(f"profiles:\n  prod: {{kind: endpoints, endpoints: ['{cluster.urls[0]}']}}\n")
    host = cluster.urls[0].removeprefix("http://")
    line = f"--endpoints={host} --cacert=/etc/kubernetes/pki/etcd/ca.crt get a"
    assert both.etcdtui(f"ctl --profile prod {line}") == ("a\n1\n", 0)
    for line in ("del a", "member remove 1", "defrag", "snapshot save x", "endpoint status"):
        assert both.etcdtui(f"ctl prod --endpoints=127.0.0.1:9 {line}") == ("", 128)
        assert "127.0.0.1:9 is not an endpoint of prod: omit --endpoints, or use " in both.errors
    assert both.etcdtui("ctl prod --user=root:x get a") == ("", 128)
    assert both.etcdtui(f"ctl --endpoints=127.0.0.1:1 --endpoints {host} get a") == ("a\n1\n", 0)


def test_invalid_watch_input_is_reported_like_etcdctl(both: Both) -> None:
    for line, stdin, variables in (
        ("watch -i", "get a\nwatch\n", {}),
        ("watch a", "", {"ETCDCTL_WATCH_RANGE_END": "b"}),
        ("watch a", "", {"ETCDCTL_WATCH_KEY": "b"}),
    ):
        expected = both.etcdctl(line, stdin, **variables)
        messages = both.errors.splitlines()
        assert both.etcdtui(f"ctl {line}", stdin, **variables) == expected
        assert both.errors.splitlines() == messages
