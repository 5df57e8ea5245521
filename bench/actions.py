"""Times each action and each command of the README once, on one cluster of three members with TLS.

A row has the seconds until the review is complete, those of the whole command, and those of etcdctl if one
call of it does the same work without any check. All include the start of the program. The hosts are those of
``bench/ssh.py``, and the pods run in the Kubernetes lab. No latency is added.
"""

import argparse
import contextlib
import http.client
import json
import os
import re
import shutil
import signal
import ssl
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from unittest import mock
from urllib.parse import urlsplit

import yaml

from bench import snapshot, ssh
from bench.kube import require_lab
from bench.measure import ETCDTUI, command, etcdctl, isolated_environment, seconds
from bench.terminal import Terminal
from etcdtui import paths
from etcdtui.exit_codes import WARNINGS
from etcdtui.ops.registry import ACTIONS
from tests.support.keys import fill
from tests.support.kube import lab_up, namespace
from tests.support.tools import release

PROFILE = "new"
OLDER = "3.5"
ALL = object()
PREFIX = "/app/"
KEYS = 1000
SETTINGS = {"quota-backend-bytes": 8_000_000_000}
PLAN_STARTED = re.compile(r"^(\S+) .* etcdtui\.plans: \w+ ([\w-]+): started$", re.MULTILINE)
NOT_TIMED = {
    "allow-api-servers": "needs kubeadm",
    "certs-renew-kubeadm": "needs kubeadm",
    "certs-enable": "needs a cluster without TLS",
    "reboot": "the hosts are this machine",
    "promote": "is a step of add-member",
    "take-over": "needs the interrupted plan of another operator",
    "update-peer-urls": "needs a member whose address has changed",
    "change-address": "needs a member whose address has changed",
}


