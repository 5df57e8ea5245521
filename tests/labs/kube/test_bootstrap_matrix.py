"""Pairwise bootstrap tests in Kubernetes over size, TLS mode, image and authentication.

Nine combinations cover every pair of values. A normal run includes only one combination that no other test
covers. To run all of them: ``pytest --matrix tests/labs/kube/test_bootstrap_matrix.py``.
"""

import itertools
import time
from pathlib import Path
from typing import Any

import pytest

from etcdtui.model.bootstrap.plan import Tls
from etcdtui.ops.engine.plan import Outcome
from tests.labs.kube.images import name
from tests.labs.kube.scenes import Combination, objects, session_for
from tests.labs.kube.support import prepared
from tests.support.consoles import bring_up
from tests.support.kube import Place, image
from tests.support.releases import DEBIAN
from tests.support.tools import release
from tests.support.waiting import wait_until

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(500),
    pytest.mark.usefixtures("in_the_lab", "data_home"),
]

OLD, NEW, BARE = image(DEBIAN), image(), name(release(), shell=False)
"""Images of etcd 3.4, of the version under test, and of that version without a shell."""


COMBINATIONS = (
    Combination(1, Tls.NONE, OLD, True),
    Combination(1, Tls.GENERATED, NEW, False),
    Combination(1, Tls.PROVIDED, BARE, True),
    Combination(3, Tls.NONE, NEW, True),
    Combination(3, Tls.GENERATED, BARE, False),
    Combination(3, Tls.PROVIDED, OLD, False),
    Combination(5, Tls.NONE, BARE, False),
    Combination(5, Tls.GENERATED, OLD, True, ordinary=True),
    Combination(5, Tls.PROVIDED, NEW, False),
)
SCALED = {1: 3, 5: 3}
"""Maps the initial size to the size to scale to. Used only without authentication."""


@pytest.mark.parametrize(
    "way",
    [pytest.param(c, id=str(c), marks=() if c.ordinary else pytest.mark.matrix) for c in COMBINATIONS],
)
def test_full_cluster_lifecycle(place: Place, tmp_path: Path, way: Combination) -> None:
    """Bootstrap, write, restart a member, scale and tear down. No objects may remain."""
    with session_for(place, tmp_path, way) as session:
        times = [time.monotonic()]

        def do(action: str, node: str = "", override: str | None = None, **options: Any) -> None:
            result = session.execute(prepared(session, action, node, **options), override=override)
            assert result.outcome is Outcome.DONE, result.message

        result = bring_up(session)
        assert result.outcome is Outcome.DONE, result.message
        times.append(time.monotonic())
        shot = session.fresh(5)
        assert [m.name for m in sorted(shot.members, key=lambda m: m.name)] == [
            f"etcd-{n}" for n in range(way.size)
        ]
        assert {f"v{r.reading.status.version}" for r in shot.rows if r.reading.status} == {
            way.image.rpartition(":")[2]
        }
        # Retry, because pods of other tests start at the same time and can make a health check time out.
        wait_until(lambda: session.diagnosis.check_health().healthy, "all are healthy", 60, 0.5)
        first, last = (session.writer(shot.members[at].id) for at in (0, -1))
        first.put(b"written", b"yes", 5)
        entry = last.get(b"written", 5)
        assert entry is not None and entry.value == b"yes"
        # Restarting the only member causes downtime, so it needs an override.
        do("restart-node", f"etcd-{way.size - 1}", "new" if way.size == 1 else None)
        times.append(time.monotonic())
        if way.size in SCALED and not way.users:
            do("scale", voters=SCALED[way.size])
            assert len(session.fresh(5).voters) == SCALED[way.size]
            times.append(time.monotonic())
        do("destroy", override="new", data="delete")
        times.append(time.monotonic())
    print(f"{way}: {' '.join(f'{b - a:.1f}' for a, b in itertools.pairwise(times))} s")
    wait_until(lambda: not objects(place) and not place.get("pvc")["items"], "nothing is left", 60)
