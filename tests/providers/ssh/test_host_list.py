"""Hosts that the operator names for a new member. They are aliases of one real sshd, and have no etcd."""

import contextlib
import json

import pytest

from etcdtui.config import writer
from etcdtui.errors import OptionNeeded, UsageError
from etcdtui.providers.factory import open_provider
from tests.labs.hosts.opened import Answers
from tests.support.etcd import free_ports
from tests.support.sshd import USER, keygen, sshds


@pytest.fixture
def file(tmp_path):
    """Yield a configuration with the host `old`. Only `new` has a host key that is not known yet."""
    with sshds(tmp_path) as (server,):
        server.authorize(keygen(tmp_path / "key"))
        (tmp_path / "known").write_text(server.known_hosts_line)
        (tmp_path / "ssh").write_text(
            f"Host new\n HostKeyAlias new\nHost closed\n Port {free_ports(1)[0]}\n"
            f"Host *\n HostName 127.0.0.1\n Port {server.port}\n User {USER}\n StrictHostKeyChecking ask\n"
        )
        keys = {
            "kind": "ssh", "hosts": ["old"], "sudo": False, "ssh_config": f"{tmp_path}/ssh",
            "identity_file": f"{tmp_path}/key", "known_hosts": f"{tmp_path}/known",
            "host_settings": {name: {"pid_file": f"{tmp_path}/{name}.pid"} for name in ("old", "new")},
        }  # fmt: skip
        path = tmp_path / "config.yaml"
        path.write_text(f"# ours\n{json.dumps({'profiles': {'prod': keys}})}\n")
        path.chmod(0o600)
        yield path


@contextlib.contextmanager
def host_access(file, prompter=None):
    profile = writer.with_values(file, "prod", {})[0].profile
    with contextlib.closing(open_provider(profile, prompter=prompter)) as provider:
        provider.connect(30)
        yield provider.host_access


def test_host_is_saved_only_by_its_step_and_the_old_one_can_then_leave(file):
    before = file.read_text()
    prompter = Answers(accept=True)
    with host_access(file, prompter) as access:
        assert access.plan_drop_host("old") is None

        assert access.take_hosts([f"{USER}@new"]) == ["new"]
        assert len(prompter.prompts) == 1
        add = access.plan_add_host(access.unlisted_entry("new"))
        assert file.read_text() == before

        for _ in range(2):
            add.run()
            saved = writer.saved_keys(file, "prod")
            assert (saved["hosts"], saved["discover"]) == (["old", f"{USER}@new"], True)
        assert not access.unlisted_entry("new")

        access.plan_drop_host("old").run()
        assert list(access.hosts()) == ["new"]
    assert writer.saved_keys(file, "prod")["hosts"] == [f"{USER}@new"]
    assert file.read_text().startswith("# ours\n")


def test_failed_login_or_a_second_name_adds_no_host(file):
    prompter = Answers(accept=False)
    with host_access(file, prompter) as access:
        for text in ("closed", "new", "new"):
            with pytest.raises(OptionNeeded, match=f"cannot log in: .*{text}"):
                access.take_hosts([text])
        assert len(prompter.prompts) == 2

        with pytest.raises(UsageError, match=f"already reaches old as {USER}@old"):
            access.take_hosts(["other@old"])
        assert access.take_hosts(["twin"]) == ["old"]
        assert list(access.hosts()) == ["old"]


def test_file_that_cannot_be_edited_leaves_a_task(file):
    with host_access(file, Answers(accept=True)) as access:
        access.take_hosts(["new"])
        file.write_text("profiles: {}\n")

        (note,) = access.plan_add_host("new").run().notes
        assert note.text.startswith("add new to `hosts` of the profile yourself")
        assert list(access.hosts()) == ["old", "new"]
