"""Reports the progress of the executors that write a snapshot."""

from collections.abc import Callable

from etcdtui.model.text import si_bytes
from etcdtui.providers.progress import report_progress


def progress_reporter(expected: int, *, is_estimate: bool = False) -> Callable[[int], None]:
    """Return a callback that reports the bytes written as the progress of the current step."""
    total = f"about {si_bytes(expected)}" if is_estimate else si_bytes(expected)
    return lambda size: report_progress(f"{si_bytes(size)} of {total}", size, expected)
