"""The lines that preview a prefix, its locks and its leases in the key browser."""

import time
from collections.abc import Iterator

from etcdtui.etcd.values import KeyValue
from etcdtui.model.key_names import key_name
from etcdtui.model.text import duration, plural, sanitize, si_bytes
from etcdtui.model.views.key_tree import Entry, Size
from etcdtui.model.views.stored_values import one_line
from etcdtui.runtime.keys.locks import KeyLock, lock_prefix
from etcdtui.runtime.keys.preview import PrefixPreview, Ttls
from etcdtui.ui.rendering.spans import Line, Span

_MAX_WAITERS = 2
"""The number of waiters to list for each of several locks."""


def clock(at: float) -> str:
    return time.strftime("%H:%M:%S", time.localtime(at))


def lease_text(lease: int, ttls: Ttls) -> str:
    """Describe a lease. The TTL has its time instead of a countdown, because the client may renew it."""
    if lease not in ttls.leases:
        return f"lease {lease:x}"
    if (read := ttls.leases[lease]) is None or read.ttl < 0:
        return f"lease {lease:x} · expired"
    left = f"{duration(read.ttl)} left at {clock(ttls.read_at)}"
    return f"lease {lease:x} · TTL {duration(read.granted_ttl)}, {left}"


def prefix_lines(
    entry: Entry, size: Size | None, preview: PrefixPreview, selected: bytes = b""
) -> Iterator[Line]:
    """Yield the figures, the locks and the busiest keys of a prefix.

    Args:
        entry: the prefix as it was listed. Its figures and `size` are shown if the preview is partial.
        selected: a key to highlight.
    """
    if preview.is_complete:
        figures = f"{plural(preview.keys, 'key')} · {si_bytes(preview.size)}"
    else:
        about = "" if size is None else f" · {'' if size.exact else 'about '}{si_bytes(size.bytes)}"
        figures = f"{max(entry.keys, preview.keys):,} keys{about}"
    yield (Span(figures),)
    for lock in preview.locks:
        yield from _lock_lines(lock, preview, selected)
    if not (preview.locks and preview.is_complete):
        yield from _busiest_lines(entry.key, preview)


def _lock_lines(lock: KeyLock, preview: PrefixPreview, selected: bytes) -> Iterator[Line]:
    first, *waiters = lock.queue
    count = plural(len(waiters), "waiter") if lock.is_complete else "too many keys to find the holder"
    yield Span("Lock or election ", "dim"), Span(key_name(lock.prefix[:-1]), "strong"), Span(f" · {count}")
    if lock.holder is not None:
        yield _client_line(Span("holder   ", "leader"), first, preview.ttls, selected)
        if first.value:
            yield Span("  value    ", "dim"), Span(sanitize(one_line(first.key, first.value)), "strong")
    elif lock.is_complete:
        yield Span("  blocked by the older key ", "warn"), Span(key_name(first.key))
    else:
        return
    listed = waiters if len(preview.locks) == 1 else waiters[:_MAX_WAITERS]
    for place, kv in enumerate(listed, 1):
        line = _client_line(Span(f"waiter {place} ", "warn"), kv, preview.ttls, selected)
        yield (*line, Span(f" · {sanitize(one_line(kv.key, kv.value))}" if kv.value else ""))
    if len(listed) < len(waiters):
        yield (Span(f"  and {len(waiters) - len(listed)} more", "dim"),)


def _client_line(role: Span, kv: KeyValue, ttls: Ttls, selected: bytes) -> Line:
    text = lease_text(kv.lease, ttls) if lock_prefix(kv.key, kv.lease) else key_name(kv.key)
    return Span("▸ " if kv.key == selected else "  ", "key"), role, Span(text)


def _busiest_lines(prefix: bytes, preview: PrefixPreview) -> Iterator[Line]:
    seconds = preview.counted_for
    if not preview.is_complete:
        yield (Span(f"Partial: versions and locks are from the first {preview.keys:,} keys", "warn"),)
    if seconds and not any(busy.rate for busy in preview.busiest):
        yield (Span(f"No writes in {seconds:.0f}s", "dim"),)
    if preview.busiest:
        sample = f", sampled for {seconds:.1f}s" if seconds else ""
        yield (Span(f"{'writes/s':>8} {'version':>9}  busiest keys{sample}", "dim"),)
    for busy in preview.busiest:
        rate = f"{busy.rate:,.1f}" if seconds else ""
        version = f"{busy.version:,}" if busy.version else "deleted"
        yield (Span(f"{rate:>8} {version:>9}  {key_name(busy.key.removeprefix(prefix) or prefix)}"),)
