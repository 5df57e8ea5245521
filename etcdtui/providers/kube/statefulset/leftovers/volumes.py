"""The PVCs that removed pods have left behind."""

from collections.abc import Callable, Iterator, Sequence

from etcdtui.model.leftovers import VOLUME, Leftover
from etcdtui.model.text import name_list
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.kube.statefulset.leftovers.objects import age_of
from etcdtui.providers.kube.statefulset.observe.resources import mounts_any
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.script import Script, script

_DATA_DIRECTORIES = Script(
    r"""
for mount; do
    for folder in "$mount" "$mount"/* "$mount"/*/* "$mount"/*/*/*; do
        [ ! -f "$folder/member/snap/db" ] || printf '%s\n' "$folder"
    done
done
"""
)


def other_data(
    mounts: Sequence[str], data_dir: str, leftovers: Sequence[str], run: Callable[[Sequence[str]], str]
) -> list[str]:
    """Return further directories with etcd's data on a pod's volumes, as after a change of data-dir."""
    found = run(script(_DATA_DIRECTORIES, *(mount.rstrip("/") for mount in mounts))).splitlines()
    listed = tuple(f"{path}/" for path in leftovers)
    return [path for path in found if path != data_dir and not f"{path}/".startswith(listed)]


def find_volumes(client: KubeProviderBase, node: str | None) -> Iterator[Leftover]:
    """Yield a leftover with all PVCs of each removed pod, or only of `node`. Raises ProviderError."""
    state = client.refresh_all()
    for pod in state.pods_with_pvcs():
        if pod in state.node_names or node not in (None, pod):
            continue

        claims = state.existing_pvcs(pod)
        age = age_of(state.known_pvcs()[claims[0]])
        yield Leftover(VOLUME, pod, f"pvc/{','.join(claims)}", age=age, needed=_reason_to_keep(client, pod))


def _reason_to_keep(client: KubeProviderBase, pod: str) -> str:
    state = client.state()
    claims = state.existing_pvcs(pod)
    delete = f"copy the data that you need, then run `{state.etcd.command('delete', 'pvc', *claims)}`"
    if state.foreign_pvcs(pod):
        return f"it holds the data of another cluster: {delete}"
    if len(claims) < len(state.etcd.pvc_names(pod)):
        return f"it cannot be read without the pod's other PVCs: {delete}"

    users = attempt(lambda: _pods_that_mount(client, claims))
    if isinstance(users, Unknown):
        return f"a pod may use it ({users.reason})"
    return f"pod {name_list(users)} uses it" if users else ""


def _pods_that_mount(client: KubeProviderBase, claims: Sequence[str]) -> list[str]:
    """Search the whole namespace. etcdtui's helper pods do not count."""
    reader = client.reader()
    pods = reader.api.get(f"{reader.core}/pods")["items"]
    users = {pod["metadata"]["name"] for pod in pods if mounts_any(pod, claims)}
    return sorted(users - client.helpers().keys())
