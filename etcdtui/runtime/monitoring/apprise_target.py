"""Sends alerts through Apprise, and gives each its own incident in an on-call service."""

import hashlib
import logging
from importlib.util import find_spec
from typing import Any
from urllib.parse import parse_qs

lazy import apprise

from etcdtui import paths
from etcdtui.model.redaction import without_parts_of
from etcdtui.model.text import sanitize
from etcdtui.runtime.monitoring import opsgenie
from etcdtui.runtime.monitoring.payload import Payload, TargetAnswer, disarmed

_TIMEOUT = 60.0
_MAP = "map"
"""The ``action`` with which Apprise turns a notification of success into a resolution."""
_KEY_ARGUMENTS = ("dedup", "entity_id", "alias")
"""The names that the plugins have for the key of an incident."""
_PAGERS_WITHOUT_RESOLUTION = ("betterstack", "spike", "xmatters")
"""On-call services in which each notification opens an incident."""
_CLOSE_IT = "so close the incident yourself"


class AppriseTarget:
    """One URL of ``on_finding.apprise``."""

    def __init__(self, url: str) -> None:
        self._url = url
        self._service, _, self._address = url.partition("://")

    def send(self, payload: Payload) -> TargetAnswer:
        if find_spec("apprise") is None:
            return TargetAnswer(
                is_ok=False, text=f"the package apprise is missing: run {paths.install_command('apprise')}"
            )

        try:
            answer = self._send(apprise.Apprise(), payload)
        except Exception as error:  # noqa: BLE001  # a fault in one of its plugins
            answer = TargetAnswer(is_ok=False, text=f"Apprise failed with {type(error).__name__}")
        return answer._replace(text=f"{self._service}: {answer.text}")

    def _send(self, notifier: Any, payload: Payload) -> TargetAnswer:
        # Earlier releases have derived the key from the disarmed names, and their incidents may be open.
        key = f"etcdtui-{_digest(disarmed(payload['cluster']), disarmed(payload['finding']))}"
        if not notifier.add(self._url):
            return TargetAnswer(is_ok=False, text="Apprise does not accept the URL; check its format")
        for plugin in notifier:
            self._identify(plugin, key)

        if payload["state"] == "appeared":
            return self._open(notifier, payload)
        return self._resolve(notifier, payload)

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

    def _open(self, notifier: Any, payload: Payload) -> TargetAnswer:
        for plugin in filter(_is_opsgenie, notifier):
            if len(plugin.targets) > opsgenie.MAX_RESPONDERS:
                text = f"an alert can have only {opsgenie.MAX_RESPONDERS} responders; use several URLs"
                return TargetAnswer(is_ok=False, text=text)
            opsgenie.prepare_creation(plugin)

        answer = self._notify(notifier, payload, "failure")
        for plugin in filter(_is_opsgenie, notifier):
            if answer.is_ok:
                answer = opsgenie.confirm_creation(plugin)
        return answer

    def _resolve(self, notifier: Any, payload: Payload) -> TargetAnswer:
        for plugin in notifier:
            if obstacle := _obstacle(plugin):
                # A notification would open a second incident.
                return TargetAnswer(is_ok=True, text="accepted", unresolved=f"{obstacle}, {_CLOSE_IT}")

        # Apprise accepts several URLs in one string. It sends nothing to Opsgenie, having no request ID.
        answer = self._notify(notifier, payload, "success")
        for plugin in filter(_is_opsgenie, notifier):
            if answer.is_ok:
                answer = opsgenie.close(plugin, payload["text"])
        return answer._replace(is_second_message=not all(map(_has_incidents, notifier)))

    def _notify(self, notifier: Any, payload: Payload, kind: str) -> TargetAnswer:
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

        if is_accepted:
            return TargetAnswer(is_ok=True, text="accepted")
        return TargetAnswer(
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
    if _is_opsgenie(plugin) and (action := plugin.mapping["success"]) != "close":
        return f"Apprise cannot resolve an alert with :success={action} in the URL"
    return ""


def _is_opsgenie(plugin: Any) -> bool:
    return plugin.secure_protocol in opsgenie.SERVICES


def _digest(*parts: str) -> str:
    return hashlib.sha256(ascii(parts).encode()).hexdigest()[:24]
