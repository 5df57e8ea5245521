"""Explains the size of a database: live keys, history and free pages, and how to get the space back."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.key_names import key_name
from etcdtui.model.notes import Note, effect, task, unchecked
from etcdtui.model.state.space import Space
from etcdtui.model.text import name_list, sanitize, si_bytes
from etcdtui.model.unknown import Unknown
from etcdtui.suggestions import Command

_WORTH_PERCENT = 10
_WORTH_BYTES = 2 << 20
"""History or free pages get a command only if they reach both."""


class Contents(NamedTuple):
    """The records of a database, in bytes."""

    live: int
    history: int
    """Old values, and the records of deletions."""
    by_folder: Mapping[bytes, int]
    """The history of the keys that are directly in each folder. A key without a folder stands for itself."""
    compacted: int
    """The revision of the last compaction; 0 if there was none."""


class Parts(NamedTuple):
    """The bytes of a database file, which add up to its size. None if a part is unknown."""

    live: int | None = None
    history: int | None = None
    overhead: int | None = None
    free: int | None = None


_PART_NAMES = ("live keys", "history", "page overhead", "free pages")


class DatabaseSpace(NamedTuple):
    member: str
    file: Space
    contents: Contents | Unknown
    not_compacting: Sequence[str] | None
    """The nodes on which auto-compaction is off; None if that is unknown."""

    def parts(self) -> Parts:
        size, in_use = self.file.size, self.file.in_use
        if isinstance(self.contents, Unknown):
            return Parts(free=self.file.free)

        live, history = self.contents.live, self.contents.history
        if in_use is None:
            return Parts(live, history)
        overhead = max(0, in_use - live - history)
        return Parts(live, history, overhead, max(0, size - live - history - overhead))

    def notes(self, state: ClusterState, turn_on: Command | None) -> Iterator[Note]:
        """Yield the explanation. The last note says how to get the space back.

        Args:
            turn_on: the command that turns on auto-compaction, if the cluster's settings can be changed.
        """
        named = zip(_PART_NAMES, self.parts(), strict=True)
        parts = ", ".join(f"{si_bytes(size)} {name}" for name, size in named if size is not None)
        whole = f"the database of {sanitize(self.member)} has {si_bytes(self.file.size)}"
        yield effect(f"{whole}: {parts}" if parts else whole)
        if isinstance(self.contents, Unknown):
            yield unchecked("how much of it is history", self.contents.reason)
        elif self._is_worth(self.contents.history):
            folder, size = max(self.contents.by_folder.items(), key=lambda item: item[1])
            yield effect(f"the largest history is in {sanitize(key_name(folder), 200)}: {si_bytes(size)}")

        if self.not_compacting:
            text = f"auto-compaction is off on {name_list(self.not_compacting)}, so the history grows"
            yield task(text, turn_on)
        elif self.not_compacting is None and self._was_never_compacted:
            yield effect("nothing has ever compacted this store: check auto-compaction-retention")
        yield self._way_back(state)

    @property
    def _was_never_compacted(self) -> bool:
        return (
            isinstance(self.contents, Contents) and self.contents.history > 0 and not self.contents.compacted
        )

    def _is_worth(self, size: int) -> bool:
        return size >= _WORTH_BYTES and size * 100 >= self.file.size * _WORTH_PERCENT

    def _way_back(self, state: ClusterState) -> Note:
        free = self.file.free or 0
        has_alarm = state.has_nospace_alarm
        free_space = Command.action("free-space")
        if not has_alarm:
            free_space = free_space.with_option("before_alarm")

        def run(text: str, command: Command) -> Note:
            if len(state.voters) == 1:
                flags = (*command.flags, "--waive=defrag-target")
                return task(f"{text}, while the only voter pauses", Command(command.name, (), flags))
            return task(text, command)

        if isinstance(self.contents, Unknown):
            return run("delete the history, and give back the free pages", free_space)
        if self._is_worth(self.contents.history) or (has_alarm and self._is_worth(free)):
            return run(
                f"delete the history, and get back about {si_bytes(self.contents.history + free)}", free_space
            )
        if self._is_worth(free):
            defrag = Command.action("defrag").with_option("min_free_percent", str(_WORTH_PERCENT))
            return run(f"get back about {si_bytes(free)}", defrag.with_option("min_free_bytes", "0"))
        return effect(
            "little would come back from a compaction or a defragmentation: only deleting keys frees space"
        )
