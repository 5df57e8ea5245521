"""Waits for an event that can only be polled."""

import time
from collections.abc import Callable

from tests.support.timeouts import scaled_timeout


def wait_until[T](
    condition: Callable[[], T],
    what: str | Callable[[], object] = "the condition holds",
    timeout: float = 30,
    pause: float = 0.02,
    *,
    ignore: type[Exception] | tuple[type[Exception], ...] = (),
) -> T:
    """Return the first true result of `condition`. Raises TimeoutError.

    Args:
        what: describes the event. A function is called only after the timeout.
        timeout: seconds on an idle machine.
        pause: the minimum. After an expensive check, such as a run of kubectl, it grows up to two seconds.
        ignore: the errors that mean "not yet".
    """
    began = time.monotonic()
    limit = scaled_timeout(timeout)
    while True:
        checked_at = time.monotonic()
        cause = None
        try:
            if result := condition():
                return result
        except ignore as error:
            cause = error
        now = time.monotonic()
        if now - began > max(limit, scaled_timeout(timeout)):
            raise TimeoutError(f"{what() if callable(what) else what}: not within {timeout} s") from cause
        time.sleep(max(pause, min((now - began) / 8, 10 * (now - checked_at), 2)))
