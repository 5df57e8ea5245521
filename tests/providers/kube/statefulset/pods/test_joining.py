"""Finding and changing the initial-cluster settings of pods that have no per-pod config files."""

from typing import Any

import pytest

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import NotOffered
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.pods.joining import change_settings, value_of
from tests.providers.kube.statefulset.observe.objects import manifest

OLD, NEW = "a=http://a:2380,b=http://b:2380", "a=http://a:2380,b=http://b:2380,c=http://c:2380"
WANTED = {"initial-cluster": NEW, "initial-cluster-state": "existing"}


def template(**container: Any) -> dict[str, Any]:
    """Return a StatefulSet whose etcd container has these fields."""
    made = manifest("config-files")
    own = made["spec"]["template"]["spec"]["containers"][0]
    own.pop("command")
    own.update(container)
    return made


@pytest.mark.parametrize(
    ("given", "changed"),
    [
        (
            ["etcd", f"--initial-cluster={OLD}", "--initial-cluster-state=new", "--initial-cluster-token=x"],
            [
                "etcd",
                f"--initial-cluster={NEW}",
                "--initial-cluster-state=existing",
                "--initial-cluster-token=x",
            ],
        ),
        (
            ["etcd", "--initial-cluster-state", "new", "-initial-cluster", OLD],
            ["etcd", "--initial-cluster-state", "existing", "-initial-cluster", NEW],
        ),
        (
            ["sh", "-c", f"exec etcd \\\n --initial-cluster '{OLD}' \\\n --initial-cluster-state new"],
            ["sh", "-c", f"exec etcd \\\n --initial-cluster '{NEW}' \\\n --initial-cluster-state existing"],
        ),
    ],
)
@pytest.mark.parametrize("field", ["command", "args"])
def test_flags_are_changed_in_place(field: str, given: list[str], changed: list[str]) -> None:
    assert value_of(template(**{field: given}), {}, "initial-cluster") == OLD
    change = change_settings(template(**{field: given}), {}, WANTED)
    assert change.container == {field: changed} and not change.files
    # Applying the same settings again changes nothing.
    assert change_settings(template(**{field: changed}), {}, WANTED).container == {}


def test_variables_are_changed_or_added() -> None:
    """The container's own `env` takes precedence over `envFrom`."""
    given = [{"name": "ETCD_INITIAL_CLUSTER", "value": OLD}]
    change = change_settings(template(env=given, command=["/usr/local/bin/etcd"]), {}, WANTED)
    names = {variable["name"]: variable["value"] for variable in change.container["env"]}
    assert names == {"ETCD_INITIAL_CLUSTER": NEW, "ETCD_INITIAL_CLUSTER_STATE": "existing"}


@pytest.mark.parametrize(
    ("text", "changed"),
    [
        (
            f"name: NAME\n# as it is\ninitial-cluster: {OLD}\ninitial-cluster-state: new\n",
            f"name: NAME\n# as it is\ninitial-cluster: {NEW}\ninitial-cluster-state: existing\n",
        ),
        (f"initial-cluster: {OLD}\n", f"initial-cluster-state: existing\ninitial-cluster: {NEW}\n"),
        (
            f'exec etcd --name "$HOSTNAME" --initial-cluster {OLD}\n',
            f'exec etcd --name "$HOSTNAME" --initial-cluster-state=existing --initial-cluster {NEW}\n',
        ),
        (
            f"export ETCD_INITIAL_CLUSTER={OLD}\nexec etcd\n",
            f"export ETCD_INITIAL_CLUSTER_STATE=existing ETCD_INITIAL_CLUSTER={NEW}\nexec etcd\n",
        ),
    ],
)
def test_shared_file_is_changed_in_place(text: str, changed: str) -> None:
    files = {"etcd-config": {"etcd": text, "readme": "none"}, "other": {"x": "y"}}
    change = change_settings(template(command=["/start/etcd.sh"]), files, WANTED)
    assert change.files == {"etcd-config": {"etcd": changed}} and not change.container


@pytest.mark.parametrize(
    ("made", "why"),
    [
        (template(env=[{"name": "ETCD_CONFIG_FILE", "value": "/etcd.yaml"}]), "not set in its command"),
        (template(command=["/start.sh"]), "not set in its command"),
    ],
)
def test_unsupported_join_setups_are_refused(made: dict[str, Any], why: str) -> None:
    with pytest.raises(NotOffered, match=why):
        change_settings(made, {}, WANTED)


def test_bitnami_pods_with_unknown_settings_register_themselves() -> None:
    """A removed Bitnami member would add itself again, so its pod must be removed first."""
    provider = KubeProvider(KubeProfile(name="test"))
    provider._state = StatefulSetState(read_set(template(image="docker.io/bitnami/etcd:3.6")), {})
    assert (
        provider.orchestration.replicas.manages_members()
        and provider.orchestration.replicas.registers_itself("etcd-2")
    )
    assert provider.orchestration.pods.stop_blocked_reason("etcd-2") == ""
    provider._state = StatefulSetState(read_set(template(command=["etcd"])), {})
    assert (
        not provider.orchestration.replicas.manages_members()
        and not provider.orchestration.replicas.registers_itself("etcd-2")
    )


@pytest.mark.parametrize(
    ("flags", "outdated"),
    [
        (["--initial-cluster", OLD, "--initial-cluster-state=existing", "--a=1"], False),
        (["--initial-cluster", OLD, "--initial-cluster-state=existing", "--a=2"], True),
        # The join settings are the same, so some other part of the template has changed.
        (["--initial-cluster", OLD, "--initial-cluster-state=new", "--a=1"], True),
    ],
)
def test_pod_that_differs_only_in_join_settings_is_not_outdated(flags: list[str], outdated: bool) -> None:
    made = template(command=["etcd", "--initial-cluster", OLD, "--initial-cluster-state=new", "--a=1"])
    made["status"] = {"updateRevision": "new"}
    own = {**made["spec"]["template"]["spec"]["containers"][0], "command": ["etcd", *flags]}
    labels = {"controller-revision-hash": "old"}
    pod = {"metadata": {"name": "etcd-1", "labels": labels}, "spec": {"containers": [own]}}
    assert StatefulSetState(read_set(made), {"etcd-1": pod}).outdated == (("etcd-1",) if outdated else ())
