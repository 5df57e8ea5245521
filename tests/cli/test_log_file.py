"""The flag --log-file and its environment variable."""

from functools import partial
from pathlib import Path

import pytest

import etcdtui
from etcdtui.cli import entrypoint, log_file
from tests.cli.command import Cli, one_line
from tests.support.etcd import free_ports


@pytest.mark.parametrize(
    ("line", "command"),
    [
        ("themes --log-file LOG", "themes"),
        ("--log-file=LOG", "launch"),
        ("--log-file LOG version", "version"),
        ("config --log-file LOG path", "config path"),
        ("ctl --log-file LOG ver", "version"),
        ("put key private --profile private --log-file LOG", "put"),
        ("snapshot status private --log-file LOG", "snapshot status"),
    ],
)
def test_log_has_versions_command_and_exit_code(cli: Cli, tmp_path: Path, line: str, command: str) -> None:
    log = tmp_path / "log"
    done = cli.here(*(word.replace("LOG", str(log)) for word in line.split()))
    first, second, *_, last = log.read_text().splitlines()
    assert f"etcdtui {etcdtui.__version__}, Python 3." in first
    assert second.endswith(f"command: {command}")
    assert last.endswith(f"exit code {done.returncode}")
    assert "private" not in log.read_text()


def test_flag_overrides_the_variable_and_runs_append(cli: Cli, tmp_path: Path) -> None:
    usual, other = tmp_path / "usual", tmp_path / "other"
    for flags in ((), (f"--log-file={other}",), ()):
        cli.here("version", *flags, ETCDTUI_LOG_FILE=str(usual))
    assert cli.here("version", ETCDTUI_LOG_FILE="").returncode == 0
    assert [log.read_text().count("exit code") for log in (usual, other)] == [2, 1]


def test_words_after_two_dashes_are_not_the_flag() -> None:
    line = ["watch", "key", "--", "tool", "--log-file", "theirs"]
    assert log_file.split(["--log-file", "ours", *line]) == (line, "ours")


@pytest.mark.parametrize("value", [(), ("",), ("/",), ("/dev/null/log",), ("~no-such-user/log",)])
def test_unusable_path_is_refused_in_one_line(cli: Cli, value: tuple[str, ...]) -> None:
    done = cli.here("themes", "--log-file", *value)
    assert (done.returncode, done.stdout) == (2, "")
    assert "--log-file" in one_line(done)


@pytest.mark.parametrize("verb", ["verify", "status"])
def test_forgotten_file_name_does_not_damage_a_snapshot(cli: Cli, tmp_path: Path, verb: str) -> None:
    snapshot = tmp_path / "backup.db"
    snapshot.write_bytes(bytes(16))
    assert cli.here("snapshot", verb, "--log-file", str(snapshot)).returncode == 2
    assert snapshot.read_bytes() == bytes(16)


@pytest.mark.parametrize("flags", [("--config", "FILE", "--log-file", "LINK"), ("--log-file", "FILE")])
def test_log_is_not_appended_to_a_configuration(cli, tmp_path, flags):
    names = {"FILE": tmp_path / "prod.yaml", "LINK": tmp_path / "link"}
    content = "# empty\n" if "--config" in flags else "profiles:\n"
    names["FILE"].write_text(content)
    names["LINK"].symlink_to(names["FILE"])
    done = cli.here("status", *(str(names.get(word, word)) for word in flags))
    assert done.returncode == 2
    assert "it is a configuration file" in one_line(done)
    assert names["FILE"].read_text() == content


def test_log_has_neither_the_password_of_a_host_nor_missing_key_files(cli, tmp_path):
    (port,) = free_ports(1)
    cli("status", "--ssh", f"op:pri:va@te@127.0.0.1:{port}", "--log-file", str(tmp_path / "log"))
    log = (tmp_path / "log").read_text()
    assert f"op:***@127.0.0.1:{port} connect" in log
    assert not [word for word in (":pri", "va@", "@te", "ignored: FileNotFoundError") if word in log]


def test_internal_error_is_logged(cli: Cli, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(entrypoint.COMMANDS, "themes", partial(getattr, entrypoint, "missing"))
    cli.here("themes", "--log-file", str(tmp_path / "log"))
    *_, error, last = (tmp_path / "log").read_text().splitlines()
    assert "internal error: AttributeError at cli.entrypoint:" in error
    assert last.endswith("exit code 70")
