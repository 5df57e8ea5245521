"""Helper pods: temporary pods that mount the volumes of stopped etcd pods to work on their data."""

import hashlib
import json
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path, PurePosixPath
from typing import Any
from urllib.parse import urlsplit

from etcdtui.errors import NodeError, NotOffered, ProviderError, os_errors
from etcdtui.etcd.etcdctl import EtcdctlResult
from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.model.cluster import RunState
from etcdtui.model.settings.temporary import Place, temporary_flags
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.providers.kube.connection.api import ApiError, Json, api_errors
from etcdtui.providers.kube.connection.websocket import (
    STATUS,
    STDOUT,
    CommandNotFound,
    chunks,
    execute,
    exit_code,
    run_until,
)
from etcdtui.providers.kube.statefulset.data.data_dir_search import with_data_dir
from etcdtui.providers.kube.statefulset.observe.resources import (
    HELPER_POD_LABEL,
    command_of,
    container_of,
    matches,
)
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet, read_set
from etcdtui.providers.kube.statefulset.observe.state import pod_state
from etcdtui.providers.kube.statefulset.observe.volumes import DataPlace, place_of
from etcdtui.providers.kube.statefulset.provider_base import (
    OBJECT_POLL_INTERVAL,
    POD_TERMINATION_GRACE,
    KubeProviderBase,
)
from etcdtui.providers.kube.statefulset.settings.node_config import read_config
from etcdtui.providers.offline.archive import RestoreTool
from etcdtui.providers.offline.fence import FENCE, IS_FENCE, operator
from etcdtui.providers.offline.sole_member import READY, SHUTTING_DOWN
from etcdtui.providers.process_identity import current
from etcdtui.providers.progress import report_progress
from etcdtui.providers.script import Script, script
from etcdtui.providers.settings.node_config import settings_or_unknown

JsonView = Mapping[str, Any]

NODE_LABEL = "etcdtui/node"
"""Label that holds the node name, set together with `HELPER_POD_LABEL`.

No selector of the etcd objects matches these labels.
"""
SPEC_HASH_ANNOTATION = "etcdtui/made-for"
"""Annotation that holds a hash of the pod spec. An existing helper pod is reused only if the hash matches."""
CREATOR_ANNOTATION = "etcdtui/creator"
"""Annotation that identifies the process that has created a helper pod, as JSON."""
ETCD, TOOLS = "etcd", "tools"
"""Container names. The tools container exists only if `helper_image` is set."""
SCRATCH = "/etcdtui"
"""Scratch directory (emptyDir) that is deleted with the pod."""
PRIVATE_URLS = "http://127.0.0.1:12381", "http://127.0.0.1:12382"
"""The client and peer URL of an etcd that replays a WAL in a helper pod."""
HELPER_POD_TTL = 7200
"""activeDeadlineSeconds of a helper pod, so that Kubernetes terminates it even if etcdtui has exited."""
FENCE_VOLUME = Script(
    FENCE,
    'fence_volume() { mkdir -p -- "$1"; chmod 700 -- "$1" || :; fence "$@"; }\n',
    needs="chmod mkdir",
)
"""Like `FENCE`, for a data directory that may not exist yet."""
_FENCE_NEW = Script(IS_FENCE, FENCE_VOLUME, 'fence_volume "$1" "$1" "$2"')
_EXIT = Script('exit "$1"')
_PUT = Script(
    'umask 022; head -c "$1" >"$2.part" && [ "$(stat -c %s "$2.part")" -eq "$1" ] && mv "$2.part" "$2"',
    needs="head mv stat",
)
"""The size comes from stat, because BusyBox's wc reads the whole file."""
_DIGEST = Script('[ ! -e "$1" ] || sha256sum -- "$1"', needs="sha256sum")
_IDLE = Script(f"trap 'exit 0' TERM; sleep {HELPER_POD_TTL} & wait", needs="sleep")
IDLE_COMMAND = ("sh", "-c", str(_IDLE))
"""Command that keeps a container running so that we can exec into it."""
_COPIED_FIELDS = (
    "serviceAccountName", "imagePullSecrets", "securityContext", "nodeSelector", "tolerations",
    "priorityClassName", "schedulerName", "runtimeClassName",
)  # fmt: skip
"""Pod spec fields that are copied from the StatefulSet's template."""
TOOLS_REQUESTS = {"cpu": "10m", "memory": "32Mi"}
TOOLS_LIMITS = {"cpu": "1", "memory": "256Mi"}


