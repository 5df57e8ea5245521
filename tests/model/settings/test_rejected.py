"""Real etcd rejects a setting, and the diagnosis names it from the output."""

import subprocess
from dataclasses import replace

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.findings.startup_errors import REJECTIONS, recognize
from etcdtui.runtime.diagnosis.logs import exit_error
from tests.model.findings.evidence import CONFIG, incident, problems
from tests.support.etcd import free_ports
from tests.support.tools import etcd

WRONG = """
no-such-flag=1
snapshot-count=many
pre-vote=maybe
listen-peer-urls=127.0.0.1:2380
listen-peer-urls=http://::1:2380
listen-peer-urls=http://127.0.0.1:2380/
listen-peer-urls=http://etcd.invalid:2380
listen-peer-urls=http://127.0.0.1:99999
advertise-client-urls=http://:2379
initial-advertise-peer-urls=http://127.0.0.2:2380
initial-cluster=n3=127.0.0.1:2380
initial-cluster-state=exists
name=n4
discovery-srv=etcd.invalid
heartbeat-interval=0
election-timeout=499
auto-compaction-retention=3d
auto-compaction-mode=hourly
cipher-suites=TLS_NONE
tls-min-version=TLS1.1
logger=none
log-level=loud
log-format=none
log-outputs=default,stderr
log-outputs=/no/such/file
enable-log-rotation=true
feature-gates=LeaseCheckpointPersist=true
auth-token=jwt,sign-method=RS256
""".split()  # noqa: SIM905


@pytest.mark.slow
@pytest.mark.parametrize("version", ["3.4", "3.5", "3.6", "3.7"])
def test_finding_has_the_error_the_setting_its_value_and_its_file(tmp_path, version):
    for number, assignment in enumerate(WRONG):
        name, _, value = assignment.partition("=")
        client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
        settings = {"name": "n3", "data-dir": str(number), "initial-cluster": f"n3={peer}"}
        settings |= dict.fromkeys(("listen-client-urls", "advertise-client-urls"), client)
        settings |= dict.fromkeys(("listen-peer-urls", "initial-advertise-peer-urls"), peer)
        settings[name] = value
        argv = [etcd(version), *(f"--{flag}={text}" for flag, text in settings.items())]
        log = subprocess.run(argv, cwd=tmp_path, env={}, capture_output=True, text=True, timeout=60).stderr
        error = exit_error(log.splitlines())
        assert recognize(error) in REJECTIONS, (assignment, log[-500:])

        case = incident(RunState.FAILED, settings, exit_error=error, log=[error], starts=[])
        alone = replace(case.facts, settings={"n3": case.facts.settings["n3"]})
        # As in this run, it is a first start: there is no member list yet.
        rows = (replace(case.state.rows[2], member=None),)
        state = replace(case.state, members=(), members_known=False, rows=rows)
        first, *_ = problems(replace(case, state=state, facts=alone, findings=[]))
        shown = " ".join((first.message, *first.details[: first.shown_details]))
        # The value of an unknown flag may be a secret.
        assert error in first.message and assignment.replace("flag=1", "flag=***") in shown, shown
        assert name in manual_of(first) and CONFIG in manual_of(first), manual_of(first)
