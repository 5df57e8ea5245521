"""Reads the v2 keys of a running cluster for a backup.

The API is fast, and every profile can reach it. It hides users and names that start with an underscore, so a
member's files are replayed if they have those.
"""

from http import HTTPStatus

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NotPermitted
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.v2_store import V2Store, is_unused
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.releases.versions import may_have_v2_api
from etcdtui.model.state.quorum import is_healthy_voter
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.ops.shared.backups.save_snapshot import status_of
from etcdtui.ops.shared.backups.snapshots import directory_for
from etcdtui.ops.shared.backups.v2_file import V2Keys
from etcdtui.ops.shared.recovery.v2_keys import is_enabled, read_newest
from etcdtui.ops.shared.saving.agreement import Reader
from etcdtui.providers.base import Provider
from etcdtui.tasks import parallel

_TIMEOUT = 30.0
_PROBE_TIMEOUT = 3.0


def read_v2_keys(reader: Reader, provider: Provider, state: ClusterState, row: EndpointRow) -> V2Keys:
    """Return the v2 store, and what it may lack. It counts as unused if no voter serves the API."""
    if not may_have_v2_api(status_of(row).version):
        return V2Keys()

    listed = None
    problem = ""
    try:
        listed = reader(row.endpoint).v2_store(state.scaled(_TIMEOUT))
        if listed is None:
            if (serving := _other_serving(reader, state, row)) is None:
                return V2Keys()
            row = serving
            listed = reader(row.endpoint).v2_store(state.scaled(_TIMEOUT))
    except EtcdtuiError as error:
        if not isinstance(error, NotPermitted) and _is_turned_off(provider, row):
            return V2Keys()
        problem = error.message

    if not problem and _has_users(reader(row.endpoint), state):
        problem = "the API does not list its users, or the keys that need their login"
    if row.node and provider.data and not provider.inspector.needs_helper_pod:
        return _completed_from_files(provider, state, row.node.name, listed, problem)
    return _result(listed, problem)


def _result(store: V2Store | None, problem: str) -> V2Keys:
    text = f"v2 keys may be missing from this backup: {sanitize(problem, 300)}" if problem else ""
    return V2Keys(None if store is None or is_unused(store) else store, text)


def _completed_from_files(
    provider: Provider, state: ClusterState, node: str, listed: V2Store | None, problem: str
) -> V2Keys:
    has_more = bool(problem)
    # An account that cannot read the files sees as much as a profile without hosts.
    with suppress(EtcdtuiError):
        if not has_more and provider.data:
            files = provider.data.data_files(node)
            has_more = files.may_have_v2(hidden=True) and bool(files.list())
    if not has_more:
        return _result(listed, "")

    try:
        data = read_newest(provider, [node], directory_for(state.name))
    except EtcdtuiError as error:
        return _result(listed, problem or error.message)
    if data is None:
        return _result(listed, "")
    # The WAL of a running member can end in the middle of an entry, so `data.problem` does not count.
    return _result(data.store, "") if data.is_whole else _result(listed, data.problem)


def _other_serving(reader: Reader, state: ClusterState, row: EndpointRow) -> EndpointRow | None:
    """The API can be enabled on only some members. All of them have the store."""

    def serves(other: EndpointRow) -> bool:
        with suppress(EtcdtuiError):
            status, _ = reader(other.endpoint).http_request("/v2/keys", None, state.scaled(_PROBE_TIMEOUT))
            return status in (HTTPStatus.OK, HTTPStatus.UNAUTHORIZED)
        return False

    others = [other for other in state.voters if other is not row and is_healthy_voter(state, other)]
    answers = parallel("v2 API", serves, others)
    return next((other for other, answer in zip(others, answers, strict=True) if answer), None)


def _is_turned_off(provider: Provider, row: EndpointRow) -> bool:
    has_settings = provider.inspector.node_config is not None
    return has_settings and row.node is not None and is_enabled(provider, row.node.name) is False


def _has_users(api: EtcdReader, state: ClusterState) -> bool:
    with suppress(EtcdtuiError, ValueError, KeyError, TypeError):
        _, text = api.http_request("/v2/auth/enable", None, state.scaled(_PROBE_TIMEOUT))
        return bool(read_json(text.encode())["enabled"])
    return False
