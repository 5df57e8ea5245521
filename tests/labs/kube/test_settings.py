"""Changes the settings of StatefulSets in each kind of source, with a writer running."""

import pytest
import yaml

from etcdtui.errors import UsageError
from etcdtui.ops.engine.plan import Outcome
from etcdtui.runtime.member_config import settings_report
from tests.labs.kube.support import console_on
from tests.support.consoles import done
from tests.support.kube import image
from tests.support.notes import note_lines
from tests.support.tools import release
from tests.support.writer import Writer

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(480),
    pytest.mark.usefixtures("in_the_lab"),
]
PODS = ["etcd-0", "etcd-1", "etcd-2"]


def deploy(place, source, version, *, has_shell=True):
    """Start three members whose settings are in one kind of source."""
    settings = yaml.safe_load(place.etcd_file("$(POD_NAME)", PODS))
    objects = {item["kind"]: item for item in place.manifests("config-files")}
    container = objects["StatefulSet"]["spec"]["template"]["spec"]["containers"][0]
    container["image"] = image(release(version)).replace(
        "etcd:", "etcd:" if has_shell else "etcd-distroless:"
    )
    flags = [f"--{name}={value}" for name, value in settings.items()]
    variables = {f"ETCD_{name.upper().replace('-', '_')}": str(value) for name, value in settings.items()}
    data = {f"{pod}.yaml": place.etcd_file(pod, PODS) for pod in PODS} if source == "files" else {}
    if source == "flags":
        container |= {"command": ["etcd"], "args": flags}
    elif source == "script":
        container["command"] = ["sh", "/etc/etcd/run.sh"]
        data["run.sh"] = " \\\n  ".join(["exec etcd", *flags]).replace("$(POD_NAME)", "${POD_NAME}") + "\n"
    elif source in ("variables", "envFrom"):
        if source == "envFrom":
            container["envFrom"] = [{"configMapRef": {"name": "etcd-config"}}]
            data = {name: value for name, value in variables.items() if "$(" not in value}
        container["command"] = ["etcd"]
        container["env"] += [{"name": name, "value": variables[name]} for name in variables.keys() - data]
    objects["ConfigMap"]["data"] = data
    place.apply(list(objects.values()))
    place.wait_ready(3)


@pytest.mark.parametrize(
    ("source", "version"),
    [("flags", "3.5"), ("variables", "3.7"), ("files", "3.6"), ("envFrom", "3.6"), ("script", "3.5")],
)
def test_settings_are_changed_pod_by_pod(place, tmp_path, source, version):
    deploy(place, source, version)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        session = console.session
        reach = session.provider.dial
        with Writer(console.endpoints(), current=console.endpoints, reach=reach, pause=0.1) as writer:
            plan = console.prepare("settings-set", settings="quota-backend-bytes=3GiB election-timeout=1500")
            print("\n".join(note_lines(plan)))
            done(session.execute(plan))
            if source == "flags":
                before = place.get("statefulset", "etcd")["spec"]["template"]
                result = session.execute(
                    console.prepare("settings-set", settings="log-outputs=/missing/etcd.log")
                )
                assert result.outcome is Outcome.FAILED and "rolled back" in result.message, result.message
                assert place.get("statefulset", "etcd")["spec"]["template"] == before
            elif source in ("envFrom", "script"):
                rows = settings_report(session, session.state()).rows()
                assert ("election-timeout", "1500", "", ("etcd-0", "etcd-1", "etcd-2")) in [
                    row[:4] for row in rows
                ]
                done(session.execute(console.prepare("settings-unset", names="heartbeat-interval")))
                assert "heartbeat" not in str(place.get("configmap", "etcd-config")["data"]).lower()
            tally = writer.verify(console.endpoints())
        print(tally)
        assert tally.acknowledged and not tally.lost
    for pod in PODS:
        log = place.run("logs", pod)
        assert "3221225472" in log and '"election-timeout":"1.5s"' in log


@pytest.mark.parametrize(("source", "has_shell"), [("variables", True), ("files", False), ("flags", False)])
def test_etcd_in_the_pod_judges_a_change(place, tmp_path, source, has_shell):
    deploy(place, source, "3.6", has_shell=has_shell)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        assert "allow a restart" in " ".join(
            note_lines(console.prepare("settings-set", settings="max-wals=6"))
        )
        with pytest.raises(UsageError, match=r"etcd rejects.*Nope"):
            console.prepare("settings-set", settings="feature-gates=Nope=true")
