"""The short name of a cluster without a profile, for screens and typed confirmations.

Files, alerts and JSON have the long name, which is made of the arguments that select the cluster.
"""

import re

from etcdtui.model.text import QUOTED

_ALREADY_SHORT = 16
MAX_LENGTH = 24
"""The width for a name in the header. A name without a part that can be left out stays longer."""
_EKS_PREFIX = re.compile(r"^arn:[^/]*:cluster/")
_GKE_CONTEXT = re.compile(r"gke_([^_]+)_[^_]+_(.+)")


def shorten(name: str) -> str:
    """Return a name such as ``10.0.0.11+2`` for ``op@10.0.0.11,op@10.0.0.12,op@10.0.0.13``.

    Args:
        name: hosts, endpoints or a context, and after slashes a container, or a namespace and a workload.
    """
    if len(name) <= _ALREADY_SHORT:
        return name
    if name.startswith(("/", "unix:", "unixs:")):
        sockets = name.split(",")
        return sockets[0].rpartition("/")[2] + _count_others(sockets) or name

    first, *details = _EKS_PREFIX.sub("", name).split("/")
    places = first.split(",")
    place = _without_defaults(places[0])
    # A label selector is too hard to type.
    details = [detail.partition(",")[0] for detail in details if re.fullmatch(r"[\w .,-]+", detail)]
    if len(details) > 1 and len("/".join((place, *details))) > MAX_LENGTH:
        del details[1:]

    ending = "/".join((_count_others(places), *details))
    return _without_domain(place, MAX_LENGTH - len(ending)) + ending or name


def shorten_stored(name: str) -> str:
    """Shorten the name in a record, which may be a profile's. Such a name has no comma and no slash."""
    return shorten(name) if {",", "/"} & set(name) else name


def with_short_name(text: str, name: str) -> str:
    """Return a text for the screen. Commands, the values of flags and paths keep the long name."""
    if not name or name not in text:
        return text

    pattern = rf"{QUOTED.pattern}|--[\w-]+ \S+|(?<![^\s(])(?P<name>{re.escape(name)})(?=[.,:;?)]*(?:\s|$))"
    return re.sub(pattern, lambda match: shorten(name) if match["name"] else match[0], text)


def _count_others(places: list[str]) -> str:
    return f"+{len(places) - 1}" if len(places) > 1 else ""


def _without_defaults(place: str) -> str:
    """Leave out the user, a default port, and the zone of a GKE context."""
    if context := _GKE_CONTEXT.fullmatch(place):
        return f"{context[1]}_{context[2]}"
    return re.sub(r":(22|2379)$", "", place.rpartition("@")[2])


def _without_domain(address: str, width: int) -> str:
    """Leave out the last labels of a host name until it fits. An IP address stays whole."""
    host, colon, port = address.partition(":")
    labels = host.split(".")
    if labels[-1].isdecimal():
        return address

    while len(labels) > 1 and len(".".join(labels) + colon + port) > width:
        labels.pop()
    return ".".join(labels) + colon + port
