"""Upgrades on bootstrapped hosts: the release is installed first, and no node is stopped needlessly."""

import functools
import hashlib
import http.server
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from etcdtui.errors import EtcdtuiError
from etcdtui.model.bootstrap.plan import Tls
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from tests.labs.hosts.bare import VERSION, bare, console, plan_for, tarball
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine
from tests.support.consoles import bring_up, done, prepare, ready
from tests.support.releases import BUILT

NEWER = BUILT["3.7"]
PIN = "/etc/systemd/system/brought.service.d/pin.conf"


@contextmanager
def served(folder: Path) -> Iterator[str]:
    """Serve a local directory over HTTP."""
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(folder))
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def pin(machine: Machine) -> None:
    """Pin the unit to a fixed etcd binary with a drop-in, as an administrator might."""
    program = machine.run("readlink", "-f", "/opt/brought/current/etcd").strip()
    command = f"{program} --config-file=/etc/brought/m-{machine.name}.yaml"
    machine.write(PIN, f"[Service]\nExecStart=\nExecStart={command}\n")
    machine.run("systemctl", "daemon-reload")


def unpin(machine: Machine) -> None:
    """Remove the drop-in that `pin` created."""
    machine.run("sh", "-c", f"rm -r {Path(PIN).parent}; systemctl daemon-reload")


def processes(machines: tuple[Machine, ...]) -> list[str]:
    """Return the etcd PID on each machine."""
    return [machine.run("pidof", "etcd").strip() for machine in machines]


@pytest.mark.long
@pytest.mark.timeout(900)
def test_upgrade_installs_the_release_and_detects_a_pinned_binary_before_stopping(
    hosts: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The profile also contains a host without any etcd."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "xdg"))
    (tmp_path / "secret").write_text("s3cret\n")
    file = Path(tarball(tmp_path, NEWER).where)
    digest = hashlib.sha256(file.read_bytes()).hexdigest()
    with bare(hosts, 4) as machines, served(tmp_path) as address:
        members, n2 = machines[:3], machines[1]
        boot = plan_for(members, tarball(tmp_path), tls=Tls.GENERATED, auth=True)
        session = console(hosts, tmp_path, boot, machines[3:], etcd_password_file=tmp_path / "secret")
        with closing(session):
            done(bring_up(session))
            ready(session)
            before, url = processes(members), f"{address}/{file.name}"
            asked = {"version": NEWER, "release": url, "sha256": digest}
            for options, words in (
                ({"version": NEWER}, f"etcd {NEWER} is not available"),
                ({"version": NEWER, "release": url}, "without its SHA-256"),
            ):
                with pytest.raises(EtcdtuiError, match=words):
                    prepare(session, "upgrade", "", options)
            plan = prepare(session, "upgrade", "", {**asked, "sha256": "0" * 64})
            wrong = session.execute(plan)
            assert wrong.outcome is Outcome.FAILED and "expected 000" in wrong.message
            plan = prepare(session, "upgrade", "", asked)
            pin(n2)
            result = session.execute(plan)
            assert result.outcome is Outcome.FAILED and "is not started through a link" in result.message
            assert processes(members) == before
            unpin(n2)
            # A node that gets pinned after it was stopped restarts with its old version. Resume must still
            # switch it.
            plan = prepare(session, "upgrade", "", asked)
            pinned: list[Machine] = []

            def watch(report: Progress) -> None:
                if not pinned and report.phase is StepPhase.DONE:
                    step = plan.steps[report.step_index]
                    if step.verb == "node.stop":
                        pinned.append(hosts[step.args.node])
                        pin(pinned[0])

            result = session.execute(plan, progress=watch)
            assert result.outcome is Outcome.FAILED, result.message
            assert "is not started through a link; " in result.message and "as before" in result.message
            assert {status.version for status in ready(session).answers} == {VERSION}
            unpin(pinned[0])
            done(session.execute(session.resume(session.interrupted()[-1])))
            assert {status.version for status in ready(session).answers} == {NEWER}
