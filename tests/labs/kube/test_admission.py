"""A pod is deleted only if the API server would admit it again."""

from pathlib import Path

import pytest

from etcdtui.errors import GuardRefused
from tests.labs.kube.support import as_somebody, console_on, documented_rules
from tests.support.kube import Place
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(300)]


def test_restart_is_refused_if_the_pod_would_not_be_admitted(place: Place, tmp_path: Path) -> None:
    place.config_files(1)
    place.wait_ready(1)
    place.run("create", "quota", "full", "--hard=pods=1")
    place.wait_quota("full")
    with console_on(place, tmp_path) as console:
        console.ready(1)

        def refusal() -> str:
            try:
                console.prepare("restart-node", "etcd-0")
            except GuardRefused as error:
                return error.message
            return ""

        assert not refusal()
        place.run("patch", "quota", "full", "-p", '{"spec":{"hard":{"pods":"0"}}}')
        wait_until(lambda: "exceeded quota: full" in refusal(), "the quota is named", 90, 0.5)
        place.run("label", "namespace", place.name, "pod-security.kubernetes.io/enforce=restricted")
        wait_until(lambda: "violates PodSecurity" in refusal(), "Pod Security is named", 90, 0.5)
        verdicts = console.session.verdicts(console.prepare("stop-all"))
        assert [v.overridable for v in verdicts if v.check == "pod-returns"] == [True]

    rules = [rule for role in documented_rules() for rule in role if rule["verbs"] != ["create"]]
    with console_on(
        place, tmp_path, kubeconfig=as_somebody(place, tmp_path / "kubeconfig", rules)
    ) as console:
        console.ready(1)
        plan = console.prepare("restart-node", "etcd-0")
        assert any("whether Kubernetes would create etcd-0" in note.text for note in plan.notes)
