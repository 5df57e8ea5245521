"""Probes URLs from a node: name resolution, TCP, packet size, TLS with its peer certificate, /members."""

import math
import re
from collections.abc import Mapping, Sequence
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NodeError
from etcdtui.model.cluster import Member
from etcdtui.model.observed.evidence import Address, Probe, parse_address
from etcdtui.model.observed.network import NO_ANSWER, TIMED_OUT, Layer
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.untrusted import read_json
from etcdtui.providers.inspection import TIMEOUT, NodeAccess
from etcdtui.providers.script import Script, script, script_file
from etcdtui.tasks import run_all

PROBE_TIMEOUT = 2.0
_TIMEOUT_CODES = ("124", "137", "143")
"""The exit codes of ``timeout`` from coreutils and BusyBox."""
_UNRESOLVED = re.compile(r"bad address|resolve host|not known|name resolution|lookup \S+(:| on )")
_TCP_ERROR = re.compile(
    r"(?i)connection refused|no route to host|network is unreachable|not permitted"
    r"|cannot assign requested address"
)
_TLS_ERROR = re.compile(r"curl: \(\d+\) (.*)|verify error:num=\d+:(.*)|:error:\w+:[^:]*:[^:]*:([^:]*)")
_LIMIT_OF_TOOL = re.compile(
    r"(?i)curl: \((?:58|77)\) (?!SSL peer)|unable to load|could not (?:read|find|load)|unknown option"
    r"|error (?:sett|gett)ing (?:private key|certificate)|no common encryption|(?:unsupported|alert) protocol"
)
"""curl or openssl could not load the key, or is too old for the peer. That says nothing about the link."""
# Every output line starts with the number of its URL. "@ STEP CODE" follows the output of each step.
# The request comes before the plain connection, because etcd logs a connection without a TLS handshake.
# It is padded beyond a jumbo frame. If it times out, two requests without TLS show whether size matters.
_SCRIPT = Script(
    script_file(__name__, "peers.sh"), needs="grep", optional="bash curl getent nc openssl timeout"
)


def probe_urls(
    access: NodeAccess, settings: MemberSettings, urls: Mapping[str, bool], time_factor: float = 1.0
) -> dict[str, Probe]:
    """Probe all URLs in parallel. Raises ProviderError if the node has no way to do that.

    Args:
        urls: whether each URL is a peer URL. A client URL is only probed up to TCP.
    """
    addresses = {url: address for url in urls if (address := parse_address(url))}
    seconds = math.ceil(PROBE_TIMEOUT * time_factor)
    timeout = TIMEOUT * time_factor
    pair = "peer-client-" if settings.get("peer-client-cert-file") else "peer-"
    argv = script(_SCRIPT, str(seconds), str(access.pid) if access.is_contained else "", access.cwd)
    argv += map(settings.get, ("peer-trusted-ca-file", f"{pair}cert-file", f"{pair}key-file"))
    for url, address in addresses.items():
        argv += ("peer" if urls[url] else "client", address.url, address.host, str(address.port))
    try:
        output = access.run(argv, timeout)
    except NodeError:
        if access.is_pod and (probes := _with_etcdctl(access, addresses, urls, seconds, timeout)):
            return probes
        raise
    if output.startswith("other network"):
        raise NodeError("the network of etcd's container cannot be probed from its host")
    lines = [line.partition(" ") for line in output.splitlines()]
    return {
        url: parse_probe(address, [text for prefix, _, text in lines if prefix == str(number)])
        for number, (url, address) in enumerate(addresses.items())
    }