class ReadFailed(NodeError):
    """A command has run in a pod, and could not read the volume."""


def name_of(node: str) -> str:
    """Return the name of a node's helper pod. It cannot collide with the name of a StatefulSet pod."""
    return f"{node}-etcdtui"


def helper_pod(
    data: JsonView,
    node: str,
    place: DataPlace,
    image: str,
    hosts: Iterable[str] = (),
    *,
    trial: bool = False,
) -> Json:
    """Return the manifest of a node's helper pod.

    Args:
        data: the StatefulSet's JSON.
        image: an image with a shell. Empty if the etcd image has a shell.
        hosts: hostnames to resolve to the helper pod itself. etcd restores a member only if the host of its
            peer URL resolves, and Kubernetes has no DNS record for a stopped pod.
        trial: mount an emptyDir instead of each PVC.
    """
    meta = data["metadata"]
    template = data["spec"]["template"]["spec"]
    spec: Json = {key: template[key] for key in _COPIED_FIELDS if template.get(key)}
    affinity = _affinity(data)
    names = sorted(set(hosts))
    spec |= {
        "restartPolicy": "Never",
        "activeDeadlineSeconds": HELPER_POD_TTL,
        "terminationGracePeriodSeconds": 2,
        "automountServiceAccountToken": False,
        "enableServiceLinks": False,
        **({"affinity": affinity} if affinity else {}),
        **({"hostAliases": [{"ip": "127.0.0.1", "hostnames": names}]} if names else {}),
        "containers": _containers(container_of(data), place, image),
        "volumes": [
            *(_volume(name, node, trial) for name in sorted({m["name"] for m in place.mounts})),
            {"name": "etcdtui", "emptyDir": {}},
        ],
    }
    digest = hashlib.sha256(json.dumps(spec, sort_keys=True).encode()).hexdigest()[:16]
    owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": meta["name"], "uid": meta["uid"]}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {
            "name": name_of(node),
            "namespace": meta["namespace"],
            "labels": {HELPER_POD_LABEL: meta["name"], NODE_LABEL: node},
            "annotations": {
                SPEC_HASH_ANNOTATION: digest,
                CREATOR_ANNOTATION: json.dumps(current().to_json()),
            },
            # Kubernetes deletes the helper with the StatefulSet, but does not count it as a replica.
            "ownerReferences": [owner],
        },
        "spec": spec,
    }


def _affinity(data: JsonView) -> Json:
    """Return the template's node affinity, and spread the helper pods like the pods.

    A new volume is bound where its helper pod runs, and its own pod must then be able to run there.
    """
    template = data["spec"]["template"]
    given = template["spec"].get("affinity") or {}
    labels = (template.get("metadata") or {}).get("labels") or {}
    helpers = {"matchLabels": {HELPER_POD_LABEL: data["metadata"]["name"]}}
    spread = dict[str, list[Json]]()
    for kind, rules in (given.get("podAntiAffinity") or {}).items():
        for rule in rules or ():
            term = rule.get("podAffinityTerm", rule)
            if matches(term.get("labelSelector"), labels):
                helper_term = {"labelSelector": helpers, "topologyKey": term["topologyKey"]}
                spread.setdefault(kind, []).append(
                    helper_term if term is rule else {**rule, "podAffinityTerm": helper_term}
                )
    parts = {"nodeAffinity": given.get("nodeAffinity"), "podAntiAffinity": spread}
    return {key: value for key, value in parts.items() if value}


def _volume(name: str, node: str, trial: bool) -> Json:
    if trial:
        return {"name": name, "emptyDir": {}}
    return {"name": name, "persistentVolumeClaim": {"claimName": f"{name}-{node}"}}


def _containers(etcd: JsonView, place: DataPlace, image: str) -> list[Json]:
    common = {
        "env": [{"name": "ETCDCTL_API", "value": "3"}],
        "volumeMounts": [*place.mounts, {"name": "etcdtui", "mountPath": SCRATCH}],
        **{key: etcd[key] for key in ("imagePullPolicy", "securityContext") if etcd.get(key)},
    }
    etcd_container = {
        "name": ETCD,
        "image": etcd["image"],
        "resources": etcd.get("resources") or {},
        **common,
    }
    if not image:
        return [{**etcd_container, "command": list(IDLE_COMMAND)}]
    small: Json = {
        "requests": TOOLS_REQUESTS,
        **({"limits": TOOLS_LIMITS} if etcd_container["resources"].get("limits") else {}),
    }
    tools = {**common, "name": TOOLS, "image": image, "resources": small, "command": list(IDLE_COMMAND)}
    return [{**etcd_container, "command": _idle_etcd(etcd)}, tools]


