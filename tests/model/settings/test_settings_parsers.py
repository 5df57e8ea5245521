"""Seeded property tests of the settings parsers. The judges are etcd's startup log and the shell."""

import json
import shlex
import subprocess
from random import Random

import pytest

from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.arguments import changed_flags, parse_flags
from etcdtui.model.settings.config_file import changed_file, settings_of
from etcdtui.model.settings.scripts import changed_script, of_script, script_values
from etcdtui.model.settings.setting import Setting
from etcdtui.model.settings.values import TYPES, file_values
from etcdtui.model.settings.versions import refused
from tests.support.tools import etcd, release

URLS = dict.fromkeys(
    ("listen-peer-urls", "listen-client-urls", "advertise-client-urls"), "http://127.0.0.1:0"
)


def random_settings(rng):
    return {
        "wal-dir": rng.choice(("wal", "w#1", "w=a", "fast disk", "-1w")),
        "initial-cluster-token": rng.choice(("t", "a:b", "x,y")),
        "snapshot-count": rng.randrange(1, 9999),
    }


def assert_etcd_agrees(parsed, flags, directory):
    with subprocess.Popen([etcd("3.5"), *flags], cwd=directory, env={}, stderr=subprocess.PIPE) as process:
        line = next((line for line in process.stderr if b'"starting an etcd server"' in line), None)
        process.kill()
    assert line, flags
    for name in ("wal-dir", "initial-cluster-token", "snapshot-count"):
        assert parsed[name] == str(json.loads(line)[name])


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_arguments_are_read_and_edited_as_etcd_reads_them(seed, tmp_path):
    rng, argv = Random(seed), ["etcd"]
    for name, value in (*random_settings(rng).items(), *URLS.items(), *random_settings(rng).items()):
        flag = rng.choice(("-", "--")) + name
        argv += rng.choice(([f"{flag}={value}"], [flag, str(value)])) + ["--pre-vote"] * rng.randrange(2)
    if seed % 2:
        argv = changed_flags(argv, {"wal-dir": "new", "pre-vote": None})
        assert parse_flags(argv)["wal-dir"] == "new"
    assert_etcd_agrees(parse_flags(argv), argv[1:], tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(24))
def test_files_are_read_and_edited_as_etcd_reads_them(seed, tmp_path):
    rng, text = Random(seed), "# wal-dir: old\nunused:\n  wal-dir: nested\n"
    values = random_settings(rng) | URLS
    for name, value in values.items():
        key = rng.choice((name, f'"{name}"', name.title()))
        written = rng.choice((value, json.dumps(value), repr(value), f"&{name} {value}", f"\n  {value}"))
        text += f"{key}: {written}" + rng.choice(("\n", "  # fast disk\n", "\r\n", " \n\n"))
    text = json.dumps(values, indent="\t") if seed % 5 == 0 else text
    if seed % 2:
        text = changed_file(text, {"wal-dir": "new"})
        assert settings_of(text)["wal-dir"] == "new"
    (tmp_path / "config").write_text(text)
    assert_etcd_agrees(settings_of(text), ["--config-file=config"], tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(40))
def test_scripts_are_read_and_edited_as_the_shell_reads_them(seed):
    rng, script = Random(seed), ": 'a # b' # --wal-dir=old\n: 'a # b'; printf '%s\\n' etcd"
    for name, value in random_settings(rng).items():
        written = rng.choice((f'"{value}"', f"'{value}'", shlex.quote(str(value))))
        script += rng.choice((" ", " \\\n  ", " --pre-vote ")) + rng.choice(("-", "--")) + name
        script += rng.choice(("=", " ", " \\\n ")) + written
    script += rng.choice(("", "; :", "  # --name=x", "|cat", " --debug\n:"))

    def received(text):
        return parse_flags(subprocess.check_output(["sh", "-c", text], text=True).splitlines())

    before = received(script)
    assert {setting.name: setting.value for setting in of_script(script, "")} == before
    assert received(changed_script(script, "name", "a", beside="wal-dir")) == before | {"name": "a"}
    assert received(changed_script(script, "wal-dir", "new")) == before | {"wal-dir": "new"}
    del before["wal-dir"]
    assert received(changed_script(script, "wal-dir", None)) == before


@pytest.mark.parametrize(
    "script",
    [
        "cat <<E\nwal-dir: /wal  # fast disk\nE",
        "export ETCD_WAL_DIR=/wal;",
        'A="--wal-dir=/wal" B="c"',
        "cat <<E\n wal-dir: '/wal'",
    ],
)
def test_variables_and_embedded_files_are_found_in_scripts(script):
    assert script_values(script, "wal-dir") == ["/wal"]


@pytest.mark.slow
@pytest.mark.parametrize("minor", ["3.4", "3.5", "3.6", "3.7"])
def test_etcd_knows_the_file_key_of_every_setting(minor, tmp_path):
    """etcd ignores an unknown key, but rejects a known key whose value has the wrong type."""
    unknown, version = [], parse_version(release(minor))
    for name in TYPES:
        if not refused([Setting(name, "", "", is_flag=True)], version):
            (key,) = file_values({name: None}, ())
            (tmp_path / "config").write_text(json.dumps({key: [[]], "listen-peer-urls": "stop-here"}))
            result = subprocess.run(
                [etcd(minor), "--config-file", tmp_path / "config"], capture_output=True, check=False
            )
            unknown += [name] * (b"cannot unmarshal" not in result.stderr)
    assert unknown == []
