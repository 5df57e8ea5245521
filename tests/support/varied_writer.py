"""A `Writer` that also repeats values, deletes ranges, uses leases and transactions, and compacts."""

from random import Random

from etcdtui.errors import EtcdError
from etcdtui.etcd.values import prefix_range
from tests.support.checked_prefix import CheckedPrefix, compact
from tests.support.writer import Writer

NUMBERED_EVERY = 3
COMPACTION_SHARE = 0.02


class VariedWriter(Writer):
    """Every third write is a numbered put, and the others are bursts of `Workload`.

    A later write could hide a lost one, so the keys are checked before each burst. A loss is reported as the
    number of the last burst before it was noticed.

    Args:
        compacts: False if the test needs etcd's history.
    """

    def __init__(self, urls, *, seed, compacts=True, **options):
        super().__init__(urls, **options)
        self._seed = seed
        self._random = Random(seed)
        self._compacts = compacts
        self._current_prefix = None
        self._last_numbers = {}
        """The number of the last burst, by `CheckedPrefix`."""
        self._noticed = set()

    def _write(self, api, number):
        if number % NUMBERED_EVERY == 0:
            super()._write(api, number)
            return

        checked = self._intact_prefix(api)
        if self._compacts and self._random.random() < COMPACTION_SHARE:
            compact(api, checked.revision - self._random.choice((0, 5, 50)), self._timeout)

        self._last_numbers[checked] = number
        try:
            checked.write_burst(api, self._timeout)
        except EtcdError:
            self._current_prefix = None
            raise

    def _intact_prefix(self, api):
        """Return the prefix for the next burst. After an error or a loss it is a new one."""
        checked = self._current_prefix
        if checked in self._last_numbers:
            page = api.read_range(*prefix_range(checked.prefix), self._timeout)
            if checked.is_intact(_values_and_revisions(page), page.revision):
                return checked
            self._noticed.add(self._last_numbers[checked])

        prefix = self._prefix + b"varied-%d/" % len(self._last_numbers)
        self._current_prefix = CheckedPrefix(self._seed, prefix)
        return self._current_prefix

    def _lost(self, page):
        lost = {number for number in super()._lost(page) if number % NUMBERED_EVERY == 0}

        stored = _values_and_revisions(page)
        for checked, number in self._last_numbers.items():
            if not checked.is_intact(stored, page.revision):
                lost.add(number)
        return lost | self._noticed


def _values_and_revisions(page):
    return {item.key: (item.value, item.mod_revision) for item in page.keys}
