"""Advice for the errors of etcd in a pod, where the commands of a host do not apply."""

import re
import shlex
from collections.abc import Sequence
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings import startup_errors
from etcdtui.model.findings.causes.handshakes import replacement_in_pod
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running
from etcdtui.model.findings.causes.last_run import still_fails
from etcdtui.model.findings.causes.pods.common import of_pod, pods_of
from etcdtui.model.findings.causes.pods.faults import Fault, cause_of, container_fault
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.pod_reasons import Ending
from etcdtui.model.health import Finding, Instruction, Step
from etcdtui.model.kubernetes.pods import Pod
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import name_list, sanitize

_PATH = re.compile(r"(?:open|mkdir|stat|rename|chmod) (/[^\s:]*)")
_CLAIM = "persistentVolumeClaim"
_MEMORY = (Code.OOM_KILLED, Code.MEMORY_NEAR_LIMIT)
_VERSIONS = (Code.VERSION_INCOMPATIBLE, Code.BINARY_VERSION_WRONG)


def _mount_of(pod: Pod, path: str) -> str:
    above = (mount for mount in pod.mounts if f"{path}/".startswith(f"{mount.rstrip('/')}/"))
    return max(above, key=len, default="")


@of_pod
def known_error(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report an error of etcd or of a start script that a change of the manifest or the PVC repairs."""
    node = incident.node(row)
    error = incident.exit_error(row)
    if not error and not is_running(row) and not node.starts:
        error = "".join(node.log[-1:])
    failure = startup_errors.recognize(error) or startup_errors.recognize(error.lower())
    if failure is None or not (step := _repair(incident, row, pod, failure, error)):
        return None
    return Cause(
        failure.code,
        step,
        (row,),
        f"{row.name}: {failure.meaning} ({error})",
        steps=(step,),
        needs_restart=True,
        proof=still_fails(incident, row),
    )


def _repair(
    incident: Incident, row: EndpointRow, pod: Pod, failure: startup_errors.Failure, error: str
) -> str:
    manifest = pod.manifest
    code = failure.code
    data_dir = incident.settings(row).get("data-dir")
    path = match[1] if (match := _PATH.search(error)) else data_dir
    mount = _mount_of(pod, path)
    kind = pod.mounts.get(mount, "")
    volume = next((at for at, mount_kind in pod.mounts.items() if mount_kind == _CLAIM), "")
    is_denied = code is Code.PERMISSION_DENIED
    if code is Code.DISK_FULL and (kind == _CLAIM or (volume and not path)):
        return _expand([pod])
    if is_denied and kind in ("secret", "configMap", "projected"):
        edit = f"set `securityContext.fsGroup`, and `defaultMode: 0440` for the volume at {mount}"
        return manifest.change(edit, "podSecurityContext.fsGroup")
    if (is_denied or "read-only file system" in error) and not mount:  # text of etcd
        if _mount_of(pod, data_dir):
            return manifest.change(f"mount an `emptyDir` for {path}", "extraVolumeMounts")
        where = f"a directory below {volume}" if volume else "a volume of `volumeClaimTemplates`"
        return manifest.change(f"set etcd's data-dir to {where}, because {path or 'it'} is on no volume")
    if is_denied and "desired file permission" in error:  # text of etcd
        return manifest.change(f"add an init container that runs `chmod 700 {data_dir}`", "initContainers")
    if is_denied and pod.fs_group is None and kind == _CLAIM:
        edit = f"set the pod's `securityContext.fsGroup: {pod.user or 1001}`. If the volume ignores that, as "
        return manifest.change(
            f"{edit}hostPath and NFS do, {_chown(pod, mount)}", "volumePermissions.enabled=true"
        )
    if is_denied:
        return manifest.change(
            f"{_chown(pod, mount)}, because the volume ignores `fsGroup`", "volumePermissions.enabled=true"
        )
    return manifest.change(failure.in_pod) if failure.in_pod and code is not Code.OPEN_FILES_EXHAUSTED else ""


def _rejoin(incident: Incident, row: EndpointRow, pod: Pod) -> list[Step]:
    """Return the steps that bring back a member without a volume, which `replace-member` refuses."""
    if row.member is None or not incident.with_code(Code.EPHEMERAL_DATA) or len(row.member.peer_urls) != 1:
        return []
    if not quorum_status(incident.state).has_quorum:
        return []
    edit = "set `updateStrategy: {type: OnDelete}`, so that the other pods keep their data, and etcd's "
    edit += "initial-cluster-state to `existing`"
    add = shlex.join(("etcdctl", "member", "add", pod.name, f"--peer-urls={row.member.peer_urls[0]}"))
    return [
        "save a snapshot, because no pod has a persistent volume",
        pod.manifest.change(edit, "updateStrategy.type=OnDelete"),
        f"in a healthy pod, run `etcdctl member remove {row.member.hex_id}` and `{sanitize(add)}`",
        f"then run {pod.manifest.kubectl('delete', 'pod', pod.name)}",
    ]


def _chown(pod: Pod, mount: str) -> str:
    return (
        "add to `initContainers` a container with a shell, the same `volumeMounts` and "
        f"`securityContext.runAsUser: 0` that runs `chown -R {pod.user or 'UID'} {mount}`"
    )


def _expand(pods: Sequence[Pod]) -> str:
    edit = pods[0].manifest.kubectl("edit", "pvc", *(claim for pod in pods for claim in pod.claims))
    return f"raise `spec.resources.requests.storage` ({edit}), if the StorageClass allows an expansion"


@of_pod
def exiting_container(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report a container that keeps exiting or being killed without an error of etcd."""
    container = pod.etcd
    node = incident.node(row)
    fault = _etcd_fault(incident, pod)
    if container is None or fault is None or is_running(row) or not container.restarts:
        return None
    has_remedy = any(
        finding.remedies and finding.row in (row.key, row.name) for finding in incident.problems("drift")
    )
    if has_remedy or incident.killing_probe(row) or (container.exit_code and node.exit_error):
        return None
    has_served = bool(node.starts) and node.starts[-1].ready_at is not None
    if fault.row.ending is Ending.EXITED and (has_served or (container.exit_code and node.starts)):
        # The command has started etcd. A log that was read during a restart may still lack the error.
        return None
    cause = cause_of(incident, row, pod, _etcd_fault)
    return cause and replace(cause, reason="", verify=incident.read_log(row))


def _etcd_fault(incident: Incident, pod: Pod) -> Fault | None:
    return container_fault(incident, pod, pod.etcd) if pod.etcd else None


def for_pods(incident: Incident, finding: Finding) -> Finding:
    """Return a finding with the advice for a host replaced, if it is about pods."""
    rows = [row for row in incident.rows if finding.row == row.key or row.name in finding.members]
    pods = pods_of(incident, rows)
    if not pods or not finding.is_problem or finding.follows:
        return finding
    # The remedy is a candidate only if the loss is confirmed and the others have a quorum.
    is_lost = finding.check == "lost data" or finding.code is Code.JOINS_WITHOUT_DATA
    if is_lost and finding.remedy == "replace-member" and (rejoin := _rejoin(incident, rows[0], pods[0])):
        return replace(finding.offering(), manual=tuple(rejoin))
    names = {row.name for row in rows}
    steps = [_off_node(step, names) for step in finding.manual]
    if step := _restore_member_id(incident, rows[0], finding) or _instead(finding, pods):
        steps[:1] = [sanitize(step)]
    if finding.code is Code.TCP_FAILS and (policies := pods[0].workload.policies):
        steps.append(
            f"add that rule for the pods {pods[0].workload.selector} to NetworkPolicy {name_list(policies)}"
        )
    is_on_host = isinstance(finding.verify, Instruction) and finding.verify.nodes
    verify = incident.read_log(rows[0]) if is_on_host else finding.verify
    return _with_rollout(incident, replace(finding, manual=tuple(steps), verify=verify), pods)


def _restore_member_id(incident: Incident, row: EndpointRow, finding: Finding) -> str:
    """Return the repair if a start script has passed an unusable ID to etcdctl, as Bitnami's does."""
    is_rejected = "bad member ID arg" in incident.exit_error(row)  # text of etcdctl
    if finding.code is not Code.START_FAILED or not is_rejected or row.member is None:
        return ""
    return f"if the file `member_id` in its data directory is empty, write {row.member.hex_id} into it"


def _off_node(step: Step, pods: set[str]) -> Step:
    """Nothing is done inside a pod: its settings are in the objects that the step names."""
    return step._replace(nodes=()) if isinstance(step, Instruction) and pods >= set(step.nodes) else step


def _instead(finding: Finding, pods: Sequence[Pod]) -> str:
    """Return the step that replaces the first one, or nothing."""
    pod = pods[0]
    manifest = pods[0].manifest
    code = finding.code
    if code in _MEMORY:
        return manifest.change("raise `resources.limits.memory`", "resources.limits.memory")
    if code in _VERSIONS:
        edit = "set `image` to the etcd version that it last ran; a minor version changes one step at a time"
        return manifest.change(edit, "image.tag")
    if code is Code.DISK_SPACE_LOW and pod.claims:
        return _expand(pods)
    if code is Code.DNS_FAILS:
        policies = pod.workload.policies
        egress = f"allow egress to port 53 in NetworkPolicy {name_list(policies)}, or " if policies else ""
        servers = manifest.kubectl("get", "pods", "-l", "k8s-app=kube-dns", namespace="kube-system")
        return f"{egress}repair the cluster's DNS ({servers})"
    return replacement_in_pod(finding, pod)


def _with_rollout(incident: Incident, finding: Finding, pods: Sequence[Pod]) -> Finding:
    """Point out a rollout that has broken these pods, or that cannot reach them."""
    manifest = pods[0].manifest
    names = [pod.name for pod in pods]
    if any(pod.is_ready for pod in pods) or not finding.manual:
        return finding
    if all(pod.is_outdated for pod in pods):
        change = f"{name_list(names)}: the pod template was edited, but Kubernetes has not replaced the pod"
        first = "skip the edit if the current template already has it"
        return replace(finding, changes=(*finding.changes, change), manual=(first, *finding.manual))
    older = [pod.name for pod in pods_of(incident) if pod.is_outdated and pod.is_ready]
    if older and not any(pod.is_outdated for pod in pods):
        undo = (
            f"revert {manifest.owner}{manifest.chart_value('')}"
            if manifest.owner
            else manifest.kubectl("rollout", "undo", f"sts/{manifest.name}")
        )
        change = f"{name_list(names)}: a new template, while {name_list(older)} work with the old one"
        change += f" (to go back: {undo})"
        return replace(finding, changes=(*finding.changes, sanitize(change)))
    return finding
