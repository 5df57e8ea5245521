"""Image upgrades, one pod at a time. An image that cannot be pulled takes down only one pod."""

from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.model.bootstrap.plan import Tls
from etcdtui.ops.engine.plan import Outcome
from tests.labs.kube.scenes import plan_for, session_on
from tests.labs.kube.support import console_on, leader_of, prepared
from tests.support.consoles import bring_up
from tests.support.kube import Place, image
from tests.support.releases import BUILT

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(500),
    pytest.mark.usefixtures("in_the_lab", "data_home"),
]

OLDER, NEWER = BUILT["3.5"], BUILT["3.6"]


def images(place: Place) -> list[str]:
    pods = place.pods()
    return [pods[name]["spec"]["containers"][0]["image"] for name in sorted(pods)]


def test_upgrade_replaces_pods_in_order_and_a_missing_image_can_be_undone(
    place: Place, tmp_path: Path
) -> None:
    place.config_files(3, image=image(OLDER))
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        led, plan = leader_of(console.session), console.prepare("upgrade", version=NEWER)
        order = [s.args.node for s in plan.steps if s.verb == "node.renew"]
        assert len(order) == 3 and order[-1] in (led, leader_of(console.session))
        result = console.session.execute(plan)
        assert result.outcome is Outcome.DONE, result.message
        assert images(place) == [image(NEWER)] * 3
        assert {
            row.reading.status.version for row in console.session.fresh(5).rows if row.reading.status
        } == {NEWER}
        # If the image disappears after the check, one follower goes down, and undo brings it back.
        plan = console.prepare("upgrade", version="3.6.99", no_save=True)
        assert plan.steps[0].verb == "image.pull"
        failed = console.session.execute(replace(plan, steps=plan.steps[1:]))
        assert (
            failed.outcome is Outcome.FAILED and "etcd:v3.6.99" in failed.message.rpartition("has failed")[2]
        )
        (left,) = console.session.interrupted()
        back = console.session.execute(console.session.undo(left))
        assert back.outcome is Outcome.DONE, back.message
        assert images(place) == [image(NEWER)] * 3
        console.from_now()
        console.ready(3)


def test_bootstrapped_cluster_is_restarted_and_upgraded_pod_by_pod(place: Place, tmp_path: Path) -> None:
    """Uses our own manifests with TLS. Each pod is replaced once, the leader last, and
    never by Kubernetes.
    """
    plan = plan_for(place, Tls.GENERATED, image(OLDER))
    with session_on(place, tmp_path, plan) as session:
        assert bring_up(session).outcome is Outcome.DONE
        shapes = [("rolling-restart", {}, "node.restart"), ("upgrade", {"version": NEWER}, "node.renew")]
        for action, options, verb in shapes:
            before = {name: pod["metadata"]["uid"] for name, pod in place.pods().items()}
            session.fresh(5)
            led, steps = leader_of(session), prepared(session, action, **options)
            order = [s.args.node for s in steps.steps if s.verb == verb]
            assert len(order) == 3 and order[-1] in (led, leader_of(session))
            result = session.execute(steps)
            assert result.outcome is Outcome.DONE, result.message
            made = {name: pod["metadata"]["creationTimestamp"] for name, pod in place.pods().items()}
            assert sorted(made, key=made.__getitem__) == order
            assert not set(before.values()) & {pod["metadata"]["uid"] for pod in place.pods().values()}
        assert images(place) == [image(NEWER)] * 3
        assert {row.reading.status.version for row in session.fresh(5).rows if row.reading.status} == {NEWER}
        # The profile still has the old image. Bootstrap keeps the running one.
        again = bring_up(session)
        assert again.outcome is Outcome.DONE, again.message
        assert images(place) == [image(NEWER)] * 3
