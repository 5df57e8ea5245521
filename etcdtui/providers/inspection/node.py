"""Reads a node's clock, addresses, listening sockets, limits, file metadata and firewall rules."""

from __future__ import annotations

import ipaddress
import re
import stat
import struct
import time
from collections.abc import Iterable

from etcdtui.etcd.starts import parse_time
from etcdtui.model.observed.evidence import Address, FileStatus, NodeEvidence
from etcdtui.model.state.advertised import parse_ip
from etcdtui.providers.inspection import TIMEOUT, NodeAccess
from etcdtui.providers.script import Script, script

_SCRIPT = Script(
    r"""
pid=$1 cwd=$2; shift 2; PATH=$PATH:/sbin:/usr/sbin
exec 2>/dev/null
date '+clock %s %z'
grep '^btime ' /proc/stat
{ ip -o addr | awk '{ print $4 }' | grep . || hostname -I || hostname -i; } | sed 's/^/address /'
cat "/proc/${pid:-self}/net/tcp" "/proc/${pid:-self}/net/tcp6" | awk '$4 == "0A" { print "socket", $2 }'
if [ -n "$pid" ]; then
    stat -c 'account %U %u' "/proc/$pid"; cat "/proc/$pid/limits"; echo "open $(ls "/proc/$pid/fd" | wc -l)"
fi
[ -z "$cwd" ] || cd -- "$cwd" || cwd=''
for file; do
    case $file in /*) ;; *) [ -n "$cwd" ] || continue;; esac
    case $file in */\*) set -- "${file%/*}"/*.wal;; *) set -- "$file";; esac
    LC_ALL=C stat -L -c 'file %f %s %U %u %G %g %z %n' -- "$@" 2>&1 | while IFS= read -r line; do
        case $line in 'file '*) ;; *'No such file'*) line="missing $file";; esac
        printf '%s\n' "$line"
    done
done
""",
    needs="awk cat date grep ls sed stat wc",
    optional="hostname ip",
)
_FIREWALL = Script(
    r"""
PATH=$PATH:/sbin:/usr/sbin
{ nft list ruleset; iptables -S; } 2>/dev/null | grep -iwE 'drop|reject' | head -n 200
""",
    needs="grep head",
    optional="iptables nft",
)
_FILE = r"^file ([\da-f]{1,4}) (\d{1,20}) (\S+) (\d+) (\S+) (\d+) (\S+ \S+(?: [+-]\d{4})?) (.+)"


def read_node(access: NodeAccess, paths: Iterable[str], evidence: NodeEvidence) -> str:
    """Fill in the evidence, and return the node's UTC offset. Raises ProviderError.

    Args:
        paths: the files to look at. ``DIRECTORY/*`` stands for the WAL files in that directory.
    """
    before, files = time.time(), (path for path in dict.fromkeys(paths) if path and path.isprintable())
    output = access.run(script(_SCRIPT, str(access.pid or ""), access.cwd, *files), TIMEOUT)
    return parse_node(output, evidence, before, time.time())


def parse_node(output: str, evidence: NodeEvidence, before: float, after: float) -> str:
    """Parse the output of a command that ran between two times of our clock. See `read_node`."""
    flags, zone = re.MULTILINE | re.ASCII, "Z"
    if clock := re.search(r"^clock (\d{1,11}) ([+-]\d{4})", output, flags):
        evidence.clock, zone = (int(clock[1]) - after, int(clock[1]) + 1 - before), clock[2]
    numbers = dict(re.findall(r"^(btime|open) +(\d{1,11})$", output, flags))
    evidence.booted, evidence.open_files = int(numbers.get("btime", 0)), int(numbers.get("open", 0))
    words = re.split(r"[\s/]", " ".join(re.findall(r"^address (.*)", output, flags)))
    addresses = filter(None, map(parse_ip, words))
    evidence.addresses = tuple(str(ip) for ip in addresses if not ip.is_loopback and not ip.is_link_local)
    sockets = re.findall(r"^socket ([\dA-F]{8}|[\dA-F]{32}):([\dA-F]{4})$", output, flags)
    evidence.sockets = tuple(Address("", _socket_host(host), int(port, 16)) for host, port in sockets)
    limits = re.findall(r"^Max (\w+(?: \w+)*)  +(\d{1,20}) ", output, flags)
    evidence.limits = {name: int(value) for name, value in limits}
    if account := re.search(r"^account (\S+) (\d+)", output, flags):
        evidence.account = _name(*account.groups())
    files: dict[str, FileStatus | None] = dict.fromkeys(re.findall(r"^missing (.+)", output, flags))
    for mode, size, owner, uid, group, gid, changed, path in re.findall(_FILE, output, flags):
        bits, accounts = int(mode, 16), (_name(owner, uid), _name(group, gid))
        files[path] = FileStatus(
            stat.S_ISDIR(bits), int(size), stat.S_IMODE(bits), *accounts, parse_time(changed, zone)
        )
    evidence.files = files
    return zone


def read_firewall(access: NodeAccess) -> list[str]:
    """Return the rules that drop or reject packets. Empty without root."""
    return [line.strip() for line in access.run(script(_FIREWALL), TIMEOUT).splitlines()]


def _name(name: str, number: str) -> str:
    return number if name == "UNKNOWN" else name


def _socket_host(digits: str) -> str:
    """/proc/net/tcp prints an address as little-endian words of 32 bits."""
    words = struct.iter_unpack(">I", bytes.fromhex(digits))
    address = ipaddress.ip_address(b"".join(struct.pack("<I", *word) for word in words))
    return str(getattr(address, "ipv4_mapped", None) or address)
