"""Tests parsing the StatefulSets of common charts and operators: names, ports, settings and scripts.

Their images are not available, so this proves only that they are parsed correctly, not that they run.
"""

from typing import Any, NamedTuple

import pytest

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import NotOffered
from etcdtui.model.cluster import ClusterState, Member
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.providers.kube.statefulset.bitnami.scripts import script_maps
from etcdtui.providers.kube.statefulset.observe.resources import runs_etcd
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.pods.joining import change_settings, peer_url_of
from tests.providers.kube.drift import drift

Json = dict[str, Any]


class Chart(NamedTuple):
    """A chart's StatefulSet and the values that must be parsed from it."""

    made: Json
    client_url: str
    """The first pod's client URL. Its certificate may not contain any other name."""
    peer_url: str
    """The peer URL of an additional pod; empty if etcdtui does not add pods to this chart."""
    lost: str = ""
    """The expected reason why the data may be lost with the pod."""


def field(name: str, path: str = "metadata.name") -> Json:
    return {"name": name, "valueFrom": {"fieldRef": {"fieldPath": path}}}


def ports(*numbers: int, names: tuple[str, ...] = ("client", "peer")) -> list[Json]:
    return [{"containerPort": number, "name": name} for number, name in zip(numbers, names, strict=False)]


def chart(
    name: str,
    service: str,
    container: Json,
    *,
    others: tuple[Json, ...] = (),
    volume: Json | None = None,
    path: str = "/var/lib/etcd",
) -> Json:
    """Return a StatefulSet in the namespace `shop`, with its data on a PVC or on `volume`."""
    container = {"name": "etcd", "volumeMounts": [{"name": "data", "mountPath": path}], **container}
    volumes = [{"name": "data", **volume}] if volume else []
    pod = {"containers": [*others, container], "volumes": volumes}
    claims = [] if volume else [{"metadata": {"name": "data"}}]
    spec = {
        "replicas": 3,
        "serviceName": service,
        "selector": {"matchLabels": {"app": name}},
        "template": {"metadata": {"labels": {"app": name}}, "spec": pod},
        "volumeClaimTemplates": claims,
    }
    return {"metadata": {"name": name, "namespace": "shop"}, "spec": spec}


def urls(scheme: str, domain: str, variable: str = "POD_NAME") -> list[str]:
    return [
        f"--advertise-client-urls={scheme}://$({variable}).{domain}:2379",
        f"--initial-advertise-peer-urls={scheme}://$({variable}).{domain}:2380",
        f"--name=$({variable})",
    ]


NAMED = [field("POD_NAME"), field("POD_NAMESPACE", "metadata.namespace")]
BACKUP = {
    "name": "backup-restore",
    "image": "example/etcdbrctl:v0.36",
    "ports": ports(8080, names=("server",)),
}

