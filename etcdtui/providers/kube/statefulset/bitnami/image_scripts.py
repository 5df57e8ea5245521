"""Reads the scripts of an image from a running pod. Only planning and plans do this, never a poll."""

from collections.abc import Sequence

from etcdtui.errors import ExecTimedOut, NodeError
from etcdtui.etcd.etcdctl import EtcdctlResult
from etcdtui.model.cluster import RunState
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.connection.websocket import execute
from etcdtui.providers.kube.statefulset.bitnami.scripts import code_of
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, pod_state
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.script import Script, script

EXEC_TIMEOUT = 30.0
_PRINT_SCRIPTS = Script(
    """
# shellcheck disable=SC2048
for path in $*; do
    [ -f "$path" ] || continue
    case $path in *.sh) ;; *) [ "$(head -c 2 "$path")" = '#!' ] || continue ;; esac
    cat "$path" && echo || exit
done
""",
    needs="cat head",
)
"""Prints the scripts among the files that match the patterns. Binaries and credentials are skipped."""


def running_containers(state: StatefulSetState) -> dict[str, Json]:
    """Return the spec of each running etcd container, by pod. It can differ from the template."""
    return {
        name: container
        for name, pod in state.pods.items()
        for container in pod["spec"]["containers"]
        if container["name"] == state.etcd.container
        and pod_state(pod, container["name"]).run_state is RunState.RUNNING
    }


class ImageScripts:
    """Reads scripts, and caches them per image."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client
        self._cache: dict[tuple[str, ...], str] = {}

    def read(self, image: str, paths: Sequence[str]) -> str:
        """Return the scripts at these paths as one text without comments.

        Raises ProviderError if they are not cached, and no running pod with this image can print them.
        """
        key = (image, *paths)
        error = NodeError("no pod with this image is running")
        for pod, container in running_containers(self._client.state()).items():
            if key in self._cache or container["image"] != image:
                continue
            try:
                result = self.run(pod, _PRINT_SCRIPTS, *paths)
                if result.code:
                    raise NodeError(f"{pod}: cat exited with code {result.code}")
                self._cache[key] = code_of(result.out)
            except NodeError as failure:
                error = failure
        if key not in self._cache:
            raise error
        return self._cache[key]

    def run(self, pod: str, text: Script, *args: str) -> EtcdctlResult:
        """Run a shell script in a pod's etcd container. Raises ProviderError; NodeError if the pod fails."""
        try:
            return execute(self._client.container(pod), script(text, *args), EXEC_TIMEOUT)
        except ExecTimedOut as error:
            raise NodeError(error.message) from None
        except ApiError as error:
            # The container has just exited, or its kubelet is unreachable.
            if error.status not in (400, 404, 500, 502, 503):
                raise
            raise NodeError(f"{pod}: {error.message}") from None
