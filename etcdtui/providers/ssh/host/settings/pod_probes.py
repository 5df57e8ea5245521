"""Keeps the probes of etcd's static pod pointed at a URL that etcd listens on."""

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple
from urllib.parse import urlsplit

import yaml

from etcdtui.debug_log import suppress
from etcdtui.model.settings.config_file import dump, load
from etcdtui.model.settings.setting import Changes
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.settings.values import is_same
from etcdtui.model.state.advertised import is_loopback, parse_ip
from etcdtui.providers.ssh.host.detect.manifest import etcd_container

_KINDS = ("startup", "liveness", "readiness")
_SERVING_HEALTH = ("listen-metrics-urls", "listen-client-http-urls", "listen-client-urls")
_URL = re.compile(r"https?://(?:\[[\w:.]+\]|[\w.-]+):\d+")


class _Address(NamedTuple):
    scheme: str
    """Empty for a TCP probe."""
    host: str
    """Empty for a listener on all addresses, and for a probe of the pod's IP address."""
    port: int

    def __str__(self) -> str:
        host = bracketed(self.host) or "POD_IP"
        return f"{self.scheme or 'tcp'}://{host}:{self.port}"

    def serves(self, probe: _Address) -> bool:
        has_host = self.host in ("", probe.host) or not (probe.host or is_loopback(str(self)))
        return has_host and self.port == probe.port and probe.scheme in ("", self.scheme)


def _host(name: str) -> str:
    address = parse_ip("127.0.0.1" if name == "localhost" else name)
    return name if address is None else "" if address.is_unspecified else str(address)


def _parse(url: str) -> _Address:
    # Old versions of kubeadm put IPv4 addresses in brackets too.
    parts = urlsplit(re.sub(r"\[([\d.]+)\]", r"\1", url))
    return _Address(parts.scheme, _host(parts.hostname or ""), parts.port or 0)


def _listeners(settings: Changes, *names: str) -> list[_Address]:
    return [_parse(url) for name in names for url in _URL.findall(settings.get(name) or "")]


def _probes(container: Mapping[str, Any]) -> Iterator[tuple[str, dict[str, Any], _Address]]:
    """Yield the kind, the handler and the target of each HTTP and TCP probe."""
    named = {port.get("name"): port.get("containerPort") for port in container.get("ports") or ()}
    for kind in _KINDS:
        probe = container.get(f"{kind}Probe") or {}
        handler = probe.get("httpGet") or probe.get("tcpSocket")
        if handler and (port := str(named.get(handler["port"], handler["port"]))).isdecimal():
            scheme = (handler.get("scheme") or "HTTP").lower() if "httpGet" in probe else ""
            yield kind, handler, _Address(scheme, _host(handler.get("host") or ""), int(port))


def _follow(probe: _Address, old: list[_Address], new: list[_Address], usable: list[_Address]) -> _Address:
    """Return the new target of a probe. Raises ValueError if there is none."""
    if any(url.serves(probe) for url in new) or not any(url.serves(probe) for url in old):
        return probe
    if not usable:
        raise ValueError(
            f"its probes use {probe}, and etcd would have no URL that the kubelet can probe, "
            "so the kubelet would keep restarting it"
        )
    url = min(usable, key=lambda url: (url in old, url.port != probe.port, url.host not in ("", probe.host)))
    return _Address(probe.scheme and url.scheme, url.host or probe.host, url.port)


def with_moved_probes(text: str, settings: Mapping[str, str], changes: Changes) -> str:
    """Return a manifest whose probes still reach etcd after the changes. Raises ValueError if none can."""
    if changes.keys().isdisjoint(_SERVING_HEALTH):
        return text
    pod = load(text)
    after = {**settings, **changes}
    try:
        _move_network_probes(pod, settings, after)
        _move_exec_probes(etcd_container(pod), settings, after)
    except KeyError, TypeError, AttributeError:
        raise ValueError("its probes are invalid") from None
    with suppress(ValueError, KeyError, yaml.YAMLError):
        edited = _replace_scalars(text, yaml.compose(text, yaml.SafeLoader), load(text), pod)
        if load(edited) == pod:
            return edited
    return text if pod == load(text) else dump(pod)


