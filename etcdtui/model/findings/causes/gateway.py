"""Finds a member that serves gRPC, but whose HTTP API fails, hangs or is disabled."""

from http import HTTPStatus

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.incident import Cause, Incident
from etcdtui.model.findings.causes.links import own_link
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import Trait, has_trait
from etcdtui.model.health import Remedy
from etcdtui.model.observed.network import Layer
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.text import name_list

_GATEWAY = "enable-grpc-gateway"
_STREAMS = "max-concurrent-streams"
_FIXED_STREAMS = 250
"""The limit with TLS in the versions that lack the setting."""


def failing(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report an error of the HTTP API, unless the check of the member's certificates explains it."""
    link = own_link(incident, row)
    certificates = incident.with_code(Code.CERTIFICATE_BREAKS_GATEWAY)
    if link.failed is not Layer.HTTP_API or any(row.name in finding.members for finding in certificates):
        return None

    step = f"let {row.name} connect to its own listen-client-urls"
    if row.endpoint.startswith("https://"):
        step += ", and accept its own server certificate as a client certificate (clientAuth)"
    text = f"{row.name} serves gRPC, but its HTTP API fails: {link.detail}"
    return Cause(Code.HTTP_API_FAILS, "", (), text, steps=(step,), is_warning=True)


def hanging(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report reads that keep timing out, unless a finding says why the whole member is slow."""
    if not incident.node(row).http_hangs or not incident.serves(row):
        return None
    if cause := _out_of_streams(incident, row):
        return cause

    for finding in incident.findings:
        if finding.is_problem and row.name in finding.members and has_trait(finding, Trait.SLOWS):
            return None

    step = (
        f"check whether watches or locks over HTTP use up {_STREAMS}, "
        "and whether etcd can connect to its own listen-client-urls"
    )
    return Cause(
        Code.HTTP_API_HANGS,
        f"hangs {row.name}",
        (),
        f"{row.name} serves gRPC, but requests to its HTTP API hang",
        steps=(on_node(row.name, step),),
        is_warning=True,
        proof="a read timed out twice, while /version answered on the same port",
    )


def _out_of_streams(incident: Incident, row: EndpointRow) -> Cause | None:
    configured = incident.value_of(row, _STREAMS) or ""
    remedies: tuple[Remedy, ...] = ()
    if configured.isdecimal():
        limit = int(configured)
        source = f"{_STREAMS}={limit}"
        step = f"remove {_STREAMS}, and restart the members one at a time"
        remedies = (Remedy("settings-unset", options=(("names", _STREAMS),)),)
    elif _has_fixed_limit(row):
        limit = _FIXED_STREAMS
        source = f"the {limit} streams that its etcd version allows"
        step = f"upgrade etcd: from 3.4.20 and 3.5.5, {_STREAMS} is unlimited by default"
    else:
        return None

    measures = incident.state.measures.get(row.endpoint)
    if measures is None or not 0 < limit <= (measures.watchers or 0):
        return None

    return Cause(
        Code.HTTP_API_HANGS,
        f"hangs {row.name}",
        (),
        f"the HTTP API of {row.name} hangs: watches have used up {source}",
        "All HTTP clients share one internal gRPC connection, and each watch holds one of its streams.",
        (step,),
        remedies=remedies,
        is_warning=True,
        proof=f"a read timed out twice, and its metrics count {measures.watchers:.0f} watchers",
    )


def _has_fixed_limit(row: EndpointRow) -> bool:
    version = parse_version(row.reading.answer.version) if row.reading.answer else None
    if not version or not row.endpoint.startswith("https://"):
        return False
    return version < (3, 4, 20) or (3, 5, 0) <= version < (3, 5, 5)


def disabled(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a disabled HTTP API. Warn only if a default has disabled it on some of the members."""
    statuses = {other.name: answer[0] for other in incident.rows if (answer := incident.node(other).http_api)}
    without_api = [name for name, status in statuses.items() if status == HTTPStatus.NOT_FOUND]
    if row.name not in without_api:
        return None

    settings = incident.settings(row)
    is_switched_off = _GATEWAY in settings.values or "listen-client-http-urls" in settings.values
    members_differ = len(without_api) < len(statuses)
    if not members_differ and (is_switched_off or not settings.is_complete):
        return None

    reason = "Patroni and APISIX need it."
    if not is_switched_off:
        reason += " With a configuration file, older etcd versions disable it by default."

    enable = Remedy("settings-set", options=(("settings", f"{_GATEWAY}=true"),))
    return Cause(
        Code.HTTP_API_DISABLED,
        _GATEWAY,
        (),
        f"the HTTP API of {name_list(without_api)} returns 404: {_GATEWAY} is off",
        reason,
        (f"set {_GATEWAY}=true, and restart the members one at a time",),
        remedies=(enable,) if members_differ else (),
        is_warning=True,
        is_advice=is_switched_off or not members_differ,
    )
