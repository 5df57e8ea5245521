"""``python -m tests.healthy``: diagnose healthy clusters under load, and fail on any finding."""

import argparse
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from itertools import product
from pathlib import Path

from etcdtui.etcd.access import ClientTls, Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.model.releases.versions import Version, known_defect, parse_version
from etcdtui.providers.local.demo import open_demo
from tests.cli.command import Cli
from tests.support.balancer import behind
from tests.support.etcd import EtcdCluster, running
from tests.support.pki import make_pki
from tests.support.sshd import keygen, sshds
from tests.support.tools import binaries, etcd
from tests.support.writer import Writer

SIZES = (1, 3, 5, 7)
Staged = tuple[Sequence[str], Callable[[str], EtcdWriter] | None, Sequence[str]]
"""Client URLs, a function that dials them, and the CLI arguments that select the cluster."""


@contextmanager
def endpoints(root: Path, size: int, version: str) -> Iterator[Staged]:
    with running(root, size, version) as cluster:
        yield cluster.urls, None, ("--endpoints", ",".join(cluster.urls))


@contextmanager
def tls(root: Path, size: int, version: str) -> Iterator[Staged]:
    pki = make_pki(root / "pki")
    files = ClientTls(pki.ca.read_bytes(), pki.client_cert.read_bytes(), pki.client_key.read_bytes())
    flags = ("--cacert", str(pki.ca), "--cert", str(pki.client_cert), "--key", str(pki.client_key))
    with running(root / "c", size, version, tls=pki) as cluster:
        yield (
            cluster.urls,
            lambda url: dial(Target(url, url.split("://")[-1], files)),
            ("--endpoints", ",".join(cluster.urls), *flags),
        )


@contextmanager
def ssh(root: Path, size: int, version: str) -> Iterator[Staged]:
    """Run each member on its own SSH host entry, with all of them behind a jump host."""
    with sshds(root, 2) as servers, running(root / "c", size, version) as cluster:
        key = keygen(root / "id")
        for server in servers:
            server.authorize(key)
        known = root / "known"
        known.write_text("".join(server.known_hosts_line for server in servers))
        ssh_config = root / "ssh_config"
        ssh_config.write_text(
            f"Host *\n IdentityFile {key}\n IdentitiesOnly yes\n UserKnownHostsFile {known}\n"
            f" HostName 127.0.0.1\nHost jump\n Port {servers[0].port}\n"
            f"Host h?\n Port {servers[1].port}\n ProxyJump jump\n"
        )
        config = root / "config.yaml"
        config.write_text(_profile(ssh_config, cluster, root))
        yield cluster.urls, None, ("far", "--config", str(config))


def _profile(ssh_config: Path, cluster: EtcdCluster, root: Path) -> str:
    settings = []
    for number, proc in enumerate(cluster.procs):
        (root / f"{number}.pid").write_text(f"{proc.pid}\n")
        settings.append(f"h{number}: {{pid_file: {root}/{number}.pid, log_file: {proc.log}}}")
    hosts = ", ".join(f"h{number}" for number in range(len(cluster.procs)))
    return (
        f"profiles: {{far: {{kind: ssh, hosts: [{hosts}], ssh_config: {ssh_config}, sudo: false, "
        f"host_settings: {{{', '.join(settings)}}}}}}}\n"
    )


@contextmanager
def local(root: Path, size: int, version: str) -> Iterator[Staged]:
    provider = open_demo(root / "demo", nodes=size, binary=etcd(version), settle=0)
    try:
        yield provider.seeds(), None, ("--local", "--dir", str(root / "demo"))
    finally:
        provider.shutdown(everything=True)


@contextmanager
def proxied(kind: str, root: Path, size: int, version: str) -> Iterator[Staged]:
    with behind(kind, root, size, version) as (cluster, url):
        yield cluster.urls, None, ("--endpoints", url)


WAYS = {
    "endpoints": endpoints,
    "gateway": partial(proxied, "gateway"),
    "grpc-proxy": partial(proxied, "grpc-proxy"),
    "tls": tls,
    "ssh": ssh,
    "local": local,
}


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.healthy", description=__doc__)
    parser.add_argument("--only", default="", help="clusters whose line contains this")
    only, wrong, count = parser.parse_args().only, 0, 0
    for way, version, size in product(WAYS, binaries(), SIZES):
        name = f"{way}, etcd {version}, {size} members"
        faulty = known_defect(parse_version(version) or Version())
        if only not in name or faulty or (way == "local" and size not in (1, 3)):
            continue
        with tempfile.TemporaryDirectory(prefix="etcdtui-healthy-") as directory:
            root = Path(directory)
            with (
                WAYS[way](root, size, version) as (urls, reach, target),
                Writer(urls, reach=reach, pause=0) as writer,
            ):
                began, before = time.monotonic(), writer.count
                done = Cli(root)("diagnose", *target)
                rate = (writer.count - before) / (time.monotonic() - began)
        count, wrong = count + 1, wrong + bool(done.returncode)
        output = "ok" if done.returncode == 0 else f"{done.stdout}{done.stderr}".strip()
        print(f"{name:<40} {rate:>6.0f} writes/s  {output}", flush=True)
    print(f"{count} clusters, {wrong} with findings")
    return int(bool(wrong))


if __name__ == "__main__":
    sys.exit(main())
