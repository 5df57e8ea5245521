"""Diagnoses and recovers a cluster under a real Patroni. PostgreSQL is the judge."""

import contextlib
import json
import os
import shutil
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from tests.aged.commands import CONFIRMED, succeed
from tests.support.aged_state import Gateway, agreed_state
from tests.support.consoles import cluster
from tests.support.etcd import free_ports
from tests.support.timeouts import scaled_timeout
from tests.support.tools import OLD
from tests.support.waiting import wait_until

PATRONI = Path("/usr/bin/patroni")
POSTGRES = max(Path("/usr/lib/postgresql").glob("*/bin/postgres"), default=None)
V2_CLIENT = Path("/usr/lib/python3/dist-packages/etcd")
ACCOUNT = {"user": "postgres", "group": "postgres"} if os.geteuid() == 0 else {}
"""PostgreSQL refuses to run as root."""
ROWS = 100_000
REFUSAL = "My wal position exceeds maximum replication lag"

pytestmark = [
    pytest.mark.long,
    pytest.mark.timeout(600),
    pytest.mark.skipif(
        not (POSTGRES and PATRONI.exists() and V2_CLIENT.exists()),
        reason="Patroni or PostgreSQL is missing: apt-get install patroni python3-etcd postgresql",
    ),
]


class Node:
    """Patroni and its PostgreSQL."""

    def __init__(self, root, name, urls, api):
        self.port, rest_port = free_ports(2)
        self.data_dir, self.config, self.log = (root / f"{name}{end}" for end in ("", ".yaml", ".log"))
        self.process = None
        address, rest = f"127.0.0.1:{self.port}", f"127.0.0.1:{rest_port}"
        settings = {
            "scope": "pg",
            "name": name,
            api: {"hosts": [url.removeprefix("http://") for url in urls]},
            "restapi": {"listen": rest, "connect_address": rest},
            "watchdog": {"mode": "off"},
            "bootstrap": {
                "dcs": {
                    "ttl": 30,
                    "loop_wait": 1,
                    "retry_timeout": 10,
                    "maximum_lag_on_failover": 1 << 20,
                    "postgresql": {"use_pg_rewind": True},
                },
                "initdb": [{"auth": "trust"}],
            },
            "postgresql": {
                "listen": address,
                "connect_address": address,
                "data_dir": str(self.data_dir),
                "bin_dir": str(POSTGRES.parent),
                "pgpass": str(root / f"{name}.pgpass"),
                "authentication": {
                    "superuser": {"username": "postgres"},
                    "replication": {"username": "replicator"},
                },
                "parameters": {"unix_socket_directories": str(root)},
                "basebackup": {"checkpoint": "fast"},
            },
        }
        self.config.write_text(json.dumps(settings))
        self.config.chmod(0o644)

    def start(self):
        with self.log.open("ab") as log:
            self.process = subprocess.Popen(
                [PATRONI, self.config], stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                cwd=self.config.parent, env={"PATH": os.defpath}, **ACCOUNT,
            )  # fmt: skip

    def stop(self):
        self.process.terminate()
        self.process.wait(scaled_timeout(60))

    def crash(self):
        """Kill Patroni, and stop PostgreSQL without a checkpoint."""
        if self.process:
            self.process.kill()
            self.process.wait()
        argv = [POSTGRES.with_name("pg_ctl"), "stop", "--mode=immediate", "-D", self.data_dir]
        subprocess.run(argv, capture_output=True, check=False, cwd=self.config.parent, **ACCOUNT)

    def close(self):
        self.crash()
        if self.process:
            print(self.log.name, self.log.read_text()[-3000:], sep="\n")

    def sql(self, statement):
        """Return the output, which is empty after an error."""
        argv = [
            POSTGRES.with_name("psql"),
            f"postgresql://postgres@127.0.0.1:{self.port}",
            "-XAtc",
            statement,
        ]
        result = subprocess.run(
            argv, capture_output=True, text=True, check=False, env={}, timeout=scaled_timeout(60)
        )
        return result.stdout.strip()

    def role(self):
        return {"t": "replica", "f": "primary"}.get(self.sql("SELECT pg_is_in_recovery()"))

    def rows(self):
        return int(self.sql("SELECT count(*) FROM orders") or -1)

    def refusals(self):
        return self.log.read_text().count(REFUSAL)


@contextlib.contextmanager
def patroni_pair(urls, api="etcd"):
    """Yield a primary and a replica that have an empty table. Patroni calls the v2 API ``etcd``."""
    with contextlib.ExitStack() as stack:
        # Another account cannot enter pytest's directories.
        root = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="patroni-")))
        if ACCOUNT:
            shutil.chown(root, **ACCOUNT)
        primary, replica = (
            stack.enter_context(contextlib.closing(Node(root, name, urls, api))) for name in "ab"
        )
        primary.start()
        wait_until(lambda: "leader with the lock" in primary.log.read_text(), "Patroni leads", 60)
        assert primary.sql("CREATE TABLE orders (id int)") == "CREATE TABLE"
        replica.start()
        wait_until(lambda: replica.rows() == 0, "the replica has the table", 60)
        yield primary, replica


def test_patroni_under_load_and_after_a_failover_raises_no_warning(cli):
    with cluster(cli.demo, 3) as provider, patroni_pair(provider.seeds(), "etcd3") as (primary, replica):
        for node in (primary, replica):
            wait_until(lambda node=node: node.role() == "primary", "the node leads", 120)
            with ThreadPoolExecutor() as pool:
                diagnosis = pool.submit(cli, "diagnose", "demo", "--watch=15s")
                while not diagnosis.done():
                    assert node.sql("INSERT INTO orders SELECT generate_series(1, 100)") == "INSERT 0 100"
            done = diagnosis.result()
            print(done.stdout)
            assert done.returncode == 0 and done.stdout.count("\nevidence: ") <= 5, done
            node.stop()


def stored_position(url):
    return json.loads(Gateway(url).v2("GET", "/service/pg/status").get("value", "{}")).get("optime", 0)


def test_stale_replica_is_not_promoted_after_recover_quorum(cli):
    with cluster(cli.demo, 3, OLD, ("--enable-v2=true",)) as provider:
        urls = provider.seeds()
        agreed_state(urls)
        with patroni_pair(urls) as (primary, replica):
            replica.stop()
            assert primary.sql(f"INSERT INTO orders SELECT generate_series(1, {ROWS})") == f"INSERT 0 {ROWS}"
            position = int(primary.sql("SELECT pg_current_wal_lsn() - '0/0'"))
            wait_until(lambda: stored_position(urls[0]) >= position, "n1 has the primary's position")
            primary.crash()
            for name in ("n2", "n3"):
                provider.lifecycle.plan_kill(name).run()
                shutil.rmtree(cli.demo / name)
            replica.start()

            succeed(cli, "recover-quorum", *CONFIRMED, "--node", "n1")

            # The replica decides in each cycle after the leader key has expired.
            earlier = replica.refusals()
            wait_until(
                lambda: replica.refusals() > earlier + 2 or replica.role() == "primary", "a decision", 120
            )
            role = replica.role()
            primary.start()
            wait_until(
                lambda: {primary.role(), replica.role()} == {"primary", "replica"}, "both nodes run", 120
            )
            wait_until(lambda: primary.rows() == replica.rows() >= 0, "both nodes have the same rows", 120)
            assert (role, replica.rows()) == ("replica", ROWS)
