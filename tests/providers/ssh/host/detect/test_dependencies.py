"""A table stands in for systemctl, so this does not prove what systemd prints."""

from unittest import mock

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.observed.surroundings import FailedDependency
from etcdtui.providers.ssh.host.detect.dependencies import read_dependencies
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.service.systemd import Systemd

WAL = r"var-lib-etcd\x2dwal.mount"


def failed(**units):
    return read(**units).failed


def read(**units):
    return read_dependencies("etcd", systemctl(**units))


def systemctl(**units):
    """A unit with the value None makes the command fail."""
    units = {"etcd": "ActiveState=inactive\nRequires=a b", **units}

    def run(argv, _timeout):
        if argv[0] == "journalctl":
            return "no such image\nFailed to start a.\na.service: Failed with result 'exit-code'.\n"
        names = argv[argv.index("--") + 1 :]
        if any(units.get(name, "") is None for name in names):
            return "Failed to connect to bus: No such file or directory\n"
        return "\n\n".join(f"Id={name}\n{units.get(name, 'ActiveState=active')}" for name in names)

    return run


def service(**units):
    run = systemctl(**units)
    host = mock.Mock(etcd=DetectedService(ServiceManager.SYSTEMD, "etcd"))
    host.name = "n1"
    host.shell.run_privileged = lambda argv, timeout: mock.Mock(text=run(argv, timeout))
    return Systemd(host)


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


@pytest.mark.parametrize("unit", ["etcd", "a"])
def test_failed_systemctl_is_unknown(unit):
    assert read(**{unit: None}).unread is not None
    with pytest.raises(NodeError, match="n1: `systemctl show` has failed"):
        service(**{unit: None}).plan_start_dependencies()


def test_working_dependencies_need_no_start():
    assert read().unread is None
    assert service().plan_start_dependencies() is None


@pytest.mark.parametrize(
    ("state", "reason"),
    [("ActiveState=failed", "no such image"), ("LoadState=masked", "systemd shows it as masked")],
)
def test_failed_start_names_the_dependency(state, reason):
    error = service(a=state)._dependency_error()
    assert error.message == f"n1: etcd requires a, which does not start: {reason}"


def test_failed_start_blames_no_dependency_that_works_or_is_unknown():
    assert service()._dependency_error() is None
    assert service(a=None)._dependency_error() is None