def _move_network_probes(pod: Mapping[str, Any], before: Changes, after: Changes) -> None:
    container = etcd_container(pod)
    old = _listeners(before, *_SERVING_HEALTH)
    new = _listeners(after, *_SERVING_HEALTH)
    # The kubelet has no client certificate, and metrics URLs use the TLS settings of the client URLs.
    has_auth = is_same("client-cert-auth", after.get("client-cert-auth") or "false", "true")
    needs_certificate = has_auth or after.get("trusted-ca-file")
    reachable = [url for url in new if pod["spec"].get("hostNetwork") or not is_loopback(str(url))]
    usable = [url for url in reachable if url.scheme == "http" or not needs_certificate]
    for _, handler, target in list(_probes(container)):
        moved = _follow(target, old, new, usable if usable or target.scheme else reachable)
        if moved.scheme != target.scheme:
            handler["scheme"] = moved.scheme.upper()
        if moved.host != target.host:
            handler["host"] = moved.host
        if moved.port == target.port:
            continue
        ports = container.get("ports") or ()
        # Kubernetes rejects a pod that declares a host port twice.
        if all(port["containerPort"] != moved.port for port in ports):
            for port in ports:
                port |= {key: moved.port for key, value in port.items() if value == target.port}
        if (handler["port"], moved.port) not in [(port.get("name"), port["containerPort"]) for port in ports]:
            handler["port"] = moved.port


def _move_exec_probes(container: Mapping[str, Any], before: Changes, after: Changes) -> None:
    old = _listeners(before, *_SERVING_HEALTH)
    new = _listeners(after, *_SERVING_HEALTH)

    def follow(match: re.Match[str]) -> str:
        target = _parse(match[0])
        # The command may depend on the scheme and on the kind of listener.
        names = [name for name in _SERVING_HEALTH if any(u.serves(target) for u in _listeners(before, name))]
        moved = _follow(target, old, new, [u for u in _listeners(after, *names) if u.scheme == target.scheme])
        return match[0] if moved == target else str(moved)

    for kind in _KINDS:
        if handler := (container.get(f"{kind}Probe") or {}).get("exec"):
            handler["command"] = [_URL.sub(follow, word) for word in handler["command"]]


def _replace_scalars(text: str, node: Any, old: Any, new: Any) -> str:
    """Replace changed values in place, keeping comments. The caller must verify the result."""
    if old == new:
        return text
    if isinstance(node, yaml.ScalarNode):
        value = str(new) if not node.style and re.fullmatch(r"[\w.]+", str(new)) else json.dumps(new)
        return text[: node.start_mark.index] + value + text[node.end_mark.index :]
    is_mapping = isinstance(node, yaml.MappingNode)
    children = [(key.value, child) for key, child in node.value] if is_mapping else [*enumerate(node.value)]
    for key, child in reversed(children):
        text = _replace_scalars(text, child, old[key], new[key])
    separator = ", " if text[node.start_mark.index] == "{" else "\n" + " " * node.start_mark.column
    if not is_mapping:
        return text

    for key in sorted(new.keys() - old.keys()):
        first = node.value[0][0]
        at = first.start_mark.index
        name = json.dumps(key) if first.style else key
        text = f"{text[:at]}{name}: {json.dumps(new[key])}{separator}{text[at:]}"
    return text


def describe_moved_probes(before: str, after: str) -> Iterator[str]:
    """Yield a line for each new target of the probes. Yields nothing for files other than manifests."""
    kinds: dict[_Address, list[str]] = {}
    with suppress(ValueError, KeyError, TypeError, AttributeError):
        old = {kind: target for kind, _, target in _probes(etcd_container(load(before)))}
        for kind, _, target in _probes(etcd_container(load(after))):
            if target != old[kind]:
                kinds.setdefault(target, []).append(kind)
    for target, names in kinds.items():
        yield f"the pod's probes ({', '.join(names)}) move to {target}"
