"""Measures a cluster with etcdctl."""

import json
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from tests.faults.layout import NODES, PEER_PORT, VOLUME
from tests.faults.world import World

SETTLE_TIMEOUT, MIN_ATTEMPTS = 20, 4
"""A running member is harmed only if it fails for that many seconds and that many times in a row."""
MARKER, KEY_COUNT = "written-before-the-fault", 20


class ProbeError(Exception):
    pass


@dataclass(frozen=True)
class Health:
    problems: dict[str, str]
    healthy: list[str]
    """The members that serve. A member list with one wrong entry is a problem, but does not count here."""
    keys_exist: bool
    """Whether the old keys are served or are still on some disk."""

    def is_worse_than(self, before: Health) -> bool:
        return len(self.healthy) < len(before.healthy) or (before.keys_exist and not self.keys_exist)


def _txn(operations: list[str]) -> str:
    return "\n" + "\n".join(operations) + "\n\n\n"


def write_old_keys(world: World) -> None:
    txn = _txn([f"put /old/{number} {MARKER}-{'x' * 2000}" for number in range(KEY_COUNT)])
    deadline = time.monotonic() + 90
    while (result := world.etcdctl(world.layout.url(NODES[0]), "txn", stdin=txn)).returncode:
        if time.monotonic() > deadline or not world.is_running(NODES[0]):
            raise RuntimeError(f"the cluster did not start: {result.stderr}")
        time.sleep(0.5)


def populate(world: World) -> None:
    """Write the old keys, and wait until every member serves them."""
    write_old_keys(world)
    if problems := measure(world).problems:
        raise RuntimeError(f"the cluster is unhealthy before the fault: {problems}")


def _probe(world: World, node: str) -> str:
    """Raise ProbeError if the member does not serve. Otherwise return any problem with its member list."""
    url = world.layout.url(node)

    def etcdctl(*args, at=url, stdin=""):
        result = world.etcdctl(at, *args, stdin=stdin)
        if result.returncode:
            reason = result.stderr.strip().rpartition("\n")[2][:300]
            raise ProbeError(f"{' '.join(args[:2])} at {at}: {reason}")
        return result.stdout

    etcdctl("put", f"/new/{node}", stdin="x" * 4000)
    txn = _txn([*(f"put /new/{node}/{number} x" for number in range(7)), "get /old/ /old0"])
    if etcdctl("txn", stdin=txn).count(MARKER) != KEY_COUNT:
        raise ProbeError("old keys are missing")
    listing = json.loads(etcdctl("member", "list", "-w", "json"))
    voters = [member for member in listing["members"] if not member.get("isLearner")]
    own = next((member for member in voters if member["ID"] == listing["header"]["member_id"]), {})
    if len(voters) == 1:
        raise ProbeError("it is the only voter of its cluster")
    if world.layout.url(node, PEER_PORT) not in own.get("peerURLs", ()):
        raise ProbeError(f"it answers as the member at {own.get('peerURLs')}")
    for endpoint in dict.fromkeys([url, *own.get("clientURLs", ())]):
        etcdctl("endpoint", "health", at=endpoint)
    return "" if len(voters) == len(NODES) else f"it lists {len(voters)} voters"


def _settle(world: World, node: str) -> tuple[bool, str]:
    deadline, attempts = time.monotonic() + SETTLE_TIMEOUT, 0
    while True:
        try:
            return True, _probe(world, node)
        except ProbeError as error:
            attempts += 1
            # Nothing restarts etcd, so retries cannot succeed without the process or without a quorum.
            is_final = not world.is_running(node) or sum(map(world.is_running, NODES)) < 2
            if is_final or (attempts >= MIN_ATTEMPTS and time.monotonic() > deadline):
                return False, str(error)
            time.sleep(min(attempts, 4))


def measure(world: World) -> Health:
    with ThreadPoolExecutor() as pool:
        results = dict(zip(NODES, pool.map(lambda node: _settle(world, node), NODES), strict=True))
        # A member that passed early may have crashed since, or another member may have raised an alarm.
        passed = [node for node in NODES if results[node][0]]
        if len(passed) < len(NODES) or not all(map(world.is_running, NODES)):
            results |= zip(passed, pool.map(lambda node: _settle(world, node), passed), strict=True)
    healthy = [node for node in NODES if results[node][0]]
    search = f"grep -rqsF {MARKER} /var/lib /var/tmp /root /tmp {VOLUME}"
    keys_exist = bool(healthy) or any(world.sh(node, search).returncode == 0 for node in NODES)
    return Health({node: problem for node, (_, problem) in results.items() if problem}, healthy, keys_exist)
