"""The operations under test: the command line, preparation and expected result of each."""

import contextlib
import mmap
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from etcdtui.errors import Refused
from tests.chaos import objects
from tests.chaos.stage import Stage
from tests.support.tools import BOTH, release
from tests.support.waiting import wait_until


def _nothing(_stage: Stage) -> None:
    """No preparation."""


@dataclass(frozen=True)
class Operation:
    """One command under test."""

    name: str
    argv: Callable[[Stage], list[str]]
    """Returns the command line, without the profile and ``--yes``. Called after the cluster is up."""
    prepare: Callable[[Stage], None] = _nothing
    grows: int = 0
    """Change in the number of members after the operation has finished."""
    undone: int = 0
    """Allowed change in the number of members after an undo, because a removal cannot be undone."""
    sizes: tuple[int, ...] = (3, 5)
    versions: tuple[str, ...] = BOTH
    stops: bool = False
    """Whether the operation intentionally leaves a node stopped. The trial then starts all nodes before
    checking.
    """
    online: bool = True
    """Whether writes must continue during the operation. Otherwise the writer runs only before it."""
    moves_clients: bool = False
    """Whether the clients must follow the preparation, so that the writer connects only afterwards."""
    options: tuple[str, ...] = ()
    """Additional etcd flags."""
    shrinks_to_one: bool = False
    """Whether the operation leaves one member, with the other nodes stopped."""
    unstarted: int = 0
    """Number of voters that count for quorum before they have started. The plan warns about them."""
    hosts: bool = True
    """Whether the operation can run in the hosts lab."""
    again: bool = False
    """Whether to rerun the operation after an undo, because the cluster cannot recover without it."""
    local: bool = True
    """Whether the operation can run on local nodes."""
    needs_history: bool = False
    """Whether the operation reads old revisions, so that the writers must not compact."""
    check: Callable[[Stage, bool], None] | None = None
    """Asserts the operation's own result. The flag says whether the plan has finished."""


def _kill_and_wipe(stage: Stage) -> None:
    """Kill a follower and delete its data, so that it cannot come back."""
    victim = stage.follower()
    stage.notes["victim"] = victim
    stage.kill_for_good(victim)
    stage.lose_data(victim)


def _fill(stage: Stage) -> None:
    """Write 400 revisions, so that there is history to compact and space to reclaim."""
    filler = stage.provider.dial(stage.urls()[0])
    try:
        for number in range(400):
            filler.put(b"filler/%d" % (number % 40), b"x" * 8000, 5.0)
    finally:
        filler.close()


def _fill_up(stage: Stage) -> None:
    """Write until etcd raises the NOSPACE alarm."""
    filler = stage.provider.dial(stage.urls()[0])
    try:
        with contextlib.suppress(Refused):
            for number in range(4000):
                filler.put(b"filler/%d" % (number % 8), b"x" * 100_000, 5.0)
    finally:
        filler.close()
    wait_until(lambda: "NOSPACE" in stage.etcdctl("alarm", "list"), "NOSPACE")


def _save(stage: Stage) -> None:
    """Save a snapshot with etcdctl. All writes acknowledged before it must survive the restore."""
    file = stage.cli.root / "saved.db"
    stage.save(file)
    stage.notes["snapshot"] = str(file)


def _lose_quorum(stage: Stage) -> None:
    """Permanently kill all members except the leader."""
    stage.notes["survivor"] = survivor = stage.leader()
    for node in stage.provider.nodes():
        if node.name != survivor:
            stage.kill_for_good(node.name)


def _damage_all(stage: Stage) -> None:
    """Kill all members and overwrite both meta pages of each database, so that no member can start."""
    for node in stage.provider.nodes():
        stage.kill_for_good(node.name)
        with (Path(node.data_dir) / "member/snap/db").open("r+b") as database:
            database.write(bytes(2 * mmap.PAGESIZE))


def _host_name(stage: Stage) -> list[str]:
    """Move a follower from its IP address to its host name."""
    node = stage.follower()
    return ["change-address", f"{node}={node}"]


def _another_port(stage: Stage) -> list[str]:
    node = stage.follower()
    return ["update-peer-urls", node, stage.another_peer_url(node)]


