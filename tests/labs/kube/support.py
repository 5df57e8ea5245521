"""Helpers for the Kubernetes provider's tests: providers and sessions in a test namespace."""

import contextlib
import fcntl
import json
import os
import pty
import re
import secrets
import select
import struct
import subprocess
import sys
import termios
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import yaml

from etcdtui.config.remote import KubeProfile
from etcdtui.model.bootstrap.plan import KubeBootstrap
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.ops.engine.plan import Outcome, Plan
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.runtime.session import Session
from tests.cli.command import Cli
from tests.runtime.watch import Watch, settled
from tests.support.kube import CHECKOUT, Place, _kubectl
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

POLL_TIMEOUT = 4.0
"""Poll timeout in seconds. It is generous because the pods of several tests start on the same two cores."""
EXPECTED_FAILURE_TIMEOUT = 4.0
"""Verification timeout in seconds for steps that are expected to fail."""
LAB_COMMAND_TIMEOUT = 400.0
"""Timeout in seconds for a command that waits for pods to terminate. A busy kubelet takes one or two minutes.
"""


def where(place: Place, **more: Any) -> KubeProfile:
    kubeconfig = Path(place.kube.kubeconfig) if place.kube.kubeconfig else None
    return KubeProfile(
        **{
            "name": "test",
            "context": place.kube.context,
            "namespace": place.name,
            "kubeconfig": kubeconfig,
            **more,
        }
    )


@contextlib.contextmanager
def provider_on(place: Place, **more: Any) -> Iterator[KubeProvider]:
    provider = KubeProvider(where(place, **more))
    try:
        provider.connect()
        yield provider
    finally:
        provider.close()


def names(place: Place, pod: str = "etcd-0") -> list[str]:
    """Return the member names that etcdctl in a pod reports."""
    return sorted(m["name"] for m in place.members(pod))


def prepared(session: Session, action: str, name: str = "", **options: Any) -> Plan:
    """Plan an action against a fresh cluster state."""
    shot = session.fresh(5)
    row = shot.find(name) if name else None
    assert row is not None or not name, f"there is no {name}"
    return session.prepare(action, row, options)


def hurried(plan: Plan) -> Plan:
    """Shorten the verification timeouts of a plan that is expected to fail."""
    steps = [
        replace(step, verify_timeout=min(step.verify_timeout, EXPECTED_FAILURE_TIMEOUT))
        for step in plan.steps
    ]
    return replace(plan, steps=tuple(steps))


def leader_of(session: Session) -> str:
    """Return the leader's name in the session's latest snapshot."""
    row = session.state().leader_row
    assert row is not None
    return row.name


class Console:
    """A session and a record of its snapshots."""

    def __init__(self, session: Session) -> None:
        self.session = session
        self.watch = Watch()
        self.since = 0.0
        session.subscribe(self.watch)

    def until(self, wanted: Callable[[ClusterState], bool], timeout: float = 120) -> ClusterState:
        return self.watch.until(wanted, timeout, self.since)[1]

    def from_now(self) -> None:
        """Make `until` ignore all earlier snapshots."""
        self.since = time.monotonic()

    def ready(self, count: int) -> ClusterState:
        return self.until(lambda shot: settled(count)(shot) and len(shot.nodes) == count)

    def row(self, name: str) -> EndpointRow:
        row = self.session.fresh(5).find(name)
        assert row is not None
        return row

    def prepare(self, action: str, name: str = "", **options: Any) -> Plan:
        """See `prepared`."""
        return prepared(self.session, action, name, **options)

    def do(self, action: str, name: str = "", **options: Any) -> str:
        """Run an action, assert that it succeeds, and return its result message."""
        result = self.session.execute(self.prepare(action, name, **options))
        assert result.outcome is Outcome.DONE, result.message
        return result.message

    def endpoints(self) -> list[str]:
        """Return the endpoints of the responding members, or all endpoints if none responds."""
        rows = [row for row in self.session.state().rows if row.endpoint]
        return [row.endpoint for row in rows if row.reading.answered] or [row.endpoint for row in rows]

    def told(self) -> list[str]:
        return [event.text for event in self.session.events()]


