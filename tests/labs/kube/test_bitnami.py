"""Pods modeled on Bitnami's chart.

They use our own start script, because Bitnami's image is not available.
"""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from etcdtui.errors import EtcdtuiError
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.kube.provider import KubeProvider
from tests.labs.kube.support import console_on, names
from tests.labs.kube.test_deviations import written
from tests.support.kube import Place, image, wait_until

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(900),
    pytest.mark.usefixtures("in_the_lab"),
]


def test_self_registering_pods_can_be_scaled_restarted_and_stopped(place: Place, tmp_path: Path) -> None:
    made = place.manifests("bitnami-like")
    made[-1]["spec"]["template"]["spec"]["containers"][0]["image"] = image()
    place.apply(made)
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        with written(console):
            console.do("restart-node", "db-etcd-1")
            console.do("scale", voters=4)
            assert names(place, "db-etcd-0") == [f"db-etcd-{n}" for n in range(4)]
            console.do("scale", voters=3)
            assert names(place, "db-etcd-0") == [f"db-etcd-{n}" for n in range(3)]
        result = console.session.execute(console.prepare("stop-all"), override="test")
        assert result.outcome is Outcome.DONE and not place.pods(), result.message
        console.do("start-all")
        # Like removeMemberOnContainerTermination: terminating a pod would remove its member.
        hook = {"preStop": {"exec": {"command": ["sh", "/opt/bitnami/scripts/etcd/prestop.sh"]}}}
        spec = {"template": {"spec": {"containers": [{"name": "etcd", "lifecycle": hook}]}}}
        place.run("patch", "statefulset", "db-etcd", "-p", json.dumps({"spec": spec}))
        provider = console.session.provider
        assert isinstance(provider, KubeProvider)
        wait_until(lambda: provider.refresh().etcd.leaves_at_end, "the hook is seen")
        for action, node in (("restart-node", "db-etcd-0"), ("stop-node", "db-etcd-2"), ("stop-all", "")):
            with pytest.raises(EtcdtuiError, match=r"remove.* member"):
                console.prepare(action, node)
