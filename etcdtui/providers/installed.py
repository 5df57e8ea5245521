"""Checks whether etcd is installed on this host. It runs no command, so that startup stays fast."""

import glob
import os

ROOT_VARIABLE = "ETCDTUI_HOST_ROOT"
"""The directory to search instead of ``/``."""
_SIGNS = (
    "etc/kubernetes/manifests/etcd*.yaml",
    # Only root may be able to list the manifests, and a stopped pod has none.
    "etc/kubernetes/pki/etcd/server.crt",
    "etc/systemd/system/*.wants/etcd*.service",
    "run/systemd/units/invocation:etcd*.service",
    "var/lib/etcd/member",
    "var/lib/k0s/etcd",
    "var/lib/rancher/*/server/db/etcd/member",
)


def has_etcd() -> bool:
    """Return whether this host is set up to run etcd, even if etcd is down."""
    root = os.environ.get(ROOT_VARIABLE) or "/"
    # Unlike Path.glob, this also finds systemd's dangling symlinks.
    return any("etcdtui" not in path for sign in _SIGNS for path in glob.iglob(sign, root_dir=root))  # noqa: PTH207