def _idle_etcd(container: JsonView) -> list[str]:
    """Return a command that runs an empty, unused etcd.

    It keeps the container alive in images without a shell.
    """
    command = command_of(container)
    binary = command[0] if command and PurePosixPath(command[0]).name == "etcd" else "etcd"
    place = Place(f"{SCRATCH}/idle", "http://127.0.0.1:12379", "http://127.0.0.1:12380")
    return [binary, *temporary_flags("idle", place)]


def pvc_of(data: JsonView, name: str, node: str) -> Json:
    """Return the PVC that the StatefulSet would create for a pod from the named volumeClaimTemplate."""
    template = next(c for c in data["spec"]["volumeClaimTemplates"] if c["metadata"]["name"] == name)
    labels = {
        **((template["metadata"].get("labels")) or {}),
        **((data["spec"].get("selector") or {}).get("matchLabels") or {}),
    }
    meta = {"name": f"{name}-{node}", "namespace": data["metadata"]["namespace"], "labels": labels}
    if template["metadata"].get("annotations"):
        meta["annotations"] = template["metadata"]["annotations"]
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": template["spec"]}


# -- pod status ----------------------------------------------------------------------------


def is_running(pod: JsonView) -> bool:
    """Return whether all containers of a pod are running."""
    statuses = (pod.get("status") or {}).get("containerStatuses") or ()
    expected = len(pod["spec"]["containers"])
    return sum("running" in (s.get("state") or {}) for s in statuses) == expected


def failure_reason(pod: JsonView) -> str:
    """Return the reason why a pod can never start, or an empty string if it still might."""
    status = pod.get("status") or {}
    for container in status.get("containerStatuses") or ():
        state = container.get("state") or {}
        if terminated := state.get("terminated"):
            return (
                f"{container['name']}: {terminated.get('reason', '')}: {terminated.get('message', '')}"
            ).rstrip(": ")
        waiting = state.get("waiting") or {}
        if waiting.get("reason") not in (None, "", "ContainerCreating", "PodInitializing", "ErrImagePull"):
            return f"{container['name']}: {waiting['reason']}: {waiting.get('message', '')}".rstrip(": ")
    if status.get("phase") in ("Failed", "Succeeded"):
        return " ".join(str(status[key]) for key in ("phase", "reason", "message") if status.get(key))
    return ""


def pending_reason(pod: JsonView) -> str:
    for condition in (pod.get("status") or {}).get("conditions") or ():
        if condition.get("status") == "False" and condition.get("message"):
            return str(condition["message"])
    return "it has not started"


START_TIMEOUT = 180.0
"""Timeout in seconds for a helper pod to start. Allows for an image pull and a volume attachment."""
HELPER_COMMAND_TIMEOUT = 60.0
"""Timeout in seconds for a quick command."""
HELPER_DATABASE_TIMEOUT = 3600.0
"""Timeout in seconds for copying, hashing or restoring a database."""
_BLOCK_SIZE = 1 << 16
SHELL_CODE = 42
"""Exit code of the test command that detects a shell."""
_KILLED_CODE = 137
"""Exit code of any command whose container exits meanwhile."""


@dataclass(frozen=True, slots=True)
class Helper:
    node: str
    pod: str
    place: DataPlace
    shell: str
    """Name of the container with a shell."""


