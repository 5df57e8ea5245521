"""Rendered config files, flags, certificates and manifests. Host files are tested with a real etcd."""

import json
import subprocess
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from etcdtui.cli.commands.bootstrap import render
from etcdtui.config.load import load
from etcdtui.config.remote import KubeProfile
from etcdtui.errors import ProviderError
from etcdtui.model.bootstrap.plan import HostsBootstrap, KubeBootstrap, MemberPlan, Tls
from etcdtui.model.settings import etcd_config
from etcdtui.providers.certs.issue import Names
from etcdtui.providers.certs.store import PkiStore
from etcdtui.providers.kube.bootstrap.manifests import Manifests, probes
from etcdtui.providers.kube.connection.kubeconfig import namespace_of
from etcdtui.providers.setup.bootstrap import check_unchanged
from tests.support.etcd import free_ports
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd as etcd_binary
from tests.support.waiting import wait_until

EXAMPLE = Path(__file__).resolve().parents[2] / "config.example.yaml"


@pytest.fixture
def running() -> Iterator[list[subprocess.Popen[bytes]]]:
    processes: list[subprocess.Popen[bytes]] = []
    yield processes
    for process in processes:
        process.kill()
        process.wait(scaled_timeout(10))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "tls", "flags"),
    [("3.5", Tls.GENERATED, False), ("3.4", Tls.NONE, True), ("3.5", Tls.AUTO, True)],
)
def test_etcd_accepts_the_rendered_configuration(
    tmp_path: Path, version: str, tls: Tls, flags: bool, running: list[subprocess.Popen[bytes]]
) -> None:
    ports = free_ports(6)
    members = tuple(
        MemberPlan("here", f"m{n}", "127.0.0.1", ports[2 * n], ports[2 * n + 1]) for n in range(3)
    )
    plan = HostsBootstrap(
        members=members,
        tls=tls,
        data_dir=f"{tmp_path}/data-{{name}}",
        config_dir=f"{tmp_path}/etc",
        settings={"heartbeat-interval": 100, "quota-backend-bytes": 100_000_000},
    )
    store = PkiStore(tmp_path / "pki", "lab")
    for member in members:
        if tls is Tls.GENERATED:
            _certificates(store, plan, member)
        settings = etcd_config.host_settings(plan, member, "lab", bootstrapped=False)
        file = tmp_path / f"{member.name}.yaml"
        file.write_text(etcd_config.as_yaml(settings))
        words = etcd_config.as_flags(settings) if flags else (f"--config-file={file}",)
        with (tmp_path / f"{member.name}.log").open("wb") as log:
            argv = [str(etcd_binary(version)), *words]
            running.append(subprocess.Popen(argv, stdout=log, stderr=log, stdin=subprocess.DEVNULL))
    ca, cert, key = store.bundle
    words = (f"--cacert={ca}", f"--cert={cert}", f"--key={key}") if tls is Tls.GENERATED else ()
    if tls is Tls.GENERATED:
        store.client()
    if tls is Tls.AUTO:
        # With --auto-tls, each member's self-signed certificate is its own CA, as in the console.
        made = [Path(etcd_config.data_dir(plan, m)) / "fixtures/client/cert.pem" for m in members]
        wait_until(lambda: all(map(_written, made)), "certificates of etcd's own", 20)
        (tmp_path / "made.pem").write_bytes(b"".join(file.read_bytes() for file in made))
        words = (f"--cacert={tmp_path / 'made.pem'}",)
    urls = ",".join(etcd_config.client_url(plan, member) for member in members)
    _await_healthy(version, [f"--endpoints={urls}", *words])


def _written(file: Path) -> bool:
    """Return whether a certificate file has been written completely."""
    return file.exists() and file.read_bytes().endswith(b"-----END CERTIFICATE-----\n")


def _certificates(store: PkiStore, plan: HostsBootstrap, member: MemberPlan) -> None:
    folder = Path(etcd_config.tls_dir(plan, member))
    folder.mkdir(parents=True)
    for kind in ("server", "peer"):
        pair = store.pair(
            f"{member.name}-{kind}", Names(member.name, ("127.0.0.1", "localhost"), server=True)
        )
        (folder / f"{kind}.pem").write_bytes(pair.cert)
        (folder / f"{kind}-key.pem").write_bytes(pair.key)
        (folder / f"{kind}-ca.pem").write_bytes(store.ca().cert)


def _await_healthy(version: str, words: list[str]) -> None:
    ctl = str(etcd_binary(version, "etcdctl"))
    argv = [ctl, *words, "endpoint", "health", "-w", "json", "--dial-timeout=1s"]
    output = wait_until(
        lambda: subprocess.check_output(argv, timeout=30, env={"ETCDCTL_API": "3"}),
        "all endpoints are healthy",
        40,
        0.3,
        ignore=subprocess.CalledProcessError,
    )
    assert [entry["health"] for entry in json.loads(output)] == [True] * 3


