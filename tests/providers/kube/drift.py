"""Runs the drift check on Kubernetes objects, as the provider does."""

from dataclasses import replace

from etcdtui.model.findings import statefulset
from etcdtui.providers.kube.statefulset.observe.comeback import judge_all, polled_evidence
from etcdtui.providers.kube.statefulset.observe.facts import collect_facts


def drift(workload, state, failures=None, *, now=0.0, siblings=()):
    workloads = [workload, *siblings]
    comebacks = {}
    for each in map(with_specs, workloads):
        comebacks |= judge_all(polled_evidence(each, state), each.pods)
    return statefulset.drift(list(collect_facts(workloads, state, failures or {}, comebacks)), state, now)


def with_specs(workload):
    """Give the pods the container and the volumes of the template, as the controller does."""
    etcd = workload.etcd

    def spec_of(name):
        volumes = [{"name": mount.volume, mount.kind: mount.source} for mount in etcd.mounts]
        for volume in volumes:
            if volume["name"] in etcd.pvcs:
                volume["persistentVolumeClaim"] = {"claimName": f"{volume['name']}-{name}"}
        return {"containers": [etcd.template], "volumes": volumes}

    pods = {name: {**pod, "spec": {**pod["spec"], **spec_of(name)}} for name, pod in workload.pods.items()}
    return replace(workload, pods=pods)
