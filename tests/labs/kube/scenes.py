"""Setups and checks that several tests on Kubernetes share."""

import base64
import contextlib
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from etcdtui.config.profiles import TlsPaths
from etcdtui.config.remote import KubeProfile
from etcdtui.model.bootstrap.plan import KubeBootstrap, PodAntiAffinity, Tls
from etcdtui.ops.engine.plan import Outcome, Plan
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.providers.factory import open_provider
from etcdtui.providers.kube.statefulset.provider_base import HELPER_TIMEOUT
from etcdtui.runtime.session import Session
from tests.labs.kube.support import POLL_TIMEOUT, Console
from tests.support.etcd import TlsFiles
from tests.support.kube import Place
from tests.support.pki import make_pki
from tests.support.waiting import wait_until


def plan_for(place: Place, tls: Tls = Tls.GENERATED, image: str = "") -> KubeBootstrap:
    """Return a three-member plan that suits the lab, which has one node and root-owned volumes."""
    return KubeBootstrap(
        tls=tls,
        image=image or place.kube.image(),
        storage="1Gi",
        pod_anti_affinity=PodAntiAffinity.PREFERRED,
        run_as_user=0 if place.kube.lab else 1000,
        cpu="10m",
        memory="32Mi",
        settings={"heartbeat-interval": 100, "election-timeout": 1000},
    )


@contextlib.contextmanager
def session_on(
    place: Place, root: Path, plan: KubeBootstrap, name: str = "new", **more: Any
) -> Iterator[Session]:
    profile = KubeProfile(
        name=name,
        context=place.kube.context,
        namespace=place.name,
        kubeconfig=Path(place.kube.kubeconfig) if place.kube.kubeconfig else None,
        bootstrap=plan,
        **more,
    )
    session = Session(
        open_provider(profile),
        profile=name,
        refresh=0.5,
        timeout=POLL_TIMEOUT,
        audit=AuditLog(root / "audit.jsonl"),
        store=PlanStore(root / "plans"),
    )
    session.start()
    try:
        yield session
    finally:
        session.close()


KINDS = "pdb,service,configmap,secret,statefulset,pod"


def objects(place: Place) -> list[str]:
    resources = place.get(KINDS)["items"]
    return sorted(
        f"{o['kind']} {o['metadata']['name']}" for o in resources if o["metadata"]["name"].startswith("etcd")
    )


@dataclass(frozen=True)
class Combination:
    """One bootstrap configuration."""

    size: int
    tls: Tls
    image: str
    users: bool
    ordinary: bool = False
    """Whether the combination also runs without --matrix."""

    def __str__(self) -> str:
        users = "users" if self.users else "open"
        return f"{self.size}-{self.tls}-{self.image.rpartition('/')[2].replace(':v', '-')}-{users}"


def secret(name: str, ca: Path, cert: Path, key: Path) -> dict[str, Any]:
    files = {"ca.crt": ca, "tls.crt": cert, "tls.key": key}
    data = {file: base64.b64encode(path.read_bytes()).decode() for file, path in files.items()}
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "type": "kubernetes.io/tls",
        "metadata": {"name": name},
        "data": data,
    }


def brought(place: Place, folder: Path) -> TlsFiles:
    """Create user-provided certificates and store them in Secrets."""
    domain = f"etcd.{place.name}.svc.cluster.local"
    pki = make_pki(folder, (f"*.{domain}", domain, "localhost"))
    pair = (pki.ca, pki.server_cert, pki.server_key)
    place.apply([secret("our-server", *pair), secret("our-peer", *pair)])
    return pki


@contextlib.contextmanager
def session_for(place: Place, root: Path, way: Combination) -> Iterator[Session]:
    more: dict[str, Any] = {}
    boot: KubeBootstrap = replace(plan_for(place, way.tls, way.image), members=way.size, auth=way.users)
    if way.tls is Tls.PROVIDED:
        pki = brought(place, root / "pki")
        boot = replace(boot, secrets=("our-server", "our-peer"))
        more["tls"] = TlsPaths(pki.ca, pki.client_cert, pki.client_key)
    if way.users:
        (root / "secret").write_text("s3cret\n")
        more["password_file"] = root / "secret"
    kubeconfig = Path(place.kube.kubeconfig) if place.kube.kubeconfig else None
    profile = KubeProfile(
        name="new",
        context=place.kube.context,
        namespace=place.name,
        kubeconfig=kubeconfig,
        bootstrap=boot,
        **more,
    )
    audit, store = AuditLog(root / "audit.jsonl"), PlanStore(root / "plans")
    session = Session(
        open_provider(profile), profile="new", refresh=0.5, timeout=POLL_TIMEOUT, audit=audit, store=store
    )
    session.start()
    try:
        yield session
    finally:
        session.close()


def saved(console: Console, where: Path) -> str:
    console.do("snapshot-save", directory=str(where))
    (file,) = where.glob("*.db")
    return str(file)


def carried_out(session: Session, plan: Plan) -> str:
    result = session.execute(plan, override="test")
    assert result.outcome is Outcome.DONE, result.message
    return result.message


def no_helper_is_left(place: Place) -> None:
    def gone() -> bool:
        return not place.get("pods", "-l", "etcdtui/helper")["items"]

    wait_until(gone, "the helper pods are gone", HELPER_TIMEOUT, 0.5)
