"""Sends one alert to a command, a webhook, Alertmanager or a service of Apprise."""

import json
import os
import signal
import subprocess
import time
from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple
from urllib.parse import urlsplit

from etcdtui.config.profiles import OnFinding
from etcdtui.debug_log import logger, suppress, timed
from etcdtui.model.findings.resolution import Sighting
from etcdtui.model.text import sanitize
from etcdtui.providers import http_client
from etcdtui.runtime.monitoring.apprise_target import AppriseTarget
from etcdtui.runtime.monitoring.payload import Payload, TargetAnswer, for_chat, timestamp

_COMMAND_TIMEOUT = 60.0
_WEBHOOK_TIMEOUT = 10.0
_EXIT_POLL_INTERVAL = 0.5
_ALERTMANAGER_PATH = "/api/v2/alerts"
_LIFETIME = 3600.0
"""Seconds until Alertmanager resolves an alert that is not repeated. It outlasts a reboot of this machine."""


class AlertTarget(NamedTuple):
    name: str
    """Its place below ``on_finding``, such as ``url`` or ``apprise[0]``."""
    transport: Callable[[Payload], TargetAnswer]
    needs_repeats: bool = False
    may_be_chat: bool = False

    def send(self, payload: Payload) -> TargetAnswer:
        """Make one attempt."""
        with timed(logger("alerts"), self.name) as call:
            try:
                answer = self.transport(for_chat(payload) if self.may_be_chat else payload)
            except Exception as error:  # noqa: BLE001  # a fault in a library must not end the deliveries
                answer = TargetAnswer(is_ok=False, text=f"internal error: {type(error).__name__}")
            call.outcome = "" if answer.is_ok else "failed"
        return answer


def targets_of(settings: OnFinding, lifetime: float = _LIFETIME) -> list[AlertTarget]:
    targets = []
    if settings.command:
        targets.append(AlertTarget("command", partial(_run_command, settings.command)))
    if settings.url:
        targets.append(AlertTarget("url", partial(_post, settings.url), may_be_chat=True))

    for index, url in enumerate(settings.alertmanager):
        transport = partial(_post_to_alertmanager, url, lifetime)
        targets.append(AlertTarget(f"alertmanager[{index}]", transport, needs_repeats=True))
    for index, url in enumerate(settings.apprise):
        targets.append(AlertTarget(f"apprise[{index}]", AppriseTarget(url).send, may_be_chat=True))
    return targets


def _run_command(command: Sequence[str], payload: Payload) -> TargetAnswer:
    """The payload is untrusted, so it goes to stdin and the environment, never into an argument.

    The variables are exact. stdin has the webhook's JSON, which a command may pass on to a chat.
    """
    environment = os.environ | {f"ETCDTUI_{name.upper()}": value for name, value in payload.items()}
    try:
        process = subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
            env=environment, start_new_session=True,
        )  # fmt: skip
    except (OSError, ValueError) as error:
        return TargetAnswer(is_ok=False, text=f"cannot run {command[0]}: {getattr(error, 'strerror', error)}")
    deadline = time.monotonic() + _COMMAND_TIMEOUT
    request: bytes | None = json.dumps(for_chat(payload)).encode()
    with process:
        while True:
            try:
                stderr = process.communicate(request, timeout=_EXIT_POLL_INTERVAL)[1]
                break
            except subprocess.TimeoutExpired as pending:
                request, stderr = None, pending.stderr or b""
            # A background child, as sendmail leaves one, keeps stderr open after the command has exited.
            if process.poll() is not None:
                break
            if time.monotonic() >= deadline:
                with suppress(OSError):
                    os.killpg(process.pid, signal.SIGKILL)
                return TargetAnswer(
                    is_ok=False, text=f"{command[0]} did not finish within {_COMMAND_TIMEOUT:g} s"
                )

    text = f"{command[0]} exited with code {process.returncode}"
    if last_line := sanitize(stderr.decode(errors="replace").strip().rpartition("\n")[2], 200):
        text += f": {last_line}"
    return TargetAnswer(process.returncode == 0, text)


def _post(url: str, body: object) -> TargetAnswer:
    try:
        answer = http_client.send(url, json=body, timeout=_WEBHOOK_TIMEOUT, max_bytes=0)
    except OSError as error:
        return TargetAnswer(is_ok=False, text=f"{urlsplit(url).hostname}: {sanitize(str(error), 200)}")
    except ValueError as error:
        return TargetAnswer(is_ok=False, text=str(error))
    return TargetAnswer(answer.is_ok, f"{urlsplit(url).hostname}: HTTP {answer.status}")


def _post_to_alertmanager(url: str, lifetime: float, payload: Payload) -> TargetAnswer:
    """The labels identify an alert, so they must be the same when it is repeated or resolved."""
    ends_at = payload["time"]
    if payload["state"] == "appeared":
        ends_at = timestamp(time.time() + lifetime)

    alert = {
        "labels": {
            "alertname": "EtcdtuiFinding",
            "cluster": payload["cluster"],
            "check": Sighting.of_key(payload["finding"]).check,
            "finding": payload["finding"],
            "severity": payload["severity"],
        },
        "annotations": {"summary": f"{payload['cluster']}: {for_chat(payload)['message']}"},
        "startsAt": payload["time"],
        "endsAt": ends_at,
    }

    base, mark, query = url.partition("?")
    base = base.rstrip("/").removesuffix(_ALERTMANAGER_PATH)
    return _post(f"{base}{_ALERTMANAGER_PATH}{mark}{query}", [alert])
