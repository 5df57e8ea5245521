"""Upgrades etcd under a writer where a package owns the binary, and where it is a plain file."""

import contextlib
import hashlib
import re
import shlex
import shutil
import subprocess
import threading

import pytest

from etcdtui.errors import NodeError
from etcdtui.ops.engine.plan import Outcome
from tests.labs.hosts.bare import tarball
from tests.labs.hosts.base import BASE
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.opened import opened
from tests.support.consoles import cut_off, done, prepare
from tests.support.notes import note_lines
from tests.support.releases import BUILT, DEBIAN
from tests.support.tools import etcd
from tests.support.writer import Writer

pytestmark = [pytest.mark.long, pytest.mark.timeout(900)]

NEW = BUILT["3.5"]
REINSTALL = f"dpkg --force-confold -i /srv/debs/{DEBIAN}.deb"
NO_RESTART = "/usr/sbin/policy-rc.d"
SOURCES = "/etc/apt/sources.list"


def build_package(folder, version):
    """Repack Debian's etcd-server with another binary, and return its entry for the package index."""
    root, info = folder.with_name(version), BASE / "var/lib/dpkg/info"
    (root / "DEBIAN").mkdir(parents=True)
    for name in ("preinst", "postinst", "prerm", "postrm", "conffiles"):
        shutil.copy(info / f"etcd-server.{name}", root / "DEBIAN" / name)
    for path in ("etc/default/etcd", "etc/init.d/etcd", "lib/systemd/system/etcd.service", "usr/bin/etcd"):
        (root / path).parent.mkdir(parents=True)
        shutil.copy(etcd(version) if path == "usr/bin/etcd" else BASE / path, root / path)
    # A changed configuration file makes dpkg prompt.
    (root / "etc/default/etcd").write_text(f"# {version}\n")
    control = (
        f"Package: etcd-server\nVersion: {version}-9\nArchitecture: all\nMaintainer: lab\nDescription: x\n"
    )
    (root / "DEBIAN/control").write_text(control)
    file = folder / f"{version}.deb"
    subprocess.run(["dpkg-deb", "-Znone", "-b", root, file], check=True)
    digest = hashlib.sha256(file.read_bytes()).hexdigest()
    return f"{control}Filename: ./{file.name}\nSize: {file.stat().st_size}\nSHA256: {digest}\n\n"


@contextlib.contextmanager
def under_writer(lab, cluster, tmp_path, cleanup):
    """Yield a session. Afterwards, every member must restart and have every acknowledged write."""
    try:
        with opened(lab, tmp_path) as seen:
            seen.settled()
            with Writer(
                list(map(cluster.client_url, lab.nodes)), reach=seen.provider.dial, pause=0.1
            ) as writer:
                yield seen.session
                for machine in lab.nodes:
                    machine.run("systemctl", "restart", "etcd")
                cluster.wait_healthy()
                seen.settled()
            tally = writer.verify()
            print(tally)
            assert tally.acknowledged and not tally.lost
    finally:
        for machine in lab.nodes:
            cluster.clear(machine)
            machine.run("sh", "-c", cleanup)


def running(session):
    return sorted(status.version for status in session.settled(fresh=True).answers)


