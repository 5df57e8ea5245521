"""Each reason for which a container waits or was terminated, with its meaning and its remedy.

The reasons come from Kubernetes 1.36.3 (pkg/kubelet, the scheduler's preemption and the taint manager), from
the CRI servers of containerd 2.1.4 and CRI-O 1.34.0, and from cri-api 0.36.3. The exit codes are those of a
POSIX shell, and 128 plus the number of a signal on Linux.
"""

import re
from collections.abc import Sequence
from enum import Enum, auto
from fnmatch import fnmatchcase
from typing import NamedTuple

from etcdtui.model.findings.codes import Code

BACKING_OFF = "CrashLoopBackOff"
OOM_KILLED = "OOMKilled"
PLAIN_EXITS = ("Error", "Completed")
"""The reasons that say no more than the exit code."""


class Source(Enum):
    """The place where Kubernetes reports a reason."""

    WAITING = auto()
    TERMINATED = auto()
    """The current or the last state of a container."""
    SETUP = auto()
    """An event that says why no container of the pod is created."""
    KILL = auto()
    """An event that says why the kubelet has killed a container."""
    POD = auto()
    """The status of a pod that has ended, or an event that outlasts that pod."""


class Ending(Enum):
    NEVER_RAN = auto()
    EXITED = auto()
    KILLED = auto()


class Fix(NamedTuple):
    """A remedy. Its texts may have {container}, {image}, {pod}, {namespace} and the groups of `having`."""

    text: str
    value: str | None = None
    """For a change of the template: the value of Bitnami's chart, or an empty string."""
    command: str = ""
    """The arguments of kubectl for {command}."""


class Reason(NamedTuple):
    names: Sequence[str]
    """Shell patterns."""
    meaning: str
    code: Code | None
    """None if it is no fault."""
    fix: Fix | None
    ending: Ending = Ending.NEVER_RAN
    having: str = ""
    """A regular expression that the name or the message must have."""
    exit_codes: Sequence[int] = ()
    may_pass: bool = False
    """Whether it also occurs in a pod that then starts normally."""


_IMAGE = Code.POD_IMAGE_UNAVAILABLE
_INVALID = Code.POD_CONTAINER_INVALID
_FAILS = Code.POD_CONTAINER_FAILS
_RUNTIME = Code.POD_SANDBOX_FAILS
_MOUNT = Code.POD_MOUNT_FAILS
_REJECTED = Code.POD_REJECTED
_EVICTED = Code.POD_EVICTED

_PULL = ("ErrImagePull", "ImagePullBackOff")
_CREATE = ("CreateContainerConfigError", "CreateContainerError", "RunContainerError")
_VOLUME = ("FailedMount", "FailedAttachVolume", "FailedMapVolume")
_ERROR = ("Error",)

_SHOW_NODE = "get pod {pod} -o wide"
_RETRIES = "or correct its name in the template; the kubelet retries automatically"
_SET_IMAGE = Fix(
    "set the `image` of {container} to an image that its node can pull, or add `imagePullSecrets`", "image"
)
_SET_COMMAND = Fix("correct the `command`, `args` or `env` of {container}", "command")
_OTHER_CPU = Fix("give {container} an `image` for the node's CPU, or set a `nodeSelector`", "image")
_SECCOMP = Fix("give {container} a `securityContext.seccompProfile` that allows the system call", "")
_OTHER_NODE = Fix("remove the setting that the message names, or choose other nodes with `nodeSelector`", "")
_READ_KUBELET = Fix(
    "repair the kubelet or the container runtime on its node, whose logs show the error ({command})",
    command=_SHOW_NODE,
)
_FIND_SENDER = Fix(
    "correct the probe or hook that fails in {command}; if none does, raise its memory or repair its node",
    command="describe pod {pod}",
)
_HOOK = Reason(
    ("PostStartHookError", "FailedPostStartHook"),
    "its postStart hook fails, so the kubelet kills it",
    _FAILS,
    Fix("correct or remove `lifecycle.postStart` of {container}", "lifecycleHooks"),
    Ending.KILLED,
)


