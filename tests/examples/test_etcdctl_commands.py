"""The examples of etcdctl's commands, and of authentication."""

import pytest

from etcdtui.exit_codes import INTERRUPTED
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]


def test_keys(shell, single):
    shell.configure("prod", prod=single.profile)
    shell.run("etcdtui put /config/mode on --profile prod")
    assert single.value("/config/mode") == "on"
    for line in ("etcdtui get /config --prefix --profile prod", "etcdtui get /config --prefix"):
        assert shell.run(line) == "/config/mode\non"

    with shell.started("etcdtui watch /config --prefix --profile prod") as terminal:
        wait_until(lambda: single.etcdctl("put", "/config/mode", "off") and "off" in terminal.picture)
        terminal.press("C-c")
        shell.finish(terminal, INTERRUPTED)

    with shell.started("etcdtui txn --interactive --profile prod") as terminal:
        for prompt, answer in (
            ("compares", 'value("/kept") = "yes"'),
            ("success", "put a 1"),
            ("failure", "put a 2"),
        ):
            terminal.wait_for(prompt)
            terminal.press(answer, "Enter", "Enter")
        assert "SUCCESS" in shell.finish(terminal)
    assert single.value("a") == "1"

    shell.run("etcdtui del /config/mode --profile prod")
    assert not single.keys("/config")
    shell.replacements["12345"] = single.revision()
    shell.run("etcdtui compaction 12345 --profile prod")
    assert "compacted" in single.refuses(single.url("n1"), "get", "a", "--rev=2")


def test_lists(shell, single):
    single.etcdctl("user", "add", "alice:secret")
    single.etcdctl("role", "add", "app")
    single.etcdctl("role", "grant-permission", "app", "read", "/app/")
    single.etcdctl("lease", "grant", "3600")

    for line in (
        "etcdtui lease list --profile prod",
        "etcdtui user list --profile prod",
        "etcdtui role get app --profile prod",
        "etcdtui member list -w table --profile prod",
    ):
        assert shell.run(line).split() == single.etcdctl(*line.split()[1:-2]).split()
    assert shell.run("etcdtui member list prod") == single.etcdctl("member", "list").strip()
    assert single.ids()["n1"] in shell.run("etcdtui endpoint status --cluster -w table --profile prod")
    assert f"{single.url('n1')} is healthy" in shell.run("etcdtui ctl --profile prod endpoint health")


@pytest.mark.usefixtures("patched_etcd")
def test_authentication(shell, single):
    url = single.url("n1")
    anonymous = {"kind": "endpoints", "endpoints": [url]}
    shell.answers["Password of etcd user root:"] = "secret1"
    (shell.home / "root.pw").write_text("secret1\n")
    (shell.home / "app.pw").write_text("secret2\n")

    for line in (
        "etcdtui auth-enable prod --password-file root.pw",
        "etcdtui auth-enable prod --password-file root.pw --new-user app --new-password-file app.pw "
        "--prefix /app/",
    ):
        shell.configure(prod=anonymous)
        shell.run(line)
        assert "user name is empty" in single.refuses(url, "get", "/kept")
        assert "yes" in single.etcdctl("--user=root:secret1", "get", "/kept")

        shell.configure(prod={**anonymous, "user": "root"})
        assert "Status: true" in shell.run("etcdtui auth status --profile prod")
        shell.run("etcdtui auth-disable prod")
        assert single.value("/kept") == "yes"
    assert "/app/" in single.etcdctl("user", "get", "app", "--detail")