class HelperPods:
    """Creates helper pods and runs commands in them."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client
        self._shells: dict[str, bool] = {}

    # -- descriptions for the review ---------------------------------------------------------

    def describe(self, node: str) -> str:
        pvcs = ", ".join(self._client.state().etcd.pvc_names(node))
        return f"helper pod {name_of(node)} (PVC {pvcs}; {self.images()})"

    def images(self) -> str:
        images = self._client.state().etcd.image, self._client.profile.helper_image
        return f"image {', '.join(filter(None, images))}"

    def place(self, node: str, data: JsonView | None = None) -> DataPlace:
        """Return the location of a node's data. Raises ProviderError."""
        state = with_data_dir(self._client)
        return place_of(data or state.statefulset, state.etcd, state.config, node)

    def require_shell(self) -> None:
        """Raise NotOffered unless helper pods have a shell, from `helper_image` or from the etcd image.

        The etcd image is tested in a running pod. If no pod is running, a shell is assumed. Raises
        ProviderError.
        """
        state = self._client.state()
        image = state.etcd.image
        if self._client.profile.helper_image:
            return
        nodes = sorted(state.nodes(tls=False), key=lambda node: node.restarts or 0)
        running = [node.name for node in nodes if node.run_state is RunState.RUNNING]
        if image not in self._shells and running:
            try:
                # Container runtimes report a missing binary in different ways.
                result = execute(
                    self._client.container(running[0]),
                    script(_EXIT, str(SHELL_CODE)),
                    HELPER_COMMAND_TIMEOUT,
                )
                if result.code != _KILLED_CODE:
                    self._shells[image] = result.code == SHELL_CODE
            except CommandNotFound:
                self._shells[image] = False
            except ProviderError:
                pass  # This proves nothing: the container may just have exited, for example in a crash loop.
        if not self._shells.get(image, True):
            raise self._no_shell_error()

    def _no_shell_error(self) -> NotOffered:
        return NotOffered(
            f"image {sanitize(self._client.state().etcd.image, 120)} has no shell for helper pods",
            "set helper_image in the profile, or --helper-image, to an image with a shell (busybox)",
        )

    # -- pod creation ----------------------------------------------------------------------

    def create(self, node: str, peer_urls: str = "") -> Helper:
        """Return the helper pod of a stopped node, creating it if it is not running yet.

        Args:
            peer_urls: comma-separated peer URLs of the future member, if they may differ from the node's
                settings.

        Raises:
            NodeError: the node is not stopped, its pod still exists, or the helper pod does not start.
            ProviderError: the API server rejects a request.
        """
        data = self._client.statefulset()
        etcd = read_set(data)
        self._client.ordinal_of(node)
        if node in etcd.wanted:
            text = f"{node}: its data is in use by the StatefulSet"
            if node in self._client.stopped:
                raise NodeError(f"{text} again: {etcd.set_back()}", "disable that scaling first")
            raise NodeError(text, "stop it first")
        self._client.wait_until_gone(node, etcd.grace + POD_TERMINATION_GRACE)
        place = self.place(node, data)
        is_new = self._create_pvcs(data, etcd, node)
        helper = self._start(self._shared_manifest(data, node, place, peer_urls), node, place)
        if is_new:
            self.script(helper, _FENCE_NEW, place.data_dir, operator())
        return helper

    def create_early(self, node: str, peer_urls: str) -> Helper:
        """Start the pod that `create` will return, beside the node's running pod. Raises ProviderError."""
        state = self._client.state()
        machine = pod_state(state.pods[node], state.etcd.container).machine if node in state.pods else ""
        if not machine or self._client.node_problem(node) or not self.can_share(node):
            raise NotOffered(f"{node}: no other pod can mount its volume now")

        data = self._client.statefulset()
        place = self.place(node, data)
        manifest = self._shared_manifest(data, node, place, peer_urls)
        # Pods can share a ReadWriteOnce volume only on one machine.
        manifest["spec"]["nodeName"] = machine
        return self._start(manifest, node, place)

    def _shared_manifest(self, data: JsonView, node: str, place: DataPlace, peer_urls: str) -> Json:
        configured = next((n.peer_urls for n in self._client.state().nodes(tls=False) if n.name == node), ())
        hosts = {urlsplit(url).hostname or "" for url in (*configured, *peer_urls.split(","))}
        return helper_pod(data, node, place, self._client.profile.helper_image, filter(_is_hostname, hosts))

    def create_trial(self) -> Helper:
        """Start a helper pod without PVCs to check that helper pods can run. Raises ProviderError."""
        data = self._client.statefulset()
        etcd = read_set(data)
        node = etcd.pod(etcd.start)
        place = self.place(node, data)
        manifest = helper_pod(data, node, place, self._client.profile.helper_image, trial=True)
        manifest["metadata"]["name"] = f"{manifest['metadata']['name']}-trial"
        return self._start(manifest, node, place)

    def can_share(self, node: str) -> bool:
        """Return whether a second pod may mount a pod's PVCs. Raises ProviderError."""
        state = self._client.state()
        specs = (state.known_pvcs()[name].get("spec") or {} for name in state.existing_pvcs(node))
        return not any("ReadWriteOncePod" in spec.get("accessModes", ()) for spec in specs)

    @contextmanager
    def beside(
        self, node: str, machine: str, *, is_writable: bool = False, needs_shell: bool = True
    ) -> Iterator[Helper]:
        """Run a helper pod that mounts a pod's PVCs. Raises ProviderError.

        Args:
            machine: the machine of that pod; empty if it has none.
        """
        if machine and not self.can_share(node):
            raise NotOffered(f"{node}: only its own pod may mount its volume (ReadWriteOncePod)")
        data = self._client.statefulset()
        place = self.place(node, data)
        manifest = helper_pod(data, node, place, self._client.profile.helper_image)
        manifest["metadata"]["name"] += "-writer" if is_writable else "-reader"
        if not needs_shell:
            manifest["metadata"]["name"] += "-etcdutl"
            manifest["spec"]["containers"][0]["command"] = _idle_etcd(container_of(data))
        # Pods can share a ReadWriteOnce volume only on one machine.
        manifest["spec"]["nodeName"] = machine
        if not is_writable:
            for container in manifest["spec"]["containers"]:
                mounts = container["volumeMounts"]
                container["volumeMounts"] = [{**mount, "readOnly": mount in place.mounts} for mount in mounts]
        helper = self._start(manifest, node, place)
        with self._client.using_helper(helper.pod):
            yield helper

    def _start(self, manifest: JsonView, node: str, place: DataPlace) -> Helper:
        name = manifest["metadata"]["name"]
        path = f"{self._client.reader().core}/pods"
        existing = self._client.helpers().get(name)
        if existing is not None and not _is_reusable(existing, manifest):
            self._client.delete_helpers(name)
            existing = None
        if existing is None:
            try:
                created = self._client.reader().api.post(path, dict(manifest))
                self._client.review_helpers[name] = created["metadata"]["uid"]
            except ApiError as error:
                if error.status != 409 or name not in self._client.helpers():
                    raise error.about(f"{node}: helper pod {name}") from None
        self._await_running(name, node)
        shell = TOOLS if self._client.profile.helper_image else ETCD
        return Helper(node, name, place, shell)

    def _await_running(self, name: str, node: str) -> None:
        deadline = time.monotonic() + START_TIMEOUT
        while True:
            pod = self._client.helpers().get(name)
            if pod is not None and is_running(pod):
                report_progress(f"working on the volume of {node} in the helper pod {name}")
                return
            report_progress(f"starting the helper pod {name} for the volume of {node}")
            why = failure_reason(pod) if pod is not None else ""
            if "executable file not found" in why or "no such file or directory" in why:  # text of runc
                self._client.delete_helpers(name)
                if self._client.profile.helper_image:
                    raise NodeError(f"{node}: {sanitize(why)}")
                self._shells[self._client.state().etcd.image] = False
                raise self._no_shell_error()
            if why or time.monotonic() > deadline:
                reason = why or (pending_reason(pod) if pod is not None else "it does not exist")
                self._client.delete_helpers(name)
                raise NodeError(f"{node}: its helper pod does not start: {sanitize(reason, 200)}")
            time.sleep(OBJECT_POLL_INTERVAL)

    def _create_pvcs(self, data: JsonView, etcd: EtcdSet, node: str) -> bool:
        """Create the missing PVCs as the StatefulSet would. Return whether any was missing."""
        path = f"{self._client.reader().core}/persistentvolumeclaims"
        existing = self._client.pvc_uids()
        for template, name in zip(etcd.pvcs, etcd.pvc_names(node), strict=True):
            if name not in existing:
                with api_errors(f"{node}: PVC {name}", ignore=[409]):
                    self._client.reader().api.post(path, pvc_of(data, template, node))
        return not existing.keys() >= set(etcd.pvc_names(node))

    # -- commands --------------------------------------------------------------------------

    def run(
        self,
        helper: Helper,
        argv: Sequence[str],
        *,
        etcd: bool = False,
        timeout: float = HELPER_COMMAND_TIMEOUT,
        stdin: Iterable[bytes] = (),
        allow: Sequence[int] = (),
    ) -> EtcdctlResult:
        """Run a command in a helper pod, by default in the container that has a shell.

        Args:
            etcd: run the command in the container with the etcd binaries.
            allow: nonzero exit codes that are not errors.

        Raises:
            NodeError: the command exited with another code. The message contains its last line of output.
            ProviderError: see `execute`.
        """
        container = self._client.container(helper.pod, ETCD if etcd else helper.shell)
        result = execute(container, argv, timeout, stdin)
        if result.code not in (0, *allow):
            lines = (result.err or result.out).strip().splitlines()
            why = sanitize(lines[-1] if lines else f"exit code {result.code}", 200)
            raise NodeError(f"{helper.node}: {argv[0]}: {why}")
        return result

    def etcd_version(self, helper: Helper) -> str:
        """Return the version of the etcd in a helper pod. Raises the same errors as `run`."""
        return self.run(helper, ["etcd", "--version"], etcd=True).out.partition("\n")[0].rpartition(" ")[2]

    def apply_log(self, helper: Helper, data_dir: str) -> bool:
        """Run etcd to replay a member's WAL into its database.

        Returns False if etcd was stopped before it handled signals. The database may then lack writes.
        Raises NodeError if etcd exits before it finishes.
        """
        settings = settings_or_unknown(lambda: read_config(self._client, helper.node))
        place = Place(data_dir, *PRIVATE_URLS)
        version = self.etcd_version(helper)
        argv = ["etcd", *temporary_flags(helper.node, place, settings, version), "--force-new-cluster"]
        applied, output = run_until(
            self._client.container(helper.pod, ETCD), argv, READY, HELPER_DATABASE_TIMEOUT
        )
        if not applied:
            reason = sanitize(exit_reason(output.splitlines()) or "etcd exited", 200)
            raise NodeError(f"{helper.node}: cannot replay the WAL into the database: {reason}")
        return SHUTTING_DOWN in output  # text of etcd

    def script(self, helper: Helper, text: Script, *args: str) -> EtcdctlResult:
        """Run a shell script with positional parameters. Raises the same errors as `run`."""
        return self.run(helper, script(text, *args), timeout=HELPER_DATABASE_TIMEOUT)

    def put(self, helper: Helper, content: Iterable[bytes], size: int, path: str) -> None:
        """Write a file of `size` bytes. Raises the same errors as `run`."""
        argv = script(_PUT, str(size), path)
        self.run(helper, argv, timeout=HELPER_DATABASE_TIMEOUT, stdin=content)

    def upload(self, helper: Helper, path: Path, target: str) -> None:
        """Upload a file unless the pod has a copy with the same SHA-256. Raises ProviderError."""
        with os_errors(ProviderError, path), path.open("rb") as file:
            size = path.stat().st_size
            expected = hashlib.file_digest(file, "sha256").hexdigest()
            if self.digest(helper, target) != expected:
                self._client.events.report(
                    Severity.OK, f"{helper.node}: copying {path.name}, {si_bytes(size)}"
                )
                file.seek(0)
                self.put(helper, iter(lambda: file.read(_BLOCK_SIZE), b""), size, target)
        if self.digest(helper, target) != expected:
            raise NodeError(f"{helper.node}: {path.name} was corrupted during the upload", "try again")

    def digest(self, helper: Helper, path: str) -> str:
        """Return the SHA-256 of a file in the pod, in hex; empty if it does not exist."""
        return self.script(helper, _DIGEST, path).out.partition(" ")[0].lstrip("\\")

    def find_tool(self, helper: Helper) -> RestoreTool:
        """Return ``etcdutl``, else ``etcdctl``. Raises ProviderError."""
        for tool in ("etcdutl", "etcdctl"):
            try:
                output = self.run(helper, [tool, "version"], etcd=True).out
            except NodeError:
                continue
            version = output.partition("\n")[0].rpartition(" ")[2]
            return RestoreTool(tool, f"{tool} {sanitize(version, 40)}")
        image = sanitize(self._client.state().etcd.image, 120)
        raise NodeError(f"{helper.node}: neither etcdutl nor etcdctl in {image}")

    def stream(self, helper: Helper, argv: Sequence[str]) -> Iterator[bytes]:
        """Yield the output of a command as it arrives. Raises the same errors as `run`."""
        status = b""
        for channel, data in chunks(
            self._client.container(helper.pod, helper.shell), argv, HELPER_DATABASE_TIMEOUT
        ):
            if channel == STDOUT:
                yield data
            elif channel == STATUS:
                status += data
        if code := exit_code(status, f"{helper.pod}: {argv[0]}"):
            raise ReadFailed(f"{helper.node}: cannot read its volume: {argv[0]} exited with code {code}")


def _is_hostname(host: str) -> bool:
    return bool(host) and ":" not in host and not host.replace(".", "").isdigit()


def _is_reusable(existing: JsonView, manifest: JsonView) -> bool:
    """Return whether an existing helper pod has the desired spec and has not failed."""
    meta = existing["metadata"]
    digest = manifest["metadata"]["annotations"][SPEC_HASH_ANNOTATION]
    same = (meta.get("annotations") or {}).get(SPEC_HASH_ANNOTATION) == digest
    return same and not meta.get("deletionTimestamp") and not failure_reason(existing)
