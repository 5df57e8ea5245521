"""etcd's lines are recovered from the formats that wrap them."""

import json
import re
import subprocess

import pytest

from etcdtui.etcd.log_formats import container_lines, in_wrapped_lines
from etcdtui.etcd.starts import RELEVANT_LINES

TIME = "2026-01-02T03:04:05.123456789Z"
RUNNING = '{"level":"info","ts":"2026-01-02T03:04:05.1Z","msg":"Running: ","args":["etcd","<ü>"]}'


def docker(text):
    return json.dumps({"log": text, "stream": "stderr", "time": TIME}, separators=(",", ":"))


@pytest.mark.parametrize(
    "lines",
    [
        [f"{TIME} stderr F {RUNNING}"],
        [f"{TIME} stderr P {RUNNING[:20]}", f"{TIME} stderr F {RUNNING[20:]}"],
        [docker(f"{RUNNING}\n")],
        [docker(RUNNING[:20]), docker(f"{RUNNING[20:]}\n")],
    ],
)
def test_container_log_yields_whole_lines(lines):
    assert list(container_lines(lines * 2)) == [(TIME, RUNNING)] * 2


@pytest.mark.parametrize("line", ['{"log":1,"time":2}', '{"log":"cut', '{"log":"x"}', "", RUNNING])
def test_unknown_line_stays(line):
    assert list(container_lines([line])) == [("", line)]


def test_search_on_the_host_finds_wrapped_lines():
    assert not re.search(RELEVANT_LINES, docker(RUNNING))
    argv, text = ["grep", "-E", in_wrapped_lines(RELEVANT_LINES)], f"{docker(RUNNING)}\n{RUNNING}\n"
    assert subprocess.run(argv, input=f"x\n{text}", capture_output=True, text=True, check=True).stdout == text