@contextlib.contextmanager
def console_on(place: Place, root: Path, **more: Any) -> Iterator[Console]:
    session = Session(
        KubeProvider(where(place, **more)),
        profile="test",
        refresh=0.5,
        timeout=POLL_TIMEOUT,
        audit=AuditLog(root / "audit.jsonl"),
        store=PlanStore(root / "plans"),
    )
    console = Console(session)
    session.start()
    try:
        yield console
    finally:
        session.close()


@contextlib.contextmanager
def setting_back(place: Place, replicas: int) -> Iterator[None]:
    """Simulate a Kubernetes operator that reverts every change of the replica count."""
    ended = threading.Event()

    def watch() -> None:
        while not ended.wait(1):
            with contextlib.suppress(RuntimeError, subprocess.TimeoutExpired):
                if place.get("statefulset", "etcd")["spec"]["replicas"] != replicas:
                    patch = json.dumps({"spec": {"replicas": replicas}})
                    place.run("patch", "statefulset", "etcd", "--field-manager=db-operator", "-p", patch)

    thread = threading.Thread(target=watch, daemon=True)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


@contextlib.contextmanager
def reached(place: Place, pod: str, port: int, local_port: int = 0) -> Iterator[str]:
    """Forward a local port to a pod, and yield the local address."""
    command = [
        _kubectl(place.kube.lab),
        "-n",
        place.name,
        "port-forward",
        f"pod/{pod}",
        f"{local_port}:{port}",
    ]
    with subprocess.Popen(command, env=place.kube.environ(), stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout is not None
            match = re.search(r"127\.0\.0\.1:\d+", process.stdout.readline())
            assert match is not None
            yield match[0]
        finally:
            process.kill()


def cli_on(place: Place, root: Path, boot: KubeBootstrap) -> Cli:
    """Return a CLI with a profile ``new`` that has this bootstrap section."""
    cli = Cli(root, timeout=LAB_COMMAND_TIMEOUT)
    answers = {
        "image": boot.image,
        "members": boot.members,
        **({} if boot.is_tls_implied else {"tls": str(boot.tls)}),
        "run_as_user": boot.run_as_user,
        "storage": boot.storage,
        "cpu": boot.cpu,
        "memory": boot.memory,
        "settings": dict(boot.settings),
    }
    new = {"kind": "kube", "context": place.kube.context, "namespace": place.name, "bootstrap": answers}
    if place.kube.kubeconfig:
        new["kubeconfig"] = place.kube.kubeconfig
    cli.config(yaml.safe_dump({"profiles": {"new": new}}, sort_keys=False))
    return cli


def specs(place: Place) -> dict[str, Any]:
    """Return the spec or data of each etcd object, without metadata."""
    resources = place.get("pdb,service,configmap,statefulset")["items"]
    return {
        f"{o['kind']} {o['metadata']['name']}": o.get("spec") or o.get("data")
        for o in resources
        if o["metadata"]["name"].startswith("etcd")
    }


@contextlib.contextmanager
def on_a_terminal(cli: Cli, *words: str) -> Iterator[int]:
    """Run the command in a pty. Afterwards, quit it and assert that it exits with code 0."""
    master, slave = pty.openpty()
    fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack("HHHH", 40, 200, 0, 0))
    environ = cli.environ(TERM="xterm-256color", TEXTUAL_ANIMATIONS="none")
    command = [sys.executable, "-m", "etcdtui", *words]
    console = subprocess.Popen(command, stdin=slave, stdout=slave, stderr=slave, env=environ)
    try:
        yield master
        os.write(master, b"q")
        read_until(master, b"\x1b[?1049l")
        assert console.wait(30) == 0
    finally:
        console.kill()
        console.wait(10)
        os.close(slave)
        os.close(master)


def read_until(master: int, wanted: bytes, timeout: float = 60) -> None:
    """Read from the pty until the console has written `wanted`."""
    got, deadline = b"", time.monotonic() + scaled_timeout(timeout)
    while wanted not in got:
        assert time.monotonic() < deadline, got[-3000:]
        if select.select([master], [], [], 0.2)[0]:
            got += os.read(master, 65536)


