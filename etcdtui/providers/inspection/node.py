"""Reads a node's clock, addresses, listening sockets, file metadata, surroundings and firewall rules."""

import ipaddress
import posixpath
import re
import stat
import struct
import time
from collections import Counter
from collections.abc import Iterable

from etcdtui.errors import NodeError
from etcdtui.etcd.starts import parse_time
from etcdtui.model.observed.evidence import Address, FileStatus, NodeEvidence
from etcdtui.model.state.advertised import parse_ip
from etcdtui.providers.inspection import TIMEOUT, NodeAccess
from etcdtui.providers.inspection.surroundings import SURROUNDINGS, parse_surroundings
from etcdtui.providers.script import Script, script, script_file

_OF_FILE = Script(
    r"""
of_file() { # NAME PATH...: NAME is printed if a path is missing
    name=$1; shift
    LC_ALL=C stat -L -c 'file %f %s %U %u %G %g %z %n' -- "$@" 2>&1 | while IFS= read -r line; do
        case $line in 'file '*) ;; stat:*': No such file'*) line="missing $name";; esac
        printf '%s\n' "$line"
    done
}
""",
    needs="stat",
)
_FILES = Script(_OF_FILE, 'for file; do of_file "$file" "$file"; done')
_DATA_BESIDE = Script(_OF_FILE, script_file(__name__, "node_data_beside.sh"), needs="cat")
_SCRIPT = Script(
    SURROUNDINGS,
    _OF_FILE,
    script_file(__name__, "node.sh"),
    needs="awk cat date grep ls sed stat wc",
    optional="getent hostname ip",
)
_FIREWALL = Script(
    r"""
PATH=$PATH:/sbin:/usr/sbin
{ nft list ruleset; iptables -S; } 2>/dev/null | grep -iwE 'drop|reject' | head -n 200
ip route 2>/dev/null | grep -E '^(blackhole|unreachable|prohibit) ' | head -n 50
""",
    needs="grep head",
    optional="ip iptables nft",
)
_CONNECTIONS = Script(
    r"""
PATH=$PATH:/sbin:/usr/sbin
ss -tanp 2>/dev/null | awk -v ports=":($1)\$" '$1 == "LISTEN" { next }
    $4 ~ ports { sub(/:[0-9]+$/, "", $5); seen["from " $5]++; next }
    $5 ~ ports && $6 != "" { sub(/,fd=.*/, "", $6); seen["process " $6]++ }
    END { for (client in seen) print seen[client], client }' | sort -rn | head -n 100
""",
    needs="awk head sort",
    optional="ss",
)
_DEFAULTS = ("/etc/systemd/system.conf",)
"""Its ``DefaultEnvironment`` and ``DefaultLimit*`` apply to every unit."""
_TICKS_PER_SECOND = 100
_FILE = r"^file ([\da-f]{1,4}) (\d{1,20}) (\S+) (\d+) (\S+) (\d+) (\S+ \S+(?: [+-]\d{4})?) (.+)"


def read_node(
    access: NodeAccess, paths: Iterable[str], evidence: NodeEvidence, directories: Iterable[str] = ()
) -> str:
    """Fill in the evidence, and return the node's UTC offset. Raises ProviderError.

    Args:
        paths: the files to look at. ``DIRECTORY/*`` stands for the WAL files in that directory.
        directories: the paths whose file systems are read.
    """
    evidence.unit_failure = access.unit_failure
    evidence.failed_dependencies = access.failed_dependencies
    if access.unread_dependencies is not None:
        evidence.unread["required units"] = access.unread_dependencies
    if access.unit_failure is not None:
        paths = (*paths, *access.unit_failure.paths, *access.unit_failure.sources)

    place = "pod" if access.is_pod else "container" if access.is_contained else "host"
    words = [f"directory={path}" for path in directories]
    if access.manual_uid is not None:
        words.append(f"uid={access.manual_uid}")
    defaults = _DEFAULTS if access.unit else ()
    words += (f"source={path}" for path in (*defaults, *access.sources))
    words = [word for word in dict.fromkeys((*words, "--", *paths)) if word and word.isprintable()]
    before = time.time()
    output = access.run(
        script(_SCRIPT, str(access.pid or ""), access.cwd, place, access.unit, *words), TIMEOUT
    )
    zone = parse_node(output, evidence, before, time.time())
    if access.dependency_started and evidence.booted:
        evidence.dependency_started = evidence.booted + access.dependency_started
    now = before + (evidence.clock[1] - 1 if evidence.clock else 0)
    evidence.surroundings = parse_surroundings(output, access, now)
    if not access.is_pod and "finished" not in output.splitlines():
        raise NodeError("its files and limits cannot be read")
    return zone


