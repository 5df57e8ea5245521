"""`Inspector.comebacks` for hosts. The checks of one moment share its reads."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial

from etcdtui.model.cluster import ClusterState
from etcdtui.model.observed.mounts import NodeStorage
from etcdtui.model.state.comeback import Comeback
from etcdtui.providers.base import Provider
from etcdtui.providers.settings.comebacks import read_comebacks
from etcdtui.providers.ssh.host.detect.mounts import host_storage
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.shared_reads import read_shared


def host_comebacks(
    provider: Provider, host_of: Callable[[str], EtcdHost], names: Sequence[str], state: ClusterState
) -> Mapping[str, Comeback]:
    def storage(name: str) -> NodeStorage:
        host = host_of(name)
        return read_shared(host, "storage", partial(host_storage, host))

    def start_obstacle(name: str) -> str:
        return host_of(name).service.start_obstacle()

    return read_comebacks(provider, names, state, start_obstacle=start_obstacle, storage=storage)
