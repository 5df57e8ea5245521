"""Joining a bootstrapped cluster that got TLS later. The hosts are mocks: this proves nothing about SSH."""

from unittest import mock

import pytest

from etcdtui.config.remote import SshProfile
from etcdtui.errors import NodeError
from etcdtui.model.bootstrap.plan import HostsBootstrap, MemberPlan, Tls
from etcdtui.providers.certs.layout import OWN_DIRECTORY
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.ssh.bootstrap import provider as module
from etcdtui.providers.ssh.host.detect.detection import DetectedService

MEMBERS = (MemberPlan("n1", "m1", "10.0.0.1"), MemberPlan("n2", "m2", "10.0.0.2"))


@pytest.fixture
def cluster(monkeypatch):
    """Return a provider without connections, whose members use a scheme between them."""

    def create(tls, scheme, *, has_usable_setup=False):
        def host(name):
            host = mock.Mock(available=True)
            host.name = name
            return host

        def init(self, profile, *_):
            self.name, self.host, self._inventory = profile.name, host, mock.Mock(by_id={})

        etcd = DetectedService(settings={"initial-advertise-peer-urls": f"{scheme}://10.0.0.1:2380"})
        joining = mock.Mock(
            siblings=lambda _: [mock.Mock(etcd=etcd)],
            has_usable_setup=lambda _: has_usable_setup,
            member_names=lambda _: {"n1": "m1"},
        )
        monkeypatch.setattr(module.SshProvider, "__init__", init)
        monkeypatch.setattr(module.SshProvider, "joining", joining)
        monkeypatch.setattr(module.SshBootstrapProvider, "_member_settings", lambda _: etcd.settings)
        monkeypatch.setattr(module._Provisioning, "_configurable_host", lambda _, name: host(name))
        monkeypatch.setattr(module, "preflight_hosts", lambda *_, **__: ())
        monkeypatch.setattr(module, "port_faults", lambda *_: ())
        profile = mock.Mock(SshProfile, bootstrap=HostsBootstrap(members=MEMBERS, tls=tls))
        profile.name = "prod"
        return module.SshBootstrapProvider(profile)

    return create


def node_on(name, scheme):
    return NewNode(name, f"{scheme}://10.0.0.{name[1]}:2380", f"{scheme}://10.0.0.{name[1]}:2379")


def test_new_host_is_refused_if_the_profile_lacks_the_tls_of_the_members(cluster):
    with pytest.raises(NodeError, match="would add n4 without it") as refusal:
        cluster(Tls.NONE, "https").provisioning.check_prepare(node_on("n4", "https"))
    assert "`tls: generated`" in refusal.value.hint


def test_founder_is_not_added_again_with_the_plain_urls_of_the_profile(cluster):
    provider = cluster(Tls.NONE, "https", has_usable_setup=True)
    with pytest.raises(NodeError, match="would add n2 without it"):
        provider.provisioning.check_prepare(provider._planned("n2"))


@pytest.mark.parametrize(("tls", "scheme"), [(Tls.NONE, "http"), (Tls.GENERATED, "https")])
def test_hosts_join_if_the_profile_describes_the_members(cluster, tls, scheme):
    provider = cluster(tls, scheme)
    provider.provisioning.check_prepare(node_on("n4", scheme))
    provider.provisioning.check_prepare(provider._planned("n2"))


@pytest.mark.parametrize("name", ["n2", "n4"])
def test_host_with_its_own_setup_and_urls_needs_no_tls_in_the_profile(cluster, name):
    cluster(Tls.NONE, "https", has_usable_setup=True).provisioning.check_prepare(node_on(name, "https"))


@pytest.mark.parametrize("has_usable_setup", [True, False])
def test_founder_is_set_up_from_the_profile_only_without_a_usable_setup(cluster, has_usable_setup):
    provider = cluster(Tls.GENERATED, "https", has_usable_setup=has_usable_setup)
    assert provider._is_new(provider.host("n2")) is not has_usable_setup


def test_founder_keeps_its_name_in_the_member_table(cluster):
    provider = cluster(Tls.GENERATED, "https")
    provider.replan(HostsBootstrap(members=(MEMBERS[0], MemberPlan("n2", "second", "10.0.0.2"))))
    assert provider._plan_for(node_on("n2", "https")).name == "second"


@pytest.mark.parametrize(
    ("schemes", "directory", "dialed", "tls"),
    [
        pytest.param((["http"], ["http"]), OWN_DIRECTORY, ("http", "http"), Tls.NONE, id="after round 1"),
        pytest.param((["http", "https"], ["http"]), OWN_DIRECTORY, ("https", "http"), Tls.NONE, id="round 2"),
        pytest.param((["https"], ["http", "https"]), OWN_DIRECTORY, ("https",) * 2, Tls.NONE, id="round 3"),
        pytest.param((["http"], ["http"]), "manual", ("http", "http"), Tls.NONE, id="only for peers"),
        pytest.param((["https"], ["https"]), "tls", ("https", "https"), Tls.GENERATED, id="from the start"),
    ],
)
def test_profile_without_tls_key_dials_what_the_members_serve(cluster, schemes, directory, dialed, tls):
    provider = cluster(Tls.GENERATED, "https")
    provider.replan(HostsBootstrap(members=MEMBERS, is_tls_implied=True))
    provider._listed_urls = frozenset()
    for member, served in zip(MEMBERS, schemes, strict=True):
        settings = {
            "initial-advertise-peer-urls": f"https://{member.address}:2380",
            "advertise-client-urls": ",".join(f"{scheme}://{member.address}:2379" for scheme in served),
            "peer-trusted-ca-file": f"/etc/etcd/{directory}/{member.name}/ca.pem",
        }
        provider._inventory.by_id[member.host] = mock.Mock(etcd=DetectedService(settings=settings))
    provider._member_settings = lambda: provider._inventory.by_id["n1"].etcd.settings

    assert set(provider.seeds()) == {f"{dialed[0]}://10.0.0.1:2379", f"{dialed[1]}://10.0.0.2:2379"}
    assert provider.boot.tls is tls
