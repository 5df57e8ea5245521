"""The metrics and logs of all members, from constructed values."""

from types import SimpleNamespace

from etcdtui.ui.screens.charts import comparison_lines
from etcdtui.ui.widgets.logfeed import MergedFeed


def test_odd_member_of_seven_is_marked_within_80_columns():
    members = [(f"n{n}", {"fsync": [0.128 if n == 6 else 0.004] * 14}) for n in range(7)]
    names, fsync, *others = ("".join(s.text for s in line) for line in comparison_lines(members, 76, 1, 60))
    assert fsync.count("▲") == 1 and fsync.index("▲128 ms") == names.index("n6")
    assert all(len(line) <= 76 for line in (names, fsync, *others))


def test_merged_lines_have_names_and_the_time_of_their_entry():
    entry = '{"ts":"2026-01-01T01:00:00.5+0100","msg":"618dd59d7b27ff5c voted for aaaaaaaaaaaaaaaa"}'
    feed = MergedFeed({"n2": SimpleNamespace(take=lambda: [entry, "stack"])}, {"618dd59d7b27ff5c": "n1"})
    vote, stack = feed.take()
    assert "n1 voted for aaaaaaaaaaaaaaaa" in vote and vote.node == "n2"
    assert vote.at == stack.at == 1767225600.5
