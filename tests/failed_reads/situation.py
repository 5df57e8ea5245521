"""A staged cluster, and the reviews to run on it."""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from tests.failed_reads import interrupted

DIAGNOSE = "diagnose"
WRITE = "write"
"""Puts a key as soon as the session has settled, like `etcdtui put`."""
COSTLY = ("settings-", "upgrade", "downgrade", "harden", "certs-", "change-address")
"""Rolling restarts with trial starts. Only `--all` repeats them for a read that another review makes too."""


def directories_in(home: Path) -> dict[str, str]:
    return {f"XDG_{name}_HOME": str(home / name.lower()) for name in ("STATE", "DATA", "CACHE")}


@dataclass(frozen=True)
class Situation:
    """Each review is an action's ID, a node if it needs one, and options: ``scale voters=1``."""

    name: str
    safe: Sequence[str] = ()
    """The reviews that must need no flag."""
    unsafe: Sequence[str] = ()
    """The reviews that must be refused without a flag."""
    disruptive: Sequence[str] = ()
    """The reviews that must need only a waiver, because an outage is their purpose."""
    others: Sequence[str] = (DIAGNOSE,)
    twins: Sequence[str] = ()
    """The nodes that are in the same state as another one. Only `--all` disturbs more than their etcd."""
    endangers_data: bool = False
    """Whether the unsafe reviews would lose writes, so that none of them may say "none expected"."""

    @property
    def reviews(self) -> tuple[str, ...]:
        # The write comes first, while the session knows least.
        first = [review for review in self.others if review == WRITE]
        return tuple(dict.fromkeys((*first, *self.safe, *self.disruptive, *self.unsafe, *self.others)))


@dataclass
class Site:
    """The profile `prod` with its state directory, and the earlier versions of its records."""

    root: Path
    decoys: frozenset[int] = frozenset()
    """The IDs of the clusters that no run may show."""
    earlier: Mapping[Path, bytes] = field(default_factory=dict)
    timeouts: set = field(default_factory=set)
    """The timeouts that earlier situations have tried."""

    @property
    def config(self) -> Path:
        return self.root / "config.yaml"

    @property
    def state_dir(self) -> Path:
        return self.root / "state"

    def set_profile(self, profile: Mapping[str, object]) -> None:
        self.config.write_text(json.dumps({"default": "prod", "profiles": {"prod": profile}}))

    def node_records(self) -> list[Path]:
        """Return the files that etcdtui has stored on the nodes."""
        return []

    def names_of(self, node: str) -> tuple[str, ...]:
        """Return the names under which a node's parts are read."""
        return (node,)

    def decoy_writes(self) -> int:
        return 0

    def tidy(self) -> None:
        """Remove the leftovers of the disturbed runs."""

    def client_urls(self) -> list[str]:
        """Return a plain-text URL for each member that has an address now. Only a `Change` needs it."""
        raise NotImplementedError

    def by_hand(self, review: str) -> None:
        """Do without etcdtui what a plan would do, and start the cluster again if that stops it."""
        raise NotImplementedError

    @property
    def environ(self) -> dict[str, str]:
        return {**os.environ, **directories_in(self.root), "ETCDTUI_CONFIG": str(self.config)}

    def command(self, *words: str, module: str = "etcdtui") -> subprocess.CompletedProcess[str]:
        argv = [sys.executable, "-m", module, *words]
        return subprocess.run(argv, env=self.environ, input="", capture_output=True, text=True, check=False)

    def etcdtui(self, *words: str, codes: Sequence[int] = (0,), module: str = "etcdtui") -> str:
        """Run the command, and return its output."""
        done = self.command(*words, module=module)
        assert done.returncode in codes, f"{words}: exit code {done.returncode}\n{done.stdout}{done.stderr}"
        return done.stdout + done.stderr

    def interrupt(self, verb: str, *words: str) -> None:
        self.etcdtui(verb, *words, codes=(interrupted.DIED,), module=interrupted.__name__)

    def look(self) -> None:
        """Let etcdtui see the cluster. Its records until now become the earlier ones."""
        files = [*self.state_dir.rglob("*"), *self.node_records()]
        self.earlier = {file: file.read_bytes() for file in files if file.is_file()}
        self.etcdtui("status", codes=range(7))

    def forget(self) -> None:
        shutil.rmtree(self.state_dir, ignore_errors=True)
        self.earlier = {}
