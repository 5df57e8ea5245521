"""The facts that are known before a bootstrap changes anything, over real sshds."""

from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.bootstrap.plan import Discovery, DiscoveryConfig
from etcdtui.model.cluster import Member
from etcdtui.model.settings import etcd_config
from etcdtui.providers.setup.vacancy import find_vacancy
from etcdtui.providers.ssh.bootstrap import discovery
from etcdtui.providers.ssh.host.host import Host
from tests.providers.ssh.stage import Stage
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow


def test_wrong_srv_records_refuse_the_plan(stage: Stage, monkeypatch: pytest.MonkeyPatch) -> None:
    """The nameserver is a stand-in. The hosts lab has a real one."""
    boot = replace(stage.boot, discovery=DiscoveryConfig(Discovery.SRV, domain="kv.test"))
    records = {(member.dialed, member.peer_port) for member in boot.members}
    missing = records.pop()
    monkeypatch.setattr(discovery, "_query_records", lambda _host, _name: records)

    with closing(stage.session(boot)) as session:
        session.fresh(5)
        with pytest.raises(NodeError, match=f"has no record for 127.0.0.1:{missing[1]}") as refused:
            session.prepare("bootstrap")
        assert "_etcd-server._tcp.kv.test. 300 IN SRV" in refused.value.hint

        records.add(missing)
        titles = [step.title for step in session.prepare("bootstrap").steps]
        assert titles[:2] == ["check n0, n1, n2", "check the DNS records"]


def test_hosts_are_vacant_only_without_the_data_of_a_member(stage: Stage) -> None:
    with closing(stage.session(stage.boot)) as session:
        wait_until(lambda: find_vacancy(session.whole_provider), "the hosts are probed")

        Path(etcd_config.data_dir(stage.boot, stage.members[2])).mkdir(parents=True)
        assert find_vacancy(session.whole_provider) is None


def test_removed_member_of_the_table_is_no_longer_polled(
    stage: Stage, monkeypatch: pytest.MonkeyPatch
) -> None:
    urls = [etcd_config.client_url(stage.boot, member) for member in stage.members]
    with closing(stage.session(stage.boot)) as session:
        provider = session.whole_provider
        provider.hosts()
        monkeypatch.setattr(Host, "available", property(lambda host: host.name == "n2"))
        assert set(provider.seeds()) == set(urls), "before the bootstrap, all planned members count"

        provider.discover([Member(1, "m0", client_urls=(urls[0],))])
        assert set(provider.seeds()) == set(urls[:2])