def parse_node(output: str, evidence: NodeEvidence, before: float, after: float) -> str:
    """Parse the output of a command that ran between two times of our clock. See `read_node`."""
    flags = re.MULTILINE | re.ASCII
    zone = "Z"
    if clock := re.search(r"^clock (\d{1,11}) ([+-]\d{4})", output, flags):
        evidence.clock, zone = (int(clock[1]) - after, int(clock[1]) + 1 - before), clock[2]
    numbers = dict(re.findall(r"^(btime|ticks) +(\d{1,13})$", output, flags))
    evidence.booted = int(numbers.get("btime", 0))
    if "ticks" in numbers:
        evidence.started = evidence.booted + int(numbers["ticks"]) / _TICKS_PER_SECOND
    words = re.split(r"[\s/]", " ".join(re.findall(r"^address (.*)", output, flags)))
    addresses = list(filter(None, map(parse_ip, words)))
    evidence.loopbacks = tuple(str(ip) for ip in addresses if ip.is_loopback or ip.is_link_local)
    evidence.addresses = tuple(str(ip) for ip in addresses if str(ip) not in evidence.loopbacks)
    sockets = re.findall(r"^socket ([\dA-F]{8}|[\dA-F]{32}):([\dA-F]{4})$", output, flags)
    if sockets or re.search(r"^no socket$", output, flags):
        evidence.sockets = tuple(Address("", _socket_host(host), int(port, 16)) for host, port in sockets)
    if account := re.search(r"^account (\S+) (\d+)", output, flags):
        evidence.account = _name(*account.groups())
    if account := re.search(r"^manual (\S+) (\d+)", output, flags):
        evidence.manual_account = _name(*account.groups())
    evidence.files = _parse_files(output, zone)
    return zone


def _parse_files(output: str, zone: str) -> dict[str, FileStatus | None]:
    flags = re.MULTILINE | re.ASCII
    files: dict[str, FileStatus | None] = dict.fromkeys(re.findall(r"^missing (.+)", output, flags))
    for mode, size, owner, uid, group, gid, changed, path in re.findall(_FILE, output, flags):
        bits = int(mode, 16)
        accounts = (_name(owner, uid), _name(group, gid))
        files[path] = FileStatus(
            stat.S_ISDIR(bits), int(size), stat.S_IMODE(bits), *accounts, parse_time(changed, zone)
        )
    return files


def read_files(access: NodeAccess, paths: Iterable[str]) -> dict[str, FileStatus | None]:
    """Return the status of absolute paths; None for a missing one. An unreadable path is left out."""
    return _parse_files(access.run(script(_FILES, *paths), TIMEOUT), "Z")


def read_data_beside(access: NodeAccess, data_dir: str) -> dict[str, FileStatus]:
    """Return the directories next to a data directory that have a WAL, which no process has locked.

    Raises ProviderError, also if the locks are unknown.
    """
    output = access.run(script(_DATA_BESIDE, posixpath.dirname(data_dir)), TIMEOUT)
    if "finished" not in output.splitlines():
        raise NodeError("the locks on the WAL files cannot be read")

    files = _parse_files(output, "Z")
    return {path: file for path, file in files.items() if file and path != data_dir}


def read_firewall(access: NodeAccess) -> list[str]:
    """Return the rules and the routes that drop or reject packets. The rules need root."""
    return [line.strip() for line in access.run(script(_FIREWALL), TIMEOUT).splitlines()]


def read_connections(access: NodeAccess, ports: Iterable[int]) -> tuple[Counter[str], Counter[str]]:
    """Count the connections to these ports: by remote address, and by the client's process on the node."""
    output = access.run(script(_CONNECTIONS, "|".join(map(str, sorted(ports)))), TIMEOUT)
    hosts = Counter[str]()
    processes = Counter[str]()
    for count, host in re.findall(r"(?m)^(\d{1,9}) from \[?(?:::ffff:)?([\w.:]+)", output):
        hosts[host] += int(count)
    for count, name, pid in re.findall(r'(?m)^(\d{1,9}) process users:\(\("(.*?)",(?:pid=)?(\d+)', output):
        # etcd's JSON gateway and etcdtui's tunnel are clients too.
        if name != "etcd" and not name.startswith("sshd"):
            processes[f"{name} (pid {pid})"] += int(count)
    return hosts, processes


def _name(name: str, number: str) -> str:
    return number if name == "UNKNOWN" else name


def _socket_host(digits: str) -> str:
    """/proc/net/tcp prints an address as little-endian words of 32 bits."""
    words = struct.iter_unpack(">I", bytes.fromhex(digits))
    address = ipaddress.ip_address(b"".join(struct.pack("<I", *word) for word in words))
    return str(getattr(address, "ipv4_mapped", None) or address)
