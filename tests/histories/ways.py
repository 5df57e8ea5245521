"""The ways in which a branch parts from the original cluster.

Each function takes the serving original and leaves it serving. It returns the stopped branch, and the details
for the description.
"""

import contextlib
from collections.abc import Callable
from typing import NamedTuple

from tests.histories import members
from tests.histories.side import Side
from tests.salvage.samples import restore
from tests.support.etcd import Proc
from tests.support.requests import TIMEOUT


def _any_follower(original, random):
    """Return a follower that has applied every request."""
    original.use(members.leader_of(original.members))
    follower = random.choice([member for member in original.members if member is not original.member])
    members.connect(follower).close()
    return follower


def _leave(original, member):
    original.members.remove(member)
    original.use(members.leader_of(original.members))
    return original.fork(member)


def stop_follower(original, random, workload, version):
    follower = _any_follower(original, random)
    members.stop(follower)
    return _leave(original, follower), ""


def kill_member(original, random, workload, version):
    """The member acknowledges the last write itself, which is then usually only in its WAL."""
    victim = random.choice(
        (original.member, _any_follower(original, random), _any_follower(original, random))
    )
    role = "the leader" if victim is original.member else "a follower"

    original.use(victim)
    original.write(workload.burst(expiring=0))
    victim.kill()
    return _leave(original, victim), role


def remove_member(original, random, workload, version):
    follower = _any_follower(original, random)
    with contextlib.closing(members.connect(follower)) as api:
        member_id = api.status(TIMEOUT).member_id

    is_running = random.random() < 0.6
    if not is_running:
        members.stop(follower)
    original.api.member_remove(member_id, TIMEOUT)
    members.stop(follower)
    return _leave(original, follower), "while it runs" if is_running else "after it was stopped"


def force_lagging_member(original, random, workload, version):
    branch, _ = stop_follower(original, random, workload, version)
    branch.first_flags = ("--force-new-cluster",)
    return branch, ""


def force_only_member(original, random, workload, version):
    original.stop()
    branch = original.fork(members.cloned(original.member, _branch_dir(original)))
    branch.first_flags = ("--force-new-cluster",)
    original.start()
    return branch, ""


def restore_snapshot(original, random, workload, version, *flags):
    snapshot = original.save_snapshot(_branch_dir(original).with_name("restored.db"))
    branch = original.fork(members.relocated(original.member, _branch_dir(original)))

    has_same_token = random.random() < 0.5
    token = _token(original.member) if has_same_token else "another"
    restore(version, snapshot, branch.member, f"--initial-cluster-token={token}", *flags)
    return branch, "the same token" if has_same_token else "another token"


def restore_with_bump(original, random, workload, version):
    """After a small bump, the revisions of both sides overlap."""
    bump = random.choice((3, 20, 1000, 1_000_000_000, 1_000_000_000))
    flags = (f"--bump-revision={bump}", "--mark-compacted")

    branch, token = restore_snapshot(original, random, workload, version, *flags)
    branch.is_bumped = True
    return branch, f"{token}, by {bump}"


def roll_back_disk(original, random, workload, version):
    was_running = random.random() < 0.6
    if was_running:
        original.write(workload.health())
    else:
        original.stop()

    branch = original.fork(members.cloned(original.member, _branch_dir(original)))
    if not was_running:
        original.start()
    return branch, "copied while it ran" if was_running else "copied while it was stopped"


def bootstrap_again(original, random, workload, version):
    assert not original.ledger.entries
    return original.fork(members.relocated(original.member, _branch_dir(original))), ""


def _branch_dir(original):
    return original.member.data_dir.with_name("branch")


def _token(member: Proc):
    return member.argv[member.argv.index("--initial-cluster-token") + 1]


class Way(NamedTuple):
    name: str
    part: Callable[..., tuple[Side, str]]
    weight: int
    size: int = 1
    branch_runs: bool = True
    """False if the branch is a member that never starts again. It is then the copy."""
    has_prefix: bool = True


WAYS = (
    Way("follower stopped", stop_follower, 7, size=3, branch_runs=False),
    Way("member killed", kill_member, 8, size=3, branch_runs=False),
    Way("member removed", remove_member, 7, size=3, branch_runs=False),
    Way("lagging member forced", force_lagging_member, 10, size=3),
    Way("only member forced", force_only_member, 8),
    Way("restored", restore_snapshot, 18),
    Way("restored with bump", restore_with_bump, 18),
    Way("disk rolled back", roll_back_disk, 14),
    Way("bootstrapped again", bootstrap_again, 10, has_prefix=False),
)


def choose_way(random, version):
    (way,) = random.choices(WAYS, [way.weight for way in WAYS])
    if way.part is restore_with_bump and version.startswith("3.4"):
        return next(way for way in WAYS if way.part is restore_snapshot)
    return way
