"""A full PVC: the node shows etcd's error message, and the member recovers once there is space."""

import contextlib
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.model.cluster import ClusterState, RunState, State
from tests.labs.kube import settings
from tests.labs.kube.procs import Processes
from tests.labs.kube.support import console_on
from tests.support.kube import Place

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(400),
    pytest.mark.usefixtures("in_the_lab"),
]

FULL = "no space left on device"


@contextlib.contextmanager
def no_room(place: Place, pod: str) -> Iterator[None]:
    """Temporarily mount a 4 MB tmpfs over a pod's volume. Only newly started containers see it."""
    volume = place.get("pvc", f"data-{pod}")["spec"]["volumeName"]
    path = place.get("pv", volume)["spec"]["hostPath"]["path"]
    holder = Processes(settings.from_environment().state_dir).pid("mountns")

    def there(*words: str) -> None:
        """Run a command in the mount namespace that the lab's containers inherit."""
        subprocess.run(["nsenter", "-t", str(holder), "-m", *words], check=True, timeout=20)

    there("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", path)
    try:
        yield
    finally:
        there("umount", "-l", path)


def test_full_pvc_shows_the_etcd_error_and_the_member_recovers(place: Place, tmp_path: Path) -> None:
    """Uses one member. In a larger cluster, an empty member would fail with "already bootstrapped" first."""
    place.config_files(1)
    place.wait_ready(1)
    with console_on(place, tmp_path) as console:
        member = console.ready(1).members[0].id
        with no_room(place, "etcd-0"):
            place.run("delete", "pod", "etcd-0", "--wait=false")

            def failed(shot: ClusterState) -> bool:
                return any(n.run_state is RunState.FAILED and FULL in n.detail for n in shot.nodes)

            shot = console.until(failed, 90)
            assert not shot.answers and [row.state for row in shot.rows] == [State.DOWN]
        console.from_now()
        # Allow for the CrashLoopBackOff delay.
        console.until(lambda s: [status.member_id for status in s.answers] == [member], 90)
