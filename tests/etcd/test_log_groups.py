"""Groups of warnings, from lines in etcd's formats. tests/cli/commands/test_evidence.py runs real members."""

import json
import random

import pytest

from etcdtui.etcd.log_groups import MAX_GROUPS, group_warnings
from etcdtui.etcd.starts import parse_time, read_starts
from etcdtui.model.clues.changes import last_change
from etcdtui.model.observed.evidence import LogTopic

NOON = parse_time("2026-01-01T12:00:00.0Z")


def zap(clock, message, level="warn", **fields):
    entry = {"level": level, "ts": f"2026-01-01T{clock}.000Z", "msg": message, **fields}
    return json.dumps(entry, separators=(",", ":"))


def rejected(port, error):
    return f'rejected connection from "10.0.0.7:{port}" (error "tls: {error}", ServerName "")'


FORMATS = {
    "zap": lambda clock, port, error: zap(clock, "rejected connection", port=port, error=f"tls: {error}"),
    "3.4": lambda clock, *rest: f"2026-01-01 {clock}.000000 I | embed: {rejected(*rest)}",
    "3.4 in the journal": lambda clock, *rest: f"2026-01-01T{clock}+0000 n1 etcd[7]: {rejected(*rest)}",
    "static pod": lambda clock, *rest: f"2026-01-01T{clock}.000000001Z: {FORMATS['zap'](clock, *rest)}",
}


@pytest.mark.parametrize("line", FORMATS.values(), ids=list(FORMATS))
def test_lines_are_grouped_by_message_and_error(line):
    lines = [line("09:00:00", 1, "bad certificate"), line("12:00:00", 2, "bad certificate")]
    lines += (line(f"12:0{minute}:00", 4000 + minute, "oversized record") for minute in (1, 2, 3))
    frequent, old = group_warnings(lines)
    assert (frequent.times, frequent.is_new, old.times, old.is_new) == (3, True, 1, False)
    assert (frequent.first - NOON, frequent.last - NOON) == pytest.approx((60, 180), abs=1)
    assert "oversized record" in frequent.text and lines[-1].endswith(frequent.example)
    assert group_warnings(lines, now=NOON + 7200) == ()


def test_each_crash_counts_once_with_its_first_panic():
    run = [
        zap("12:00:00", "Running: ", "info"),
        zap("12:00:01", "disallowed v2 WAL", "panic", method="PUT"),
        zap("12:00:01", "execute job failed", "panic"),
        "panic: execute job failed",
    ]
    (crash,) = group_warnings(run * 2)
    assert (crash.topic, crash.times, crash.text) == (LogTopic.CRASH, 2, "disallowed v2 WAL (method=PUT)")


def test_error_that_stops_the_server_is_shown_once():
    lines = [
        zap("12:00:00", "failed to dial: it was removed"),
        zap("12:00:00", "server error", error="it was removed"),
        zap("12:00:00", "listener failed", "fatal", error="server is stopping"),
    ]
    assert [group.text for group in group_warnings(lines)] == ["server error: it was removed"]


def test_raft_lines_of_3_4_have_a_level():
    lines = [
        f"raft2026/01/01 12:00:00 {text}" for text in ("INFO: a1 rejected MsgVote", "WARN: a1 is behind")
    ]
    assert [group.text for group in group_warnings(lines)] == ["raft: a1 is behind"]


def test_panic_of_go_names_its_function():
    lines = ["panic: nil pointer", "", "runtime.gopanic(0x1)", "go.etcd.io/bbolt.(*Tx).page(0xc0, {0x1})"]
    assert [group.text for group in group_warnings(lines)] == ["panic: nil pointer (in bbolt.(*Tx).page)"]


def test_tokens_and_passwords_are_hidden():
    lines = [
        zap("12:00:00", "Running: ", "info", args=["etcd", "--discovery-password=s3cret"]),
        zap("12:00:00", "invalid auth token", token="s3cret.12"),
        zap("12:00:00", "unrecognized environment variable", variable="ETCD_ROOT_PASSWORD=a s3cret"),
        zap("12:00:00", "failed", error="proxy http://user:s3cret@proxy", request='password:"s3cret"'),
        "2026-01-01 12:00:00.000000 W | auth: invalid auth token: s3cret.12",
    ]
    assert len(groups := group_warnings(lines)) == 4
    assert "s3cret" not in repr((groups, read_starts(lines)))


def test_damaged_lines_never_raise():
    rng = random.Random(1)
    samples = [line("12:00:00", 1, "x") for line in FORMATS.values()]
    samples += [
        "panic: x",
        '{"msg":[],"level":"fatal","error":{}}',
        zap("12:00:00", "Running: ", args=[1, "-a"]),
    ]
    samples += [
        zap("12:00:00", "starting an etcd server", **{"snapshot-count": 5}),
        "9999-12-31 23:59:59 error",
    ]

    def damaged():
        line = rng.choice(samples)
        at = rng.randrange(len(line))
        return line[:at] + rng.choice(["", '"', "\\", "9", "\x1b", "{", "²"]) + line[at + rng.randrange(3) :]

    for _ in range(100):
        lines = [damaged() for _ in range(30)]
        groups = group_warnings(lines)
        assert len(groups) <= MAX_GROUPS and sum(group.times for group in groups) <= len(lines)
        last_change(read_starts(lines))


def test_removal_of_a_member_has_its_topic_and_its_replay_is_left_out():
    lines = [
        zap("12:00:00", "rejected stream from remote peer because it was removed"),
        zap("12:00:01", "skipped attributes update of removed member"),
        zap("12:00:01", "skipped removing already removed peer"),
    ]
    assert [group.topic for group in group_warnings(lines)] == [LogTopic.PEER_REMOVED]
