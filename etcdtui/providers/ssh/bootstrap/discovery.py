"""Member discovery for a new cluster, through DNS SRV records or a discovery service."""

import re
import secrets
import struct
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from typing import Protocol
from urllib.parse import urlsplit

from etcdtui.errors import ConnectionLost, EtcdError, NodeError, ProviderError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.values import prefix_range
from etcdtui.model.bootstrap.plan import Discovery, HostsBootstrap, Tls
from etcdtui.model.settings import etcd_config
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.connection.connection import ChannelException
from etcdtui.providers.ssh.host.host import Host

SRV = 33
_NO_SUCH_NAME = 3


class Stream(Protocol):
    """A socket or an SSH channel."""

    def sendall(self, data: bytes, /) -> object:
        """Send all bytes."""

    def recv(self, size: int, /) -> bytes:
        """Receive up to `size` bytes. An empty result means end of stream."""


def query_srv_records(stream: Stream, name: str) -> set[tuple[str, int]]:
    """Return the target and port of each SRV record of a name, over TCP. Empty if the name does not exist.

    Raises ValueError if the response is malformed or reports another error.
    """
    query_id = secrets.randbelow(1 << 16)
    labels = b"".join(bytes([len(part)]) + part.encode("idna") for part in name.rstrip(".").split("."))
    question = struct.pack("!6H", query_id, 0x0100, 1, 0, 0, 0) + labels + b"\0" + struct.pack("!2H", SRV, 1)
    stream.sendall(struct.pack("!H", len(question)) + question)
    (size,) = struct.unpack("!H", _read_exactly(stream.recv, 2))
    answer = _read_exactly(stream.recv, size)
    if len(answer) < 12:
        raise ValueError("the DNS response is too short")
    response_id, flags, question_count, count = struct.unpack_from("!4H", answer)
    if response_id != query_id or question_count != 1:
        raise ValueError("the DNS response does not match the query")
    code = flags & 15
    if code not in (0, _NO_SUCH_NAME):
        raise ValueError(f"the nameserver returned error {code}")
    offset = _parse_name(answer, 12)[1] + 4
    records = set()
    for _ in range(count):
        offset = _parse_name(answer, offset)[1]
        kind, _class, _ttl, length = struct.unpack_from("!HHIH", answer, offset)
        offset += 10
        if kind == SRV:
            (port,) = struct.unpack_from("!4xH", answer, offset)
            records.add((_parse_name(answer, offset + 6)[0], port))
        offset += length
    return records


def _read_exactly(receive: Callable[[int], bytes], size: int) -> bytes:
    out = b""
    while len(out) < size:
        part = receive(size - len(out))
        if not part:
            raise ValueError("the nameserver closed the connection")
        out += part
    return out


def _parse_name(packet: bytes, at: int) -> tuple[str, int]:
    """Return the DNS name at an offset and the offset that follows it. Compression pointers are followed."""
    labels: list[str] = []
    end = -1
    for _ in range(128):
        try:
            length = packet[at]
        except IndexError:
            break
        if length >= 0xC0:
            end = at + 2 if end < 0 else end
            at = (length & 0x3F) << 8 | packet[at + 1]
        elif not length:
            return ".".join(labels).lower(), at + 1 if end < 0 else end
        else:
            labels.append(packet[at + 1 : at + 1 + length].decode("ascii", "replace"))
            at += 1 + length
    raise ValueError("the DNS response contains an unterminated name")


_NO_TOOL = 127
_HTTP_GET_SCRIPT = Script(
    """
if command -v curl >/dev/null; then exec curl -sS -m 20 -- "$1"; fi
if command -v wget >/dev/null; then
    wget -q -T 20 -O - -- "$1" && exit
    # The wget of BusyBox fails with many TLS servers that work.
    wget --help 2>&1 | grep -q BusyBox || exit 1
fi
exit 127
""",
    needs="grep",
    optional="curl wget",
)
Dial = Callable[[str], EtcdWriter]

DNS_PORT = 53
TIMEOUT = 5.0
RETRY_INTERVAL = 0.5
RECONNECT_TIMEOUT = 10.0
"""Seconds to keep retrying after the connection to the discovery service was lost."""
REGISTRY = "/_etcd/registry"
"""Prefix of etcd's discovery keys, in both versions of the protocol."""