CHARTS = {
    # The members are in a ConfigMap that `envFrom` reads.
    "etcd-operator": Chart(
        chart(
            "db",
            "db",
            {
                "command": ["/usr/local/bin/etcd"],
                "args": urls("http", "db.$(POD_NAMESPACE).svc.cluster.local"),
                "env": NAMED,
                "envFrom": [{"configMapRef": {"name": "db-state"}}],
                "ports": ports(2379, 2380),
            },
        ),
        "http://db-0.db.shop.svc.cluster.local:2379",
        "http://db-3.db.shop.svc.cluster.local:2380",
    ),
    "aenix": Chart(
        chart(
            "db",
            "db-headless",
            {
                "command": ["etcd"],
                "args": [
                    *urls("https", "db-headless.$(POD_NAMESPACE).svc"),
                    "--data-dir=/var/run/etcd/default.etcd",
                ],
                "env": NAMED,
                "envFrom": [{"configMapRef": {"name": "db-cluster-state"}}],
                "ports": ports(2380, 2379, names=("peer", "client")),
            },
            path="/var/run/etcd",
        ),
        "https://db-0.db-headless.shop.svc:2379",
        "https://db-3.db-headless.shop.svc:2380",
    ),
    # A wrapper gets the configuration from a sidecar.
    "druid": Chart(
        chart(
            "etcd-main",
            "etcd-main-peer",
            {
                "args": ["start-etcd", "--backup-restore-host-port=etcd-main-local:8080"],
                "image": "example/etcd-wrapper:v0.6",
                "ports": ports(2380, 2379, names=("server", "client")),
            },
            others=(BACKUP,),
            path="/var/etcd/data",
        ),
        "http://etcd-main-0.etcd-main-peer.shop.svc.cluster.local:2379",
        "",
    ),
    # All pods advertise a Service, and the member is not named after its pod.
    "karmada": Chart(
        chart(
            "etcd",
            "etcd",
            {
                "command": [
                    "/usr/local/bin/etcd",
                    "--name",
                    "etcd0",
                    "--data-dir=/var/lib/etcd",
                    "--advertise-client-urls",
                    "https://etcd-client.shop.svc.cluster.local:2379",
                    "--initial-cluster",
                    "etcd0=http://etcd-0.etcd.shop.svc.cluster.local:2380",
                ],
                "ports": ports(2379, 2380, names=("client", "server")),
            },
            volume={"hostPath": {"path": "/var/lib/karmada-etcd"}},
        ),
        "https://etcd-0.etcd.shop.svc.cluster.local:2379",
        "",
        "another machine does not have the data",
    ),
    "kamaji": Chart(
        chart(
            "etcd",
            "etcd",
            {
                "command": [
                    "etcd",
                    "--data-dir=/var/run/etcd",
                    "--initial-cluster-state=new",
                    *urls("https", "etcd.$(POD_NAMESPACE).svc.k8s.example"),
                ],
                "env": NAMED,
                "ports": ports(2379, 2380, 2381, names=("client", "peer", "metrics")),
            },
            path="/var/run/etcd",
        ),
        "https://etcd-0.etcd.shop.svc.k8s.example:2379",
        "https://etcd-3.etcd.shop.svc.k8s.example:2380",
    ),
    # No ports are declared, and the certificate has no name that ends with svc.cluster.local.
    "vcluster": Chart(
        chart(
            "dev-etcd",
            "dev-etcd-headless",
            {
                "command": [
                    "etcd",
                    "--data-dir=/var/lib/etcd",
                    *urls("https", "dev-etcd-headless.shop", "NAME"),
                ],
                "env": [field("NAME")],
            },
            volume={"emptyDir": {}},
        ),
        "https://dev-etcd-0.dev-etcd-headless.shop:2379",
        "https://dev-etcd-3.dev-etcd-headless.shop:2380",
        "on emptyDir volume data: the data is lost with the pod",
    ),
    # The example from etcd's documentation, where even the scheme is in a variable.
    "etcd.io": Chart(
        chart(
            "etcd",
            "etcd",
            {
                "command": ["/usr/local/bin/etcd"],
                "args": [
                    "--name=$(HOSTNAME)",
                    "--data-dir=/data",
                    "--listen-client-urls=$(URI_SCHEME)://0.0.0.0:2379",
                    "--advertise-client-urls=$(URI_SCHEME)://$(HOSTNAME).$(SERVICE_NAME):2379",
                    "--initial-advertise-peer-urls=$(URI_SCHEME)://$(HOSTNAME).$(SERVICE_NAME):2380",
                    "--initial-cluster-state=new",
                ],
                "env": [
                    field("HOSTNAME"),
                    field("SERVICE_NAME", "metadata.annotations['serviceName']"),
                    {"name": "URI_SCHEME", "value": "https"},
                ],
            },
            path="/data",
        ),
        "https://etcd-0.etcd:2379",
        "https://etcd-3.etcd:2380",
    ),
    # Uses the host network and custom ports, and names the member after its IP address.
    "cilium": Chart(
        chart(
            "etcd-cilium",
            "cilium-etcd",
            {
                "command": ["/usr/local/bin/etcd"],
                "args": [
                    "--name=cilium-etcd-$(HOSTNAME_IP)",
                    "--listen-client-urls=http://0.0.0.0:32379",
                    "--listen-peer-urls=http://0.0.0.0:32380",
                    "--advertise-client-urls=http://$(HOSTNAME_IP):32379",
                    "--initial-cluster-state=new",
                    "--data-dir=/var/etcd/cilium-etcd/default.etcd",
                ],
                "env": [field("HOSTNAME_IP", "status.podIP")],
            },
            volume={"hostPath": {"path": "/var/etcd"}},
            path="/var/etcd",
        ),
        "http://etcd-cilium-0.cilium-etcd.shop.svc.cluster.local:32379",
        "",
        "another machine does not have the data",
    ),
    # Also used by the APISIX and Milvus charts.
    "bitnami": Chart(
        chart(
            "db-etcd",
            "db-etcd-headless",
            {
                "image": "docker.io/bitnami/etcd:3.6.4-debian-12-r0",
                "env": [
                    field("MY_POD_NAME"),
                    {"name": "ETCD_ON_K8S", "value": "yes"},
                    {"name": "ETCD_NAME", "value": "$(MY_POD_NAME)"},
                    {"name": "ETCD_DATA_DIR", "value": "/bitnami/etcd/data"},
                    {
                        "name": "ETCD_ADVERTISE_CLIENT_URLS",
                        "value": "http://$(MY_POD_NAME).db-etcd-headless.shop.svc.cluster.local:2379,"
                        "http://db-etcd.shop.svc.cluster.local:2379",
                    },
                ],
                "ports": ports(2379, 2380),
            },
            path="/bitnami/etcd",
        ),
        "http://db-etcd-0.db-etcd-headless.shop.svc.cluster.local:2379",
        "",
    ),
}


