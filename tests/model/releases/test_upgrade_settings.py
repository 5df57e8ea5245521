"""Tests the table of settings that etcd versions refuse or ignore, also against the real binaries."""

import re
import subprocess
from pathlib import Path

import pytest

from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.config_file import of_file
from etcdtui.model.settings.scripts import of_script
from etcdtui.model.settings.setting import Setting
from etcdtui.model.settings.versions import ignored, learners_allowed, refused
from tests.support.tools import binaries, missing

SCRIPT = [
    "/bin/sh",
    "-ec",
    'exec etcd --name ${HOSTNAME} --proxy="off"\n  --experimental-corrupt-check-time 1h',
]


@pytest.mark.parametrize(
    ("minor", "words"),
    [
        ((3, 5), ()),
        ((3, 6), ("--proxy (x)",)),
        ((3, 7), ("--proxy (x)", "--experimental-corrupt-check-time (x)")),
    ],
)
def test_flags_are_found_in_scripts_too(minor: tuple[int, int], words: tuple[str, ...]) -> None:
    assert refused(of_script(" ".join(SCRIPT), "x"), minor) == words


def test_unknown_file_keys_are_ignored_and_bad_values_refused() -> None:
    settings = of_file({"name": "n1", "debug": True, "logger": "capnslog"}, "/etc/etcd.yaml")
    assert refused(settings, (3, 5)) == ("logger=capnslog (/etc/etcd.yaml)",)
    assert ignored(settings, (3, 5)) == ("debug (/etc/etcd.yaml)",)
    assert refused(settings, (3, 4)) == ignored(settings, (3, 4)) == ()


@pytest.mark.parametrize(
    ("text", "release", "told"),
    [
        ("--max-concurrent-streams 9", (3, 5, 4), True),
        ("--max-concurrent-streams 9", (3, 5, 5), False),
        ("--max-concurrent-streams 9", (3, 6, 0), False),
        ("--socket-reuse-port", (3, 4, 45), True),
        ("--tls-min-version TLS1.2", (3, 5, 7), True),
        ("--tls-min-version TLS1.2", (3, 5), False),
        ("--v2-deprecation=write-only-skip-check", (3, 6, 12), True),
        ("--v2-deprecation=write-only-skip-check", (3, 6, 13), False),
        ("--v2-deprecation=not-yet", (3, 6, 13), True),
        ("--experimental-of-somebody 1", (3, 7, 0), True),
        ("--quota-backend-bytes=-1", (3, 7, 4), False),
    ],
)
def test_flag_support_depends_on_the_patch_version(text: str, release: tuple[int, ...], told: bool) -> None:
    assert bool(refused(of_argv(["etcd", *text.split()], "x"), release)) is told


def test_lowest_max_learners_setting_applies() -> None:
    two, three = (of_argv(["etcd", f"--max-learners={n}"], "x") for n in (2, 3))
    assert learners_allowed([two, three]) == 2
    assert learners_allowed([two, ()]) == learners_allowed([]) == 1


def _said(program: Path, *args: str) -> str:
    env = {"PATH": "/usr/bin:/bin"}
    done = subprocess.run([program, *args], capture_output=True, text=True, check=False, env=env)
    return done.stdout + done.stderr


@pytest.mark.slow
def test_table_matches_the_flags_of_every_installed_version() -> None:
    """Compare with ``--help``. If that differs, check whether the binary accepts the flag."""
    programs = binaries()
    if len(programs) < 2:
        missing("a second etcd", "make tools says why")
    helps = {
        version: set(re.findall(r"^\s+--([a-z][a-z0-9-]*)", _said(program, "--help"), re.MULTILINE))
        for version, program in programs.items()
    }
    names = set().union(*helps.values())
    wrong = []
    for version, program in programs.items():
        release = parse_version(version) or ()
        for name in sorted(names):
            listed = name in helps[version]
            accepted = not refused([Setting(name, "1", "", is_flag=True)], release)
            if accepted is not listed:
                # Some accepted flags are missing from the help, and some removed flags are still listed.
                listed = "flag provided but not defined" not in _said(program, f"--{name}=1", "--version")
            if accepted is not listed:
                wrong.append(f"etcd {version} {'knows' if listed else 'does not know'} --{name}")
    assert wrong == []
