"""Generates the screenshots for the Kubernetes page using the lab. Run `make pictures-kube` as root."""

import asyncio
import os
import sys
import tempfile
from pathlib import Path

from docs.pictures.make import SIZE, keep, select
from etcdtui.config.remote import KubeProfile
from etcdtui.model.cluster import RunState
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.providers.factory import open_for_console
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.prompter import ConsolePrompter
from tests.labs.kube import settings
from tests.support.kube import Kube, Place, image, lab_up, namespace
from tests.ui.pilot import screen_text, shows, until


async def choosing(lab: Kube, directory: Path) -> None:
    """Capture the cluster selection that appears if only the context is given."""
    prompter = ConsolePrompter()
    profile = KubeProfile(name="prod", context=lab.context, kubeconfig=Path(lab.kubeconfig))
    opening = open_for_console(profile, chooser=prompter)
    session = Session(opening.provider, profile="prod", audit=AuditLog(directory / "audit.jsonl"))
    app = EtcdtuiApp(session, prompter=prompter, prepare=opening.prepare)
    try:
        async with app.run_test(size=(110, 20)) as pilot:
            await shows(app, pilot, "Select an etcd cluster", "staging/etcd")
            await pilot.press("j")
            await pilot.pause()
            keep(app, "kube-choose")
            await pilot.press("escape")
    finally:
        session.close()


async def scenes(session: Session, place: Place) -> None:
    """Capture a healthy cluster, a scale review, and the log, finding and replacement of a wiped pod."""
    app = EtcdtuiApp(session)
    async with app.run_test(size=SIZE, notifications=True) as pilot:
        await until(pilot, lambda: "3 of 3 voters healthy" in screen_text(app), 60)
        await until(pilot, lambda: "ready" in screen_text(app), 30)
        await pilot.pause(1)
        keep(app, "kube-healthy")
        await pilot.press("S")
        await shows(app, pilot, "Voters")
        await pilot.press("enter")
        await shows(app, pilot, "grow to 5 voters", "y: run")
        await pilot.pause()
        keep(app, "kube-scale")
        await pilot.press("escape")
        place.run("exec", "etcd-1", "--", "sh", "-c", "rm -rf /var/lib/etcd/data/member && kill 1")

        def fails(times: int) -> bool:
            row = app.main.state.find("etcd-1")
            node = row.node if row is not None else None
            return node is not None and node.run_state is RunState.FAILED and (node.restarts or 0) >= times

        await until(pilot, lambda: fails(1), 90)
        await until(pilot, lambda: "2 of 3 voters healthy" in screen_text(app), 30)
        await select(pilot, lambda: app.main.selected is not None and app.main.selected.name == "etcd-1")
        await pilot.press("v")
        # The pod's initial cluster lists only itself, so it cannot join the others without its data.
        await until(pilot, lambda: "bootstrap failed" in screen_text(app), 60)
        keep(app, "kube-log")
        await pilot.press("escape")
        await until(pilot, lambda: fails(3), 180)
        await pilot.press("c")
        await until(pilot, lambda: "last run" in screen_text(app), 60)
        await shows(app, pilot, "has lost its data")
        keep(app, "kube-drift")
        await pilot.press("escape", "R")
        await until(pilot, lambda: "y: run" in screen_text(app), 120)
        keep(app, "kube-replace")
        await pilot.press("escape")


async def restoring(session: Session) -> None:
    """Save a snapshot, write more keys, and capture the review and the result of the restore."""
    app = EtcdtuiApp(session)
    async with app.run_test(size=(110, 44), notifications=True) as pilot:
        await until(pilot, lambda: "3 of 3 voters healthy" in screen_text(app), 60)
        for number in range(40):
            written(session, f"/shop/orders/{number}")
        saved = session.execute(session.prepare("snapshot-save"))
        if saved.outcome is not Outcome.DONE:
            raise SystemExit(saved.message)
        for number in range(7):
            written(session, f"/shop/orders/{number}")
        await pilot.pause(1)
        await pilot.press("ctrl+p")
        await pilot.pause(0.5)
        await pilot.press(*"Restore", "enter")
        await shows(app, pilot, "Snapshot")
        await pilot.press("enter")
        await until(pilot, lambda: "To confirm the outage, type the cluster name" in screen_text(app), 60)
        await pilot.pause(1)
        keep(app, "kube-restore")
        await pilot.press(*session.profile, "enter")
        await shows(app, pilot, "Enter: run")
        await pilot.press("enter")
        await until(pilot, lambda: "Done" in screen_text(app), 180)
        await pilot.pause(1)
        keep(app, "kube-restored")
        await pilot.press("escape")


async def browsing(directory: Path) -> None:
    """Capture the key browser on the control plane's etcd, and the diff of one object."""
    url = f"http://127.0.0.1:{settings.from_environment().etcd_port}"
    session = Session(
        EndpointsProvider("control-plane", (url,)),
        profile="control-plane",
        audit=AuditLog(directory / "audit.jsonl"),
        store=PlanStore(directory / "plans"),
    )
    app = EtcdtuiApp(session)
    try:
        async with app.run_test(size=(130, 32)) as pilot:
            await until(pilot, lambda: "voters healthy" in screen_text(app), 30)
            await pilot.press("b")
            await shows(app, pilot, "registry/", "revision")
            await pilot.press("enter")
            await shows(app, pilot, "configmaps/", "kB")
            await pilot.pause(1)
            keep(app, "keys")
            await pilot.press("slash", *"/registry/minions/", "enter")
            await shows(app, pilot, "kind: Node")
            await pilot.press("enter")
            await shows(app, pilot, "last written by kubelet")
            await pilot.press("c")
            await shows(app, pilot, "changes from revision")
            keep(app, "keys-changes")
            await pilot.press("escape", "escape")
    finally:
        session.close()


def written(session: Session, key: str) -> None:
    """Write one key through the leader."""
    leader = session.fresh(30).leader_id
    if leader is None:
        raise SystemExit("nobody leads")
    session.writer(leader).put(key.encode(), b"{}", 30)


def main() -> int:
    """Create two three-member StatefulSets, take the screenshots and clean up."""
    with (
        lab_up() as lab,
        namespace(lab, "etcd") as place,
        namespace(lab, "staging") as other,
        tempfile.TemporaryDirectory(prefix="ops-") as directory,
    ):
        # Snapshots are saved here, and the path appears in the review.
        os.environ["XDG_DATA_HOME"] = directory
        os.environ["XDG_STATE_HOME"] = f"{directory}/state"
        other.self_managed(3)
        other.wait_ready(3, 180)
        place.config_files(3, image=image())
        place.wait_ready(3)
        asyncio.run(choosing(lab, Path(directory)))
        asyncio.run(browsing(Path(directory)))
        other.run("scale", "statefulset", "etcd", "--replicas=0")
        provider = KubeProvider(
            KubeProfile(
                name="prod",
                context=lab.context,
                namespace=place.name,
                statefulset="etcd",
                kubeconfig=Path(lab.kubeconfig),
            )
        )
        provider.connect(30)
        audit, store = AuditLog(Path(directory) / "audit.jsonl"), PlanStore(Path(directory) / "plans")
        session = Session(provider, profile="prod", refresh=0.5, timeout=3.0, audit=audit, store=store)
        try:
            asyncio.run(restoring(session))
            asyncio.run(scenes(session, place))
        finally:
            session.close()
    return 0


if __name__ == "__main__":
    sys.exit(main())
