"""The pauses between the attempts of a background job."""

import math
import time


class Backoff:
    """Doubles the pause after each failure, from `first` to `longest` seconds."""

    def __init__(self, first: float = 1.0, longest: float = 30.0) -> None:
        self._first = first
        self._longest = longest
        self._pause = 0.0
        self._retry_at = -math.inf

    @property
    def is_due(self) -> bool:
        return time.monotonic() >= self._retry_at

    def fail(self) -> None:
        self._pause = min(max(2 * self._pause, self._first), self._longest)
        self._retry_at = time.monotonic() + self._pause

    def reset(self) -> None:
        self._pause = 0.0
        self._retry_at = -math.inf
