"""The command lines that `health` and `diagnose` suggest."""

import shlex
from dataclasses import replace

import pytest

from etcdtui.cli.parsing.parser import build_parser
from etcdtui.cli.target import target_arguments
from etcdtui.model.findings.base import warning
from etcdtui.model.health import Remedy
from etcdtui.ops.command_lines import remedy_line
from tests.ui.scripted import healthy


def line_for(remedy: Remedy, state=None, target=("prod",)):
    return remedy_line(warning("members", "", remedy), state or healthy(), target)


@pytest.mark.parametrize(
    ("remedy", "line"),
    [
        (Remedy("start-node", "n2"), "etcdtui start n2 prod"),
        (Remedy("free-space"), "etcdtui free-space prod"),
        (Remedy("free-space", waived="defrag-target"), "etcdtui free-space prod --waive=defrag-target"),
        (Remedy("replace-member", "n2", (("diverged", "yes"),)), "etcdtui replace-member n2 prod --diverged"),
        (
            Remedy("update-peer-urls", "n2", (("peer_urls", "http://[::1]:2380"),)),
            "etcdtui update-peer-urls n2 'http://[::1]:2380' prod",
        ),
    ],
)
def test_fix_line_has_real_arguments(remedy, line):
    row = healthy().find(remedy.row)
    assert line_for(remedy._replace(row=row.key if remedy.row else "")) == line
    assert build_parser().parse_args(shlex.split(line)[1:]).profile == "prod"


@pytest.mark.parametrize("name", ["--yes", "n1", "a\x1b[2Jb", "$(reboot)"])
def test_unsafe_or_ambiguous_member_name_is_replaced_by_the_id(name):
    snapshot = healthy()
    first, row, last = snapshot.rows
    row = replace(row, member=replace(row.member, name=name))
    line = line_for(Remedy("start-node", row.key), replace(snapshot, rows=(first, row, last)))
    assert line == f"etcdtui start {row.key} prod"


@pytest.mark.parametrize(
    "target",
    [
        "prod --config '/tmp/my config.yaml' --timeout 500ms",
        "--local --dir /tmp/lab",
        "--ssh n1,n2 -J jump,inner --cacert ca.pem --cert c.pem --key k.pem --server-name etcd",
        "--endpoints https://a:2379,b:2379 --insecure-skip-tls-verify --user root",
        "--context kind -n db --statefulset etcd --tls-secret tls --helper-image busybox",
        "--context kind --static-pods",
    ],
)
def test_fix_line_selects_the_same_cluster(target):
    parser = build_parser()
    given = parser.parse_args(["diagnose", *shlex.split(target)])
    fixed = parser.parse_args(shlex.split(line_for(Remedy("defrag"), target=target_arguments(given)))[1:])
    shared = vars(given).keys() & vars(fixed).keys() - {"command", "output"}
    assert {name: getattr(fixed, name) for name in shared} == {name: getattr(given, name) for name in shared}


def test_fix_line_has_no_password():
    given = build_parser().parse_args(["diagnose", "--endpoints", "a:2379", "--user", "root:secret"])
    assert target_arguments(given)[-2:] == ["--user", "root"]
