"""Certificate renewal and CA rotation through Secrets, on real pods with a writer running."""

import json

import pytest
import yaml

from tests.cli.command import Cli
from tests.labs.kube.support import provider_on
from tests.ops.actions.certs.support import DAY, Authority, run
from tests.support.kube import image
from tests.support.timeouts import scaled_timeout
from tests.support.tools import release
from tests.support.writer import Writer

pytestmark = [pytest.mark.kube, pytest.mark.timeout(600)]
PODS = ("etcd-0", "etcd-1", "etcd-2")


def write_secrets(place, ca, seconds=10 * DAY):
    names = [*map(place.host, PODS), "localhost"]
    for role in ("server", "peer", "client"):
        cert, key = ca.issue(role, () if role == "client" else names, seconds)
        data = {"ca.crt": ca.cert, "tls.crt": cert, "tls.key": key}
        place.apply([{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": role}, "stringData": data}])


def deploy(place, root, ca, source, version):
    """Start three members with TLS on both ports, whose settings are in a file, in flags or in variables."""
    write_secrets(place, ca)
    objects = {item["kind"]: item for item in place.manifests("config-files")}
    pod = objects["StatefulSet"]["spec"]["template"]["spec"]
    container = pod["containers"][0]
    container["image"] = image(release(version))
    container.pop("livenessProbe", None)
    container["readinessProbe"] = {"tcpSocket": {"port": 2379}, "periodSeconds": 1}
    tls = {}
    for role in ("server", "peer"):
        pod["volumes"].append({"name": role, "secret": {"secretName": role}})
        container["volumeMounts"].append({"name": role, "mountPath": f"/tls/{role}"})
        files = {"cert-file": "tls.crt", "key-file": "tls.key", "trusted-ca-file": "ca.crt"}
        tls[role] = {name: f"/tls/{role}/{file}" for name, file in files.items()} | {"client-cert-auth": True}

    def settings(name):
        return yaml.safe_load(place.etcd_file(name, PODS).replace("http:", "https:"))

    if source == "file":
        sections = {"client-transport-security": tls["server"], "peer-transport-security": tls["peer"]}
        objects["ConfigMap"]["data"] = {
            f"{name}.yaml": yaml.safe_dump(settings(name) | sections) for name in PODS
        }
    else:
        flat = (
            settings("$(POD_NAME)")
            | tls["server"]
            | {f"peer-{key}": value for key, value in tls["peer"].items()}
        )
        container["command"] = [
            "etcd",
            *(f"--{key}={value}" for key, value in flat.items() if source == "flags"),
        ]
        container.pop("args", None)
        if source == "variables":
            names = {key: "ETCD_" + key.upper().replace("-", "_") for key in flat}
            container["env"] += [{"name": names[key], "value": str(value)} for key, value in flat.items()]
    place.apply(list(objects.values()))
    place.wait_ready(3)
    cli = Cli(root, timeout=400)
    profile = {"kind": "kube", "kubeconfig": place.kube.kubeconfig, "context": place.kube.context}
    cli.config(json.dumps({"profiles": {"p": profile | {"namespace": place.name, "tls_secret": "client"}}}))
    (root / "ca.key").write_text(ca.key)
    return lambda *args, code=0: run(cli, "certs", *args, "p", code=code)


@pytest.mark.long
def test_renewal_updates_the_secrets_and_fails_no_write(place, tmp_path):
    certs = deploy(place, tmp_path, Authority(), "flags", "3.6")
    renew, pods = ("renew", "--yes", f"--ca-key={tmp_path}/ca.key"), place.pods()
    with provider_on(place, tls_secret="client") as provider:
        # No write may fail here, so a slow machine must not make one time out.
        with Writer(provider.seeds(), reach=provider.dial, pause=0.1, timeout=scaled_timeout(10)) as writer:
            writer.errors.clear()
            print(certs(code=1), certs(*renew), certs())
        assert not writer.errors and not writer.verify().lost
    assert all(pod["metadata"]["uid"] == pods[name]["metadata"]["uid"] for name, pod in place.pods().items())
    place.run("annotate", "secret", "peer", "cert-manager.io/certificate-name=etcd-peer")
    assert f"cmctl renew -n {place.name} etcd-peer" in certs(*renew, code=3)


@pytest.mark.long
def test_renewal_works_after_expiry(place, tmp_path):
    ca = Authority()
    certs = deploy(place, tmp_path, ca, "variables", "3.5")
    write_secrets(place, ca, -DAY)
    place.delete_pods(*PODS, "--grace-period=1")
    place.run("wait", "pod", *PODS, "--for=create")
    place.run("wait", "pod", *PODS, "--for=jsonpath={.status.phase}=Running", "--timeout=90s")
    print(certs(code=1), certs("renew", "--yes", f"--ca-key={tmp_path}/ca.key"), certs())


@pytest.mark.long
def test_ca_is_rotated_without_losing_a_write(place, tmp_path):
    certs = deploy(place, tmp_path, Authority(), "file", "3.7")
    for confirmation in ([], ["--clients-have-bundle"], ["--clients-have-certs"]):
        # Like a client, the writer gets the current Secret before each round.
        with provider_on(place, tls_secret="client") as provider:
            prefix = f"round{confirmation}/".encode()
            with Writer(provider.seeds(), reach=provider.dial, pause=0.1, prefix=prefix) as writer:
                print(certs("rotate-ca", "--yes", *confirmation))
            provider.renew_credentials()
            assert not writer.verify().lost

    def keys():
        return {key for name in ("server", "peer", "client") for key in place.get("secret", name)["data"]}

    in_use = {"ca.crt", "tls.crt", "tls.key"}
    assert keys() > in_use
    run(Cli(tmp_path, timeout=400), "cleanup", "p", "--remove=backup", "--yes")
    assert keys() == in_use
    assert "CN=etcd-ca" not in certs()
