"""The paths that the commands of a unit remove."""

import pytest

from etcdtui.providers.ssh.host.detect.removals import removals

DATA = "/var/lib/etcd"


@pytest.mark.parametrize(
    ("argv", "script", "expected"),
    [
        (("/bin/rm", "-rf", "${ETCD_DATA_DIR}/member"), "", [(f"{DATA}/member", True)]),
        (("/bin/sh", "-c", f"cd {DATA} && sudo rm -rf member; exec etcd"), "", [(f"{DATA}/member", True)]),
        (("/bin/mv", DATA, "/backup"), "", [(DATA, True)]),
        (("/bin/find", DATA, "-mindepth", "1", "-delete"), "", [(DATA, True)]),
        (("/opt/pre", DATA), '#!/bin/sh\nD=$1\nrm -rf "$D"/*\n', [(f"{DATA}/*", True)]),
        (("/opt/pre",), f"#!/bin/sh\nif is_new; then\n rm -rf {DATA}\nfi\n", [(DATA, False)]),
        (("/usr/bin/docker", "rm", "-f", "etcd1"), "", []),
        (("/bin/find", DATA, "-name", "*.tmp", "-delete"), "", []),
        (("/opt/pre",), f'#!/bin/sh\n# rm -rf {DATA}\nrm -rf "$UNSET"/*\nchown etcd {DATA}\n', []),
    ],
)
def test_removed_paths(argv, script, expected):
    assert list(removals(argv, script, {"ETCD_DATA_DIR": DATA}, "/")) == expected
