"""Advice for Bitnami's chart. It proves nothing about the chart itself."""

import pytest

from etcdtui.providers.kube.statefulset.observe.pod_evidence import describe_workload
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState

READY = {"status": {"conditions": [{"type": "Ready", "status": "True"}]}}


def manifest_of(chart, ready):
    container = {
        "name": "etcd",
        "env": [{"name": "ETCD_ON_K8S", "value": "yes"}],
        "resources": {"limits": {"cpu": "1"}},
    }
    meta = {"labels": {"helm.sh/chart": chart}, "annotations": {"meta.helm.sh/release-name": "db"}}
    spec = {"replicas": 3, "template": {"spec": {"containers": [container]}}}
    data = {"metadata": {"name": "db", "namespace": "shop", **meta}, "spec": spec}
    state = StatefulSetState(read_set(data), {f"db-{number}": READY for number in range(ready)})
    return describe_workload(state, data).manifest._replace(chart_prefix="etcd.")


@pytest.mark.parametrize(
    ("chart", "ready", "advice"),
    [
        ("etcd-12.0.18", 1, "`etcd.preUpgradeJob.enabled=false`"),
        ("etcd-11.0.8", 0, "--no-hooks"),
        ("etcd-12.0.18", 2, ""),
        ("etcd-10.7.3", 0, ""),
    ],
)
def test_hook_is_skipped_only_while_it_would_fail(chart, ready, advice):
    step = manifest_of(chart, ready).change("set the image", "image.tag")
    assert advice in step and ("hook" in step) == bool(advice)


def test_one_limit_comes_with_the_rest_of_the_preset():
    step = manifest_of("etcd-12.0.18", 3).change("raise it", "resources.limits.memory")
    assert '`etcd.resources={"limits":{"cpu":"1"}}`' in step
