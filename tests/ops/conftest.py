"""An order that keeps the processor busy to the end of a run."""

from __future__ import annotations

from pathlib import Path

import pytest


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Have half of the workers begin with the tests on etcd processes here, while the others compute.

    These few take a third of a run, most of it waiting for elections. ``--dist worksteal`` gives each worker
    an equal number of neighbors and divides the longest queue first, so side by side they would come last.
    """
    workers = getattr(config, "workerinput", {}).get("workercount", 1)
    waiting, here = workers // 2, Path(__file__).parent
    if not waiting:
        return
    slow = [item for item in items if item.path.is_relative_to(here) and item.path.stem.endswith("_real")]
    order = [item for item in items if item not in slow]
    for worker in range(waiting):
        first = worker * (len(items) // workers)
        order[first:first] = slow[worker::waiting]
    items[:] = order
