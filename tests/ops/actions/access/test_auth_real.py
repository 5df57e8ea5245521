"""Enabling and disabling authentication on a real cluster.

The console continues as root and stores no passwords.
"""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from subprocess import CalledProcessError
from typing import Any

import pytest

from etcdtui.errors import Refused, UsageError
from etcdtui.etcd.access import Credentials, Target
from etcdtui.etcd.errors import explain
from etcdtui.etcd.rpc.endpoint import Endpoint
from etcdtui.ops.actions.access.auth import root_step
from etcdtui.ops.arguments.base import StepArgs
from etcdtui.ops.engine.executors import EXECUTORS, Context
from etcdtui.ops.engine.plan import Outcome, Step
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.session import Session
from tests.ops.reviews import run
from tests.ops.stored_args import step_args
from tests.support.consoles import do, done, ready, session_on
from tests.support.etcd import EtcdCluster, running
from tests.support.tools import CURRENT, OLD_TOO
from tests.support.waiting import wait_until

GIVEN: dict[str, Any] = {"password": "s3cret of root", "again": "s3cret of root"}


@pytest.fixture(params=OLD_TOO)
def version(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture
def cluster(tmp_path: Path, version: str) -> Iterator[EtcdCluster]:
    with running(tmp_path / "kv", 3, version, extra=("--bcrypt-cost=4",)) as started:
        yield started


def _fail(_args: StepArgs, _context: Context) -> str:
    raise Refused("it fails")


def healthy(session: Session) -> bool:
    shot = session.fresh(5)
    return len(shot.answers) == 3 == len(shot.members) and shot.alarms is not None


@pytest.mark.slow
@pytest.mark.timeout(120)
def test_enable_and_disable_authentication(cluster: EtcdCluster, tmp_path: Path, version: str) -> None:
    with session_on(EndpointsProvider("lab", cluster.urls), tmp_path) as session:
        ready(session)
        with pytest.raises(UsageError, match="Passwords do not match"):
            do(session, "auth-enable", **{**GIVEN, "again": "other"})
        further: dict[str, Any] = {
            "new_user": "app",
            "new_password": "app's",
            "access": "read",
            "prefix": "/app/",
        }
        unlimited = do(session, "auth-enable", **GIVEN, **{**further, "prefix": ""})
        assert unlimited.outcome is Outcome.REFUSED and "access to all keys" in unlimited.message
        # Users left by an interrupted run are reused. A user who has other roles is not modified.
        cluster.etcdctl("user", "add", "root:half made", version=version)
        cluster.etcdctl("user", "add", "app:half made", version=version)
        cluster.etcdctl("role", "add", "theirs", version=version)
        cluster.etcdctl("user", "add", "bob:x", version=version)
        cluster.etcdctl("user", "grant-role", "bob", "theirs", version=version)
        refused = do(session, "auth-enable", **GIVEN, **{**further, "new_user": "bob"})
        assert refused.outcome is Outcome.FAILED and "a user bob already exists" in refused.message
        done(do(session, "auth-enable", **GIVEN, **further))
        # The console keeps working: it reads, writes and locks as root.
        wait_until(lambda: healthy(session), "it reads as root")
        wait_until(lambda: session.diagnosis.check_health().healthy, "its health check is one of root")
        done(do(session, "snapshot-save", directory=str(tmp_path / "saved")))
        done(do(session, "compact", keep="1"))
        # Other clients must log in, and the additional user has exactly the requested access.
        cluster.etcdctl("put", "/app/a", "1", user="root:s3cret of root", version=version)
        assert "1" in cluster.etcdctl("get", "/app/a", user="app:app's", version=version)
        for user in ("", "app:app's"):
            with pytest.raises(Exception, match="non-zero"):
                cluster.etcdctl("put", "/app/a", "2", user=user, version=version)
        # A second run changes nothing, so there is nothing to undo.
        plan = session.prepare("auth-enable", None, GIVEN)
        cut = replace(plan, steps=(*plan.steps, Step(step_args("no.such"), "fail", "fail")))
        failed = run(cut, session, store=session.changes.store, executors=EXECUTORS | {"no.such": _fail})
        assert failed.outcome is Outcome.FAILED
        (left,) = session.interrupted()
        with pytest.raises(UsageError, match="can be undone"):
            session.undo(left)
        session.dismiss(left)
        # A console without credentials cannot change authentication, and says that it is not logged in.
        with session_on(EndpointsProvider("lab", cluster.urls[:1]), tmp_path / "other") as nobody:
            wrong: dict[str, Any] = {"password": "x", "again": "x"}
            assert do(nobody, "auth-enable", **wrong).outcome is not Outcome.DONE
            with pytest.raises(
                UsageError, match="only root can disable authentication, and this console is not logged in"
            ):
                nobody.prepare("auth-disable")
    root = EndpointsProvider("lab", cluster.urls, credentials=Credentials("root", "s3cret of root"))
    with session_on(root, tmp_path) as session:
        ready(session)
        done(do(session, "auth-disable"))
        wait_until(lambda: healthy(session), "it reads without a user")
    cluster.etcdctl("put", "/app/a", "2", version=version)
    written = b"".join(file.read_bytes() for file in tmp_path.rglob("*.json*") if file.is_file())
    assert b"auth.enable" in written or b"ask for users" in written
    assert b"s3cret" not in written and b"app's" not in written


@pytest.mark.parametrize("version", [CURRENT], indirect=True)
def test_password_from_another_process_is_not_available(cluster: EtcdCluster, tmp_path: Path) -> None:
    with session_on(EndpointsProvider("lab", cluster.urls), tmp_path) as session:
        ready(session)
        plan = session.prepare("auth-enable", None, GIVEN)
        result = session.execute(replace(plan, steps=(root_step("kept-of-another"), *plan.steps[1:])))
        assert result.outcome is Outcome.FAILED and "start the action again" in result.message
        assert "root" not in cluster.etcdctl("user", "list")


@pytest.mark.parametrize("version", [CURRENT], indirect=True)
def test_auth_enable_interrupted_by_an_election_has_an_unknown_outcome(
    cluster: EtcdCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, version: str
) -> None:
    """etcd returns "leader changed" if the old leader had received the proposal."""
    with session_on(EndpointsProvider("lab", cluster.urls), tmp_path) as session:
        ready(session)

        def swallowed(_api: object, _timeout: float) -> None:
            raise explain("UNAVAILABLE", "etcdserver: leader changed", Target("http://n1", "n1"), 1)

        monkeypatch.setattr(Endpoint, "auth_enable", swallowed)
        result = do(session, "auth-enable", **GIVEN)
        assert result.outcome is Outcome.UNKNOWN, result.message
        monkeypatch.undo()
        (left,) = session.interrupted()
        # Another client enables authentication. Our undo must not disable it.
        cluster.etcdctl("auth", "enable", version=version)
        with pytest.raises(UsageError, match="can be undone"):
            session.undo(left)
        cluster.etcdctl("auth", "disable", user="root:s3cret of root", version=version)
        resumed = session.resume(left)
        cut = replace(resumed, steps=(*resumed.steps, Step(step_args("no.such"), "fail", "fail")))
        table = EXECUTORS | {"no.such": _fail}
        assert run(cut, session, store=session.changes.store, executors=table).steps_done == 1
        with pytest.raises(CalledProcessError):
            cluster.etcdctl("user", "list")
        (left,) = session.interrupted()
        done(session.execute(session.undo(left)))
        cluster.etcdctl("user", "list")
