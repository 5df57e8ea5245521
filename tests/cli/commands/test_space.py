"""`space` explains the size of a real database, and its last command gets the space back."""

import json
import os
import re
import shlex
from contextlib import closing

import pytest

from etcdtui.cli import main
from etcdtui.etcd.access import Credentials
from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import target
from tests.support.etcd import running

MB = 1_000_000


@pytest.fixture
def api(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    with running(tmp_path / "etcd", 1) as cluster, closing(dial(target(cluster.urls[0]))) as api:
        for number in range(2):
            api.put(b"/jobs/%d" % number, os.urandom(MB), 20)
        yield api


def space(api, capsys, *words):
    assert main(["space", "/", "--endpoints", api.target.url, *words]) == 0
    return capsys.readouterr().out


def test_history_of_overwritten_and_deleted_keys_is_counted_and_comes_back(api, capsys, tmp_path):
    for number in range(5):
        api.put(b"/state/blob", os.urandom(MB), 20)
        api.put(b"/queue/%d" % number, os.urandom(MB // 2), 20)
        api.delete(b"/queue/%d" % number, 20)

    result = json.loads(space(api, capsys, "-o", "json"))
    rows = [(row["prefix"], row["keys"], round(row["history"] / MB, 1)) for row in result["prefixes"]]
    assert rows == [("/state/", 1, 4.0), ("/queue/", 0, 2.5), ("/jobs/", 2, 0.0)]
    database = result["database"]
    assert [round(database[part] / MB, 1) for part in ("live", "history")] == [3.0, 6.5]
    assert sum(database[part] for part in ("live", "history", "overhead", "free")) == database["size"]
    assert not list((tmp_path / "cache/etcdtui").iterdir())

    text = space(api, capsys)
    assert "nothing has ever compacted" in text
    (command,) = re.findall(r"`etcdtui (.*)`", text.splitlines()[-1])
    assert main([*shlex.split(command), "--yes", "--pause", "0"]) == 0

    text = space(api, capsys).split("PREFIX")[-1]
    assert api.status(20).db_size < database["size"] - database["history"]
    assert "only deleting keys frees space" in text and "compacted" not in text


def test_user_without_the_root_role_gets_no_share_that_ignores_the_history(api, capsys):
    for _ in range(6):
        api.put(b"/state/blob", os.urandom(MB), 20)
    for name in ("root", "reader"):
        api.user_add(Credentials(name, "secret"), 20)
        api.role_add(name, 20)
        api.user_grant(name, name, 20)
    api.role_allow("reader", "read", b"/", 20)
    api.auth_enable(20)

    text = space(api, capsys, "--user", "reader:secret")
    row = next(line for line in text.splitlines() if "/jobs/" in line)
    assert "?" in row and "not checked" in text
    assert not re.search(r"\b[3-9]\d\.\d %", row)
