"""Providers and actions that follow a released recipe keep working, on a real local cluster."""

import pytest

from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.providers.base import HasNodes, Provider, ReadOnlyProvider, StartStop
from etcdtui.providers.capabilities import ManagesNodes
from etcdtui.providers.factory import open_provider
from etcdtui.providers.orchestrated import Orchestrated
from etcdtui.providers.traits import traits
from tests.support.consoles import cluster, do, done, members, ready, session_on

START_STOP = "name kind seeds dial close nodes describe_start describe_stop start_node stop_node"
MANAGES_NODES = f"{START_STOP} propose_nodes restore_disks replace_files node_settings node_release"
OPERATIONS = "plan_prepare plan_decommission plan_require_data plan_archive"


def flat(local, names, base=object, **more):
    return type("Flat", (base,), {name: staticmethod(value) for name, value in more.items()} | {
        name: staticmethod(getattr(local, name)) for name in names.split()
    })()  # fmt: skip


def with_operations(local):
    return flat(local, f"{MANAGES_NODES} {OPERATIONS}")


def with_pairs(local):
    """Until 3a9ec6c3, one method described a change and another made it."""
    nodes = local.provisioning
    return flat(
        local,
        MANAGES_NODES,
        describe_prepare=lambda node: "prepare",
        prepare_node=lambda node, initial_cluster: nodes.plan_prepare(node, initial_cluster).run().text,
        describe_decommission=lambda node: "decommission",
        decommission_node=lambda node: nodes.plan_decommission(node).run().text,
        describe_require_data=lambda node: "require data",
        require_data=lambda node: nodes.plan_require_data(node).run().text,
        archive=lambda node, archive_id: pytest.fail("scaling archives nothing"),
    )


@pytest.mark.parametrize("base", [object, Provider, StartStop])
def test_flat_provider_starts_a_node(tmp_path, base):
    with cluster(tmp_path / "cluster", 1, launch=False) as local:
        provider = flat(local, START_STOP, base)
        assert isinstance(provider, Provider) and isinstance(provider, HasNodes)
        with session_on(provider, tmp_path) as session:
            assert {"start-node", "scale", "kill-node"} & {own.id for own in session.actions()} == {
                "start-node"
            }
            done(do(session, "start-node", "n1"))
            ready(session, 1)


@pytest.mark.slow
@pytest.mark.parametrize("make", [with_operations, with_pairs])
def test_flat_provider_adds_a_member(tmp_path, make):
    with cluster(tmp_path / "cluster", 1) as local, session_on(make(local), tmp_path) as session:
        ready(session, 1)
        done(do(session, "add-member"))
        assert members(session) == ["n1", "n2"]


@pytest.mark.parametrize("profile", [SshProfile(name="a", hosts=("127.0.0.1",)), KubeProfile(name="a")])
def test_actions_see_the_capabilities_unless_the_session_is_read_only(profile):
    provider = open_provider(profile)
    reading = ReadOnlyProvider(provider)
    assert all(isinstance(provider, capability) for capability in (HasNodes, StartStop, ManagesNodes))
    assert isinstance(provider, Orchestrated) == traits(provider).has_volumes == (profile.kind == "kube")
    assert isinstance(reading, HasNodes) and not isinstance(reading, StartStop | ManagesNodes | Orchestrated)
    assert not hasattr(reading, "plan_kill") and reading.inspector.try_settings is None
    provider.close()
