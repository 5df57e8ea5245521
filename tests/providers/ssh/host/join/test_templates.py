"""The member whose setup a new host gets. The hosts are mocks, so this proves nothing about SSH or etcd."""

from dataclasses import replace
from unittest import mock

import pytest

from etcdtui.errors import ManagedElsewhere, NodeError
from etcdtui.model.cluster import RunState
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.supervision import supervisor_named, supervisor_of_tool
from etcdtui.providers.ssh.host.join import provisioning, retirement
from etcdtui.providers.ssh.host.settings.source import SettingsSource

SETTINGS = {
    "data-dir": "/var/lib/etcd",
    "initial-advertise-peer-urls": "http://10.0.0.1:2380",
    "advertise-client-urls": "http://10.0.0.1:2379",
}
NODE = NewNode("n4", "http://10.0.0.4:2380", "http://10.0.0.4:2379")
UNIT = DetectedService(ServiceManager.SYSTEMD, unit="etcd.service", settings=SETTINGS)
DOCKER = DetectedService(
    ServiceManager.SUPERVISED, settings=SETTINGS, supervisor=supervisor_of_tool("docker"), contained=True
)
POD = DetectedService(
    ServiceManager.STATIC_POD,
    manifest="/etc/kubernetes/manifests/etcd.yaml",
    settings=SETTINGS,
    contained=True,
)


@pytest.fixture
def spare(monkeypatch):
    """A host without etcd, which has a directory for manifests and has never been a member."""
    monkeypatch.setattr(provisioning, "_runs_pods", lambda *_: True)
    monkeypatch.setattr(provisioning, "is_remembered", lambda _: False)
    host = mock.Mock(etcd=DetectedService(), available=True)
    host.name = "n4"
    return host


def cluster_of(*services):
    hosts = {}
    for number, service in enumerate(services, 1):
        host = mock.Mock(etcd=service, available=False, latest=mock.Mock(run_state=RunState.RUNNING))
        host.name = f"n{number}"
        hosts[host.name] = host
    return provisioning.Provisioning("prod", lambda: hosts, mock.Mock(), lambda _: None)


@pytest.mark.parametrize(
    ("service", "reason", "advice"),
    [
        (DOCKER, "is run by docker container", "add-member --peer-urls URL"),
        (replace(UNIT, contained=True), "in a container of etcd.service", "add-member --peer-urls URL"),
        (replace(POD, supervisor=supervisor_named("kOps")), "is run by kOps", "kops edit cluster"),
    ],
)
def test_member_that_another_tool_runs_is_not_copied(spare, service, reason, advice):
    with pytest.raises(ManagedElsewhere, match=f"n4 cannot be set up like n1: .*{reason}") as refusal:
        cluster_of(service, service).check(spare, NODE)
    assert advice in refusal.value.hint


@pytest.mark.parametrize("service", [UNIT, POD, replace(UNIT, manager=ServiceManager.PROCESS, unit="")])
def test_member_beside_containers_is_copied(spare, service):
    assert cluster_of(DOCKER, DOCKER, service).sibling(spare).name == "n3"


def check_pod(spare, certificates):
    """Check a new host for a cluster of static pods, as the review does."""
    source = SettingsSource(
        ServiceManager.STATIC_POD,
        settings={**SETTINGS, "cert-file": f"{certificates}/server.crt"},
        manifest=POD.manifest,
        manifest_text="spec: {containers: [{name: etcd, image: etcd, command: [etcd]}]}",
    )
    cluster = cluster_of(POD)
    with (
        mock.patch.object(cluster, "like_sibling", return_value=(source, {}, "n4")),
        mock.patch.multiple(provisioning, exists=lambda *_: False, check_host=mock.DEFAULT),
    ):
        cluster.check(spare, NODE)


def test_manifest_that_cannot_be_written_is_refused_before_the_member_is_added(spare):
    with pytest.raises(NodeError, match="/srv/tls would be visible to the pod"):
        check_pod(spare, "/srv/tls")


def test_manifest_of_kubeadm_passes_the_review(spare):
    check_pod(spare, "/etc/kubernetes/pki/etcd")


OWN_FILES = {"peer-cert-file": "/etc/etcdtui-certs/n1/peer.pem"}