def test_package_is_upgraded_with_the_command_that_the_refusal_proposes(hosts, tmp_path):
    (debs := tmp_path / "debs").mkdir()
    (debs / "Packages").write_text("".join(build_package(debs, version) for version in (DEBIAN, NEW)))
    for machine in hosts.nodes:
        shutil.copytree(debs, machine.root / "srv/debs")
        machine.write(SOURCES, "deb [trusted=yes] file:/srv/debs ./\n")
    hosts["n2"].write(NO_RESTART, "#!/bin/sh\nexit 101\n", 0o755)
    cluster = LabCluster(hosts)
    cluster.up(f"apt-get update; cp /opt/etcd-v{DEBIAN}/etcd /usr/bin")
    cleanup = f"{REINSTALL}; cp --remove-destination /opt/etcd/etcd /usr/bin; rm -rf /srv/debs {NO_RESTART}"
    with under_writer(hosts, cluster, tmp_path, cleanup) as session:

        def plan(command):
            options = {"version": NEW, "install_command": command, "undo_command": REINSTALL, "no_save": True}
            return prepare(session, "upgrade", "", options)

        with pytest.raises(NodeError, match="belongs to the package etcd-server") as refusal:
            prepare(session, "upgrade", "", {"version": NEW, "release": "etcd.tar.gz"})
        example = shlex.split(refusal.value.hint)[-1]
        pids = [node.pid for node in session.state().nodes]
        for command, words in (
            ("apt-get install -y etcd-server=9", "exited with 100: .*not found"),
            ("apt-get check", f"is etcd {DEBIAN}, not {NEW}"),
            ("apt-get install -y etcd-server", "exited with 100: .*conffile prompt"),
        ):
            result = session.execute(plan(command))
            assert (result.outcome, result.steps_done) == (Outcome.FAILED, 0)
            assert re.search(words, result.message)
            assert [node.pid for node in session.fresh(20).nodes] == pids
        done(session.execute(session.undo(session.interrupted()[-1])))

        cut_off(session, plan(example), 1)
        assert running(session) == [DEBIAN, DEBIAN, NEW]
        done(session.execute(session.undo(session.interrupted()[-1])))
        assert running(session) == [DEBIAN] * 3

        # The command outlives the cancelled plan, and the resumed plan does not start it again.
        slow = plan(
            f"echo x >> /srv/debs/runs; echo slow; until [ -e /srv/debs/go ]; do sleep 1; done; {example}"
        )
        cancel = threading.Event()
        result = session.execute(
            slow, cancel=cancel, progress=lambda at: at.text.endswith(": slow") and cancel.set()
        )
        assert result.outcome is Outcome.UNKNOWN and result.can_resume
        for machine in hosts.nodes:
            machine.write("/srv/debs/go", "")
        reports = []
        done(session.execute(session.resume(session.interrupted()[-1]), progress=reports.append))
        assert running(session) == [NEW] * 3
        assert re.findall(r"(n\d): started", " ".join(report.text for report in reports)) == ["n2"]
        for machine in hosts.nodes:
            assert machine.run("sh", "-c", "cat /srv/debs/runs; dpkg --audit | grep -i config; :") == "x\n"


def test_plain_binary_is_replaced_while_a_second_etcd_keeps_running(hosts, tmp_path):
    cluster, n1, newest = LabCluster(hosts), hosts["n1"], BUILT["3.6"]
    cluster.up(rf"""
        cp /opt/etcd-v{DEBIAN}/* /usr/local/bin; cd /etc/systemd/system; mkdir etcd.service.d
        printf '[Service]\nExecStart=\nExecStart=/usr/local/bin/etcd\n' > etcd.service.d/a.conf
        systemctl daemon-reload""")
    client = "client-urls=http://127.0.0.1:2383"
    second = f"/usr/local/bin/etcd --data-dir=/srv/kv --listen-{client} --advertise-{client}"
    n1.run("systemd-run", "--unit=kvstore", *second.split())
    show = ("sh", "-c", "cksum /usr/local/bin/etcd*; systemctl show -p MainPID kvstore")
    with under_writer(
        hosts, cluster, tmp_path, "rm -rf /usr/local/bin/etcd* /usr/local/bin/.etcd*"
    ) as session:
        before = [machine.run(*show) for machine in hosts.nodes]
        plan = prepare(
            session, "upgrade", "", {"version": NEW, "release": tarball(tmp_path, NEW, "etcdutl").where}
        )
        (install,) = (step for step in plan.steps if step.verb == "release.install")
        assert len(install.args.sha256) == 64
        (warning,) = (line for line in note_lines(plan) if "same binary" in line)
        assert warning.startswith("warning: kvstore.service on n1 uses")
        cut_off(session, plan, 5)
        assert running(session) == [DEBIAN, DEBIAN, NEW]
        done(session.execute(session.undo(session.interrupted()[-1])))
        assert running(session) == [DEBIAN] * 3
        assert [machine.run(*show) for machine in hosts.nodes] == before

        done(session.execute(prepare(session, "upgrade", "", {"version": NEW})))
        assert running(session) == [NEW] * 3
        assert all(NEW in n1.run(f"/usr/local/bin/{tool}", "version") for tool in ("etcdctl", "etcdutl"))
        result = session.execute(
            prepare(session, "upgrade", "", {"version": newest, "release": "etcd.tar.gz"})
        )
        assert result.outcome is Outcome.REFUSED
        assert f"runs etcd {DEBIAN}, so it cannot restart with {newest}" in result.message

        done(session.execute(prepare(session, "cleanup", "", {"remove": "version"})))
        assert DEBIAN not in n1.run("ls", "/usr/local/bin/.etcd-versions")
