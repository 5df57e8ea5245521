"""A busy API server during a plan. The 429 responses are injected, and all other responses are real."""

import threading
from pathlib import Path
from typing import Any

import pytest

from etcdtui.providers.kube.connection.api import Api, ApiError
from tests.labs.kube.support import console_on
from tests.runtime.watch import settled
from tests.support.kube import Place

pytestmark = [pytest.mark.kube, pytest.mark.timeout(240)]


@pytest.mark.long
def test_plan_survives_429_responses(three: Place, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    send, thread, refused = Api._send_once, threading.local(), list[str]()

    def busy(self: Api, shown: Any, method: str, *rest: Any) -> Any:
        # Alternate per thread, so that every request is refused once, whatever the poller sends meanwhile.
        thread.refuses = not getattr(thread, "refuses", False)
        if thread.refuses:
            refused.append(method)
            error = ApiError("too many requests", status=429)
            error.retry_after = 0.1
            raise error
        return send(self, shown, method, *rest)

    with console_on(three, tmp_path) as console:
        console.ready(3)
        monkeypatch.setattr(Api, "_send_once", busy)
        console.from_now()
        console.do("restart-node", "etcd-1")
        console.until(settled(3))
    assert "DELETE" in refused or "PATCH" in refused
