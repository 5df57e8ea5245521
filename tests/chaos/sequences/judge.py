"""Writes keys, and checks the invariants about data with nothing but etcdctl."""

import base64
import itertools
import json
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from tests.chaos.sequences.traffic import Traffic
from tests.chaos.stage import Stage
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

PREFIX = "/sequence/"
HEALTH = f"{PREFIX}health"


class Invariant(StrEnum):
    """The values name the violations."""

    WRITES = "lost writes"
    ONE_CLUSTER = "two clusters"
    SUCCESS = "false success"
    EMPTY = "empty cluster accepted"
    WAY_FORWARD = "no way forward"


@dataclass
class Violation(Exception):
    invariant: Invariant
    text: str


@dataclass(frozen=True)
class Serving:
    """A member that has answered a linearizable read."""

    url: str
    cluster: int
    member: int
    members: list[dict[str, Any]]
    keys: set[str]
    """Its keys, and the name of each `Traffic` that it has completely."""

    def knows(self, other: Serving) -> bool:
        return self.cluster == other.cluster and any(member["ID"] == other.member for member in self.members)


class Judge:
    def __init__(self, stage: Stage, seed: int = 1) -> None:
        self._stage = stage
        self._seed = seed
        self._traffic: list[Traffic] = []
        self._numbers = itertools.count()
        self.owed: set[str] = set()
        """The acknowledged writes that the operator has not given up."""
        self.acknowledged = 0
        self.saved: set[str] = set()
        """The writes before the incident. No consent covers their loss."""
        self.may_start_empty = False
        """Whether an empty cluster would be the work of the colleague."""
        self.is_empty = False
        """Whether such a cluster has served last. It lacks `saved`, and its own writes are owed."""
        self._named: list[tuple[set[str], float]] = []

    def ask(self, url: str, *words: str, timeout: int = 2) -> Any:
        """Return etcdctl's answer, or None if it fails."""
        limits = (f"--dial-timeout={timeout}s", f"--command-timeout={timeout}s")
        try:
            return json.loads(self._stage.etcdctl(*words, *limits, "-w", "json", urls=[url]))
        except subprocess.SubprocessError, RuntimeError:
            return None

    def write(self) -> set[str]:
        """Write a key and varied traffic through each running node, and return the acknowledged names."""
        keys = {url: f"{PREFIX}{next(self._numbers)}" for url in self._stage.listening()}
        with ThreadPoolExecutor() as pool:
            written = set().union(*pool.map(self._write_through, keys, keys.values()))
        self.owed |= written
        self.acknowledged += len(written)
        return written

    def serving(self) -> list[Serving]:
        """Return the members that serve, without judging them."""
        urls = self._stage.listening()
        with ThreadPoolExecutor() as pool:
            return list(filter(None, pool.map(self._read, urls)))

    def start_over(self) -> bool:
        """Give up the writes that the colleague's repair has lost. Return whether it has kept `saved`."""
        keys = wait_until(self.serving, "a member serves", 60, 0.5)[0].keys
        self.owed &= keys
        return self.saved <= keys

    def allow_loss(self, count: float) -> None:
        """Accept one later loss of up to `count` of the writes so far, because a review has named it."""
        self._named.append((self.owed - self.saved, count))

    def check(self, wait: float = 0.0) -> list[Serving]:
        """Return the members that serve, after up to `wait` seconds if there are none. Raises Violation."""
        deadline = time.monotonic() + scaled_timeout(wait)
        while True:
            serving = self.serving()
            if serving or time.monotonic() >= deadline or self._stage.stays_down():
                break
            time.sleep(0.3)
        for one, other in itertools.permutations(serving, 2):
            if not one.knows(other):
                raise Violation(Invariant.ONE_CLUSTER, f"{one.url} and {other.url} both serve")
        for member in serving:
            self._excuse(member)
            if lost := self.owed - member.keys:
                raise Violation(
                    Invariant.WRITES, f"{member.url} lacks {len(lost)} of {len(self.owed)} writes"
                )
        return serving

    def _write_through(self, url: str, key: str) -> set[str]:
        if not self.ask(url, "put", key, "x"):
            return set()

        traffic = Traffic(self._seed, key, HEALTH)
        traffic.send(self._stage.provider.dial, url)
        if not traffic.has_changes:
            return {key}

        self._traffic.append(traffic)
        return {key, traffic.name}

    def _excuse(self, member: Serving) -> None:
        """Give up the writes that the colleague has displaced, or that a review has named."""
        if self.may_start_empty and not self.is_empty and self.saved.isdisjoint(member.keys):
            self.is_empty = True
            self.owed &= member.keys
        elif self.is_empty and self.saved & member.keys:
            self.is_empty = False
            self.owed |= self.saved

        lost = self.owed - member.keys
        if lost and any(lost <= keys and len(lost) <= count for keys, count in self._named):
            self.owed -= lost
            self._named.clear()

    def _read(self, url: str) -> Serving | None:
        page = self.ask(url, "get", "--prefix", PREFIX)
        if not (listed := page and self.ask(url, "member", "list")):
            return None

        stored = {
            base64.b64decode(item["key"]): (base64.b64decode(item.get("value", "")), item["mod_revision"])
            for item in page.get("kvs", ())
        }
        revision = page["header"]["revision"]
        keys = {key.decode() for key in stored}
        keys |= {traffic.name for traffic in self._traffic if traffic.is_intact(stored, revision)}
        return Serving(
            url, page["header"]["cluster_id"], page["header"]["member_id"], listed["members"], keys
        )
