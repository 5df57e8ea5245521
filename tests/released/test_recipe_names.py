"""The Python names that the recipes of released versions use stay importable from the same module."""

from contextlib import closing
from importlib import import_module
from types import SimpleNamespace

import pytest

from etcdtui.errors import UsageError
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import EXECUTORS, execute, executor
from etcdtui.ops.engine.plan import Check, Plan, Step
from etcdtui.providers.endpoints import target
from etcdtui.runtime.fleet import NoCluster
from etcdtui.runtime.session import Session

RECIPE_NAMES = {
    "config.parse": "KINDS Profile Tree UiSettings _Common",
    "config.profiles": "ClientProfile Config EndpointsProfile LocalProfile Profile TlsPaths",
    "etcd.api": "EtcdWriter",
    "etcd.rpc": "dial",
    "model.cluster": "ClusterSnapshot",
    "model.findings": "ClusterSnapshot Finding _CHECKS _Check _ok _warning",
    "model.findings.availability": "ClusterState Finding ok warning",
    "model.findings.base": "on_node",
    "model.findings.causes.incident": "Cause Incident",
    "model.findings.causes.detectors": "OfMember",
    "model.findings.rules": "Detector Member Poll Rule When",
    "model.leftovers": "Kind",
    "ops.engine.action": "Action Field Kind Request Scope make_plan",
    "ops.engine.executors": "Context executor",
    "ops.engine.guards": "Answer guard",
    "ops.engine.preconditions": "Answers Facts Precondition listed",
    "ops.engine.plan": "Args Check Plan Step",
    "ops.engine.verifications": "verification",
    "ops.registry": "ACTIONS",
    "providers.base": "HasNodes Provider Startable StartStop",
    "providers.capabilities": "Archivable ManagesNodes",
    "providers.orchestrated": "Orchestrated",
    "providers.traits": "Traits traits",
    "providers.endpoints": "target",
    "providers.factory": "_endpoints",
}


@pytest.mark.parametrize("module", RECIPE_NAMES)
def test_recipe_names_stay_importable(module):
    imported = import_module(f"etcdtui.{module}")
    assert [name for name in RECIPE_NAMES[module].split() if not hasattr(imported, name)] == []


def test_cluster_state_keeps_its_old_name_for_planners_and_executors():
    provider = SimpleNamespace(name="demo")
    session = Session(provider, profile="demo")
    assert session.snapshot() is session.state()
    assert Request(session.state(), provider).snapshot is session.state()


def test_fresh_still_takes_is_repeat():
    with closing(Session(NoCluster(), profile="demo")) as session:
        assert session.fresh(is_repeat=False).seq <= session.fresh(is_repeat=True).seq


def test_invalid_target_still_raises_a_usage_error():
    with pytest.raises(UsageError):
        target("ftp://host:1")


def test_plain_executor_gets_the_stored_mapping(monkeypatch):
    monkeypatch.setitem(EXECUTORS, "note.write", None)
    executor("note.write")(lambda args, _context: f"wrote {args['text']}")
    step = Step(verb="note.write", args={"text": "hi"}, title="write", call="Put", verify=Check("quorum"))
    assert execute(step, SimpleNamespace(state=lambda: None)).text == "wrote hi"


def test_plan_takes_and_gives_its_consequences_as_strings():
    lines = ("warning: it is late", "others can read it", "  + hi", "next: tell them")
    plan = Plan("id", "note", "leave a note", "demo", None, (), consequences=lines)
    assert plan.consequences == lines
    assert [note.kind for note in plan.notes] == ["warning", "effect", "task"]
