"""The flags with which advice waives the one check that its command cannot pass."""

WAIVE_OUTAGE = "--waive=quorum-after-loss"
"""For a stop or restore of all members."""
WAIVE_ABSENT_MEMBERS = "--waive=quorum-gone"
"""For a recovery while other members might still return."""
WAIVE_OLDER_DATA = "--waive=data-is-older"
"""For a start on data that looks outdated."""
