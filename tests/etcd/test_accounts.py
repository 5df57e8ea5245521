"""The permissions that etcdtui shows are those that a real etcd enforces."""

import contextlib
import os
import subprocess
from pathlib import Path

import pytest

from etcdtui.errors import NotPermitted, Refused
from etcdtui.etcd.access import Credentials
from etcdtui.etcd.accounts import Grant, read_accounts
from etcdtui.etcd.api import ReadOnlyEtcd
from etcdtui.etcd.rpc.endpoint import PERMISSION_TYPES
from etcdtui.etcd.values import Permission
from etcdtui.model.key_names import key_name
from tests.etcd.conftest import Connect
from tests.support.etcd import running
from tests.support.tools import CURRENT, binaries, etcd

ROLES = {
    "key": [Permission("read", b"/a", b"")],
    "prefix": [Permission("readwrite", b"/a/", b"/a0"), Permission("write", b"\xfe\xff", b"\xff")],
    "range": [Permission("write", b"/a/1", b"/b"), Permission("read", b"-it's\n", b"/a")],
    "from": [Permission("read", b"/b", b"\0")],
    "all": [Permission("read", b"\0", b"\0")],
    "empty": [],
}
INVALID = [Permission("readwrite", b"", b"\0"), Permission("readwrite", b"/b", b"/a")]
"""Only old versions accept these."""
USERS = {
    **{role: [role] for role in (*ROLES, "invalid")},
    "root": ["root"], "admin": ["root", "key"], "two": ["key", "range"], "nobody": [],
}  # fmt: skip
KEYS = (b"\0", b"/", b"/a", b"/a\0", b"/a/", b"/a/1", b"/a0", b"/b", b"/b\0", b"\xfe\xff\xff", b"\xff")
VERSIONS = [
    pytest.param(version, marks=() if version.startswith(f"{CURRENT}.") else pytest.mark.long)
    for version in binaries()
]


def permits(call, *args) -> bool:
    try:
        call(*args, 20)
    except NotPermitted:
        return False
    return True


@pytest.mark.slow
@pytest.mark.parametrize("version", VERSIONS)
def test_verdicts_equal_those_of_etcd(tmp_path: Path, connect: Connect, version: str) -> None:
    with running(tmp_path, 1, version, extra=("--bcrypt-cost=4",)) as cluster:
        proc = cluster.procs[0]
        api = connect(proc)
        for role, permissions in {**ROLES, "invalid": INVALID}.items():
            api.role_add(role, 20)
            for access, key, end in permissions:
                permission = {"permType": PERMISSION_TYPES[access], "key": key, "range_end": end}
                with contextlib.suppress(Refused):
                    api.change("AuthRoleGrantPermission", 20, name=role, perm=permission)
        for user, roles in USERS.items():
            api.user_add(Credentials(user, "pw"), 20)
            for role in roles:
                api.user_grant(user, role, 20)
        before = read_accounts(api, 20)
        assert not before.is_enabled and before.allows("nobody", "write", b"/a")
        assert all(sorted(before.roles[role]) == sorted(ROLES[role]) for role in ROLES)

        # The displayed commands grant the same permissions.
        api.role_add("copy", 20)
        granted = [permission for role in ROLES.values() for permission in role]
        environment = {"PATH": f"{etcd(tool='etcdctl').parent}:{os.environ['PATH']}"}
        script = " && ".join(Grant("copy", permission).command for permission in granted)
        environment["ETCDCTL_ENDPOINTS"] = proc.client_url
        subprocess.run(["bash", "-c", script], env=environment, check=True, capture_output=True)
        assert sorted(api.role_permissions("copy", 20)) == sorted(granted)

        api.auth_enable(20)
        accounts = read_accounts(ReadOnlyEtcd(connect(proc, user=Credentials("admin", "pw"))), 20)
        assert accounts.is_enabled and accounts.users.keys() == USERS.keys()
        for user in USERS:
            own = connect(proc, user=Credentials(user, "pw"))
            real = {key: (permits(own.get, key), permits(own.put, key, b"")) for key in KEYS}
            shown = {k: (accounts.allows(user, "read", k), accounts.allows(user, "write", k)) for k in KEYS}
            assert shown == real, user
        with pytest.raises(NotPermitted, match="only a user with the role root"):
            read_accounts(connect(proc, user=Credentials("all", "pw")), 20)


def test_ranges_are_named() -> None:
    assert [Grant("r", permission).keys for role in ROLES.values() for permission in role] == [
        "key /a", "prefix /a/", "prefix \\xfe\\xff", "range [/a/1, /b)", "range [-it's\\x0a, /a)",
        "from key /b", "all keys",
    ]  # fmt: skip
    assert key_name("é\u202e".encode() + b"\\xff\xff") == "é\\xe2\\x80\\xae\\\\xff\\xff"
