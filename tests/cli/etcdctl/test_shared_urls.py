"""Tests --cluster for members with one loopback URL. The cluster is a fake: nothing is dialed."""

from types import SimpleNamespace

from etcdtui.cli.etcdctl.endpoints import urls
from etcdtui.config.profiles import EndpointsProfile
from etcdtui.errors import Unreachable

LOOPBACK = "https://127.0.0.1:2379"
ANSWERING = {"https://b:2379": 2, "https://a:2379": 1}


def listed(client_urls, profile=None):
    members = [
        SimpleNamespace(ID=n, clientURLs=[url], peerURLs=[f"https://[fd00::{n}]:2380"])
        for n, url in enumerate(client_urls, 1)
    ]

    def at(url):
        if url not in ANSWERING:
            raise Unreachable("connection refused")
        status = SimpleNamespace(header=SimpleNamespace(member_id=ANSWERING[url]))
        return SimpleNamespace(ask=lambda *_: status)

    cluster = SimpleNamespace(
        profile=profile,
        timeout=1,
        at=at,
        first=lambda _: SimpleNamespace(members=members),
        detected_endpoints=lambda: (*ANSWERING, "https://c:2379"),
    )
    return urls(cluster, SimpleNamespace(cluster=True))


def test_each_member_is_asked_on_its_own_host_also_if_it_is_down():
    assert listed([LOOPBACK] * 3) == ["https://a:2379", "https://b:2379", "https://[fd00::3]:2379"]


def test_distinct_urls_and_plain_endpoints_are_used_as_etcdctl_does():
    distinct = [LOOPBACK, "https://127.0.0.1:12379"]
    assert listed(distinct) == distinct
    assert listed([LOOPBACK] * 3, EndpointsProfile(name="p", endpoints=(LOOPBACK,))) == [LOOPBACK] * 3
