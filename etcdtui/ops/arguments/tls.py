"""Arguments for turning on TLS."""

from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.certs import NewFiles


class FirstFiles(NewFiles, frozen=True, omit_defaults=True):
    """The first certificates of a node: the supplied `leaves`, or else new ones from the profile's CA."""

    directory: str = ""
    roles: tuple[str, ...] = ()
    """Each is the name of a certificate's file, without its ending."""
    ca: str = ""
    """The supplied CAs, or the profile's CA if it has existed at the review. In PEM format."""
    member: str = ""
    hosts: tuple[str, ...] = ()


class NoPlainClients(CheckArgs, frozen=True):
    name = "no-plain-clients"
    nodes: tuple[str, ...]
