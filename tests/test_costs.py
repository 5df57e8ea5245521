"""Counts the work before the first result, on real sshd and etcd. `make bench` measures the times.

`tests/runtime/polling/test_step.py` counts the requests of an idle minute.
"""

import json
import re
import subprocess
import sys
from contextlib import closing

import pytest
import yaml

from bench.terminal import Terminal
from tests.support.etcd import running
from tests.support.sshd import profile_of, sshds

MAX_MODULES = 446
PLANS_OR_DIAGNOSES = re.compile(
    r"\.(ops\.(actions|arguments|registry|shared)|diagnosis\.service|findings\.causes)\b"
)
# No timer expires on a busy machine, and the console's second probe never ends.
WITHOUT_TIMERS = """
import gc, sys, threading
from etcdtui import cli
from etcdtui.providers.ssh import provider
from etcdtui.providers.ssh.connection import connection
from etcdtui.providers.ssh.connection.commands.shell import ShellWatch
from etcdtui.runtime.polling import poller, step

provider.PROBE_WAIT = connection.EARLY_TUNNEL_LIFETIME = step.MAX_NODES_INTERVAL = 600
poller.random.uniform = lambda *_: 600
if "launch" in sys.argv:
    ShellWatch.ask = lambda *_: threading.Event().wait()

def main(real=cli.main):
    code = real()
    assert gc.isenabled()
    print(*sys.modules, file=sys.stderr)
    return code

cli.main = main
cli.run()
"""


@pytest.fixture
def etcdtui(tmp_path):
    """Return the command line for a cluster with one member on an SSH host."""
    with sshds(tmp_path) as (server,), running(tmp_path / "cluster", 1) as cluster:
        cluster.etcdctl("put", "key", "value")
        (tmp_path / "pid").write_text(str(cluster.procs[0].process.pid))
        login = profile_of(server, tmp_path)
        profile = {key: str(getattr(login, key)) for key in ("identity_file", "known_hosts", "ssh_config")}
        profile |= {"kind": "ssh", "hosts": [server.spot], "sudo": False, "pid_file": str(tmp_path / "pid")}
        config = tmp_path / "config.yaml"
        config.write_text(yaml.safe_dump({"profiles": {"p": profile}, "ui": {"timeout": 30}}))
        yield lambda *words: [sys.executable, "-c", WITHOUT_TIMERS, *words, "p", "--config", str(config)]


@pytest.mark.slow
def test_status_makes_few_requests_and_loads_no_action_and_no_diagnosis(etcdtui, tmp_path):
    log = tmp_path / "debug.log"
    # The first use stores the hints.
    for flags in ((), ("--log-file", str(log))):
        done = subprocess.run(
            etcdtui("status", "-o", "json", *flags), capture_output=True, text=True, timeout=120, check=False
        )
        assert done.returncode == 0, done.stderr
        assert any(fact.startswith("disk: ") for fact in json.loads(done.stdout)[0]["node_facts"])
    requests = re.findall(r"etcdtui\.(?:ssh|etcd): \S+ (\S+).*: started", log.read_text())
    # Nothing waits for the second tunnel, which detects a crash, or for a second member list.
    assert requests.index("tunnel") < requests.index("Maintenance/Status")
    assert requests.count("tunnel") <= 2 and requests.count("Cluster/MemberList") in (1, 2)
    # Nor for the probe that the member list starts.
    assert "repeat" not in requests[: requests.index("Cluster/MemberList")]
    assert requests.count("repeat") <= 2
    awaited = [request for request in requests if request not in ("tunnel", "Cluster/MemberList", "repeat")]
    assert awaited == ["connect", "login", "run", "Maintenance/Status", "KV/Range"]
    modules = [name for name in done.stderr.split() if name.startswith("etcdtui.")]
    assert not list(filter(PLANS_OR_DIAGNOSES.search, modules))
    assert len(modules) <= MAX_MODULES


@pytest.mark.slow
def test_first_grid_waits_for_one_probe(etcdtui):
    with closing(Terminal(etcdtui("launch"))) as console:
        console.wait_for("1 of 1 voters? healthy", 90)


def test_polled_checks_do_not_import_the_causes() -> None:
    script = "import sys, etcdtui.model.findings; sys.exit('etcdtui.model.findings.causes' in sys.modules)"
    subprocess.run([sys.executable, "-c", script], check=True)


def test_actions_import_no_console_and_no_provider_library() -> None:
    script = "import sys, etcdtui.cli.commands.actions; print(*sys.modules)"
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=True)
    assert not {"textual", "paramiko", "kubernetes"} & set(done.stdout.split())
