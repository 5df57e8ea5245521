"""The table of the kubelet's reasons is complete. The names are from the sources that it cites."""

import re
import shlex

import pytest

from etcdtui.model.findings.pod_reasons import REASONS, Source, find_reason

NAMES = {
    Source.WAITING: """
        ContainerCreating PodInitializing RestartingAllContainers CrashLoopBackOff
        ImagePullBackOff ImageInspectError ErrImagePull ErrImageNeverPull InvalidImageName
        RegistryUnavailable SignatureValidationFailed
        CreateContainerConfigError PreCreateHookError CreateContainerError PreStartHookError
        PostStartHookError RunContainerError KillContainerError RemoveContainerError
        CreatePodSandboxError ConfigPodSandboxError KillPodSandboxError ResizePodInPlaceError
    """,
    Source.TERMINATED: """
        Completed Error OOMKilled StartError Unknown ContainerStatusUnknown RestartingAllContainers
        'seccomp killed'
    """,
    Source.SETUP: """
        FailedMount FailedAttachVolume FailedMapVolume FailedCreatePodSandBox NetworkNotReady
        FailedPodSandBoxStatus FailedCreatePodContainer FailedPrepareDynamicResources
    """,
    Source.POD: """
        Evicted Preempting Preempted TaintManagerEviction Terminated DeadlineExceeded NodeLost NodeShutdown
        OutOfcpu OutOfmemory OutOfephemeral-storage OutOfpods OutOfhugepages-2Mi VolumeAttachmentLimitExceeded
        NodeAffinity NodeName NodePorts TaintToleration PodOSSelectorNodeLabelDoesNotMatch PodOSNotSupported
        SysctlForbidden AppArmor InitContainerRestartPolicyForbidden SupplementalGroupsPolicyNotSupported
        PodLevelResourcesNotSupported PodFeatureUnsupported
        TopologyAffinityError SMTAlignmentError EmptyPodSharedPoolError
        UnexpectedAdmissionError InvalidNodeInfo UnknownReason UnexpectedPredicateFailureType
    """,
}


@pytest.mark.parametrize("source", NAMES)
def test_each_reason_has_a_row_whatever_its_message(source):
    assert [
        name for name in shlex.split(NAMES[source]) if find_reason(source, name, "any message", 1) is None
    ] == []


def test_each_remedy_uses_only_fields_that_its_row_has():
    for source, rows in REASONS.items():
        known = {"pod", "namespace"} | (
            set() if source in (Source.POD, Source.SETUP) else {"container", "image"}
        )
        for row in (row for row in rows if row.fix):
            used = set(re.findall(r"{(\w+)}", row.fix.text + row.fix.command))
            assert used - known - set(re.compile(row.having).groupindex) == (
                {"command"} if row.fix.command else set()
            ), row
