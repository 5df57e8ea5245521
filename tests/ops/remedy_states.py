"""Random states in which remedies are planned."""

from dataclasses import replace

from etcdtui.model.cluster import Alarm, RevisionGap
from tests.ops.random_worlds import draw
from tests.support.fake import FakeProvider


class Endpoints(FakeProvider):
    """A provider without any capability."""

    name, kind = "lab", "endpoints"


def draw_state(rng):
    world = draw(rng)
    member_ids = [seat.id for seat in world.seats]
    alarms = [
        Alarm(rng.choice([*member_ids, 0, 99]), kind)
        for kind in ("NOSPACE", "CORRUPT")
        if rng.random() < 0.15
    ]
    behind = rng.choice(member_ids) if rng.random() < 0.1 else None
    gaps = [RevisionGap(behind, other, 3, 8) for other in member_ids if behind not in (None, other)]
    return replace(world.state(), alarms=tuple(alarms), revision_gaps=tuple(gaps))
