"""Reviews and procedures for k3s, RKE2 and k0s, on built states. No distribution runs here."""

import subprocess
from dataclasses import replace

import pytest

from etcdtui.errors import ManagedElsewhere
from etcdtui.model.cluster import Alarm, Node, RunState
from etcdtui.model.distributions import Distribution, Server
from etcdtui.model.findings.api_servers import fix_of
from etcdtui.model.findings.availability import learners
from etcdtui.model.findings.settings import settings
from etcdtui.model.health import Remedy
from etcdtui.model.notes import NoteKind
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.model.state.service import etcd_nodes
from etcdtui.model.state.topology import join_rows
from etcdtui.ops.engine.action import Request
from etcdtui.ops.reach import plan_within_reach
from etcdtui.ops.registry import ACTIONS
from etcdtui.ops.shared.backups.save_snapshot import restore_needs
from etcdtui.ops.shared.backups.snapshots import SnapshotError
from etcdtui.ops.shared.distributions.procedures import Backup, refusal
from tests.model.build import down, member, node, snapshot, up
from tests.ops.random_worlds import GrowingProvider
from tests.ops.reviews import review

K3S, RKE2, K0S = Distribution
ROOT = "/srv/my data"
LOOPBACK = "https://127.0.0.1:2379"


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
    with pytest.raises(ManagedElsewhere) as caught:
        plan(state, action_id, reader=lambda _: None, **options)
    return caught.value.steps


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
    state = cluster(distribution, lost=[3], members=members)
    made = plan(state, "remove-member", "n3")
    assert [answer.check for answer in review(made, state) if not answer.ok] == ["quorum-gone"]
    assert "systemctl disable own.service" in texts(made, NoteKind.TASK)
    kubectl = f"'{ROOT}/bin/kubectl'" if distribution is Distribution.RKE2 else "kubectl"
    delete = f"`{kubectl} --kubeconfig '{ROOT}/server/cred/admin.kubeconfig' delete node cp-3`"
    assert (delete in texts(made, NoteKind.TASK)) is distribution.is_rancher
    assert ("kubectl delete etcdmember cp-3-5f3a09c1" in texts(made, NoteKind.TASK)) is (distribution is K0S)
    assert "its unit and paths may differ" in texts(made, NoteKind.TASK)


def test_learner_is_left_to_k3s():
    (finding,) = learners(cluster(K3S, members=[member(1), member(2), member(3, is_learner=True)]))
    assert not finding.remedies and "k3s promotes it" in finding.manual[0]


