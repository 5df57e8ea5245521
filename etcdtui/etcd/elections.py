"""Reads the changes of the leader from a member's log.

The messages are those of ``node.go`` in etcd's raft library, and are the same in etcd 3.4 to 3.7.
"""

import re
from collections.abc import Iterable

from etcdtui.etcd.starts import BEGIN, parse_time
from etcdtui.model.observed.elections import LeaderSeen

_ID = r"[\da-f]{1,16}"
_LEADER = re.compile(
    rf'(?:^[^"]*|"msg":")raft\.node: (?P<own>{_ID}) '
    rf"(?P<verb>elected|lost|changed) leader (?:from (?P<old>{_ID}) to )?(?P<leader>{_ID}) "
    r"at term (?P<term>\d{1,19})"
)
_DATE_OF_3_4 = re.compile(r"raft(\d{4})/(\d\d)/(\d\d)")


def read_leaders(lines: Iterable[str], zone: str = "Z") -> tuple[LeaderSeen, ...]:
    """Return the leaders, oldest first. `zone` is the UTC offset of timestamps that have none."""
    leaders = []
    previous = ""
    for line in lines:
        if re.search(BEGIN, line):
            previous = ""
        elif match := _LEADER.search(line):
            leader = match["leader"]
            previous = match["old"] or previous
            if match["verb"] != "lost":
                at = _time(line, zone)
                is_election = leader != previous or leader == match["own"]
                leaders.append(LeaderSeen(at, int(match["term"]), leader, previous if is_election else ""))
            previous = leader
    return tuple(leaders)


def _time(line: str, zone: str) -> float:
    """Return the earliest time that fits. The journal's prefix and etcd 3.4 have only whole seconds."""
    at = parse_time(_DATE_OF_3_4.sub(r"\1-\2-\3", line).rpartition('"ts":"')[2], zone)
    return at - 1 if at and at.is_integer() else at
