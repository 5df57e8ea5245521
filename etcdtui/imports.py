"""Resolves `lazy` imports in the main thread, before a worker can need them.

Two threads that import at once can see each other's half-initialized modules. An import also fails once an
update has removed the installed files. See "Imports" in docs/architecture.md.
"""

import gc
import sys
from types import LazyImportType, ModuleType

from etcdtui.debug_log import suppress

ON_REQUEST = (
    # These choose a command or a provider, in the main thread.
    "etcdtui.cli.commands",
    "etcdtui.cli.completion",
    "etcdtui.cli.entrypoint",
    "etcdtui.cli.parsing",
    "etcdtui.providers.factory",
    # Only a few commands and profiles need requests.
    "etcdtui.providers.http_client",
    # These import Apprise, which only some profiles need; see `import_apprise`.
    "etcdtui.runtime.monitoring.apprise_target",
    "etcdtui.runtime.monitoring.opsgenie",
    "etcdtui.runtime.preload",
)
"""The packages and modules that `resolve_lazy_imports` skips, unless they are named."""

_resolved: set[str] = set()
"""The modules without a lazy name left."""


def resolve_lazy_imports(*packages: str) -> None:
    """Resolve the lazy names in the imported modules of these packages, and in the modules that this adds.

    A repeated call does nothing, and is safe in any thread.
    """
    wanted = tuple(f"{package}." for package in packages)
    skipped = tuple(
        f"{name}." for name in ON_REQUEST if not any(prefix.startswith(f"{name}.") for prefix in wanted)
    )

    def is_due(module: str) -> bool:
        prefix = f"{module}."
        return module not in _resolved and prefix.startswith(wanted) and not prefix.startswith(skipped)

    while modules := list(filter(is_due, sys.modules.copy())):
        for module in modules:
            _resolve_names(sys.modules.get(module))
            _resolved.add(module)


def _resolve_names(module: ModuleType | None) -> None:
    for name, value in getattr(module, "__dict__", {}).copy().items():
        if type(value) is LazyImportType:
            # The code that uses an optional library reports that it is missing.
            with suppress(ImportError):
                getattr(module, name)


def resume_collecting() -> None:
    """Enable the garbage collector, which `etcdtui.cli.run` disables. It skips the imported modules."""
    if not gc.isenabled():
        gc.freeze()
        gc.enable()
