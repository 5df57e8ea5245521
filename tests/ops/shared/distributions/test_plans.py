"""Reviews and procedures for k3s, RKE2 and k0s, on built states. No distribution runs here."""

import subprocess
from dataclasses import replace

import pytest

from etcdtui.errors import ManagedElsewhere
from etcdtui.model.cluster import Alarm, RunState
from etcdtui.model.distributions import Distribution, Server
from etcdtui.model.findings.availability import learners
from etcdtui.model.notes import NoteKind
from etcdtui.ops.engine.action import Request
from etcdtui.ops.reach import plan_within_reach
from etcdtui.ops.registry import ACTIONS
from etcdtui.ops.shared.backups.save_snapshot import restore_needs
from etcdtui.ops.shared.backups.snapshots import SnapshotError
from tests.model.build import down, member, node, snapshot, up
from tests.ops.random_worlds import GrowingProvider
from tests.ops.reviews import review

K3S, RKE2, K0S = Distribution
ROOT = "/srv/my data"


def server(distribution, **fields):
    return replace(Server.usual(distribution, ROOT), service="own.service", **fields)


def cluster(distribution, *, lost=(), alarms=(), members=None, **fields):
    """The hosts of the `lost` members were never reached."""
    nodes = [
        node(n, RunState.UNKNOWN, unreachable=True)
        if n in lost
        else node(n, server=server(distribution, **fields))
        for n in (1, 2, 3)
    ]
    readings = [down() if n in lost else up(n, leader=int(len(lost) < 2)) for n in (1, 2, 3)]
    return snapshot(readings, members, nodes, alarms)


def plan(state, action_id, target="", *, reader=None, **options):
    action = next(action for action in ACTIONS if action.id == action_id)
    row = state.row_of_node(target) if target else None
    return plan_within_reach(action, Request(state, GrowingProvider(), row, options, "p", reader=reader))


def procedure(state, action_id, **options):
    with pytest.raises(ManagedElsewhere) as refusal:
        plan(state, action_id, reader=lambda _: None, **options)
    return refusal.value.steps


def texts(made, kind):
    return " ".join(note.text for note in made.notes if note.kind is kind)


def refusals(made, state):
    return " ".join(verdict.reason for verdict in review(made, state) if not verdict.ok)


@pytest.mark.parametrize("distribution", Distribution)
@pytest.mark.parametrize("action", ["stop-node", "restart-node", "stop-all", "rolling-restart"])
def test_review_says_that_the_api_server_stops_too(distribution, action):
    made = plan(cluster(distribution), action, "n2")
    assert "stopping own.service also stops the Kubernetes API server" in texts(made, NoteKind.WARNING)


@pytest.mark.parametrize("distribution", Distribution)
def test_restart_must_not_hide_a_corrupt_alarm(distribution):
    state = cluster(distribution, alarms=[Alarm(3, "CORRUPT")])
    assert (
        "disarms the CORRUPT" in refusals(plan(state, "restart-node", "n2"), state)
    ) is distribution.is_rancher
    state = cluster(distribution, alarms=[Alarm(3, "NOSPACE")])
    assert "CORRUPT" not in refusals(plan(state, "restart-node", "n2"), state)


def test_server_of_a_removed_member_is_not_started():
    nodes = [node(1, server=server(K3S)), node(2), node(3, RunState.STOPPED, pid=None)]
    state = snapshot([up(1), up(2)], nodes=nodes)
    assert "second cluster" in refusals(plan(state, "start-node", "n3"), state)


def test_restart_loop_can_be_stopped():
    nodes = [node(1), node(2), node(3, RunState.FAILED, pid=None, is_restarting=True)]
    state = snapshot([up(1), up(2), down()], nodes=nodes)
    assert not refusals(plan(state, "stop-node", "n3"), state)
    assert "n3" in {step.node for step in plan(state, "stop-all").steps}


def test_defragmentation_does_not_promise_that_all_others_serve():
    made = plan(cluster(K3S), "defrag-member", "n2")
    assert "lose its leader lease" in texts(made, NoteKind.WARNING)
    assert "keep serving" not in texts(made, NoteKind.EFFECT)


