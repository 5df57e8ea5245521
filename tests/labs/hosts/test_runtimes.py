"""A static pod under a fake kubelet. It proves nothing about CRI-O or Docker but these two traits."""

from pathlib import Path

import pytest

from tests.labs.hosts.clusters import MANIFEST_FILE, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import opened

KUBELET = rf"""#!/bin/sh
# Runs no sandbox process, like CRI-O, and logs like Docker. It reads the manifest only at its start.
[ -e {MANIFEST_FILE} ] || exec sleep infinity
set -- $(sed -n 's/^    - \(--.*\)$/\1/p' {MANIFEST_FILE})
log=/var/log/pods/kube-system_etcd-n1_0/etcd other=/var/log/pods/kube-system_etcd-events-n1_1/etcd
mkdir -p $log $other; ln -sf /run/container.log $log/0.log
while :; do
    echo 'the log of another pod' > $other/0.log
    /opt/etcd/etcd "$@" 2>&1 | sed -u -e 's/["\\]/\\&/g' -e 's/^/{{"log":"/' \
        -e 's/$/\\n","stream":"stderr","time":"'"$(date -u +%FT%TZ)"'"}}/' > /run/container.log
    sleep 60
done
"""


@pytest.mark.long
def test_stop_holds_without_a_sandbox_and_the_log_of_docker_is_read(hosts: Lab, tmp_path: Path) -> None:
    n1 = hosts["n1"]
    replace_kubelet = (
        f"[ ! -e /usr/local/sbin/kubelet ] || cat > /usr/local/sbin/kubelet <<'END'\n{KUBELET}END"
    )
    LabCluster(hosts, ("static", "unit", "unit")).up(before=replace_kubelet)
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        log = seen.provider.inspector.logs.log_tail("n1", 5)
        assert len(log) == 5 and all(line.startswith('{"level":') for line in log)
        seen.done("stop-node", "n1")
        # Only a kubelet that was restarted has forgotten the pod.
        assert n1.run("pgrep", "-xf", "sleep infinity")
        seen.done("start-node", "n1")
        seen.settled()
