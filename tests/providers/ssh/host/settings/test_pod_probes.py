"""The probes in a manifest follow etcd's listen URLs. A real kubelet judges them in the kubeadm lab."""

import json
import random

import pytest
import yaml

from etcdtui.providers.ssh.host.settings.pod_probes import describe_moved_probes, with_moved_probes

METRICS, CLIENT = "listen-metrics-urls", "listen-client-urls"
SETTINGS = {METRICS: "http://127.0.0.1:2381", CLIENT: "https://10.0.0.1:2379", "trusted-ca-file": "/ca"}
POD = """\
spec:
  hostNetwork: true
  containers:
  - command: [etcd]
    ports:
    - {containerPort: 2381, hostPort: 2381, name: probe-port}
    livenessProbe:  # a comment
      httpGet:
        host: 127.0.0.1
        port: probe-port
    startupProbe: {tcpSocket: {host: 127.0.0.1, port: 2381}}
    readinessProbe: {exec: {command: [etcdctl, "--endpoints=https://10.0.0.1:2379"]}}
"""


@pytest.mark.parametrize(
    ("changes", "old", "new"),
    [
        ({METRICS: "http://127.0.0.1:9"}, "2381", "9"),
        ({METRICS: "https://127.0.0.1:8,http://0.0.0.0:9"}, "2381", "9"),
        ({METRICS: "http://10.0.0.7:2381"}, "127.0.0.1", "10.0.0.7"),
        ({METRICS: "http://[::1]:2381"}, "127.0.0.1", '"::1"'),
        ({METRICS: "http://0.0.0.0:2381"}, "", ""),
        ({METRICS: "http://10.0.0.1:9,http://localhost:2381"}, "", ""),
        ({CLIENT: "https://10.0.0.2:2379"}, "10.0.0.1", "10.0.0.2"),
    ],
)
def test_only_the_targets_change(changes, old, new):
    assert with_moved_probes(POD, SETTINGS, changes) == POD.replace(old, new)


@pytest.mark.parametrize("urls", [None, "https://127.0.0.1:2381", "unix://metrics:1"])
def test_change_without_a_usable_url_is_refused(urls):
    with pytest.raises(ValueError, match="no URL that the kubelet can probe"):
        with_moved_probes(POD, SETTINGS, {METRICS: urls})


def test_probes_use_the_client_url_if_it_needs_no_certificate():
    moved = with_moved_probes(POD, {**SETTINGS, "trusted-ca-file": ""}, {METRICS: None})
    assert "# a comment" in moved
    assert "the pod's probes (liveness) move to https://10.0.0.1:2379" in describe_moved_probes(POD, moved)


def test_probes_of_another_process_are_kept():
    assert with_moved_probes(POD, {METRICS: "http://127.0.0.1:5"}, {METRICS: None}) == POD


def test_probes_follow_in_any_yaml_style():
    choose = random.Random(1).choice
    for _ in range(40):
        probe = {"httpGet": {"port": choose([1, "named"]), **choose([{}, {"host": "10.0.0.1"}])}}
        ports = [{"name": "named", "containerPort": 1}, {"containerPort": 2}]
        # The shared probe becomes a YAML alias.
        container = {"ports": ports, "livenessProbe": probe, "startupProbe": probe}
        pod = {"spec": {"hostNetwork": True, "containers": [container]}}
        text = choose([json.dumps(pod), yaml.safe_dump(pod, default_flow_style=choose([True, False, None]))])
        scheme, port = choose(["HTTP", "HTTPS"]), choose([1, 2, 3])
        changes = {METRICS: f"{scheme.lower()}://127.0.0.1:{port}"}
        moved = with_moved_probes(text, {METRICS: "http://10.0.0.1:1"}, changes)
        # The kubelet parses a file that starts with a brace as JSON.
        (container,) = (json.loads if moved.startswith('{"') else yaml.safe_load)(moved)["spec"]["containers"]
        named, other = (entry["containerPort"] for entry in container["ports"])
        assert named != other
        for get in (container["livenessProbe"]["httpGet"], container["startupProbe"]["httpGet"]):
            assert (get.get("scheme", "HTTP"), get["host"]) == (scheme, "127.0.0.1")
            assert (named if get["port"] == "named" else get["port"]) == port
