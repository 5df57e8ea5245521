"""Client addresses are resolved with the objects that a real API server has stored."""

import pytest

from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.diagnosis import slow_clients
from tests.labs.kube import settings
from tests.support.consoles import session_on
from tests.support.kube import image

pytestmark = [pytest.mark.kube, pytest.mark.usefixtures("in_the_lab")]


@pytest.mark.long
@pytest.mark.timeout(300)
def test_address_of_a_running_pod_is_resolved(place, tmp_path):
    place.config_files(1, image=image())
    place.wait_ready(1)
    address = place.pods()["etcd-0"]["status"]["podIP"]
    url = f"http://127.0.0.1:{settings.from_environment().etcd_port}"
    with session_on(EndpointsProvider("control-plane", (url,)), tmp_path) as session:
        names = slow_clients.resolve(session, session.fresh(20), {address})
    assert names[address] == f"pod {place.name}/etcd-0"