@pytest.mark.parametrize("distribution", Distribution)
def test_removal_of_a_lost_host_says_how_to_keep_it_from_returning(distribution):
    members = [member(1), member(2), member(3, name="cp-3-5f3a09c1")]
    made = plan(cluster(distribution, lost=[3], members=members), "remove-member", "n3")
    assert "cluster" in texts(made, NoteKind.WARNING)
    assert "systemctl disable own.service" in texts(made, NoteKind.TASK)
    kubectl = f"'{ROOT}/bin/kubectl'" if distribution is Distribution.RKE2 else "kubectl"
    delete = f"`{kubectl} --kubeconfig '{ROOT}/server/cred/admin.kubeconfig' delete node cp-3`"
    assert (delete in texts(made, NoteKind.TASK)) is distribution.is_rancher


def test_learner_is_left_to_k3s():
    (finding,) = learners(cluster(K3S, members=[member(1), member(2), member(3, is_learner=True)]))
    assert not finding.remedies and "k3s promotes it" in finding.manual[0]


@pytest.mark.parametrize(
    ("distribution", "words"),
    [(K3S, f"{ROOT}/server/token"), (RKE2, f"{ROOT}/server/token"), (K0S, "k0s backup --save-path")],
)
def test_snapshot_says_what_else_a_restore_needs(distribution, words):
    assert words in restore_needs(None, cluster(distribution))


@pytest.mark.parametrize("distribution", Distribution)
@pytest.mark.parametrize("options", [{}, {"snapshot": "/root/it's.tar.gz"}], ids=["recover", "restore"])
def test_procedure_stops_all_servers_first_and_deletes_nothing(distribution, options):
    lines = procedure(
        cluster(distribution, lost=[1, 2]), "restore" if options else "recover-quorum", **options
    )
    steps = [line for line in lines if line[0].isdigit()]
    assert [step[3:8] for step in steps[:4]] == ["On n1", "On n2", "On n3", "On n3"]
    assert "was not reached" in steps[0] and "was not reached" not in steps[2]
    assert [step.split()[2] for step in steps if "second cluster" in step] == ["n1:", "n2:"] * 2
    commands = [line.strip() for line in lines if line.startswith(" ")]
    assert all("systemctl stop own.service" in command for command in commands[:3])
    assert not {"rm", "reset"} & set(" ".join(commands).split())
    assert any(f"'--data-dir={ROOT}'" in command for command in commands)
    assert all(command.endswith(" &&") for command in commands if command.startswith("mv "))
    subprocess.run(["sh", "-n"], input="\n".join(commands), text=True, check=True)


def test_survivor_is_the_server_with_the_newest_data():
    nodes = [node(n, server=server(RKE2, join_sources=("`server:` in /etc/a.yaml",))) for n in (1, 2, 3)]
    state = snapshot([up(1, leader=0), up(2, leader=0, raft_index=99), down()], nodes=nodes)
    text = "\n".join(procedure(state, "recover-quorum"))
    assert "On n2: remove `server:` in /etc/a.yaml" in text and "On n2: reset" in text
    assert "https://127.0.0.1:9345" in text and "Try start-all first" in text
    assert "On n1: reset" in "\n".join(procedure(state, "recover-quorum", node="n1"))


def test_restore_checks_the_snapshot_and_turns_s3_off(tmp_path):
    state, file = cluster(K3S, uses_s3=True), tmp_path / "a.db"
    file.write_bytes(b"damaged")
    with pytest.raises(SnapshotError):
        plan(state, "restore", reader=lambda _: None, snapshot=str(file))
    text = "\n".join(procedure(state, "restore", snapshot="s3://bucket/b.db"))
    assert f"'--cluster-reset-restore-path={ROOT}/server/db/snapshots/b.db' --etcd-s3=false" in text
    assert "cannot restore a plain snapshot" in "\n".join(procedure(cluster(K0S), "restore", snapshot="b.db"))
