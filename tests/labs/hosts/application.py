"""An application on the jump host, which writes, keeps a ledger, and moves to TLS."""

import threading

import pytest

from etcdtui.exit_codes import REFUSED
from tests.labs.hosts.bare import inner
from tests.ops.actions.certs.support import run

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
        print(len(self.acknowledged), "writes were acknowledged")
        assert self.acknowledged and not self.failed
        for machine in machines:
            stored = self.etcdctl("get", "app/", "--prefix", "--keys-only", machines=[machine]).split()
            assert set(self.acknowledged) <= set(stored)


def turn_on_tls(lab, cli, application, port=2379):
    """Run the three rounds on the profile `p`, and move the application before the last one."""

    def enable(*flags, code=0):
        print(output := run(cli, "certs", "enable", "p", "--yes", *flags, code=code))
        return " ".join(output.split())

    assert "round 1 of 3" in enable()
    assert "round 2 of 3" in enable()
    assert f"locked out: {inner(lab.jump)}" in enable("--clients-use-tls", code=REFUSED)
    application.use_tls(cli.root / "data/etcdtui/pki/p", port)
    assert "round 3 of 3" in enable("--clients-use-tls")

    with pytest.raises(RuntimeError):
        Application(lab).etcdctl("--command-timeout=1s", "put", "plain", "x")
