"""Helpers for the local provider's tests: fast clusters, polling, and detection of leftover processes."""

import contextlib
import json
import urllib.request
from collections.abc import Iterator
from http.client import HTTPException
from pathlib import Path

import psutil

from etcdtui.model.cluster import Node
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.local.provider import LocalProvider
from tests.support.etcd import etcdctl as run_etcdctl
from tests.support.tools import CURRENT, etcd
from tests.support.waiting import wait_until

QUICK = ("--election-timeout=500",)


def healthy(url: str) -> bool:
    with (
        # etcd may exit in the middle of its response.
        contextlib.suppress(OSError, ValueError, HTTPException),
        urllib.request.urlopen(f"{url}/health", timeout=1) as answer,
    ):
        return json.load(answer).get("health") in ("true", True)
    return False


def wait_healthy(provider: LocalProvider, timeout: float = 30) -> None:
    wait_until(lambda: all(healthy(url) for url in provider.seeds()), "all members healthy", timeout)


def node(provider: LocalProvider, name: str) -> Node:
    return next(node for node in provider.nodes() if node.name == name)


def pids(provider: LocalProvider) -> list[int]:
    return [node.pid for node in provider.nodes() if node.pid]


def etcdctl(provider: LocalProvider, *args: str) -> str:
    return run_etcdctl(provider.seeds(), *args)


def left_over(directory: Path) -> list[int]:
    """Return the PIDs of etcd processes whose command line mentions a node in this directory.

    Other processes may mention the nodes too, because the SSH tests use this machine as a host and probe
    every etcd on it.
    """
    items = []
    for process in psutil.process_iter():
        with contextlib.suppress(psutil.Error):
            if process.name().startswith("etcd") and any(
                f"{directory.resolve()}/n" in part for part in process.cmdline()
            ):
                items.append(process.pid)
    return items


@contextlib.contextmanager
def demo(
    directory: Path, nodes: int | None = 3, version: str = CURRENT, launch: bool = True
) -> Iterator[LocalProvider]:
    """Run a demo cluster with fast elections, and shut down all its nodes afterwards,
    including adopted ones.
    """
    provider = open_demo(directory, nodes=nodes, binary=etcd(version), options=QUICK, launch=launch)
    try:
        yield provider
    finally:
        provider.shutdown(everything=True)
