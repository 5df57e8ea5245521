"""`certs enable` behind the jump host, while an application there writes and keeps a ledger."""

import json
import threading

import pytest

from etcdtui.exit_codes import REFUSED
from tests.cli.command import Cli
from tests.labs.hosts.bare import inner
from tests.labs.hosts.by_hand import LASTING_FOLDER
from tests.labs.hosts.clusters import LabCluster, link_release
from tests.labs.hosts.scenes import RUN_LINKED_ETCD
from tests.ops.actions.certs.support import run
from tests.support.tools import release

pytestmark = [pytest.mark.long, pytest.mark.timeout(900)]
FILES = "/root/application"


class Application:
    """Writes with etcdctl and all endpoints. It repeats a failed write once, as after an election."""

    def __init__(self, lab):
        self._lab = lab
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._write)
        self._url, self._flags = "http://{}:2379", ()
        self.acknowledged, self.failed = [], []

    def use_tls(self, directory, port):
        for name in ("ca", "client", "client-key"):
            self._lab.jump.write(f"{FILES}/{name}", (directory / f"{name}.pem").read_text())
        self._flags = f"--cacert={FILES}/ca", f"--cert={FILES}/client", f"--key={FILES}/client-key"
        self._url = f"https://{{}}:{port}"

    def etcdctl(self, *words, machines=()):
        urls = ",".join(self._url.format(machine.address) for machine in machines or self._lab.nodes)
        return self._lab.jump.run("/opt/etcd/etcdctl", f"--endpoints={urls}", *self._flags, *words)

    def _write(self):
        while not self._stop.wait(0.5):
            key = f"app/{len(self.acknowledged) + len(self.failed)}"
            errors = []
            while len(errors) < 2:
                try:
                    self.etcdctl("put", key, "x")
                except RuntimeError as error:
                    errors.append(str(error))
                else:
                    self.acknowledged.append(key)
                    break
            else:
                self.failed.append(errors)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_):
        self._stop.set()
        self._thread.join()

    def assert_kept(self, machines):
        assert self.acknowledged and not self.failed
        for machine in machines:
            stored = self.etcdctl("get", "app/", "--prefix", "--keys-only", machines=[machine]).split()
            assert set(self.acknowledged) <= set(stored)


def turn_on(lab, cli, port=2379):
    """Run the three rounds, and return the application with its ledger."""

    def enable(*flags, code=0):
        print(output := run(cli, "certs", "enable", "p", "--yes", *flags, code=code))
        return " ".join(output.split())

    cli.config(json.dumps({"profiles": {"p": lab.profile(lab.hosts)}}))
    with Application(lab) as application:
        assert "round 1 of 3" in enable()
        assert "round 2 of 3" in enable()
        assert f"locked out: {inner(lab.jump)}" in enable("--clients-use-tls", code=REFUSED)
        application.use_tls(cli.root / "data/etcdtui/pki/p", port)
        assert "round 3 of 3" in enable("--clients-use-tls")

    application.assert_kept(lab.nodes)
    with pytest.raises(RuntimeError):
        Application(lab).etcdctl("--command-timeout=1s", "put", "plain", "x")
    return application


@pytest.mark.parametrize(("version", "kind", "port"), [("3.4", "systemd", 2389), ("3.6", "unit", 2379)])
def test_units_get_tls_and_then_a_member_and_new_certificates(hosts, tmp_path, version, kind, port):
    cluster, cli = LabCluster(hosts, (kind,) * 3), Cli(tmp_path, timeout=300)
    link = f"{link_release(release(version))}\n{RUN_LINKED_ETCD}"
    try:
        cluster.up(link)
        hosts.spare.run("sh", "-ec", link)
        application = turn_on(hosts, cli, port)
        print(run(cli, "add-member", "p", "--yes"), run(cli, "certs", "renew", "p", "--yes"))
        application.assert_kept(hosts.hosts)
    finally:
        for machine in hosts.hosts:
            cluster.clear(machine)


def test_members_that_were_started_by_hand_get_tls(by_hand, tmp_path):
    by_hand.up(folder=LASTING_FOLDER)
    turn_on(by_hand.lab, Cli(tmp_path, timeout=300))
