"""The activity on one side. The functions return notes for the pair's description."""

from tests.support.requests import Put


def write_mix(side, random, workload, *, may_be_empty=False):
    """Write a few or several hundred bursts, with maintenance in between."""
    most = random.choices((3, 15, 60, 400), (30, 40, 23, 7))[0]
    count = random.randint(0 if may_be_empty else 1, most)

    notes = [f"{count} bursts"]
    for _ in range(count):
        # An expiry takes over a second, so a history has few.
        side.write(workload.burst(expiring=min(2, 25 / count)))
        if side.expiring:
            side.await_expiry()
            notes.append("expiry")
        if random.random() < 0.4 / count:
            notes += maintain(side, random)
    return notes


def write_ending(side, random, workload):
    """Often end with a write that a comparison of the last changes can mistake."""
    ending = random.choice(("", "", "", "health", "delete_many", "temporary_key", "transaction", "revoke"))
    if not ending:
        return []

    side.write(getattr(workload, ending)())
    return [f"last {ending}"]


def write_same_ending(side, workload, name, differing, same, is_overwritten):
    """Write values that only this side has, then the same values at the same revisions as the other side.

    If the first values are overwritten, both sides end with the same keys.
    """
    (health,) = workload.health()
    for number in range(differing):
        key = health.key if is_overwritten else b"/%s/%d" % (name.encode(), number)
        side.write([Put(key, name.encode())])
    for _ in range(same):
        side.write([health])
    return [f"{differing} own {'values of health' if is_overwritten else 'keys'}", f"{same} times health"]


def maintain(side, random):
    """Do any of the things that are not client writes."""
    notes = []
    if random.random() < 0.3:
        release = random.random() < 0.8
        side.lock(random.randrange(1, 1 << 62), release=release)
        notes.append("lock" if release else "lock left")
    if random.random() < 0.4:
        keep = random.choice((0, 0, 1, 5, 30))
        side.compact(keep)
        notes.append(f"compact keeping {keep}")
    if random.random() < 0.15:
        side.defragment()
        notes.append("defrag")
    if random.random() < 0.12:
        side.restart()
        notes.append("restart")
    return notes
