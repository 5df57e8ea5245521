"""Planned work on a real Kubernetes must not look like a failure."""

import pytest

from tests.labs.kube.support import console_on
from tests.support.consoles import only_planned_events
from tests.support.kube import image

pytestmark = [pytest.mark.kube, pytest.mark.usefixtures("in_the_lab", "data_home")]


@pytest.mark.long
@pytest.mark.timeout(500)
def test_restart_and_scaling_raise_no_warning(place, tmp_path):
    place.config_files(3, image=image())
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        with only_planned_events(console.session):
            console.do("restart-node", "etcd-1")
            console.do("scale", voters=4)
            console.do("scale", voters=3)