def test_manifests_are_consistent_with_each_other() -> None:
    objects = {o["kind"]: o for o in yaml.safe_load_all(render(load(EXAMPLE).profiles["kube"]))}
    pods, spec = objects["StatefulSet"]["spec"]["template"], objects["StatefulSet"]["spec"]
    labels = pods["metadata"]["labels"]
    assert spec["selector"]["matchLabels"] == labels
    assert objects["PodDisruptionBudget"]["spec"] == {"minAvailable": 2, "selector": {"matchLabels": labels}}
    assert sorted(objects["ConfigMap"]["data"]) == ["etcd-0.yaml", "etcd-1.yaml", "etcd-2.yaml"]
    file = yaml.safe_load(objects["ConfigMap"]["data"]["etcd-1.yaml"])
    assert (
        file["initial-advertise-peer-urls"]
        == f"https://etcd-1.{spec['serviceName']}.etcd.svc.cluster.local:2380"
    )
    container = pods["spec"]["containers"][0]
    mounts = {m["mountPath"]: m["name"] for m in container["volumeMounts"]}
    volumes = {v["name"] for v in pods["spec"]["volumes"]} | {"data"}
    assert set(mounts.values()) == volumes
    for transport in ("client-transport-security", "peer-transport-security"):
        assert str(Path(file[transport]["cert-file"]).parent) in mounts
    assert str(Path(file["data-dir"]).parent) in mounts
    assert container["command"] == ["etcd", "--config-file=/etc/etcd/$(POD_NAME).yaml"]


def test_bootstrap_refuses_incompatible_changes_to_existing_pods() -> None:
    three = KubeBootstrap(tls=Tls.NONE)

    def files(plan: KubeBootstrap, *, bootstrapped: bool) -> dict[str, str]:
        return dict(Manifests(plan, "etcd", "kv").config_map(bootstrapped=bootstrapped)["data"])

    there = files(three, bootstrapped=True)
    check_unchanged(there, there)
    check_unchanged(there, files(replace(three, settings={"heartbeat-interval": 200}), bootstrapped=True))
    check_unchanged({}, there)
    check_unchanged(
        files(three, bootstrapped=False), files(replace(three, tls=Tls.GENERATED), bootstrapped=True)
    )
    check_unchanged(there, files(replace(three, members=1), bootstrapped=True))
    words = "etcd-0 was set up with advertise-client-urls http://.*another client-transport-security"
    with pytest.raises(ProviderError, match=words):
        check_unchanged(there, files(replace(three, tls=Tls.GENERATED), bootstrapped=True))
    with pytest.raises(
        ProviderError, match="the cluster exists without etcd-3, etcd-4; a bootstrap does not add"
    ):
        check_unchanged(there, files(replace(three, members=5), bootstrapped=True))


def test_render_uses_the_same_namespace_as_bootstrap(tmp_path: Path) -> None:
    first, second = tmp_path / "one", tmp_path / "two"
    first.write_text("current-context: b\ncontexts: [{name: a, context: {namespace: of-a}}]\n")
    second.write_text("current-context: a\ncontexts: [{name: b, context: {namespace: of-b}}, {name: c}]\n")
    environ = {"KUBECONFIG": f"{first}:{tmp_path}/none:{second}"}
    namespaces = [namespace_of(context, None, environ) for context in ("", "a", "c", "d")]
    assert namespaces == ["of-b", "of-a", "", ""]
    profile = load(EXAMPLE).profiles["kube"]
    assert isinstance(profile, KubeProfile)
    plain = replace(profile, namespace="", context="a", kubeconfig=first)
    objects = list(yaml.safe_load_all(render(plain)))
    assert {resource["metadata"]["namespace"] for resource in objects} == {"of-a"}
    assert "etcd-1.etcd.of-a.svc.cluster.local" in str(objects)


@pytest.mark.parametrize(
    ("version", "alive"),
    [
        ((3, 4, 28), "tcpSocket"),
        ((3, 4, 29), "/livez"),
        ((3, 5, 10), "/health?exclude=NOSPACE&serializable=true"),
        ((3, 5, 11), "/livez"),
        ((3, 6, 0), "/livez"),
    ],
)
def test_liveness_probe_does_not_depend_on_quorum(version: tuple[int, int, int], alive: str) -> None:
    probe = probes(version)["livenessProbe"]
    assert alive in ("tcpSocket" if "tcpSocket" in probe else probe["httpGet"]["path"])
