"""Checks that a control plane works."""

import json

from tests.support.waiting import wait_until

YES = ("prod", "--yes", "--override", "prod")


def assert_serves(cluster, expected, *nodes):
    """Compare the ConfigMaps in each API server's watch cache, and in a consistent list."""
    for node in nodes or cluster.nodes:
        for query in ("?resourceVersion=0", ""):
            listed = cluster.kubectl(node, "get", "--raw", f"/api/v1/namespaces/default/configmaps{query}")
            names = {item["metadata"]["name"] for item in json.loads(listed)["items"]}
            assert names - {"kube-root-ca.crt"} == expected
    cluster.assert_works(*nodes)


def assert_controllers_work(cluster, node):
    """The controller manager creates a ServiceAccount in every new namespace."""
    cluster.kubectl(node, "create", "namespace", "new")
    wait_until(lambda: cluster.kubectl(node, "get", "sa", "-n", "new"), timeout=90, pause=2)