@pytest.mark.parametrize("name", CHARTS)
def test_common_charts_are_parsed_correctly(name: str) -> None:
    made, client_url, peer_url, lost = CHARTS[name]
    made["spec"]["template"]["metadata"]["annotations"] = {"serviceName": made["spec"]["serviceName"]}
    etcd = read_set(made)
    assert runs_etcd(made) and etcd.container == "etcd"
    assert etcd.client_url(etcd.pod(0)) == client_url
    assert etcd.pod_at(client_url.split("://")[1].split(":")[0]) == etcd.pod(0)
    assert peer_url_of(made, {}, etcd).replace("{pod}", etcd.pod(3)) == peer_url
    output = StatefulSetState(etcd, {}).loss_with_pod(etcd.pod(0))
    assert (lost in output) if lost else output == ""
    provider = KubeProvider(KubeProfile(name="test"))
    provider._state = StatefulSetState(etcd, {})
    assert provider.orchestration.replicas.manages_members() is (name == "bitnami")
    if peer_url:
        assert change_settings(made, {}, {"initial-cluster-state": "existing"}).container


# -- scripts that change the member list -------------------------------------------------------

SETUP = {"name": "scripts", "configMap": {"name": "db-scripts"}}
INITIAL = {
    "name": "reset",
    "command": ["bash", "-c", "etcdctl member remove $ID\netcdctl member add $HOSTNAME"],
}
FILES = {
    "db-scripts": {
        "setup.sh": "#!/bin/sh\n# to replace a member: etcdctl member remove\nexec etcd\n",
        "stop.sh": "#!/bin/sh\netcdctl member remove $(cat /id)\n",
        "wait.sh": "#!/bin/sh\nsleep 5\n",
    }
}


def scripted(stop: str, *, at: str = "/scripts", sub_path: str = "", **pod: Any) -> Json:
    """Return a chart that starts etcd with a ConfigMap script and runs `stop` as its preStop hook."""
    mounts = [
        {"name": "data", "mountPath": "/etcd"},
        {"name": "scripts", "mountPath": at, "subPath": sub_path},
    ]
    made = chart(
        "db",
        "db",
        {
            "command": ["/scripts/setup.sh"],
            "image": "quay.io/coreos/etcd:v3.5.9",
            "lifecycle": {"preStop": {"exec": {"command": stop.split()}}},
            "volumeMounts": mounts,
        },
    )
    made["spec"]["template"]["spec"] |= {"volumes": [SETUP], **pod}
    return made


