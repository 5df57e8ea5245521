"""Identifies a static pod, and finds its logs among those of other pods."""

import re
from collections.abc import Iterable
from typing import NamedTuple

from etcdtui.providers.script import Script

LIST_LOGS = Script('ls -td -- "$1/$2_$3"-*/"$4"/*.log 2>/dev/null', needs="ls")
POD_LOGS = "/var/log/pods"
_LOG = re.compile(r".*/([^/_]+)_([^/_]+)_([^/_]+)/([^/]+)/(\d{1,9})\.log")


class PodLog(NamedTuple):
    """The log of one run of a container: ``NAMESPACE_NAME-NODE_UID/CONTAINER/RESTARTS.log``."""

    path: str
    node: str
    uid: str
    restarts: int


class PodName(NamedTuple):
    """A container of a static pod, as its manifest names it."""

    name: str = "etcd"
    container: str = "etcd"
    namespace: str = "kube-system"
    uid: str = ""
    """Most manifests leave the UID to the kubelet."""
    siblings: tuple[str, ...] = ()
    """The names of the other static pods in the namespace."""

    def logs_among(self, paths: Iterable[str]) -> list[PodLog]:
        """Return the container's logs, also those of earlier versions of the manifest, in the given order."""
        logs = []
        prefix = f"{self.name}-"
        for match in filter(None, map(_LOG.fullmatch, paths)):
            namespace, name, uid, container, restarts = match.groups()
            # A pod from the API server has a UUID, and anyone who may create one can choose its name.
            is_static = uid == self.uid or "-" not in uid
            is_same_container = (namespace, container) == (self.namespace, self.container)
            if is_same_container and is_static and name.startswith(prefix):
                logs.append(PodLog(match[0], name[len(prefix) :], uid, int(restarts)))
        nodes = {log.node for log in logs}
        longer = [f"{name[len(prefix) :]}-" for name in self.siblings if name.startswith(prefix)]

        def is_other_pod(node: str) -> bool:
            """``etcd-events-n1`` is the pod etcd-events on n1, unless the node is named events-n1."""
            is_sibling = any(node.startswith(rest) and rest + node not in nodes for rest in longer)
            return is_sibling or any(node.endswith(f"-{other}") for other in nodes)

        return [log for log in logs if not is_other_pod(log.node)]

    def current_logs(self, newest_first: Iterable[str], running_uid: str = "") -> list[str]:
        """Return the logs of the running pod, or else of the last one that ran. The last run comes last."""
        logs = self.logs_among(newest_first)
        uids = [log.uid for log in logs]
        uid = running_uid or (self.uid if self.uid in uids else "".join(uids[:1]))
        return [log.path for log in sorted(logs, key=lambda log: log.restarts) if log.uid == uid]
