"""Generates the etcd settings for a new cluster's members, as a configuration file or as flags."""

import hashlib
import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

from etcdtui.model.bootstrap.plan import (
    CLIENT_TLS,
    METRICS_PORT,
    PEER_PORT,
    PEER_TLS,
    Bootstrap,
    Discovery,
    HostsBootstrap,
    KubeBootstrap,
    MemberPlan,
    Tls,
    other_settings,
)
from etcdtui.model.settings.setting import FILE_KEYS
from etcdtui.model.state.advertised import CLIENT_PORT, parse_ip

Settings = Mapping[str, Any]
"""Settings by their configuration file names. The two transport security settings are nested mappings."""

_UNIQUE = re.compile("-[0-9a-f]{8}")

KUBE_TLS = "/etc/etcd-tls"
"""The directory in a pod where the ``server`` and ``peer`` Secrets are mounted."""


def token_of(plan: HostsBootstrap | KubeBootstrap, cluster: str) -> str:
    """Return the configured initial cluster token, or else derive one from the cluster name and members."""
    if plan.token:
        return plan.token
    if isinstance(plan, KubeBootstrap):
        return cluster
    table = json.dumps([[m.name, m.dialed, m.client_port, m.peer_port] for m in plan.members])
    return f"{cluster}-{hashlib.sha256(table.encode()).hexdigest()[:8]}"


def is_token_of(token: str, planned: str) -> bool:
    """Return whether a cluster token is the planned token or was derived from it by `unique_token`."""
    return token == planned or bool(_UNIQUE.fullmatch(token.removeprefix(planned)))


def unique_token(planned: str, number: int) -> str:
    """Return a token that is unique to one bootstrap, because cluster and member IDs derive from it."""
    return f"{planned}-{number:08x}"


# -- URLs --------------------------------------------------------------------------------------


def client_url(plan: Bootstrap, member: MemberPlan) -> str:
    return f"{_scheme(plan)}://{member.dialed}:{member.client_port}"


def peer_url(plan: Bootstrap, member: MemberPlan) -> str:
    return f"{_scheme(plan)}://{member.dialed}:{member.peer_port}"


def initial_cluster(plan: HostsBootstrap) -> str:
    return ",".join(f"{member.name}={peer_url(plan, member)}" for member in plan.members)


def _scheme(plan: Bootstrap) -> str:
    return "http" if plan.tls is Tls.NONE else "https"


def _listen(plan: Bootstrap, member: MemberPlan, port: int, *, local: bool) -> str:
    """Return the listen URLs. etcd requires an IP address, so a host name is replaced by 0.0.0.0."""
    scheme = _scheme(plan)
    host = member.dialed.strip("[]")
    if (address := parse_ip(host)) is None:
        return f"{scheme}://0.0.0.0:{port}"
    urls = [f"{scheme}://{member.dialed}:{port}"]
    if local and not address.is_loopback:
        urls.append(f"{scheme}://127.0.0.1:{port}")
    return ",".join(urls)


# -- hosts -------------------------------------------------------------------------------------


def data_dir(plan: HostsBootstrap, member: MemberPlan) -> str:
    return plan.data_dir.replace("{name}", member.name).rstrip("/")


def config_file(plan: HostsBootstrap, member: MemberPlan) -> str:
    return f"{plan.config_dir.rstrip('/')}/{member.name}.yaml"


def tls_dir(plan: HostsBootstrap, member: MemberPlan) -> str:
    return f"{plan.config_dir.rstrip('/')}/tls/{member.name}"


def host_settings(
    plan: HostsBootstrap, member: MemberPlan, cluster: str, *, bootstrapped: bool, token: str = ""
) -> Settings:
    """Return the settings of a member on a host.

    Args:
        cluster: the profile's name.
        bootstrapped: whether the cluster already exists. If so, ``initial-cluster`` lists only this member.
            After a data loss, etcd then finds no peers and exits instead of voting under its old identity.
        token: the token of this bootstrap; defaults to `token_of`.
    """
    out: dict[str, Any] = {
        "name": member.name,
        "data-dir": data_dir(plan, member),
        "listen-peer-urls": _listen(plan, member, member.peer_port, local=False),
        "listen-client-urls": _listen(plan, member, member.client_port, local=True),
        "initial-advertise-peer-urls": peer_url(plan, member),
        "advertise-client-urls": client_url(plan, member),
        "initial-cluster-token": token or token_of(plan, cluster),
        "initial-cluster-state": "existing" if bootstrapped else "new",
        **(
            {"initial-cluster": f"{member.name}={peer_url(plan, member)}"}
            if bootstrapped
            else _discovery(plan, cluster)
        ),
        "logger": "zap",
        **_transports(plan.tls, tls_dir(plan, member), tls_dir(plan, member)),
    }
    return {**out, **other_settings(plan)}


def _discovery(plan: HostsBootstrap, cluster: str) -> dict[str, Any]:
    discovery = plan.discovery
    if discovery.by is Discovery.SRV:
        return {"discovery-srv": discovery.domain.rstrip(".")}
    if discovery.by is Discovery.SERVICE and discovery.url:
        return {"discovery": discovery.url}
    if discovery.by is Discovery.SERVICE:
        token = discovery.token or token_of(plan, cluster)
        return {"discovery-config": {"client": {"endpoints": list(discovery.endpoints)}, "token": token}}
    return {"initial-cluster": initial_cluster(plan)}


