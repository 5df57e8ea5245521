"""Update strategies, Helm values and password sources. Only the lab proves that Helm and Kubernetes agree."""

import base64
import gzip
import json
import random
from unittest.mock import Mock, create_autospec

import pytest
import yaml

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Topic, effect, warning
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.statefulset.owner_plans import with_owner_warnings
from etcdtui.providers.kube.statefulset.ownership.gitops import describe
from etcdtui.providers.kube.statefulset.ownership.helm_release import parse_release
from etcdtui.providers.kube.statefulset.ownership.helm_values import values_to_keep
from etcdtui.providers.kube.statefulset.ownership.owners import owners_of
from etcdtui.providers.kube.statefulset.pods.update_strategy import (
    suspended_strategy,
    with_on_delete,
    without_join_settings,
)
from etcdtui.providers.kube.statefulset.settings.password_secret import root_password_sources
from etcdtui.providers.parts.orchestration import ObjectOwner
from etcdtui.suggestions import CURRENT_CONTEXT
from tests.ops.stored_args import step_args

CHART = {"ETCD_ON_K8S": "yes", "ETCD_LOG_LEVEL": "info", "ETCD_CLUSTER_DOMAIN": "d", "ETCD_AUTO_TLS": "true"}
PARTITION = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}


def container(variables):
    env = [{"name": name, "value": value} for name, value in variables.items()]
    return {"name": "etcd", "image": "example:5000/etcd:3.5.9-r1", "env": env}