@pytest.mark.parametrize(
    ("distribution", "words"),
    [(K3S, f"{ROOT}/server/token"), (RKE2, f"{ROOT}/server/token"), (K0S, f"{ROOT}/pki")],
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


def test_host_that_was_not_read_is_not_taken_to_join_like_the_others():
    lines = procedure(cluster(K0S, lost=[1], join_sources=("/etc/own-token",)), "recover-quorum", node="n2")
    n3, n1 = "\n".join(lines).split("when n1 is back")
    assert "copy it to /etc/own-token on n3" in n3 and "--token-file" not in n3
    assert "add --token-file=/etc/k0s/join-token" in n1 and "own-token" not in n1
    commands = [line.split()[:2] for line in n1.splitlines()[3:]]
    assert commands.index(["systemctl", "stop"]) < commands.index(["systemctl", "show"])
    assert n1.index("grep -oF -- /etc/k0s/join-token &&") < n1.index("mv ")

    lines = procedure(cluster(K3S, lost=[1], join_sources=("K3S_URL in /own",)), "recover-quorum", node="n2")
    n3, n1 = "\n".join(lines).split("when n1 is back")
    assert "On n3: set K3S_URL in /own" in n3
    assert "set `server:` in /etc/rancher/k3s/config.yaml" in n1 and "set `token:`" in n1 and "/own" not in n1


def test_k0s_is_ready_before_it_creates_a_token():
    lines = procedure(cluster(K0S), "recover-quorum")
    starts = [number for number, line in enumerate(lines) if "systemctl start" in line]
    assert len(starts) == 4 and all("until k0s kubectl get --raw=/readyz" in lines[n + 1] for n in starts)


@pytest.mark.parametrize("has_config", [True, False])
@pytest.mark.parametrize("name", ["a.db", "a.tar.gz"])
def test_k0s_restores_an_archive_with_the_configuration_of_its_own_host(tmp_path, name, has_config):
    """The fake k0s only unpacks its input. This does not prove that k0s accepts the archive."""
    root, saved, config = tmp_path / "my data", tmp_path / "saved", tmp_path / "k0s.yaml"
    for folder in (root, saved):
        (folder / "manifests").mkdir(parents=True)
        (folder / "pki").mkdir()
        for file in ("pki/ca.key", "etcd-snapshot.db", "k0s.yaml"):
            (folder / file).write_text(folder.name)
    (tmp_path / "a.db").write_text("saved")
    subprocess.run(["sh", "-c", "tar -czf ../a.tar.gz *"], cwd=saved, check=True)
    if has_config:
        config.write_text("own")
    state = cluster(K0S, root=str(root), config=str(config))

    lines = refusal(state, state.server, state.nodes[0], Backup(str(tmp_path / name), True)).steps
    commands = [line for line in lines if line.startswith(" ")]
    fakes = ["systemctl() { :; }", 'k0s() { [ "$1" != restore ] || tar -xzC ../out; }']
    last = next(number for number, line in enumerate(commands) if "until" in line)
    (out := tmp_path / "out").mkdir()
    subprocess.run(["sh", "-ec", "\n".join(fakes + commands[: last + 1])], cwd=tmp_path, check=True)

    assert (out / "etcd-snapshot.db").read_text() == "saved" and not root.exists()
    assert (out / "k0s.yaml").read_text() == ("own" if has_config else "")
    assert (out / "pki/ca.key").read_text() == ("my data" if name == "a.db" else "saved")


def k0s_cluster(readings, members, states):
    """All members advertise one loopback URL. `members` has the host in each member's peer URL."""
    nodes = []
    for n, run_state in enumerate(states, 1):
        urls = {"peer_urls": (f"https://10.0.0.{n}:2380",), "client_urls": (f"https://10.0.0.{n}:2379",)}
        own = node(n, run_state, server=server(K0S), machine=f"10.0.0.{n}", **urls)
        unread = Node(f"10.0.0.{n}", run_state, client_urls=own.client_urls, unreachable=True)
        nodes.append(unread if run_state is RunState.UNKNOWN else own)
    members = [
        member(n, peer_urls=(f"https://10.0.0.{host}:2380",), client_urls=(LOOPBACK,))
        for n, host in members.items()
    ]
    by_url = {own.client_urls[0]: reading for own, reading in zip(nodes, readings, strict=True)}
    return replace(snapshot([], members, nodes), rows=join_rows(members, nodes, by_url))


def test_api_server_on_loopback_depends_on_the_member_of_its_own_host():
    state = k0s_cluster([up(1), up(2), up(3)], {1: 1, 2: 2, 3: 3}, [RunState.RUNNING] * 3)
    for name in ("n1", "n2", "n3"):
        assert etcd_nodes(Dependent("api", name, Readiness.READY, endpoints=(LOOPBACK,)), state) == {name}


def test_host_that_is_off_is_joined_with_its_member_by_the_peer_url():
    states = [RunState.UNKNOWN, RunState.RUNNING, RunState.UNKNOWN]
    state = k0s_cluster([down(), up(2, leader=0), down()], {1: 1, 2: 2, 3: 9}, states)
    pairs = [(row.member and row.member.name, row.node and row.node.name) for row in state.rows]
    assert pairs == [("n1", "10.0.0.1"), ("n2", "n2"), ("n3", None), (None, "10.0.0.3")]


@pytest.mark.parametrize("saved_on", [1, 2])
def test_controller_with_the_address_of_another_ones_archive_is_reported(saved_on):
    state = k0s_cluster([up(1), down()], {1: saved_on}, [RunState.RUNNING, RunState.STOPPED])
    remedies = [remedy for finding in settings(state) for remedy in finding.remedies]
    update = Remedy("update-peer-urls", "1", (("peer_urls", "https://10.0.0.1:2380"),))
    assert state.rows[0].node.name == "n1" and remedies == ([update] if saved_on == 2 else [])


@pytest.mark.parametrize("distribution", Distribution)
@pytest.mark.parametrize("run", ["", "7"])
def test_advice_for_an_api_server_names_the_service_and_no_kubelet(distribution, run):
    text = fix_of(Dependent("api", "n1", Readiness.NOT_READY, run=run, server=server(distribution))).text
    assert "journalctl -u own.service" in text and "kube" not in text and "systemctl" not in text