def parse_probe(address: Address, lines: Sequence[str]) -> Probe:
    """Interpret the script's output for one URL."""
    sections = re.findall(r"(?ms)(.*?)^@ (\w+) (\d+)$", "\n".join(lines))
    steps = {step: (code, text.strip()) for text, step, code in sections if code not in ("126", "127")}
    code, text = steps.get("resolve", ("", ""))
    if code in ("2", *_TIMEOUT_CODES):
        return Probe(None, Layer.DNS, "no such host" if code == "2" else "the lookup timed out")
    resolved = tuple(dict.fromkeys(filter(parse_ip, (*text.split(), address.host))))
    probe = partial(Probe, addresses=resolved)
    request_code, reply = steps.get("request", ("", ""))
    if steps.get("large", ("",))[0] in ("28", *_TIMEOUT_CODES):
        return probe(Layer.TCP, Layer.MTU, "a request of 100 bytes is answered, and one of 9 kB times out")
    if cluster := re.search(r"(?im)^X-Etcd-Cluster-ID: ([\da-f]+)", reply):
        return probe(Layer.IDENTITY, cluster_id=cluster[1], members=_members(reply))
    if status := re.search(r"(?m)^HTTP/[\d.]+ (.*)", reply):
        return probe(Layer.TLS, Layer.IDENTITY, f"/members returns {status[1]}, without etcd's cluster ID")
    if "connect" not in steps:
        return probe(error="the node has neither bash, nc nor curl")
    code, text = steps["connect"]
    if code != "0":
        if _UNRESOLVED.search(text + reply):
            return Probe(None, Layer.DNS, "no such host")
        is_dropped = code in _TIMEOUT_CODES or "timed out" in text + reply
        error = match[0].lower() if (match := _TCP_ERROR.search(text + reply)) else "connection failed"
        return probe(Layer.DNS, Layer.TCP, TIMED_OUT if is_dropped and not match else error)
    if not request_code:
        return probe(Layer.TCP, error="TCP works; TLS needs curl or openssl, and access to the peer key")
    if request_code in ("28", *_TIMEOUT_CODES):
        return probe(Layer.TCP, Layer.IDENTITY, NO_ANSWER)
    if address.scheme == "https" and _LIMIT_OF_TOOL.search(reply):
        return probe(
            Layer.TCP, error="TCP works; the node's curl or openssl cannot use the peer key or its TLS"
        )
    error = "".join(match.groups("")) if (match := _TLS_ERROR.search(reply)) else "the connection is closed"
    return probe(Layer.TCP, Layer.TLS if address.scheme == "https" else Layer.IDENTITY, error)


def _members(reply: str) -> tuple[Member, ...]:
    with suppress(ValueError, TypeError, KeyError, AttributeError, OverflowError):
        return tuple(
            Member(
                int(entry["id"]),
                str(entry.get("name", "")),
                tuple(map(str, entry["peerURLs"])),
                tuple(map(str, entry.get("clientURLs", ()))),
                bool(entry.get("isLearner")),
            )
            for entry in read_json(reply[reply.index("[{") :].partition("\n")[0])
        )
    return ()


def _with_etcdctl(
    access: NodeAccess,
    addresses: Mapping[str, Address],
    is_peer: Mapping[str, bool],
    seconds: int,
    timeout: float,
) -> dict[str, Probe]:
    """Probe the peer URLs up to TCP in an image without a shell. etcdctl logs why it cannot connect."""
    probes: dict[str, Probe] = {}

    def probe(url: str) -> None:
        flags = f"--endpoints=http://{addresses[url]}", f"--dial-timeout={seconds}s"
        with suppress(EtcdtuiError):
            argv = ["etcdctl", *flags, f"--command-timeout={seconds}s", "endpoint", "status"]
            probes[url] = _parse_etcdctl(access.run(argv, timeout))

    run_all((partial(probe, url) for url in addresses if is_peer[url]), "probe", timeout)
    return dict(probes)


def _parse_etcdctl(output: str) -> Probe:
    if _UNRESOLVED.search(output):
        return Probe(None, Layer.DNS, "no such host")
    if match := _TCP_ERROR.search(output):
        return Probe(Layer.DNS, Layer.TCP, match[0])
    if re.search(r"^http://|preface|connection closed|reset by peer|broken pipe|etcdserver:", output):
        return Probe(Layer.TCP, error="TCP works; the image has no shell to check the other layers")
    if "deadline exceeded" in output:
        return Probe(Layer.DNS, Layer.TCP, TIMED_OUT)
    return Probe(error="the image has no shell, and its etcdctl gave no result")