def statefulset(etcd, **pod):
    spec = {"replicas": 3, "template": {"spec": {"containers": [etcd], **pod}}}
    return {"kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec}


def release_json(etcd, extra=None):
    manifest = f"---\n# Source: app/charts/store/templates/set.yaml\n{yaml.safe_dump(statefulset(etcd))}"
    values = {"logLevel": "info", "autoCompactionMode": "", "extraEnvVars": container(extra or {})["env"]}
    return json.dumps({"manifest": manifest, "chart": {"values": {"store": values}}})


def parse(text):
    return parse_release(
        {"data": {"release": base64.b64encode(base64.b64encode(gzip.compress(text.encode())))}}, "db"
    )


@pytest.mark.parametrize(
    ("extra", "changes", "flags", "others"),
    [
        ({}, {"ETCD_INITIAL_CLUSTER": "a"}, [], []),
        ({}, {"ETCD_AUTO_COMPACTION_MODE": "revision"}, ["store.autoCompactionMode=revision"], []),
        ({}, {"ETCD_AUTO_TLS": "false"}, [], ["ETCD_AUTO_TLS=false"]),
        (
            {"ETCD_AUTO_COMPACTION_MODE": "a"},
            {"ETCD_AUTO_COMPACTION_MODE": "b"},
            ['store.extraEnvVars=[{"name":"ETCD_AUTO_COMPACTION_MODE","value":"b"}]'],
            [],
        ),
        (
            {"MY_PASSWORD": "x"},
            {"B": "2"},
            ['store.extraEnvVars=[{"name":"MY_PASSWORD","value":"REPLACE_ME"},{"name":"B","value":"2"}]'],
            [],
        ),
    ],
)
def test_changed_variable_goes_where_the_chart_sets_it(extra, changes, flags, others):
    release = parse(release_json(container(CHART | extra), extra))
    values = values_to_keep(container(CHART | extra | changes), 3, release)
    assert (values.flags[1::2], values.others) == (flags, others)


def test_unset_variable_is_removed_from_the_list():
    release = parse(release_json(container(CHART | {"A": "1"}), {"A": "1"}))
    assert values_to_keep(container(CHART), 3, release).flags == ["--set-json", "store.extraEnvVars=[]"]


@pytest.mark.parametrize(
    ("image", "expected"),
    [
        ("example:5000/etcd:3.6.1-r7", ["tag=3.6.1-r7"]),
        ("example:5000/legacy/etcd:3.6.1", ["repository=legacy/etcd", "tag=3.6.1"]),
        ("legacy/etcd:3.5.9-r1", ["registry=docker.io", "repository=legacy/etcd"]),
    ],
)
def test_changed_parts_of_the_image_are_listed(image, expected):
    values = values_to_keep({**container(CHART), "image": image}, 3, parse(release_json(container(CHART))))
    assert values.flags[1::2] == [f"store.image.{value}" for value in expected]


def test_all_values_are_listed_if_the_release_is_unreadable():
    flags = values_to_keep(container(CHART | {"A": "1"}), 5, None).flags[1::2]
    assert flags == [
        "replicaCount=5",
        "image.tag=3.5.9-r1",
        "logLevel=info",
        'extraEnvVars=[{"name":"A","value":"1"}]',
    ]


@pytest.mark.parametrize(
    "etcd",
    [
        container({"ETCD_INITIAL_CLUSTER": "a=http://a,b=http://b"}),
        {**container({}), "args": ["--initial-cluster-state=new", "--initial-cluster=a=http://a,b=http://b"]},
    ],
)
def test_initial_cluster_is_listed_unless_it_has_removed_members(etcd):
    assert "initial-cluster: a=http://a,b=http://b" in values_to_keep(etcd, 2, None).others
    assert values_to_keep(etcd, 1, None).others == ["replicas: 1", f"image: {etcd['image']}"]


def test_keys_of_an_unknown_chart_are_not_guessed():
    values = values_to_keep(container({"A": "1"}), 5, parse(release_json(container({}))))
    assert (values.flags, values.others) == ([], ["replicas: 5", "A=1"])


@pytest.mark.slow
def test_damaged_release_is_rejected_or_usable():
    chance, text, rejected = random.Random(1), release_json(container(CHART | {"A": "1"}), {"A": "1"}), 0
    for _ in range(300):
        at = chance.randrange(len(text))
        release = parse(text[:at] + chance.choice(("", "[", "1", " ")) + text[at + chance.randrange(9) :])
        rejected += release is None
        assert values_to_keep(container(CHART | {"B": "2"}), 5, release).flags
    assert 0 < rejected < 300


@pytest.mark.parametrize(
    ("manager", "is_recorded", "expected"),
    [
        ("etcdtui Update", True, PARTITION),
        ("", True, PARTITION),
        ("etcdtui Update", False, {"type": "RollingUpdate"}),
        ("etcdtui Apply", False, None),
        ("helm Apply", True, None),
        ("", False, None),
    ],
)
def test_on_delete_is_reverted_only_if_a_plan_has_set_it(manager, is_recorded, expected):
    data = with_on_delete(
        {"spec": {"updateStrategy": PARTITION if is_recorded else {"type": "OnDelete"}}}, {"spec": {}}
    )
    if manager:
        name, operation = manager.split()
        fields = {"f:spec": {"f:updateStrategy": {"f:type": {}}}}
        data["metadata"]["managedFields"] = [{"manager": name, "operation": operation, "fieldsV1": fields}]
    assert suspended_strategy(data) == expected


def test_only_join_settings_are_ignored_in_templates():
    def reduced(variables, members="a=x", **pod):
        etcd = {**container(variables), "command": ["etcd", "--initial-cluster", members, "--name=a"]}
        return without_join_settings(statefulset(etcd, **pod)["spec"]["template"])

    assert reduced({}) == reduced({"ETCD_INITIAL_CLUSTER_STATE": "existing"}, "a=x,b=y")
    assert reduced({}) not in (reduced({"ETCD_LOG_LEVEL": "warn"}), reduced({}, nodeName="n1"))


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        (
            {
                "env": [
                    {"name": "ETCD_ROOT_PASSWORD", "valueFrom": {"secretKeyRef": {"name": "s", "key": "k"}}}
                ]
            },
            [("s", "k")],
        ),
        (container({"ETCD_ROOT_PASSWORD_FILE": "/all/k"}), [("s", "k")]),
        (container({"ETCD_ROOT_PASSWORD_FILE": "/one"}), [("s", "k")]),
        ({"envFrom": [{"prefix": "ETCD_", "secretRef": {"name": "s"}}]}, [("s", "ROOT_PASSWORD")]),
        ({**container({"ETCD_ROOT_PASSWORD": "x"}), "envFrom": [{"secretRef": {"name": "s"}}]}, []),
    ],
)
def test_root_password_is_traced_to_its_secret(fields, expected):
    mounts = [{"name": "v", "mountPath": "/all"}, {"name": "v", "mountPath": "/one", "subPath": "k"}]
    volumes = [{"name": "v", "projected": {"sources": [{"secret": {"name": "s"}}]}}]
    assert (
        list(root_password_sources(statefulset({**fields, "volumeMounts": mounts}, volumes=volumes)))
        == expected
    )


@pytest.mark.parametrize("specific", [(), (warning("the next `helm upgrade` would downgrade etcd"),)])
def test_specific_helm_warning_replaces_the_general_one(specific):
    helm = describe(owners_of({"annotations": {"meta.helm.sh/release-name": "db"}}, CURRENT_CONTEXT)[0])
    text = f"Helm release db manages this StatefulSet and may revert the change: {helm.advice}"
    general = (warning(text, topic=Topic.OWNER),)
    advice = effect("advice follows", topic=Topic.KEEP_CHANGE)
    owner = create_autospec(ObjectOwner, instance=True)
    provider = Mock(orchestration=Mock(owner=owner))
    owner.managers.return_value = (helm,)
    owner.revert_warnings.return_value = (*specific, advice)
    step = Step(step_args("release.switch", node="db-0", version="3.6.5"), "", "")
    plan = with_owner_warnings(
        Plan("p", "upgrade", "", "db", 1, (step,), notes=general), provider, ClusterState("db")
    )
    assert plan.notes == (*(specific or general), advice)
