"""A delay in any stage of discovery over SSH changes no plan and no finding."""

import contextlib

import pytest

from etcdtui.ops.registry import ACTIONS
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.endpoint import TunneledEndpoint
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.inventory import HostInventory
from etcdtui.runtime.polling.reader import ClusterReader
from etcdtui.runtime.session import Session
from tests.labs.hosts.opened import opened
from tests.support.delays import assert_delays_change_nothing

STAGES = {
    "login to the first host": (Connection, "_connect", lambda _connection, hop: hop.name == "n1"),
    "probe of the first host": (Host, "probe", lambda host, *_: host.name == "n1"),
    "tunnel": (TunneledEndpoint, "_connect"),
    "member list": (ClusterReader, "_call", lambda _reader, _url, purpose, _call: purpose == "members"),
    "route to a discovered host": (HostInventory, "_add_discovered"),
    "login to a discovered host": (Connection, "_connect", lambda _connection, hop: hop.name == "n3"),
    "probe of a discovered host": (Host, "probe", lambda host, *_: host.name == "n3"),
}


@pytest.mark.timeout(900)
@pytest.mark.long
@pytest.mark.parametrize("every_action", [False, True])
def test_delay_changes_no_plan_and_no_finding(lab, cluster, tmp_path, monkeypatch, every_action):
    if not every_action:
        # Most other actions read files on every host while they are planned.
        quick = [
            action for action in ACTIONS if action.id in ("stop-node", "stop-all", "start-all", "promote")
        ]
        monkeypatch.setattr(Session, "actions", lambda _session: quick)

    @contextlib.contextmanager
    def open_session():
        with opened(lab, tmp_path, hosts=("n1",), connect=0) as seen:
            yield seen.session

    assert_delays_change_nothing(open_session, "n3", STAGES)
