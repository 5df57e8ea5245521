"""The selections that `undelete` refuses, or after which it does not report success."""

from collections.abc import Iterator

from etcdtui.model.distributions import BOOTSTRAP_PREFIX
from etcdtui.model.notes import Note, Topic, harm, warning
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.undelete import risks
from etcdtui.ops.actions.undelete.scope import UndeleteScope
from etcdtui.ops.actions.undelete.selection import Selection
from etcdtui.ops.shared.keys import undelete_flags as flags
from etcdtui.ops.shared.keys.compare import LiveCluster


def harms_of(selection: Selection, scope: UndeleteScope, now: LiveCluster) -> Iterator[Note]:
    if not scope.names_deletions() and len(starts := _deletion_starts(selection, scope)) > 1:
        yield harm(
            Risk.UNINTENDED_KEYS,
            f"the keys are from {len(starts)} separate deletions, and earlier ones may have been intended: "
            f"give the first one to undo with {flags.SINCE}; the latest began at revision {max(starts)}",
        )

    if risks.BOOTSTRAP in selection.risks and any(True for _ in now.keys(BOOTSTRAP_PREFIX)):
        text = "the cluster has a current key with the CAs of k3s or RKE2, and may not start with an old one"
        yield harm(Risk.LATER_CHANGE, f"{text}; leave it out with {flags.EXCEPT}")

    if scope.source.is_damaged:
        text = "the source is damaged, so values may be wrong or outdated"
        yield harm(Risk.UNVERIFIED_SNAPSHOT, f"{text}; use another one, or check them with {flags.TO_FILES}")

    if selection.lost_history:
        yield warning("a compaction may have hidden more deleted keys", topic=Topic.INCOMPLETE)


def _deletion_starts(selection: Selection, scope: UndeleteScope) -> set[int]:
    """Return the revision at which each selected deletion began; 0 for those before the history."""
    starts = {deletion.group for key, deletion in selection.restored.pairs() if key not in selection.needed}
    # A key that is only reset has no revision either.
    return starts - {0} if scope.options.changed else starts
