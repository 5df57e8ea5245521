"""The former names of KubeProvider's operations, until all callers use `plan_*`."""  # transitional

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from etcdtui.providers.capabilities import NewNode
from etcdtui.providers.operation import Operation
from etcdtui.providers.orchestrated import checked


def described(operation: Operation | None) -> str:
    return "; ".join((checked(operation).summary, *operation.commands)) if operation else ""


def _text(operation: Operation | None) -> str:
    result = operation.run() if operation else None
    return "; warning: ".join((result.text, *(note.text for note in result.notes))) if result else ""


class OldNames:
    def budget_remarks(self: Any, nodes: int) -> tuple[str, ...]:
        return tuple(note.text for note in self.budget_notes(nodes))

    def removal_remark(self: Any) -> str:
        return "; ".join(note.text for note in self.removal_notes())

    def resize_remark(self: Any, members: int) -> str:
        return "; ".join(f"warning: {note.text}" for note in self.resize_notes(members))

    def describe_start_with(self: Any, node: str, version: str) -> str:
        return described(self.plan_start(node, version))

    def describe_prepare(self: Any, node: NewNode) -> str:
        return described(self.plan_prepare(node, {}))

    def prepare_node(self: Any, node: NewNode, initial_cluster: Mapping[str, str]) -> str:
        return _text(self.plan_prepare(node, initial_cluster))

    def describe_discard(self: Any, node: str) -> str:
        return described(self.plan_discard(node)) if self.has_old_data(node) else ""

    def discard_data(self: Any, node: str) -> str:
        return _text(self.plan_discard(node))

    def describe_replace_volume(self: Any, node: str) -> str:
        return described(self.plan_replace_volume(node, {}))

    def replace_volume(self: Any, node: str, uids: Mapping[str, str]) -> str:
        return _text(self.plan_replace_volume(node, uids))

    def halt_node(self: Any, node: str) -> str:
        return _text(self.plan_halt(node))

    def pull_image(self: Any, node: str, image: str, version: str) -> str:
        return _text(self.plan_pull(node, image, version))

    def describe_restart(self: Any, node: str) -> str:
        return described(self.plan_restart(node))

    def restart_node(self: Any, node: str) -> str:
        return _text(self.plan_restart(node))

    def describe_kill(self: Any, node: str) -> str:
        return described(self.plan_kill(node))

    def kill_node(self: Any, node: str) -> str:
        return _text(self.plan_kill(node))

    def describe_stop_all(self: Any) -> str:
        return described(self.plan_stop_all())

    def stop_all(self: Any) -> str:
        return _text(self.plan_stop_all())

    def describe_start_all(self: Any) -> str:
        return described(self.plan_start_all())

    def start_all(self: Any) -> str:
        return _text(self.plan_start_all())

    def describe_switch(self: Any, node: str, version: str) -> str:
        return described(self.plan_switch(node, version))

    def switch_release(self: Any, node: str, version: str) -> str:
        return _text(self.plan_switch(node, version))

    def describe_upgrade(self: Any, node: str, version: str) -> str:
        return described(self.plan_upgrade(node, version))

    def upgrade_node(self: Any, node: str, version: str) -> str:
        return _text(self.plan_upgrade(node, version))

    def describe_min_available(self: Any, nodes: int) -> str:
        return described(self.plan_min_available(nodes))

    def set_min_available(self: Any, nodes: int) -> str:
        return _text(self.plan_min_available(nodes))

    def describe_require_data(self: Any, node: str) -> str:
        return described(self.plan_require_data(node))

    def require_data(self: Any, node: str) -> str:
        return _text(self.plan_require_data(node))

    def describe_decommission(self: Any, node: str) -> str:
        return described(self.plan_decommission(node))

    def decommission_node(self: Any, node: str) -> str:
        return _text(self.plan_decommission(node))

    def describe_archive_old_data(self: Any, node: str) -> str:
        return described(self.plan_archive_old_data(node))

    def archive_old_data(self: Any, node: str) -> str:
        return _text(self.plan_archive_old_data(node))

    def describe_size(self: Any, nodes: int) -> str:
        return described(self.plan_size(nodes))

    def set_size(self: Any, nodes: int) -> str:
        return _text(self.plan_size(nodes))
