"""Finds the etcd binary on a host and the matching snapshot restore tool."""

from __future__ import annotations

import re

from etcdtui.errors import NodeError
from etcdtui.providers.ssh.host.detect import ServiceManager
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.new_host_files import image_of
from etcdtui.providers.ssh.host.program import PROGRAM
from etcdtui.providers.ssh.host.settings import read

# A static pod's binaries are in its image, so search the layers that the container runtime has unpacked.
# Since etcd 3.6, only etcdutl can restore snapshots.
FIND_TOOL = (
    PROGRAM
    + r"""
export ETCDCTL_API=3
program=$(command -v -- "$1" || echo "$1") tool='' why=''
if [ -n "$2" ] && { ! trusted "$program" || [ "$(version "$program")" != "$2" ]; }; then
    snapshots=io.containerd.snapshotter.v1.overlayfs/snapshots
    for layer in /var/lib/containerd/$snapshots/*/fs /var/lib/rancher/*/agent/containerd/$snapshots/*/fs \
        /var/lib/containers/storage/overlay/*/diff /var/lib/docker/overlay2/*/diff; do
        for each in "$layer/usr/local/bin/etcd" "$layer/usr/bin/etcd"; do
            if [ -x "$each" ] && [ "$(version "$each")" = "$2" ]; then program=$each; break 2; fi
        done
    done
fi
real=$(readlink -f -- "$program" || echo "$program")
for each in "$(dirname "$program")/etcdutl" "$(dirname "$real")/etcdutl" "$(dirname "$real")/etcdctl" \
    "$(command -v etcdutl)" "$(command -v etcdctl)"; do
    if [ ! -x "$each" ] || [ ! -f "$each" ]; then continue; fi
    if ! trusted "$each"; then why="other accounts than root can replace $each: chown -R root its folder"
    elif "$each" snapshot restore --help 2>&1 | grep -q -e --data-dir; then tool=$each; break; fi
done
"""
)
"""Shell prelude that sets `program` (etcd), `tool` (empty if none is usable) and `why` (the reason for that).

Its arguments come from `tool_arguments`.
"""


def tool_arguments(host: Host) -> tuple[str, str]:
    """Return the host's etcd binary and, for a static pod, the version in its image tag (else empty)."""
    argv = host.etcd.argv
    program = host.etcd.binary.removesuffix(" (deleted)") or (argv[0] if argv else "") or "etcd"
    if host.etcd.manager is not ServiceManager.STATIC_POD:
        return program, ""
    try:
        match = re.search(r":v?(\d+\.\d+\.\d+)", image_of(read(host), host.name))
    except NodeError:
        match = None
    return program, match[1] if match else ""
