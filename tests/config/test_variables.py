"""Variables in configured paths, and warnings about values that are valid but probably mistakes."""

import os
import random
import subprocess
from pathlib import Path

import pytest

from etcdtui.config.load import load
from tests.config.files import complaint, write

ENDPOINTS = "profiles:\n  p:\n    kind: endpoints\n    endpoints: [a:1]\n    "
SSH = "profiles:\n  p:\n    kind: ssh\n    hosts: [a]\n    "


@pytest.fixture(autouse=True)
def variables(monkeypatch):
    monkeypatch.setattr(
        os, "environ", {**os.environ, "A": "/srv/a", "B": "b $A", "S3": "s3://x", "EMPTY": ""}
    )


def profile(tmp_path, text):
    return load(write(tmp_path, text)).profiles["p"]


def test_paths_are_expanded_like_a_shell_does(tmp_path):
    rng = random.Random(1)
    parts = ("$A", "${A}", "${B}", "$B/", "/x", "-y", "$/", ".")
    paths = ["$A" + "".join(rng.choices(parts, k=4)) for _ in range(40)]
    script = "printf '%s\\n' " + " ".join(f'"{path}"' for path in paths)
    expected = subprocess.check_output(["sh", "-c", script], env=os.environ, text=True).splitlines()
    assert [profile(tmp_path, f"{ENDPOINTS}tls: {{ca: '{path}'}}").tls.ca for path in paths] == [
        Path(line) for line in expected
    ]


@pytest.mark.parametrize(
    ("written", "expected"),
    [("$A/b", "/srv/a/b"), ("$S3/p/", "s3://x/p/"), ("s3://x$A", "s3://x/srv/a"), ("/a$$B", "/a$B")],
)
def test_snapshot_location_is_expanded(tmp_path, written, expected):
    assert profile(tmp_path, f"{ENDPOINTS}snapshots: {{to: '{written}'}}").snapshots.to == expected


def test_program_is_expanded_but_not_its_arguments(tmp_path):
    config = load(write(tmp_path, ENDPOINTS + "on_finding: {command: [$A/sh, -c, 'echo ${B}']}"))
    assert config.profiles["p"].on_finding.command == ("/srv/a/sh", "-c", "echo ${B}")
    assert not config.warnings


@pytest.mark.parametrize(
    ("path", "problem"),
    [("$NOT_SET/b", "NOT_SET is not set"), ("$EMPTY/b", "EMPTY is not set"), ("$(pwd)", "only $NAME"),
     ("${A:-x}", "only $NAME")],
)  # fmt: skip
def test_path_that_cannot_be_expanded_is_refused(tmp_path, path, problem):
    line = complaint(tmp_path, f"{ENDPOINTS}snapshots: {{to: '{path}'}}")
    assert line.startswith("config.yaml:5: profiles.p.snapshots.to: ")
    assert problem in line


def test_existing_path_with_a_dollar_sign(tmp_path):
    for name in ("$NOT_SET", "$A"):
        (tmp_path / name).mkdir()
    assert profile(tmp_path, ENDPOINTS + "snapshots: {to: $NOT_SET}").snapshots.to == f"{tmp_path}/$NOT_SET"
    (warning,) = load(write(tmp_path, ENDPOINTS + "snapshots: {to: $A}")).warnings
    assert f"{tmp_path}/$A is no longer used" in warning


@pytest.mark.parametrize(
    ("text", "warning"),
    [
        (ENDPOINTS + "groups: eu, shop", "groups (line 5): the comma is treated as part of the name; "
         "for a list, write [eu, shop]"),
        (ENDPOINTS + "user: u\n    password: ${PW}", "password (line 6): variables are not expanded"),
        (ENDPOINTS + "user: u\n    password: $PW", "use password_file or password_command"),
        (ENDPOINTS + "on_finding: {url: 'https://a/${PW}'}", "url (line 5): variables are not expanded"),
        (ENDPOINTS + "on_finding: {command: mail -s $PW ops}", "write [command, argument, ...]"),
        (ENDPOINTS + "user: u\n    password_command: [pass show etcd]", "write [command, argument, ...]"),
        (SSH + "log_file: $HOME/etcd.log", "log_file (line 5): variables are not expanded"),
        (SSH + "jump: a,b", "write [a, b]"),
    ],
)  # fmt: skip
def test_likely_mistakes_are_warned_of(tmp_path, text, warning):
    (line,) = load(write(tmp_path, text)).warnings
    assert warning in line
    assert "PW" not in line.removeprefix(str(tmp_path))


@pytest.mark.parametrize(
    "text",
    [ENDPOINTS + "user: u\n    password: pa$Sword$1", ENDPOINTS + "groups: [eu, shop]",
     SSH + "proxy_command: nc ${GATE} 22"],
)  # fmt: skip
def test_ordinary_values_are_not_warned_of(tmp_path, text):
    assert not load(write(tmp_path, text)).warnings
