"""Compares our predictions of rejected membership changes with the responses of a real etcd."""

import subprocess
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest

from etcdtui.etcd.rpc import dial
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state import membership
from etcdtui.model.state.membership import Prediction
from etcdtui.providers.endpoints import EndpointsProvider, target
from etcdtui.runtime.monitoring.metrics import MetricsReader
from etcdtui.runtime.polling.poller import Poller
from tests.runtime.watch import Watch
from tests.support.etcd import EtcdCluster, free_ports, running
from tests.support.timeouts import scaled_timeout
from tests.support.tools import OLD_TOO

VERSIONS = OLD_TOO


def preflight(cluster: EtcdCluster, enough: Callable[[ClusterState], bool]) -> ClusterState:
    """Poll until a snapshot satisfies `enough`, and return it."""
    poller = Poller(EndpointsProvider("test", cluster.urls), Watch(), refresh=0.2, timeout=1.0)
    poller.start()
    try:
        deadline = time.monotonic() + scaled_timeout(20)
        while time.monotonic() < deadline:
            shot = poller.fresh(5)
            if shot.members_known and shot.leader_id is not None and enough(shot):
                return shot
        raise TimeoutError("the cluster was not seen in the wanted state")
    finally:
        poller.close()


def ask(cluster: EtcdCluster, version: str, *args: str) -> str:
    """Run an etcdctl command and return its error, or an empty string if it succeeded."""
    alive = [p.client_url for p in cluster.procs if p.alive()]
    try:
        cluster.etcdctl(*args, endpoints=alive, version=version)
    except subprocess.CalledProcessError as error:
        return str(error.stderr)
    return ""


def agree(said: str, predicted: Prediction) -> None:
    assert bool(said) == predicted.refused, (said, predicted)
    # Only some etcdctl versions print the "etcdserver: " prefix.
    assert predicted.message.removeprefix("etcdserver: ").lower() in said.lower()


def new_url() -> str:
    return f"http://127.0.0.1:{free_ports(1)[0]}"


@pytest.mark.parametrize("version", VERSIONS)
def test_predictions_match_etcd_with_one_of_three_members_down(tmp_path: Path, version: str) -> None:
    with running(tmp_path, 3, version) as cluster:
        leader = cluster.leader()
        victim = next(p for p in cluster.procs if p is not leader)
        victim.kill()
        shot = preflight(cluster, lambda s: len(s.answers) == 2 and all(m.started for m in s.members))
        dead = next(m.id for m in shot.members if m.name == victim.name)
        url = new_url()
        predicted = membership.predict_add(shot, learner=True, peer_urls=[url])
        agree(ask(cluster, version, "member", "add", "n4", "--learner", f"--peer-urls={url}"), predicted)
        assert predicted.refused
        agree(ask(cluster, version, "member", "remove", f"{dead:x}"), membership.predict_remove(shot, dead))


@pytest.mark.parametrize("version", VERSIONS)
def test_predictions_match_etcd_for_learners_and_duplicate_peer_urls(tmp_path: Path, version: str) -> None:
    with running(tmp_path, 1, version) as cluster:
        shot = preflight(cluster, lambda s: len(s.answers) == 1)
        taken = shot.members[0].peer_urls[0]
        answer = membership.predict_add(shot, learner=True, peer_urls=[taken])
        agree(ask(cluster, version, "member", "add", "n2", "--learner", f"--peer-urls={taken}"), answer)
        url = new_url()
        answer = membership.predict_add(shot, learner=True, peer_urls=[url])
        agree(ask(cluster, version, "member", "add", "n2", "--learner", f"--peer-urls={url}"), answer)
        shot = preflight(cluster, lambda s: len(s.members) == 2)
        learner = next(m.id for m in shot.members if m.is_learner)
        voter = next(m.id for m in shot.members if not m.is_learner)
        url = new_url()
        answer = membership.predict_add(shot, learner=True, peer_urls=[url])
        agree(ask(cluster, version, "member", "add", "n3", "--learner", f"--peer-urls={url}"), answer)
        assert answer.refused
        for member in (learner, voter, 0xBAD):
            answer = membership.predict_promote(shot, member)
            agree(ask(cluster, version, "member", "promote", f"{member:x}"), answer)
            assert answer.refused
        agree(
            ask(cluster, version, "member", "remove", f"{learner:x}"),
            membership.predict_remove(shot, learner),
        )


def test_only_newer_versions_tolerate_one_member_down() -> None:
    for version, lenient in (
        ("3.5.1", False),
        ("3.5.30", True),
        ("3.6.0", False),
        ("3.6.11", True),
        ("3.7.0", True),
    ):
        assert membership.tolerates_one_down(version) is lenient


def test_uptime_from_the_metrics_matches_the_age_of_the_process(tmp_path: Path) -> None:
    """The Date header and the start time both have a resolution of one second."""
    began = time.monotonic()
    with running(tmp_path, 1) as cluster, closing(dial(target(url := cluster.urls[0]))) as api:
        ready, reader = time.monotonic(), MetricsReader()
        reader.read(url, api, scaled_timeout(20))
        measures = reader.measures()[url]
        assert measures.member == api.member_list(20)[0].hex_id
        assert measures.at - ready - 2 - (time.monotonic() - measures.at) <= measures.uptime
        assert measures.uptime <= measures.at - began + 2
