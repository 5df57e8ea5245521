"""Imports what every repetition needs, once, in the process from which they are forked."""

import gc
import importlib
import pkgutil

for package in ("etcdtui.providers", "etcdtui.ops", "etcdtui.runtime"):
    for module in pkgutil.walk_packages(importlib.import_module(package).__path__, f"{package}."):
        importlib.import_module(module.name)
for name in ("kubernetes.config", "google_crc32c", "urllib3", "websocket", "tests.failed_reads.run"):
    importlib.import_module(name)
gc.freeze()
