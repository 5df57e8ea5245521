"""Turns a flat provider into parts."""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager
from functools import partial
from typing import Any, NoReturn, cast

from etcdtui.errors import NotOffered
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.state.comeback import Comeback, Lack, Obstacle, Origin
from etcdtui.model.unknown import Unknown
from etcdtui.providers.base import POD_TIMEOUTS, STOP_TIMEOUT, Provider
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.orchestration import Orchestration
from etcdtui.providers.parts.reading import Inspector, Observer
from etcdtui.providers.setup.host_setup import HostSetup
from etcdtui.providers.traits import traits

_PAIRS = {
    "plan_start": ("start_node", 1, 1),
    "plan_stop": ("stop_node", 1, 2),
    "plan_kill": ("kill_node", 1, 1),
    "plan_restart": ("restart_node", 1, 1),
    "plan_stop_all": ("stop_all", 0, 0),
    "plan_start_all": ("start_all", 0, 0),
    "plan_size": ("set_size", 1, 1),
    "plan_switch": ("switch_release", 2, 2),
    "plan_prepare": ("prepare_node", 1, 2),
    "plan_decommission": ("decommission_node", 1, 1),
    "plan_archive_old_data": ("archive_old_data", 1, 1),
    "plan_require_data": ("require_data", 1, 1),
    "plan_archive": ("archive", 2, 2),
    "plan_unarchive": ("unarchive", 2, 2),
    "plan_restore": ("restore_node", 4, 4),
}
"""For operations that were two methods: the acting method, and the arguments to describe and to act."""
_OPTIONAL: dict[str, object] = {
    **dict.fromkeys(("plan_restart", "blank_node", "require_kubelet", "require_root", "require_hosts")),
    "obstacle": None,
    "managers": (),
    **dict.fromkeys(("is_held", "unlock_records", "deletes_volumes", "locate_replaced"), False),
    **dict.fromkeys(("reverted_reason", "leaving_reason"), ""),
    **dict.fromkeys(("archive_path", "read_note"), ""),
    **dict.fromkeys(("plan_stage_restore", "plan_unstage_restore", "plan_fence"), Operation("", str)),
    "expect_exit": None,
    **dict.fromkeys(("stage_beside", "unstage_beside"), ""),
    **dict.fromkeys(("known_records", "unused_copies"), ()),
    **dict.fromkeys(("save_records", "save_note")),
    **dict.fromkeys(("in_place_notes", "reclaim_notes"), ()),
    **dict.fromkeys(("missing_tools", "planned_nodes", "tasks_after_removal", "tasks_after_move"), ()),
    **dict.fromkeys(("end_plan", "revert_warnings", "tasks_to_keep", "former_nodes"), ()),
    **dict.fromkeys(("shared_api_endpoint", "tarball_checksum"), ""),
    "plan_setup": HostSetup(),
    "require_channels": None,
}
"""The results of methods that a flat provider may lack, although it has the rest of their part."""


class _Part:
    """Any part of a flat provider."""

    def __init__(self, flat: Any) -> None:
        self._flat = flat
        self.can_kill = self.find("plan_kill") is not None
        self.tools = self.having("plan_copy")

    def find(self, name: str) -> Any:
        method = getattr(self._flat, name, None)
        is_pair = method is None and name in _PAIRS and hasattr(self._flat, _PAIRS[name][0])
        return partial(self._plan, name) if is_pair else method

    def having(self, *names: str) -> Any:
        return self if all(map(self.find, names)) else None

    def __getattr__(self, name: str) -> Any:
        if (found := self.find(name)) is not None:
            return found
        return (lambda *_, **__: _OPTIONAL[name]) if name in _OPTIONAL else partial(self._refuse, name)

    def halt_doubt(self, node: str) -> str:
        if method := self.find("halt_doubt"):
            return str(method(node))
        return "" if self.find("plan_halt") else f"{self._flat.kind} providers cannot halt nodes"

    def plan_hold_all(self) -> Operation:
        return cast(Operation, self.plan_stop_all())

    def plan_begin_decommission(self, node: str) -> Operation:
        return cast(Operation, self.plan_decommission(node))

    def plan_finish_decommission(self, node: str) -> Operation:
        return Operation("", lambda: f"{node}: decommissioned")

    def _plan(self, name: str, *args: Any, bump: int = 0, **_: object) -> Operation | None:
        act, described, passed = _PAIRS[name]
        args = (*args, STOP_TIMEOUT) if name == "plan_stop" else args
        summary = getattr(self._flat, name.replace("plan", "describe", 1))(*args[:described])
        perform = partial(getattr(self._flat, act), *args[:passed], **({"bump": bump} if bump else {}))
        return (
            Operation(summary, perform)
            if summary or name not in ("plan_require_data", "plan_restart")
            else None
        )

    def _refuse(self, name: str, *_: object, **__: object) -> NoReturn:
        raise NotOffered(f"{self._flat.name}: {self._flat.kind} providers cannot manage nodes without {name}")


def _comebacks(loss_reason: Callable[[str], str], nodes: Sequence[str], _: object) -> dict[str, Comeback]:
    comebacks = dict.fromkeys(nodes, Comeback("the provider reports that the data persists"))
    for node in nodes:
        if why := loss_reason(node):
            loss = Obstacle(Lack.DATA, why, "replace the member instead", origin=Origin.EPHEMERAL)
            comebacks[node] = Comeback(Unknown(why), (loss,))
    return comebacks


class Adapted(Provider):
    """A flat provider. It has each part whose main method it implements."""

    def __init__(self, flat: Any) -> None:
        self._flat: Provider = flat
        part = _Part(flat)
        self.observer = Observer()
        self.observer.is_remote = hasattr(flat, "discover")
        for name in vars(Observer):
            if name[0] != "_" and callable(method := part.find(name)):
                setattr(self.observer, name, method)
        reads = {name: part.find(name) for name in Inspector._fields if callable(part.find(name))}
        self.inspector = Inspector(**reads)._replace(
            logs=part.having("log_tail"), needs_helper_pod=traits(flat).has_volumes
        )
        if loss_reason := part.find("loss_reason"):
            ask = partial(_comebacks, loss_reason)
            self.inspector = self.inspector._replace(comebacks=ask, polled_comebacks=ask)
        self.lifecycle = part.having("plan_start", "plan_stop")
        self.locking = part.having("lock_nodes")
        self.provisioning = part.having("plan_prepare")
        self.data = part.having("plan_archive")
        self.settings = part.having("replace_files")
        self.host_access = part.having("node_addresses")
        self.control_planes = part.having("plan_restart_dependents") or part.having("require_kubelet")
        self.bootstrap = part.having("plan_step")
        pods = part.having("plan_size")
        if pods:
            self.timeouts = POD_TIMEOUTS
        self.orchestration = pods and Orchestration(pods, pods, pods, pods, pods, pods)

    def __getattr__(self, name: str) -> Any:
        return getattr(vars(self).get("_flat"), name)  # `copy` asks before it has set `_flat`

    def seeds(self) -> tuple[str, ...]:
        return self._flat.seeds()

    def dial(self, url: str) -> EtcdWriter:
        return self._flat.dial(url)

    def close(self) -> None:
        self._flat.close()

    def open_neighbor(self, node: str, service: str) -> AbstractContextManager[Provider]:
        return getattr(self._flat, "open_neighbor", super().open_neighbor)(node, service)
