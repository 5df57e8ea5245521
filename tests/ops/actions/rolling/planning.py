"""Rolling plans on fake providers, which prove nothing about real nodes."""

from dataclasses import replace
from typing import Any

from etcdtui.errors import NodeError
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.settings.setting import Setting
from etcdtui.ops.engine.plan import Plan
from etcdtui.providers.parts.hosts import HostAccess
from etcdtui.providers.parts.nodes import Release
from tests.ops.worlds import ManagingProvider, shown, simple, stubs


def says(state: ClusterState, *numbers: int, **fields: Any) -> ClusterState:
    """Override status fields of the given members, or of all members."""
    rows = []
    for row in state.rows:
        status = row.reading.status
        if status is not None and (not numbers or row.member_id in numbers):
            row = replace(row, reading=replace(row.reading, status=replace(status, **fields)))
        rows.append(row)
    return replace(state, rows=tuple(rows))


def lost(state: ClusterState) -> ClusterState:
    """Mark the last member as down while keeping its previous status."""
    row = state.rows[-1]
    row = replace(row, reading=replace(row.reading, outcome=State.DOWN))
    return replace(state, rows=(*state.rows[:-1], row))


def verbs(plan: Plan) -> list[str]:
    return [
        f"{s.verb.split('.')[-1]} {s.args.stored().get('node') or s.args.stored().get('target')}"
        for s in plan.steps
    ]


class ReleasesProvider(ManagingProvider):
    """A fake provider that lists releases but can only plan, not switch."""

    def __init__(self, *versions: str) -> None:
        self.versions = versions
        self.declared: tuple[Setting, ...] = ()
        self.settings_of = ""
        """The only node that has `settings`, or empty for all nodes."""

    def releases(self) -> tuple[Release, ...]:
        return tuple(Release(version, f"/opt/etcd-{version}") for version in self.versions)

    def node_release(self, node: str) -> str:
        return "3.5.1"

    def node_settings(self, node: str) -> tuple[Setting, ...]:
        return self.declared if self.settings_of in ("", node) else ()

    def plan_switch(self, node, version):
        return shown(f"switch {node} to {version}")

    def plan_start(self, node, version=""):
        return shown(f"start {node} with {version}" if version else f"start {node}")

    def plan_stop(self, node, timeout=0):
        return shown(f"stop {node}")


def versions(*texts: str, leader: int = 1, **fields: Any) -> ClusterState:
    """Return a healthy cluster whose members n1, n2, ... run these versions."""
    state = simple(len(texts), leader=leader)
    rows = []
    for row, version in zip(state.rows, texts, strict=True):
        assert row.reading.status is not None
        status = replace(row.reading.status, version=version, **fields)
        rows.append(replace(row, reading=replace(row.reading, status=status)))
    return replace(state, rows=tuple(rows))


class Packaged(ReleasesProvider, stubs(HostAccess)):
    """A provider that can install releases, but whose nodes run a packaged etcd that cannot be switched."""

    def plan_switch(self, node, version):
        raise NodeError(
            f"{node}: its etcd /usr/bin/etcd is not started through a link", "upgrade its package"
        )

    def plan_install(self, version, source, sha256):
        return shown("")
