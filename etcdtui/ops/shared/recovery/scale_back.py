"""The task to add the members again, after a recovery has left only one."""

from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, Topic, task
from etcdtui.model.releases.versions import learner_fault, parse_version
from etcdtui.ops.arguments.members import QuorumAfterChange
from etcdtui.suggestions import Command


def scale_back_task(state: ClusterState, text: str, voters: int, topic: Topic = Topic.NONE) -> Note:
    """Return the task with a command that works as printed."""
    scale = Command.action("scale", voters=voters)
    if learner_fault(version for status in state.answers if (version := parse_version(status.version))):
        # The second member is a voter before it runs. The console asks for this waiver in its review.
        text += "; without learners, writes fail until the second member runs"
        scale = replace(scale, flags=("--waive", QuorumAfterChange.name))
    return task(text, scale, topic=topic)