def _missing_objects(names: Sequence[str], code: Code) -> list[Reason]:
    rows = []
    for kind in ("Secret", "ConfigMap"):
        edit = f"edit {kind.lower()} {{name}}"
        rows += [
            Reason(names, f"a {kind} lacks a key", code,
                   Fix(f"add the key {{key}} to {kind} {{name}} ({{command}}), {_RETRIES}", command=edit),
                   having=rf"couldn't find key (?P<key>[\w.-]+) in {kind} [\w-]+/(?P<name>[\w.-]+)"),
            Reason(names, f"a {kind} is missing", code,
                   Fix(f"create {kind} {{name}} in namespace {{namespace}}, {_RETRIES}"),
                   having=rf'(?i){kind}s? "(?P<name>[\w.-]+)" not found'),
        ]  # fmt: skip
    return rows


def _start_errors(names: Sequence[str]) -> list[Reason]:
    command = "set the `command` of {container} to a binary that {image} has"
    return [
        Reason(names, "it would run as root", _INVALID,
               Fix("set `securityContext.runAsUser` and `fsGroup` to a number other than 0",
                   "containerSecurityContext.runAsUser"), having="runAsNonRoot"),
        Reason(names, "its image has no shell", _INVALID,
               Fix(f"{command}, or use an image with a shell", "command"),
               having=r'exec: "(\S*/)?(ba)?sh": .*(not found|no such file)'),
        Reason(names, "its command cannot be run", _INVALID, Fix(command, "command"),
               having="exec: |no command specified|executable file .*not found"),
        Reason(names, "its memory limit is too low to start it", _INVALID,
               Fix("raise `resources.limits.memory` of {container}", ""), having="memory limit"),
        Reason(names, "the container runtime fails", _RUNTIME, _READ_KUBELET,
               having="deadline exceeded|is reserved for|no space left on device"),
        Reason(names, "it cannot be created or started", _INVALID,
               Fix("correct the field of {container} that the message names, if it names one", "")),
    ]  # fmt: skip


def _signal(number: int, meaning: str, fix: Fix | None = None) -> Reason:
    return Reason(_ERROR, meaning, _FAILS, fix, Ending.KILLED, exit_codes=(128 + number,))


