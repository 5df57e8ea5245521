"""Logs in as etcd's root without its password, for an operator who has the key of the client CA.

With ``client-cert-auth``, etcd takes the user from the certificate. That certificate stays in memory.
"""

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from etcdtui.errors import GuardRefused, NodeError, os_errors
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.state.client_access import ROOT, ApiClient
from etcdtui.ops.actions.certs.inventory import HERE, File, InputRefused, Inventory
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context
from etcdtui.providers.capabilities import settings_of
from etcdtui.providers.certs.issue import common_name, reissue, sign_with
from etcdtui.providers.certs.parse import load, trust_anchor
from etcdtui.suggestions import Command
from etcdtui.user_files import read_user_file


def _needs_password(reason: str) -> InputRefused:
    command = Command("allow-api-servers", flags=("--password-file", "FILE"), options=(("password", ""),))
    return InputRefused(f"only root can create users, and {reason}", "give root's password", command=command)


def find_ca_key(request: Request, client: ApiClient) -> list[str]:
    """Return the node and path of the key that signed a client's certificate. Raises InputRefused."""
    try:
        inventory = Inventory(request)
    except GuardRefused as error:
        raise _needs_password(error.message) from None

    ca = trust_anchor(load(client.certificate)[:1], load(client.trusted))
    if ca is None or (key := inventory.key_of(ca, client.node)) is None:
        raise _needs_password("the key of etcd's CA was not found")
    return list(key)


def dial_as_root(context: Context, node: str, ca_key: Sequence[str]) -> EtcdWriter:
    """Connect to a node's member with a certificate for root that is otherwise like the API server's."""
    provider = context.provider
    key = File(*ca_key)
    row = context.state().row_of_node(node)
    client = provider.inspector.api_client(node) if provider.inspector.api_client is not None else None
    if client is None or row is None or provider.control_planes is None:
        raise NodeError(f"{node}: its API server was not found", "make a new plan", final=True)

    chain = load(client.certificate)[:1]
    if (ca := trust_anchor(chain, load(client.trusted))) is None:
        raise NodeError(
            f"{node}: the certificate of its API server has changed", "make a new plan", final=True
        )

    if key.node == HERE:
        with os_errors(NodeError, str(key)):
            sign = partial(sign_with, read_user_file(Path(key.path)))
    else:
        sign = partial(settings_of(provider).sign_with, key.node, key.path)

    pair = reissue(chain[0], ca, sign, days=1, names=client.names or (), subject=common_name(ROOT))
    return provider.control_planes.dial_as(row.endpoint, pair.cert, pair.key)