@pytest.mark.parametrize(
    ("made", "leaves", "changes"),
    [
        (scripted("/scripts/wait.sh"), False, False),
        (scripted("sh /scripts/stop.sh now"), True, True),
        (scripted("/bin/stop", at="/bin/stop", sub_path="stop.sh"), True, True),
        (scripted("/scripts/wait.sh", initContainers=[INITIAL]), False, True),
    ],
    ids=["harmless", "by-name", "by-sub-path", "init-container"],
)
def test_scripts_in_config_maps_are_read(made: Json, leaves: bool, changes: bool) -> None:
    """If such a script were missed, a restart would remove the member and delete its data."""
    assert script_maps(made) == ("db-scripts",)
    etcd = read_set(made, FILES)
    assert (etcd.leaves_at_end, etcd.scripted) == (leaves, changes)
    # An unreadable script is assumed to remove the member.
    assert read_set(made, {"db-scripts": {}}).leaves_at_end


@pytest.mark.parametrize("name", ["$HOSTNAME", "${HOSTNAME}", "$(hostname)", "$(hostname -s)", "`hostname`"])
def test_hostname_in_a_script_is_recognized_as_the_pod_name(name: str) -> None:
    script = (
        f"exec etcd --name={name} --data-dir=/etcd/{name} --initial-advertise-peer-urls=http://{name}.db:2380"
    )
    made = chart("db", "db", {"command": ["/bin/sh", "-c", script], "ports": ports(2379, 2380)})
    etcd = read_set(made)
    assert (etcd.data_dir, peer_url_of(made, {}, etcd)) == ("/etcd/{pod}", "http://{pod}.db:2380")


def test_value_computed_by_a_script_is_replaced_entirely() -> None:
    script = "ETCD_INITIAL_CLUSTER_STATE=$(cat /state) exec /usr/bin/etcd"
    made = chart("db", "db", {"command": ["/bin/sh", "-c", script], "ports": ports(2379, 2380)})
    change = change_settings(made, {}, {"initial-cluster-state": "existing"})
    assert change.container["command"][2] == "ETCD_INITIAL_CLUSTER_STATE=existing exec /usr/bin/etcd"


# -- containers that are not etcd members ------------------------------------------------------


def test_other_software_on_etcd_ports_is_not_etcd() -> None:
    """TiDB's placement driver embeds etcd, but is scaled by its own scripts."""
    container = {"name": "pd", "image": "pingcap/pd:v8.5.0", "command": ["/bin/sh", "/start.sh"]}
    made = chart("shop-pd", "shop-pd-peer", {**container, "ports": ports(2380, 2379)}, path="/var/lib/pd")
    made["spec"]["template"]["spec"]["containers"][0]["volumeMounts"][0]["name"] = "pd"
    assert not runs_etcd(made)
    with pytest.raises(NotOffered, match="no container runs etcd directly"):
        change_settings(made, {}, {"initial-cluster-state": "existing"})
    provider = KubeProvider(KubeProfile(name="test"))
    provider._state = StatefulSetState(read_set(made), {})
    assert not provider.orchestration.pods.can_fetch("3.6.4")


def test_etcd_container_is_distinguished_from_sidecars() -> None:
    image = {"image": "quay.io/coreos/etcd:v3.5.9"}
    backup = {
        "name": "backup",
        **image,
        "command": ["sh", "-c", "while sleep 60; do etcdctl snapshot save x; done"],
    }
    proxy = {"name": "metrics", **image, "command": ["etcd", "grpc-proxy", "start"]}
    made = chart(
        "db", "db", {**image, "command": ["sh", "-c", "exec etcd --name=$HOSTNAME"]}, others=(backup, proxy)
    )
    assert read_set(made).container == "etcd"


def test_member_that_advertises_an_ip_address_is_matched_to_its_pod() -> None:
    """This happens with host networking. Without the match, the pod would be reported as having no member."""
    made = CHARTS["cilium"].made
    pod = {
        "metadata": {"name": "etcd-cilium-0"},
        "spec": {"containers": [{"name": "etcd"}]},
        "status": {"podIP": "10.0.0.7", "containerStatuses": [{"name": "etcd", "state": {"running": {}}}]},
    }
    made["spec"]["replicas"] = 1
    urls = (("http://10.0.0.7:32380",), ("http://10.0.0.7:32379",))
    state = ClusterState("t", members=(Member(1, "cilium-etcd-10.0.0.7", *urls),), members_known=True)
    results = drift(StatefulSetState(read_set(made), {"etcd-cilium-0": pod}), state)
    assert not [finding for finding in results if "member" in finding.message]
