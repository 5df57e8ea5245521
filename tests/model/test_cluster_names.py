"""The short name of a cluster without a profile."""

import pytest

from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.views.member_names import MemberNames


@pytest.mark.parametrize(
    ("name", "short"),
    [
        ("op@10.0.0.11,op@10.0.0.12,op@10.0.0.13", "10.0.0.11+2"),
        ("n1,n2,n3", "n1,n2,n3"),
        ("127.0.0.1:2379", "127.0.0.1:2379"),
        ("10.0.0.11:2379,10.0.0.12:2379", "10.0.0.11+1"),
        ("127.0.0.1:22379,127.0.0.1:32379", "127.0.0.1:22379+1"),
        ("[2001:db8::11]:2379,[2001:db8::12]:2379", "[2001:db8::11]+1"),
        ("etcd-a.prod.example.net,etcd-b.prod.example.net", "etcd-a.prod.example+1"),
        ("etcd-0.etcd.payments.svc.cluster.local:2379", "etcd-0.etcd.payments.svc"),
        ("ubuntu@ec2-3-120-44-12.eu-central-1.compute.amazonaws.com", "ec2-3-120-44-12"),
        (
            "op@192.168.100.11,op@192.168.100.12/patroni-etcd-1,patroni-etcd-2",
            "192.168.100.11+1/patroni-etcd-1",
        ),
        ("/var/run/etcd/client.sock", "client.sock"),
        ("arn:aws:eks:eu-central-1:123456789012:cluster/prod/etcd/main", "prod/etcd/main"),
        ("gke_shop_europe-west1-b_prod/etcd", "shop_prod/etcd"),
        ("kubernetes-admin@kubernetes/kube-system/static pods", "kubernetes/kube-system"),
        ("prod/etcd/app.kubernetes.io/name=etcd,tier=data", "prod/etcd"),
        ("payments-platform-eu-central-1-staging", "payments-platform-eu-central-1-staging"),
    ],
)
def test_short_name(name: str, short: str) -> None:
    assert ClusterState(name, is_ad_hoc=True).short_name == short


def test_name_of_a_profile_is_never_shortened() -> None:
    name = "etcd.payments.eu-central-1.prod"
    assert ClusterState(name).short_name == name


HOSTS = "op@10.0.0.11,op@10.0.0.12"


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        (f"{HOSTS}: no member responds", "10.0.0.11+1: no member responds"),
        (f"Saved a snapshot of {HOSTS}.", "Saved a snapshot of 10.0.0.11+1."),
        (f"run `etcdtui resume --ssh {HOSTS} --yes`", None),
        (f"etcdtui resume --ssh {HOSTS}", None),
        (f"saved in /pki/{HOSTS}", None),
        (f"{HOSTS},op@10.0.0.13 is another cluster", None),
    ],
)
def test_sentences_are_shortened_but_not_commands_or_paths(text: str, shown: str | None) -> None:
    assert MemberNames.of(ClusterState(HOSTS, is_ad_hoc=True)).shown(text) == (shown or text)


def test_single_host_keeps_its_address_in_sentences() -> None:
    host = "etcd-a.eu-central-1.example.net"
    state = ClusterState(host, nodes=(Node(host),), is_ad_hoc=True)
    assert MemberNames.of(state).shown(f"cannot reach {host}") == f"cannot reach {host}"
