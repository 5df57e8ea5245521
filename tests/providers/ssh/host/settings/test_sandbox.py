"""Which sandboxes make a data directory read-only. The properties are written here, not shown by systemd."""

import pytest

from etcdtui.providers.ssh.host.settings.sandbox import write_block

STRICT = {"ProtectSystem": "strict"}
DATA = ("/var/lib/etcd",)


@pytest.mark.parametrize(
    ("properties", "paths", "setting"),
    [
        ({"ProtectSystem": "no", "ProtectHome": "no", "ReadOnlyPaths": ""}, DATA, ""),
        (STRICT, DATA, "ProtectSystem=strict"),
        (STRICT | {"ReadWritePaths": "/var/log -/var/lib/etcd"}, DATA, ""),
        (STRICT | {"ReadWritePaths": "/var/lib/etc"}, DATA, "ProtectSystem=strict"),
        (STRICT | {"StateDirectory": "etcd"}, DATA, ""),
        (STRICT | {"ReadWritePaths": "/ssd"}, (*DATA, "/ssd/etcd/member/snap/db"), ""),
        (STRICT | {"BindPaths": "/ssd/etcd:/var/lib/etcd:rbind"}, DATA, ""),
        ({"ProtectSystem": "full", "ProtectHome": "yes"}, DATA, ""),
        ({"ProtectHome": "yes"}, ("/home/op/etcd",), "ProtectHome=yes"),
        ({"ReadWritePaths": "/var", "ReadOnlyPaths": "/var/lib"}, DATA, "ReadOnlyPaths"),
    ],
)
def test_most_specific_path_decides(properties, paths, setting):
    assert write_block(properties, paths) == setting
