"""The typed arguments of every step and check. Planners create them, and executors receive them."""

# Importing a subject registers its verbs, so that the traits of every stored step are known.
from etcdtui.ops.arguments import (  # noqa: F401
    access,
    backups,
    bootstrap,
    certs,
    cluster,
    expectations,
    keys,
    leases,
    maintenance,
    members,
    nodes,
    recovery,
    rolling,
    settings,
)
