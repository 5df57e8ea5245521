"""Pulls an etcd image onto the members' Kubernetes nodes, by running ``etcd --version`` in temporary pods."""

import re

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.notes import StepResult, warning
from etcdtui.model.text import plural, sanitize
from etcdtui.polling import attempts
from etcdtui.providers.kube.connection.api import TIMEOUT, ApiError, Json
from etcdtui.providers.kube.statefulset.data.helper_pod import ETCD, TOOLS_LIMITS, TOOLS_REQUESTS, helper_pod
from etcdtui.providers.kube.statefulset.observe.state import is_ready
from etcdtui.providers.kube.statefulset.observe.volumes import DataPlace
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL, KubeProviderBase
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import report_progress
from etcdtui.suggestions import Option

PULL_TIMEOUT = 300.0


def _hint() -> str:
    other_image = f"name an image that exists with {Option('image')}"
    return f"no member was stopped; {other_image}, or check the imagePullSecrets"


class _NotChecked(ProviderError):
    """The temporary pod cannot run, for a reason other than its image."""


def plan_pull(client: KubeProviderBase, image: str, version: str) -> Operation:
    """See `Pods.plan_pull`. The requests depend on the pods that are ready at that time."""
    summary = (
        f"run `etcd --version` of {sanitize(image, 200)} in a temporary pod on each member's Kubernetes node"
    )
    return Operation(summary, lambda: _pull(client, image, version))


def _pull(client: KubeProviderBase, image: str, version: str) -> StepResult | str:
    reader = client.reader()
    data = reader.api.get(reader.set_path)
    # The kubelet of a pod that is not ready may be down. Without any ready pod, the scheduler picks a node.
    machines = sorted({pod["spec"]["nodeName"] for pod in reader.pods().values() if is_ready(pod)}) or [""]
    created: list[Json] = []
    try:
        for machine in machines:
            pod = _create(client, _manifest(data, machine), image)
            created.append(pod)
        for pod in created:
            _check_output(_wait_for_output(client, pod["metadata"]["name"], image), image, version)
    except _NotChecked as error:
        text = f"{sanitize(image, 200)} was not checked"
        return StepResult(text, (warning(f"{text}: {error.message}"),))
    finally:
        for pod in created:
            with suppress(ApiError):
                reader.api.delete(client.pod_path(pod["metadata"]["name"]), gracePeriodSeconds=0)
    return f"pulled {sanitize(image, 200)} on {plural(len(machines), 'Kubernetes node')}"


def _manifest(data: Json, machine: str) -> Json:
    """Return a small helper pod without volumes that prints the version of the current image."""
    pod = helper_pod(data, data["metadata"]["name"], DataPlace("", "", ()), "")
    pod["metadata"]["generateName"] = f"{pod['metadata'].pop('name')}-pull-"
    pod["spec"]["nodeName"] = machine
    resources = {"requests": TOOLS_REQUESTS, "limits": TOOLS_LIMITS}
    pod["spec"]["containers"][0] |= {"command": ["etcd", "--version"], "resources": resources}
    return pod


def _create(client: KubeProviderBase, pod: Json, image: str) -> Json:
    api = client.reader().api
    path = f"{client.reader().core}/pods"
    try:
        # If the pod is rejected even with the current image, the cause is a permission, a quota or a policy.
        api.post(f"{path}?dryRun=All", pod)
    except ApiError as error:
        if error.status not in (400, 403, 422):
            raise
        raise _NotChecked(error.message) from None
    pod["spec"]["containers"][0]["image"] = image
    try:
        return api.post(path, pod)
    except ApiError as error:
        raise ProviderError(f"Kubernetes rejects {sanitize(image, 200)}: {error.message}", _hint()) from None


def _wait_for_output(client: KubeProviderBase, name: str, image: str) -> str:
    api = client.reader().api
    path = client.pod_path(name)
    what = sanitize(image, 300)
    for _ in attempts(PULL_TIMEOUT, OBJECT_POLL_INTERVAL):
        pod = api.get(path)
        status = pod.get("status") or {}
        what = sanitize(f"{image} on {pod['spec'].get('nodeName') or 'any Kubernetes node'}", 300)
        state = {c["name"]: c["state"] for c in status.get("containerStatuses") or ()}.get(ETCD, {})
        waiting = state.get("waiting") or {}
        if "Image" in waiting.get("reason", ""):
            reason = sanitize(waiting.get("message") or waiting["reason"], 400)
            raise ProviderError(f"cannot pull {what}: {reason}", _hint())
        if "terminated" in state:
            with suppress(ApiError):
                lines = api.lines(f"{path}/log", {"container": ETCD, "limitBytes": "4096"}, TIMEOUT)
                return b"\n".join(lines).decode(errors="replace")
            return ""
        if status.get("phase") == "Failed":
            raise _NotChecked(sanitize(status.get("message", "the kubelet rejected the pod"), 200))
        if waiting.get("reason") == "CreateContainerConfigError":
            raise ProviderError(f"cannot run {what}: {sanitize(waiting.get('message', ''), 400)}", _hint())
        report_progress(f"pulling {what}")
    raise ProviderError(f"{what} was not pulled within {PULL_TIMEOUT:g} s", "no member was stopped; retry")


def _check_output(output: str, image: str, version: str) -> None:
    """Raise ProviderError if the image has another etcd. An image without etcd on its PATH passes."""
    hint = f"no member was stopped; name another image with {Option('image')}"
    if "exec format error" in output:
        raise ProviderError(f"{sanitize(image, 200)} is built for another CPU architecture", hint)
    if (found := re.search(r"etcd Version: (\S+)", output)) and found[1] != version:
        raise ProviderError(f"{sanitize(image, 200)} contains etcd {sanitize(found[1])}, not {version}", hint)
