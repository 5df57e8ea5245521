"""A veto stops a stored plan like a new one. The providers are fakes, which prove nothing about nodes."""

from dataclasses import replace

import pytest

from etcdtui.errors import GuardRefused, NodeError
from etcdtui.model.state.client_access import ApiClient
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.ops.actions.addresses import _Move, _with_endpoint_check
from etcdtui.ops.actions.certs.issuing import Rotation
from etcdtui.ops.arguments.certs import NewFiles, RecordRound
from etcdtui.ops.arguments.members import PromoteMember
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Plan, Step, bind_member
from etcdtui.ops.shared.clients import lockout
from etcdtui.providers.kube.statefulset.data.data_dir import DataDir
from etcdtui.providers.kube.statefulset.data.helper_pod import HelperPods
from etcdtui.providers.offline.data_dir import StoredData
from tests.model.build import CLUSTER
from tests.ops.actions.certs.support import Authority
from tests.ops.actions.members.planning import make, verbs, world
from tests.ops.actions.nodes.planning import disk, planned
from tests.ops.random_worlds import GrowingProvider, Seat, World, peer
from tests.ops.resuming import Interrupted
from tests.ops.shared.nodes.disks import ALL_DOWN, Disks, Hosts, full
from tests.providers.kube.sets import Shape
from tests.providers.kube.statefulset.pods.offline import BY_ID, Objects
from tests.providers.kube.statefulset.pods.offline import offline as offline
from tests.providers.kube.statefulset.pods.planning import seen

PODS = "/api/v1/namespaces/shop/pods"


@pytest.fixture(autouse=True)
def home(tmp_path, monkeypatch):
    for name in ("STATE", "DATA"):
        monkeypatch.setenv(f"XDG_{name}_HOME", str(tmp_path))


def plan_of(state, action, *steps):
    steps = tuple(step if isinstance(step, Step) else Step.of(step, "", "") for step in steps)
    return Plan("p", action, action, state.name, state.cluster_id, steps)


# -- members -------------------------------------------------------------------------------


def test_scaling_begins_no_change_while_a_member_is_down(tmp_path):
    stored = Interrupted(tmp_path, make("scale", world(3), voters=5), done=1)
    assert stored.resume(GrowingProvider(), world(3)).steps
    with pytest.raises(GuardRefused, match="not all members are healthy: n3 is down"):
        stored.resume(GrowingProvider(), world(3, 3))


def test_scaling_removes_a_member_that_is_down(tmp_path):
    stored = Interrupted(tmp_path, make("scale", world(5, 5), voters=4))
    assert "member.remove n5" in verbs(stored.resume(GrowingProvider(), world(5, 5)))


def test_scaling_completes_a_join_whose_learner_does_not_run_yet(tmp_path):
    plan = make("scale", world(3), voters=5)
    steps = bind_member(plan.steps, (peer(51),), 51)
    stored = Interrupted(tmp_path, replace(plan, steps=steps), done=2)
    learner = Seat(51, 51, learner=True, started=False, up=False, seen="silent", run=None)
    state = World([*(Seat(n, n) for n in (1, 2, 3)), learner], "3.5.1", 1).state()
    assert "member.promote n51" in verbs(stored.resume(GrowingProvider(), state))


def test_peer_urls_of_a_learner_stay_if_etcd_would_promote_it(tmp_path):
    fixed = world(3, version="3.5.31", learner=4)
    stored = Interrupted(tmp_path, make("update-peer-urls", fixed, "n4", peer_urls="http://h:2380"))
    assert stored.resume(GrowingProvider(), fixed).steps
    with pytest.raises(GuardRefused, match="would immediately make it a voter"):
        stored.resume(GrowingProvider(), world(3, version="3.5.30", learner=4))


# -- pods ----------------------------------------------------------------------------------


def on_pods(provider, state, action, node="", **options):
    return BY_ID[action].plan(Request(state, provider, state.row_of_node(node), options, "p"))


def with_member(state, name, **fields):
    members = tuple(replace(member, **fields) if member.name == name else member for member in state.members)
    by_id = {member.id: member for member in members}
    return replace(
        state, members=members, rows=tuple(replace(r, member=by_id[r.member.id]) for r in state.rows)
    )


@pytest.mark.parametrize("action", ["restart-node", "kill-node"])
def test_pod_is_not_deleted_while_it_would_wait_for_an_earlier_one(tmp_path, offline, action):
    api = Objects(Shape(policy="OrderedReady"))
    provider = offline(api)
    stored = Interrupted(tmp_path, on_pods(provider, seen(provider, api.shape), action, "etcd-2"))
    assert stored.resume(provider, seen(provider, api.shape)).steps

    api.objects[f"{PODS}/etcd-0"]["status"]["conditions"] = [{"type": "Ready", "status": "False"}]
    with pytest.raises(GuardRefused, match="recreates etcd-2 only when etcd-0 is ready"):
        stored.resume(provider, seen(provider, api.shape))


