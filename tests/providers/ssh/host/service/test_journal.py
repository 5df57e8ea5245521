"""Parses entries in the format of ``journalctl -o json``. The lab's installations read a real journal."""

import json
import random

from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.etcd.starts import parse_time
from etcdtui.model.monitoring.log_line import read_line
from etcdtui.providers.ssh.host.service.journal import journal_lines

HEADER = "journal as JSON, zone +0530"
TIME = 1_800_000_000


def entry(message, priority="6", **fields):
    return json.dumps(
        {"__REALTIME_TIMESTAMP": f"{TIME}250000", "MESSAGE": message, "PRIORITY": priority, **fields}
    )


def test_priority_becomes_the_level_of_a_line():
    journal = [
        HEADER,
        entry("etcd Version: 3.4.23\n", PACKAGE="etcdmain"),
        entry('couldn\'t find local name "n2"', "2", PACKAGE="etcdmain"),
        entry("etcd.service: Failed with result 'exit-code'.", "4"),
    ]

    lines = list(journal_lines(journal))

    assert [read_line(line).level for line in lines] == ["info", "fatal", ""]
    assert exit_reason(lines, fatal_only=True) == 'etcdmain: couldn\'t find local name "n2"'
    assert parse_time(lines[1], "+0530") == TIME + 0.25


def test_other_messages_keep_their_text_and_can_get_a_time():
    zap = '{"level":"warn","msg":"slow"}'
    journal = [HEADER, entry(zap, PACKAGE="etcdserver"), entry(list(b"panic: \x01\nmain.go"))]

    assert list(journal_lines(journal)) == [zap, "panic: \x01", "main.go"]
    assert parse_time(list(journal_lines(journal, is_dated=True))[1]) == TIME + 0.25


def test_plain_output_is_not_parsed():
    lines = ["first", HEADER, entry("x", "2", PACKAGE="etcdmain")]
    assert list(journal_lines(lines)) == lines


def test_damaged_entry_is_kept_as_text():
    chance = random.Random(1)
    values = [None, "", "9" * 30, "-1", "x", 7, [], [300], ["a", "b"], {}, "2"]
    for _ in range(2000):
        names = chance.sample(
            ["__REALTIME_TIMESTAMP", "MESSAGE", "PRIORITY", "PACKAGE"], chance.randint(0, 4)
        )
        line = json.dumps({name: chance.choice(values) for name in names})
        line = line[: chance.choice([None, chance.randint(1, len(line))])]

        lines = list(journal_lines([HEADER, line, entry("next")]))

        assert len(lines) == 2 and lines[1] == "next", line
