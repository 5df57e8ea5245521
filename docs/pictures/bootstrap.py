"""Generates the screenshots for the bootstrap page using both labs. Run `make pictures-bootstrap` as root."""

import asyncio
import os
import pwd
import re
import sys
import tempfile
from pathlib import Path
from typing import Any

from textual.pilot import Pilot

from docs.pictures.make import SIZE, keep
from etcdtui.cli.commands.bootstrap import CliWizardBackend
from etcdtui.config.draft import Draft
from etcdtui.config.profiles import Config, Profile
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.providers.base import NoPrompter
from etcdtui.providers.factory import open_for_console
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.wizard.app import WizardApp
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab, ready
from tests.support.account import getpwuid_with_test_home, path_with_ssh
from tests.support.kube import lab_up, namespace
from tests.ui.pilot import screen_text, until

FILE = Path("/home/ops/.config/etcdtui/config.yaml")
CLEAN = (
    "systemctl disable -q --now kv 2>/dev/null; userdel kv 2>/dev/null; systemctl reset-failed; "
    "rm -rf /etc/systemd/system/kv.service /etc/kv /var/lib/kv; systemctl daemon-reload; :"
)
PLACES = {
    "unit": "kv.service",
    "run_as_user": "kv",
    "config_dir": "/etc/kv",
    "data_dir": "/var/lib/kv/{name}",
}


def text(app: WizardApp) -> str:
    """Return the wizard's screen as text."""
    return screen_text(app)  # type: ignore[arg-type]


async def wizard(draft: Draft, name: str, kube: bool) -> None:
    """Go through the wizard and take a screenshot of its main pages."""
    behind = CliWizardBackend(FILE, Config(), NoPrompter())
    app = WizardApp(draft, behind)
    picture: Any = app
    try:
        async with app.run_test(size=(100, 26)) as pilot:
            await pilot.press("pagedown")
            if not kube:
                await _table(pilot, app)
            await until(pilot, lambda: (not app._checking and "fsync" in text(app)) or kube, 60)
            if kube:
                await until(pilot, lambda: "no PVC of an earlier cluster" in text(app), 60)
            keep(picture, f"bootstrap-{name}-plan")
            await pilot.press("pagedown", "down", "down", "down")
            await pilot.pause(1)
            keep(picture, f"bootstrap-{name}-how")
            while not app._previewed:
                await pilot.press("pagedown")
                await pilot.pause(1)
            await pilot.press(*["down"] * (4 if kube else 3))
            await pilot.pause(1)
            keep(picture, f"bootstrap-{name}-review")
    finally:
        behind.close()


async def _table(pilot: Pilot[Any], app: WizardApp) -> None:
    for number in (1, 2, 3):
        await pilot.press(*f"n{number}", "tab", *f"kv-{number}", "tab")
        await pilot.press(*f"10.213.1.1{number}", "tab", "tab", "tab")
    await pilot.press("up", "up")
    await until(pilot, lambda: len(app.results) >= 3 and not app._checking, 60)


def failed(app: EtcdtuiApp) -> bool:
    """Return whether the plan has failed. Matches whole words only, to ignore events like FailedMount."""
    return re.search(r"\bFailed\b", screen_text(app)) is not None


async def console(profile: Profile, root: Path, name: str) -> None:
    """Run the bootstrap and take screenshots of its progress and of the new cluster."""
    opening = open_for_console(profile)
    audit, store = AuditLog(root / "audit.jsonl"), PlanStore(root / "plans")
    session = Session(opening.provider, profile=profile.name, refresh=0.5, audit=audit, store=store)
    app = EtcdtuiApp(session, prepare=opening.prepare, begin="bootstrap")
    try:
        async with app.run_test(size=SIZE, notifications=True) as pilot:
            await until(pilot, lambda: "y: run" in screen_text(app), 60)
            await pilot.press("y")
            await until(pilot, lambda: "▶ start all members" in screen_text(app)
                        or "▶ apply the StatefulSet" in screen_text(app)
                        or failed(app), 120)  # fmt: skip
            keep(app, f"bootstrap-{name}-run")
            await until(pilot, lambda: "Done" in screen_text(app) or failed(app), 180)
            if failed(app):
                raise SystemExit(screen_text(app))
            await pilot.press("escape")
            await until(pilot, lambda: "3 of 3 voters healthy" in screen_text(app), 60)
            await until(pilot, lambda: name != "kube" or "3/3 ready" in screen_text(app), 60)
            await pilot.pause(1)
            keep(app, f"bootstrap-{name}-done")
    finally:
        session.close()


def hosts(root: Path) -> None:
    """Bootstrap three hosts behind a jump host."""
    with ready() as lab:
        home = root / "home"
        (home / ".ssh").mkdir(parents=True)
        (home / ".ssh/config").write_text(lab.ssh_config.read_text())
        os.environ |= {"HOME": str(home), "XDG_DATA_HOME": str(root / "data")}
        pwd.getpwuid = getpwuid_with_test_home
        os.environ["PATH"] = path_with_ssh(home)
        _clean(lab)
        try:
            draft = Draft({"name": "prod", "jump": "jump", "tls": "generated", **PLACES})
            asyncio.run(wizard(draft, "hosts", kube=False))
            asyncio.run(console(draft.profile(), root, "hosts"))
        finally:
            _clean(lab)


def _clean(lab: Lab) -> None:
    for machine in lab.nodes:
        LabCluster.clear(machine)
        machine.run("sh", "-c", CLEAN)


def kube(root: Path) -> None:
    """Bootstrap a cluster in a temporary namespace of the Kubernetes lab."""
    with lab_up() as lab, namespace(lab, "storage") as place:
        os.environ |= {"KUBECONFIG": lab.kubeconfig, "XDG_DATA_HOME": str(root / "kube-data")}
        draft = Draft({
            "name": "prod", "kind": "kubernetes", "context": lab.context, "namespace": place.name,
            "image": lab.image(), "storage": "1Gi", "run_as_user": "0", "cpu": "10m",
            "memory": "32Mi", "tls": "generated",
        })  # fmt: skip
        asyncio.run(wizard(draft, "kube", kube=True))
        asyncio.run(console(draft.profile(), root, "kube"))


def main() -> int:
    """Generate the screenshots and clean up."""
    with tempfile.TemporaryDirectory() as directory:
        os.environ["XDG_STATE_HOME"] = f"{directory}/state"
        # Run the hosts scenario last, because it changes the home directory.
        for draw in (kube, hosts):
            if sys.argv[1:] in ([], [draw.__name__]):
                draw(Path(directory))
    return 0


if __name__ == "__main__":
    sys.exit(main())