REASONS: dict[Source, Sequence[Reason]] = {
    Source.WAITING: (
        Reason(("ContainerCreating", "PodInitializing", "RestartingAllContainers"), "it is starting", None,
               None),
        Reason((BACKING_OFF,), "the kubelet delays its restart; the last state has the reason", None, None),
        Reason((*_PULL, "SignatureValidationFailed"), "its node rejects the image's signature", _IMAGE,
               Fix("set the `image` of {container} to one that the node's signature policy accepts", "image"),
               having="SignatureValidationFailed"),
        Reason((*_PULL, "RegistryUnavailable"), "the registry does not answer", _IMAGE,
               Fix("repair the registry of {image}, or the node's connection to it; the kubelet retries"),
               having="RegistryUnavailable"),
        Reason(_PULL, "its image cannot be pulled", _IMAGE, _SET_IMAGE),
        Reason(("ErrImageNeverPull",), "its node lacks the image, and may not pull it", _IMAGE,
               Fix("set the `image` of {container} to one that its node has, or change `imagePullPolicy`",
                   "image")),
        Reason(("InvalidImageName",), "the name of its image does not parse", _IMAGE,
               Fix("correct the `image` of {container}", "image")),
        Reason(("ImageInspectError",), "the container runtime cannot inspect its image", _IMAGE,
               _READ_KUBELET),
        *_missing_objects(_CREATE, _INVALID),
        *_start_errors(_CREATE),
        Reason(("PreCreateHookError", "PreStartHookError"),
               "the kubelet cannot assign CPUs, memory or devices to it", _RUNTIME, _READ_KUBELET),
        _HOOK,
        Reason(("CreatePodSandboxError", "ConfigPodSandboxError", "KillPodSandboxError", "KillContainerError",
                "RemoveContainerError", "ResizePodInPlaceError"),
               "the kubelet cannot set up or change its pod", _RUNTIME, _READ_KUBELET),
    ),
    Source.TERMINATED: (
        *_start_errors(("StartError",)),
        Reason((OOM_KILLED,), "it ran out of memory", _FAILS,
               Fix("raise `resources.limits.memory` of {container}, unless its node has run out", ""),
               Ending.KILLED),
        Reason(("seccomp killed",), "it made a forbidden system call", _FAILS, _SECCOMP, Ending.KILLED),
        Reason(("Unknown", "ContainerStatusUnknown"), "its exit was not seen, as after a reboot of its node",
               _FAILS, _READ_KUBELET, Ending.KILLED, may_pass=True),
        Reason(("RestartingAllContainers",), "a restart rule restarts all containers", None, None),
        Reason(("Completed",), "its command has ended", _FAILS,
               Fix("make the `command` of {container} run in the foreground", "command"), Ending.EXITED),
        Reason(_ERROR, "its command is for another CPU, or a script without `#!`", _FAILS,
               Fix("give {container} an `image` for the node's CPU, or correct its `command`", "image"),
               having="(?i)exec format error"),
        Reason(_ERROR, "a command is not executable", _FAILS, _SET_COMMAND, exit_codes=(126,)),
        Reason(_ERROR, "a command or a library was not found", _FAILS, _SET_COMMAND, exit_codes=(127,)),
        _signal(1, "SIGHUP", _FIND_SENDER),
        _signal(2, "SIGINT", _FIND_SENDER),
        _signal(3, "SIGQUIT", _FIND_SENDER),
        _signal(4, "SIGILL, an instruction that the CPU lacks", _OTHER_CPU),
        _signal(6, "SIGABRT, it aborted"),
        _signal(7, "SIGBUS, a mapped file or memory could not be accessed"),
        _signal(8, "SIGFPE, an arithmetic error"),
        _signal(9, "SIGKILL, it was killed", _FIND_SENDER),
        _signal(11, "SIGSEGV, an invalid memory access"),
        _signal(13, "SIGPIPE, it wrote to a closed pipe"),
        _signal(15, "SIGTERM, it was asked to stop", _FIND_SENDER),
        _signal(24, "SIGXCPU, it reached its limit of CPU time"),
        _signal(25, "SIGXFSZ, it reached its limit of file size"),
        _signal(31, "SIGSYS, a forbidden system call", _SECCOMP),
        Reason(_ERROR, "probably 128 plus the number of a signal", _FAILS, None, Ending.KILLED,
               exit_codes=range(129, 193)),
        Reason(_ERROR, "it may not change the volume's owner or mode", _FAILS,
               Fix("set `securityContext.runAsUser: 0` for {container}. If it has that, the volume forbids "
                   "the change (as NFS does): remove it, and set the owner on the storage server",
                   "volumePermissions"), Ending.EXITED, "(chown|chmod).*not permitted"),
        Reason(_ERROR, "its command fails", _FAILS,
               Fix(f"{_SET_COMMAND.text}, unless its log shows another cause", "command"), Ending.EXITED),
    ),
    Source.SETUP: (
        *_missing_objects(_VOLUME, _MOUNT),
        Reason(_VOLUME, "its volume is attached to another node", _MOUNT,
               Fix("stop the pod that uses the volume on the other node ({command})",
                   command="get volumeattachments"), having="Multi-Attach", may_pass=True),
        Reason(_VOLUME, "a volume cannot be mounted", _MOUNT,
               Fix("correct that entry of `volumes`, unless its storage is at fault", ""), may_pass=True),
        Reason(("FailedCreatePodSandBox", "NetworkNotReady"), "the kubelet cannot set it up", _RUNTIME,
               Fix("repair the network plugin or the container runtime of its node ({command})",
                   command=_SHOW_NODE)),
        Reason(("FailedPodSandBoxStatus", "FailedCreatePodContainer", "FailedPrepareDynamicResources"),
               "the kubelet cannot set it up", _RUNTIME, _READ_KUBELET, may_pass=True),
    ),
    Source.KILL: (
        _HOOK,
        Reason(("Killing",), "the kubelet kills it", _FAILS,
               Fix("correct the `{probe}Probe` of {container}, unless it is really unhealthy", ""),
               Ending.KILLED, "failed (?P<probe>liveness|startup) probe"),
    ),
    Source.POD: (
        Reason(("Evicted",), "its node is under pressure, and admits no pod", _REJECTED,
               Fix("free the resource that the message names on the node ({command})",
                   command="describe nodes"), having="node had condition"),
        Reason(("Evicted",), "its node was low on a resource", _EVICTED,
               Fix("raise `resources.requests` of the resource that the message names, or free it on the "
                   "node", "resources"), Ending.KILLED, "low on"),
        Reason(("Evicted",), "it exceeded a storage limit", _EVICTED,
               Fix("raise the volume's `sizeLimit` or `resources.limits.ephemeral-storage`, as the message "
                   "says", "resources"), Ending.KILLED, "exceed"),
        Reason(("Evicted",), "the kubelet evicted it", _EVICTED, None, Ending.KILLED),
        Reason(("Preempted", "Preempting"), "it made room for a pod with a higher priority", _EVICTED,
               Fix("set a `priorityClassName` with a higher priority, unless you add a node",
                   "priorityClassName"), Ending.KILLED),
        Reason(("TaintManagerEviction",), "its eviction was cancelled", None, None, having="Cancelling"),
        Reason(("TaintManagerEviction",), "its node got a NoExecute taint, as when it is not ready", _EVICTED,
               Fix("remove that taint, or repair its node ({command})", command="describe nodes"),
               Ending.KILLED),
        Reason(("Terminated",), "its node was shut down", _EVICTED, None, Ending.KILLED),
        Reason(("DeadlineExceeded",), "it ran longer than its `activeDeadlineSeconds`", _EVICTED,
               Fix("find the webhook or client that sets this field, which a StatefulSet cannot have"),
               Ending.KILLED),
        Reason(("NodeLost",), "its node does not report", Code.POD_NODE_LOST, None),
        Reason(("NodeShutdown",), "its node is shutting down", _REJECTED, None),
        Reason(("OutOfpods", "VolumeAttachmentLimitExceeded"), "its node is full", _REJECTED,
               Fix("move other pods off that node, or add a node")),
        Reason(("OutOf*",), "its node lacks a resource that it requests", _REJECTED,
               Fix("lower that entry of `resources.requests`, unless you free it on the node", "resources")),
        Reason(("NodeAffinity", "NodeName", "PodOSSelectorNodeLabelDoesNotMatch", "PodOSNotSupported"),
               "its node does not match it", _REJECTED,
               Fix("correct `nodeName`, `nodeSelector`, `affinity` or `os`, unless you label the node",
                   "nodeSelector")),
        Reason(("NodePorts",), "another pod has its port on the node", _REJECTED,
               Fix("remove `hostPort` and `hostNetwork`, unless you move the other pod", "")),
        Reason(("TaintToleration",), "its node has a NoExecute taint", _REJECTED,
               Fix("add `tolerations` for the taint, unless you remove the taint", "tolerations")),
        Reason(("SysctlForbidden",), "the kubelet does not allow one of its sysctls", _REJECTED,
               Fix("remove that entry of `securityContext.sysctls`, unless you allow it on the nodes",
                   "podSecurityContext.sysctls")),
        Reason(("AppArmor", "InitContainerRestartPolicyForbidden", "SupplementalGroupsPolicyNotSupported",
                "PodLevelResourcesNotSupported", "PodFeatureUnsupported"),
               "its node lacks a feature that it uses", _REJECTED, _OTHER_NODE),
        Reason(("TopologyAffinityError", "SMTAlignmentError", "EmptyPodSharedPoolError"),
               "the kubelet's CPU or topology policy cannot place it", _REJECTED,
               Fix("set `resources` that fit the policy, as the message says", "resources")),
        Reason(("UnexpectedAdmissionError", "InvalidNodeInfo", "UnknownReason",
                "UnexpectedPredicateFailureType"), "the kubelet failed to admit it", _REJECTED,
               _READ_KUBELET),
    ),
}  # fmt: skip
"""The first row that matches counts. The last row of each name has no further condition."""

UNKNOWN = {
    Source.WAITING: Reason((), "", Code.POD_NOT_STARTING, None),
    Source.TERMINATED: Reason((), "", _FAILS, None, Ending.KILLED),
    Source.POD: Reason((), "", Code.POD_NOT_STARTING, None),
}
"""The rows for any other name in a status. Events with other names are about something else."""


def find_reason(source: Source, name: str, message: str = "", exit_code: int | None = None) -> Reason | None:
    for row in REASONS[source]:
        is_named = any(fnmatchcase(name, pattern) for pattern in row.names)
        has_text = is_named and re.search(row.having, f"{name}: {message}")  # text of Kubernetes
        if has_text and (not row.exit_codes or exit_code in row.exit_codes):
            return row
    return None


def _waiting(code: Code | None) -> frozenset[str]:
    return frozenset(name for row in REASONS[Source.WAITING] if row.code is code for name in row.names)


IMAGE_PULL_ERRORS = _waiting(_IMAGE)
CONFIG_ERRORS = _waiting(_INVALID)
STARTING = _waiting(None) - {BACKING_OFF}
