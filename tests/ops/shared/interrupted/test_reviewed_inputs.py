"""The files and targets that a new plan takes from a stored one, or must share with it."""

from pathlib import Path
from types import SimpleNamespace

import pytest

from etcdtui.ops.arguments.backups import DeleteCachedSnapshot, SaveStoppedNode
from etcdtui.ops.arguments.bootstrap import SetUpHost
from etcdtui.ops.arguments.certs import NewFiles, NewLeaf, ReplaceLocalFiles
from etcdtui.ops.arguments.cleanup import RemoveLeftovers, Selected
from etcdtui.ops.arguments.recovery import CheckSnapshot, CopyData
from etcdtui.ops.arguments.rolling import InstallVersion
from etcdtui.ops.engine.action import Kind, values
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.plan_migration import saved_plan
from etcdtui.ops.engine.records.store import StepState, StoredPlan
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.registry import ACTIONS, find_action
from etcdtui.ops.shared.interrupted.reviewed_inputs import (
    find_unreviewed,
    options_to_continue,
)
from tests.ops.engine.interrupted import ENDED, UP, node
from tests.ops.stored_args import step_args

HOSTS = SimpleNamespace(host_access=object())


def step(args):
    return args if isinstance(args, Step) else Step.of(args, "", "")


def plan_of(action, args, options=None):
    return Plan("p1", action, "", "lab", None, tuple(map(step, args)), options=options or {})


def interrupted(plan):
    states = tuple(StepState() for _ in plan.steps)
    return InterruptedPlan(StoredPlan(plan, states, "lab", "paper", ENDED, {}, ""), "")


def certificate(**fields):
    return ReplaceLocalFiles((), "", NewFiles(leaves=(NewLeaf("/etc/a.crt", "/etc/a.key", **fields),)))


def supplied(fingerprint):
    return certificate(source=("/srv/new/n1/a.crt", "/srv/new/n1/a.key"), fingerprint=fingerprint)


def removal(member):
    return Step(step_args("member.remove", member=member, peer_urls=[]), "", "")


def cleanup(*paths):
    return RemoveLeftovers("n1", tuple(Selected("archive", path) for path in paths))


def test_every_path_option_is_made_absolute(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HOME", "/home/ops")
    expected = {"a/b": str(Path.cwd() / "a/b"), "~/b": "/home/ops/b", "s3://a/b": "s3://a/b"}
    names = set()
    for action in ACTIONS:
        required = {field.name: "1" for field in action.fields if field.required}
        for field in action.fields:
            if field.kind is Kind.PATH:
                names.add(field.name)
                for typed, path in expected.items():
                    assert values(action, {**required, field.name: typed})[field.name] == path
    assert names == {"snapshot", "identity", "directory", "release", "ca_key", "from"}


@pytest.mark.parametrize(
    ("name", "typed", "args", "path"),
    [
        ("snapshot", "s.db", CheckSnapshot("/srv/s.db", "a"), "/srv/s.db"),
        ("snapshot", "db", CheckSnapshot("/data/copy.db", "a", "/srv/db"), "/srv/db"),
        ("snapshot", "s3://b/s.db", CheckSnapshot("/cache/s.db", "a"), "s3://b/s.db"),
        ("release", "etcd.tgz", InstallVersion("3.6.1", "/srv/etcd.tgz"), "/srv/etcd.tgz"),
        ("ca_key", "ca.key", SetUpHost("n4", "", "", "", "/srv/ca.key"), "/srv/ca.key"),
        ("ca_key", "ca.key", certificate(ca_key=("", "/srv/ca.key")), "/srv/ca.key"),
        ("ca_key", "ca.key", certificate(ca_key=("n1", "/etc/ca.key")), "ca.key"),
        ("from", "new", supplied("a"), "/srv/new"),
        ("directory", "out", SaveStoppedNode("n1", "/srv/out/s.db", "", ""), "/srv/out"),
    ],
)
def test_relative_path_of_an_earlier_release_is_taken_from_its_steps(name, typed, args, path):
    plan = plan_of("test", [args], {name: typed})
    assert saved_plan({"format": 5, "plan": plan.to_json()})["options"] == {name: path}


@pytest.mark.parametrize(
    ("action", "args", "chosen"),
    [("recover-quorum", CopyData("n2", "p1"), "n2"), ("add-member", node("prepare", 4), "n4")],
)
def test_default_node_stays_the_reviewed_one(action, args, chosen):
    assert options_to_continue(find_action(action), interrupted(plan_of(action, [args])), HOSTS) == {
        "node": chosen
    }


def test_cached_copy_takes_the_place_of_its_address_while_it_is_intact(tmp_path):
    copy = tmp_path / "s.db"
    copy.write_bytes(bytes(512) + b"\xaa" * 32)
    args = [CheckSnapshot(str(copy), "aa" * 32, size=544), DeleteCachedSnapshot("s.db")]
    restore = interrupted(plan_of("restore", args, {"snapshot": "s3://b/s.db"}))
    assert options_to_continue(find_action("restore"), restore, HOSTS) == {"snapshot": str(copy)}

    copy.write_bytes(bytes(544))
    assert options_to_continue(find_action("restore"), restore, HOSTS) == {"snapshot": "s3://b/s.db"}


@pytest.mark.parametrize(
    ("action", "reviewed", "other", "problem"),
    [
        ("restore", CheckSnapshot("/s.db", "a"), CheckSnapshot("/s.db", "b"), "/s.db is not the file"),
        ("upgrade", InstallVersion("3", "/e", "a"), InstallVersion("3", "/e", "b"), "/e is not the file"),
        ("certs-renew", supplied("a"), supplied("b"), "/srv/new/n1/a.crt is not the file"),
        ("scale", removal(2), removal(3), "it would remove n3"),
        ("scale", node("prepare", 4), node("prepare", 5), "it would add a member on n5"),
        ("cleanup", cleanup("/a", "/b"), cleanup("/a", "/c"), "it would delete /c"),
    ],
)
def test_new_plan_may_have_only_the_reviewed_files_and_targets(action, reviewed, other, problem):
    steps = [step(reviewed)]
    assert find_unreviewed(steps, plan_of(action, [reviewed]), UP, HOSTS) is None
    assert find_unreviewed(steps, plan_of(action, [other]), UP, HOSTS).problem.startswith(problem)


def test_tarball_of_an_earlier_release_needs_no_checksum():
    new = plan_of("upgrade", [InstallVersion("3", "/e", "a")])
    assert find_unreviewed([step(InstallVersion("3", "/e"))], new, UP, HOSTS) is None