@pytest.mark.parametrize(
    ("previous", "current", "is_restored"),
    [
        ({}, OWN_FILES, False),
        (OWN_FILES, OWN_FILES | {"cert-file": "/etc/etcdtui-certs/n1/server.pem"}, False),
        (OWN_FILES, OWN_FILES, True),
        ({}, {"peer-cert-file": "/etc/kubernetes/pki/etcd/peer.crt"}, True),
        ({}, {}, True),
    ],
)
def test_former_host_gets_its_setup_back_unless_tls_was_enabled_since(
    spare, monkeypatch, previous, current, is_restored
):
    monkeypatch.setattr(provisioning, "is_remembered", lambda _: True)
    spare.kept.return_value = {"settings": {"name": "n4", **previous}}
    cluster = cluster_of(replace(UNIT, settings=SETTINGS | current))

    expected = "etcd with its previous configuration" if is_restored else "a systemd unit as on n1"
    assert expected in cluster.summarize(spare, NODE)


PLAIN = {"listen-client-urls": "http://10.0.0.1:2379"}
BOTH = {"listen-client-urls": "http://10.0.0.1:2379,https://10.0.0.1:2379"}
CLOSED = {"listen-client-urls": "https://10.0.0.1:2379"}


@pytest.mark.parametrize(
    ("previous", "current", "is_restored"),
    [
        (BOTH, CLOSED, False),
        (CLOSED | {"listen-client-http-urls": "http://127.0.0.1:2381"}, CLOSED, False),
        ({}, CLOSED, False),
        (PLAIN, BOTH, False),
        (BOTH, BOTH, True),
        (CLOSED, CLOSED, True),
        ({}, PLAIN, True),
    ],
)
def test_former_host_gets_its_setup_back_only_if_it_serves_clients_like_the_members(
    spare, monkeypatch, previous, current, is_restored
):
    monkeypatch.setattr(provisioning, "is_remembered", lambda _: True)
    monkeypatch.setattr(retirement, "owner", lambda *_: "etcd")
    before = SettingsSource(ServiceManager.SYSTEMD, settings=previous)
    retirement.record_retirement(spare, before, [], "stamp", tls_settings=OWN_FILES, other_units=())
    spare.kept.return_value = spare.keep.call_args.args[1]
    cluster = cluster_of(replace(UNIT, settings=SETTINGS | OWN_FILES | current))

    assert cluster.has_usable_setup(spare) is is_restored


def check_configured(spare, own, current, *, is_member=False):
    """Check a host that still has the settings of a member."""
    spare.available = False
    cluster = cluster_of(replace(UNIT, settings=SETTINGS | current))
    with (
        mock.patch.object(cluster, "_member_urls", return_value={NODE.peer_url} if is_member else set()),
        mock.patch.multiple(
            provisioning,
            read=lambda _: SettingsSource(ServiceManager.SYSTEMD, settings=own),
            owner=lambda *_: "etcd",
            is_wiped=lambda _: False,
            check_host=mock.DEFAULT,
        ),
    ):
        cluster.check(spare, NODE)


def test_host_that_was_not_decommissioned_does_not_bring_plain_http_back(spare):
    with pytest.raises(NodeError, match="n4 would serve clients over plain HTTP") as refusal:
        check_configured(spare, BOTH, CLOSED)
    assert "remove-member n4" in refusal.value.hint


@pytest.mark.parametrize(
    ("own", "current", "is_member"), [(BOTH, BOTH, False), (CLOSED, CLOSED, False), (BOTH, CLOSED, True)]
)
def test_host_that_opens_nothing_new_joins_with_its_settings(spare, own, current, is_member):
    check_configured(spare, own, current, is_member=is_member)


@pytest.mark.parametrize(
    ("advertised", "named"),
    [
        ("http://{0}:2379,https://{0}:2379", "https://10.0.0.4:2379"),
        ("http://{0}:2379,http://localhost:2379,https://{0}:2389", "https://10.0.0.4:2389"),
        ("http://{0}:2379,https://localhost:2379", "http://10.0.0.4:2379"),
        ("http://{0}:2379", "http://10.0.0.4:2379"),
    ],
)
def test_new_node_is_named_by_its_tls_url_and_advertises_all(spare, monkeypatch, advertised, named):
    monkeypatch.setattr(provisioning, "matching_address", lambda *_: "10.0.0.4")
    theirs, ours = ({"advertise-client-urls": advertised.format(ip)} for ip in ("10.0.0.1", "10.0.0.4"))
    node = cluster_of(replace(UNIT, settings=SETTINGS | theirs))._node(spare)

    assert node.client_url == named
    assert ours.items() <= provisioning._join_settings(node, "n4", {}, ours).items()
