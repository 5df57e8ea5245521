"""The typed arguments of every step and check. Planners create them, and executors receive them."""

# Importing a subject registers its verbs, so that every stored step can be read.
from etcdtui.ops.arguments import (  # noqa: F401
    access,
    backups,
    bootstrap,
    certs,
    cleanup,
    cluster,
    keys,
    leases,
    maintenance,
    members,
    nodes,
    reboot,
    recovery,
    rolling,
    settings,
    tls,
)
