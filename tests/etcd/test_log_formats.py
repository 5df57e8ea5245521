"""etcd's lines are recovered from the formats that wrap them."""

import json
import re
import subprocess

import pytest

from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.etcd.log_formats import OTHER_COMPONENTS, container_lines, in_wrapped_lines, k0s_lines, k3s_lines
from etcdtui.etcd.starts import RELEVANT_LINES, read_starts
from etcdtui.model.distributions import Distribution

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


FATAL = '{"level":"fatal","msg":"discovery failed","error":"open C:\\\\x: \\"no\\""}'
STARTING = 'time="2026-01-02T03:04:05Z" level=info msg="Starting k3s v1.33.4+k3s1 (148243c4)"'
KLOG = 'I0102 03:04:05.678901 77 controller.go:1] "Syncing"'


def from_k0s(text, fields="component=etcd stream=stderr", level="info"):
    return f'time="2026-01-02 03:04:05" level={level} msg={json.dumps(text, ensure_ascii=False)} {fields}'


def from_host(distribution, lines):
    argv, text = ["grep", "-avE", OTHER_COMPONENTS[distribution]], "\n".join(lines)
    return subprocess.run(argv, input=text, capture_output=True, text=True, check=True).stdout.splitlines()


def etcd_start(data_dir):
    begin = f'{{"level":"info","msg":"starting an etcd server","name":"n1","data-dir":"/db/{data_dir}"}}'
    return [begin, '{"level":"info","ts":"2026-01-02T03:04:05.1Z","msg":"ready to serve client requests"}']


def test_k0s_log_yields_only_etcd():
    exited = from_k0s("Process terminated unexpectedly", "component=etcd", "error")
    other = from_k0s("panic: not etcd's", "component=kube-apiserver stream=stderr")
    lines = [
        from_k0s(RUNNING),
        other,
        from_k0s(FATAL),
        exited,
        from_k0s("x", "component=etcdMemberReconciler"),
        KLOG,
        '{"level":"warn","logger":"etcd-client","msg":"retrying of unary invoker failed"}',
    ]
    assert other not in from_host(Distribution.K0S, lines)
    assert (
        list(k0s_lines(from_host(Distribution.K0S, lines)))
        == list(k0s_lines(lines))
        == [RUNNING, FATAL, exited]
    )
    assert exit_reason(k0s_lines(lines)) == 'discovery failed: open C:\\x: "no"'


def test_temporary_etcd_of_k3s_is_no_start():
    lines = [STARTING, *etcd_start("etcd"), KLOG, STARTING, *etcd_start("etcd-tmp"), etcd_start("etcd")[0]]
    starts = read_starts(k3s_lines(from_host(Distribution.K3S, lines)))
    assert [(own.settings["data-dir"], bool(own.ready_at)) for own in starts] == [
        ("/db/etcd", True),
        ("/db/etcd", False),
    ]


@pytest.mark.parametrize(
    ("last", "reason"),
    [
        (FATAL, "discovery failed"),
        ('time="2026-01-02T03:04:06Z" level=fatal msg="bootstrap data already found"', "bootstrap data"),
        ('E0102 03:04:05.678901 77 server.go:1] "leaderelection lost"', "leaderelection lost"),
    ],
)
def test_exit_reason_of_k3s_is_that_of_its_last_run(last, reason):
    lines = from_host(Distribution.K3S, [STARTING, etcd_start("etcd-tmp")[0], last, KLOG])
    assert reason in exit_reason(k3s_lines(lines), fatal_only=True)
    assert exit_reason(k3s_lines([*lines, STARTING]), fatal_only=True) == ""
