"""Keeps Bitnami's start script from replacing a pod's data with an old snapshot.

With ``ETCD_DISASTER_RECOVERY=yes``, the script does that if too few of the other pods are healthy: after
all pods were stopped, and also during an alarm. It then leaves a marker, and the next pods do the same.
"""

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.formats import read_annotations, with_format
from etcdtui.model.notes import Note, task
from etcdtui.polling import wait_until
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.statefulset.bitnami.image_scripts import (
    EXEC_TIMEOUT,
    ImageScripts,
    running_containers,
)
from etcdtui.providers.kube.statefulset.bitnami.scripts import BITNAMI_SCRIPTS
from etcdtui.providers.kube.statefulset.observe.resources import DISASTER_RECOVERY, environment
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL, KubeProviderBase
from etcdtui.providers.script import Script

SUSPENDED = "etcdtui/disaster-recovery"
"""Annotation that records the value of `DISASTER_RECOVERY` while it is set to ``no``."""
_MARKER = "/snapshots/.disaster_recovery"
_IS_HEALTHY = f"{BITNAMI_SCRIPTS}/etcd/healthcheck.sh"
_IS_UNAFFECTED = Script(f"[ ! -e {_MARKER} ] && {_IS_HEALTHY}")
_END_RECOVERY = Script(f"{_IS_HEALTHY} && rm -f {_MARKER}", needs="rm")


class DisasterRecovery:
    """Turns the chart's disaster recovery off for the pods that a plan starts, and on again afterwards."""

    def __init__(self, client: KubeProviderBase, scripts: ImageScripts) -> None:
        self._client = client
        self._scripts = scripts

    def _enabling_value(self) -> str:
        """Return the value that enables it in the template; empty if it is off."""
        value = environment(self._client.state().etcd.template).get(DISASTER_RECOVERY, "")
        return value if value.lower() in ("yes", "true", "1") else ""

    def require_permission(self) -> None:
        """Raise ProviderError if `suspend` may be needed, but is forbidden."""
        if self._enabling_value():
            self._client.require_permissions(permissions.PATCH_SET)

    def remark(self) -> str:
        """Return the clause that names `suspend` at the end of a summary; empty if it is not needed."""
        return self._enabling_value() and (
            f"; unless the other pods are healthy, first set {DISASTER_RECOVERY}=no until all pods run, "
            "so that the start script does not restore an old snapshot"
        )

    def suspend(self, state: StatefulSetState, node: str = "") -> bool:
        """Turn it off before a pod starts, or all pods, unless the script will find healthy peers.

        Return whether the template may have changed since `state`, which was just read.
        """
        others = [name for name in state.node_names if name != node]
        if not (value := self._enabling_value()):
            return False
        # One of two members has no quorum without the other.
        if not (node and len(others) > 1 and self._succeeds(others, _IS_UNAFFECTED)):
            self._set("no", value)
        return True

    def resume(self) -> tuple[Note, ...]:
        """Turn it on again if all pods are healthy. Otherwise return a note for the operator."""
        if not (value := read_annotations(self._client.statefulset()).get(SUSPENDED)):
            return ()
        state = self._client.refresh_all()
        staying = [
            n for n in running_containers(state) if "deletionTimestamp" not in state.pods[n]["metadata"]
        ]
        if len(staying) < state.etcd.size or not self._succeeds(staying, _END_RECOVERY):
            text = (
                f"{DISASTER_RECOVERY} stays off until a plan finishes with all pods healthy. "
                "Do not run helm upgrade before then: "
                "starting pods would replace their data with the chart's last snapshot"
            )
            return (task(text),)
        self._set(str(value), None)
        return ()

    def _succeeds(self, pods: list[str], script: Script) -> bool:
        with suppress(ProviderError):
            return all(self._scripts.run(pod, script).code == 0 for pod in pods)
        return False

    def _set(self, value: str, previous: str | None) -> None:
        request = self._client.template_patch({"env": [{"name": DISASTER_RECOVERY, "value": value}]})
        self._client.patch_template(request, with_format({SUSPENDED: previous}))
        # Until the controller has seen the change, it recreates a deleted pod from the old template.
        reader = self._client.reader()
        if not wait_until(lambda: reader.read_set().revision, EXEC_TIMEOUT, OBJECT_POLL_INTERVAL):
            raise ProviderError("the StatefulSet controller does not react", "check kube-controller-manager")
