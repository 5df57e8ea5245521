"""The parts of Opsgenie's Alert API that Apprise 2.4 lacks. Jira Service Management has the same API.

The service answers every valid request with 202 and the ID of the request, and processes it later. Apprise
takes that answer for success, and that ID for the alert's, so its request to close finds no alert.

A request with the alias of an open alert of the account only raises that alert's count, and sends no page.
Apprise sends one request for each responder, all with the same alias.
Source: https://docs.opsgenie.com/docs/alert-api
"""

import hashlib
import json
import sys
import time
from http import HTTPStatus
from typing import Any
from urllib.parse import quote

lazy import requests

from etcdtui.debug_log import suppress
from etcdtui.model.text import sanitize
from etcdtui.runtime.monitoring.payload import TargetAnswer

SERVICES = ("opsgenie", "jira")
MAX_RESPONDERS = 50
"""The service's limit for one alert."""
_POLLS = 6
_POLL_INTERVAL = 0.5


def prepare_creation(plugin: Any) -> None:
    """Make Apprise's plugin create one alert for all its responders, which no other URL shares."""
    plugin.batch_size = MAX_RESPONDERS
    plugin.alias = _own_alias(plugin)


def _own_alias(plugin: Any) -> str:
    """The API key is part of it, because the key of a team's integration decides who is paged."""
    responders = sorted(sorted(responder.items()) for responder in plugin.targets)
    digest = hashlib.sha256(json.dumps([plugin.apikey, responders]).encode()).hexdigest()
    return f"{plugin.alias}-{digest[:12]}"


def confirm_creation(plugin: Any) -> TargetAnswer:
    """Return the result of the requests with which Apprise's plugin has just created an alert."""
    for key in plugin.store.keys():  # noqa: SIM118  # the store is not iterable
        for request_id in plugin.store.get(key):
            if reason := _failure_of(plugin, request_id):
                return TargetAnswer(is_ok=False, text=f"no alert was created: {reason}")
    return TargetAnswer(is_ok=True, text="accepted")


def close(plugin: Any, note: str) -> TargetAnswer:
    """Close the plugin's alert. While it is open, a new one with its alias sends no page."""
    body = {"source": plugin.app_desc, "note": note} | ({"user": plugin.user} if plugin.user else {})
    request_ids = []
    # An alert that 0.5.0 or earlier has opened has the alias that all URLs share.
    for alias in (_own_alias(plugin), plugin.alias):
        try:
            response = _request(plugin, "POST", f"{quote(alias, safe='')}/close?identifierType=alias", body)
        except OSError as error:
            return TargetAnswer(is_ok=False, text=f"no answer ({type(error).__name__})")
        if response.status_code not in (HTTPStatus.OK, HTTPStatus.ACCEPTED):
            return TargetAnswer(is_ok=False, text=f"HTTP {response.status_code}")
        request_ids.append(response.json()["requestId"])

    own, shared = request_ids
    reason = _failure_of(plugin, own)
    if reason and _failure_of(plugin, shared):
        # Somebody may have closed the alert already, so this is not retried.
        return TargetAnswer(is_ok=True, text="accepted", unresolved=f"no alert was closed: {reason}")
    return TargetAnswer(is_ok=True, text="accepted")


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
    module = sys.modules[type(plugin).__module__]
    addresses = getattr(module, f"{plugin.secure_protocol.upper()}_API_LOOKUP")
    return requests.request(
        method,
        f"{addresses[plugin.region_name]}/{path}",
        json=body,
        headers={"Authorization": f"GenieKey {plugin.apikey}"},
        verify=plugin.verify_certificate,
        timeout=plugin.request_timeout,
        allow_redirects=False,
    )