@pytest.mark.parametrize(("action", "options"), [("scale", {"voters": 4}), ("add-member", {})])
def test_pod_is_not_added_if_it_could_not_reach_a_member(tmp_path, offline, action, options):
    api = Objects(Shape())
    provider = offline(api)
    state = seen(provider, api.shape)
    stored = Interrupted(tmp_path, on_pods(provider, state, action, **options))
    assert stored.resume(provider, state).steps
    with pytest.raises(GuardRefused, match="a new pod cannot reach etcd-0 at its peer URL"):
        stored.resume(provider, with_member(state, "etcd-0", peer_urls=("http://localhost:2380",)))


def test_terminating_pod_is_not_promoted(tmp_path, offline):
    api = Objects(Shape())
    provider = offline(api)
    state = with_member(seen(provider, api.shape), "etcd-2", is_learner=True)
    stored = Interrupted(tmp_path, plan_of(state, "promote-member", PromoteMember(3, (), "etcd-2")))
    assert stored.resume(provider, state).steps

    api.objects[f"{PODS}/etcd-2"]["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    with pytest.raises(GuardRefused, match="etcd-2 must not become a voter: its pod is terminating"):
        stored.resume(provider, state)


# -- start-all -----------------------------------------------------------------------------


def test_nodes_are_not_started_as_two_clusters(tmp_path):
    peers = tuple((n, (peer(n),)) for n in (1, 2, 3))
    disks = {f"n{n}": replace(full(n), peers=peers) for n in (1, 2, 3)}
    stored = Interrupted(tmp_path, planned(ALL_DOWN, Disks(**disks)))
    assert not stored.resume(Disks(**disks), ALL_DOWN).refusals

    disks["n3"] = replace(full(3, members=1), peers=peers[2:], cluster_id=7)
    with pytest.raises(GuardRefused, match="two clusters would start"):
        stored.resume(Disks(**disks), ALL_DOWN)


@pytest.mark.parametrize(
    ("stopped", "changed", "problem"),
    [
        (3, {"etcd-1": StoredData("/data"), "etcd-2": StoredData("/data")}, "could form an empty cluster"),
        (1, {"etcd-2": replace(full(3), cluster_id=7)}, "replace it, or start the other nodes one by one"),
    ],
)
def test_pods_are_not_started_on_the_wrong_data(tmp_path, offline, monkeypatch, stopped, changed, problem):
    monkeypatch.setattr(HelperPods, "require_shell", lambda _: None)
    volumes = {f"etcd-{n}": replace(full(n + 1, index=9, term=2), cluster_id=CLUSTER) for n in range(3)}
    monkeypatch.setattr(DataDir, "inspect_data", lambda _self, pod: volumes[pod])
    api = Objects(Shape(), stopped)
    provider = offline(api)
    state = seen(provider, api.shape)
    stored = Interrupted(tmp_path, on_pods(provider, state, "start-all"))
    assert stored.resume(provider, state).steps

    volumes |= changed
    with pytest.raises(GuardRefused, match=problem):
        stored.resume(provider, state)


def test_pods_do_not_elect_a_leader_from_volumes_that_were_rolled_back(tmp_path, offline, monkeypatch):
    monkeypatch.setattr(HelperPods, "require_shell", lambda _: None)
    volumes = {f"etcd-{n}": replace(disk(n + 1, 700), cluster_id=CLUSTER) for n in range(3)}
    monkeypatch.setattr(DataDir, "inspect_data", lambda _self, pod: volumes[pod])
    api = Objects(Shape(), 3)
    provider = offline(api)
    state = seen(provider, api.shape)
    stored = Interrupted(tmp_path, on_pods(provider, state, "start-all"))
    assert not stored.resume(provider, state).refusals

    volumes |= {f"etcd-{n}": replace(disk(n + 1, 100), cluster_id=CLUSTER) for n in (1, 2)}
    (refusal,) = stored.resume(provider, state).refusals
    assert refusal.loses_data and "lacks acknowledged writes" in refusal.reason


# -- API servers ---------------------------------------------------------------------------


class ControlPlanes(Hosts):
    """Three hosts, of which n1 has an API server."""

    client = ApiClient("n1", user="api")
    endpoints = ()
    readiness = Readiness.READY

    def api_client(self, node):
        return self.client if node == "n1" else None

    def dependents(self, node):
        return (Dependent("kube-apiserver", node, self.readiness, endpoints=self.endpoints),) * (node == "n1")

    def resolve_on(self, node, host):
        return ("10.0.0.1",)

    def missing_tools(self, node, work):
        return ()


def control_planes():
    return ControlPlanes(**{f"n{n}": full(n) for n in (1, 2, 3)})


def edit(node, restart=Restart.NONE, **files):
    args = NewFiles(**files).stored()
    return Reconfigure(node, restart, "p", ("/file",), (), producer="certs.files", args=args)


def with_endpoints(readiness, *hosts):
    return control_planes().having(readiness=readiness, endpoints=tuple(f"https://{h}:2379" for h in hosts))


@pytest.fixture
def move(tmp_path):
    """Return an interrupted move of n1 from 10.0.0.1 to 10.0.1.1."""
    moved = {"10.0.0.1": "10.0.1.1"}
    plan = plan_of(world(3), "change-address", edit("n1"), edit("n1"), edit("n2"))
    steps = _with_endpoint_check(plan.steps, ("n1", "n2"), {"n1": _Move("10.0.1.1", moved, moved, False)})
    return Interrupted(tmp_path, replace(plan, steps=steps), done=1)


@pytest.mark.parametrize("host", ["10.0.0.1", "etcd.test"])
def test_move_keeps_an_endpoint_of_a_working_api_server(move, host):
    with pytest.raises(GuardRefused, match=r"first add https://10\.0\.1\.1:2379 to its --etcd-servers"):
        move.resume(with_endpoints(Readiness.READY, host), world(3))
    assert move.resume(with_endpoints(Readiness.READY, host, "10.0.1.1"), world(3)).steps
    assert move.resume(with_endpoints(Readiness.READY, "127.0.0.1"), world(3)).steps
    assert move.resume(with_endpoints(Readiness.NOT_READY, host), world(3)).steps


def test_move_needs_a_waiver_if_the_search_for_api_servers_fails(move):
    def fail(node):
        raise NodeError(f"{node}: the probe timed out")

    assert not move.resume(with_endpoints(Readiness.READY, "127.0.0.1"), world(3)).refusals

    refusals = move.resume(control_planes().having(dependents=fail), world(3)).refusals
    assert "whether an API server depends on n1" in refusals[0].reason
    assert all(refusal.overridable for refusal in refusals)


@pytest.fixture
def rotation():
    """Return the old and the new CA of a rotation whose first round is done."""
    old, new = Authority("old"), Authority("new")
    Rotation(1, {old.cert: new.cert}).save(control_planes())
    return old, new


def with_client(**fields):
    return control_planes().having(client=ApiClient("n1", user="api", **fields))


def test_round_2_waits_until_the_api_server_trusts_the_new_ca(tmp_path, rotation):
    old, new = rotation
    stored = Interrupted(tmp_path, plan_of(world(3), "certs-rotate-ca", edit("n1"), RecordRound(2, "")))
    assert not stored.resume(with_client(trusted=(old.cert + new.cert).encode()), world(3)).refusals
    (refusal,) = stored.resume(with_client(), world(3)).refusals
    assert "its --etcd-cafile cannot be read" in refusal.reason
    assert (refusal.check, refusal.overridable) == ("clients-keep-access", True)
    with pytest.raises(GuardRefused, match="its --etcd-cafile lacks the new CA"):
        stored.resume(with_client(trusted=old.cert.encode()), world(3))


@pytest.mark.parametrize("round_", [2, 3])
@pytest.mark.parametrize("holds_kubernetes", [True, False])
def test_round_needs_a_waiver_for_api_servers_elsewhere(
    tmp_path, rotation, monkeypatch, round_, holds_kubernetes
):
    monkeypatch.setattr(lockout, "_read", lambda _request, _read: holds_kubernetes)
    stored = Interrupted(tmp_path, plan_of(world(3), "certs-rotate-ca", edit("n1"), RecordRound(round_, "")))
    refusals = stored.resume(control_planes().having(client=None), world(3)).refusals
    assert [refusal.check for refusal in refusals] == ["clients-keep-access"] * holds_kubernetes


def test_round_3_waits_until_the_api_server_has_a_new_certificate(tmp_path, rotation):
    old, new = (ca.issue("api")[0].encode() for ca in rotation)
    stored = Interrupted(tmp_path, plan_of(world(3), "certs-rotate-ca", edit("n1"), RecordRound(3, "")))
    assert stored.resume(with_client(certificate=new), world(3)).steps
    with pytest.raises(GuardRefused, match="its --etcd-certfile is of the old CA"):
        stored.resume(with_client(certificate=old), world(3))


def test_round_that_repairs_an_expired_ca_waits_for_no_client(tmp_path, rotation):
    old = rotation[0].issue("api")[0].encode()
    plan = plan_of(world(3), "certs-rotate-ca", edit("n1", Restart.OFFLINE), RecordRound(3, ""))
    assert Interrupted(tmp_path, plan, done=1).resume(with_client(certificate=old), world(3)).steps


def test_kubeadm_does_not_sign_with_a_ca_that_clients_may_not_trust(tmp_path):
    stored = Interrupted(tmp_path, plan_of(world(3), "certs-renew-kubeadm", edit("n1", kubeadm=("all",))))
    assert stored.resume(control_planes(), world(3)).steps

    Rotation(1, {Authority().cert: Authority().cert}).save(control_planes())
    with pytest.raises(GuardRefused, match="first run round 2 of the rotation"):
        stored.resume(control_planes(), world(3))
