"""A file system that refuses writes although it is mounted rw. Constructed evidence, not a real kernel."""

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.observed.surroundings import FileSystem, Surroundings
from tests.model.findings.evidence import incident, problems


@pytest.mark.parametrize(
    ("option", "kernel", "words", "certainty"),
    [
        ("emergency_ro", "", "the kernel has stopped", "confirmed"),
        ("errors=remount-ro", "EXT4-fs (sda): Remounting filesystem read-only", "the kernel has", "likely"),
        ("errors=remount-ro", "", "ProtectSystem", "likely"),
        ("relatime", "", "ProtectSystem", "confirmed"),
    ],
)
def test_sandbox_is_confirmed_only_if_the_kernel_cannot_be_the_cause(option, kernel, words, certainty):
    disk = FileSystem("/data", frozenset({"rw", option}), 1 << 30, 1 << 31, 0, 0)
    around = Surroundings(defined_in={"ProtectSystem": "/u"}, file_systems={"/data/etcd": disk})
    around.kernel = [(0, kernel)]
    error = "open /data/etcd/.touch: read-only file system"
    case = incident(RunState.FAILED, {"data-dir": "/data/etcd"}, surroundings=around, exit_error=error)
    first = problems(case)[0]
    assert words in first.message and first.certainty == certainty
