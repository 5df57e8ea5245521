"""The comparison of a start with its review, on modeled hosts. It proves nothing about their detection."""

from dataclasses import replace
from unittest import mock

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.errors import NodeError, PlanStale
from etcdtui.ops.arguments.bootstrap import RunBootstrapStep
from etcdtui.ops.arguments.members import PrepareNode
from etcdtui.ops.arguments.nodes import StartNode, StopNode
from etcdtui.ops.arguments.rolling import RestartWithVersion, SwitchVersion
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.plan import Mode, Plan, Step
from etcdtui.ops.engine.safety.starts import require_reviewed_start, require_saved_starts, with_current_starts
from etcdtui.providers.operation import Operation
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, ProbeResult
from etcdtui.providers.ssh.host.host import Detection
from etcdtui.providers.ssh.host.service.start_method import start_method
from tests.ops.stored_args import step_args

ARGV = ("/opt/etcd", "--name=n1", "--data-dir=/srv/a")


def method(service, **detection):
    host = mock.Mock(detection=Detection(etcd=service, **detection), configured=SshHost())
    return start_method(host, mock.Mock(summary=service.unit or " ".join(service.argv[:3])))


def process(*flags, argv=ARGV, **fields):
    fields = {"uid": 0, "cwd": "/root", **fields}
    return method(DetectedService(ServiceManager.PROCESS, argv=(*argv, *flags), **fields))


def unit(name="etcd.service", **settings):
    next_settings = {"name": "n1", "data-dir": "/srv/a"} | {
        k.replace("_", "-"): v for k, v in settings.items()
    }
    return method(DetectedService(ServiceManager.SYSTEMD, name, next_settings=next_settings))


def configured_by_file(manager, data_dir):
    argv = ("/opt/etcd", "--config-file=/etc/etcd.yml")
    return method(DetectedService(manager, argv=argv, settings={"data-dir": data_dir}))


def step(args):
    return Step.of(args, "", "")


def restart(reviewed, *between, **fields):
    start = Step.of(StartNode("n1"), "start n1", Operation("stored", str, start=reviewed))
    return Plan("p1", "test", "test", "lab", 1, (step(StopNode("n1", 1)), *between, start), **fields)


def provider_of(now):
    provider = mock.Mock(orchestration=None)
    provider.lifecycle.plan_start.return_value = Operation("current", str, start=now)
    return provider


def announce(plan, index, now):
    require_reviewed_start(plan, index, now, provider_of(now))


def start(reviewed, now, *between):
    plan = restart(reviewed, *between)
    announce(plan, len(plan.steps) - 1, now)


PROPOSAL = process(found=mock.Mock())
SET_QUOTA = step(Reconfigure("n1", Restart.STOPPED, "b", (), ("f",), settings={"quota-backend-bytes": "9"}))
REVERT = step(Reconfigure("n1", Restart.STOPPED, "b", (), ("f",), undo=True))
SWITCH = step(SwitchVersion("n1", "3.6.0"))
INSTALL = step(RestartWithVersion("n1", "3.6.0", command="apt-get install etcd"))
PREPARE = Step(step_args(PrepareNode.verb, node="n1"), "", "")
OTHER_BINARY = process(argv=("/new/etcd", *ARGV[1:]))


@pytest.mark.parametrize(
    ("reviewed", "now", "between", "change"),
    [
        (unit(), PROPOSAL, (), "with a proposed command on /srv/a instead of the systemd unit etcd.service"),
        (unit(), process(), (), "with a command instead of the systemd unit etcd.service"),
        (unit(), unit("kv.service"), (), "with the systemd unit kv.service instead of"),
        (unit(), unit(data_dir="/srv/b"), (), "on /srv/b instead of /srv/a"),
        (unit(), unit(snapshot_count="5"), (), "with snapshot-count=5"),
        (process(), PROPOSAL, (), "with a proposed command"),
        (process(), process("--snapshot-count=5"), (), "with snapshot-count=5"),
        (process("--snapshot-count=5"), process(), (), "without snapshot-count"),
        (process(), process(env={"GOGC": "1"}), (), "with GOGC=1"),
        (process(), process(uid=7), (), "as UID 7 instead of UID 0"),
        (process(), process(cwd="/tmp"), (), "in /tmp instead of /root"),
        (process(), OTHER_BINARY, (), "with /new/etcd instead of /opt/etcd"),
        (None, process(), (), "with a command"),
        # The plan's own steps excuse only their own changes.
        (process(), process("--snapshot-count=5"), (SET_QUOTA,), "with snapshot-count=5"),
        (process(), process("--snapshot-count=5"), (SWITCH,), "with snapshot-count=5"),
        (process(), OTHER_BINARY, (SET_QUOTA,), "with /new/etcd"),
        (unit(), unit(data_dir="/srv/b"), (REVERT,), "on /srv/b"),
        (unit(), unit("kv.service"), (INSTALL,), "with the systemd unit kv.service"),
        (None, PROPOSAL, (PREPARE,), "with a proposed command"),
    ],
)
def test_start_that_was_not_reviewed_is_stopped(reviewed, now, between, change):
    with pytest.raises(NodeError) as refusal:
        start(reviewed, now, *between)
    assert refusal.value.message.startswith(f"n1 would start {change}")
    assert "resume" in refusal.value.hint


