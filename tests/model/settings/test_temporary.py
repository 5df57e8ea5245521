"""The command line of a temporary etcd."""

import subprocess

import pytest

from etcdtui.model.settings.arguments import of_argv, parse_flags
from etcdtui.model.settings.effective import Launch
from etcdtui.model.settings.environment import of_environment
from etcdtui.model.settings.temporary import Place, isolation, temporary_flags
from tests.support.tools import etcd, release
from tests.support.waiting import wait_until

QUOTA = "quota-backend-bytes"
FLAG = of_argv(["etcd", f"--{QUOTA}", "8000", "--max-txn-ops=500", "--wal-dir=/wal"], "unit")
VARIABLE = of_environment({"ETCD_QUOTA_BACKEND_BYTES": "8000", "ETCD_MAX_TXN_OPS": "500"}, "file")


def limits(launch, version="3.6.17"):
    flags = parse_flags(["etcd", *temporary_flags("n1", Place("data"), launch.effective(), version)])
    return dict(flags.items() - isolation("n1", Place("data")).items())


@pytest.mark.parametrize(
    "launch",
    [
        Launch(FLAG),
        Launch(VARIABLE),
        Launch(
            of_environment({"ETCD_MAX_REQUEST_BYTES": "1"}, "ignored"),
            config_path="/etc/etcd.yaml",
            config_text=f"{QUOTA}: 8000\nmax-txn-ops: 500\nwal-dir: /wal\n",
        ),
    ],
)
def test_only_the_limits_are_carried_over_from_every_source(launch):
    assert limits(launch) == {QUOTA: "8000", "max-txn-ops": "500"}


@pytest.mark.parametrize(
    "launch",
    [
        Launch(),
        Launch(FLAG, is_complete=False),
        Launch(of_environment({"ETCD_QUOTA_BACKEND_BYTES": "8GB"}, "file")),
        Launch(of_environment({"ETCD_QUOTA_BACKEND_BYTES": "$(QUOTA)"}, "pod")),
        Launch(FLAG, config_path="/unreadable.yaml"),
    ],
)
def test_uncertain_quota_is_disabled(launch):
    assert limits(launch)[QUOTA] == "-1"


@pytest.mark.slow
@pytest.mark.parametrize("version", ["3.4", "3.5", "3.6", "3.7"])
def test_etcd_starts_with_variables_that_only_other_versions_know(tmp_path, version):
    variables = {
        "ETCD_MAX_REQUEST_BYTES": "10000000", "ETCD_MAX_LEARNERS": "2", "ETCD_BCRYPT_COST": "12",
        "ETCD_EXPERIMENTAL_ENABLE_LEASE_CHECKPOINT_PERSIST": "true",
        "ETCD_V2_DEPRECATION": "write-only-skip-check",
    }  # fmt: skip
    launch, log = Launch((*VARIABLE, *of_environment(variables, "file"))), tmp_path / "log"
    assert ("max-learners" in limits(launch, release(version))) is (version >= "3.6")
    argv = [etcd(version), *temporary_flags("n1", Place("data"), launch.effective(), release(version))]
    with log.open("wb") as out, subprocess.Popen(argv, cwd=tmp_path, env={}, stderr=out) as process:
        try:
            wait_until(lambda: process.poll() is not None or b"ready to serve" in log.read_bytes(), "etcd")
            assert process.poll() is None, log.read_text()[:500]
        finally:
            process.kill()
