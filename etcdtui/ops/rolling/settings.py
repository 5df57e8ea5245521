"""Checks whether another etcd version accepts the nodes' current settings."""

from __future__ import annotations

from collections.abc import Mapping

from etcdtui.errors import GuardRefused
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.model.upgrade import DOWNGRADE_COMPAT_FLAG, MIN_DOWNGRADE_TO_34, highest, lowest
from etcdtui.model.upgrade_settings import Setting, ignored, refused
from etcdtui.model.versions import Version
from etcdtui.ops.engine.action import Request
from etcdtui.providers.capabilities import Upgradable


def check_settings(request: Request, target: Version) -> tuple[str, ...]:
    """Check that the target version accepts all nodes' settings, and warn about any that it ignores.

    Raises GuardRefused if the target version would not start because of an unknown setting.
    """
    provider, to = request.provider, target.minor
    if not isinstance(provider, Upgradable):
        return ()
    given = {sanitize(node.name): provider.node_settings(node.name) for node in request.snapshot.nodes}
    _require_compatible(request.snapshot, target, given)
    if text := _by_nodes({name: refused(settings, target) for name, settings in given.items()}):
        raise GuardRefused(
            f"etcd {to} does not start with these settings: {text}",
            "remove or rename them, and restart the nodes first",
        )
    text = _by_nodes({name: ignored(settings, target) for name, settings in given.items()})
    return (f"warning: etcd {to} ignores settings of {text}",) if text else ()


def _by_nodes(by_node: Mapping[str, tuple[str, ...]]) -> str:
    """Group settings by the nodes that have them, e.g. ``n1, n2: --proxy (etcd.service)``."""
    same: dict[tuple[str, ...], list[str]] = {}
    for name, texts in by_node.items():
        same.setdefault(texts, []).append(name)
    return "; ".join(f"{', '.join(names)}: {', '.join(texts)}" for texts, names in same.items() if texts)


def _require_compatible(
    snapshot: ClusterState, target: Version, given: Mapping[str, tuple[Setting, ...]]
) -> None:
    """Check that all nodes have the setting that lets etcd 3.4 start on data written by 3.5.

    Raises GuardRefused if any node lacks it.
    """
    low, high = lowest(snapshot), highest(snapshot)
    if low is None or high is None or target.minor != MIN_DOWNGRADE_TO_34.minor or high < (3, 5, 0):
        return
    without = [name for name, settings in given.items() if not any(map(_is_compatible, settings))]
    # During an unfinished upgrade from 3.4 the data is still in 3.4 format, so the setting is not needed. If
    # some nodes already have the setting, the upgrade did finish and this is a partial downgrade.
    if without and (low.minor > target.minor or len(without) < len(given)):
        variable = "ETCD_" + DOWNGRADE_COMPAT_FLAG.upper().replace("-", "_")
        raise GuardRefused(
            f"etcd {target} does not start on data of 3.5 without {variable}=true: {', '.join(without)}",
            f"set the variable, or {DOWNGRADE_COMPAT_FLAG}: true in the configuration file; 3.5 ignores both",
        )


def _is_compatible(setting: Setting) -> bool:
    return setting.name == DOWNGRADE_COMPAT_FLAG and setting.value.lower() in ("", "true", "1", "t")
