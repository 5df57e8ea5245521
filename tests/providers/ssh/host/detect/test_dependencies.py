"""A table stands in for systemctl, so this does not prove what systemd prints."""

from etcdtui.model.observed.surroundings import FailedDependency
from etcdtui.providers.ssh.host.detect.dependencies import read_dependencies

WAL = r"var-lib-etcd\x2dwal.mount"


def failed(**units):
    return read(**units).failed


def read(**units):
    units = {"etcd": "ActiveState=inactive\nRequires=a b", **units}

    def run(argv, _timeout):
        if argv[0] == "journalctl":
            return "no such image\nFailed to start a.\na.service: Failed with result 'exit-code'.\n"
        names = argv[argv.index("--") + 1 :]
        return "\n\n".join(f"Id={name}\n{units.get(name, 'ActiveState=active')}" for name in names)

    return read_dependencies("etcd", run)


def test_failed_unit_is_found_with_its_own_last_line():
    assert failed(a="ActiveState=failed") == (FailedDependency("a", "failed", "no such image"),)
    assert failed(b="LoadState=masked\nActiveState=inactive") == (FailedDependency("b", "masked"),)


def test_search_follows_inactive_units_to_a_mount():
    for written in (WAL, '"' + WAL.replace("\\", "\\\\") + '"'):
        units = {"a": f"ActiveState=inactive\nBindsTo=etcd {written}", WAL: "ActiveState=failed"}
        assert [dependency.unit for dependency in failed(**units)] == [WAL]


def test_finished_oneshot_and_failure_behind_an_active_unit_are_harmless():
    assert failed(a="ActiveState=inactive", b="ActiveState=active\nRequires=c", c="ActiveState=failed") == ()


def test_latest_start_of_a_required_unit_is_known():
    started = "ActiveState=inactive\nInactiveExitTimestampMonotonic="
    assert read(a=f"{started}7000000", b=f"{started}2000000").last_start == 7
