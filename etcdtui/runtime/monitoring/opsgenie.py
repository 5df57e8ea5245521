"""The parts of Opsgenie's Alert API that Apprise 2.4 lacks. Jira Service Management has the same API.

The service answers every valid request with 202 and the ID of the request, and processes it later. Apprise
takes that answer for success, and that ID for the alert's, so its request to close finds no alert.
Source: https://docs.opsgenie.com/docs/alert-api
"""

import time
from http import HTTPStatus
from importlib import import_module
from typing import Any
from urllib.parse import quote

from etcdtui.debug_log import suppress
from etcdtui.model.text import sanitize
from etcdtui.runtime.monitoring.payload import TargetAnswer

SERVICES = ("opsgenie", "jira")
_POLLS = 6
_POLL_INTERVAL = 0.5


def confirm_creation(plugin: Any) -> TargetAnswer:
    """Return the result of the requests with which Apprise's plugin has just created an alert."""
    for key in plugin.store.keys():  # noqa: SIM118  # the store is not iterable
        for request_id in plugin.store.get(key):
            if reason := _failure_of(plugin, request_id):
                return TargetAnswer(is_ok=False, text=f"no alert was created: {reason}")
    return TargetAnswer(is_ok=True, text="accepted")


def close(plugin: Any, note: str) -> TargetAnswer:
    """Close the alert with the plugin's alias. While it is open, a new one with that alias pages nobody."""
    body = {"source": plugin.app_desc, "note": note} | ({"user": plugin.user} if plugin.user else {})
    path = f"{quote(plugin.alias, safe='')}/close?identifierType=alias"
    try:
        response = _request(plugin, "POST", path, body)
    except OSError as error:
        return TargetAnswer(is_ok=False, text=f"no answer ({type(error).__name__})")
    if response.status_code not in (HTTPStatus.OK, HTTPStatus.ACCEPTED):
        return TargetAnswer(is_ok=False, text=f"HTTP {response.status_code}")

    # Somebody may have closed the alert already, so this is not retried.
    reason = _failure_of(plugin, response.json()["requestId"])
    return TargetAnswer(
        is_ok=True, text="accepted", unresolved=f"no alert was closed: {reason}" if reason else ""
    )


def _failure_of(plugin: Any, request_id: str) -> str:
    """Return the service's reason if it has failed a request. Empty also if the result cannot be read."""
    with suppress(OSError, ValueError, KeyError, TypeError):
        for _ in range(_POLLS):
            response = _request(plugin, "GET", f"requests/{quote(request_id, safe='')}")
            if response.status_code != HTTPStatus.NOT_FOUND:
                result = response.json()["data"]
                return "" if result["success"] else sanitize(str(result["status"]), 200)
            # The request has not been processed yet.
            time.sleep(_POLL_INTERVAL)
    return ""


def _request(plugin: Any, method: str, path: str, body: dict[str, str] | None = None) -> Any:
    """Send a request with the plugin's region, key and connection settings. Raises OSError."""
    addresses = getattr(
        import_module(type(plugin).__module__), f"{plugin.secure_protocol.upper()}_API_LOOKUP"
    )
    return import_module("requests").request(
        method,
        f"{addresses[plugin.region_name]}/{path}",
        json=body,
        headers={"Authorization": f"GenieKey {plugin.apikey}"},
        verify=plugin.verify_certificate,
        timeout=plugin.request_timeout,
        allow_redirects=False,
    )