def _transports(tls: Tls, server: str, peer: str) -> dict[str, Any]:
    """Return the TLS settings for the client and peer listeners."""
    if tls is Tls.NONE:
        return {}
    if tls is Tls.AUTO:
        return {CLIENT_TLS: {"auto-tls": True}, PEER_TLS: {"auto-tls": True}}
    return {CLIENT_TLS: _files(server, "server"), PEER_TLS: _files(peer, "peer")}


def _files(folder: str, kind: str) -> dict[str, Any]:
    return {
        "cert-file": f"{folder}/{kind}.pem",
        "key-file": f"{folder}/{kind}-key.pem",
        "trusted-ca-file": f"{folder}/{kind}-ca.pem",
        "client-cert-auth": True,
    }


def srv_records(plan: HostsBootstrap) -> tuple[str, ...]:
    """Return the DNS records that ``--discovery-srv`` needs, in zone file format.

    The targets must be the host names that the members advertise, because SRV records cannot hold IP
    addresses.
    """
    ssl = "" if plan.tls is Tls.NONE else "-ssl"
    domain = plan.discovery.domain.rstrip(".")
    lines = []
    for service, port in (("server", "peer_port"), ("client", "client_port")):
        for member in plan.members:
            target = f"{member.dialed.rstrip('.')}."
            lines.append(
                f"_etcd-{service}{ssl}._tcp.{domain}. 300 IN SRV 0 0 {getattr(member, port)} {target}"
            )
    return tuple(lines)


# -- Kubernetes --------------------------------------------------------------------------------


def pod_settings(
    plan: KubeBootstrap, pod: str, pods: Sequence[str], service: str, cluster: str, *, bootstrapped: bool
) -> Settings:
    """Return the settings of a member in a pod.

    Args:
        pods: the names of all pods.
        service: the fully qualified DNS name of the headless Service.
        cluster: the cluster name, used for the token.
        bootstrapped: see `host_settings`.
    """
    scheme = _scheme(plan)
    others = [pod] if bootstrapped else pods
    out: dict[str, Any] = {
        "name": pod,
        "data-dir": "/var/lib/etcd/data",
        "listen-peer-urls": f"{scheme}://0.0.0.0:{PEER_PORT}",
        "listen-client-urls": f"{scheme}://0.0.0.0:{CLIENT_PORT}",
        # Kubernetes probes use this port, because they cannot present a client certificate.
        "listen-metrics-urls": f"http://0.0.0.0:{METRICS_PORT}",
        "initial-advertise-peer-urls": f"{scheme}://{pod}.{service}:{PEER_PORT}",
        "advertise-client-urls": f"{scheme}://{pod}.{service}:{CLIENT_PORT}",
        "initial-cluster-token": token_of(plan, cluster),
        "initial-cluster-state": "existing" if bootstrapped else "new",
        "initial-cluster": ",".join(f"{name}={scheme}://{name}.{service}:{PEER_PORT}" for name in others),
        "logger": "zap",
        **_transports(plan.tls, f"{KUBE_TLS}/server", f"{KUBE_TLS}/peer"),
    }
    for transport, kind in ((CLIENT_TLS, "server"), (PEER_TLS, "peer")):
        if transport in out:
            out[transport] |= _secret_files(f"{KUBE_TLS}/{kind}")
    return {**out, **other_settings(plan)}


def _secret_files(folder: str) -> dict[str, str]:
    """Return the file paths of a ``kubernetes.io/tls`` Secret with a CA, using cert-manager's key names."""
    return {
        "cert-file": f"{folder}/tls.crt",
        "key-file": f"{folder}/tls.key",
        "trusted-ca-file": f"{folder}/ca.crt",
    }


# -- output formats ----------------------------------------------------------------------------


def as_yaml(settings: Settings) -> str:
    """Return the settings as a configuration file.

    All strings are quoted. Otherwise etcd would parse a token like 12e45 as a number and refuse to start.
    """
    lines = []
    for key, value in settings.items():
        if isinstance(value, Mapping) and value:
            lines += [f"{_name(key)}:", *(f"  {_name(k)}: {json.dumps(inner)}" for k, inner in value.items())]
        else:
            lines.append(f"{_name(key)}: {json.dumps(value)}")
    return "\n".join(lines) + "\n"


def _name(key: object) -> str:
    return str(key) if re.fullmatch(r"[a-z][\w-]+", str(key)) else json.dumps(str(key))


def as_flags(settings: Settings) -> tuple[str, ...]:
    out = []
    for key, value in settings.items():
        if key == "discovery-config":
            out.append(f"--discovery-endpoints={','.join(value['client']['endpoints'])}")
            out.append(f"--discovery-token={value['token']}")
        elif isinstance(value, Mapping):
            before = "peer-" if key == PEER_TLS else ""
            out += [_flag(f"{before}{name}", inner) for name, inner in value.items()]
        else:
            out.append(_flag(next((flag for flag in FILE_KEYS if FILE_KEYS[flag] == key), key), value))
    return tuple(out)


def _flag(name: str, value: object) -> str:
    text = str(value).lower() if isinstance(value, bool) else str(value)
    return f"--{name}={text}"
