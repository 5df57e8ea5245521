"""A pod is not deleted if its data would go with it."""

from pathlib import Path

import pytest

from etcdtui.model.unknown import Unknown
from tests.labs.kube.support import console_on
from tests.support.kube import Place

pytestmark = [pytest.mark.kube, pytest.mark.timeout(300)]


def test_only_voter_is_not_restarted_while_its_pvc_is_being_deleted(place: Place, tmp_path: Path) -> None:
    place.config_files(1)
    place.wait_ready(1)
    with console_on(place, tmp_path) as console:
        console.ready(1)
        plan = console.prepare("restart-node", "etcd-0")
        assert not plan.refusals
        assert [assurance.basis for assurance in plan.assurances] == ["the data stays on the PVCs"]

        place.run("delete", "pvc", "data-etcd-0", "--wait=false")
        plan = console.prepare("restart-node", "etcd-0")
        (refusal,) = plan.refusals
        assert refusal.loses_data and "PVC data-etcd-0 is being deleted" in refusal.reason
        assert all(isinstance(assurance.basis, Unknown) for assurance in plan.assurances)