ROTATION = (
    ["certs", "rotate-ca"],
    ["certs", "rotate-ca", "--clients-have-bundle"],
    ["certs", "rotate-ca", "--clients-have-certs"],
)
PEER_TLS = "--peer-client-cert-auth=true"
"""With this option, the hosts lab gives the members peer certificates that expire soon."""
ENABLING = (["certs", "enable"], ["certs", "enable"], ["certs", "enable", "--clients-use-tls"])
NO_PEER_TLS = "--peer-client-cert-auth=false"
"""With this option, the hosts lab uses no static pods, which `certs enable` refuses."""


def _round(name: str, rounds: Sequence[list[str]], option: str, number: int) -> Operation:
    """Return one round of an operation. The earlier rounds run undisturbed."""

    def prepare(stage: Stage) -> None:
        for argv in rounds[: number - 1]:
            code, output = stage.run(*argv, stage.profile, "--yes")
            assert code == 0, output
        # The trial finds its steps in the audit log.
        stage.cli.audit.unlink(missing_ok=True)

    name = f"certificates: {name} round {number}"
    return Operation(name, lambda _s: rounds[number - 1], prepare, options=(option,), local=False)


QUOTA = "--quota-backend-bytes=16000000"

OPERATIONS: tuple[Operation, ...] = (
    Operation("restart a follower", lambda s: ["restart", s.follower()]),
    Operation("restart the leader", lambda s: ["restart", s.leader()]),
    Operation("stop a follower", lambda s: ["stop", s.follower()], stops=True),
    Operation("move the leader", lambda s: ["move-leader", s.follower()]),
    Operation("rolling restart", lambda _s: ["rolling-restart"]),
    Operation("patch and reboot", lambda _s: ["reboot", "--run", "sleep 1"], local=False),
    Operation("upgrade 3.4 to 3.5", lambda _s: ["upgrade", release("3.5")], versions=("3.4",)),
    Operation("add a member", lambda _s: ["add-member"], grows=1),
    Operation("add a voter", lambda _s: ["add-member", "--voter"], grows=1, unstarted=1),
    Operation("grow by two", lambda s: ["scale", str(s.size + 2)], grows=2, hosts=False),
    Operation("shrink by two", lambda s: ["scale", str(s.size - 2)], grows=-2),
    Operation("remove a follower", lambda s: ["remove-member", s.follower()], grows=-1),
    Operation("remove the leader", lambda s: ["remove-member", s.leader()], grows=-1),
    Operation(
        "replace a dead member", lambda s: ["replace-member", s.notes["victim"]], _kill_and_wipe, undone=-1
    ),
    Operation("update peer URLs", _another_port),
    Operation("certificates: renew", lambda _s: ["certs", "renew"], options=(PEER_TLS,), local=False),
    *(_round("CA", ROTATION, PEER_TLS, number) for number in (1, 2, 3)),
    *(_round("TLS", ENABLING, NO_PEER_TLS, number) for number in (1, 2)),
    replace(_round("TLS", ENABLING, NO_PEER_TLS, 3), moves_clients=True),
    Operation("change settings", lambda _s: ["settings", "set", "quota-backend-bytes=3GiB", "max-wals=6"]),
    Operation("change an address", _host_name, local=False),
    Operation("compact", lambda _s: ["compact", "--keep", "10"], _fill),
    Operation("defragment", lambda _s: ["defrag", "--min-free-percent", "0", "--min-free-bytes", "0"], _fill),
    Operation("end a NOSPACE", lambda _s: ["free-space"], _fill_up, online=False, options=(QUOTA,)),
    Operation(
        "purge keys",
        lambda _s: ["purge", "--label=app=runner", objects.PREFIX],
        objects.create,
        check=objects.check_purge,
    ),
    Operation(
        "undelete keys",
        lambda _s: ["undelete", "/registry/"],
        objects.create_and_delete,
        needs_history=True,
        check=objects.check_undelete,
    ),
    Operation(
        "salvage damaged members",
        lambda s: ["salvage", "--override", s.profile, "n1"],
        _damage_all,
        online=False,
        again=True,
        hosts=False,
    ),
    Operation(
        "restore a snapshot",
        lambda s: ["restore", s.notes["snapshot"], "--override", s.profile],
        _save,
        online=False,
    ),
    Operation(
        "recover from a lost quorum",
        lambda s: ["recover-quorum", "--node", s.notes["survivor"], "--override", s.profile],
        _lose_quorum,
        shrinks_to_one=True,
        online=False,
    ),
    Operation(
        "recover all from a lost quorum",
        lambda s: ["recover-quorum", "--node", s.notes["survivor"], "--override", s.profile],
        _lose_quorum,
        online=False,
        again=True,
        hosts=False,
        local=False,
    ),
)
