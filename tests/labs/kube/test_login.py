"""A token that expires while the console is open, so that the real API server rejects it."""

import json
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import yaml

from tests.labs.kube.support import console_on
from tests.runtime.watch import settled
from tests.support.kube import Place
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(240)]


def log_in(place: Place, folder: Path, number: int, seconds: float | None) -> None:
    """Make the exec plugin return a new token that is bound to a Secret and is revoked with it."""
    place.run("create", "secret", "generic", f"login-{number}")
    token = place.run(
        "create", "token", "operator", "--bound-object-kind=Secret", f"--bound-object-name=login-{number}"
    )
    status = {"token": token.strip()}
    if seconds is not None:
        status["expirationTimestamp"] = (datetime.now(UTC) + timedelta(seconds=seconds)).isoformat()
    (folder / "new").write_text(json.dumps({"kind": f"login-{number}", "status": status}))
    (folder / "new").rename(folder / "credential")


@pytest.mark.long
@pytest.mark.parametrize("seconds", [None, 10.0])
def test_expired_token_is_renewed_without_a_visible_error(
    three: Place, tmp_path: Path, seconds: float | None
) -> None:
    """`seconds` is the token lifetime that the plugin reports, or None if it reports no expiry."""
    for name in ("login-1", "login-2"):
        three.run("delete", "secret", name, "--ignore-not-found")
    account = f"--serviceaccount={three.name}:operator"
    if not three.run("get", "serviceaccount", "operator", "--ignore-not-found"):
        three.run("create", "serviceaccount", "operator")
        three.run("create", "rolebinding", "operator", "--clusterrole=admin", account)
    log_in(three, tmp_path, 1, seconds)
    plugin = tmp_path / "plugin"
    plugin.write_text(
        '#!/bin/sh\ngrep -o "login-." "${0%/*}/credential" >> "${0%/*}/runs"\ncat "${0%/*}/credential"\n'
    )
    plugin.chmod(0o755)
    config = json.loads(three.kube.run("config", "view", "--minify", "--flatten", "-o", "json"))
    spec = {
        "apiVersion": "client.authentication.k8s.io/v1",
        "command": "./plugin",
        "interactiveMode": "Never",
    }
    config["users"][0]["user"] = {"exec": spec}
    file = tmp_path / "kubeconfig"
    file.write_text(yaml.safe_dump(config))
    runs = tmp_path / "runs"
    with console_on(three, tmp_path, kubeconfig=file) as console:
        console.ready(3)
        console.from_now()
        log_in(three, tmp_path, 2, 600)
        three.run("delete", "secret", "login-1")
        wait_until(lambda: "login-2" in runs.read_text(), "the plugin is asked again", 60)
        console.do("restart-node", "etcd-1")
        console.until(settled(3))
        assert not [
            shot.provider_error
            for at, shot in console.watch.seen
            if at >= console.since and shot.provider_error
        ]
        assert runs.read_text().split().count("login-2") == 1
