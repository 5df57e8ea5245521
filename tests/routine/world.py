"""The cluster of a month. It is observed with etcdctl and direct connections, never through a provider."""

import json
import subprocess
from abc import ABC, abstractmethod
from contextlib import AbstractContextManager
from typing import Any

from tests.support.etcd import etcdctl
from tests.support.waiting import wait_until

SIZE = 3


class World(ABC):
    """Three members with peer certificates, which the operator reaches through a tunnel."""

    largest_size: int

    @abstractmethod
    def client_urls(self) -> dict[str, str]:
        """Return the direct URL of each node that may have a member."""

    @abstractmethod
    def profile(self) -> dict[str, Any]:
        """Return the keys of the operator's profile that lead to the cluster."""

    @abstractmethod
    def direct_profile(self) -> dict[str, Any]:
        """Return the same for a colleague, who needs no tunnel."""

    @abstractmethod
    def respell_profile(self) -> None:
        """Let `profile` name the same cluster in another way."""

    @abstractmethod
    def move_tunnel(self) -> None:
        """Close the tunnel, and open one on another port."""

    @abstractmethod
    def reboot(self, node: str) -> None: ...

    @abstractmethod
    def evict(self, node: str) -> None: ...

    @abstractmethod
    def roll_out(self) -> None:
        """Restart one member after the other, without etcdtui."""

    @abstractmethod
    def without(self, nodes: list[str]) -> AbstractContextManager[None]:
        """Take nodes away without warning, and bring them back with their data."""

    def upgrade_options(self, version: str) -> list[str]:
        return []

    def urls(self) -> list[str]:
        return list(self.client_urls().values())

    def etcdctl(self, *args: str) -> str:
        return etcdctl(self.urls(), "--dial-timeout=10s", "--command-timeout=20s", *args)

    def members(self) -> dict[str, int]:
        """Return the IDs of the voters by name."""
        listed = json.loads(self.etcdctl("member", "list", "-w", "json"))["members"]
        return {member.get("name", ""): member["ID"] for member in listed if not member.get("isLearner")}

    def member_urls(self) -> list[str]:
        urls = self.client_urls()
        return [urls[name] for name in self.members()]

    def statuses(self) -> list[dict[str, Any]]:
        output = etcdctl(self.member_urls(), "endpoint", "status", "-w", "json", "--command-timeout=20s")
        return [entry["Status"] for entry in json.loads(output)]

    def wait_healthy(self, size: int = SIZE) -> None:
        def is_healthy() -> bool:
            urls = self.member_urls()
            etcdctl(urls, "endpoint", "health")
            return len(urls) == size

        not_yet = (subprocess.SubprocessError, KeyError)
        wait_until(is_healthy, f"{size} voters are healthy", 60, 0.5, ignore=not_yet)
