"""Orders the tests so that the CPUs stay busy until the end of a run."""

from pathlib import Path

import pytest


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Start half of the workers on this folder's real-etcd tests while the others run CPU-bound tests.

    These few tests take a third of a run, mostly waiting for elections. ``--dist worksteal`` gives each
    worker an equal slice of consecutive tests and splits the longest queue first, so if they were adjacent
    they would finish last.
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
