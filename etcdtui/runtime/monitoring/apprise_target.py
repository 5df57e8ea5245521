"""Sends alerts through Apprise, and gives each its own incident in an on-call service."""

from __future__ import annotations

import hashlib
import logging
import shutil
from importlib import import_module
from types import ModuleType
from typing import Any
from urllib.parse import parse_qs

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.model.redaction import without_parts_of
from etcdtui.model.text import sanitize
from etcdtui.runtime.monitoring.payload import Answer, Payload

_TIMEOUT = 60.0
_MAP = "map"
"""The ``action`` with which Apprise turns a notification of success into a resolution."""
_KEY_ARGUMENTS = ("dedup", "entity_id", "alias")
"""The names that the plugins have for the key of an incident."""
_PAGERS_WITHOUT_RESOLUTION = ("betterstack", "spike", "xmatters")
"""On-call services in which each notification opens an incident."""
_CLOSED_BY_REQUEST_ID = ("opsgenie", "jira")
"""Apprise closes their incidents with an ID that it has stored when it opened them."""
_CLOSE_IT = "so close the incident yourself"


class AppriseTarget:
    """One URL of ``on_finding.apprise``."""

    def __init__(self, url: str) -> None:
        self._url = url
        self._service, _, self._address = url.partition("://")
        self._notifiers: dict[str, Any] = {}
        """By the key of each open incident. They hold its request ID even if the disk is full."""

    def send(self, payload: Payload) -> Answer:
        try:
            apprise = import_module("apprise")
        except ImportError:
            return Answer(
                is_ok=False, text=f"the package apprise is missing: run {paths.install_command('apprise')}"
            )

        try:
            answer = self._send(apprise, payload)
        except Exception as error:  # noqa: BLE001  # a fault in one of its plugins
            answer = Answer(is_ok=False, text=f"Apprise failed with {type(error).__name__}")
        return answer._replace(text=f"{self._service}: {answer.text}")

    def _send(self, apprise: ModuleType, payload: Payload) -> Answer:
        key = f"etcdtui-{_digest(payload['cluster'], payload['finding'])}"
        notifier = apprise.Apprise(asset=apprise.AppriseAsset(storage_path=self._storage(key)))
        if not notifier.add(self._url):
            return Answer(is_ok=False, text="Apprise does not accept the URL; check its format")
        for plugin in notifier:
            self._identify(plugin, key)

        if payload["state"] == "appeared":
            self._notifiers[key] = notifier
            return self._notify(notifier, payload, "failure")

        if any(map(_obstacle, notifier)):
            notifier = self._notifiers.get(key, notifier)
        answer = self._resolve(notifier, payload)
        if answer.is_ok:
            self._notifiers.pop(key, None)
            if storage := self._storage(key):
                shutil.rmtree(storage, ignore_errors=True)
        return answer

    def _storage(self, key: str) -> str | None:
        """Return the directory in which Apprise keeps a request ID across restarts."""
        if self._service.lower() not in _CLOSED_BY_REQUEST_ID:
            return None

        parent = paths.state_dir() / "incidents"
        with suppress(OSError):
            parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        return str(parent / _digest(self._url, key))

    def _identify(self, plugin: Any, key: str) -> None:
        """Make a plugin open and resolve the incident with this key. A key in the URL becomes its prefix."""
        if not _has_incidents(plugin):
            return

        if "action" not in parse_qs(self._url.partition("?")[2].lower()):
            plugin.action = _MAP
        for name in _KEY_ARGUMENTS:
            if argument := plugin.template_args.get(name):
                attribute = argument.get("alias_of", name)
                prefix = getattr(plugin, attribute)
                setattr(plugin, attribute, f"{prefix}-{key}" if prefix else key)

    def _resolve(self, notifier: Any, payload: Payload) -> Answer:
        for plugin in notifier:
            if obstacle := _obstacle(plugin):
                # A notification would open a second incident.
                return Answer(is_ok=True, text="accepted", unresolved=f"{obstacle}, {_CLOSE_IT}")

        answer = self._notify(notifier, payload, "success")
        return answer._replace(is_second_message=not all(map(_has_incidents, notifier)))

    def _notify(self, notifier: Any, payload: Payload, kind: str) -> Answer:
        with notifier.notify(
            title=f"etcd cluster {payload['cluster']}",
            body=payload["text"],
            body_format="text",
            notify_type=kind,
            timeout=_TIMEOUT,
            log_level=logging.WARNING,
        ) as result:
            is_accepted = bool(result)
            reason = "" if is_accepted else " ".join(entry.message for entry in result.logs())

        for plugin in notifier:
            plugin.flush_store()
        if is_accepted:
            return Answer(is_ok=True, text="accepted")
        return Answer(
            is_ok=False, text=sanitize(without_parts_of(self._address, reason), 200) or "not accepted"
        )


def _has_incidents(plugin: Any) -> bool:
    return _MAP in plugin.template_args.get("action", {}).get("values", ())


def _obstacle(plugin: Any) -> str:
    """Return the reason why an on-call service cannot resolve alerts. Empty for all other services."""
    if plugin.secure_protocol in _PAGERS_WITHOUT_RESOLUTION:
        return "Apprise cannot resolve an alert in this service"
    if _has_incidents(plugin) and plugin.action != _MAP:
        return f"Apprise cannot resolve an alert with action={plugin.action} in the URL"
    if plugin.secure_protocol in _CLOSED_BY_REQUEST_ID and not _has_request_id(plugin):
        return "Apprise cannot resolve this alert, because its request ID was not stored"
    return ""


def _has_request_id(plugin: Any) -> bool:
    return any(map(plugin.store.get, plugin.store.keys()))


def _digest(*parts: str) -> str:
    return hashlib.sha256(ascii(parts).encode()).hexdigest()[:24]
