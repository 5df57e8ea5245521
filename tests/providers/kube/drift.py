"""Runs the drift check on Kubernetes objects, as the provider does."""

from etcdtui.model.findings import statefulset
from etcdtui.providers.kube.statefulset.observe.facts import collect_facts


def drift(workload, state, failures=None, *, now=0.0, siblings=()):
    return statefulset.drift(list(collect_facts([workload, *siblings], state, failures or {})), state, now)