def discovery_steps(boot: HostsBootstrap) -> tuple[str, ...]:
    """Return the names of the steps that must succeed before the members can discover each other."""
    if boot.discovery.by is Discovery.SERVICE:
        return ("service" if boot.discovery.url else "announce",)
    return ("records",) if boot.discovery.by is Discovery.SRV else ()


class WrongRecords(NodeError):
    """A nameserver has answered, and its SRV records do not match the members."""


def check_records(host: Host, boot: HostsBootstrap) -> str:
    """Query the host's nameservers for the records that ``--discovery-srv`` needs.

    Raises WrongRecords if a record is missing or unexpected, and NodeError if no nameserver responds.
    """
    ssl = "" if boot.tls is Tls.NONE else "-ssl"
    domain = boot.discovery.domain.rstrip(".")
    name = f"_etcd-server{ssl}._tcp.{domain}"
    expected = {(m.dialed.rstrip(".").lower(), m.peer_port) for m in boot.members}
    actual = _query_records(host, name)
    if missing := expected - actual:
        listed = ", ".join(f"{target}:{port}" for target, port in sorted(missing))
        present = ", ".join(f"{sanitize(target)}:{port}" for target, port in sorted(actual)) or "nothing"
        records = "; ".join(etcd_config.srv_records(boot))
        raise WrongRecords(
            f"{host.name}: {name} has no record for {listed} (found: {present})",
            f"create these records, and wait until the nameservers return them: {records}",
        )
    if unexpected := actual - expected:
        listed = ", ".join(f"{sanitize(target)}:{port}" for target, port in sorted(unexpected))
        raise WrongRecords(
            f"{host.name}: {name} also has records for {listed}: etcd would wait for those members"
        )
    return f"{host.name}: {name} has records for {plural(len(actual), 'member')}"


def _query_records(host: Host, name: str) -> set[tuple[str, int]]:
    text = host.shell.run(["cat", "/etc/resolv.conf"]).text
    servers = re.findall(r"^\s*nameserver\s+([0-9a-fA-F.:]+)", text, re.MULTILINE) or ["127.0.0.1"]
    errors: list[str] = []
    for server in servers:
        try:
            with _channel(host, server, DNS_PORT) as channel:
                return query_srv_records(channel, name)
        except (ValueError, OSError, ProviderError) as error:
            errors.append(f"{server}: {sanitize(str(error), 80) or 'no answer'}")
    raise NodeError(f"{host.name}: no nameserver returns the SRV records ({'; '.join(errors)})")


@contextmanager
def _channel(host: Host, name: str, port: int) -> Iterator[Stream]:
    try:
        channel = host.connection.channel(name, port, TIMEOUT)
    except ChannelException as error:
        raise ProviderError(
            f"{name}:{port} cannot be reached from {host.name}: {sanitize(error.text, 80)}"
        ) from None
    with closing(channel):
        channel.settimeout(TIMEOUT)
        yield channel


# -- the discovery service -----------------------------------------------------------------------


def check_service(host: Host, boot: HostsBootstrap) -> str:
    """Check from a host that a v2 discovery service expects the planned number of members.

    Raises NodeError if the service is unreachable, does not know the token, or expects another number.
    """
    url = boot.discovery.url.rstrip("/")
    parts = urlsplit(url)
    size = len(boot.members)
    if parts.scheme != "http":
        result = host.shell.run(script(_HTTP_GET_SCRIPT, f"{url}/_config/size"), timeout=30)
        if result.code == _NO_TOOL:
            return f"{sanitize(url)} requires TLS, and {host.name} has no curl: not checked"
        checked(result, f"{host.name}: the discovery service {sanitize(url)}")
        return _check_registered_size(host, url, size, result.out)
    request = (
        f"GET {parts.path}/_config/size HTTP/1.0\r\nHost: {parts.netloc}\r\nAccept: application/json\r\n\r\n"
    )
    answer = b""
    try:
        with _channel(host, parts.hostname or "", parts.port or 80) as channel:
            channel.sendall(request.encode())
            while part := channel.recv(65536):
                answer += part
    except OSError as error:
        text = sanitize(str(error), 80) or "no answer"
        raise NodeError(f"{host.name}: the discovery service {sanitize(url)}: {text}") from None
    return _check_registered_size(host, url, size, answer)


