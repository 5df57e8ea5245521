"""Formats and evaluates Kubernetes label selectors."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

Json = Mapping[str, Any]


def selector_text(selector: Json | None) -> str:
    """Format a selector for the ``labelSelector`` query parameter, e.g. ``app=etcd,tier in (a,b)``."""
    selector = selector or {}
    parts = [f"{key}={value}" for key, value in (selector.get("matchLabels") or {}).items()]
    for rule in selector.get("matchExpressions") or ():
        key, values = rule["key"], ",".join(rule.get("values") or ())
        text = {"In": f"{key} in ({values})", "NotIn": f"{key} notin ({values})", "Exists": key}
        parts.append(text.get(rule["operator"], f"!{key}"))
    return ",".join(parts)


def matches(selector: Json | None, labels: Mapping[str, str]) -> bool:
    """Return whether labels match a selector. An empty selector matches everything, None matches nothing."""
    if selector is None:
        return False
    wanted, rules = selector.get("matchLabels") or {}, selector.get("matchExpressions") or ()
    same = all(labels.get(key) == value for key, value in wanted.items())
    return same and all(_matches_expression(rule, labels.get(rule.get("key", ""))) for rule in rules)


def _matches_expression(rule: Json, value: str | None) -> bool:
    """Return whether a label value satisfies one ``matchExpressions`` entry."""
    listed = value in (rule.get("values") or ())
    match rule.get("operator"):
        case "In":
            return value is not None and listed
        case "NotIn":
            return value is None or not listed
        case "Exists":
            return value is not None
        case _:
            return value is None