def as_somebody(place: Place, file: Path, rules: Sequence[Mapping[str, object]]) -> Path:
    """Return a kubeconfig that impersonates a user with these RBAC rules, once the rules are in effect."""
    # The prefix keeps YAML parsers from reading a hex string such as 12e45678 as a number.
    mark = f"mark-{secrets.token_hex(4)}"
    place.apply(
        [
            {
                "apiVersion": "rbac.authorization.k8s.io/v1",
                "kind": "Role",
                "metadata": {"name": "few", "namespace": place.name},
                "rules": [*rules, {"apiGroups": [MARKS], "resources": [mark], "verbs": ["get"]}],
            },
            {
                "apiVersion": "rbac.authorization.k8s.io/v1",
                "kind": "RoleBinding",
                "metadata": {"name": "few", "namespace": place.name},
                "subjects": [{"kind": "User", "name": "jane", "apiGroup": "rbac.authorization.k8s.io"}],
                "roleRef": {"kind": "Role", "name": "few", "apiGroup": "rbac.authorization.k8s.io"},
            },
        ]
    )
    wait_until(lambda: _may_get(place, mark), "the API server enforces these permissions", 30)
    config = json.loads(place.kube.run("config", "view", "--minify", "--flatten", "-o", "json"))
    config["users"][0]["user"]["as"] = "jane"
    file.write_text(yaml.safe_dump(config))
    file.chmod(0o600)
    return file


MARKS = "marks.etcdtui"
"""A dummy API group. A permission on it marks when the other rules of the same Role are in effect."""


def _may_get(place: Place, mark: str) -> bool:
    """Return whether the marker permission is in effect.

    The API server applies new roles with a short delay.
    """
    attributes = {"namespace": place.name, "verb": "get", "group": MARKS, "resource": mark}
    review = {
        "apiVersion": "authorization.k8s.io/v1",
        "kind": "SubjectAccessReview",
        "spec": {"user": "jane", "resourceAttributes": attributes},
    }
    created = json.loads(place.kube.run("create", "-f", "-", "-o", "json", stdin=json.dumps(review)))
    return bool(created["status"].get("allowed"))


def token_of(place: Place, account: str) -> str:
    """Return a service account token that is valid for ten minutes."""
    path = f"/api/v1/namespaces/{place.name}/serviceaccounts/{account}/token"
    asked = {
        "apiVersion": "authentication.k8s.io/v1",
        "kind": "TokenRequest",
        "spec": {"expirationSeconds": 600},
    }
    answer = json.loads(place.run("create", "--raw", path, "-f", "-", stdin=json.dumps(asked)))
    return str(answer["status"]["token"])


def as_printed(place: Place, folder: Path, *words: str) -> Path:
    """Return a kubeconfig for a service account that is bound to the Role printed by `etcdtui rights`."""
    printed = Cli(folder)("rights", "--context", place.kube.context, *words).stdout
    place.run("apply", "-f", "-", stdin=printed)
    role = str(yaml.safe_load(printed)["metadata"]["name"])
    place.run("create", "serviceaccount", role)
    place.run("create", "rolebinding", role, f"--role={role}", f"--serviceaccount={place.name}:{role}")

    def known() -> bool:
        with contextlib.suppress(RuntimeError):
            account = f"--as=system:serviceaccount:{place.name}:{role}"
            return "yes" in place.run("auth", "can-i", "list", "pods", account)
        return False

    wait_until(known, "the API server goes by the role")
    config = json.loads(place.kube.run("config", "view", "--minify", "--flatten", "-o", "json"))
    config["users"][0]["user"] = {"token": token_of(place, role)}
    file = folder / role
    file.write_text(yaml.safe_dump(config))
    file.chmod(0o600)
    return file


def documented_rules() -> list[list[dict[str, object]]]:
    """Return the rules of the read-only and operating roles in docs/kubernetes.md."""
    text = (CHECKOUT / "docs" / "kubernetes.md").read_text()
    roles = [yaml.safe_load(block) for block in re.findall(r"```yaml\n(apiVersion: rbac.*?)```", text, re.S)]
    assert [role["metadata"]["name"] for role in roles] == ["etcdtui-read-only", "etcdtui-operating"]
    return [role["rules"] for role in roles]
