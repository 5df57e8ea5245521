"""Groups the slow requests in etcd's logs by client address and key range. Log lines are untrusted."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import NamedTuple
from urllib.parse import urlsplit

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.values import prefix_range
from etcdtui.model.cluster import ClusterState
from etcdtui.model.kubernetes.keys import ROOTS
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.model.untrusted import read_json
from etcdtui.ops.shared.keys.objects import body_of, field, items
from etcdtui.runtime.keys.browser import KeyReader
from etcdtui.runtime.open_cluster import OpenCluster

_MAX_LOOKED_UP = 20_000
"""Objects of each kind that are read to resolve addresses."""
_KEY = re.compile(r'\bkey:"((?:[^"\\]|\\.)*)"(?:\s+range_end:"((?:[^"\\]|\\.)*)")?')
_SIZE = re.compile(r"\bsize:(\d{1,15})")
_OLD_FORMAT = re.compile(r'request "(.*?)" with result "(.*)" took too long \(')


class Group(NamedTuple):
    """The slow requests of one client for one key range."""

    address: str
    """Without the port; empty if it is not logged."""
    keys: str
    requests: int
    response_size: int

    def describe(self, names: Mapping[str, str]) -> str:
        """Return the group as text. `names` has the results of `resolve`."""
        name = names.get(self.address)
        client = f"{self.address} ({name})" if name else self.address or "address not logged"
        amount = f"{plural(self.requests, 'request')}, {si_bytes(self.response_size)} returned"
        return sanitize(f"{client}: {self.keys}: {amount}", 400)


def parse(line: str) -> Group | None:
    """Return the slow request of a log line as a group of one; None for other lines."""
    if "took too long" not in line and '"request stats"' not in line:
        return None
    try:
        entry = read_json(line[line.index('{"level"') :])
    except ValueError:
        match = _OLD_FORMAT.search(line[:10_000])
        return _request("", match[1].replace('\\"', '"'), match[2]) if match else None
    if field(entry, "msg") == "request stats" and field(entry, "level") == "warn":
        address = str(entry.get("remote", "")).rpartition(":")[0].strip("[]")
        return _request(address, str(entry.get("request content", "")), f"size:{entry.get('response size')}")
    if field(entry, "msg") == "apply request took too long":
        return _request("", str(entry.get("request", "")), str(entry.get("response", "")))
    return None


def _request(address: str, request: str, response: str) -> Group:
    match = _KEY.search(request)
    size = _SIZE.search(response)
    key, end = match.groups("") if match else ("", "")
    if key == end == "\\000" or key == end == "\\x00":
        keys = "all keys"
    elif end.endswith("0") and key.startswith(f"{end[:-1]}/"):
        # The pages of a list start at different keys, but have the same end.
        keys = f"{end[:-1]}/*"
    else:
        keys = f"{key} to {end}" if end else key or "no key"
    return Group(address, keys, 1, int(size[1]) if size else 0)


def top_groups(lines: Iterable[str], count: int) -> list[Group]:
    """Return the groups with the largest responses, then with the most requests."""
    requests = Counter[tuple[str, str]]()
    sizes = Counter[tuple[str, str]]()
    for address, keys, _, size in filter(None, map(parse, lines)):
        requests[address, keys] += 1
        sizes[address, keys] += size
    # A request of over 300 ms is usually logged twice, with and without its address.
    for address, keys in [group for group in requests if group[0]]:
        requests["", keys] -= requests[address, keys]
        sizes["", keys] -= sizes[address, keys]
    groups = [Group(*group, number, max(0, sizes[group])) for group, number in requests.items() if number > 0]
    largest = sorted(groups, key=lambda group: (-group.response_size, -group.requests))
    # Keep the top client in the result, even if larger groups have no address.
    client = next((group for group in largest if group.address), None)
    return largest[:count] if client is None or client in largest[:count] else [*largest[: count - 1], client]


def member_hosts(state: ClusterState) -> dict[str, str]:
    """Name the addresses of the members' hosts. This sends no request to the overloaded cluster."""
    names = dict.fromkeys(("127.0.0.1", "::1"), "the member's own host, or a tunnel")
    for member in state.members:
        for url in (*member.client_urls, *member.peer_urls):
            with suppress(ValueError):
                names.setdefault(urlsplit(url).hostname or "", f"host of {member.label}")
    names.pop("", None)
    return names


def resolve(session: OpenCluster, state: ClusterState, addresses: set[str]) -> dict[str, str]:
    """Name addresses after members, and after the API servers, nodes and pods that the cluster stores."""
    names = member_hosts(state)
    wanted = addresses - {"", "127.0.0.1", "::1"}
    if not wanted:
        return names

    reader = KeyReader(session)
    with suppress(EtcdtuiError):
        for root in ROOTS:
            for resource, label in (
                (b"pods/", "pod"),
                (b"minions/", "node"),
                (b"masterleases/", "API server"),
            ):
                keys = reader.scan(*prefix_range(root + resource))
                for _, kv in zip(range(_MAX_LOOKED_UP), keys, strict=False):
                    name = kv.key.removeprefix(root + resource).decode(errors="replace")
                    if any(address.encode(errors="replace") in kv.value for address in wanted):
                        owned = {name} if label == "API server" else _addresses_of(body_of(kv.value))
                        names |= dict.fromkeys(wanted & owned, f"{label} {name}")
    return names


def _addresses_of(body: object) -> set[str]:
    """Return the addresses of a node, or of a running pod that has its own."""
    if field(body, "spec", "hostNetwork") or field(body, "status", "phase") in ("Succeeded", "Failed"):
        return set()
    entries = (*items(body, "status", "podIPs"), *items(body, "status", "addresses"))
    return {str(field(entry, "ip") or field(entry, "address")) for entry in entries}
