"""Which containers run etcd, judged by their commands. None has etcd's image or ports, unless stated."""

import shlex

import pytest

from etcdtui.providers.kube.statefulset.observe.resources import etcd_container, runs_etcd
from etcdtui.providers.kube.statefulset.other_pods import runs_member


def container(line, key="command", **fields):
    return {"name": "main", "image": "example.org/tools:1", key: shlex.split(line), **fields}


def is_cluster(own):
    pod = {"metadata": {"name": "a"}, "spec": {"containers": [own]}}
    assert runs_member(pod) == runs_etcd({"spec": {"template": pod}})
    return runs_member(pod)


@pytest.mark.parametrize(
    "line",
    [
        "etcd",
        "/usr/local/bin/etcd --debug",
        "sh -c etcd",
        "bash -euo pipefail -c -- 'mkdir -p /data && exec etcd'",
        "sh -ec '# it is etcd that starts here\nA=b exec \"$BIN/etcd\" \\\n --debug'",
        "sh -c 'if true; then etcd & fi; exec sleep 9'",
        "sh -c 'while true; do (etcd) | tee /log; done'",
        "sh -c 'exec \"$@\"' sh etcd --data-dir /data",
        "sh -c 'BIN=/bin/etcd\nexec $BIN --listen-client-urls=http://0.0.0.0:2379'",
        "su etcd -c 'etcd'",
        "/sbin/tini -g -- env A=b nice -n 5 gosu etcd etcd",
        "ionice -c2 -n0 etcd",
        "/docker-entrypoint.sh etcd",
        "sh /scripts/start.sh etcd",
        "/scripts/prepare --quiet -- etcd --config-file=/etc/member.yaml",
    ],
)
def test_etcd_is_found_behind_shells_wrappers_and_start_scripts(line):
    assert is_cluster(container(line))


@pytest.mark.parametrize(
    "line",
    [
        "shop --registry etcd",
        "shop --registry etcd --name shop",
        "shop --certificates /etc/ssl/etcd --data-dir /data",
        "shop --prefix=/keys/etcd --name shop",
        "confd etcd --node http://db:2379",
        "sh -c 'sleep 3600' shop --registry etcd",
        "sh -c 'exec shop --registry etcd'",
        "sh -c 'until nslookup etcd; do echo \"no answer; etcd is down\"; done; shop'",
        "sh -c '# wait; etcd starts later\nshop \\\n etcd'",
        "sh -c 'etcd --version; sleep 9'",
        "sh /wait-for.sh etcd -- shop",
        "tini -- gosu etcd shop --registry etcd",
        "timeout 5 nc -z etcd 2379",
        "tar cf /backup/all.tar /var/lib/etcd",
    ],
)
def test_etcd_among_the_arguments_of_another_binary_is_no_cluster(line):
    assert not is_cluster(container(line))


def test_first_argument_can_be_a_subcommand_of_the_entrypoint():
    assert not is_cluster(container("etcd --node http://db:2379", "args"))
    assert is_cluster(container("etcd --data-dir /data", "args"))
    assert is_cluster(container("etcd", "args", image="example.org/etcd-fips:3"))
    assert is_cluster(container("/usr/local/bin/etcd", "args"))


def test_unknown_start_script_counts_with_the_variables_of_a_server():
    variables = [{"name": "ETCD_LISTEN_CLIENT_URLS", "value": "http://0.0.0.0:2379"}]
    assert is_cluster(container("/scripts/prepare etcd", env=variables))


def test_sidecar_that_names_etcd_is_not_preferred_to_the_server():
    server = {"name": "db", "image": "example.org/etcd:v3.5.9"}
    assert etcd_container([container("exporter --target etcd"), server]) is server