@dataclass
class Cluster:
    root: Path
    nodes: Sequence[str]
    urls: Callable[[], list[str]]
    release_flags: Callable[[str], Sequence[object]]
    """Returns the flags that say where a version of etcd is."""
    has_pods: bool
    timed: set[str] = field(default_factory=set)
    """The IDs of the actions that have run."""
    has_failed: bool = False

    @property
    def profile(self) -> tuple[str, ...]:
        return PROFILE, "--config", str(self.root / "config.yaml")

    @property
    def pki(self) -> Path:
        return paths.data_dir() / "pki" / PROFILE

    def act(self, *words: object, peer: Sequence[object] = (), remark: str = "") -> None:
        """Like `run`, for a command that has a review."""
        self.run(*words, flags=("--yes", "--override", PROFILE), peer=peer, remark=remark)

    def run(
        self, *words: object, flags: Sequence[str] = (), peer: Sequence[object] = (), remark: str = ""
    ) -> None:
        """Run etcdtui, then etcdctl with the arguments in `peer`, and print their row."""
        log = self.root / "debug.log"
        log.write_text("")
        name = " ".join(word.name if isinstance(word, Path) else str(word) for word in words)
        began = time.time()
        try:
            with mock.patch.dict(os.environ, ETCDTUI_LOG_FILE=str(log)):
                whole = seconds(command, *ETCDTUI, *words, *self.profile, *flags, exit_codes=(0, WARNINGS))
        except RuntimeError as error:
            self.has_failed = True
            print_row(f"{name} FAILED: {str(error).partition(': ')[2].strip()}", None, None, None)
            return

        review = None
        if plan := PLAN_STARTED.search(log.read_text()):
            review = datetime.fromisoformat(plan[1]).timestamp() - began
            self.timed.add(plan[2])
        elif flags:
            remark = "nothing to do"

        with_peer = seconds(self.etcdctl, *peer) if peer else None
        print_row(f"{name} ({remark})" if remark else name, review, whole, with_peer)

    def etcdctl(self, *words: object) -> str:
        """Ask the first member, or all if the last word is `ALL`. Pods are reached by their address."""
        urls = self.urls() if words[-1] is ALL else self.urls()[:1]
        tls = ("--cert", self.pki / "client.pem", "--key", self.pki / "client-key.pem")
        flags = (*tls, "--insecure-skip-tls-verify", "--command-timeout=10m")
        return command(*etcdctl(*urls), *flags, *(word for word in words if word is not ALL))

    def raise_alarm(self) -> None:
        """Activate NOSPACE, for which etcdctl has no command."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.load_verify_locations(self.pki / "ca.pem")
        context.load_cert_chain(self.pki / "client.pem", self.pki / "client-key.pem")

        status = json.loads(self.etcdctl("endpoint", "status", "-w", "json"))[0]["Status"]
        alarm = {"action": "ACTIVATE", "alarm": "NOSPACE", "memberID": str(status["header"]["member_id"])}
        address = urlsplit(self.urls()[0]).netloc
        with contextlib.closing(http.client.HTTPSConnection(address, context=context)) as connection:
            connection.request("POST", "/v3/maintenance/alarm", json.dumps(alarm))
            if (response := connection.getresponse()).status != 200:
                raise RuntimeError(f"no alarm was raised: {response.read()!r}")


def print_row(name: str, *figures: float | None) -> None:
    cells = ("-" if figure is None else f"{figure:.1f}" for figure in figures)
    print(*(f"{cell:>7}" for cell in cells), name, flush=True)


# -- the scenes: each one finds and leaves three healthy members ------------------------------------


def watch(cluster: Cluster) -> None:
    cluster.run("status", peer=("endpoint", "status", ALL))
    cluster.run("diagnose")
    with contextlib.closing(Terminal([*ETCDTUI, "launch", *cluster.profile])) as console:
        print_row("launch", None, console.wait_for("3 of 3 voters healthy", 60) - console.began, None)


def nodes(cluster: Cluster) -> None:
    first, _, last = cluster.nodes
    for verb in ("stop", "start", "restart", "kill"):
        cluster.act(verb, last)
    if not cluster.has_pods:
        cluster.act("start", last, remark="after a kill")
    cluster.run("wait", "--deadline=10m")
    cluster.act("rolling-restart")
    cluster.act("move-leader", last)
    cluster.act("move-leader", first)
    cluster.act("stop-all")
    cluster.act("start-all")


def keys(cluster: Cluster) -> None:
    cluster.etcdctl("del", "--prefix", PREFIX)
    cluster.act("undelete", PREFIX, remark=f"{KEYS} keys")
    cluster.act("purge", PREFIX, remark=f"{KEYS} keys")


def space(cluster: Cluster) -> None:
    cluster.act("compact", "--keep", 1)
    cluster.act("defrag-member", cluster.nodes[0], peer=("defrag",))
    cluster.act("defrag", "--min-free-percent=0", "--min-free-bytes=0", peer=("defrag", ALL))
    cluster.raise_alarm()
    cluster.act("disarm-alarm")
    cluster.raise_alarm()
    cluster.act("free-space")


def settings(cluster: Cluster) -> None:
    cluster.act("settings", "set", "max-txn-ops=256")
    cluster.act("settings", "unset", "max-txn-ops")
    if not cluster.has_pods:
        cluster.act("harden")


def access(cluster: Cluster) -> None:
    password = cluster.root / "password"
    password.write_text("only for this benchmark")
    password.chmod(0o600)
    # The store looks like that of Kubernetes, whose API servers must keep their access.
    cluster.etcdctl("user", "add", "kube-apiserver-etcd-client", "--no-password")
    cluster.etcdctl("user", "grant-role", "kube-apiserver-etcd-client", "root")
    cluster.act("auth-enable", "--password-file", password)

    file = cluster.root / "config.yaml"
    anonymous = file.read_text()
    config = yaml.safe_load(anonymous)
    prefix = "" if cluster.has_pods else "etcd_"
    config["profiles"][PROFILE] |= {f"{prefix}user": "root", f"{prefix}password_file": str(password)}
    file.write_text(yaml.safe_dump(config))
    cluster.act("auth-disable")
    file.write_text(anonymous)


def certs(cluster: Cluster) -> None:
    cluster.act("certs", "renew")
    for flags in ((), ("--clients-have-bundle",), ("--clients-have-certs",)):
        cluster.act("certs", "rotate-ca", *flags)


def versions(cluster: Cluster) -> None:
    for verb, version in (("downgrade", release(OLDER)), ("upgrade", release())):
        cluster.act(verb, version, *cluster.release_flags(version))


def members(cluster: Cluster) -> None:
    last = cluster.nodes[-1]
    cluster.act("stop", last, remark="for the replacement")
    cluster.act("replace-member", last)
    if cluster.has_pods:
        cluster.act("scale", 5)
        cluster.act("scale", 3, "--delete-data")
    cluster.act("remove-member", last)
    cluster.act("add-member")


def recovery(cluster: Cluster) -> None:
    first, *others = cluster.nodes
    saved = cluster.root / "saved.db"
    cluster.run("snapshot", "save", "--file", saved, peer=("snapshot", "save", cluster.root / "peer.db"))
    cluster.timed.add("snapshot-save")
    (cluster.root / "peer.db").unlink(missing_ok=True)
    cluster.act("restore", saved)
    saved.unlink(missing_ok=True)

    for node in reversed(others):
        cluster.act("stop", node, remark="for the recovery")
    cluster.act("recover-quorum")
    cluster.act("scale", 3, remark="from 1")

    cluster.act("stop-all", remark="for the salvage")
    cluster.act("salvage", first, "--accept-data-loss")
    cluster.act("cleanup", "--remove", "archive", "--accept-data-loss")


SCENES = {
    scene.__name__: scene
    for scene in (watch, nodes, keys, space, settings, versions, members, recovery, certs, access)
}


# -- the sites --------------------------------------------------------------------------------------


@contextlib.contextmanager
def on_hosts(root: Path) -> Iterator[Cluster]:
    with ssh.started_hosts(root, "etcdutl") as (config, tarball, _):
        _, urls = ssh.write_profile(root / "ours", config, tarball, tls="generated", settings=SETTINGS)

        def release_flags(version: str) -> Sequence[object]:
            return "--release", ssh.write_tarball(root, version, "etcdutl")

        names = [f"m{number}" for number in ssh.HOSTS]
        secure = [url.replace("http:", "https:") for url in urls]
        yield Cluster(root / "ours", names, lambda: secure, release_flags, has_pods=False)


@contextlib.contextmanager
def on_pods(root: Path) -> Iterator[Cluster]:
    require_lab()
    with lab_up() as lab, namespace(lab) as place:
        bootstrap = {"image": lab.image(), "run_as_user": 0, "settings": SETTINGS}
        profile = place.profile(
            statefulset="etcd", helper_image="localhost/busybox:latest", bootstrap=bootstrap
        )
        (root / "config.yaml").write_text(yaml.safe_dump({"profiles": {PROFILE: profile}}))

        def urls() -> list[str]:
            return [url.replace("http:", "https:") for url in place.client_urls().values()]

        yield Cluster(root, [f"etcd-{number}" for number in range(3)], urls, lambda _: (), has_pods=True)


SITES = {"hosts": on_hosts, "pods": on_pods}


def measure(cluster: Cluster, size: int, names: Sequence[str]) -> None:
    store = cluster.root / "store.db"
    with snapshot.filled(cluster.root, size) as (source, _):
        fill(source, ((f"{PREFIX}{number}".encode(), b"x" * 200) for number in range(KEYS)))
        snapshot.save_from(source.urls[0], store)
    shutil.rmtree(cluster.root / "cluster")

    print(" review   whole etcdctl seconds, with a store of", snapshot.size_of(store), flush=True)
    cluster.act("bootstrap")
    if cluster.has_failed:
        return
    cluster.act("restore", store, remark="into the empty cluster")
    store.unlink()

    for name in names:
        try:
            SCENES[name](cluster)
        except (RuntimeError, OSError) as error:
            cluster.has_failed = True
            print(f"the rest of `{name}` was skipped: {error}", flush=True)
    cluster.act("destroy", "--data", "delete")


def main(argv: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.actions", description=__doc__)
    parser.add_argument("site", choices=SITES)
    parser.add_argument("names", nargs="*", metavar="NAME", choices=SCENES, help=", ".join(SCENES))
    parser.add_argument("--megabytes", type=int, default=2, help="the size of the store (default: 2)")
    args = parser.parse_args(argv)

    with (
        tempfile.TemporaryDirectory(prefix="etcdtui-bench-") as directory,
        mock.patch.dict(os.environ, isolated_environment(directory), clear=True),
        SITES[args.site](Path(directory)) as cluster,
    ):
        measure(cluster, args.megabytes * 1_000_000, args.names or list(SCENES))

    for action in () if args.names else ACTIONS:
        if action.id not in cluster.timed:
            print(f"not timed: {action.id}: {NOT_TIMED.get(action.id, 'no plan of it has run')}")
    return int(cluster.has_failed)


if __name__ == "__main__":
    # Stop the members on SIGTERM, too.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    sys.exit(main(sys.argv[1:]))
