"""Follows the manual advice of a finding word for word. It does not know which fault was injected."""

import re
import shlex
import shutil
from pathlib import PurePath

import yaml
from cryptography import x509

from tests.faults.layout import ADDRESS, BINARY, CONFIG
from tests.faults.world import World

_LIMITS = {"open files": "nofile", "file size": "fsize", "processes": "nproc", "address space": "as"}


def follow(world: World, manual_text: str) -> bool:
    """Apply the advice and return True, or do nothing if a step needs human judgment."""
    calls = []
    for step in manual_text.split("; "):
        nodes, instruction = re.fullmatch(r"(?:on ((?:n\d, )+))?(.*)", step).groups()
        matches = [(do, match) for pattern, do in STEPS if (match := re.fullmatch(pattern, instruction))]
        if not matches:
            return False
        do, match = matches[0]
        calls += [(do, node, match.groups()) for node in re.findall(r"n\d", nodes or "") or [None]]
    for do, node, arguments in calls:
        do(world, node, *arguments)
    return True


def _run_etcdtui(world, _, commands):
    for command in re.findall(r"`etcdtui ([^`]*)`", commands):
        result = world.etcdtui(*shlex.split(command), "--yes")
        if result.returncode:
            print(f"{world.seed:5} etcdtui {command}: {result.stderr.strip()[-400:]}", flush=True)


def _restart(world, _, nodes):
    for node in nodes.split(", "):
        world.stop(node)
        world.start(node)


def _copy(world, _, path, source, destination, node):
    shutil.copy(world.path(source, path), world.path(node, destination))


def _allow(world, _, sources, host, port):
    addresses = ", ".join(ADDRESS[name] for name in sources.split(", ") if name in ADDRESS)
    _accept(world, f"ip daddr {host} tcp dport {port} {addresses and f'ip saddr {{ {addresses} }}'}")


def _accept(world, match):
    """Put a rule at the top of each chain. The rules that block packets stay."""
    for node in world.nodes:
        listing = world.sh(node, "nft list chains").stdout
        for table, body in re.findall(r"table (\w+ \w+) {(.*?)^}", listing, re.S | re.M):
            for chain in re.findall(r"chain (\w+)", body):
                world.sh(node, f"nft 'insert rule {table} {chain} {match} accept'", check=True)


def _resolve(world, node, name, address):
    others = [line for line in world.read(node, "/etc/hosts").splitlines() if name not in line.split()]
    world.write(node, "/etc/hosts", "\n".join([*others, f"{address} {name}\n"]))


def _reissue(world, node, paths):
    for stem in {PurePath(path).stem for path in re.findall(r"/\S+", paths)}:
        world.issue(node, stem)


def _add_name(world, node, path, name):
    certificate = x509.load_pem_x509_certificate(world.path(node, path).read_bytes())
    names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    world.issue(node, PurePath(path).stem, names=(*(str(old.value) for old in names), name))


def _install(world, node):
    shutil.copy(world.release / "etcd", world.path(node, BINARY))


STEPS = (
    (rf"set `([\w-]+)=(.*)` in {CONFIG}", lambda w, n, key, v: w.set_setting(n, key, yaml.safe_load(v))),
    (rf"remove `([\w-]+)` from {CONFIG}", lambda w, n, key: w.remove_setting(n, key)),
    (r"(?:then )?run (`etcdtui .*`)", _run_etcdtui),
    (r"then restart etcd on (.*), one at a time", _restart),
    (r"then restart etcd on (n\d) \(etcdtui would repeat the old command\)", _restart),
    (r"stop etcd", lambda w, n: w.stop(n)),
    (r"run `([^`]*)`", lambda w, n, command: w.sh(n, command)),
    (r"copy (\S+) from (n\d) to (\S+) on (n\d)", _copy),
    (r"allow TCP from (.*) to (\S+):(\d+)", _allow),
    (r"allow the replies from port (\d+) too", lambda w, _, port: _accept(w, f"tcp sport {port}")),
    (r"make (\S+) resolve to (\S+)", _resolve),
    (r"raise etcd's limit of ([\w ]+) \(.*\)", lambda w, n, name: w.set_limit(n, _LIMITS[name], None)),
    (rf"restore {CONFIG} from a backup.*", World.reset_settings),
    (r"restore the cluster's CA certificate in (\S+)", lambda w, n, path: w.write(n, path, w.authority.pem)),
    (r"replace (.*) with .* from (?:that|the cluster's) CA", _reissue),
    (r"reissue (\S+) with its current names and (\S+)", _add_name),
    (rf"install (?:the )?etcd .* as {BINARY}", _install),
)  # fmt: skip