@pytest.mark.parametrize(
    ("reviewed", "now", "between"),
    [
        (unit(), unit(), ()),
        (PROPOSAL, PROPOSAL, ()),
        (PROPOSAL, process(), ()),
        (process(), process(log_file="/var/log/etcd"), ()),
        (process(argv=("etcd", *ARGV[1:])), process(), ()),
        (process(env={"ETCD_SNAPSHOT_COUNT": "5"}), process("--snapshot-count=5"), ()),
        (process(argv=ARGV[:2]), process("--data-dir=/root/n1.etcd", argv=ARGV[:2]), ()),
        (process("--discovery-srv=example.org"), process("--initial-cluster-state=existing"), ()),
        (process(), process("--quota-backend-bytes=9"), (SET_QUOTA,)),
        (process("--quota-backend-bytes=9"), process(), (REVERT,)),
        (process(), OTHER_BINARY, (SWITCH,)),
        (unit(), unit(snapshot_count="5"), (INSTALL,)),
        (None, unit(), (PREPARE,)),
    ],
)
def test_reviewed_start_runs_with_the_changes_of_its_own_plan(reviewed, now, between):
    start(reviewed, now, *between)


def test_unit_that_was_edited_before_the_review_is_restarted_with_the_edit():
    running = DetectedService(
        ServiceManager.SYSTEMD, "etcd.service", argv=ARGV, next_settings={"snapshot-count": "5"}
    )
    start(method(running), method(replace(running, argv=("/opt/etcd", "--snapshot-count=5"))))


@pytest.mark.parametrize("manager", [ServiceManager.SYSTEMD, ServiceManager.PROCESS])
def test_configuration_file_must_keep_its_data_directory(manager):
    reviewed = configured_by_file(manager, "/srv/a")
    start(reviewed, configured_by_file(manager, "/srv/a"))
    with pytest.raises(NodeError, match="on /srv/b instead of /srv/a"):
        start(reviewed, configured_by_file(manager, "/srv/b"))


def test_variables_that_the_sudo_password_reveals_are_no_change():
    probe = ProbeResult(processes=[ProbedProcess(pid=7, uid=0, argv=ARGV)])
    hidden = method(DetectedService(ServiceManager.PROCESS, argv=ARGV, uid=0), probe=probe)
    start(hidden, process(env={"ETCD_SNAPSHOT_COUNT": "5"}))
    with pytest.raises(NodeError, match="with name=n2"):
        start(hidden, process("--name=n2"))


def test_stored_start_has_no_secret():
    plan = restart(process("--discovery-password=s3cret", env={"ETCD_S3_SK": "s3cret", "TOKEN": "s3cret"}))
    assert "s3cret" not in repr(plan.to_json())
    assert Plan.from_json(plan.to_json()).steps == plan.steps


def test_first_start_makes_its_plan_stale():
    plan = restart(unit())
    with pytest.raises(PlanStale):
        announce(replace(plan, steps=plan.steps[1:]), 0, process())


def test_failed_switch_falls_back_to_the_start_that_follows_it():
    plan = restart(unit(), SWITCH)
    announce(plan, 1, unit())
    with pytest.raises(NodeError):
        announce(plan, 1, PROPOSAL)


def test_bootstrap_starts_the_service_that_it_has_written():
    announce(restart(None, Step(step_args(RunBootstrapStep.verb), "", "")), 1, unit())


@pytest.mark.parametrize(("stored", "warnings"), [(None, 0), (process(), 0), (unit(), 1)])
def test_resumed_plan_shows_and_runs_the_current_start(stored, warnings):
    plan = with_current_starts(restart(stored, mode=Mode.RESUMED), provider_of(process()))
    assert (plan.steps[1].call, len(plan.notes)) == ("current", warnings)
    announce(plan, 1, process())


@pytest.mark.parametrize(("now", "is_taken"), [(unit(snapshot_count="5"), True), (process(), False)])
def test_new_plan_takes_what_its_checks_have_read_only_for_the_call_that_it_shows(now, is_taken):
    plan = with_current_starts(restart(unit()), provider_of(now))
    assert plan.steps[1].expects.start == (now if is_taken else unit())


@pytest.mark.parametrize(
    ("saved", "now"), [(unit(), process()), (unit(), unit(data_dir="/b")), (process(), OTHER_BINARY)]
)
def test_saved_plan_is_stale_if_its_start_has_changed(saved, now):
    with pytest.raises(PlanStale, match="n1 would start"):
        require_saved_starts(restart(saved), restart(now))


@pytest.mark.parametrize(
    ("saved", "now"), [(None, process()), (process(), process()), (unit(), unit(snapshot_count="5"))]
)
def test_saved_plan_runs_with_the_same_start(saved, now):
    require_saved_starts(restart(saved), restart(now))


@pytest.mark.parametrize(
    ("now", "between", "call"),
    [
        (process(), (), "start `old`"),
        (process(), (SET_QUOTA,), "start etcd"),
        (process(), (REVERT,), "start etcd"),
        (process(), (SET_QUOTA.with_fields(node="n2"),), "start `old`"),
        (PROPOSAL, (SET_QUOTA,), "start `old`, after applying this plan's changes to it"),
    ],
)
def test_start_after_an_edit_does_not_show_the_old_command_as_its_own(now, between, call):
    provider = provider_of(now)
    provider.lifecycle.plan_start.return_value = Operation(
        "start `old`", str, start=now, outline="start etcd"
    )
    plan = with_current_starts(restart(now, *between, mode=Mode.RESUMED), provider)
    assert (plan.steps[-1].call, plan.steps[-1].expects.start) == (call, now)
