"""Tests the Roles that `etcdtui rights` prints, using a service account that has no other permissions."""

from pathlib import Path

import pytest

from tests.labs.kube.support import as_printed, console_on, names
from tests.support.kube import Place

pytestmark = [pytest.mark.kube, pytest.mark.timeout(400)]


@pytest.mark.long
def test_account_with_the_printed_roles_watches_and_operates_a_cluster(place: Place, tmp_path: Path) -> None:
    place.config_files(3)
    place.wait_ready(3)
    watching = as_printed(place, tmp_path, "-n", place.name, "--read-only")
    with console_on(place, tmp_path, kubeconfig=watching) as console:
        console.ready(3)
    operating = as_printed(place, tmp_path, "-n", place.name)
    with console_on(place, tmp_path, kubeconfig=operating) as console:
        console.ready(3)
        console.do("stop-node", "etcd-2")
        console.do("start-node", "etcd-2")
        console.do("restart-node", "etcd-1")
        console.do("scale", voters=1)
        assert names(place) == ["etcd-0"]
