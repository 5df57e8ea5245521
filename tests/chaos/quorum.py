"""Detects that too few voters run. Unlike a gap between writes, a slow election cannot look like that."""

import contextlib
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import Member
from tests.chaos.stage import Stage
from tests.support.writer import Writer

INTERVAL = 0.1


class _Census:
    def __init__(self, stage: Stage) -> None:
        self._stage = stage
        self._voters: list[Member] = []
        self._seen: set[str] = set()

    def shortage(self) -> str:
        """Name the voters that are down, if the others are not a majority."""
        for url in self._stage.urls():
            with contextlib.suppress(EtcdtuiError), contextlib.closing(self._stage.provider.dial(url)) as api:
                self._voters = [member for member in api.member_list(1.0) if not member.is_learner]
                break
        nodes = self._stage.provider.nodes()
        up = {node.member_name for node in nodes if not (node.run_state.cannot_answer or node.unreachable)}
        # The observer may not have discovered the node of a new member yet.
        self._seen |= {node.member_name for node in nodes}
        down = sorted(
            voter.label for voter in self._voters if not voter.name or voter.name in self._seen - up
        )
        is_short = down and len(down) * 2 >= len(self._voters)
        return f"{', '.join(down)} down, of {len(self._voters)} voters" if is_short else ""


@contextlib.contextmanager
def watching_quorum(stage: Stage, writer: Writer) -> Iterator[set[str]]:
    """Yield a set that collects each loss of quorum. The nodes are only probed while writes stall."""
    census, losses, stop = _Census(stage), set[str](), threading.Event()
    census.shortage()

    def watch() -> None:
        written, before = writer.count, ""
        while not stop.wait(INTERVAL):
            now = census.shortage() if writer.count == written else ""
            # Members and nodes are not read at the same moment, so two samples must agree.
            if now and now == before and writer.count == written:
                losses.add(now)
            written, before = writer.count, now

    with ThreadPoolExecutor(1) as pool:
        watcher = pool.submit(watch)
        try:
            yield losses
        finally:
            stop.set()
    watcher.result()
