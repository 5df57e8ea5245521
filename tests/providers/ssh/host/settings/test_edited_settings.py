"""Tests that editing a settings file of any style changes nothing else, and that etcd accepts it."""

import json
import random
import subprocess
import time
from pathlib import Path

import pytest

from etcdtui.model.settings.config_file import changed_file, regenerate_config, settings_of
from etcdtui.model.settings.environment import read_environment_file
from etcdtui.providers.ssh.host.settings.file_edits import changed_environment
from tests.support.etcd import free_ports
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd

NAMES = ("name", "data-dir", "initial-cluster", "initial-cluster-state", "discovery-srv", "wal-dir")
VALUES = (
    "a",
    "n",
    "12e45",
    "/srv/my data",
    "a=http://10.0.0.1:2380,b=http://[fd00::2]:2380",
    "it's #1",
    "",
    "x",
)


def yaml_value(value: str, how: random.Random) -> str:
    """Return a value in a random YAML quoting style."""
    plain = value not in ("", "n", "12e45") and "#" not in value
    return how.choice([json.dumps(value), f"'{value.replace(chr(39), chr(39) * 2)}'", *[value] * plain * 3])


def configuration_file(how: random.Random) -> str:
    """Generate a random configuration file."""
    held = {name: how.choice(VALUES) for name in how.sample(NAMES, how.randint(1, 5))}
    if how.random() < 0.2:
        return json.dumps(held, indent=how.choice([None, 2, "\t"]))
    lines = [f"{name}:{how.choice([' ', '   '])}{yaml_value(value, how)}" for name, value in held.items()]
    lines = [line + how.choice(["", "", "  # why", " "]) for line in lines]
    more = ["# name: old", "", "client-transport-security:\n  # theirs\n  cert-file: /k", "cors:",
            "log-outputs: [stderr]", "quota-backend-bytes: 8e9"]  # fmt: skip
    lines += how.sample(more, how.randint(0, 4))
    how.shuffle(lines)
    end = how.choice(["\n", "\r\n"])
    return (
        how.choice(["", f"---{end}"])
        + end.join(lines)
        + how.choice(["", end, f"{end}---{end}name: other{end}"])
    )


@pytest.mark.slow
def test_configuration_file_keeps_the_unchanged_settings() -> None:
    for seed in range(300):
        how = random.Random(seed)
        text = configuration_file(how)
        changes = {name: how.choice([*VALUES, None]) for name in how.sample(NAMES, how.randint(1, 3))}
        expected = {k: v for k, v in settings_of(text).items() if k not in changes}
        expected |= {k: v for k, v in changes.items() if v is not None}
        for changed in (changed_file, regenerate_config):
            assert settings_of(changed(text, changes)) == expected, (seed, text, changes)
        if not text.startswith("{"):
            kept = [line for line in text.splitlines() if line and line.partition(":")[0] not in changes]
            assert set(kept) <= set(changed_file(text, changes).splitlines()), (seed, text, changes)


def environment_file(how: random.Random) -> str:
    """Generate an environment file with lines that systemd accepts and some that it ignores."""
    lines = [
        "# ETCD_NAME=old", "; a \\\n  comment", "", "nonsense", "OTHER=1", "export ETCD_NAME=x",
        "ETCD_NAME=a", 'ETCD_NAME="a b"', "ETCD_NAME = a\\\n b", "ETCD_DATA_DIR='/srv/a b' ",
        "ETCD_DATA_DIR=/srv/a # b", 'ETCD_INITIAL_CLUSTER="a=http://a:2380,\\\nb=http://b:2380"',
        "ETCD_INITIAL_CLUSTER=", "ETCD_X=a\\ b\\\\",
    ]  # fmt: skip
    text = "\n".join(how.choices(lines, k=how.randint(0, 7))) + how.choice(["", "\n"])
    return text if "\\" in text else text.replace("\n", how.choice(["\n", "\r\n"]))


def test_environment_file_keeps_the_unchanged_variables() -> None:
    for seed in range(500):
        how = random.Random(seed)
        text = environment_file(how)
        changes = {name: how.choice([*VALUES, None]) for name in how.sample(NAMES, how.randint(1, 3))}
        variables = {f"ETCD_{name.upper().replace('-', '_')}": value for name, value in changes.items()}
        expected = {k: v for k, v in read_environment_file(text).items() if k not in variables}
        expected |= {k: v for k, v in variables.items() if v is not None}
        assert read_environment_file(changed_environment(text, changes)) == expected, (seed, text, changes)


@pytest.mark.parametrize("changed", [changed_file, regenerate_config])
def test_etcd_accepts_strings_that_look_like_numbers(tmp_path: Path, changed: object) -> None:
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    text = (
        f"# ours\nquota-backend-bytes: 8e9\nadvertise-client-urls: {client}\nlisten-client-urls: {client}\n"
    )
    settings = {"name": "n", "initial-cluster-token": "12e45", "initial-cluster": f"n={peer}",
                "listen-peer-urls": peer, "initial-advertise-peer-urls": peer,
                "data-dir": str(tmp_path / "data")}  # fmt: skip
    file, log = tmp_path / "etcd.yml", tmp_path / "log"
    assert callable(changed)
    file.write_text(changed(text, settings))
    with log.open("wb") as out:
        process = subprocess.Popen([etcd(), "--config-file", file], stdout=out, stderr=out)
    try:
        deadline = time.monotonic() + scaled_timeout(30)
        while "{Name:n ClientURLs" not in log.read_text():
            assert process.poll() is None and time.monotonic() < deadline, log.read_text()[-600:]
            time.sleep(0.05)
    finally:
        process.kill()
        process.wait(scaled_timeout(10))