def _check_registered_size(host: Host, url: str, size: int, answer: bytes) -> str:
    """Summarize the service's response. Raises NodeError if it expects another number of members."""
    match = re.search(rb'"value"\s*:\s*"(\d+)"', answer)
    if match is None:
        line = answer.split(b"\r\n", 1)[0].decode("ascii", "replace")
        raise NodeError(
            f"{host.name}: {sanitize(url)} has no cluster with that token ({sanitize(line, 60)})",
            f"create it first: curl -X PUT {sanitize(url)}/_config/size -d value={size}",
        )
    if int(match[1]) != size:
        raise NodeError(f"{host.name}: {sanitize(url)} expects {plural(int(match[1]), 'member')}, not {size}")
    return f"the discovery service expects {plural(size, 'member')}"


def announce(dial: Dial, boot: HostsBootstrap, cluster: str, note: Callable[[], None] = lambda: None) -> str:
    """Register the cluster size in the etcd that acts as the discovery service (3.6 and newer).

    Args:
        note: called before anything is written to the service.

    Raises ProviderError if the service is unreachable or a different size is already registered.
    """
    key = size_key(boot, cluster).encode()
    size = len(boot.members)

    def register(api: EtcdWriter, url: str) -> str:
        token = sanitize(boot.discovery.token or etcd_config.token_of(boot, cluster))
        existing = api.get(key, TIMEOUT)
        if existing is None:
            note()
            if api.put_if(key, str(size).encode(), 0, TIMEOUT):
                return f"{sanitize(url)}: {token} expects {plural(size, 'member')}"
            existing = api.get(key, TIMEOUT)
        if existing is not None and existing.value == str(size).encode():
            return f"{sanitize(url)}: {token} already expects {plural(size, 'member')}"
        registered = existing.value.decode("utf-8", "replace") if existing is not None else "nothing"
        raise ProviderError(
            f"{sanitize(url)}: {token} expects {sanitize(registered, 20)} members, not {size}",
            "set another discovery_token",
        )

    return _call_service(dial, boot, register)


def retract(dial: Dial, boot: HostsBootstrap, cluster: str) -> str:
    """Delete the cluster size and all member registrations from the service. Raises ProviderError."""
    prefix = registry_prefix(boot, cluster).encode()

    def delete(api: EtcdWriter, url: str) -> str:
        keys = [entry.key for entry in api.read_range(*prefix_range(prefix), TIMEOUT).keys]
        for key in keys:
            api.delete(key, TIMEOUT)
        return f"{sanitize(url)}: deleted {plural(len(keys), 'key')} from the discovery service"

    return _call_service(dial, boot, delete)


def size_key(boot: HostsBootstrap, cluster: str) -> str:
    return f"{registry_prefix(boot, cluster)}_config/size"


def registry_prefix(boot: HostsBootstrap, cluster: str) -> str:
    return f"{REGISTRY}/{boot.discovery.token or etcd_config.token_of(boot, cluster)}/"


def _call_service(dial: Dial, boot: HostsBootstrap, work: Callable[[EtcdWriter, str], str]) -> str:
    """Run `work` on the first endpoint of the service that responds. `work` must be idempotent.

    All endpoints are tried at least twice, because a connection can drop during the first round. After a lost
    connection, retries continue until RECONNECT_TIMEOUT. Raises ProviderError if no endpoint responds.
    """
    rounds = 0
    deadline = time.monotonic() + RECONNECT_TIMEOUT
    while True:
        errors: list[str] = []
        lost = False
        for url in boot.discovery.endpoints:
            full = url if "://" in url else f"http://{url}"
            api = dial(full)
            try:
                return work(api, full)
            except EtcdError as error:
                lost |= isinstance(error, ConnectionLost)
                errors.append(f"{sanitize(full)}: {sanitize(error.message)}")
            finally:
                api.close()
        rounds += 1
        if rounds > 1 and not (lost and time.monotonic() < deadline):
            break
        time.sleep(RETRY_INTERVAL)
    raise ProviderError(f"the discovery service is not responding: {'; '.join(errors)}")
