"""Records the runbooks that need real hosts, on the hosts lab: `make runbooks-hosts`, as root.

Each function stages a page's situation, runs the page, and checks that the data is still there.
"""

import contextlib
import json
import os
import re
import shutil
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from docs.runbooks.record import output, with_output
from tests.cli.command import environment
from tests.labs.hosts.bare import tarball
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab, ready
from tests.labs.hosts.scenes import second_network
from tests.labs.hosts.tls_cluster import Application, TlsCluster
from tests.ops.actions.certs.support import DAY, Authority
from tests.support.tools import release

PAGES = Path(__file__).resolve().parent
HOME = Path("/tmp/operator")  # noqa: S108  # it is shown
CONFIG = HOME / "config.yaml"
VERSION = release("3.6")
USE_VERSION = f"ln -sfn etcd-v{VERSION} /opt/etcd"
REMOVE_ETCD = """
rm -rf /opt/etcd /usr/bin/etcd /var/lib/etcd /lib/systemd/system/etcd.service /etc/init.d/etcd
systemctl daemon-reload
"""
DNF = "/usr/local/bin/dnf"


def code_block(text: str, language: str) -> str:
    """Return the page's first code block in a language."""
    return re.findall(rf"^```{language}\n(.*?)^```$", text, re.M | re.S)[0]


@contextlib.contextmanager
def new_operator(lab: Lab) -> Iterator[None]:
    """Work in an empty home directory, with the profile `prod` for the lab's nodes."""
    HOME.mkdir(mode=0o700)
    try:
        variables = {name: value for name, value in lab.home(HOME).items() if not name.startswith("XDG_")}
        variables["ETCDTUI_CONFIG"] = str(CONFIG)
        variables["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{variables['PATH']}"

        CONFIG.touch(mode=0o600)
        CONFIG.write_text(json.dumps({"profiles": {"prod": {"kind": "ssh", "hosts": ["n1", "n2", "n3"]}}}))
        with environment(variables), contextlib.chdir(HOME):
            yield
    finally:
        shutil.rmtree(HOME)


def tls_cluster(lab: Lab) -> TlsCluster:
    cluster = TlsCluster(lab, ["kubespray"] * 3, Authority())
    cluster.up(before=USE_VERSION)
    for machine in lab.nodes:
        cluster.write_certificates(machine, 365 * DAY)
    return cluster


def reboot(lab: Lab, text: str) -> str:
    application = Application(tls_cluster(lab))
    application.etcdctl("put", "color", "blue")

    with contextlib.ExitStack() as stack:
        for machine in lab.nodes:
            machine.write(DNF, "#!/bin/sh\necho Nothing to do.\n", 0o755)
            stack.enter_context(machine.without(DNF))
        text = with_output(text)

    require_data(application.etcdctl("get", "color"))
    return text


def expired_certificates(lab: Lab, text: str) -> str:
    cluster = tls_cluster(lab)
    application = Application(cluster)
    application.etcdctl("put", "color", "blue")

    for machine in lab.nodes:
        cluster.write_certificates(machine, -DAY)
    # Established connections outlive the certificates. These two members cannot rejoin, so quorum is lost.
    for machine in lab.nodes[:2]:
        machine.run("systemctl", "restart", "--no-block", "kvstore")
    time.sleep(20)

    text = with_output(text)
    require_data(application.etcdctl("get", "color"))
    return text


def new_hosts(lab: Lab, text: str) -> str:
    with second_network(lab) as (old_lab, _):
        old_cluster = LabCluster(old_lab, ["unit"] * 3)
        old_cluster.up(before=USE_VERSION)
        old_cluster.etcdctl(lab["n1"], "put", "color", "blue")
        output("etcdtui snapshot save prod --directory saved")
    next(HOME.glob("saved/*.db")).rename("snapshot.db")

    shutil.rmtree(HOME / ".local")
    for machine in lab.nodes:
        LabCluster.clear(machine)
        machine.run("sh", "-ec", REMOVE_ETCD)
    tarball(HOME, VERSION, "etcdutl")
    CONFIG.write_text(code_block(text, "yaml"))

    text = with_output(text)
    require_data(output("etcdtui get color --profile prod"))
    return text


def require_data(answer: str) -> None:
    if answer.split() != ["color", "blue"]:
        raise SystemExit(f"the data is lost: {answer}")


RUNBOOKS = {"reboot": reboot, "expired-certificates": expired_certificates, "new-hosts": new_hosts}


def main() -> None:
    for name in sys.argv[1:] or RUNBOOKS:
        page = PAGES / f"{name}.md"
        with ready() as lab:
            try:
                with new_operator(lab):
                    page.write_text(RUNBOOKS[name](lab, page.read_text()))
            finally:
                lab.down()  # the hosts are no longer as the tests expect them


if __name__ == "__main__":
    main()
