"""Test timeouts are scaled up when the machine is CPU-starved."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.timeouts import LATEST, WORK, CpuSlowdown

CROWDED = """
import os, subprocess, sys, time
from tests.support.timeouts import scaled_timeout

os.getloadavg = lambda: (0, 0, 0)
os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
spin = f"import os\\nwhile os.getppid() == {os.getpid()}: pass"
others = [subprocess.Popen([sys.executable, "-Sc", spin]) for _ in range(2)]
while time.thread_time() < 0.6:
    pass
print(scaled_timeout(10))
"""


@pytest.mark.slow
@pytest.mark.skipif(not Path("/proc/self/schedstat").exists(), reason="this kernel counts no waiting")
def test_cpu_contention_is_detected_despite_a_low_load_average() -> None:
    root = Path(__file__).parents[1]
    assert float(subprocess.check_output([sys.executable, "-c", CROWDED], cwd=root)) > 15


def test_scale_factor_uses_only_recent_cpu_time(tmp_path: Path) -> None:
    counters = tmp_path / "schedstat"
    lateness = CpuSlowdown(counters)

    def after(ran: float, waited: float) -> float:
        counters.write_text(f"{int(ran * WORK)} {int(waited * WORK)} 7\n")
        return lateness.factor()

    assert lateness.factor() == 1, "nothing is counted"
    assert after(1, 3) == 4
    assert after(1.5, 3) == 4, "too little work since"
    assert after(2, 3) == 1
    assert after(3, 1000) == LATEST
