"""The cells that run a command. Each starts on a healthy cluster, and only `stop` leaves it otherwise."""

import json
import re

from etcdtui.exit_codes import FAILED, NO_QUORUM, REFUSED
from tests.labs.hosts.installations.cluster import LOSE_DATA
from tests.labs.hosts.installations.site import TARGET, Site
from tests.labs.hosts.machines import sh
from tests.support.tools import etcd

QUOTA = 3 << 30


def status(site: Site) -> None:
    output = site.shell.run("etcdtui status prod")
    for member_id in site.ids().values():
        assert output.count(member_id) == 1


def health(site: Site) -> None:
    size = site.installation.size
    assert f"{size} of {size} voter" in site.shell.run("etcdtui health prod")


def stop(site: Site) -> None:
    line, others = f"etcdtui stop {TARGET} prod", site.pids()
    del others[TARGET]
    if not others:
        assert "--waive quorum-after-loss" in refusal(site, line)
        line += " --waive quorum-after-loss"

    site.shell.run(line)
    assert site.pids() == {**others, TARGET: ""}

    output = site.shell.run("etcdtui health prod", FAILED if others else NO_QUORUM)
    assert re.findall(r"(\S+) is down", output) == [TARGET]
    assert f"etcdtui start {TARGET} prod" in output


def start(site: Site) -> None:
    site.cluster.stop(TARGET)
    site.shell.run(f"etcdtui start {TARGET} prod")
    site.assert_serves()


def setting(site: Site) -> None:
    site.shell.run("etcdtui settings set quota-backend-bytes=3GiB prod")

    site.assert_serves()
    for name in site.machines:
        assert site.cluster.metric(name, "etcd_server_quota_backend_bytes") == QUOTA


def snapshot(site: Site) -> None:
    revision = site.judge.revision()
    site.shell.run("etcdtui snapshot save prod --file saved.db")

    saved = sh(str(etcd("3.6", "etcdutl")), "snapshot", "status", f"{site.shell.home}/saved.db", "-w", "json")
    assert json.loads(saved)["revision"] == revision


def replace(site: Site) -> None:
    line, before = f"etcdtui replace-member {TARGET} prod", site.ids()
    if site.installation.size == 1:
        assert f"{TARGET} is the only voter" in refusal(site, line)
        return

    site.cluster.stop(TARGET)
    site.shell.run(line)
    site.assert_serves()
    assert [name for name, member_id in site.ids().items() if member_id != before[name]] == [TARGET]


def restore(site: Site) -> None:
    site.shell.run("etcdtui snapshot save prod --file restored.db")
    site.judge.etcdctl("put", "/kept", "later")

    site.shell.run("etcdtui restore restored.db prod")
    site.assert_serves()


def recover(site: Site) -> None:
    """All other members lose their data. A single member loses its quorum to a mistaken `member add`."""
    others = [name for name in site.machines if name != TARGET]
    site.cluster.stop(*others)
    for name in others:
        site.machines[name].run("sh", "-c", LOSE_DATA)
    if not others:
        # On localhost, only the port tells the mistaken member from the real one.
        port = 2390 if site.installation.hosts == "localhost" else 2380
        url = site.cluster.url(site.cluster.lab["n1"], port)
        site.judge.etcdctl("member", "add", "n1", f"--peer-urls={url}")

    line = "etcdtui recover-quorum prod"
    if site.installation.security == "password" and site.installation.generation == "3.5 or newer":
        # These versions list their members only after a login, which needs a quorum.
        before = site.pids()
        assert "the member list is unknown" in site.shell.run(line, REFUSED)
        assert site.pids() == before
        line += " --waive quorum-gone"

    output = site.shell.run(line)
    site.assert_serves(TARGET)
    if others:
        _scale_back(site, " ".join(output.split()))


def _scale_back(site: Site, advice: str) -> None:
    line = f"etcdtui scale {site.installation.size} prod"
    if site.installation.version == "3.3":
        # Without learners, the quorum needs the second member before it runs.
        assert "rejects writes until" in " ".join(site.shell.run(line, REFUSED).split())
        site.assert_serves(TARGET)
        line += " --waive quorum-after-change"

    assert re.findall(r"`(etcdtui scale [^`]*)`", advice)[-1] == line
    site.shell.run(line)
    site.assert_serves()


def refusal(site: Site, line: str) -> str:
    """Assert that a command is refused and changes nothing. Return its output as one line."""
    before = site.pids(), site.ids()
    output = site.shell.run(line, REFUSED)

    assert (site.pids(), site.ids()) == before
    site.assert_serves()
    return " ".join(output.split())


ACTIONS = (status, health, stop, start, setting, snapshot, replace, restore, recover)
