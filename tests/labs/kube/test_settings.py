"""Changes the settings of StatefulSets that use flags, variables or files, with a writer running."""

import pytest
import yaml

from etcdtui.ops.engine.plan import Outcome
from tests.labs.kube.support import console_on
from tests.support.consoles import done
from tests.support.kube import image
from tests.support.tools import release
from tests.support.writer import Writer

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(480),
    pytest.mark.usefixtures("in_the_lab"),
]


def deploy(place, source, version):
    settings = yaml.safe_load(place.etcd_file("$(POD_NAME)", ["etcd-0", "etcd-1", "etcd-2"]))
    env = [{"name": "POD_NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}]
    changes = {"image": image(release(version))}
    if source == "flags":
        changes |= {"command": ["etcd"], "args": [f"--{name}={value}" for name, value in settings.items()]}
    elif source == "variables":
        env += [{"name": f"ETCD_{k.upper().replace('-', '_')}", "value": str(v)} for k, v in settings.items()]
        changes |= {"command": ["etcd"], "args": [], "env": env}
    place.config_files(3, **changes)
    place.wait_ready(3)


@pytest.mark.parametrize(("source", "version"), [("flags", "3.5"), ("variables", "3.7"), ("files", "3.6")])
def test_settings_are_changed_pod_by_pod(place, tmp_path, source, version):
    deploy(place, source, version)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        session = console.session
        reach = session.provider.dial
        with Writer(console.endpoints(), current=console.endpoints, reach=reach, pause=0.1) as writer:
            plan = console.prepare("settings-set", settings="quota-backend-bytes=3GiB election-timeout=1500")
            print("\n".join(plan.consequences))
            done(session.execute(plan))
            if source == "flags":
                before = place.get("statefulset", "etcd")["spec"]["template"]
                result = session.execute(
                    console.prepare("settings-set", settings="auth-token=jwt,priv-key=missing")
                )
                assert result.outcome is Outcome.FAILED and "rolled back" in result.message, result.message
                assert place.get("statefulset", "etcd")["spec"]["template"] == before
            tally = writer.verify(console.endpoints())
        print(tally)
        assert tally.acknowledged and not tally.lost
    for pod in ("etcd-0", "etcd-1", "etcd-2"):
        log = place.run("logs", pod)
        assert "3221225472" in log and '"election-timeout":"1.5s"' in log
